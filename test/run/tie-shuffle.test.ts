// `tieShuffle` permutes the order of simultaneous events. Under contention that order acts as randomness: it changes single runs,
// but must favour no result. The test is a paired t-test over 20 seeds.
import { expect, it } from "vitest";
import type { Metrics } from "../../src/run/result/result.ts";
import { runText } from "../support/scenarios.ts";

/** Nodes boot and sample at the same instants, so ties are far more frequent than by default. */
const TEXT = `title: contended
duration: 20 s
nodes: { count: 8, bootSpread: 0 s, samplingPhase: aligned, clockDrift: 0 ppm, placement: { kind: grid, spacing: 30 m, columns: 4 } }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: vibration, every: 2 s }
protocols: { send-all: }
`;
const SEEDS = 20;
/** Student's t for 19 degrees of freedom, two-sided 99 %. */
const T_99 = 2.861;

const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
const deviation = (values: readonly number[]) =>
  Math.sqrt((mean(values.map((value) => (value - mean(values)) ** 2)) * values.length) / (values.length - 1));

function runs(...set: string[]): readonly Metrics[] {
  return Array.from(
    { length: SEEDS },
    (_, seed) => runText(TEXT, [`seed=s${seed}`, ...set]).protocols["send-all"].metrics,
  );
}

it("tieShuffle changes runs no more than another seed does, and shifts no mean", () => {
  const [ordered, shuffled, staggered] = [runs(), runs("tieShuffle=7"), runs("nodes.samplingPhase=random")];
  const compare = (others: readonly Metrics[], read: (metrics: Metrics) => number) => {
    const differences = others.map((metrics, seed) => read(metrics) - read(ordered[seed]));
    return {
      // Two independent seeds differ by √2 standard deviations.
      spread: deviation(differences) / (Math.SQRT2 * deviation(ordered.map(read))),
      t: Math.abs(mean(differences)) / (deviation(differences) / Math.sqrt(SEEDS)),
    };
  };
  const latency = (one: Metrics) => one.latencyS!.mean;
  for (const read of [(one: Metrics) => one.deliveryRatio!, (one: Metrics) => one.energyJ, latency]) {
    const { spread, t } = compare(shuffled, read);
    expect(spread).toBeGreaterThan(0);
    expect(spread).toBeLessThan(1);
    expect(t).toBeLessThan(T_99);
  }
  // The same comparison does detect a real change.
  expect(compare(staggered, latency).t).toBeGreaterThan(T_99);
});
