/** A run and a sweep say what their folder reveals of a log. The log is model-written and model-labelled. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { disclosureLines } from "../../src/cli/log-disclosure.ts";
import { sweepHere } from "../support/threads-here.ts";
import { called } from "./call.ts";
import { temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const ALARM = "Smoke in the paint shop";
const ROWS = ["Shift has started", ALARM, "Shift has ended"].map(
  (text, at) => `${1_772_323_200 + 60 * at},${20 + at},${text},${at % 2 || ""}`,
);
temporary.write("log.csv", ["timestamp,value,text,fault", ...ROWS].join("\n"));

const SENSORS = {
  alarms: "{ kind: text, file: log.csv, event: fault }",
  texts: "{ kind: text, file: log.csv }",
  readings: "{ kind: csv, file: log.csv, value: value }",
  generated: "{ kind: vibration }",
};

describe.each(["run", "sweep"])("%s", (verb) => {
  it.each(Object.keys(SENSORS))("says what its folder has of %s, and nothing else", async (name) => {
    const site = "duration: 4 min\nnodes: { count: 1, bootSpread: 0 s }\ntopology: { kind: line }\naudience: sink";
    const file = temporary.write(`${name}.yaml`, `${site}\nsensor: ${SENSORS[name]}\nprotocols: { mqtt: , send-all: }`);
    const folder = join(temporary.folder, `${verb}-${name}`);
    const { code, stderr } = await called(verb, file, "--out", folder);
    expect(code, stderr).toBe(0);
    const copies = ["inputs/log.csv"].filter((path) => existsSync(join(folder, path)));
    expect(copies.length > 0).toBe(name !== "generated");
    expect(readFileSync(join(folder, "report.html"), "utf8")).not.toContain(ALARM);
    const said = stderr.split("\n").filter((line) => line.includes("your log"));
    expect(said).toEqual(disclosureLines(copies));
    expect(said).toHaveLength(copies.length);
  });
});
