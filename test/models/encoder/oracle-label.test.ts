// An idealised encoder: `encode(value, label)` ignores the value and encodes the ground-truth label, 0 (normal) or 1 (anomalous).

import { expect, test } from "vitest";
import { streamKey } from "../../../models/base/random.ts";
import { EncoderError } from "../../../models/encoder/encoder-model.ts";
import { oracleLabel } from "../../../models/encoder/oracle-label.ts";

const context = { key: streamKey("any", "encoder"), earlyRange: undefined };
const encoder = oracleLabel.build({ dimensions: 384 }, context);

const [NORMAL, ANOMALOUS] = [0, 1];

test("two orthogonal codewords, chosen by the label alone", () => {
  expect(encoder.encode(50, NORMAL)).toBe(encoder.encode(20, NORMAL));
  expect(encoder.encode(50, ANOMALOUS)).toBe(encoder.encode(20, ANOMALOUS));
  expect(encoder.distance(encoder.encode(50, NORMAL), encoder.encode(50, ANOMALOUS))).toBe(1);
  expect(encoder.distance(encoder.encode(50, NORMAL), encoder.encode(50, NORMAL))).toBe(0);
  expect(encoder.recognise(encoder.encode(50, ANOMALOUS).components.slice())).toBe(encoder.encode(50, ANOMALOUS));
});

test("does not decode to sensor values", () => {
  expect(encoder.decode()).toBeNaN();
  expect(encoder.distanceInSensorUnits()).toBeNaN();
});

test("rejects samples without ground truth, and odd dimensions", () => {
  expect(() => encoder.encode(50, 2)).toThrow(RangeError);
  expect(() => encoder.encode(50, Number.NaN)).toThrow(RangeError);
  expect(() => oracleLabel.build({ dimensions: 5 }, context)).toThrow(EncoderError);
});
