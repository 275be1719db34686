/** Formats a radio comparison for the terminal and as JSON: conclusion, tables and caveats. */

import { count, duration, formatShare } from "../../../../../models/base/number-format.ts";
import { shellCommand } from "../../../../../models/base/shell-command.ts";
import { capital, joinList } from "../../../../../models/base/text-format.ts";
import {
  type Answer,
  createAnswer,
  simpleTable,
  type Table,
  textColumn,
} from "../../../../../reports/answer/answer.ts";
import { glossaryEntries } from "../../../../../reports/protocol-names.ts";
import { sweepAgain } from "../../../../features/sweep/sweep-again.ts";
import type { FreeSettings } from "../../../../scenario/description.ts";
import { compare, POLICIES } from "../../../../study/comparison-policies.ts";
import { LIFE_HORIZON_YEARS } from "../../../../study/conclusion/index.ts";
import { formatCostRange, formatMissedCi, worstCaseNote } from "../../../../views/protocols/metric-text.ts";
import { assumedLines, boardCaveats, boardName } from "../assumptions.ts";
import { namesNoAlarm } from "../question.ts";
import { thresholdText } from "../recommendation-text.ts";
import { selfDischargeNotes } from "../self-discharge.ts";
import type { ExcludedRadio, RadioRanking, Reversal } from "./comparison.ts";
import { isCapped } from "./lifetime.ts";
import { questionBoard, type RadioTrial } from "./trial.ts";

/** All radios compared on one log, best first. */
export type RadioComparison = ReturnType<typeof comparisonJson>;

/** @param program command prefix: "npx resonance" */
export function comparisonAnswer(ranking: RadioRanking, program: string): Answer {
  const { trials, leftOut, assumed } = ranking;
  const [first] = trials;
  const range = first && worstCaseNote([first.summary], first.recommendation.study.leavesOpen);
  const validation = first?.recommendation.study.validation;
  const glossary = trials.flatMap(({ summary, recommendation }) =>
    glossaryEntries([summary.named.kind], recommendation.study.radio),
  );
  const notes = [
    ...reversalLines(ranking),
    ...exclusionLines(leftOut),
    ...radioCaveats(ranking),
    ...trials.map(settingLine),
    ...new Set(glossary.map(({ name, meaning }) => `${name}: ${meaning}`)),
    ...relayLines(trials),
    ...priceLines(trials),
    ...basisLines(trials),
    ...(range === undefined ? [] : [`Lifetimes are ${range}.`]),
    ...assumedLines(assumed, "with flags"),
  ];
  return createAnswer({
    title: "Radios, best first",
    tables:
      first === undefined ? [] : [radioTable("radios", RESULTS, trials), radioTable("hardware", HARDWARE, trials)],
    headline: [radioHeadline(ranking)],
    sections: [{ id: "notes", title: "Notes", lines: notes }],
    next: first === undefined ? [] : nextCommands(first, program),
    // Radios differ in their errors, so the note names the one that it is about.
    validation: validation && `${first.technology.name}: ${validation.text}`,
  });
}

function nextCommands({ technology, scenario }: RadioTrial, program: string): Answer["next"] {
  const results = scenario.replace(/\.yaml$/u, "");
  return [
    { purpose: `For a report on ${technology.name}`, command: shellCommand(program, "report", results) },
    sweepAgain(program, results, scenario),
  ];
}

/** "Over ESP-NOW the network lifetime is 2.6 to 5.9 years, over Wi-Fi 57 to 107 days: take ESP-NOW." */
function radioHeadline({ trials, selected }: RadioRanking): string {
  if (trials.length === 0) return "There are no results: the time limit passed before any run finished.";
  const lifetimes = trials.map(({ technology, summary, recommendation }, index) => {
    const words = index === 0 ? "the network lifetime is " : "";
    return `over ${technology.name} ${words}${formatCostRange(summary, recommendation.metric)}`;
  });
  const failing = trials.filter(({ life }) => !life.meetsTarget).map(({ technology }) => technology.name);
  const caveat = failing.length === 0 ? "" : ` Too many alarms are missed over ${joinList(failing)}.`;
  if (selected.length === 0) return `${capital(lifetimes.join(", "))}.${caveat} No radio meets the reliability target.`;
  const [first, second] = trials as readonly [RadioTrial, RadioTrial | undefined];
  const isClose =
    selected.length === 1 &&
    second?.life.meetsTarget &&
    compare(second.life.years, first.life.years, POLICIES.radio) >= 0;
  const equal = `. Their lifetimes differ by at most ${formatShare(POLICIES.radio.margin)}, which is within the noise: choose by price and range`;
  const why = selected.length > 1 ? equal : isClose ? ", which lasts longest in poor conditions" : "";
  const names = selected.map(({ technology }) => technology.name);
  return `${capital(lifetimes.join(", "))}: take ${joinList(names, "or")}${why}.${caveat}`;
}

