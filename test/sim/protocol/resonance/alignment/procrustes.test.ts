// Orthogonal Procrustes: the rotation that best maps one set of vectors (anchors) onto another. The residual is the relative misfit.
// `anchors(count, dimensions)` is a fixed set of random vectors, `rotation(dimensions, seed)` a random rotation, and
// `noisy(set, σ, seed)` adds Gaussian noise. `rowsOf` and `pointsOf` convert between a set and an array of its vectors.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { solvingWork } from "../../../../../sim/protocol/resonance/alignment/alignment-network.ts";
import {
  type Alignment,
  AlignmentError,
  alignmentResidual,
  applyAlignment,
  cachedProcrustes,
  HALF_PRECISION,
  type PointSet,
  procrustes,
} from "../../../../../sim/protocol/resonance/alignment/procrustes.ts";
import { rotateVectorBack } from "../../../../../sim/protocol/resonance/alignment/rotation.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import {
  anchors,
  asFloat16,
  cosineDistance,
  noisy,
  pointsOf,
  rotated,
  rotation,
  rowsOf,
  squareDistance,
} from "./support.ts";

/** The largest cosine distance of vectors that were not among the anchors. */
function worstDistance(alignment: Alignment, trueRotation: Float64Array): number {
  const fresh = rowsOf(anchors(2100, alignment.dimensions)).slice(2000);
  const truth = rowsOf(rotated(pointsOf(fresh), trueRotation));
  return Math.max(...fresh.map((row, i) => cosineDistance(applyAlignment(alignment, row), truth[i])));
}

function errorCodeOf(source: PointSet, target: PointSet, options = {}): string {
  try {
    procrustes(source, target, options);
  } catch (error) {
    if (error instanceof AlignmentError) return error.fault;
    throw error;
  }
  return "none";
}

describe("a random rotation", () => {
  it("is orthogonal", () => {
    const trueRotation = rotation(24);
    for (const row of rowsOf(anchors(3, 24))) {
      const back = rotateVectorBack(rowsOf(rotated(pointsOf([row]), trueRotation))[0], trueRotation);
      expect(cosineDistance(back, row)).toBeLessThan(1e-28);
    }
  });

  it("is uniform: a component's square has mean 1/d, and its fourth power 3/(d(d + 2))", () => {
    const d = 4;
    // Element 5 of a 4 × 4 matrix lies on the diagonal.
    const all = Array.from({ length: 2000 }, (_, i) => rotation(d, `haar-${i}`)[5]);
    const mean = (power: number) => all.reduce((sum, x) => sum + x ** power, 0) / all.length;
    expect(mean(1)).toBeCloseTo(0, 1);
    // Three standard errors: the standard deviations are 0.25 and 0.198.
    expect(Math.abs(mean(2) - 1 / d)).toBeLessThan(0.017);
    expect(Math.abs(mean(4) - 3 / (d * (d + 2)))).toBeLessThan(0.014);
    // Without the sign correction of the columns, the diagonal would have one sign.
    expect(all.filter((x) => x < 0).length).toBeGreaterThan(900);
    expect(all.filter((x) => x < 0).length).toBeLessThan(1100);
  });
});

