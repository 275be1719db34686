// Payloads of samples that are not a single number: texts and sets of quantities. A reading's `value` is then an index or a packed number.
// `samples` is the codec for such values. The last two arguments of `decodeReadings` supply origin and timestamp to forms that lack them.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { PackedQuantities } from "../../../../models/base/packed-quantities.ts";
import { TextTable } from "../../../../models/base/text-table.ts";
import {
  decodeReadings,
  encodeReadings,
  QuantitiesCodec,
  TextCodec,
  TextIndexCodec,
} from "../../../../sim/protocol/baseline/payload.ts";

const texts = new TextTable(["All well", 'He wrote "=1+1",\n<b>', "\ufeffÖl läuft aus", "", "7"]);
const samples = new TextCodec(texts);
const forms = ["json", "compact", "value", "binary"] as const;
const textOf = (payload: Uint8Array) => new TextDecoder().decode(payload);

describe("a text payload", () => {
  it("contains the text itself", () => {
    const readings = [{ origin: "press-1", timestampMs: 1_767_225_600_000, value: 0 }];
    const payloads = forms.map((form) => encodeReadings(readings, { form, decimals: 2, unit: "Hz", samples }));
    expect(payloads.slice(0, 3).map(textOf)).toEqual([
      '{"sensor_id":"press-1","timestamp":1767225600000,"text":"All well"}',
      '{"t":1767225600000,"v":"All well"}',
      "All well",
    ]);
    // Binary: timestamp, length, text.
    expect(payloads[3]).toHaveLength(6 + 2 + 8);
  });

  it("round-trips, and is rejected if truncated or if the text is not in the table", async () => {
    const reading = fc.record({
      origin: fc.constant("n"),
      timestampMs: fc.integer({ min: 0, max: 2 ** 47 }),
      value: fc.nat(4),
    });
    await fc.assert(
      fc.property(fc.constantFrom(...forms), fc.array(reading, { minLength: 1, maxLength: 4 }), (form, readings) => {
        const sent = form === "value" ? readings.slice(0, 1) : readings;
        const payload = encodeReadings(sent, { form, decimals: 2, unit: "", samples });
        const decoded = (bytes: Uint8Array) => decodeReadings(bytes, { form, samples }, "n", () => sent[0].timestampMs);
        expect(decoded(payload)).toEqual(sent);
        if (payload.length > 1) expect(decoded(payload.subarray(0, -1))).toBeUndefined();
      }),
    );
    const unknown = new TextEncoder().encode('{"t":1,"v":"Nobody wrote this"}');
    expect(decodeReadings(unknown, { form: "compact", samples }, "n", () => 0)).toBeUndefined();
  });
});

describe("a payload of text codes", () => {
  it("uses one byte per code, and two above 256 texts", () => {
    for (const [count, bytes] of [
      [256, 1],
      [257, 2],
    ]) {
      const coded = new TextIndexCodec(new TextTable(Array.from({ length: count }, (_, i) => `Cycle ${i}`)));
      const readings = [0, 7, count - 1].map((value, i) => ({ origin: "n", timestampMs: 7 + i, value }));
      const payload = encodeReadings(readings, { form: "binary", decimals: 2, unit: "", samples: coded });
      const decoded = (sent) => decodeReadings(sent, { form: "binary", samples: coded }, "n", () => 0);
      // Three readings, each a 6-byte timestamp and a code.
      expect(payload).toHaveLength(3 * (6 + bytes));
      expect(decoded(payload)).toEqual(readings);
      expect(decoded(payload.subarray(0, -1))).toBeUndefined();
      // `texts` has the codes 0 to 4.
      expect(new TextIndexCodec(texts).fromBytes(Uint8Array.of(5))).toEqual({ value: undefined, length: 1 });
    }
  });
});

describe("a payload of several quantities", () => {
  const quantities = new PackedQuantities([
    { name: "temperature", unit: "°C", range: [20, 80], low: -20, step: 0.25, steps: 400 },
    { name: "humidity", unit: "%", range: [0, 100], low: 0, step: 1, steps: 101 },
  ]);
  const samples = new QuantitiesCodec(quantities, 2);
  const value = quantities.numberOf([21.5, 40]);

  it("lists each quantity by name or by position", () => {
    const payloadAs = (form) =>
      encodeReadings([{ origin: "n", timestampMs: 7, value }], { form, decimals: 2, unit: "", samples });
    expect(["json", "compact", "value"].map(payloadAs).map(textOf)).toEqual([
      '{"sensor_id":"n","timestamp":7,"values":{"temperature":21.5,"humidity":40}}',
      '{"t":7,"v":[21.5,40]}',
      "21.5,40",
    ]);
    // Two quantities of 4 bytes; only the binary form has a 6-byte timestamp.
    expect(payloadAs("binary")).toHaveLength(6 + 8);
    expect(payloadAs("float")).toHaveLength(8);
  });

  it("round-trips, and is rejected if a quantity is missing", async () => {
    // The packed number: temperature step + 400 × humidity step.
    const number = fc.tuple(fc.nat(399), fc.nat(100)).map(([temperature, humidity]) => temperature + 400 * humidity);
    await fc.assert(
      fc.property(fc.constantFrom("json", "compact", "value", "binary", "float"), number, (form, value) => {
        const reading = { origin: "n", timestampMs: 7, value };
        const payload = encodeReadings([reading], { form, decimals: 2, unit: "", samples });
        expect(decodeReadings(payload, { form, samples }, "n", () => 7)).toEqual([reading]);
      }),
    );
    for (const text of ['{"t":1,"v":[21.5]}', '{"t":1,"v":[21.5,null]}', '{"t":1,"v":21.5}', '{"t":1,"v":null}'])
      expect(
        decodeReadings(new TextEncoder().encode(text), { form: "compact", samples }, "n", () => 0),
      ).toBeUndefined();
    expect(decodeReadings(new TextEncoder().encode("21.5,"), { form: "value", samples }, "n", () => 0)).toBeUndefined();
  });
});
