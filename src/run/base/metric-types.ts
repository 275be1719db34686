/** The value types of metrics, and the types with which metrics are declared. */

/** Nearest-rank quantiles of a sample. */
export interface Quantiles {
  readonly count: number;
  readonly mean: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
}

/** The statistics of one name of `host.record`. */
export interface Summary extends Quantiles {
  readonly min: number;
}

/** Time-weighted quantiles, over all evaluated pairs. */
export type TimeQuantiles = Omit<Quantiles, "count">;

/** Energy by hardware state, summed over battery-powered nodes, J. */
export interface EnergyByState {
  readonly sleep: number;
  readonly cpu: number;
  /** Frames on the air and, for duty-cycled radios, the wake-ups to send them and the transmitter's ramp-up. */
  readonly transmit: number;
  /**
   * Receiver on because of traffic: frames (including overheard ones) and, for duty-cycled radios, waiting for the channel, ACKs and the
   * frame that woke it. Includes the wake-ups to receive.
   */
  readonly receive: number;
  /** Receiver on without traffic: periodic channel checks or, if always on, all time without a frame. */
  readonly idleListening: number;
  /** Sensors, displays, regulators and other loads in `nodes.draws`; absent if there are none. */
  readonly parts?: number;
}

/** A total split by protocol layer. */
export interface ByLayer {
  /** Messages. */
  readonly application: number;
  /** TCP headers. */
  readonly transport: number;
  /** Compressed IPv6 and UDP headers. */
  readonly network: number;
  /** Fragment headers. */
  readonly fragmentation: number;
  /** Preamble, headers, FCS, padding, and MAC commands such as polls. */
  readonly link: number;
  readonly acknowledgements: number;
  /** Strobe copies after the first, including all headers. */
  readonly repetitions: number;
  /** Payload of the messages that build and repair routes. Absent in results of earlier versions, which count it as `application`. */
  readonly routing?: number;
}

/** What bytes on air are for, in result order. The first three are the parts of the workload's messages. */
export const BYTE_PURPOSES = [
  "payloads",
  "headers",
  "copies",
  "receipts",
  "pings",
  "connecting",
  "beacons",
  "setUp",
  "routing",
  "linkControl",
  "noise",
] as const;
export type BytePurpose = (typeof BYTE_PURPOSES)[number];

/** The steps of a metric of type `tenths`, per cent. */
export const TENTHS = [10, 20, 30, 40, 50, 60, 70, 80, 90] as const;

/** Battery life in days. */
export interface Life {
  readonly firstDead: number;
  readonly tenthDead: number;
  readonly median: number;
  /** Whether any of the three is projected from the mean current rather than measured. */
  readonly projected: boolean;
  /** Whether any of the three is capped at the battery's shelf life. Absent in results of earlier versions. */
  readonly atShelfLife?: boolean;
}

/** Battery life with deaths taking effect, where they were observed or followed. */
export interface NetworkLife extends Life {
  /** `null` unless observed or followed. Absent in results of earlier versions. */
  readonly lastDead?: number | null;
}

/** Days until shares of the pairs of a sensor and a subscriber have exchanged their last packet; `null` unless observed or followed. */
export interface ServiceLife {
  readonly tenthLost: number | null;
  readonly halfLost: number | null;
  readonly allLost: number | null;
}

/** The metrics of one named group of nodes; those of the same names for the whole network define them. */
export interface GroupMetrics {
  readonly nodes: number;
  readonly transmissions: number;
  readonly deliveries: number;
  readonly expectedDeliveries: number;
  readonly deliveryRatio: number | null;
  readonly latencyS: Quantiles | null;
  readonly offeredLoadBps: number | null;
  readonly throughputBps: number | null;
  readonly fairness: number | null;
  readonly energyJ: number;
  readonly lifeDays: NetworkLife | null;
  readonly lifeAtWorstDays: Life | null;
  /** Absent in results of earlier versions. */
  readonly updateLatencyS?: Quantiles | null;
  readonly settledDeliveryRatio?: number | null;
}

