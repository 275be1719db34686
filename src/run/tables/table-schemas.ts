/** Schemas of a run's result tables. Their types, Parquet columns and documentation are derived from these. */

export interface ColumnDescription {
  readonly type: "text" | "integer" | "number" | "boolean";
  readonly doc: string;
  /** "sensor" is the unit of the scenario's sensor; absent for names, counts and shares. */
  readonly unit?: "s" | "d" | "m" | "B" | "J" | "A" | "dBm" | "sensor";
  /** Nullable: NaN in memory, null in a file. Other columns never hold NaN. */
  readonly isOptional?: true;
  /** Folders of earlier versions may lack the column; it then reads as NaN, or as empty text. */
  readonly isLater?: true;
}

type ColumnType = ColumnDescription["type"];

function required<Type extends ColumnType>(type: Type, doc: string, unit?: ColumnDescription["unit"]) {
  return { type, doc, ...(unit && { unit }) };
}

function optional<Type extends ColumnType>(type: Type, doc: string, unit?: ColumnDescription["unit"]) {
  return { ...required(type, doc, unit), isOptional: true as const };
}

const protocol = required("text", "The protocol's name in the scenario.");
const node = required("text", "The node's name.");

/** Per protocol and node, gateways included. */
const nodes = {
  protocol,
  node,
  isGateway: required("boolean", "Whether it is a mains-powered gateway."),
  xM: optional("number", "Position; undefined over a topology.", "m"),
  yM: optional("number", "Position; undefined over a topology.", "m"),
  hopsToGateway: optional(
    "integer",
    "Hops to its gateway along the routing tree at the end of the run; undefined where there is no route.",
  ),
  samples: required("integer", "Samples taken."),
  transmissions: required("integer", "Messages originated."),
  deliveries: required("integer", "Of these, deliveries to subscribers."),
  expectedDeliveries: required("integer", "Deliveries expected."),
  framesOnAir: required("integer", "Frames transmitted."),
  bytesOnAir: required("integer", "Their bytes.", "B"),
  airtimeS: required("number", "Their airtime.", "s"),
  sleepJ: optional("number", "Energy asleep; undefined for mains-powered nodes.", "J"),
  cpuJ: optional("number", "Energy of the processor; undefined for mains-powered nodes.", "J"),
  transmitJ: optional(
    "number",
    "Energy of the transmitter, with a duty-cycled radio's wake-ups to transmit; undefined for mains-powered nodes.",
    "J",
  ),
  receiveJ: optional("number", "Energy of the receiver because of traffic; undefined for mains-powered nodes.", "J"),
  idleListeningJ: optional("number", "Energy of the receiver without traffic; undefined for mains-powered nodes.", "J"),
  partsJ: {
    ...optional(
      "number",
      "Energy of sensors and other parts (`nodes.draws`); undefined for mains-powered nodes and where there are none.",
      "J",
    ),
    isLater: true,
  },
  lifeDays: optional(
    "number",
    "Lifetime, observed, followed or projected (up to the shelf life); undefined for mains-powered nodes, for those that faults kept down, and where it has no end.",
    "d",
  ),
  batteryLeft: optional(
    "number",
    "Share of the battery's capacity left at the end; undefined for mains-powered nodes.",
  ),
  diedS: optional("number", "Time of death, from the start of the run; undefined if it survives.", "s"),
  events: optional("integer", "Its ground-truth events, counted per subscriber; undefined where no alarm is defined."),
  missedEvents: optional("integer", "Of these, the ones that a subscriber did not detect."),
  falseAlarms: optional(
    "integer",
    "Alarms that subscribers raised about it outside every event; undefined where no alarm is defined.",
  ),
  zM: { ...optional("number", "Height; undefined where the placement has none.", "m"), isLater: true },
  floor: { ...optional("integer", "Floor; undefined where the site has none."), isLater: true },
  hopsAfterWarmup: {
    ...optional("integer", "Hops to its gateway when the measured time begins; undefined where there is no route."),
    isLater: true,
  },
  meanCurrentA: {
    ...optional(
      "number",
      "Mean current while it is up; undefined for mains-powered nodes and for those that faults kept down.",
      "A",
    ),
    isLater: true,
  },
  settledDeliveryRatio: {
    ...optional(
      "number",
      "Settled PDR of its messages, or of those that a gateway addressed to it if that is lower; undefined without either.",
    ),
    isLater: true,
  },
  parent: {
    ...required("text", "Its next hop in the routing tree at the end of the run; empty where there is none."),
    isLater: true,
  },
  alignedS: {
    ...optional(
      "number",
      "When it was first aligned with the space that it uses, which without a gateway may be its own; undefined for gateways, and if it never was.",
      "s",
    ),
    isLater: true,
  },
  lockedS: {
    ...optional("number", "When it first considered its phase locked; undefined if it never did.", "s"),
    isLater: true,
  },
} as const satisfies Columns;

