// The synthetic data files in scenarios/data. A label of 1 marks a sample inside a failure window.

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../../models/base/random.ts";
import { obeysSensorLaws, samplesOf } from "../../../../../support/laws/sensor.ts";
import { machineTemperatureSample } from "../../../../../support/machine-temperature-sample.ts";
import { pumpVibrationSample } from "../../../../../support/pump-vibration-sample.ts";
import { csvSensor } from "../support.ts";

const FOLDER = new URL("../../../../../../scenarios/data/", import.meta.url);
const shipped = (name: string) => readFileSync(new URL(name, FOLDER), "utf8");
const csv = shipped("machine-temperature-sample.csv");
const windows = shipped("machine-temperature-sample-windows.json");

it("the pump sample matches its generator and has 61 alarms", () => {
  const pumps = shipped("pump-vibration-sample.csv");
  expect(pumps).toBe(pumpVibrationSample());
  const rows = pumps.trimEnd().split("\n").slice(1);
  // One column per pump; an alarm begins where a pump's vibration rises above 7.1 mm/s.
  const alarmed = rows.map((row) =>
    row
      .split(",")
      .slice(1)
      .map((value) => Number(value) > 7.1),
  );
  const begun = alarmed.flatMap((row, k) => row.filter((isAlarm, pump) => isAlarm && !alarmed[k - 1]?.[pump]));
  expect([rows.length, begun.length]).toEqual([1440, 61]);
});

describe("the machine temperature sample", () => {
  const file = "machine-temperature-sample.csv";
  const sensor = csvSensor({ [file]: csv, "w.json": windows }, { file, windows: "w.json" });
  const make = (index: number) => () => sensor.series("a", index, streamKey("", "sensor"), 0, sensor.durationUs!);

  it("matches its generator", () => {
    expect({ csv, windows }).toEqual(machineTemperatureSample());
  });

  it("has 2,016 rows, one backward clock step and two failures", () => {
    const series = make(0)();
    expect([series.count, sensor.periodUs, series.windows!.length]).toEqual([2016, 300_000_000, 2]);
    expect(sensor.diagnostics).toMatchObject([
      { code: "rows-out-of-order", values: { count: 8, lines: "lines 1252–1259" } },
    ]);
    const { values, labels } = samplesOf(series);
    // The generator's failures cover rows 640 to 712 and 1560 to 1596.
    expect(labels.filter((label) => label === 1)).toHaveLength(73 + 37);
    const healthy = values.filter((_, k) => labels[k] === 0);
    expect(Math.min(...healthy) > 82 && Math.max(...healthy) < 101).toBe(true);
    expect([Math.min(...values) < 60, Math.max(...values) > 105]).toEqual([true, true]);
  });

  it("obeys the sensor laws", () => {
    obeysSensorLaws(make(3), make(1), sensor.durationUs!, [
      [0.1, 0.9],
      [0.4, 0.6],
    ]);
  });
});
