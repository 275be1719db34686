import { expect, it } from "vitest";
import { callBlocking } from "../../../src/platform/node/blocking-call.ts";
import { threadDeathError } from "../../../src/platform/node/thread-death.ts";
import { inputErrorLines } from "../../../src/run/input-error.ts";

const program = (code: string) => new URL(`data:text/javascript,${encodeURIComponent(code)}`);

it.each([
  ["process.exit(3)", "code 3"],
  ["void 0", "code 0"],
  ['throw new Error("cannot load")', "cannot load"],
])("throws instead of waiting for a thread that has died: %s", (code, cause) => {
  expect(() => callBlocking(program(code), {})).toThrow(cause);
});

it("treats running out of memory as an input error, and a plain exit as a bug", () => {
  expect(inputErrorLines(threadDeathError({ code: "ERR_WORKER_OUT_OF_MEMORY" }))).toHaveLength(1);
  expect(inputErrorLines(threadDeathError(1))).toBeUndefined();
});
