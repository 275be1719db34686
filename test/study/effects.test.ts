// What an axis changes, on made-up grids whose effects are known.
import { describe, expect, it } from "vitest";
import { streamKey, uniform } from "../../models/base/random.ts";
import { findEffect } from "../../src/study/effects.ts";

const SIZE = { paths: ["size"], steps: [[1], [2], [3], [4]], isChoice: false };
const METRICS = ["bytesOnAir", "transmissions", "deliveryRatio"];

/** @param measure a run's figures from its size, layout and seed */
function effectOf(measure, layouts = ["a"], seeds = 3, isUntilCertain = false) {
  const arms = layouts.flatMap((layout) =>
    SIZE.steps.map(([size]) => ({
      protocol: "p",
      choices: {},
      circumstances: { size, layout },
      worlds: Array.from({ length: seeds }, (_, seed) => ({
        ...{ bytesOnAir: 100, transmissions: 10, deliveryRatio: 1 },
        ...measure(size, layout, seed),
      })),
    })),
  );
  return findEffect({ arms, seeds: Array.from({ length: seeds }, (_, seed) => seed), isUntilCertain }, SIZE, METRICS);
}
const named = ({ changes }) => changes.map(({ metric, means }) => [metric, ...means]);

describe("the effect of an axis", () => {
  it("names a metric that changes by a large factor, with its means", () => {
    const effect = effectOf((size) => ({ transmissions: 10 * size, bytesOnAir: 100 + size }));
    expect(effect.steps).toEqual([0, 3]);
    expect(named(effect)).toEqual([["transmissions", 10, 40]]);
    expect(effect.spreads).toMatchObject([{ metric: "bytesOnAir", means: [101, 104] }]);
  });

  it("quotes medians where the study's tables have them", () => {
    const measure = (size, _, seed) => ({ transmissions: size * [10, 20, 60][seed] });
    expect(named(effectOf(measure))).toEqual([["transmissions", 30, 120]]);
    expect(named(effectOf(measure, ["a"], 3, true))).toEqual([["transmissions", 20, 80]]);
  });

  it("finds a peak between the ends", () => {
    expect(effectOf((size) => ({ bytesOnAir: size === 3 ? 400 : 100 })).steps).toEqual([0, 2]);
  });

  it("quotes the other settings at which the change is largest", () => {
    const { changes } = effectOf((size, layout) => ({ bytesOnAir: layout === "b" ? 100 * size : 100 }), ["a", "b"]);
    expect(changes[0].arms.map(({ circumstances }) => circumstances.layout)).toEqual(["b", "b"]);
  });

  it("reports a direction that depends on the other settings, instead of one of them", () => {
    const effect = effectOf((size, layout) => ({ bytesOnAir: layout === "a" ? 100 * size : 100 / size }), ["a", "b"]);
    expect(effect.changes).toEqual([]);
    expect(effect.reversals).toMatchObject([[{ means: [100, 400] }, { means: [100, 25] }]]);
  });

  it("names no change that one seed causes, but gives the spread of that PDR", () => {
    const effect = effectOf((size, _, seed) => ({ deliveryRatio: size === 4 && seed === 0 ? 0.1 : 1 }));
    expect(effect.changes).toEqual([]);
    expect(effect.spreads.map(({ metric }) => metric)).toEqual(["bytesOnAir", "deliveryRatio"]);
  });

  it("is rarely claimed from noise alone, although the means often differ enough", () => {
    const effects = Array.from({ length: 400 }, (_, trial) => {
      const key = streamKey(`${trial}`, "noise");
      return effectOf((size, _, seed) => ({ bytesOnAir: 100 * 4 ** uniform(key, 10 * size + seed) }));
    });
    const claimed = effects.filter(({ changes }) => changes.length > 0);
    expect(effects.filter(({ spreads }) => Math.abs(spreads[0]?.size) >= 1).length).toBeGreaterThan(250);
    expect(claimed.length / effects.length).toBeLessThan(0.1);
  });
});
