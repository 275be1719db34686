/**
 * A study: the results of a sweep, as a verdict and a page need them. Plain data.
 *
 * A sweep runs protocols in many worlds. A world follows from a seed and from the scenario's settings; the same seed gives
 * all arms the same sensors, losses and fades, so that they are compared pair by pair.
 */
import type { LeftOpen } from "../../scenario/left-open.ts";
import type { Parameters, SweptAxis, Written } from "../../scenario/sweep/axis.ts";
import type { AlarmFate } from "../alarm-fate.ts";
import type { Metrics, Reference } from "../result.ts";

export type { LeftOpen } from "../../scenario/left-open.ts";
export type { Parameters, SweptAxis, Written } from "../../scenario/sweep/axis.ts";

/** Metrics of which every study holds the numbers, with those inside them. */
const FIRST_METRICS = [
  "transmissions",
  "forwards",
  "bytesOnAir",
  "bytesByLayer",
  "airtimeS",
  "channelLoad",
  "deliveries",
  "expectedDeliveries",
  "deliveryRatio",
  "latencyS",
  "energyJ",
  "energyWithoutIdleListeningJ",
  "busiestTenthJ",
  "lifeDays",
  "deaths",
  "aliveS",
  "events",
  "trueEvents",
  "missedEvents",
  "falseAlarms",
  "anomalousWindows",
  "missedAnomalousWindows",
  "detectionDelayS",
  "nrmse",
] as const;

/** Metrics that older stored results lack: `undefined` is not known. */
const LATER_METRICS = [
  "unheardEvents",
  "staleAlarmS",
  "lifeAtWorstDays",
  "recoveryS",
  "unheardAfterFaults",
  "tokensPerS",
  "firstTokenS",
  "answerS",
  "tokenJ",
  "answerTokenJ",
  "startupS",
  "startupBytes",
  "startupEnergyJ",
  "encodingWakeUpS",
  "encodingComputeS",
  "encodingQueueingS",
  "networkLatencyS",
  "acceleratorShare",
  "alignedShare",
  "lockedShare",
] as const;

export const MEASURES: readonly string[] = [...FIRST_METRICS, ...LATER_METRICS];

/** What is kept of one protocol in one world, by the names of its metrics. */
export type Measures = Pick<Metrics, (typeof FIRST_METRICS)[number]> &
  Partial<Pick<Metrics, (typeof LATER_METRICS)[number]>>;

/** One protocol with one choice of settings, in one set of circumstances: what is compared with others. */
export interface Arm {
  /** Unique in the study, and the same whenever it is continued. */
  readonly id: string;
  /** Name and kind in the scenario. */
  readonly protocol: string;
  readonly kind: string;
  readonly readsTruth: boolean;
  /** Swept settings that were chosen for it; only those that it reads. */
  readonly choices: Parameters;
  /** Swept settings of the world. Arms are comparable where these agree. */
  readonly circumstances: Parameters;
  /** By the position of the seed; `undefined` where it has not been run, or failed. */
  readonly worlds: readonly (Measures | undefined)[];
  /** Some of its worlds could not be simulated; left out where none failed. */
  readonly hasFailed?: true;
  /** After so many worlds it was clearly beaten and got no more; left out where it got all. */
  readonly droppedAfter?: number;
  /** Of the alarms of a log, what became of each, by the position of the seed; left out where that is not known. */
  readonly fates?: readonly (readonly AlarmFate[] | undefined)[];
}

/** By what a scenario wants protocols compared (`verdict`). */
export interface VerdictSettings {
  readonly by: "energy" | "battery-life";
  /**
   * Share of the alarms that a protocol may miss; left out: little more than the most attentive one misses, and no more than a tenth;
   * `as-the-best`: little more than that one, however much it is.
   */
  readonly mayMiss?: number | "as-the-best" | undefined;
}

/** One value of a setting that was varied alone. */
export interface FlipStep {
  /** `null` where the scenario gives protocols different values of it. */
  readonly value: Written;
  /** Ids of the arms that ran with it: of the study, or of what was varied. */
  readonly arms: readonly string[];
}

/** A setting that was varied alone, the rest as the scenario has it. */
export interface FlipRange {
  /** "listening interval". */
  readonly name: string;
  /** Why just these values. */
  readonly source: string;
  /** Whether steps go from small to large. */
  readonly isOrdered: boolean;
  readonly steps: readonly FlipStep[];
  /** Position of the scenario's own value. */
  readonly own: number;
}

/** What was varied to find out what would turn the verdict. */
export interface Flip {
  readonly ranges: readonly FlipRange[];
  /** Arms that the study itself does not have. */
  readonly arms: readonly Arm[];
}

/** Two protocols, by their names, that differ in nothing but what they report. */
export interface SilencePair {
  readonly everyReading: string;
  readonly changes: string;
}

/** All results of a sweep. */
export interface Study {
  readonly title: string;
  readonly description: string | undefined;
  /** Of the simulator. */
  readonly version: string;
  /** Hash of the simulation code: results of different code are never in one study. */
  readonly code: string;
  readonly sensorUnit: string | null;
  readonly nodes: number;
  /** The kind of the scenario's radio; left out in older folders. */
  readonly radio?: string;
  readonly durationS: number;
  /** Of the first world; left out where it has no warm-up. */
  readonly warmupS?: number;
  /** In the order in which they are run. */
  readonly seeds: readonly string[];
  readonly axes: readonly SweptAxis[];
  readonly arms: readonly Arm[];
  /** Settings varied alone; left out where that was not asked for. */
  readonly flip?: Flip;
  /** What has not been simulated yet, in words; left out where nothing is missing. */
  readonly missing?: string;
  /** Runs that failed, each in a sentence. */
  readonly failures: readonly string[];
  /** Sentences that a reader must know, of the first world. */
  readonly warnings: readonly string[];
  /** What decides over battery lives and the scenario does not say; older studies do not tell. */
  readonly leavesOpen?: readonly LeftOpen[];
  /** Whether alarm limits are examples that nobody has chosen; left out where they are not. */
  readonly hasExampleAlarms?: boolean;
  readonly assumptions: readonly string[];
  /** Protocols that differ in silence alone; left out where there are none, and in results of older versions. */
  readonly silencePairs?: readonly SilencePair[];
  /** What the scenario says of verdicts; left out where it says nothing. */
  readonly verdict?: VerdictSettings;
  /** Values from elsewhere to show beside the results; left out where the scenario has none. */
  readonly references?: readonly Reference[];
  /** Whether the results decided when to stop (`--until certain`); left out where they did not, and in older folders. */
  readonly isUntilCertain?: true;
  /** What the scenario expects; left out where it expects nothing. */
  readonly expect?: readonly string[];
  /** By how much the clock of a log is ahead of UTC, from which instants on (`null`: always); left out where nothing says it. */
  readonly clock?: readonly { readonly fromMs: number | null; readonly offsetMs: number }[];
  /** Changes to the scenario for all runs, each "path=value"; left out where there are none, and in results of older versions. */
  readonly set?: readonly string[];
  /** The command that repeats the study. */
  readonly command: string;
}