/** "Wi-Fi and ESP-NOW are left out: 4 of 8 nodes out of reach …", a sentence for each reason. */
export function exclusionLines(leftOut: readonly ExcludedRadio[]): readonly string[] {
  return [...Map.groupBy(leftOut, ({ reason }) => reason)].map(([reason, some]) => {
    const names = some.map(({ technology }) => technology.name);
    return `${joinList(names)} ${names.length === 1 ? "is" : "are"} left out: ${reason}.`;
  });
}

/** "LoRaWAN is better than IEEE 802.15.4 if nodes poll every 20 s." */
function reversalText({ words, radio, better }: Reversal): string {
  return `${better} is better ${radio === undefined || radio === better ? "" : `than ${radio} `}${words}.`;
}

function reversalLines({ trials, selected, reversals }: RadioRanking): readonly string[] {
  if (selected.length === 0 || trials.length < 2) return [];
  if (reversals.length > 0) return reversals.map(reversalText);
  // Skip variations of radios tied with the best, and those under which the best fails.
  const [first] = selected as readonly [RadioTrial];
  const relevant = trials.flatMap((trial) => {
    if (trial === first) return trial.variations.filter(({ life }) => life.meetsTarget);
    return selected.includes(trial) ? [] : trial.variations.filter(({ variation }) => !variation.isCommon);
  });
  const labels = new Set(relevant.map(({ variation }) => variation.name));
  const conditions = joinList([`in each of ${trials[0].lives.length} simulations`, ...labels]);
  return [`The choice of radio also holds ${conditions}.`];
}

function relayLines(trials: readonly RadioTrial[]): readonly string[] {
  return trials.flatMap(({ technology, question: { relays, nodes, power } }) => {
    if (relays === undefined || relays === 0) return [];
    const how = power.kind === "batteries" ? "on their batteries" : "which need mains power";
    return `Over ${technology.name} up to ${count(relays)} of ${count(nodes)} nodes have to relay for others, ${how}.`;
  });
}

/** Lists effects that make lifetimes far shorter than tabulated, one sentence each. */
function radioCaveats({ trials }: RadioRanking): readonly string[] {
  const worlds = trials.map(({ question }) => question.world);
  if (worlds.length === 0) return [];
  const lifetimes = trials.map(({ technology, life }) => ({ years: life.years, radio: technology.name }));
  return [...selfDischargeNotes(worlds[0].battery as FreeSettings, lifetimes), ...boardCaveats(worlds)];
}

/** Explains how the figures were obtained. */
function basisLines(trials: readonly RadioTrial[]): readonly string[] {
  if (trials.length === 0) return [];
  const minS = Math.min(...trials.map(({ recommendation }) => recommendation.study.durationS));
  const simulated = duration(minS < 36_000 ? Math.round(minS) : Math.floor(minS / 3600) * 3600);
  const cutNote = ` They are cut off at ${LIFE_HORIZON_YEARS} years; where several get there, the lower end decides.`;
  const cut = trials.some(({ life }) => isCapped(life.years)) ? cutNote : "";
  return [
    `Lifetimes are projected from at least ${simulated} of the log, with each radio’s best protocol, no faults and no other network on the air.${cut}`,
    ...alarmNotes(trials),
    "Range is computed for one link from the assumed path loss. The network was not simulated at that distance.",
  ];
}

/** Explains why the table counts fewer alarms than the log has. */
function alarmNotes(trials: readonly RadioTrial[]): readonly string[] {
  const { readings, holdoutFromUs } = trials[0].question;
  const all = readings.alarms.length;
  if (trials.every(({ summary }) => (summary.missed?.alarms ?? 0) >= all)) return [];
  const why =
    holdoutFromUs === undefined
      ? "the others lie outside the part that was simulated"
      : "its first half was used for tuning and is left out. Where a threshold missed too much of the second half, finer ones were tried";
  return [`The table counts only some of the log’s ${count(all)} alarms: ${why}.`];
}

function priceLines(trials: readonly RadioTrial[]): readonly string[] {
  const prices = new Set(trials.flatMap((trial) => Object.values(pricesOf(trial)).filter((price) => price !== null)));
  const sources = [...prices].map(({ product, source, year }) => `${product} (${source}, ${year})`);
  return sources.length === 0 ? [] : [`Example unit prices: ${sources.join(", ")}.`];
}

function formatPrice(price: Price | null): string {
  return price === null ? "not known" : `${Math.round(price.amount)} ${price.currency}`;
}

type RadioColumn = readonly [heading: string, cell: (trial: RadioTrial) => string];

