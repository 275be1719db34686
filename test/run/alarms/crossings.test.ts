import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { loadScenario } from "../../../src/index.ts";
import { build } from "../../../src/run/setup/build.ts";
import { logFolder, ONE_NODE, resultOf, slowestOf } from "./site.ts";

const { logs, logOf } = logFolder();

/** It warms by 0.05 a minute through the limit of 30, and cools again. */
const RAMP = Array.from({ length: 160 }, (_, i) => Number((27.23 + 0.05 * Math.min(i, 160 - i)).toFixed(2)));
const audience = { alarm: { above: 30, hysteresis: 0.2 } };

const FILTERS = {
  "mqtt-deadband": { delta: 1 },
  "mqtt-sn": { delta: 1 },
  coap: { delta: 1 },
  deadband: { delta: 1 },
  smoothed: { kind: "deadband", delta: 1, filter: { smoothing: 0.9 } },
  prediction: { delta: 1, window: 200 },
  resonance: { threshold: 0.2, encoder: { kind: "level-hdc", range: [26, 32], dimensions: 24 } },
};

describe("a reading that drifts across the limit", () => {
  const site = { ...ONE_NODE, sensor: logOf("ramp", RAMP), audience, protocols: FILTERS };
  const filtered = resultOf(site);
  const sent = resultOf({ ...site, reporting: { silence: "off", crossings: "sent" } });

  it.each(Object.keys(FILTERS))("is withheld by %s, unless crossings are sent", (name) => {
    expect(slowestOf(filtered, name)).toMatchObject({ isWithheld: true });
    expect(filtered.protocols[name].metrics.alarmDelayS ?? Infinity).toBeGreaterThan(119);
    expect(sent.protocols[name].metrics.alarmDelayS).toBeCloseTo(60, 0);
    expect(sent.protocols[name].metrics).toMatchObject({ missedEvents: 0, falseAlarms: 0 });
  });

  it("costs every filter a comparison for each sample", () => {
    const operations = (crossings: string) => {
      const protocols = { ...FILTERS, mqtt: {} };
      const { scenario, text } = loadScenario({ ...site, protocols, reporting: { crossings } } as never);
      return build(scenario, text).protocols.map(({ protocol }) => protocol.sampleWork.operations);
    };
    const without = operations("filtered");
    expect(operations("sent").map((own, i) => own - without[i])).toEqual([...Object.keys(FILTERS).map(() => 2), 0]);
  });

  it("follows a protocol's own setting", () => {
    const protocols = { own: { kind: "deadband", delta: 1, filter: { crossings: "sent" } }, deadband: { delta: 1 } };
    const { own, deadband } = resultOf({ ...site, protocols }).protocols;
    expect(own.metrics.alarmDelayS).toBeLessThan(61);
    expect(deadband.metrics.alarmDelayS).toBeGreaterThan(119);
  });

  it("passes a mesh's periodic reports too", () => {
    const mesh = {
      ...{ sensor: site.sensor, audience, warmup: "0 s", radio: "lora" },
      nodes: { count: 1, placement: { kind: "line", spacing: "100 m" } },
      channel: { environment: "ideal" },
      protocols: { meshtastic: { report: { kind: "clock", interval: "3 h" } } },
    };
    const delayS = (crossings: string) =>
      resultOf({ ...mesh, reporting: { crossings } }).protocols.meshtastic.metrics.alarmDelayS;
    expect(delayS("filtered")).toBeNull();
    expect(delayS("sent")).toBeLessThan(70);
  });
});

it("with crossings sent, no filter misses an alarm of a random walk, or raises a false one", async () => {
  let withMisses = 0;
  const steps = fc.array(fc.integer({ min: -30, max: 30 }), { minLength: 80, maxLength: 80 });
  await fc.assert(
    fc.property(steps, (hundredths) => {
      const levels = [2990];
      for (const step of hundredths) levels.push(Math.min(3150, Math.max(2700, levels.at(-1)! + step)));
      const values = [29, ...levels.map((level) => level / 100), 29, 29];
      const { deadband, resonance } = FILTERS;
      const site = { ...ONE_NODE, sensor: logOf("walk", values), audience, protocols: { deadband, resonance } };
      if (resultOf(site).protocols.resonance.metrics.missedEvents! > 0) withMisses++;
      for (const { metrics } of Object.values(resultOf({ ...site, reporting: { crossings: "sent" } }).protocols))
        expect([metrics.missedEvents, metrics.falseAlarms]).toEqual([0, 0]);
    }),
    { seed: 196, numRuns: 25 },
  );
  expect(withMisses).toBeGreaterThan(5);
});

