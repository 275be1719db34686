/** Every command has --json, and then prints one JSON document. */

import { afterAll, beforeAll, expect, it } from "vitest";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { helpTexts } from "./help.ts";
import { LINES, RUN_ELSEWHERE, writeInputs } from "./json-examples.ts";
import { temporaryFolder } from "./temporary.ts";

sweepHere();

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const call = (line: string) => calledIn(temporary.folder, ...line.split(" "));

beforeAll(() => writeInputs(temporary));

it("every command has --json, and is run below", async () => {
  const helps = await helpTexts();
  const commands = helps.map(([command]) => command);
  expect(commands).toEqual(expect.arrayContaining(["run", "frame encode"]));
  const withoutJsonFlag = helps.filter(([, help]) => !/^ +--json /m.test(help)).map(([command]) => command);
  expect(withoutJsonFlag).toEqual([]);
  const isRun = (command: string) => [...LINES, ...RUN_ELSEWHERE].some((line) => `${line} `.startsWith(`${command} `));
  expect(commands.filter((command) => !isRun(command))).toEqual([]);
});

it.each(LINES)("%s --json prints one JSON document", async (line) => {
  const { code, stdout, stderr } = await call(`${line} --json`);
  expect(code, stderr).toBe(0);
  expect(Object.keys(JSON.parse(stdout)).length).toBeGreaterThan(0);
});

it.each(["results ./sweep --format csv", "report ./sweep --format latex"])("%s refuses --json", async (line) => {
  const { code, stdout } = await call(`${line} --json`);
  expect(code).toBe(2);
  expect(JSON.parse(stdout).error.code).toBe("input");
});
