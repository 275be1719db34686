// Under every protocol, a heartbeat carries the current reading, and so corrects a change that the filter has withheld.
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { VirtualHost } from "../../../sim/node/virtual-host.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
afterEach(() => {
  vi.restoreAllMocks();
});

/** It steps from 20 to 20.8 after 30 min, and stays there for 5.5 h. */
const rows = Array.from({ length: 360 }, (_, i) => `${new Date(60_000 * i).toISOString()},${i < 30 ? 20 : 20.8}\n`);
const file = temporary.write("room.csv", `time,value\n${rows.join("")}`);

function metricsOf(protocol) {
  const site = { topology: "line", sensor: { kind: "csv", file }, reporting: { silence: "10 min" } };
  return run(loadScenario({ ...site, protocols: { p: protocol } })).result.protocols.p.metrics;
}

const ROWS = [
  ...["mqtt-deadband", "mqtt-sn", "coap", "deadband", "prediction"].map((kind) => ({ kind, delta: 1 })),
  { kind: "mqtt-sn", qos: 1, delta: 1 },
  { kind: "deadband", delta: 1, filter: { smoothing: 0.2 } },
  { kind: "resonance", threshold: 0.25, encoder: { kind: "level-hdc", range: [18, 22], dimensions: 512 } },
];

it.each(ROWS)("a step within the deadband is corrected by a heartbeat, which is no update: %j", (row) => {
  const { rmse, updates } = metricsOf(row);
  // At most 11 of 360 min have an error of 0.8.
  expect(rmse).toBeLessThan(0.8 * Math.sqrt(11 / 360));
  expect(updates).toBe(1);
});

it("a heartbeat that repeats the last reading leaves the error", () => {
  vi.spyOn(VirtualHost.prototype, "latestSample").mockReturnValue(undefined);
  expect(metricsOf({ kind: "deadband", delta: 1 }).rmse).toBeGreaterThan(0.7);
});