describe("an alignment", () => {
  const d = 64;
  const trueRotation = rotation(d);
  const source = anchors(200, d);
  const target = rotated(source, trueRotation);

  it("of exact anchors leaves a cosine distance below 1e-10", () => {
    const alignment = procrustes(source, target);
    expect(worstDistance(alignment, trueRotation)).toBeLessThan(1e-10);
    expect(alignment.residual).toBeLessThan(1e-6);
    expect(alignmentResidual(alignment, source, target)).toBeLessThan(1e-13);
  });

  it("of float16 anchors leaves a cosine distance below 1e-5", () => {
    const alignment = procrustes(asFloat16(source), asFloat16(target), { precision: HALF_PRECISION });
    expect(worstDistance(alignment, trueRotation)).toBeLessThan(1e-5);
  });

  it("of unrelated vectors has a large residual", () => {
    const alignment = procrustes(source, noisy({ ...target, values: new Float64Array(200 * d) }, 1, "unrelated"));
    expect(alignment.residual).toBeGreaterThan(0.5);
    expect(worstDistance(alignment, trueRotation)).toBeGreaterThan(0.1);
  });

  it.each([
    [200, 16, 0.1],
    [1000, 64, 0.2],
    [1000, 64, 0.5],
  ])("of %i noisy anchors of %i dimensions (σ = %d) has an error near the theoretical one", (n, dimensions, sigma) => {
    // The expected ‖found − true rotation‖² is d(d − 1)σ²/2n.
    const theory = (dimensions * (dimensions - 1) * sigma * sigma) / (2 * n);
    const trueRotation = rotation(dimensions, "noisy");
    const exact = anchors(n, dimensions);
    const seeds = Array.from({ length: dimensions === 16 ? 20 : 2 }, (_, i) => `noise-${i}`);
    const errors = seeds.map((seed) => {
      const { rotation: found } = procrustes(exact, noisy(rotated(exact, trueRotation), sigma, seed));
      return squareDistance(found, trueRotation);
    });
    const mean = errors.reduce((sum, error) => sum + error, 0) / errors.length;
    expect(mean / theory).toBeGreaterThan(0.9);
    expect(mean / theory).toBeLessThan(1.1);
  });

  it("recovers the scale if scaling is enabled", () => {
    const scaled = { ...target, values: Float64Array.from(target.values, (value) => 2.5 * value) };
    const alignment = procrustes(source, scaled, { scaling: true });
    expect(alignment.scale).toBeCloseTo(2.5, 10);
    expect(squareDistance(alignment.rotation, trueRotation)).toBeLessThan(1e-20);
    const [row] = rowsOf(source);
    expect(cosineDistance(applyAlignment(alignment, row), rowsOf(scaled)[0])).toBeLessThan(1e-20);
    expect(procrustes(source, scaled).residual).toBeGreaterThan(0.5);
  });

  it("detects drift from the residual of a few probe anchors", () => {
    const alignment = procrustes(source, target);
    const probes = pointsOf(rowsOf(source).slice(0, 8));
    const probeTargets = pointsOf(rowsOf(target).slice(0, 8));
    expect(alignmentResidual(alignment, probes, probeTargets)).toBeLessThan(1e-12);
    // Unrelated vectors of equal length are √2 times that length apart.
    const drifted = rotated(probes, rotation(d, "drifted"));
    expect(Math.abs(alignmentResidual(alignment, drifted, probeTargets) - Math.SQRT2)).toBeLessThan(0.1);
  });

  it("has a residual no larger than that of any other rotation", async () => {
    await assertProperty(
      ["the noise leaves a residual above 0.1", "the anchors fit almost exactly"],
      fc.property(
        fc.integer({ min: 2, max: 6 }),
        fc.string(),
        fc.oneof(
          fc.double({ min: 0, max: 2, noNaN: true }),
          fc.nat(200).map((percent) => percent / 100),
        ),
        (dims, seed, sigma) => {
          const x = anchors(dims + 3, dims);
          const y = noisy(rotated(x, rotation(dims, seed)), sigma, seed);
          const best = procrustes(x, y);
          reach("the noise leaves a residual above 0.1", best.residual > 0.1);
          reach("the anchors fit almost exactly", best.residual < 1e-6);
          // A random rotation is easy to beat; the one that generated the anchors is nearly optimal.
          for (const name of [`${seed}, another`, seed]) {
            const other = { ...best, rotation: rotation(dims, name) };
            expect(alignmentResidual(best, x, y)).toBeLessThanOrEqual(alignmentResidual(other, x, y) + 1e-12);
          }
          expect(best.residual).toBeCloseTo(alignmentResidual(best, x, y), 6);
        },
      ),
      { numRuns: 100 },
    );
  });

  it("fails with an error code if the anchors do not determine it", () => {
    // These anchors span only d − 1 dimensions.
    const flat = pointsOf(rowsOf(source).map((row) => [...row.slice(0, d - 1), 0]));
    expect(errorCodeOf(flat, rotated(flat, trueRotation))).toBe("rank-deficient");
    expect(errorCodeOf(asFloat16(flat), asFloat16(rotated(flat, trueRotation)), { precision: HALF_PRECISION })).toBe(
      "rank-deficient",
    );
    const same = pointsOf(Array.from({ length: 100 }, () => rowsOf(source)[0]));
    expect(errorCodeOf(same, same)).toBe("rank-deficient");
    const none = { count: 100, dimensions: d, values: new Float64Array(100 * d) };
    expect(errorCodeOf(none, none)).toBe("rank-deficient");
  });

  it("needs as many anchors as dimensions, equal shapes and finite values", () => {
    expect(errorCodeOf(anchors(63, d), anchors(63, d))).toBe("too-few-anchors");
    expect(errorCodeOf(anchors(64, d), anchors(64, d))).toBe("none");
    expect(errorCodeOf(source, anchors(199, d))).toBe("wrong-shape");
    expect(errorCodeOf({ ...source, count: 201 }, target)).toBe("wrong-shape");
    expect(errorCodeOf({ count: 0, dimensions: 0, values: [] }, { count: 0, dimensions: 0, values: [] })).toBe(
      "wrong-shape",
    );
    expect(
      errorCodeOf(source, {
        ...target,
        values: Float64Array.from(target.values).fill(Number.NaN, 0, 1),
      }),
    ).toBe("not-finite");
    expect(() => applyAlignment(procrustes(source, target), [1])).toThrow(AlignmentError);
  });
});

describe("the work of an alignment", () => {
  it("is cached per process in a bounded cache, with the same result", () => {
    const source = anchors(40, 8);
    const target = rotated(source, rotation(8));
    const first = cachedProcrustes(source, target, {});
    expect(cachedProcrustes(anchors(40, 8), target, {})).toBe(first);
    expect(cachedProcrustes(source, target, { scaling: true })).not.toBe(first);
    expect(first).toEqual(procrustes(source, target));
    // The cache holds 64 solutions.
    for (let i = 0; i < 70; i++) cachedProcrustes(source, rotated(source, rotation(8, `other-${i}`)), {});
    expect(cachedProcrustes(source, target, {})).not.toBe(first);
    expect(cachedProcrustes(source, target, {})).toEqual(first);
  });

  it("is 2 N d² + 23 d³ operations", () => {
    expect(solvingWork(1000, 384).operations).toBe(2 * 1000 * 384 ** 2 + 23 * 384 ** 3);
  });
});