const MISSED = "missed alarms";
const RESULTS: readonly RadioColumn[] = [
  ["protocol", ({ summary }) => summary.named.name],
  ["lifetime", ({ summary, recommendation }) => formatCostRange(summary, recommendation.metric)],
  [MISSED, ({ summary }) => formatMissedCi(summary.missed)],
  ["range", ({ reachM }) => (reachM < 1000 ? `${reachM} m` : `${reachM / 1000} km`)],
];
const HARDWARE: readonly RadioColumn[] = [
  ["board", ({ question }) => boardName(questionBoard(question))],
  ["price", (trial) => formatPrice(pricesOf(trial).board)],
  ["gateway", ({ technology }) => technology.gateway ?? "another such board"],
  ["price", (trial) => formatPrice(pricesOf(trial).gateway)],
];

function radioTable(id: string, all: readonly RadioColumn[], trials: readonly RadioTrial[]): Table {
  const columns = all.filter(([title]) => title !== MISSED || !trials.every(({ question }) => namesNoAlarm(question)));
  const rows = trials.map((trial) => [trial.technology.name, ...columns.map(([, cell]) => cell(trial))] as const);
  return simpleTable(id, ["radio", ...columns.map(([title]) => textColumn(title))], rows);
}

/** "Over ESP-NOW, nodes send changes above 1 °C and sleep deeply in between." */
function settingLine({ technology, summary, recommendation, question }: RadioTrial): string {
  const advice = recommendation.adviceFor(summary);
  return `Over ${technology.name}, nodes send ${thresholdText(advice, question)} and ${advice.radio}.`;
}

/** The comparison as plain data; `null` means unknown. */
export function comparisonJson(ranking: RadioRanking) {
  const { trials, selected, leftOut, reversals, assumed } = ranking;
  return {
    headline: radioHeadline(ranking),
    take: selected.map(({ technology }) => technology.name),
    radios: trials.map((trial) => {
      const { technology, question, summary, recommendation, life, reachM, scenario } = trial;
      const { delta = null, radio, further } = recommendation.adviceFor(summary);
      return {
        name: technology.name,
        radio: technology.radio,
        board: questionBoard(question),
        protocol: summary.arm.protocol,
        changesAbove: delta,
        settings: [radio, ...further],
        doesWork: life.meetsTarget,
        lifeYears: { typical: rounded(life.years), poorConditions: rounded(life.worstYears) },
        alarms:
          summary.missed === undefined ? null : { simulated: summary.missed.alarms, missedShare: summary.missed.share },
        validation: recommendation.study.validation,
        reachM,
        relays: question.relays ?? null,
        gateway: technology.gateway ?? "another such board",
        prices: pricesOf(trial),
        /** Its file in the output folder; `null` if nothing was saved. */
        scenario: scenario as string | null,
      };
    }),
    leftOut: leftOut.map(({ technology, reason }) => ({ name: technology.name, reason })),
    turns: reversals.map(reversalText),
    caveats: radioCaveats(ranking),
    assumed: assumed.map(([words]) => words) as readonly string[],
  };
}

/** Three digits already exceed the comparison's accuracy. */
function rounded(years: number): number {
  return Number(years.toPrecision(3));
}

type Price = Readonly<ReturnType<typeof price>>;

/** A published price, from a website or GitHub repository. Prices are never guessed or converted. */
function price(amount: number, currency: "USD" | "EUR", product: string, source: string, year: number) {
  return { amount, currency, product, source, year };
}

/** Keyed by board name. A bare chip is priced as a board designed for batteries. */
const BOARD_PRICES = new Map([
  ["esp32", price(11, "EUR", "FireBeetle 2 ESP32-E", "github.com/Torxgewinde/Firebeetle-2-ESP32-E", 2021)],
  ["nrf52840", price(9.9, "USD", "XIAO nRF52840", "github.com/ysoldak/fpvc-gadget", 2023)],
  ["rak4631", price(32, "USD", "RAK4631 starter kit 115093", "mesh.oppedahl.com", 2026)],
  ["ruuvitag", price(40, "USD", "RuuviTag", "github.com/wsturner88/signalk-marine-gauge", 2026)],
]);

/** For technologies whose gateway differs from their nodes. */
const GATEWAY_PRICES = new Map([
  ["LoRaWAN", price(69, "USD", "The Things Indoor Gateway", "github.com/TannerGilbert/LoRa-Introduction", 2020)],
]);

/** Unit prices; `null` if unknown. */
function pricesOf({ technology, question }: RadioTrial): { readonly [part in "board" | "gateway"]: Price | null } {
  const board = BOARD_PRICES.get(questionBoard(question)) ?? null;
  return { board, gateway: technology.gateway === undefined ? board : (GATEWAY_PRICES.get(technology.name) ?? null) };
}
