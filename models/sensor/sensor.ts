/** Sensor interface: a series of samples with ground truth for each node, identical for every protocol. */

import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import type { RngKey } from "../base/random.ts";
import type { WindowLabels } from "../base/signal-windows.ts";
import type { SampleSymbols } from "../base/symbolic-samples.ts";
import type { TimeReading } from "../data/table/time-format.ts";
import type { Position } from "../placement/placement.ts";
import type { FarLimits } from "./far-readings.ts";
import type { ReadingSummary } from "./reading-summary.ts";

/** A gap of more than this many periods counts as sensor absence. Our choice. */
export const ABSENT_PERIODS = 3;

/** One node's samples. Reads are pure: order and block size do not affect the values. */
export interface SensorSeries extends SampleSymbols {
  /** Samples taken before the end of the run. */
  readonly count: number;
  /** Simulation time of a sample; strictly increasing with the index. */
  timeUs(ordinal: number): number;
  /** Number of samples strictly before `timeUs`. */
  countBefore(timeUs: number): number;
  /** Rate of the clock that times the samples, in local time per unit of simulation time. Recorded times have none. */
  readonly clockRate?: number | undefined;
  /** Fills `values` and `labels` (1 = anomalous) from index 0 with the samples [from, to). */
  read(from: number, to: number, values: Float64Array, labels: Uint8Array): void;
  /** Like `read` without the values, where that is cheaper. */
  readLabels?(from: number, to: number, labels: Uint8Array): void;
  /** Ground-truth alarm windows [startUs, endUs) in time order, if the model has any. */
  readonly windows: readonly (readonly [number, number])[] | undefined;
  /** Set if those windows are generated episodes, which need not reach an alarm's limit. */
  readonly hasEpisodes?: true | undefined;
  /** If other nodes see the same episodes: those that make up `windows`, by start. They may overlap. */
  readonly sharedEpisodes?: readonly SharedEpisode[] | undefined;
  /** Ground-truth subjects of texts or multi-quantity samples, if labelled. */
  readonly subjects?: Subjects | undefined;
  /** Set if the samples are replayed from a log. */
  readonly log?: LogMapping | undefined;
  /** Set if the samples are the messages of a traffic generator. */
  readonly traffic?: Traffic | undefined;
  /** Set if gaps of any length are normal, and do not mean missing data. */
  readonly hasRandomGaps?: true | undefined;
  /** Where its readings jump to another part of their log, in time order. */
  readonly seams?: readonly Seam[] | undefined;
  /** The test alarms that were added to its readings, in time order. */
  readonly tests?: readonly AlarmTest[] | undefined;
}

/** A sample that does not follow its predecessor in the log, as where a replay wraps from the end to the start. */
export interface Seam {
  readonly atUs: number;
  /** The values of the sample before it, and of itself. */
  readonly before: number;
  readonly after: number;
  /** Whether the replay wraps here. Otherwise, two parts of the log join. */
  readonly isWrap: boolean;
}

/** The time of a test alarm. */
export interface AlarmTest {
  readonly fromUs: number;
  readonly untilUs: number;
  /** The fault that begins with it, if any: "gateway-1 down". */
  readonly fault?: string;
}

/** The messages of a traffic generator. */
export interface Traffic {
  readonly sizeBytes: number;
  /** Set if a message is generated whenever the node can send one. The series is then empty. */
  readonly isSaturated?: true;
}

/** An episode that several nodes may see. */
export interface SharedEpisode {
  /** The same at every node. */
  readonly id: string;
  readonly startUs: number;
  readonly endUs: number;
}

/** Where a node is, since when, and how fast its clock runs. */
export interface SensorSite {
  /** The node's position, if the scenario has positions. */
  readonly position?: Position;
  /** RNG key for sensor data, the same for all nodes. */
  readonly sharedKey: RngKey;
  readonly bootUs?: number;
  /** Local time per unit of simulation time. Default: 1. */
  readonly clockRate?: number;
}

/** Maps a replayed series back to its log. */
export interface LogMapping {
  /** The node's name in the log; "" if nodes share the log. */
  readonly source: string;
  /** Time 0 of the log, µs since 1970 UTC; for a log without dates, on its own clock. */
  readonly originUs: number;
  /** Sampling interval in log time. */
  readonly periodUs: number;
  /** Log time per unit of simulation time. */
  readonly speedup: number;
  /** By quantity, the limits beyond which its readings are far events. Those do not count towards the scale of errors. */
  readonly eventLimits?: readonly (FarLimits | undefined)[] | undefined;
  /** Set if its rows keep no period, so that a silence says nothing about the node. */
  readonly lacksPeriod?: true | undefined;
  /** If the replay begins at an offset: the value just before it, which is replayed last. */
  readonly precedingValue?: number | undefined;
  /** By index in the complete series: 1 where another column has a sample during a gap of this one, whose truth is then unknown. */
  readonly isInGap?: Uint8Array | undefined;
  /** The source's complete series in log time. Nodes share the object. */
  whole(): SensorSeries;
  /** Maps a sample index to its index in the complete series. */
  ordinalOf(ordinal: number): number;
}

