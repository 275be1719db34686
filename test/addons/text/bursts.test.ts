// Five texts arrive a second apart at an encoder that takes 4 s. The second and third repeat the first, and are suppressed.
import { describe, expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import { RunRecorder } from "../../../src/features/explain/run-recorder.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { buildProtocol } from "../../../src/run/setup/protocol.ts";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const S = 1e6;
const TEXT = `duration: 1 min
nodes: { count: 1 }
topology: line
sensor: { kind: text, file: log.csv }
encoder: { kind: table, file: vectors.csv, time: 4 s }
protocols: { resonance: { threshold: 0.3 } }
`;

const BURST = ["hot", "hot", "hot", "cold", "wet"].map((text, at) => `2026-01-01 00:00:2${at},${text}`);
const LOG = ["timestamp,text", "2026-01-01 00:00:00,wet", ...BURST, "2026-01-01 01:00:00,wet"].join("\n");
const read = (path: string) => (path.endsWith("log.csv") ? LOG : "text,a,b,c\nhot,1,0,0\ncold,0,1,0\nwet,0,0,1");
const resultOf = (...set: string[]) => run(scenarioOf(TEXT, set), read).result;

function worldOf(takesShortcuts = true) {
  const scenario = scenarioOf(TEXT);
  const { world: spec, protocol } = buildProtocol(buildWorld(scenario, read), "resonance", scenario.settings);
  const node = spec.nodes.findIndex(({ sensor }) => sensor !== undefined);
  const sensor = spec.nodes[node].sensor!;
  const first = sensor.count - 5;
  const sent: number[] = [];
  const observer = { published: (_: number, ordinal: number) => void sent.push(ordinal - first) };
  const world = new World({ ...spec, takesShortcuts }, protocol, [observer]);
  return { world, node, sent, burstUs: sensor.timeUs(first) };
}

describe("a burst of texts", () => {
  it("is encoded in turn, with the wait for suppressed texts in the latency", () => {
    const { metrics } = resultOf().protocols.resonance;
    expect(metrics).toMatchObject({ samples: 6, updates: 4, deliveries: 4 });
    // The last two texts begin after 12 and 16 s, and arrived after 3 and 4 s.
    expect(metrics.encodingQueueingS).toBeCloseTo((9 + 12) / 4, 3);
    expect(metrics.encodingLatencyS!.max).toBeCloseTo(16, 3);
  });

  it("keeps the processor busy for one text at a time", () => {
    const { world, node, burstUs } = worldOf();
    for (const afterS of [2, 7, 19, 30]) {
      world.runUntil(burstUs + afterS * S);
      expect(world.processors.busyUs(node, burstUs + afterS * S) / S).toBeCloseTo(4 + Math.min(afterS, 20), 3);
    }
  });

  it.each([true, false])("loses no waiting text to a rescan (shortcuts: %s)", (takesShortcuts) => {
    const { world, node, sent, burstUs } = worldOf(takesShortcuts);
    for (let halves = 1; halves < 10; halves++) {
      world.runUntil(burstUs + Math.floor((halves * world.processors.sampleUs(node)) / 2));
      world.sampling.rescan(node);
    }
    world.run();
    expect(sent).toEqual([-1, 0, 3, 4]);
  });

  it("is explained by the comparison that each text met after its wait", () => {
    const { world, node, burstUs } = worldOf();
    const recorder = new RunRecorder(build(scenarioOf(TEXT), read));
    // On its arrival, the last text equals the last one sent. By its turn, it does not; the reverse holds for the second.
    const readings = [0.5, 3.5].map((afterS) => ({ node, beginUs: burstUs + afterS * S }));
    for (const { atUs, reached } of recorder.probes(readings)) {
      world.runUntil(atUs);
      reached(world);
    }
    world.run();
    expect(readings.map((one) => recorder.comparisonOf(one)!.found)).toEqual([0, 1]);
  });

  it("gets a warning if the run ends first", () => {
    const waiting = (afterS: number) =>
      resultOf(`duration=${Math.round(worldOf().burstUs / S) + afterS} s`).diagnostics!.filter(
        ({ code }) => code === "texts-waiting",
      );
    expect(waiting(10)).toMatchObject([{ values: { count: 3 } }]);
    expect(waiting(21)).toEqual([]);
  });

  it("is refused if the whole run is too short for its texts", () => {
    expect(() => resultOf("encoder.time=11 s")).toThrow(/keeps up/);
  });
});
