/** Maps between the vector spaces of two encoders, fitted to anchors: the same inputs encoded in both. `resized` pads or truncates. */
import fc from "fast-check";
import { Matrix, solve } from "ml-matrix";
import { describe, expect, it } from "vitest";
import { normals, streamKey } from "../../../../../models/base/random.ts";
import { applyAlignment } from "../../../../../sim/protocol/resonance/alignment/procrustes.ts";
import { randomRotation, rotateVector } from "../../../../../sim/protocol/resonance/alignment/rotation.ts";
import {
  decodeAdvertisement,
  encodeAdvertisement,
} from "../../../../../sim/protocol/resonance/alignment/space-election.ts";
import { fitSpaceMap, mapBack, resized } from "../../../../../sim/protocol/resonance/alignment/space-map.ts";
import { encodeOnStream, STREAM } from "../../../../../sim/protocol/resonance/stream-ids.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/vframe/frame-error.ts";
import { think } from "../../../../../sim/protocol/resonance/vframe/message.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/vframe/tensor.ts";

const rows = (seed, count, width) =>
  Array.from({ length: count }, (_, row) => [...normals(streamKey(`${seed}`, "encoder"), row * width, width)]);
const setOf = (all) => ({ count: all.length, dimensions: all[0].length, values: all.flatMap((row) => [...row]) });
const distance = (a, b) => Math.hypot(...Array.from(a, (one, i) => one - b[i]));
const width = fc.integer({ min: 2, max: 12 });

describe("a map between spaces", () => {
  it("recovers, by Procrustes, an embedding into more dimensions and its inverse", () => {
    fc.assert(
      fc.property(fc.nat(), width, fc.nat(8), (seed, narrow, more) => {
        const wide = narrow + more;
        const embed = (row) => rotateVector(resized(row, wide), randomRotation(streamKey(`${seed}`, "boot"), wide));
        const [unseen, ...anchors] = rows(seed, 3 * narrow, narrow);
        const up = fitSpaceMap("procrustes", setOf(anchors), setOf(anchors.map(embed)));
        const down = fitSpaceMap("procrustes", setOf(anchors.map(embed)), setOf(anchors));
        expect(distance(applyAlignment(up, resized(unseen, wide)), embed(unseen))).toBeLessThan(1e-6);
        expect(distance(unseen, mapBack(up, embed(unseen)))).toBeLessThan(1e-6);
        expect(distance(unseen, applyAlignment(down, embed(unseen)))).toBeLessThan(1e-6);
      }),
    );
  });

  it("is the identity between equal spaces, however few the anchors", () => {
    fc.assert(
      fc.property(fc.nat(), width, fc.integer({ min: 1, max: 4 }), (seed, dimensions, count) => {
        const [unseen, ...anchors] = rows(seed, count + 1, dimensions);
        const map = fitSpaceMap("procrustes", setOf(anchors), setOf(anchors));
        expect(distance(applyAlignment(map, unseen), unseen)).toBeLessThan(1e-3);
      }),
    );
  });

  it("is, if linear, the ridge regression in each direction", () => {
    // Reference solution by ml-matrix, with the source's penalty of 0.03 √(number of anchors).
    const ridge = (from, to, vector) => {
      const a = new Matrix(from);
      const gram = a
        .transpose()
        .mmul(a)
        .add(Matrix.eye(a.columns).mul(0.03 * Math.sqrt(a.rows)));
      return Matrix.rowVector(vector)
        .mmul(solve(gram, a.transpose().mmul(new Matrix(to))))
        .getRow(0);
    };
    fc.assert(
      fc.property(fc.nat(), width, width, fc.integer({ min: 1, max: 30 }), (seed, m, n, count) => {
        const [[x, ...from], [y, ...to]] = [rows(seed, count + 1, m), rows(`other ${seed}`, count + 1, n)];
        const map = fitSpaceMap("linear", setOf(from), setOf(to));
        expect(distance(ridge(from, to, x), applyAlignment(map, resized(x, map.dimensions)))).toBeLessThan(1e-6);
        expect(distance(ridge(to, from, y), mapBack(map, resized(y, map.dimensions)))).toBeLessThan(1e-6);
      }),
    );
  });
});

describe("an advertisement of a space", () => {
  it("is decoded as it was encoded", () => {
    const space = fc.record({ introducedMs: fc.maxSafeInteger(), introducer: fc.string({ minLength: 1 }) });
    fc.assert(
      fc.property(fc.record({ space, isHeld: fc.boolean(), hops: fc.nat(255), dimensions: fc.nat(65535) }), (one) => {
        expect(decodeAdvertisement(encodeAdvertisement(one))).toEqual(one);
      }),
    );
  });

  it("decodes from any payload with an integer `introducedMs`, or throws a FrameError", () => {
    fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 40 }), fc.boolean(), (bytes, isFramed) => {
        const frame = isFramed ? encodeOnStream(think(byteSlice(bytes)), STREAM.spaces, 0, 0) : bytes;
        let outcome: unknown;
        try {
          outcome = decodeAdvertisement(frame);
        } catch (error) {
          outcome = error;
        }
        expect(outcome instanceof FrameError || Number.isSafeInteger(outcome.space.introducedMs)).toBe(true);
      }),
    );
  });
});