/** Ground-truth subjects of a node's texts, hidden from protocols. */
export interface Subjects {
  /** A sample's subject ID, from 1; 0 if it is irrelevant. */
  at(ordinal: number): number;
  /** The subject's name in the log. */
  nameOf(subject: number): string;
  /**
   * Whether any node produced this text for this subject (0: irrelevant).
   * @param written the text for which it was received. Where subjects are only severities, it must also have that one's words.
   */
  isAbout(text: number, subject: number, written?: number): boolean;
  /** Whether the log has only severities or flags, so that a text in other words has another subject. */
  readonly isByWording?: boolean;
  /** Whether other numbers begin another alarm too, in some wordings or in all. */
  readonly hasDeviceNumbers?: boolean;
  /** Whether a sample repeats an earlier alarm in a state that is no alarm. Absent if the log has no such row. */
  isAllClear?(ordinal: number): boolean;
  /** Present if listed values of a column mark the alarms. */
  readonly marking?: { readonly column: string; readonly eventValues: readonly string[] } | undefined;
  /** If set, all nodes' events on one subject are one incident, while their messages are at most this far apart. */
  readonly sharedWithinUs?: number | undefined;
}

/** Context in which a sensor is built. */
export interface SensorContext {
  /** Returns the preloaded text of a file named in the settings. */
  text(path: string): string;
  /** Returns a file in chunks if it exceeds the maximum string length, otherwise `undefined`. */
  readonly long?: ((path: string) => Iterable<string> | undefined) | undefined;
  /** For one of `otherSensors`: the sensor at whose times it is read. */
  readonly first?: Sensor | undefined;
}

/** A configured sensor model, which creates each node's series. */
export interface Sensor extends SampleSymbols {
  /** Length of the series, if finite (as for a file). */
  readonly durationUs?: number | undefined;
  /** Set if samples keep the times of a log, whatever the node's clock. */
  readonly hasRecordedTimes?: true | undefined;
  /** Set if its log has a row for each change, and each value holds until the next. */
  readonly holdsValues?: true | undefined;
  /** Set if all nodes must replay a log in step, as soon as all have booted. */
  readonly isSynchronous?: true | undefined;
  /** Node names in file order, if the file distinguishes nodes. */
  readonly nodeNames?: readonly string[] | undefined;
  /** Sampling interval on the node's clock; nominal if it varies. */
  readonly periodUs: number;
  /** Mean time from the start of one episode to that of the next, if each series keeps all its episodes in memory. */
  readonly episodeCycleUs?: number | undefined;
  /** The time over which its episodes build up, unless they jump. */
  readonly riseUs?: number | undefined;
  /** Set for a traffic generator. */
  readonly traffic?: Traffic | undefined;
  /** The ground truth of `signal`. Protocols and encoders never get it. */
  readonly signalLabels?: WindowLabels | undefined;
  /** How the times of `signal` were read from its files. */
  readonly timeColumns?: readonly TimeReading[] | undefined;
  /** Caveats for the report (backward timestamps, gaps …), one sentence each. */
  readonly diagnostics: readonly Diagnostic[];
  /** Whether its log names the unit of the readings. */
  readonly statesUnit?: boolean;
  /** Caveats about the unit that the scenario gives its values. */
  unitWarnings?(sensorUnit: string | undefined): readonly Diagnostic[];
  /** Describes its readings, if they are single numbers. @param node only this node's, if it has readings of its own */
  summarise?(node?: string): ReadingSummary;
  /** Present if it replays far readings of a log: the question whether they are faults or events, with their lines. */
  readonly farReadingsQuestion?: string;
  /** Present if its log has no period: the question whether values hold between the rows. */
  readonly betweenRowsQuestion?: string;
  /** Of a log's column: the same sensor, read whenever one of a node's columns has a row. @param columns all, in order */
  onRowsOf?(columns: readonly Sensor[]): Sensor;
  /** Minimum and maximum of the first tenth of the samples, if known in advance. A stored scenario's `range: auto` uses them. */
  readonly earlyRange?: readonly [number, number] | undefined;
  /**
   * Modelling assumptions that affect the results, one sentence each.
   * @param sensingNodes number of nodes that get a series
   */
  assumptions?(sensingNodes: number): readonly string[];
  /**
   * Creates one node's series.
   * @param nodeIndex index among the sensing nodes; sets the offset of nodes that share a file
   * @param key the node's RNG key for sensor data
   * @param phaseUs delay of the series; a finite series is rotated, so no samples are lost
   */
  series(
    nodeName: string,
    nodeIndex: number,
    key: RngKey,
    phaseUs: number,
    durationUs: number,
    site?: SensorSite,
  ): SensorSeries;
}
