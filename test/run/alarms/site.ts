/** A small site with an alarm, and logs to replay on it. */
import { afterAll } from "vitest";
import { loadScenario, run } from "../../../src/index.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

/** A folder for the logs of one test file. Test files share this module, so they cannot share one folder. */
export function logFolder() {
  const logs = temporaryFolder();
  afterAll(() => logs.remove());
  /** Writes readings that are a minute apart, and returns the sensor that replays them. */
  function logOf(name: string, values: readonly number[]) {
    const rows = values.map((value, i) => `${new Date(Date.UTC(2026, 0, 1, 0, i)).toISOString()},${value}\n`);
    return { kind: "csv", file: logs.write(`${name}.csv`, `timestamp,value\n${rows.join("")}`) };
  }
  return { logs, logOf };
}

export const ONE_NODE = {
  nodes: { count: 1, bootSpread: "0 s", samplingPhase: "aligned", clockDrift: "0 ppm" },
  topology: { kind: "line", link: { kind: "ideal", latency: "5 ms" } },
  reporting: { silence: "off", crossings: "filtered" },
  warmup: "0 s",
};

/** Rare jumps from 21 to over 30, so that a run has no alarm of its own. */
export const QUIET = {
  duration: "1 h",
  warmup: "20 min",
  sensor: {
    ...{ kind: "episodes", every: "5 s", baseline: 21, noise: 0.05 },
    episode: { every: "1000 d", lasts: "10 min", magnitude: [10, 15], direction: "up" },
  },
  audience: { alarm: { above: 30 } },
};

export const resultOf = (scenario: object) => run(loadScenario(scenario as never)).result;

export const slowestOf = (result: ReturnType<typeof resultOf>, protocol: string) =>
  result.diagnostics.find((found) => found.code === "slowest-alarm" && found.protocol === protocol)?.values;
