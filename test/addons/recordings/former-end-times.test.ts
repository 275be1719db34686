/** Version 0.16.0 chose a journal's column of end times by itself. Its folders keep that column. */
import { afterAll, expect, it } from "vitest";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SCENARIO = `nodes: { count: 1 }
topology: { kind: line }
sensor: { kind: text, file: j.csv, timestamp: time }
protocols: [mqtt]`;
const noteOf = (file: string) => ({ code: "log-reading", values: { file, columns: ["seen", "cleared"] } });

it.each([
  ["0.16.0", [noteOf("j.csv")], "seen + cleared"],
  ["0.16.0", [noteOf("another.csv")], undefined],
  ["0.16.0", [], undefined],
  ["0.15.0", [], undefined],
])("a run of %s with the notes %j has the end times %s", (version, diagnostics, endTime) => {
  temporary.write("j.csv", "time,text,seen,cleared\n1767225600,Belt is torn,,\n1767225660,Belt is torn,,1767225700");
  temporary.write("manifest.json", JSON.stringify({ version }));
  temporary.write("result.json", JSON.stringify({ diagnostics }));
  expect(loadScenario(temporary.write("resolved.yaml", SCENARIO)).scenario.settings.sensor.endTime).toBe(endTime);
});
