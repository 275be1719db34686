import { expect, it } from "vitest";
import { cosineDistance } from "../../../../../models/base/cosine-distance.ts";
import { normals, streamKey } from "../../../../../models/base/random.ts";
import { randomRotation, rotateVector } from "../../../../../sim/protocol/resonance/alignment/rotation.ts";
import {
  fitCentredMap,
  fitPlainMap,
  toUnitVector,
  unitRows,
} from "../../../../../sim/protocol/resonance/alignment/vector-map.ts";

const key = streamKey("cone", "encoder");
const rotation = randomRotation(key, 9);
const wide = (row: number) => toUnitVector(normals(key, 100 + 8 * row, 8));
/** The same points in a narrow cone of another space, and of another length. */
const narrow = (row: number) => rotateVector([...wide(row), 5], rotation);
const anchors = [unitRows(40, 9, narrow), unitRows(40, 8, wide)] as const;

it.each(["procrustes", "linear"] as const)("a centred %s map widens a cone, and narrows it again", (kind) => {
  const { forward, back } = fitCentredMap(kind, ...anchors);
  expect(cosineDistance(forward(narrow(99)), wide(99))).toBeLessThan(1e-3);
  expect(cosineDistance(back(wide(99).map((one) => 127 * one)), narrow(99))).toBeLessThan(1e-3);
});

it("a plain rotation does not", () => {
  expect(fitPlainMap("procrustes", ...anchors).residual).toBeGreaterThan(1);
  expect(fitCentredMap("procrustes", ...anchors).residual).toBeLessThan(1e-6);
});

it("equal anchors give a shift", () => {
  const { forward, residual } = fitCentredMap(
    "procrustes",
    unitRows(3, 9, () => narrow(0)),
    unitRows(3, 8, () => wide(0)),
  );
  expect(residual).toBe(0);
  expect(cosineDistance(forward(narrow(0)), wide(0))).toBeLessThan(1e-9);
});
