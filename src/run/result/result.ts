/** The result of a run as plain data, for tables, JSON and pages. Undefined quantities are `null`, never zero. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Crash } from "../../../sim/guest/guest-record.ts";
import type { RouteService } from "../../../sim/protocol-world-spec.ts";
import type { ProtocolTitles } from "../../scenario/protocol-titles.ts";
import type { DerivedSetting } from "../../scenario/resolved.ts";
import type { UnequalSettings } from "../../scenario/unequal-settings.ts";
import type { UnspecifiedInput } from "../../scenario/unspecified.ts";
import type { MetricsOf } from "../base/metric-types.ts";
import type { FirstBattery } from "../energy/first-depleted-node.ts";
import type { AlarmOutcome } from "../evaluation/alarm-outcomes.ts";
import type { CheckResult } from "../invariants/violation.ts";
import type { DECLARED_METRICS } from "../metrics/catalogue.ts";
import type { ESTIMATION_METRICS } from "../metrics/declared/estimation-metrics.ts";
import type { TextDecisions } from "../recorders/text-decisions.ts";
import type { DrawnFault } from "../site/drawn-fault.ts";
import type { Validation } from "../validation/statement.ts";
import type { FaultImpactReport } from "./fault-impact.ts";
import type { Footing } from "./footing.ts";
import type { RunFilter, SharedSettings, SiteHardware } from "./stated-settings.ts";

export type {
  ByLayer,
  EnergyByState,
  Life,
  NetworkLife,
  Quantiles,
  ServiceLife,
  TimeQuantiles,
} from "../base/metric-types.ts";
export type { AlarmOutcome } from "../evaluation/alarm-outcomes.ts";
export type { TextDecision, TextDecisions } from "../recorders/text-decisions.ts";

/**
 * Accuracy of the subscribers' estimates, aggregated over all evaluated pairs of a sensing node and another subscriber. Ground truth
 * continues after a node dies. Defined in `evaluation/`.
 */
export interface BeliefMetrics extends MetricsOf<typeof ESTIMATION_METRICS> {}

/** All metrics of one protocol; each is declared with its unit and definition in `metrics/declared/`. */
export interface Metrics extends MetricsOf<typeof DECLARED_METRICS> {}

/** One protocol's part of a result. */
export interface ProtocolResult extends CheckResult {
  /** The protocol's kind in the scenario, whatever its name: "mqtt", "resonance" … */
  readonly kind: string;
  /** What it sends of a window, if its setting `of` is given. */
  readonly of?: string;
  /** Whether it reads the ground truth, which no real node can; it then only reproduces a published figure. */
  readonly readsTruth: boolean;
  /** The back end that computed the vectors, `wasm` or `native`; only with a neural encoder. */
  readonly encoderBackend?: string;
  /** Digest of all observable behaviour, 16 hex digits. Equal on every machine, unless `encoderBackend` is `native`. */
  readonly digest: string;
  readonly metrics: Metrics;
  /**
   * Outcome of each alarm at the sink or the first subscriber, by node and in log order. Omitted if no log is played, if alarms or their
   * detection are undefined, or above 2000 alarms.
   */
  readonly alarms?: readonly AlarmOutcome[];
  /** Omitted unless the nodes report texts. Stored results may lack it. */
  readonly texts?: TextDecisions;
  /** The first battery to run out; omitted without batteries. Stored results may lack it. */
  readonly firstBattery?: FirstBattery;
  /** What that node runs on, or without batteries an access point's first station; omitted without a radio or a MAC. Stored results may lack it. */
  readonly footing?: Footing;
  /** Where its routes come from, or `broadcast` if its messages use none. Omitted if it declares neither. Stored results may lack it. */
  readonly routing?: RouteService | "broadcast";
  /** Its filter; omitted if it has none. Stored results may lack it. */
  readonly filter?: RunFilter;
  /** The first crash at each place of a program or firmware; omitted if there was none. */
  readonly crashes?: readonly Crash[];
  /** Notes on what the settings mean here ("θ = 0.35 is 21 Hz here"). */
  readonly notes: readonly string[];
}

/** An expectation's outcome for one protocol. */
export interface FoundValue {
  readonly isMet: boolean;
  /** In the expectation's unit. `null` if unknown, with the reason in `why`; in JSON also for infinity. */
  readonly value: number | null;
  readonly why?: string;
  /** For an expectation that names another protocol: the limit that results from that one's value; in JSON `null` for infinity. */
  readonly limit?: number | null;
  /** Present if the run is too short to judge it. */
  readonly isTooShort?: true;
  /** Present if the value is the worst-case end of a range, which a lower limit is checked against. */
  readonly isAtWorst?: true;
}

/** An expectation's outcome for a run. */
export interface CheckedExpectation {
  /** As written in the scenario. */
  readonly text: string;
  /** Whether every protocol that it applies to meets it. */
  readonly isMet: boolean;
  readonly limit: number;
  /** Unit of the limit and values: "%", or "" for plain numbers. */
  readonly unit: string;
  readonly protocols: { readonly [name: string]: FoundValue };
}

/** A published, measured or computed curve, to compare with a sweep. */
export interface ReferenceCurve {
  readonly label: string;
  readonly source: string;
  /** The only protocol that it applies to, if any. */
  readonly protocol?: string;
  /** A metric's path; without `against`, a metric with numbered parts. */
  readonly metric: string;
  /** A swept setting or a metric's path. */
  readonly against?: string;
  /** With ascending x. */
  readonly points: readonly (readonly number[])[];
}

