/** A generator of valid V-Frames. */
import * as fc from "fast-check";
import {
  DTYPE,
  type Frame,
  type FrameType,
  type Modality,
  type Slice,
} from "../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { byteSlice, f16Slice, q4Slice, sparseSlice } from "../../../sim/protocol/resonance/v-frames/tensor.ts";

const half = fc.integer({ min: -2048, max: 2048 }).map((steps) => steps / 64);
const f16 = fc.array(half, { maxLength: 40, size: "max" }).map((values) => f16Slice(values));
const grid = fc
  .tuple(fc.nat(5), fc.nat(5), fc.nat(3))
  .map(([a, b, c]): Slice => ({ dtype: DTYPE.f16, shape: [a, b, c], payload: new Uint8Array(2 * a * b * c).fill(60) }));
const i8 = fc.uint8Array({ maxLength: 200, size: "max" }).map(byteSlice);
const q4 = fc.array(fc.integer({ min: -8, max: 7 }), { maxLength: 41, size: "max" }).map((values) => q4Slice(values));
const sparse = fc
  .array(fc.oneof(fc.constant(0), half), { maxLength: 60, size: "max" })
  .map((values) => sparseSlice(values));

/** Any frame that can be written. */
export const frames: fc.Arbitrary<Frame> = fc.record({
  type: fc.integer({ min: 0, max: 4 }) as fc.Arbitrary<FrameType>,
  streamId: fc.integer({ min: 0, max: 0xffff_ffff }),
  frameSeq: fc.bigInt({ min: 0n, max: 0xffff_ffff_ffff_ffffn }),
  spaceHash32: fc.integer({ min: 0, max: 0xffff_ffff }),
  modality: fc.integer({ min: 0, max: 4 }) as fc.Arbitrary<Modality>,
  strongTail: fc.boolean(),
  slices: fc.array(fc.oneof(f16, grid, i8, q4, sparse), { maxLength: 5 }),
});
