/** The list of a run's texts. Each text is an angle, and its vector points that way, so all distances are known. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, expect, it } from "vitest";
import { toShortForm } from "../../../reports/answer/short-form.ts";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { MAX_LISTED_TEXTS } from "../../../src/run/recorders/text-decisions.ts";
import type { RunResult } from "../../../src/run/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const ANGLES = [0, 30, 60, 90, 90, 180];
const textOf = (degrees: number) => `<b>${degrees} degrees`;
const cos = (degrees: number) => Math.cos((degrees * Math.PI) / 180);
const apart = (degrees: number) => expect.closeTo(1 - cos(degrees), 5);

/** Returns the setting that plays a log of time in s, angle and node. */
function writeLog(name: string, rows: readonly (readonly number[])[]): string {
  const lines = rows.map(
    ([atS, angle, node = 1]) =>
      `${new Date(Date.UTC(2026, 0, 1, 0, 0, atS)).toISOString()},${textOf(angle)},node-${node}`,
  );
  temporary.write(name, ["timestamp,text,node", ...lines].join("\n"));
  return `sensor.file=${join(temporary.folder, name)}`;
}

writeLog(
  "log.csv",
  ANGLES.map((angle, i) => [60 * i, angle]),
);
const vectors = [...new Set(ANGLES)].map((angle) => [textOf(angle), cos(angle), cos(angle - 90)].join());
temporary.write("vectors.csv", ["text,x,y", ...vectors].join("\n"));
const SCENARIO = `duration: 6 min
nodes: { count: 1, gateways: 1, bootSpread: 0 s, clockDrift: 0 ppm, samplingPhase: aligned }
topology: { kind: line }
sensor: { kind: text, file: log.csv, node: node }
encoder: { kind: table, file: vectors.csv, time: 4 s, energy: 1 mJ, weights: int8, size: 1 kB }
protocols:
  resonance: { threshold: 0.35, vector: float32 }
  mqtt-deadband: { delta: 0 }
`;
const file = temporary.write("angles.yaml", SCENARIO);

const simulate = (...set: string[]) =>
  run(scenarioOf(SCENARIO, set, file), (path) => readFileSync(resolve(temporary.folder, path), "utf8")).result;
const decisions = ({ protocols }: RunResult, name = "resonance") =>
  protocols[name].texts!.first.map(({ distance, outcome }) => [distance, outcome]);
const shownTable = (result: RunResult) => toShortForm(runAnswer(result)).tables.find(({ id }) => id === "texts");

const FILTERED = [
  [null, "sent"],
  [apart(30), "unsent"],
  [apart(60), "sent"],
  [apart(30), "unsent"],
  [apart(30), "unsent"],
  [apart(120), "sent"],
];

it("measures from the last text sent, and gives a test for equality no distance", () => {
  const result = simulate();
  expect(decisions(result)).toEqual(FILTERED);
  expect(decisions(result, "mqtt-deadband")).toEqual(ANGLES.map((_, i) => [null, i === 4 ? "unsent" : "sent"]));
  const { label, cells } = shownTable(result)!.groups[0].rows[1];
  expect([label, ...cells]).toEqual([textOf(30), "1 min", "suppressed", "0.134", "sent"]);
});

it("judges a text of a burst when its turn comes", () => {
  const burst = writeLog("burst.csv", [...ANGLES.map((angle, i) => [i, angle]), [600, 0]]);
  expect(decisions(simulate(burst))).toEqual(FILTERED);
});

it("counts no text as suppressed that a failure or the run's end kept from the filter", () => {
  const unread = [null, "unread"];
  const failed = simulate("faults=[{ who: [node-1], at: 200 s }]");
  expect(decisions(failed)).toEqual([...FILTERED.slice(0, 4), unread, unread]);
  expect(decisions(simulate("duration=182 s"))).toEqual([...FILTERED.slice(0, 3), unread]);
});

it("tells a rate limit from the filter", () => {
  const { rows } = shownTable(simulate("reporting.apart=200 s"))!.groups[0];
  expect(rows.slice(2, 4).map(({ cells }) => cells.slice(1, 3))).toEqual([
    ["held", "0.500"],
    ["sent", "1.000"],
  ]);
});

it("measures from a received text if the filter does", () => {
  const two = [
    "nodes.count=2",
    "audience=all",
    writeLog("two.csv", [
      [0, 0, 1],
      [60, 90, 2],
      [120, 30, 1],
      [600, 0, 1],
      [600, 0, 2],
    ]),
  ];
  expect(decisions(simulate(...two))[1]).toEqual([apart(30), "unsent"]);
  expect(decisions(simulate(...two, "protocols.resonance.filter.scope=mesh"))[1]).toEqual([apart(60), "sent"]);
});

it("lists only the start of a long run, as a detail", () => {
  const result = simulate(
    "duration=1 h",
    writeLog(
      "long.csv",
      Array.from({ length: 60 }, (_, i) => [60 * i, 0]),
    ),
  );
  const { count, first } = result.protocols.resonance.texts!;
  expect([count, first.length, shownTable(result)]).toEqual([60, MAX_LISTED_TEXTS, undefined]);
});

it("is the same in a run's folder, on its page, and in explain, which selects by node and time", async () => {
  const out = join(temporary.folder, "out");
  const { stdout } = await called("run", file, "--out", out, "--with-log", "--json");
  const { first } = JSON.parse(stdout).protocols.resonance.texts;
  expect(readFileSync(join(out, "report.html"), "utf8")).toMatch(/<th scope="row">&(lt|#60);b&(gt|#62);30 degrees/);
  expect((await called("explain", out)).stdout).toMatch(/<b>30 degrees .* 0\.134/);
  const listed = async (...flags: string[]) =>
    JSON.parse((await called("explain", out, "--json", ...flags)).stdout).protocols[0].texts?.first;
  expect(await listed("--node", "node-1")).toEqual(first);
  expect(await listed("--node", "gateway")).toBeUndefined();
  expect(await listed("--from", "60 s", "--until", "121 s")).toEqual(first.slice(1, 3));
});