/** Published or measured values for one protocol. */
export interface Reference {
  /** Its name in the scenario. */
  readonly protocol: string;
  readonly source: string;
  /** Keyed by metric path, in the metric's unit. */
  readonly values: { readonly [metric: string]: number };
  /** The voltage at which a charge was converted into `energyJ`. */
  readonly supplyV: number;
}

/** The scenario's comparison criteria (`verdict`). */
export interface VerdictSettings {
  readonly by: string;
  /** Present if the scenario leaves `by` out, so that the workload decides. */
  readonly isByDefault?: true;
  /** Present if the workload alone set `by` and `mayMiss`. */
  readonly isImplied?: true;
  readonly require?: readonly string[] | undefined;
  /** The conditions under which the limits must hold too. */
  readonly also?: "usual" | { readonly [name: string]: { readonly [path: string]: unknown } } | undefined;
  /**
   * Share of alarms that a protocol may miss. Default: slightly more than the best protocol, at most 10 %; `as-the-best`: the same without
   * the cap.
   */
  readonly mayMiss?: number | "as-the-best" | undefined;
}

/** A setting that the scenario left out, and that was derived. */
export interface DerivedValues extends Omit<DerivedSetting, "value"> {
  /** As in a file. A study has several if they differ between its cells. */
  readonly values: readonly unknown[];
}

/** The result of one run of a scenario: every protocol, with the same seed. */
export interface RunResult extends SharedSettings {
  /** The title. */
  readonly scenario: string;
  /** For a forked run, the last seed; `assumptions` lists the earlier ones. */
  readonly seed: string;
  readonly version: string;
  readonly durationS: number;
  /** Initial time excluded from the metrics, if any. */
  readonly warmupS?: number;
  readonly nodes: number;
  /** The radio's kind, or `link` without one; absent in older results. */
  readonly radio?: string;
  /** Stored results may lack it. */
  readonly hardware?: SiteHardware | undefined;
  /** Present if the nodes write text messages, other than questions. Stored results may lack it. */
  readonly hasTexts?: true | undefined;
  /** Unit of readings, tolerances and alarms: "°C"; `null` if the scenario names none. */
  readonly sensorUnit: string | null;
  /** The unit of each of `otherSensors`, by its name; "" if it has none. */
  readonly otherUnits?: { readonly [name: string]: string };
  readonly protocols: { readonly [name: string]: ProtocolResult };
  /** Present if the alarm limits are unedited examples. */
  readonly hasExampleAlarms?: boolean;
  /** Settings that determine lifetime but that the scenario omits; absent in older results. */
  readonly leavesOpen?: readonly UnspecifiedInput[];
  /** The titles that the scenario gives its protocols; absent if there are none. */
  readonly protocolTitles?: ProtocolTitles;
  /** The settings in which the protocols differ; absent if there are none, and in older results. */
  readonly unequalSettings?: UnequalSettings;
  /** How far the models are from published measurements; absent in older results. */
  readonly validation?: Validation;
  /** Warnings and notes. */
  readonly diagnostics: readonly Diagnostic[];
  /** The left-out settings that were derived; absent if there are none. */
  readonly derived?: readonly DerivedValues[];
  /** The injected faults, as `faults` entries; omitted if there were none. */
  readonly faults?: readonly DrawnFault[];
  /** Descriptions of the first few injected faults, one sentence each. */
  readonly happened?: readonly string[];
  /** The scenario's objective and limits, if it states any. */
  readonly verdict?: VerdictSettings;
  /** The paths of the metrics under the scenario's `show`, if it has any. */
  readonly show?: readonly string[];
  /** Outcomes of the scenario's `expect`, if any. */
  readonly expectations?: readonly CheckedExpectation[];
  /** Fault impact: each protocol's results under the common faults, if these were simulated. */
  readonly broken?: FaultImpactReport;
  /** The rows of `--try`, for each protocol that left something to improve. */
  readonly trials?: readonly ProtocolTrials[];
  /** External values to show next to the results, if any. */
  readonly references?: readonly Reference[];
  /** Modelling assumptions, one sentence each. */
  readonly assumptions: readonly string[];
}

/** The changes that were tried on one protocol, with their results. */
export type ProtocolTrials = TrialsOf<Metrics>;

/** One repetition of a protocol with a change. */
export interface TrialRow<Metrics> {
  /** The change, as the values of `--set`. Settings that work only together share a row. */
  readonly set: readonly string[];
  /** The text to paste after `--set`, quoted for a shell. */
  readonly label: string;
  /** Whether the change lightens the task, as less traffic does. */
  readonly isLighter: boolean;
  /** A trial is `stopped` once it has taken several times the events of the run as written. */
  readonly status: "finished" | "stopped" | "failed";
  /** A finished trial has the digest and the metrics that `run --set` gives. */
  readonly digest?: string;
  readonly metrics?: Metrics;
  /** Present if the row fails the rule for a gain: the cause of that objection. */
  readonly objection?: string;
  /** Present if the lifetime is less than half of that as written. */
  readonly halvesLifetime?: true;
  /** The error of a failed trial. */
  readonly failure?: string;
}

/** The trials of one protocol. */
export interface TrialsOf<Metrics> {
  readonly protocol: string;
  /** The paths of the metrics that the changes may improve. The first one orders the rows. */
  readonly goals: readonly string[];
  readonly rows: readonly TrialRow<Metrics>[];
  /** The unchanged protocol on another seed, which shows the noise. Absent without rows, and if that run did not finish. Stored results may lack it. */
  readonly otherSeed?: { readonly seed: string; readonly digest: string; readonly metrics: Metrics };
}
