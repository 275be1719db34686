/** Column definitions for the protocol tables on HTML pages. */
import type { Measures } from "../../src/experiment/sweep/study.ts";
import { isWriter } from "../../src/verdict/contest.ts";
import { typicalOf } from "../../src/verdict/spread.ts";
import { duration } from "../number.ts";
import type { ColumnOf } from "../text.ts";
import { bytesWords, type Gauge, short } from "./gauge.ts";
import type { Summary } from "./summary.ts";
import { answeredWords, costWords, missedWords, shareWords } from "./words.ts";

export type TableColumn = ColumnOf<Summary>;

const NOT_KNOWN = "not known";

/**
 * The primary metric and missed alarms; for language models, token rate, latency and energy.
 * @param missedIn formats the missed alarms
 */
export function decidingColumns(gauge: Gauge, missedIn = missedWords): readonly TableColumn[] {
  if (gauge.kind === "speed") return WRITING;
  return [
    { title: gauge.name, cell: (one) => costWords(one, gauge) },
    gauge.events === "questions"
      ? { title: "answered rightly", cell: ({ missed }) => answeredWords(missed) }
      : { title: "alarms missed", cell: (one) => missedIn(one.missed) },
  ];
}

const secondsWords = (seconds: number) => `${short(seconds)} s`;

const WRITING: readonly TableColumn[] = [
  columnOf("tokens a second", ({ tokensPerS }) => tokensPerS, short),
  columnOf("first token", ({ firstTokenS }) => firstTokenS?.p50, secondsWords),
  columnOf("whole answer", ({ answerS }) => answerS, secondsWords),
  columnOf("joules a token", ({ answerTokenJ }) => answerTokenJ, short),
];

/** A column with a metric's median over the seeds. */
export function columnOf(
  title: string,
  metric: (world: Measures) => number | null | undefined,
  show: (value: number) => string,
  otherwise = "none",
): TableColumn {
  return {
    title,
    cell: ({ arm }) => {
      const found = typicalOf(arm, metric);
      return found === undefined ? otherwise : show(found);
    },
  };
}

/** The tuned parameters; omitted if the row labels show them, or for language models without any. */
export function settingsColumns(rows: readonly Summary[]): readonly TableColumn[] {
  if (rows.some(({ label, settings }) => label === settings)) return [];
  if (rows.every(({ arm, settings }) => settings === "" && isWriter(arm))) return [];
  return [{ title: "settings", isText: true, cell: ({ settings }) => (settings === "" ? "as given" : settings) }];
}

/** Secondary costs: bytes sent, and energy if lifetime is the primary metric. */
export function needColumns({ kind }: Gauge): readonly TableColumn[] {
  return kind === "bytes" || kind === "speed" ? [] : kind === "life" ? [ENERGY, BYTES] : [BYTES];
}

const ENERGY: TableColumn = {
  title: "energy",
  cell: ({ energyJ }) => (energyJ === undefined ? NOT_KNOWN : `${short(energyJ.median)} J`),
};
const BYTES: TableColumn = {
  title: "bytes sent",
  cell: ({ bytes }) => (bytes === undefined ? NOT_KNOWN : bytesWords(bytes.median)),
};

/** The delay column, for protocols that answer questions. */
export function answerColumns(gauge: Gauge, rows: readonly Summary[]): readonly TableColumn[] {
  return gauge.events === "questions" ? delayColumns(rows) : [];
}

/** The median detection delay in the first run, if any alarm was detected. */
export function delayColumns(rows: readonly Summary[]): readonly TableColumn[] {
  const delayS = ({ arm }: Summary) => arm.worlds.find((world) => world !== undefined)?.detectionDelayS?.p50;
  if (rows.every((one) => delayS(one) === undefined || isWriter(one.arm))) return [];
  return [{ title: "detection delay", cell: (one) => delayWords(delayS(one)) }];
}

/** Protocols that run only on LoRa, where all nodes share a slow channel. */
const ON_LORA = new Set(["meshtastic", "meshcore", "lorawan"]);

/** PDR and channel load, if a LoRa protocol is among those compared. */
export function carryingColumns(rows: readonly Summary[]): readonly TableColumn[] {
  if (!rows.some(({ arm }) => ON_LORA.has(arm.kind))) return [];
  const isSent = ({ arm }: Summary) => arm.worlds.some((world) => (world?.expectedDeliveries ?? 0) > 0);
  return [
    // Pooled over all seeds, as in the conclusion.
    { title: "PDR", cell: (one) => (isSent(one) ? shareWords(one.delivered) : NOT_KNOWN) },
    columnOf("channel load", ({ channelLoad }) => channelLoad?.mean, shareWords, NOT_KNOWN),
  ];
}

/** "27 s". */
function delayWords(seconds: number | undefined): string {
  if (seconds === undefined) return NOT_KNOWN;
  return seconds < 1 ? "less than 1 s" : duration(Number(seconds.toPrecision(2)));
}
