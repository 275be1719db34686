/** The result of a run as plain data, for table, JSON and page. Undefined quantities are `null`, never zero. */
import type { LeftOpen } from "../scenario/left-open.ts";
import type { AlarmFate } from "./alarm-fate.ts";
import type { FaultsTold } from "./common-faults/told.ts";
import type { DrawnFault } from "./drawn-fault.ts";
import type { CheckedExpectation } from "./expect/checked.ts";
import type { Violation } from "./invariants/violation.ts";
import type { MetricsOf } from "./metrics/declaration.ts";
import type { ALIGNMENT } from "./metrics/declared/alignment.ts";
import type { BELIEFS } from "./metrics/declared/beliefs.ts";
import type { COHERENCE } from "./metrics/declared/coherence.ts";
import type { DELIVERY } from "./metrics/declared/delivery.ts";
import type { ENCODING } from "./metrics/declared/encoding.ts";
import type { ENERGY } from "./metrics/declared/energy.ts";
import type { MESSAGES } from "./metrics/declared/messages.ts";
import type { RECOVERY } from "./metrics/declared/recovery.ts";
import type { SET_UP } from "./metrics/declared/set-up.ts";
import type { SILENCE } from "./metrics/declared/silence.ts";
import type { STARTUP } from "./metrics/declared/startup.ts";
import type { TRAFFIC } from "./metrics/declared/traffic.ts";
import type { WRITING } from "./metrics/declared/writing.ts";
import type { FirstBattery } from "./metrics/first-battery.ts";

export type { CheckedExpectation, FoundValue } from "./expect/checked.ts";
export type { ByLayer, EnergyByState, Life, Quantiles, TimeQuantiles } from "./metrics/quantities.ts";

/**
 * What the audience knew: sums and distributions over the judged pairs of a sensing node and a member other than itself.
 * The truth goes on where a node dies. Defined with the rules of `beliefs/`.
 */
export interface BeliefMetrics extends MetricsOf<typeof BELIEFS> {}

/** What was seen of a protocol's run, whatever anyone knew of it. */
export interface SeenMetrics
  extends MetricsOf<typeof TRAFFIC>,
    MetricsOf<typeof DELIVERY>,
    MetricsOf<typeof ENERGY>,
    MetricsOf<typeof ENCODING>,
    MetricsOf<typeof SILENCE>,
    MetricsOf<typeof WRITING>,
    MetricsOf<typeof MESSAGES> {}

/** What one protocol did in the world: each metric is declared, with its unit and definition, in `metrics/declared/`. */
export interface Metrics
  extends SeenMetrics,
    BeliefMetrics,
    MetricsOf<typeof COHERENCE>,
    MetricsOf<typeof SET_UP>,
    MetricsOf<typeof ALIGNMENT>,
    MetricsOf<typeof STARTUP>,
    MetricsOf<typeof RECOVERY> {}

/** One protocol's part of a result. */
export interface ProtocolResult {
  /** The protocol's kind in the scenario, whatever its name: "mqtt", "resonance" … */
  readonly kind: string;
  /** Whether it looks at the ground truth, which no node in the field can: it repeats a published figure, no more. */
  readonly readsTruth: boolean;
  /** The back end that computed the vectors, `wasm` or `native`; left out unless the protocol uses a neural encoder. */
  readonly encoderBackend?: string;
  /** Digest over what can be observed, 16 hexadecimal digits: equal on every machine, unless `encoderBackend` is `native`. */
  readonly digest: string;
  readonly metrics: Metrics;
  /**
   * What became of each alarm at the sink, or at the audience's first member: by node, each node's in the order of the log. Left out
   * where sensors play no log, where nothing says what an alarm is or whether it was noticed, and where there are more than 2000.
   */
  readonly alarms?: readonly AlarmFate[];
  /** Whose battery is empty first; left out where all nodes are built alike (no `nodes.groups`), or no one node stands out. */
  readonly firstBattery?: FirstBattery;
  /** How the run broke what must hold whatever the protocol, the first case of each kind; left out where nobody asked for it. */
  readonly violations?: readonly Violation[];
  /** What the settings mean here, each a sentence ("θ = 0.35 is 21 Hz here"). */
  readonly notes: readonly string[];
}

/** Published or measured values for one protocol. */
export interface Reference {
  /** Its name in the scenario. */
  readonly protocol: string;
  readonly source: string;
  /** By the path of their metric, in its unit. */
  readonly values: { readonly [metric: string]: number };
  /** The voltage at which a charge was converted into `energyJ`. */
  readonly supplyV: number;
}

/** The result of one run of a scenario: every protocol in it, in the same world. */
export interface RunResult {
  /** The title. */
  readonly scenario: string;
  /** Of a run that was forked, the last; `assumptions` tell from when on, and which was before. */
  readonly seed: string;
  readonly version: string;
  readonly durationS: number;
  /** The part of the duration that metrics leave out; left out where there is no warm-up. */
  readonly warmupS?: number;
  readonly nodes: number;
  /** The kind of the scenario's radio, `link` where it has none; left out in older results. */
  readonly radio?: string;
  /** The unit of what sensors measure, of tolerances and of alarms: "°C"; `null` where the scenario names none. */
  readonly sensorUnit: string | null;
  readonly protocols: { readonly [name: string]: ProtocolResult };
  /** Whether alarm limits are examples that nobody has chosen; left out where they are not. */
  readonly hasExampleAlarms?: boolean;
  /** What decides over battery lives and the scenario does not say; older results do not tell. */
  readonly leavesOpen?: readonly LeftOpen[];
  /** What a reader must know, each a sentence. */
  readonly warnings: readonly string[];
  /** What went wrong in the world, as entries of a scenario's `faults`; left out where nothing did. */
  readonly faults?: readonly DrawnFault[];
  /** The same in sentences, of the first few. */
  readonly happened?: readonly string[];
  /** What became of what the scenario expects (`expect`); left out where it expects nothing. */
  readonly expectations?: readonly CheckedExpectation[];
  /** What happens to each protocol if something breaks; left out where that was not tried. */
  readonly broken?: FaultsTold;
  /** Values from elsewhere to show beside the results; left out where the scenario has none. */
  readonly references?: readonly Reference[];
  /** The rules that decide the outcome, each a sentence. */
  readonly assumptions: readonly string[];
}
