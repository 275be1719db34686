/** Builds `otherSensors`: ordinary sensors, which a node reads together with its first one. */

import { JointSamples } from "../../../models/base/joint-samples.ts";
import { coveringRange } from "../../../models/sensor/reading-summary.ts";
import type { Sensor } from "../../../models/sensor/sensor.ts";
import { toAlarmLimits } from "../../scenario/alarms.ts";
import type { OtherSensorSettings, Settings } from "../../scenario/resolved.ts";
import { SetupError } from "../base/setup-error.ts";
import type { FileTexts } from "./file-texts.ts";
import { buildSensor } from "./sensor.ts";

export interface OtherSensor {
  readonly settings: OtherSensorSettings;
  readonly sensor: Sensor;
}

/** A node's first sensor. */
interface FirstSensor {
  readonly settings: Settings["sensor"];
  readonly sensor: Sensor;
  readonly path: readonly (string | number)[];
}

/** Their mean gap is far longer than any run. */
const NO_EPISODES = { every: Number.MAX_SAFE_INTEGER, lasts: 1, magnitude: [0, 0], direction: "up" };

/** A node's sensors. In a log, a row of any column is a sample of all. */
export function readTogether(first: Sensor, others: readonly OtherSensor[]): { sensor: Sensor; others: OtherSensor[] } {
  const columns = [first, ...others.map(({ sensor }) => sensor)].filter(({ onRowsOf }) => onRowsOf !== undefined);
  const join = (sensor: Sensor): Sensor => (columns.length > 1 && sensor.onRowsOf?.(columns)) || sensor;
  return { sensor: join(first), others: others.map((other) => ({ ...other, sensor: join(other.sensor) })) };
}

/** @throws SetupError if they cannot be read together with that sensor */
export function buildOtherSensors(
  others: readonly OtherSensorSettings[],
  first: FirstSensor,
  text: FileTexts,
): OtherSensor[] {
  return others.map((settings, index) => {
    const path = ["otherSensors", index];
    if (first.sensor.summarise === undefined)
      throw new SetupError(
        ["otherSensors"],
        `other sensors beside ${first.path.join(".")}, which is of kind ${first.settings.kind}`,
        "a first sensor that gives single readings, such as episodes or csv",
      );
    const isColumn = String(settings.kind) === "csv";
    if (isColumn && (first.path.length > 1 || String(first.settings.kind) !== "csv"))
      throw new SetupError(
        [...path, "value"],
        `a column, beside ${first.path.join(".")}`,
        "a column of the one log that all nodes replay",
        first.path.length > 1 ? "remove the group's own sensor" : "write sensor: { kind: csv, file: …, value: … }",
      );
    const { name, unit, deadband, alarm, draws, ...own } = settings;
    // Its ground truth is its own alarm, and not the windows of the first column.
    const clock = isColumn
      ? { ...first.settings, windows: undefined, truth: undefined, farReadings: undefined, beside: first.settings }
      : { every: first.sensor.periodUs, episode: NO_EPISODES };
    return { settings, sensor: buildSensor({ ...clock, ...own } as Settings["sensor"], text, path, first.sensor) };
  });
}

/** The table of the samples that protocols get. Its first quantity is `value`, as in a message with a single reading. */
export function joinSensors(first: Sensor, unit: string | undefined, others: readonly OtherSensor[]): JointSamples {
  const rangeOf = (sensor: Sensor, leastWidth?: number) => coveringRange([sensor.summarise!()], leastWidth);
  return new JointSamples([
    { name: "value", unit: unit ?? "", range: rangeOf(first) },
    ...others.map(({ settings: { name, unit = "", deadband, alarm }, sensor }) => ({
      name,
      unit,
      range: rangeOf(sensor, 2 * deadband),
      deadband,
      alarm: toAlarmLimits(alarm),
    })),
  ]);
}

/** The assumptions behind a node with several quantities. */
export function otherSensorAssumptions(others: readonly OtherSensorSettings[] | undefined): string[] {
  if (others === undefined) return [];
  const deadbands = others.map(({ name, deadband, unit }) => `${name} ${deadband}${unit ? ` ${unit}` : ""}`);
  return [
    `A node reads all its sensors together, and each message carries all readings. Every filter also passes a change beyond another sensor's deadband: ${deadbands.join(", ")}. Resonance compares a segment of its vector for each, which is our addition. Faults of a sensor affect only the first.`,
  ];
}
