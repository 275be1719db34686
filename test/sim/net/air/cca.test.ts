/**
 * Clear channel assessment (CCA). `rows` is the matrix of received powers; `field` makes one for 60 randomly placed nodes.
 * `beginCca(node, µs)` opens the CCA window after that delay, and `endCca` returns whether the channel was busy.
 * An isolated node makes the channel keep its power sums incrementally, instead of computing them on demand.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fromDecibel } from "../../../../models/base/maths.ts";
import { RADIO_MODE, TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { buildRows, NOISE_UNITS, type RadioRows } from "../../../../sim/net/air/power-rows.ts";
import { airOver, field, NODES, NOISE_DBM, sourcesOf, withIsolatedNode } from "./air-field.ts";

const FRAME_BYTES = 5;
const IS_COMPLETE = true;

/** Two nodes that receive each other 20 dB above the noise. */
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
  const [sender, listener, ccaAboveNoiseDb] = [0, 1, 10];
  const air = airOver(rows, ccaAboveNoiseDb, clock);
  const send = ({ fromUs, toUs }): void => {
    clock.nowUs = fromUs;
    air.begin(sender, FRAME_BYTES, TO_ALL);
    clock.nowUs = toUs;
    air.end(sender, IS_COMPLETE);
  };
  air.beginCca(listener, 100);
  send({ fromUs: 110, toUs: 120 });
  expect(air.endCca(listener)).toBe(true);
  // This window would open at 200 µs, after the frame.
  air.beginCca(listener, 200 - clock.nowUs);
  send({ fromUs: 150, toUs: 160 });
  expect(air.endCca(listener)).toBe(false);
  expect(air.endCca(listener)).toBe(false);
});

/** One transmission or CCA of a node. */
type Span = { readonly node: number; readonly isCca: boolean; readonly startUs: number; readonly endUs: number };

/** Every third node performs a CCA, at odd times. The others transmit at even times, so that no two of different kinds coincide. */
const span = fc
  .record({ node: fc.nat(NODES - 1), start: fc.nat(500), length: fc.integer({ min: 1, max: 100 }) })
  .map(({ node, start, length }): Span => {
    const isCca = node % 3 === 0;
    const startUs = 2 * start + (isCca ? 1 : 0);
    return { node, isCca, startUs, endUs: startUs + 2 * length };
  });
const spans = fc.uniqueArray(span, { selector: ({ node }) => node, minLength: NODES / 2, maxLength: NODES });

/** Whether each CCA finds the channel busy, by node. */
function ccaResults(rows: RadioRows, ccaDb: number, all: readonly Span[], rule: "physical" | "ns3") {
  const clock = { nowUs: 0 };
  const air = airOver(rows, ccaDb, clock, rule);
  air.mode.fill(RADIO_MODE.asleep);
  const found = new Map<number, boolean>();
  const steps = all.flatMap(({ node, isCca, startUs, endUs }) => {
    if (!isCca)
      return [
        { atUs: startUs, run: () => air.begin(node, FRAME_BYTES, TO_ALL) },
        { atUs: endUs, run: () => air.end(node, IS_COMPLETE) },
      ];
    return [
      // Requested 200 µs in advance.
      { atUs: startUs - 200, run: () => air.beginCca(node, 200) },
      { atUs: endUs, run: () => void found.set(node, air.endCca(node)) },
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
    const onAir = all.filter(({ isCca, startUs, endUs }) => !isCca && atUs >= startUs && atUs < endUs);
    return onAir.reduce((sum, { node: from }) => sum + powers[from * rows.nodes + node], 0);
  };
  const found = new Map<number, boolean>();
  for (const { node, startUs, endUs } of all.filter(({ isCca }) => isCca)) {
    // The power rises only when a transmission starts.
    const laterStartsUs = all.map((other) => other.startUs).filter((atUs) => atUs > startUs && atUs < endUs);
    const peak = Math.max(...[startUs, ...laterStartsUs].map((atUs) => powerAt(node, atUs)));
    found.set(node, peak >= fromDecibel(ccaDb) * NOISE_UNITS);
  }
  return found;
}

test.each([
  ["all nodes are in range", field({ kind: "none" })],
  ["one node is isolated", withIsolatedNode(field({ kind: "none" }))],
  ["weak links are culled", field({ kind: "cut-off", belowNoiseDb: 10, activity: 0.01 })],
])("CCA is busy exactly if the peak total power in its window reaches the threshold, when %s", async (_, rows) => {
  const seen = new Set<boolean>();
  await fc.assert(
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
