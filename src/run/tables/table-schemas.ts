/** Schemas of a run's result tables. Their types, Parquet columns and documentation are derived from these. */

export interface ColumnDescription {
  readonly type: "text" | "integer" | "number" | "boolean";
  readonly doc: string;
  /** "sensor" is the unit of the scenario's sensor; absent for names, counts and shares. */
  readonly unit?: "s" | "d" | "m" | "B" | "J" | "dBm" | "sensor";
  /** Nullable: NaN in memory, null in a file. Other columns never hold NaN. */
  readonly isOptional?: true;
  /** Folders of earlier versions may lack the column; it then reads as undefined. */
  readonly isLater?: true;
}

const protocol = { type: "text", doc: "The protocol's name in the scenario." } as const;
const node = { type: "text", doc: "The node's name." } as const;

/** Per protocol and node, gateways included. */
const nodes = {
  protocol,
  node,
  isGateway: { type: "boolean", doc: "Whether it is a mains-powered gateway." },
  xM: { type: "number", doc: "Position; undefined over a topology.", unit: "m", isOptional: true },
  yM: { type: "number", doc: "Position; undefined over a topology.", unit: "m", isOptional: true },
  hopsToGateway: {
    type: "integer",
    doc: "Hops to its gateway along the routing tree; undefined where there is no route.",
    isOptional: true,
  },
  samples: { type: "integer", doc: "Samples taken." },
  transmissions: { type: "integer", doc: "Messages originated." },
  deliveries: { type: "integer", doc: "Of these, deliveries to subscribers." },
  expectedDeliveries: { type: "integer", doc: "Deliveries expected." },
  framesOnAir: { type: "integer", doc: "Frames transmitted." },
  bytesOnAir: { type: "integer", doc: "Their bytes.", unit: "B" },
  airtimeS: { type: "number", doc: "Their airtime.", unit: "s" },
  sleepJ: { type: "number", doc: "Energy asleep; undefined for mains-powered nodes.", unit: "J", isOptional: true },
  cpuJ: {
    type: "number",
    doc: "Energy of the processor; undefined for mains-powered nodes.",
    unit: "J",
    isOptional: true,
  },
  transmitJ: {
    type: "number",
    doc: "Energy of the transmitter; undefined for mains-powered nodes.",
    unit: "J",
    isOptional: true,
  },
  receiveJ: {
    type: "number",
    doc: "Energy of the receiver because of traffic; undefined for mains-powered nodes.",
    unit: "J",
    isOptional: true,
  },
  idleListeningJ: {
    type: "number",
    doc: "Energy of the receiver without traffic; undefined for mains-powered nodes.",
    unit: "J",
    isOptional: true,
  },
  partsJ: {
    type: "number",
    doc: "Energy of sensors and other parts (`nodes.draws`); undefined for mains-powered nodes and where there are none.",
    unit: "J",
    isOptional: true,
    isLater: true,
  },
  lifeDays: {
    type: "number",
    doc: "Lifetime, observed or projected (up to the shelf life); undefined for mains-powered nodes and where it has no end.",
    unit: "d",
    isOptional: true,
  },
  batteryLeft: {
    type: "number",
    doc: "Share of the battery's capacity left at the end; undefined for mains-powered nodes.",
    isOptional: true,
  },
  diedS: {
    type: "number",
    doc: "Time of death, from the start of the run; undefined if it survives.",
    unit: "s",
    isOptional: true,
  },
  events: {
    type: "integer",
    doc: "Its ground-truth events, counted per subscriber; undefined where no alarm is defined.",
    isOptional: true,
  },
  missedEvents: { type: "integer", doc: "Of these, the ones that a subscriber did not detect.", isOptional: true },
  falseAlarms: {
    type: "integer",
    doc: "Alarms that subscribers raised about it outside every event; undefined as above.",
    isOptional: true,
  },
} as const satisfies Columns;

/** Per protocol and interval of the run: 200 intervals of equal width; fewer above 5,000 nodes. */
const timeline = {
  protocol,
  startS: { type: "number", doc: "Start of the interval.", unit: "s" },
  endS: { type: "number", doc: "Its end.", unit: "s" },
  transmissions: { type: "integer", doc: "Messages originated in it." },
  framesOnAir: { type: "integer", doc: "Frames whose transmission began in it." },
  bytesOnAir: { type: "integer", doc: "Their bytes.", unit: "B" },
  airtimeS: { type: "number", doc: "Their time on the air.", unit: "s" },
  deliveries: { type: "integer", doc: "Messages delivered to subscribers." },
  energyJ: { type: "number", doc: "Energy that battery-powered nodes drew in it.", unit: "J" },
  batteryLeftMean: {
    type: "number",
    doc: "Share of capacity left at its end, mean over battery-powered nodes; undefined where there are none.",
    isOptional: true,
  },
  batteryLeftMin: { type: "number", doc: "The same, minimum over nodes.", isOptional: true },
  aliveNodes: { type: "integer", doc: "Nodes alive at its end, excluding gateways." },
} as const satisfies Columns;

