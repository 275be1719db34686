import { sumBy } from "../../../../models/base/sums.ts";
import type { SensorSeries } from "../../../../models/sensor/sensor.ts";
import type { Request } from "../../../platform/node/command.ts";
import { withSetupErrors } from "../../../platform/node/load-scenario.ts";
import type { OpenedScenario } from "../../../platform/node/scenario-file.ts";
import { type AllClear, listAllClears } from "../../../run/evaluation/all-clears.ts";
import type { BuiltWorld } from "../../../run/plan/built-world.ts";
import { buildWorld } from "../../../run/setup/world.ts";
import { buildSensor } from "../../../run/site/sensor.ts";
import type { AlarmRule } from "../../../run/truth/alarm-intervals.ts";
import { rulesFor } from "../../../run/truth/evaluation-rules.ts";
import { EventFinder, GroundTruth } from "../../../run/truth/ground-truth.ts";
import { refusingOutOfRange } from "../../../scenario/resolved.ts";

/** One sensor's readings. */
export interface ReadingSeries {
  /** The sensor's name, if the log has several. */
  readonly name?: string | undefined;
  /** Ascending, from the start of the log. */
  readonly timesUs: Float64Array;
  readonly values: Float64Array;
  /** `undefined`: no alarms. */
  readonly alarm: AlarmRule | undefined;
  /** Largest error at which the sink's estimate counts as correct; default: exact. */
  readonly tolerance?: number | undefined;
}

export interface LogAlarm {
  /** Index of the sensor. */
  readonly series: number;
  /** From the start of the log. */
  readonly startUs: number;
  readonly endUs: number;
  /** The preceding reading, or NaN. */
  readonly before: number;
}

export interface Readings {
  /** One per sensor in the log. */
  readonly series: readonly ReadingSeries[];
  /** By sensor, then by time. Each appears once, however many nodes read it. */
  readonly alarms: readonly LogAlarm[];
  /** In a log of messages: each sensor's all-clears. */
  readonly allClears?: readonly (readonly AllClear[])[];
  /** Total readings of all nodes. */
  readonly samples: number;
  readonly durationUs: number;
  /** Typical sampling period; absent for texts. */
  readonly periodUs?: number;
  /** Set if each value holds until the next row. */
  readonly holdsValues?: boolean | undefined;
  /** An alarm still counts if it arrives within this time after its end. */
  readonly graceUs: number;
}

/**
 * Builds (and so validates) the scenario's world and reads its sensors.
 * @throws {ScenarioError} if that fails, e.g. for an unreadable log or nodes too far apart
 */
export function loadReadings(
  { scenario, text }: OpenedScenario,
  request: Request,
): Readings & Pick<BuiltWorld, "encoding"> {
  return withSetupErrors(request, scenario, () => {
    const { world, audience, encoding } = buildWorld(refusingOutOfRange(scenario), text);
    const { nodes } = world;
    const sensing = nodes.flatMap(({ sensor }, node) => (sensor === undefined ? [] : [{ sensor, node }]));
    // Further nodes replay the same readings at other offsets.
    const {
      nodeNames,
      durationUs = world.durationUs,
      periodUs,
      holdsValues,
    } = buildSensor(scenario.settings.sensor, text);
    const distinct = sensing.slice(0, nodeNames?.length ?? 1);
    const series = distinct.map(({ sensor, node }, number): ReadingSeries => {
      const { alarm, tolerance } = rulesFor(audience.rules, node);
      const values = new Float64Array(sensor.count);
      sensor.read(0, sensor.count, values, new Uint8Array(sensor.count));
      const delayUs = delayOf(sensor);
      const timesUs = values.map((_, ordinal) => sensor.timeUs(ordinal) - delayUs);
      return { name: nodeNames?.[number], timesUs, values, alarm, tolerance };
    });
    const samples = sumBy(sensing, ({ sensor }) => sensor.count);
    // A log of messages starts at the boot, and so ends later than its length.
    const endUs = encoding.texts ? world.durationUs : durationUs;
    const alarms = distinct.flatMap(({ sensor }, number) => {
      const delayUs = delayOf(sensor);
      const truth = new GroundTruth({ sensor, bootUs: 0 }, endUs + delayUs, periodUs);
      return findAlarms(truth, series[number].alarm, number, delayUs);
    });
    const allClears = distinct.map(({ sensor }) => listAllClears({ sensor, bootUs: 0 }, endUs));
    return {
      series,
      alarms,
      allClears,
      samples,
      durationUs,
      periodUs,
      holdsValues,
      graceUs: audience.rules.grace,
      encoding,
    };
  });
}

/** How much later than in their log a node takes its readings: its boot and its sampling phase. */
function delayOf(sensor: SensorSeries): number {
  const { log, texts, count } = sensor;
  if (log === undefined || texts !== undefined || count === 0) return 0;
  return sensor.timeUs(0) - Math.floor(log.whole().timeUs(log.ordinalOf(0)) / log.speedup);
}

/** The events in the ground truth of the sensor with index `series`. */
function findAlarms(
  truth: GroundTruth,
  rule: AlarmRule | undefined,
  series: number,
  delayUs: number,
): readonly LogAlarm[] {
  const finder = new EventFinder(truth, rule);
  truth.eachStep((atUs, value) => finder.step(atUs, value));
  const { startUs = [], endUs = [], before } = finder.events() ?? {};
  return Array.from(startUs, (us, i) => ({
    series,
    startUs: us - delayUs,
    endUs: endUs[i] - delayUs,
    before: before?.[i] ?? Number.NaN,
  }));
}
