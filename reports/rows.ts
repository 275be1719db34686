/** The sections and rows of a protocol comparison, independent of the output format. */
import type { MetricName } from "../src/experiment/metrics/catalogue.ts";
import type { Life, Metrics, RunResult } from "../src/experiment/result.ts";
import { declared } from "./declared-rows.ts";
import { count, NOT_AVAILABLE } from "./number.ts";
import { ENERGY, type Row, Rows, share } from "./row-maker.ts";

export interface Comparison {
  readonly protocols: readonly string[];
  /** Index of the protocol that ratios refer to. */
  readonly reference: number;
  readonly sections: readonly Section[];
}

/** Reference protocols for ratios, in order of preference. */
const USUAL_REFERENCES = ["mqtt", "send-all"];

/** Builds the comparison of all protocols in a result. */
export function compare(result: RunResult): Comparison {
  const protocols = Object.keys(result.protocols);
  const metrics = protocols.map((name) => result.protocols[name]!.metrics);
  const usual = USUAL_REFERENCES.map((name) => protocols.indexOf(name)).find((index) => index >= 0);
  const reference = usual ?? 0;
  const rows = new Rows(metrics, reference);
  /** Omitted if no protocol has any of these metrics. */
  const ifKnown = (title: string, ...names: readonly MetricName[]): readonly Section[] => {
    const told = rows.defined(declared(rows, ...names));
    return told.length === 0 ? [] : [{ title, rows: told }];
  };
  const sections = [
    ...ifKnown(
      "Direct messages",
      "directMessages",
      "directArrived",
      "directAcknowledged",
      "directRepeats",
      "directDelayS",
    ),
    ...ifKnown("Writing", "tokensPerS", "firstTokenS", "answerS", "answerTokenJ"),
    traffic(rows),
    delivery(rows),
    energy(rows),
    life(rows, result.nodes),
    ...ifKnown("Solar panels", "harvestedJ", "lowestCharge", "downS"),
    silence(rows),
    ...ifKnown("Start-up", "startupS", "startupBytes", "startupEnergyJ", "warmupBytes", "warmupEnergyJ"),
    ...settingUp(rows),
    ...ifKnown("Alignment", "alignedShare", "alignTimeS", "alignmentError", "alignmentErrorByHops"),
    ...ifKnown("Phase locking", "orderParameter", "lockTimeS", "residualJitterUs", "lockedShare"),
    ...ifKnown("After the last fault", "recoveryS", "unheardAfterFaults"),
  ];
  return { protocols, reference, sections: [inShort(rows), ...sections] };
}

function inShort(rows: Rows): Section {
  return {
    title: "In short",
    rows: [
      rows.count("messages", (m) => m.transmissions),
      rows.count("bytes on air", (m) => m.bytesOnAir),
      rows.percent("delivered", (m) => m.deliveryRatio),
      ...rows.scaled(ENERGY, [["energy", (m) => m.energyJ]]),
      rows.percent("idle listening", (m) => share(m.energyByStateJ.idleListening, m.energyJ), "% of energy"),
      rows.number("half of the nodes dead", "d", (m) => m.lifeDays?.median ?? null),
      ...missedInShort(rows),
    ],
  };
}

/** Events that the sinks missed or, if unknown, anomalous windows that were never reported. */
function missedInShort(rows: Rows): readonly Row[] {
  const missed = rows.defined([rows.events("missed events", (m) => m.missedEvents)]);
  return missed.length > 0 ? missed : [rows.events("windows without a message", (m) => m.missedAnomalousWindows)];
}

/** Counters that other rows already cover. */
const TOLD_ELSEWHERE = [
  "alignment-error",
  "duplicate",
  "forwarded",
  "message-sent",
  "message-arrived",
  "message-acknowledged",
  "message-repeated",
].map((fact) => `noted: ${fact}`);

function traffic(rows: Rows): Section {
  return {
    title: "Traffic",
    rows: [
      ...declared(rows, "samples", "transmissions"),
      ...rows.used(declared(rows, "droppedAtSource")),
      ...declared(rows, "forwards", "framesOnAir"),
      ...rows.used(declared(rows, "copiesOnAir")),
      ...declared(rows, "bytesOnAir"),
      ...rows.used(declared(rows, "bytesByLayer")),
      ...declared(rows, "airtimeS", "channelLoad", "duplicates", "losses"),
      ...declared(rows, "facts").filter(({ label }) => !TOLD_ELSEWHERE.includes(label)),
    ],
  };
}

