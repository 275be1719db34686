/**
 * Clear channel assessment (CCA). `rows` is the matrix of received powers; `airOver` takes the CCA threshold in dB above the noise.
 * `beginCca(node, µs)` opens the CCA window after that delay, and `endCca` returns whether the channel was busy.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { fromDecibel } from "../../../../models/base/maths.ts";
import { RADIO_MODE, TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import type { RadioRows } from "../../../../sim/net/air/power-rows.ts";
import { buildRows, NOISE_UNITS } from "../../../../sim/net/air/power-rows.ts";
import { airOver, field, NODES, NOISE_DBM, sourcesOf, withIsolatedNode } from "./air-field.ts";

const pair = buildRows({
  nodes: 2,
  pairsOf: (node, add) => node === 0 && add(1, NOISE_DBM + 20, NOISE_DBM + 20),
  noiseDbm: () => NOISE_DBM,
  lockThresholdDb: 30,
});

test.each([
  ["all nodes are in range", pair],
  ["one node is isolated", withIsolatedNode(pair)],
])("CCA detects a peak within its window and ignores an earlier one, when %s", (_, rows) => {
  const clock = { nowUs: 0 };
  const air = airOver(rows, 10, clock);
  const send = (fromUs: number, toUs: number): void => {
    clock.nowUs = fromUs;
    air.begin(0, 5, TO_ALL);
    clock.nowUs = toUs;
    air.end(0, true);
  };
  air.beginCca(1, 100);
  send(110, 120);
  expect(air.endCca(1)).toBe(true);
  // This window would open at 200 µs, after the frame.
  air.beginCca(1, 200 - clock.nowUs);
  send(150, 160);
  expect(air.endCca(1)).toBe(false);
  expect(air.endCca(1)).toBe(false);
});

/** Transmissions at even times, assessments at odd ones. */
const spans = fc.uniqueArray(
  fc.record({ node: fc.nat(NODES - 1), fromUs: fc.nat(500), lastsUs: fc.integer({ min: 1, max: 100 }) }),
  { selector: ({ node }) => node, minLength: NODES / 2, maxLength: NODES },
);
type Span = { readonly node: number; readonly fromUs: number; readonly lastsUs: number };

/** Every third node performs a CCA while the others transmit. Returns the results by node. */
function ccaResults(rows: RadioRows, ccaDb: number, all: readonly Span[], rule: "physical" | "ns3") {
  const clock = { nowUs: 0 };
  const air = airOver(rows, ccaDb, clock, rule);
  air.mode.fill(RADIO_MODE.asleep);
  const found = new Map<number, boolean>();
  const steps = all.flatMap(({ node, fromUs, lastsUs }) => {
    if (node % 3 !== 0)
      return [
        { atUs: 2 * fromUs, run: () => air.begin(node, 5, TO_ALL) },
        { atUs: 2 * (fromUs + lastsUs), run: () => air.end(node, true) },
      ];
    return [
      // Requested in advance.
      { atUs: 2 * fromUs - 199, run: () => air.beginCca(node, 200) },
      { atUs: 2 * (fromUs + lastsUs) + 1, run: () => void found.set(node, air.endCca(node)) },
    ];
  });
  for (const { atUs, run } of steps.sort((a, b) => a.atUs - b.atUs)) {
    clock.nowUs = atUs;
    run();
  }
  return found;
}

/** Reference: compares the peak total power during each CCA with the threshold. */
function referenceCcaResults(rows: RadioRows, ccaDb: number, all: readonly Span[]): Map<number, boolean> {
  const powers = new Float64Array(rows.nodes * rows.nodes);
  sourcesOf(rows).forEach((source, edge) => {
    powers[source * rows.nodes + rows.receiver[edge]] = rows.power[edge];
  });
  const powerAt = (node: number, atUs: number): number => {
    const onAir = all.filter(
      ({ node: from, fromUs, lastsUs }) => from % 3 !== 0 && atUs >= 2 * fromUs && atUs < 2 * (fromUs + lastsUs),
    );
    return onAir.reduce((sum, { node: from }) => sum + powers[from * rows.nodes + node], 0);
  };
  const found = new Map<number, boolean>();
  for (const { node, fromUs, lastsUs } of all) {
    if (node % 3 !== 0) continue;
    const times = all.map((other) => 2 * other.fromUs).filter((at) => at > 2 * fromUs && at <= 2 * (fromUs + lastsUs));
    const peak = Math.max(...[2 * fromUs + 1, ...times].map((atUs) => powerAt(node, atUs)));
    found.set(node, peak >= fromDecibel(ccaDb) * NOISE_UNITS);
  }
  return found;
}

test.each([
  ["all nodes are in range", field({ kind: "none" })],
  ["one node is isolated", withIsolatedNode(field({ kind: "none" }))],
  ["weak links are culled", field({ kind: "cut-off", belowNoiseDb: 10, activity: 0.01 })],
])("CCA is busy exactly if the peak total power in its window reaches the threshold, when %s", (_, rows) => {
  const seen = new Set<boolean>();
  fc.assert(
    fc.property(spans, fc.integer({ min: 0, max: 25 }), fc.constantFrom("physical", "ns3"), (all, ccaDb, rule) => {
      const found = ccaResults(rows, ccaDb, all, rule);
      expect(found).toEqual(referenceCcaResults(rows, ccaDb, all));
      for (const isBusy of found.values()) seen.add(isBusy);
    }),
    { numRuns: 60 },
  );
  // Both busy and clear results occurred.
  expect(seen.size).toBe(2);
});
