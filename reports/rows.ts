/** What a comparison shows: the rows, group by group, before anyone decides how to draw them. */
import type { MetricName } from "../src/experiment/metrics/catalogue.ts";
import type { Life, Metrics, RunResult } from "../src/experiment/result.ts";
import { declared } from "./declared-rows.ts";
import { count, NOT_AVAILABLE } from "./number.ts";
import { ENERGY, type Row, Rows, share } from "./row-maker.ts";

/** Protocols side by side. */
export interface Comparison {
  readonly protocols: readonly string[];
  /** Position of the protocol that ratios refer to. */
  readonly reference: number;
  readonly sections: readonly Section[];
}

/** Protocols that ratios refer to where they are present, the first of them first. */
const USUAL_REFERENCES = ["mqtt", "send-all"];

/** The comparison of all protocols of a result. */
export function compare(result: RunResult): Comparison {
  const protocols = Object.keys(result.protocols);
  const metrics = protocols.map((name) => result.protocols[name]!.metrics);
  const usual = USUAL_REFERENCES.map((name) => protocols.indexOf(name)).find((index) => index >= 0);
  const reference = usual ?? 0;
  const rows = new Rows(metrics, reference);
  /** A section for metrics that only some scenarios have; none where no protocol has any of them. */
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

/** What most readers look for. */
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

/** What the audience missed; where it cannot be told, what was never sent. */
function missedInShort(rows: Rows): readonly Row[] {
  const missed = rows.defined([rows.events("missed events", (m) => m.missedEvents)]);
  return missed.length > 0 ? missed : [rows.events("windows without a message", (m) => m.missedAnomalousWindows)];
}

/** Facts that other rows tell already. */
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
      // Without time at the source, all latency is the network's.
      ...(rows.metrics.some((m) => (m.encodingLatencyS?.max ?? 0) > 0) ? declared(rows, ...LATENCY_PARTS) : []),
      // To one member, a message spreads as long as it takes.
      ...(members === 1 ? [] : declared(rows, "spreadS")),
      ...declared(rows, "hops"),
      ...rows.defined(declared(rows, "roundingError")),
    ],
  };
}

function energy(rows: Rows): Section {
  return {
    title: "Energy of battery-powered nodes",
    // Of sensors and other parts only where there are any.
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
      // A tenth of few nodes is the first of them.
      ...(nodes <= 10 ? lives.filter(({ label }) => !label.startsWith("10 %")) : lives),
      rows.text("seen or projected", (m) => knownHow(m.lifeDays)),
      ...(rows.metrics.some((m) => atShelfLife(m) !== "no") ? [rows.text("at shelf life", atShelfLife)] : []),
      ...declared(rows, "deaths"),
    ],
  };
}

/** Only where nodes have to join a network, or to come to understand each other, first. */
function settingUp(rows: Rows): readonly Section[] {
  if (rows.metrics.every((m) => m.setUp.frames === 0 && !m.alignmentS && !m.joinS)) return [];
  const told = rows.defined(declared(rows, "setUp", "alignmentS", "alignmentResidual", "joinS", "unjoined"));
  return [{ title: "Set-up: joins, handshakes, anchors and probes", rows: told }];
}

/** Whether a life ends with the battery's shelf life: with the charge that is drawn, or only were idle listening free. */
function atShelfLife({ lifeDays, lifeWithoutIdleListeningDays }: Metrics): string {
  if (lifeDays?.atShelfLife) return "yes";
  return lifeWithoutIdleListeningDays?.atShelfLife ? "only *" : "no";
}

function knownHow(life: Life | null): string {
  if (life === null) return NOT_AVAILABLE;
  return life.projected ? "projected" : "seen";
}

/** What was not sent, what was not noticed, and how old and how wrong beliefs were; rows that no protocol defines are left out. */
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

/** A part of a comparison. */
export interface Section {
  readonly title: string;
  readonly rows: readonly Row[];
}