const LATENCY_PARTS = [
  "encodingLatencyS",
  "encodingWakeUpS",
  "encodingComputeS",
  "encodingQueueingS",
  "networkLatencyS",
] as const;

function delivery(rows: Rows): Section {
  const members = Math.max(0, ...rows.metrics.map((m) => m.audienceMembers));
  return {
    title: "Delivery",
    rows: [
      ...declared(rows, "deliveries", "expectedDeliveries", "deliveryRatio"),
      ...declared(rows, "membersReached").map((row) => ({ ...row, label: `${row.label} of ${count(members)}` })),
      ...declared(rows, "latencyS"),
      // Without encoding latency, the breakdown adds nothing.
      ...(rows.metrics.some((m) => (m.encodingLatencyS?.max ?? 0) > 0) ? declared(rows, ...LATENCY_PARTS) : []),
      // With one sink, the spread time equals the latency.
      ...(members === 1 ? [] : declared(rows, "spreadS")),
      ...declared(rows, "hops"),
      ...rows.defined(declared(rows, "roundingError")),
    ],
  };
}

function energy(rows: Rows): Section {
  return {
    title: "Energy of battery-powered nodes",
    // Omits the rows of peripherals if there are none.
    rows: rows.defined(
      declared(rows, "energyJ", "energyWithoutIdleListeningJ", "energyByStateJ", "acceleratorJ", "acceleratorShare"),
    ),
  };
}

function life(rows: Rows, nodes: number): Section {
  const lives = declared(rows, "lifeDays", "lifeWithoutIdleListeningDays");
  return {
    title: "Battery life (* were idle listening free)",
    rows: [
      // With up to ten nodes, the first 10 % is the first node.
      ...(nodes <= 10 ? lives.filter(({ label }) => !label.startsWith("10 %")) : lives),
      rows.text("seen or projected", (m) => knownHow(m.lifeDays)),
      ...(rows.metrics.some((m) => atShelfLife(m) !== "no") ? [rows.text("at shelf life", atShelfLife)] : []),
      ...declared(rows, "deaths"),
    ],
  };
}

/** Present only if nodes must first join a network or align their encoders. */
function settingUp(rows: Rows): readonly Section[] {
  if (rows.metrics.every((m) => m.setUp.frames === 0 && !m.alignmentS && !m.joinS)) return [];
  const told = rows.defined(declared(rows, "setUp", "alignmentS", "alignmentResidual", "joinS", "unjoined"));
  return [{ title: "Set-up: joins, handshakes, anchors and probes", rows: told }];
}

/** Whether shelf life limits the lifetime: actually, or only if idle listening were free. */
function atShelfLife({ lifeDays, lifeWithoutIdleListeningDays }: Metrics): string {
  if (lifeDays?.atShelfLife) return "yes";
  return lifeWithoutIdleListeningDays?.atShelfLife ? "only *" : "no";
}

function knownHow(life: Life | null): string {
  if (life === null) return NOT_AVAILABLE;
  return life.projected ? "projected" : "seen";
}

/** Cost of suppression: unsent anomalies, missed events, and age and error of the sinks' estimates. */
function silence(rows: Rows): Section {
  return { title: "Cost of suppression", rows: [...atTheSource(rows), ...rows.defined(atTheAudience(rows))] };
}

function atTheSource(rows: Rows): readonly Row[] {
  return [
    ...declared(rows, "anomalousWindows", "missedAnomalousWindows", "anomalousSamples", "missedAnomalousSamples"),
    ...rows.defined(declared(rows, "repeats")),
  ];
}

function atTheAudience(rows: Rows): readonly Row[] {
  const events = ["events", "missedEvents", "unheardEvents", "falseAlarms", "detectionDelayS", "staleAlarmS"] as const;
  const beliefs = ["aoiS", "aoiiS", "nrmse", "unknownShare", "changes", "unfollowedChanges", "changeLatencyS"] as const;
  const deaths = ["deathNoticeS", "unnoticedDeaths", "falseDeathNotices"] as const;
  return declared(rows, ...events, ...beliefs, ...deaths);
}

export interface Section {
  readonly title: string;
  readonly rows: readonly Row[];
}
