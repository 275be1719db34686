/** What tables of protocols tell of each on pages. */
import type { Measures } from "../../src/experiment/sweep/study.ts";
import { isWriter } from "../../src/verdict/contest.ts";
import { typicalOf } from "../../src/verdict/spread.ts";
import { duration } from "../number.ts";
import type { ColumnOf } from "../text.ts";
import { bytesWords, type Gauge, short } from "./gauge.ts";
import type { Summary } from "./summary.ts";
import { answeredWords, costWords, missedWords, shareWords } from "./words.ts";

/** One quantity of every protocol. */
export type TableColumn = ColumnOf<Summary>;

const NOT_KNOWN = "not known";

/**
 * What decides: what the verdict compares, and missed alarms; of language models, how fast they write and what that takes.
 * @param missedIn says how many were missed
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

/** A metric in the typical world. */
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

/** What was chosen of the swept settings; left out where rows are called by them, and where language models have none. */
export function settingsColumns(rows: readonly Summary[]): readonly TableColumn[] {
  if (rows.some(({ label, settings }) => label === settings)) return [];
  if (rows.every(({ arm, settings }) => settings === "" && isWriter(arm))) return [];
  return [{ title: "settings", isText: true, cell: ({ settings }) => (settings === "" ? "as given" : settings) }];
}

/** What else it takes, beside what decides: energy where a radio draws it, and bytes. */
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

/** How late questions are answered. */
export function answerColumns(gauge: Gauge, rows: readonly Summary[]): readonly TableColumn[] {
  return gauge.events === "questions" ? delayColumns(rows) : [];
}

/** How late alarms are known, where any was noticed: the median, of the first world. */
export function delayColumns(rows: readonly Summary[]): readonly TableColumn[] {
  const delayS = ({ arm }: Summary) => arm.worlds.find((world) => world !== undefined)?.detectionDelayS?.p50;
  if (rows.every((one) => delayS(one) === undefined || isWriter(one.arm))) return [];
  return [{ title: "detection delay", cell: (one) => delayWords(delayS(one)) }];
}

/** What is run on LoRa only, where all nodes share a slow channel. */
const ON_LORA = new Set(["meshtastic", "meshcore", "lorawan"]);

/** Whether a LoRa network carries what is said, where one of its own protocols is among those compared. */
export function carryingColumns(rows: readonly Summary[]): readonly TableColumn[] {
  if (!rows.some(({ arm }) => ON_LORA.has(arm.kind))) return [];
  const isSent = ({ arm }: Summary) => arm.worlds.some((world) => (world?.expectedDeliveries ?? 0) > 0);
  return [
    // As the answer says it: of all worlds together.
    { title: "PDR", cell: (one) => (isSent(one) ? shareWords(one.delivered) : NOT_KNOWN) },
    columnOf("channel load", ({ channelLoad }) => channelLoad?.mean, shareWords, NOT_KNOWN),
  ];
}

/** "27 s". */
function delayWords(seconds: number | undefined): string {
  if (seconds === undefined) return NOT_KNOWN;
  return seconds < 1 ? "less than 1 s" : duration(Number(seconds.toPrecision(2)));
}
