import { afterAll, expect, it } from "vitest";
import { levelFilters, levelThreshold } from "../../../../src/addons/advise/logs/level-filter.ts";
import { reportedIndices } from "../../../../src/addons/advise/logs/thresholds.ts";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { logOf } from "./fixtures.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** Readings in steps of 0.1, so that many changes equal a threshold. */
const VALUES = Array.from({ length: 120 }, (_, i) =>
  Number((20 + 1.5 * Math.sin(i / 9) + ((i * 7) % 3) / 10).toFixed(1)),
);
const log = temporary.write(
  "steps.csv",
  ["timestamp,value", ...VALUES.map((value, i) => `${60 * i},${value}`)].join("\n"),
);
const world = {
  title: "Steps",
  sensor: { kind: "csv", file: log, timestamp: "timestamp (s)" },
  nodes: { count: 1, bootSpread: "0 s", clockDrift: "0 ppm" },
  topology: { kind: "line" },
  reporting: { silence: "off" },
};
const filterFor = levelFilters(world, undefined, { file: log, seed: undefined, set: [] });

it.each([0.1, 0.5, 2])("passes as many readings at a threshold of %s as a simulated node sends", async (delta) => {
  const protocols = { resonance: { threshold: levelThreshold(delta), route: "tree" } };
  const file = temporary.write("steps.yaml", JSON.stringify({ ...world, protocols }));
  const { stdout } = await called("run", file, "--json");
  const { metrics } = JSON.parse(stdout).protocols.resonance;
  expect([...reportedIndices(logOf(VALUES).series[0], filterFor(delta))]).toHaveLength(metrics.updates);
});

it("has no filter for a threshold that would need too long a vector", () => {
  expect(filterFor(0.001)).toBeUndefined();
});

it("withholds a change that equals the deadband", () => {
  expect([...reportedIndices(logOf([20, 20.1, 19.9, 20.2]).series[0], { deadband: 0.1 })]).toEqual([0, 3]);
});