/** Per protocol and interval of the run: 200 intervals of equal width; fewer above 5,000 nodes. */
const timeline = {
  protocol,
  startS: required("number", "Start of the interval.", "s"),
  endS: required("number", "Its end.", "s"),
  transmissions: required("integer", "Messages originated in it."),
  framesOnAir: required("integer", "Frames whose transmission began in it."),
  bytesOnAir: required("integer", "Their bytes.", "B"),
  airtimeS: required("number", "Their time on the air.", "s"),
  deliveries: required("integer", "Messages delivered to subscribers."),
  energyJ: required("number", "Energy that battery-powered nodes drew in it.", "J"),
  batteryLeftMean: optional(
    "number",
    "Share of capacity left at its end, mean over battery-powered nodes; undefined where there are none.",
  ),
  batteryLeftMin: optional("number", "The same, minimum over nodes."),
  aliveNodes: required("integer", "Nodes alive at its end, excluding gateways."),
} as const satisfies Columns;

/** Per protocol: the quantile curve of the time from a sample to its delivery. */
const latencies = {
  protocol,
  share: required("number", "Share of deliveries, 0 … 1."),
  latencyS: required("number", "Latency at this quantile.", "s"),
} as const satisfies Columns;

const quantity = {
  ...required("text", "The name of one of otherSensors, whose unit the values then have; empty for sensor."),
  isLater: true,
} as const;

/** Ground truth of selected nodes: one row per change, downsampled for plotting if long. Every sample behind an estimate has a row. */
const truth = {
  node,
  atS: required("number", "From the start of the run; the value holds until the next row.", "s"),
  value: optional("number", "The true value; undefined while the sensor is absent.", "sensor"),
  quantity,
} as const satisfies Columns;

/** One subscriber's estimates of those nodes. */
const beliefs = {
  protocol,
  node,
  atS: required("number", "From the start of the run; the estimate holds until the next row.", "s"),
  value: optional("number", "The estimate; undefined where there is none from here on.", "sensor"),
  takenS: required("number", "Time of the underlying sample; always covered by a ground-truth row.", "s"),
  quantity,
} as const satisfies Columns;

/** Per protocol, selected node and ground-truth event; an evenly spaced subset if there are very many. */
const events = {
  protocol,
  node,
  startS: required("number", "When the event began.", "s"),
  endS: required("number", "When it ended.", "s"),
  detected: required("boolean", "Whether the subscriber whose estimates are shown detected it."),
  delayS: optional("number", "From its start to its detection; undefined where it was missed.", "s"),
  quantity,
} as const satisfies Columns;

/** For text sensors: the events that the texts report, per protocol, of as many whole nodes as fit 10,000 rows. */
const heard = {
  protocol,
  node,
  startS: required("number", "When the first text about it was written.", "s"),
  endS: required("number", "When it ended.", "s"),
  about: required("text", "What it was, according to the ground truth."),
  text: required("text", "The first text about it."),
  heard: required("boolean", "Whether the first evaluated subscriber detected it, in any wording."),
  delayS: optional(
    "number",
    "From its start to the arrival of the first text about it; undefined if it was missed.",
    "s",
  ),
} as const satisfies Columns;

/** For sensors of windows: up to 500 windows of one node, per channel (at most the first four). */
const signal = {
  node,
  startS: required("number", "When the node took the window.", "s"),
  endS: required("number", "When it took the next.", "s"),
  state: required("text", "The true state; empty if the window is not labelled."),
  channel: required("text", "The channel's name."),
  low: required("number", "The least of the samples that are new in this window."),
  high: required("number", "The greatest of them."),
} as const satisfies Columns;

/** Per protocol: the state that one subscriber holds of that node during those windows. */
const states = {
  protocol,
  node,
  atS: required("number", "From the start of the run; the state holds until the next row.", "s"),
  state: required("text", "The subscriber's estimate; empty where there is none from here on."),
} as const satisfies Columns;

/** Per protocol: that node's messages during those windows. */
const sends = {
  protocol,
  node,
  atS: required("number", "When the node published a message.", "s"),
} as const satisfies Columns;

/**
 * The first protocol's usable links, once per direction: a topology's edges, or the pairs of radios that receive half of the longest frames both ways.
 * Weaker links are listed if a route uses them. Beyond 500,000 usable links, only the routes are, and the result has the note `table-truncated`.
 */
