/** Coupled oscillators, as used by Proof-of-Resonance. */
import { deriveKey, streamKey, uniform } from "../../../../models/base/random.ts";
import { meanShift } from "../../../../sim/protocol/resonance/phase-locking/phase-locking.ts";
import { wrapPhaseDifference } from "../../../../sim/protocol/resonance/phase-locking/phase-math.ts";
import type { PublishedModel } from "../published.ts";

const RINGS = 1000;
const RING_STEPS = 100;
const RING_STRENGTH = 0.2;

/** Standard deviation of the winding number on a ring of identical oscillators with random initial phases. */
function windingDeviation(order: number): number {
  let squares = 0;
  for (let ring = 0; ring < RINGS; ring++) {
    const key = deriveKey(streamKey("validation", "node"), `ring ${order} ${ring}`);
    let phases = Float64Array.from({ length: order }, (_, i) => uniform(key, i));
    const ahead = (i: number, j: number) => wrapPhaseDifference(phases[(j + order) % order] - phases[i]);
    for (let step = 0; step < RING_STEPS; step++)
      phases = phases.map((phase, i) => phase + meanShift(RING_STRENGTH, [ahead(i, i - 1), ahead(i, i + 1)]));
    let winding = 0;
    for (let i = 0; i < order; i++) winding += ahead(i, i + 1);
    squares += Math.round(winding) ** 2;
  }
  return Math.sqrt(squares / RINGS);
}

const onRing = (order: number, published: string) => ({
  row: `ring of ${order}: deviation of its windings`,
  published,
  unit: "",
  source: "P. Groisman, The tentacles landscape, arXiv 2604.20541, 2026: basins of e^(−6q²/n), hence √(n/12)",
  kind: "exact" as const,
  // Three standard errors of a standard deviation at this sample size.
  within: (3 * Number(published)) / Math.sqrt(2 * RINGS),
  ours: () => windingDeviation(order),
});

export const phases: PublishedModel = {
  name: "phases",
  title: "Phase locking: oscillators that follow each other",
  about:
    "Going to the neighbours' mean, on 1,000 rings of equal oscillators that start anywhere: a ring that winds around finds no common phase.",
  rows: [onRing(12, "1.000"), onRing(24, "1.414"), onRing(48, "2.000")],
};
