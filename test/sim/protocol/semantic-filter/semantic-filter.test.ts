/** The semantic filter sends a sample if the cosine distance of its vector (its state) from the last one sent exceeds a threshold. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { cosineDistance } from "../../../../models/base/cosine-distance.ts";
import type { Codeword, Encoder } from "../../../../models/base/encoder.ts";
import {
  exceedsThreshold,
  findFirstChange,
  isWithinThreshold,
  type SemanticFilterRule,
} from "../../../../sim/protocol/semantic-filter/semantic-filter.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

/** Encodes a value as (rounded value, 1), and 0 as the zero vector. */
const encoder: Encoder = {
  dimensions: 2,
  work: { operations: 0, bytes: 0 },
  encode: (value) => ({ components: Int8Array.of(Math.round(value), value === 0 ? 0 : 1) }),
  distance: (a, b) => cosineDistance(a.components, b.components),
  decode: () => Number.NaN,
  recognise: (components) => ({ components }),
  distanceInSensorUnits: () => Number.NaN,
};

/** The filter as the specification defines it. */
class Model {
  last: Codeword | undefined;
  readonly threshold: number;
  constructor(threshold: number) {
    this.threshold = threshold;
  }
  decide(state: Codeword): boolean {
    const sends = this.last === undefined || cosineDistance(state.components, this.last.components) > this.threshold;
    if (sends) this.last = state;
    return sends;
  }
}

const values = fc.array(fc.integer({ min: -4, max: 4 }), { maxLength: 40 });
const threshold = fc.constantFrom(0, 0.1, 0.35, 1, 1.5, 2);

/** The indices of the samples that are sent. */
function sentBy(rule: SemanticFilterRule, samples: readonly number[]): number[] {
  const block = { firstOrdinal: 0, values: Float64Array.from(samples), labels: new Uint8Array(samples.length) };
  const sent: number[] = [];
  let last: Codeword | undefined;
  for (let from = 0; ; from = sent[sent.length - 1] + 1) {
    const at = findFirstChange(rule, block, from, samples.length, last);
    if (at === samples.length) return sent;
    sent.push(at);
    last = encoder.encode(samples[at], 0);
  }
}

test("a block scan selects the same samples as the specification", async () => {
  await assertProperty(
    ["a change follows a suppressed sample"],
    fc.property(values, threshold, (samples, theta) => {
      const model = new Model(theta);
      const expected = samples.flatMap((value, i) => (model.decide(encoder.encode(value, 0)) ? [i] : []));
      reach(
        "a change follows a suppressed sample",
        expected.some((index, order) => index > order),
      );
      expect(sentBy({ encoder, threshold: theta }, samples)).toEqual(expected);
    }),
  );
});

test("a distance equal to the threshold neither exceeds it nor is within it", () => {
  const at = (components: readonly number[]) => ({ components: Int8Array.from(components) });
  const rule = { encoder, threshold: 0.5 };
  const last = at([1, 1, 1, 1]);
  // One flipped sign of four is a cosine distance of 0.5; two are 1.
  expect(exceedsThreshold(rule, at([1, 1, 1, -1]), last)).toBe(false);
  expect(isWithinThreshold(rule, at([1, 1, 1, -1]), last)).toBe(false);
  expect(exceedsThreshold(rule, at([1, 1, -1, -1]), last)).toBe(true);
  expect(isWithinThreshold(rule, at([1, 1, 1, 1]), last)).toBe(true);
});

test("the first state is always sent, even with the maximum threshold", () => {
  const rule = { encoder, threshold: 2 };
  expect(exceedsThreshold(rule, encoder.encode(0, 0), undefined)).toBe(true);
  expect(isWithinThreshold(rule, encoder.encode(0, 0), undefined)).toBe(false);
  expect(sentBy(rule, [1, -4, 4])).toEqual([0]);
});

test("a repeated zero vector is suppressed, and a change to or from zero is sent", () => {
  expect(sentBy({ encoder, threshold: 0.35 }, [0, 0, 3, 3, 0])).toEqual([0, 2, 4]);
});

test("a state is neither sent again nor measured against itself", () => {
  const state = encoder.encode(1, 0);
  const farApart = { encoder: { ...encoder, distance: () => 2 }, threshold: 0 };
  expect(exceedsThreshold(farApart, state, state)).toBe(false);
});
