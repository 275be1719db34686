// The filter's settings, and the figures in the notes that explain them. θ is the filter's threshold, a cosine distance.
import { describe, expect, it } from "vitest";
import { ProtocolSettingError } from "../../../../sim/protocol/framework/protocol-model.ts";
import {
  CLASSIFICATION_NOTE,
  requireEncoder,
  requireWindowModel,
  smoothingNotes,
  smoothingOf,
  thresholdNotes,
} from "../../../../sim/protocol/semantic-filter/settings.ts";

/** The numbers in each note. */
const figuresOf = (notes: readonly string[]) => notes.map((note) => (note.match(/\d+(\.\d+)?/g) ?? []).map(Number));

describe("the smoothing setting", () => {
  it("is 0 and has no note unless it is set", () => {
    expect(smoothingOf({})).toBe(0);
    expect(smoothingOf({ filter: { smoothing: 0.6 } })).toBe(0.6);
    expect(smoothingNotes(0)).toEqual([]);
  });

  it("is explained by the mean age of the inputs, to two digits", () => {
    expect(figuresOf(smoothingNotes(0.7))).toEqual([[2.3]]);
  });
});

describe("a protocol that needs an encoder", () => {
  it("gets the scenario's encoder, and its window model if it was trained", () => {
    const encoder = { windowModel: {} };
    expect(requireEncoder("It", { encoder })).toBe(encoder);
    expect(requireWindowModel({ encoder })).toBe(encoder.windowModel);
    expect(() => requireWindowModel({ encoder: {} })).toThrow(ProtocolSettingError);
  });

  it.each([
    { samples: "numbers", context: {}, kind: "level-hdc" },
    { samples: "texts", context: { texts: {} }, kind: "letter-grams" },
    { samples: "several quantities", context: { quantities: {} }, kind: "level-bundle" },
  ])("suggests $kind for $samples if there is none", ({ context, kind }) => {
    expect(() => requireEncoder("It", context)).toThrow(
      expect.objectContaining({ hint: expect.stringContaining(kind) }),
    );
  });
});

describe("the notes on θ", () => {
  const scalar = { distanceInSensorUnits: (distance: number) => (100 * distance) / 3 };

  it("give a scalar's deadband to six digits, in the sensor's unit if it has one", () => {
    expect(figuresOf(thresholdNotes(0.1, scalar, {}))).toEqual([[0.1, 3.33333]]);
    expect(thresholdNotes(0.1, scalar, { sensorUnit: "Hz" })[0]).toContain("3.33333 Hz");
    expect(thresholdNotes(0.1, scalar, {})[0]).not.toContain("undefined");
  });

  it("add the effective deadband and the step of an encoder with levels", () => {
    // The deadband spans two whole steps, so a change needs 2.5 steps on average.
    expect(figuresOf(thresholdNotes(0.1, { ...scalar, levelWidth: 1.235 }, {}))).toEqual([[0.1, 3.33333, 3.09, 1.2]]);
  });

  it("warn from θ = 1, which no distance of scalars exceeds", () => {
    expect(thresholdNotes(0.99, scalar, {})).toHaveLength(1);
    expect(thresholdNotes(1, scalar, {})).toHaveLength(2);
  });

  it("are empty if the encoder cannot convert a distance", () => {
    expect(thresholdNotes(0.1, { distanceInSensorUnits: () => Number.NaN }, {})).toEqual([]);
  });

  it("give the change of all quantities, and that of one alone if its range allows it", () => {
    const context = { quantities: { all: ["a", "b", "c", "d"] } };
    expect(figuresOf(thresholdNotes(0.1, scalar, context))).toEqual([[4, 10, 40]]);
    expect(figuresOf(thresholdNotes(0.25, scalar, context))).toEqual([[4, 25]]);
  });

  it("count the texts that receivers store, unless the text itself is sent", () => {
    const context = { texts: { texts: ["on", "off", "idle"] } };
    const sendsText = true;
    expect(figuresOf(thresholdNotes(0.1, { form: "ternary" }, context))).toEqual([[0.1, 3]]);
    expect(figuresOf(thresholdNotes(0.1, { form: "ternary" }, context, sendsText))).toEqual([[0.1]]);
  });

  it("mention the receivers' classifier for windows", () => {
    expect(thresholdNotes(0.1, scalar, { signal: {} })).toContain(CLASSIFICATION_NOTE);
  });
});