it("an alarm's delay has the wait that its log really had", () => {
  const rows = [0, 1, 2, 3, 5.5, 6.5, 7.5].map(
    (minute, i) => `${new Date(Date.UTC(2026, 0, 1) + minute * 60e3).toISOString()},${i < 4 ? 20 : 40}`,
  );
  const sensor = { kind: "csv", file: logs.write("uneven.csv", ["timestamp,value", ...rows].join("\n")) };
  const { protocols } = resultOf({ ...ONE_NODE, sensor, audience: { alarm: { above: 30 } }, protocols: ["send-all"] });
  expect(protocols["send-all"].metrics.alarmDelayS).toBeCloseTo(150, 1);
});

describe("a change of exactly the deadband", () => {
  /** Tenths that rise and fall by up to three steps. */
  const tenths = Array.from({ length: 400 }, (_, i) => 200 + Math.round(12 * Math.sin(i / 9) + 1.4 * Math.sin(i * i)));
  const sensor = logOf(
    "tenths",
    tenths.map((value) => value / 10),
  );
  const exactly = (steps: number) => {
    const sent = [tenths[0]];
    for (const value of tenths) if (Math.abs(value - sent.at(-1)!) > steps) sent.push(value);
    return sent.length;
  };
  const compare = (log: object, deadband: number, more = {}) =>
    resultOf({
      ...more,
      ...{ ...ONE_NODE, topology: undefined, sensor: log, radio: { kind: "ieee802154", listening: "sleepy-leaf" } },
      nodes: { ...ONE_NODE.nodes, placement: { kind: "line", spacing: "2 m" } },
      channel: { environment: "ideal" },
      compare: { deadband, only: ["mqtt-sn", "resonance"] },
    });

  it.each([0.1, 0.15, 0.19, 0.2, 0.3])(
    "is sent by neither side at %s, as a count in whole numbers says",
    (deadband) => {
      const { protocols, diagnostics } = compare(sensor, deadband);
      const expected = exactly(Math.floor(10 * deadband + 1e-9));
      expect([protocols["mqtt-sn"].metrics.updates, protocols.resonance.metrics.updates]).toEqual([expected, expected]);
      expect(protocols.resonance.filter!.deadband).toBeCloseTo(deadband, 6);
      expect(diagnostics.map(({ code }) => code)).not.toContain("coarser-filter");
    },
  );

  it.each([
    [0.1, { above: 20.7 }],
    [0.3, { above: 20.8 }],
    [0.5, { below: 19.3 }],
  ])("at %s, Resonance rounds no reading at the limit %o into an alarm", (deadband, alarm) => {
    const { protocols } = compare(sensor, deadband, { audience: { alarm } });
    const [plain, own] = [protocols["mqtt-sn"], protocols.resonance].map(({ metrics }) => [
      metrics.falseAlarms,
      metrics.missedEvents,
    ]);
    expect(protocols.resonance.metrics.events).toBeGreaterThan(0);
    expect(own).toEqual(plain);
  });

  it("makes the filters unequal where the encoder cannot separate the log's steps", () => {
    const sixteenths = Array.from({ length: 900 }, (_, i) =>
      Math.round(400 + 28 * Math.sin(i / 90) + 0.7 * Math.sin(i * i)),
    );
    const log = logOf(
      "sixteenths",
      sixteenths.map((value) => Number((value / 16).toFixed(2))),
    );
    const { protocols, diagnostics } = compare(log, 0.06);
    expect(diagnostics.map(({ code }) => code)).toContain("coarser-filter");
    expect(protocols.resonance.filter!.deadband).toBeCloseTo(0.065, 6);
  });
});