/** Per protocol: the quantile curve of the time from a sample to its delivery. */
const latencies = {
  protocol,
  share: { type: "number", doc: "Share of deliveries, 0 … 1." },
  latencyS: { type: "number", doc: "Latency at this quantile.", unit: "s" },
} as const satisfies Columns;

/** Ground truth of selected nodes: one row per change, downsampled for plotting if long. Every sample behind an estimate has a row. */
const truth = {
  node,
  atS: { type: "number", doc: "From the start of the run; the value holds until the next row.", unit: "s" },
  value: {
    type: "number",
    doc: "The true value; undefined while the sensor is absent.",
    unit: "sensor",
    isOptional: true,
  },
} as const satisfies Columns;

/** One subscriber's estimates of those nodes. */
const beliefs = {
  protocol,
  node,
  atS: { type: "number", doc: "From the start of the run; the estimate holds until the next row.", unit: "s" },
  value: {
    type: "number",
    doc: "The estimate; undefined where there is none from here on.",
    unit: "sensor",
    isOptional: true,
  },
  takenS: {
    type: "number",
    doc: "Time of the underlying sample; always covered by a ground-truth row.",
    unit: "s",
  },
} as const satisfies Columns;

/** Per protocol, selected node and ground-truth event; an evenly spaced subset if there are very many. */
const events = {
  protocol,
  node,
  startS: { type: "number", doc: "When the event began.", unit: "s" },
  endS: { type: "number", doc: "When it ended.", unit: "s" },
  detected: { type: "boolean", doc: "Whether the subscriber whose estimates are shown detected it." },
  delayS: {
    type: "number",
    doc: "From its start to its detection; undefined where it was missed.",
    unit: "s",
    isOptional: true,
  },
} as const satisfies Columns;

/** For text sensors: the events that the texts report, per protocol. */
const heard = {
  protocol,
  node,
  startS: { type: "number", doc: "When the first text about it was written.", unit: "s" },
  endS: { type: "number", doc: "When it ended.", unit: "s" },
  about: { type: "text", doc: "What it was, according to the ground truth." },
  text: { type: "text", doc: "The first text about it." },
  heard: { type: "boolean", doc: "Whether the first evaluated subscriber detected it, in any wording." },
  delayS: {
    type: "number",
    doc: "From its start to the arrival of the first text about it; undefined if it was missed.",
    unit: "s",
    isOptional: true,
  },
} as const satisfies Columns;

/**
 * Connectivity, the same for every protocol: a topology's edges, or every receiver that can lock on to the sender, once per direction.
 * Networks of more than 50,000 links list only those of the routing tree.
 */
const links = {
  from: { type: "text", doc: "A node's name." },
  to: { type: "text", doc: "A neighbour's name." },
  isRoute: { type: "boolean", doc: "Whether the routing tree uses it." },
  rssiDbm: { type: "number", doc: "Mean received power; undefined without a radio.", unit: "dBm", isOptional: true },
} as const satisfies Columns;

/** Per protocol and cause: frames that did not arrive. */
const losses = {
  protocol,
  cause: { type: "text", doc: "Why the frame was lost." },
  frames: { type: "integer", doc: "Number of frames." },
} as const satisfies Columns;

/** Per protocol with oscillators: phase coherence at 200 instants, and more often at first. */
const coherence = {
  protocol,
  atS: { type: "number", doc: "From the start of the run.", unit: "s" },
  orderParameter: {
    type: "number",
    doc: "Kuramoto's r of the nodes' phases: 1 when phase-locked, near 0 where they are spread evenly.",
  },
  inStepShare: { type: "number", doc: "Share of the living nodes that are phase-locked by their own criterion." },
} as const satisfies Columns;

/** The same by node, of up to 48 nodes. */
const phases = {
  protocol,
  node,
  atS: { type: "number", doc: "From the start of the run.", unit: "s" },
  aheadS: {
    type: "number",
    doc: "Phase offset from the mean of all nodes; undefined for nodes that are down.",
    unit: "s",
    isOptional: true,
  },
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
