/** Maps between the vector spaces of two encoders, fitted to anchors: the same inputs encoded in both. `resized` pads or truncates. */
import * as fc from "fast-check";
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
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { FrameError } from "../../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { think } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import { damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const randomVectors = (seed, count, width) =>
  Array.from({ length: count }, (_, row) => [...normals(streamKey(`${seed}`, "encoder"), row * width, width)]);
const setOf = (all) => ({ count: all.length, dimensions: all[0].length, values: all.flatMap((row) => [...row]) });
const distance = (a, b) => Math.hypot(...Array.from(a, (one, i) => one - b[i]));
const width = fc.integer({ min: 2, max: 12 });

describe("a map between spaces", () => {
  it("recovers, by Procrustes, an embedding into more dimensions and its inverse", async () => {
    await assertProperty(
      ["the spaces differ in width"],
      fc.property(fc.nat(), width, fc.nat(8), (seed, narrow, extraDimensions) => {
        const wide = narrow + extraDimensions;
        reach("the spaces differ in width", wide > narrow);
        const embed = (row) => rotateVector(resized(row, wide), randomRotation(streamKey(`${seed}`, "boot"), wide));
        const [unseen, ...anchors] = randomVectors(seed, 3 * narrow, narrow);
        const toWide = fitSpaceMap("procrustes", setOf(anchors), setOf(anchors.map(embed)));
        const toNarrow = fitSpaceMap("procrustes", setOf(anchors.map(embed)), setOf(anchors));
        expect(distance(applyAlignment(toWide, resized(unseen, wide)), embed(unseen))).toBeLessThan(1e-6);
        expect(distance(unseen, mapBack(toWide, embed(unseen)))).toBeLessThan(1e-6);
        expect(distance(unseen, applyAlignment(toNarrow, embed(unseen)))).toBeLessThan(1e-6);
      }),
    );
  });

  it("is the identity between equal spaces, however few the anchors", async () => {
    await assertProperty(
      ["there are fewer anchors than dimensions"],
      fc.property(fc.nat(), width, fc.integer({ min: 1, max: 4 }), (seed, dimensions, count) => {
        reach("there are fewer anchors than dimensions", count < dimensions);
        const [unseen, ...anchors] = randomVectors(seed, count + 1, dimensions);
        const map = fitSpaceMap("procrustes", setOf(anchors), setOf(anchors));
        expect(distance(applyAlignment(map, unseen), unseen)).toBeLessThan(1e-3);
      }),
    );
  });

  it("is, if linear, the ridge regression in each direction", async () => {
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
    await assertProperty(
      ["the spaces differ in width", "there are fewer anchors than dimensions"],
      fc.property(fc.nat(), width, width, fc.integer({ min: 1, max: 30 }), (seed, fromWidth, toWidth, count) => {
        reach("the spaces differ in width", fromWidth !== toWidth);
        reach("there are fewer anchors than dimensions", count < Math.max(fromWidth, toWidth));
        const [unseenFrom, ...from] = randomVectors(seed, count + 1, fromWidth);
        const [unseenTo, ...to] = randomVectors(`other ${seed}`, count + 1, toWidth);
        const map = fitSpaceMap("linear", setOf(from), setOf(to));
        expect(
          distance(ridge(from, to, unseenFrom), applyAlignment(map, resized(unseenFrom, map.dimensions))),
        ).toBeLessThan(1e-6);
        expect(distance(ridge(to, from, unseenTo), mapBack(map, resized(unseenTo, map.dimensions)))).toBeLessThan(1e-6);
      }),
    );
  });
});

describe("an advertisement of a space", () => {
  const space = fc.record({
    introducedMs: fc.maxSafeInteger(),
    introducer: fc.string({ unit: "grapheme", minLength: 1 }),
  });
  const advertisements = fc.record({ space, isHeld: fc.boolean(), hops: fc.nat(255), dimensions: fc.nat(65535) });

  it("is decoded as it was encoded", async () => {
    await assertProperty(
      ["the time needs more than 32 bits", "the name is not ASCII"],
      fc.property(advertisements, (one) => {
        reach("the time needs more than 32 bits", Math.abs(one.space.introducedMs) >= 2 ** 32);
        reach("the name is not ASCII", Buffer.byteLength(one.space.introducer) > one.space.introducer.length);
        expect(decodeAdvertisement(encodeAdvertisement(one))).toEqual(one);
      }),
    );
  });

  it("decodes from any payload with an integer `introducedMs`, or throws a FrameError", async () => {
    const frames = advertisements.map(encodeAdvertisement);
    const payloads = frames.map((frame) => decodeFrame(frame).slices[0].payload);
    // A payload that is damaged before it is framed passes the CRC.
    const reframed = damagedOrGarbage(payloads, 40).map((bytes) =>
      encodeOnStream(think(byteSlice(bytes)), STREAM.spaces, 0, 0),
    );
    await assertProperty(
      ["the payload decodes", "the payload of an intact frame is rejected"],
      fc.property(fc.oneof({ weight: 3, arbitrary: reframed }, damagedOrGarbage(frames, 40)), (frame) => {
        let outcome: unknown;
        try {
          outcome = decodeAdvertisement(frame);
        } catch (error) {
          outcome = error;
        }
        reach("the payload decodes", !(outcome instanceof Error));
        reach(
          "the payload of an intact frame is rejected",
          outcome instanceof FrameError && outcome.fault === "bad-message",
        );
        expect(outcome instanceof FrameError || Number.isSafeInteger(outcome.space.introducedMs)).toBe(true);
      }),
    );
  });
});