export const GROUP_METRIC_NAMES: readonly (keyof GroupMetrics)[] = [
  "nodes",
  "transmissions",
  "deliveries",
  "expectedDeliveries",
  "deliveryRatio",
  "latencyS",
  "offeredLoadBps",
  "throughputBps",
  "fairness",
  "energyJ",
  "lifeDays",
  "lifeAtWorstDays",
  "updateLatencyS",
  "settledDeliveryRatio",
];

// Types for declaring a metric once; its type, value, table rows, columns and documentation are derived from that.

export interface MetricValueTypes {
  readonly number: number;
  /** Counters whose names arise at run time. */
  readonly counts: { readonly [name: string]: number };
  /** Values whose names arise at run time. Unlike a counter, one that is absent is not known. */
  readonly byName: { readonly [name: string]: number };
  /** Statistics whose names arise at run time. */
  readonly summaries: { readonly [name: string]: Summary };
  /** Other metrics, by the name of a group of nodes. */
  readonly byGroup: { readonly [name: string]: GroupMetrics };
  readonly quantiles: Quantiles;
  readonly timeQuantiles: TimeQuantiles;
  readonly byLayer: ByLayer;
  readonly byPurpose: { readonly [purpose in BytePurpose]: number };
  readonly energyByState: EnergyByState;
  readonly life: Life;
  readonly networkLife: NetworkLife;
  readonly serviceLife: ServiceLife;
  /** Offered load as a share of the run: mean over nodes, and maximum. */
  readonly load: Pick<Quantiles, "mean" | "max">;
  /** A cumulative distribution of shares, at each tenth. */
  readonly tenths: { readonly [part in `below${(typeof TENTHS)[number]}` | "all"]: number };
  readonly interval: { readonly low: number; readonly high: number };
  readonly onAir: { readonly frames: number; readonly bytes: number; readonly airtimeS: number };
}

/** Something that a scenario must have for a metric to have a value. */
export type MetricNeed =
  | "alarm"
  | "battery"
  | "commands"
  | "faults"
  | "mobility"
  | "readings"
  | "rpl"
  | "sensor"
  | "solar"
  | "states"
  | "texts"
  | "tolerance"
  | "traffic"
  | "tsch"
  | "no-sensor";

/**
 * What it means that a run has no number at a path.
 * - `unknown`: the metric does not apply, and the run is left out of estimates
 * - `zero`: what it counts did not occur
 * - `unlimited`: it is infinite, which JSON stores as `null`
 * - `unobserved`: the run ended before a lifetime that is never projected
 * - `never`: an awaited event did not come, so its time and costs are infinite
 */
export type Absence = "unknown" | "zero" | "unlimited" | "unobserved" | "never";

/** The stored fields from which declarations count trials and nodes. Stored results may lack some. */
export interface StoredCounts {
  readonly allClears?: number | null;
  readonly commands?: number | null;
  readonly commandDeliveriesDue?: number | null;
  readonly nodes?: number;
  readonly samples?: number;
  readonly transmissions?: number;
  readonly expectedDeliveries?: number;
  readonly worstNodeMessages?: number | null;
  readonly alignedShare?: number | null;
  readonly unjoined?: number | null;
  readonly unrouted?: number | null;
  readonly tschUnjoined?: number | null;
  readonly recall?: MetricValueTypes["byName"] | null;
  readonly confusion?: MetricValueTypes["counts"] | null;
}

/** `share` is the unit of fractions of a whole, and "" that of counts and plain numbers. */
export type SimpleUnit = NonNullable<MetricDescription["unit"]> | "W" | "share" | "";
/** A quotient may have a compound unit, such as "J/B". */
export type MetricUnit = SimpleUnit | `${string}/${string}`;