const links = {
  from: required("text", "A node's name."),
  to: required("text", "A neighbour's name."),
  isRoute: required(
    "boolean",
    "Whether the first protocol's routing tree uses it; `nodes.parent` has each protocol's.",
  ),
  rssiDbm: optional("number", "Mean received power; undefined without a radio.", "dBm"),
} as const satisfies Columns;

/** Per protocol and cause: frames that did not arrive. */
const losses = {
  protocol,
  cause: required("text", "Why the frame was lost."),
  frames: required("integer", "Number of frames."),
} as const satisfies Columns;

/** Per protocol that aligns embedding spaces: its convergence, at instants evenly spaced in log time. */
const alignment = {
  protocol,
  atS: required("number", "From the start of the run.", "s"),
  alignedShare: required("number", "Share of the living nodes that are aligned; those yet to boot count as unaligned."),
} as const satisfies Columns;

/** Per protocol with oscillators: phase coherence at 200 instants, and more often at first. */
const coherence = {
  protocol,
  atS: required("number", "From the start of the run.", "s"),
  orderParameter: required(
    "number",
    "Kuramoto's r of the nodes' phases: 1 when phase-locked, near 0 where they are spread evenly.",
  ),
  inStepShare: required("number", "Share of the living nodes that are phase-locked by their own criterion."),
} as const satisfies Columns;

/** The same by node, of up to 48 nodes. */
const phases = {
  protocol,
  node,
  atS: required("number", "From the start of the run.", "s"),
  aheadS: optional("number", "Phase offset from the mean of all nodes; undefined for nodes that are down.", "s"),
} as const satisfies Columns;

/** The latest lines that each node's program or firmware has logged. */
const logs = {
  protocol,
  node,
  atS: required("number", "From the start of the run.", "s"),
  text: required("text", "One line of the node's log."),
} as const satisfies Columns;

/** Per protocol: the first 500,000 values of `host.record` after the warm-up, in time order. */
const recorded = {
  protocol,
  node,
  atS: required("number", "From the start of the run.", "s"),
  name: required("text", "The name given to `host.record`."),
  value: required("number", "The value given to it."),
} as const satisfies Columns;

/** Per protocol: the first 500,000 messages after the warm-up, in time order. Those dropped before publication have no row. */
const messages = {
  protocol,
  origin: required("text", "The name of the node that published it."),
  timestampMs: required("number", "Its timestamp in ms, which identifies it together with `origin`."),
  sample: optional("integer", "The ordinal of the sample that it carries, from 0; undefined if it has none."),
  sentS: required("number", "When it was published, from the start of the run.", "s"),
  expectedDeliveries: required("integer", "Subscribers or destinations that it should reach."),
  deliveries: required("integer", "Those that it reached before the end of the run."),
  latencyS: optional(
    "number",
    "Latency to the first of them reached, as in the metric `latencyS`; undefined without a delivery.",
    "s",
  ),
  hops: optional("integer", "Hops to that node; undefined also where the protocol does not report them."),
  spreadS: optional("number", "From `sentS` to the last of them reached; undefined without a delivery.", "s"),
  destinations: {
    ...required(
      "text",
      "Their names, separated by spaces; empty if it is for the subscribers. The first gateway stands for all.",
    ),
    isLater: true,
  },
} as const satisfies Columns;

/** The nodes that move, at regular times chosen for at most 500,000 rows. The tables `nodes` and `links` have the positions and levels of time 0. */
const positions = {
  node,
  atS: required("number", "From the start of the run.", "s"),
  xM: required("number", "Position along x.", "m"),
  yM: required("number", "Position along y.", "m"),
} as const satisfies Columns;

type Columns = { readonly [column: string]: ColumnDescription };

/** Every table of a run. */
export const TABLES = {
  nodes,
  timeline,
  latencies,
  truth,
  beliefs,
  events,
  links,
  losses,
  coherence,
  phases,
  heard,
  logs,
  signal,
  states,
  sends,
  recorded,
  messages,
  positions,
  alignment,
} as const;

export type TableName = keyof typeof TABLES;

/** A table in memory, column by column; all columns are equally long. Booleans are 0 or 1. */
export type Table<Name extends TableName> = {
  readonly [Column in keyof (typeof TABLES)[Name]]: (typeof TABLES)[Name][Column] extends { readonly type: "text" }
    ? readonly string[]
    : Float64Array;
};

/** The tables of one run. */
export type RunTables = { readonly [Name in TableName]: Table<Name> };
