// A sensor with several quantities packs them into one number per sample (`numberOf`, `readingsOf`). `subjects` names the fault that
// is active at each sample, or "" for none. `series` takes (node name, node index, RNG key, phase in µs, duration in µs).

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveKey, streamKey } from "../../../../../../models/base/random.ts";
import { encoders } from "../../../../../../models/encoder/catalogue.ts";
import { kinds } from "../../../../../../src/addons/recordings/kinds.ts";
import { thrownBy } from "../../../../../input/support.ts";
import { HOUR, MINUTE, noFiles } from "../../../../../models/sensor/support.ts";
import { valuesOf } from "../../../../../support/diagnostics.ts";
import { obeysSensorLaws, samplesOf } from "../../../../../support/laws/sensor.ts";

const LOG = `timestamp,temperature,humidity,fault
2026-01-01T00:00Z,21.5,40,
2026-01-01T00:01Z,21.6,41,ok
2026-01-01T00:02Z,30,60,leak
2026-01-01T00:03Z,,60,leak
2026-01-01T00:04Z,31.25,61,leak
2026-01-01T00:05Z,21.5,40,
`;
const TWO_QUANTITIES = [
  { name: "temperature", unit: "°C", range: [0, 100] },
  { name: "humidity", unit: undefined, range: [0, 100] },
];
const machine = {
  every: MINUTE,
  noise: 0.02,
  fault: { every: 2 * HOUR, lasts: 10 * MINUTE, shift: [0.1, 0.2], together: 0.5 },
};
const synthetic = (changes = {}) =>
  kinds.sensors.quantities.build({ quantities: TWO_QUANTITIES, machine: { ...machine, ...changes } }, noFiles);
const log = (text = LOG, settings = {}) =>
  kinds.sensors.quantities.build(
    { quantities: TWO_QUANTITIES, file: "a.csv", timestamp: "timestamp", event: "fault", speedup: 1, ...settings },
    { text: () => text },
  );

describe("several quantities from a log", () => {
  it("are read losslessly, skipping incomplete rows", () => {
    const sensor = log();
    const series = sensor.series("a", 0, streamKey("", "sensor"), 0, sensor.durationUs!);
    const { values } = samplesOf(series);
    expect(values.map((value) => sensor.quantities!.format(value))).toEqual([
      "temperature 21.5 °C, humidity 40",
      "temperature 21.6 °C, humidity 41",
      "temperature 30 °C, humidity 60",
      "temperature 31.25 °C, humidity 61",
      "temperature 21.5 °C, humidity 40",
    ]);
    expect(values.map((_, ordinal) => series.subjects!.nameOf(series.subjects!.at(ordinal)))).toEqual([
      "",
      "",
      "leak",
      "leak",
      "",
    ]);
    expect(valuesOf(sensor.diagnostics, "rows-skipped")).toMatchObject({ count: 1, emptyCount: 1, lines: "line 5" });
    obeysSensorLaws(
      () => series,
      () => series,
      sensor.durationUs!,
      [[0.2, 0.7]],
    );
  });

  it("report a missing column or a missing source", () => {
    expect(thrownBy(() => log(LOG.replace("humidity", "damp")))).toMatchObject({
      path: "quantities",
      found: expect.stringContaining('"humidity"'),
    });
    expect(thrownBy(() => kinds.sensors.quantities.build({ quantities: TWO_QUANTITIES }, noFiles))).toMatchObject({
      path: "file",
      expected: expect.stringContaining("machine"),
    });
  });
});

describe("several quantities from synthetic machines", () => {
  it("obey the sensor laws", async () => {
    await fc.assert(
      fc.property(fc.string(), fc.integer({ min: 1, max: 9 }), (seed, lasts) => {
        const sensor = synthetic({ fault: { ...machine.fault, lasts: lasts * MINUTE } });
        const make = (name) => () => sensor.series(name, 0, deriveKey(streamKey(seed, "sensor"), name), 77, 5 * HOUR);
        obeysSensorLaws(make("a"), make("b"), 5 * HOUR, [[0.3, 0.6]]);
      }),
      { numRuns: 20 },
    );
  });

  it("shift during a fault according to its label: one quantity or all", () => {
    const sensor = synthetic({ noise: 0 });
    const series = sensor.series("a", 0, streamKey("a", "sensor"), 0, 400 * HOUR);
    const seen = new Set<string>();
    samplesOf(series).values.forEach((value, ordinal) => {
      // Without noise, a healthy reading is 50, and a fault shifts it by 10 to 20.
      const shifted = [...sensor.quantities!.readingsOf(value)].map((reading) => Math.abs(reading - 50) > 5);
      seen.add(`${series.subjects!.nameOf(series.subjects!.at(ordinal))}: ${shifted}`);
    });
    expect([...seen].sort()).toEqual([
      ": false,false",
      "all together: true,true",
      "humidity: false,true",
      "temperature: true,false",
    ]);
  });
});

describe("the level-bundle encoder", () => {
  const { quantities } = synthetic();
  const build = (settings = {}, context = {}) =>
    encoders["level-bundle"].build(
      { dimensions: 384, ...settings },
      { key: streamKey("", "encoder"), earlyRange: undefined, quantities, ...context },
    );
  const packed = (...readings) => quantities!.numberOf(readings);

  it("maps the mean change of all quantities to a distance, from levels or from components", () => {
    const encoder = build();
    const [a, b] = [encoder.encode(packed(20, 50)), encoder.encode(packed(40, 90))];
    // The mean of 20 % and 40 % of the range.
    expect(encoder.distance(a, b)).toBeCloseTo(0.3, 1);
    expect(encoder.distance(a, { components: b.components })).toBeCloseTo(encoder.distance(a, b), 12);
    expect(encoder.distance(a, encoder.recognise(a.components.slice()))).toBe(0);
    const [temperature, humidity] = quantities!.readingsOf(encoder.decode(b.components));
    expect(Math.abs(temperature! - 40)).toBeLessThan(1.1);
    expect(Math.abs(humidity! - 90)).toBeLessThan(1.1);
  });

  it("decodes a zero vector, and one of the wrong length, to NaN", () => {
    expect(build().decode(new Int8Array(384))).toBeNaN();
    expect(build().decode(new Int8Array(7))).toBeNaN();
  });

  it("divides its dimensions equally, and rejects unsuitable settings and sensors", () => {
    expect(build({ dimensions: 99 }).dimensions).toBe(96);
    expect(thrownBy(() => build({ dimensions: 3 })).path).toEqual(["dimensions"]);
    expect(thrownBy(() => build({}, { quantities: undefined })).path).toEqual(["kind"]);
    expect(() =>
      encoders["level-hdc"].build(
        { dimensions: 64, range: [0, 1], levels: undefined },
        { key: streamKey("", ""), earlyRange: undefined, quantities },
      ),
    ).toThrow(expect.objectContaining({ path: ["kind"], hint: expect.stringContaining("level-bundle") }));
  });
});