/** A metric's metadata, without its computation. */
export interface MetricDescription {
  readonly type: keyof MetricValueTypes;
  /** Its name in every table and figure. The labels of its components derive from it: "median latency". */
  readonly label: string;
  /** Further names that `expect`, `--metric`, `--by` and `--at` accept for a metric that is one number. */
  readonly aliases?: readonly string[];
  /** What a limit on it bounds. `tune` adjusts the parameters whose ladders spend the same. */
  readonly bounds?: "latency" | "error";
  /** Without this, it never has a value, and a `verdict` that names it gets a warning before the simulation. */
  readonly needs?: MetricNeed;
  /** The desirable direction; absent where neither is. */
  readonly better?: "more" | "less";
  /** Whether it is a fraction of a whole, shown in per cent. */
  readonly isShare?: true;
  /** Absent for counts and shares. */
  readonly unit?: "B" | "J" | "A" | "s" | "d" | "µs" | "bit/s";
  /** Its definition, in Markdown. */
  readonly doc: string;
  /** Whether the value may be `null`. */
  readonly isOptional?: true;
  /** Whether it is a sum over the measured time, and so grows with its length. */
  readonly isTotal?: true;
  /** The stored fields that answer to its name, of which the first with a value counts. Default: its own. */
  readonly answeredBy?: readonly string[];
  /** What its absence means. Default: `never` with `awaitedIf`, or else what its type implies. */
  readonly ifAbsent?: Exclude<Absence, "never">;
  /** For the time or cost until an event: the fields of which one has a value if a run awaited that event. */
  readonly awaitedIf?: readonly string[];
  /** For quantiles with `awaitedIf`: the nodes that still await their event, given the size of the stored sample. */
  readonly waitingNodes?: (run: StoredCounts, done: number) => number;
  /** For a counted share: its independent trials in one run. Such a share is often 0 or 1 in every seed, without being certain. */
  readonly trials?: (run: StoredCounts) => number;
  /** Where a trial has several outcomes, such as a message with many subscribers: their number in one run. */
  readonly outcomes?: (run: StoredCounts) => number;
  /** The same figure for the node where it is highest. An upper limit holds for that one too. */
  readonly atWorst?: string;
  /** Rows in the results table; default: none. */
  readonly rows?: readonly MetricRow[];
}

/** A row of the results table. */
export interface MetricRow {
  /** Component to show, e.g. "p50". */
  readonly at?: string;
  readonly as: MetricFormat;
  /** Shows the number as a share of this metric. */
  readonly per?: string;
}

/**
 * Number format. A `count` is compared between protocols, a `size` (of the network) is not, and `events` only if there are enough. A `time`
 * or `energy` is scaled to a suitable unit; a `number` is not.
 */
export type MetricFormat = "count" | "size" | "events" | "percent" | "number" | "time" | "energy";

/** A metric's metadata and the function that computes its value. */
export interface MetricDeclaration<Input, Type extends MetricType = MetricType, None = null> extends MetricDescription {
  readonly type: Type;
  readonly compute: (input: Input) => MetricValueTypes[Type] | None;
}

export type MetricType = keyof MetricValueTypes;

/** A group of related metrics, in result order. */
export interface MetricDeclarations<Input> {
  readonly [name: string]: MetricDeclaration<Input>;
}

/** The values of declared metrics. */
export type MetricsOf<Group extends { readonly [name: string]: MetricDescription }> = {
  readonly [name in keyof Group]:
    | MetricValueTypes[Group[name]["type"]]
    | (Group[name] extends { readonly isOptional: true } ? null : never);
};

/** Computes the metrics of a group. */
export function computeMetricGroup<Input, Group extends MetricDeclarations<Input>>(
  group: Group,
  input: Input,
): MetricsOf<Group> {
  return Object.fromEntries(
    Object.entries(group).map(([name, { compute }]) => [name, compute(input)]),
  ) as MetricsOf<Group>;
}
