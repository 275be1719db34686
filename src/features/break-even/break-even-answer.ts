/** The break-even study as an answer: the suppression required for each encoder and radio, and the costs behind it. */

import { count, duration, formatShareFigure } from "../../../models/base/number-format.ts";
import { capital, joinList } from "../../../models/base/text-format.ts";
import { type Answer, createAnswer, simpleTable, type Table, textColumn } from "../../../reports/answer/answer.ts";
import type { BreakEven, DecisionCost, EncoderCost, MessageCost } from "./break-even-result.ts";

const BATCH_NOTE =
  "Samples batched for a decision could also be sent together, at a lower cost each; this saving is not counted.";

function processorText({ processor, board }: BreakEven): string {
  return processor === "cpu" ? `the board’s processor (${board})` : processor;
}

/** The result for the scenario's processor. */
export function breakEvenAnswer(study: BreakEven): Answer {
  const { encoders, messages, everyS, batch } = study;
  const rows = encoders.map((encoder): [string, ...(string | null)[]] => {
    const decisionJ = scenarioDecision(encoder, study).energyJ[0];
    if (decisionJ === null) return [encoder.name, "too slow", ...messages.map(() => null)];
    return [
      encoder.name,
      energyText(decisionJ),
      ...messages.map((message) => shareText(requiredSuppression(decisionJ, message))),
    ];
  });
  const table = simpleTable(
    "suppression",
    ["", "per sample", ...messages.map(({ name }) => name)],
    [["energy per message", "", ...messages.map(({ energyJ }) => rangeText(energyJ))], ...rows],
    {
      caption: "Share of messages that a filter must suppress to save energy",
      notes: [...weightNotes(study), ...(batch === 1 ? [] : [BATCH_NOTE])],
    },
  );
  return createAnswer({
    title: study.scenario,
    facts: [
      `encoding on ${processorText(study)}`,
      `a sample every ${duration(everyS[0])}${batch === 1 ? "" : `, ${batch} decided at once`}`,
    ],
    tables: [table],
    sections: [{ id: "conclusion", title: "Conclusion", lines: formatBreakEvenFindings(study) }],
  });
}

/** Names the networks' weight formats, and those that the scenario's accelerator leaves to the board. */
function weightNotes({ encoders, processor, board }: BreakEven): string[] {
  const networks = encoders.filter(({ weights }) => weights !== null);
  if (networks.length === 0) return [];
  const formats = [...Map.groupBy(networks, ({ weights }) => weights)].map(
    ([weights, some]) => `${weights} for ${joinList(some.map(({ name }) => name))}`,
  );
  const isUnfit = networks.some(({ decisions }) =>
    decisions.some((decision) => decision.processor === processor && decision.isUnfit),
  );
  const fallback = `${processor} runs only ternary weights, so the board’s processor (${board}) runs the others.`;
  return [`The weights are costed as ${formats.join("; ")}.`, ...(isUnfit ? [fallback] : [])];
}

/** The costs of decisions on all processors, of messages, and of encoders. */
export function costTables({ encoders, messages, everyS, board }: BreakEven): readonly Table[] {
  const periods = `${duration(Math.min(...everyS))} to ${duration(Math.max(...everyS))}`;
  return [
    simpleTable(
      "decisions",
      ["Processor", ...encoders.map(({ name }) => name)],
      encoders[0].decisions.map(({ processor, power, isHypothetical }, i) => [
        `${processor === "cpu" ? board : processor} (${isHypothetical ? "hypothetical" : power})`,
        ...encoders.map(({ decisions }) => energiesText(decisions[i])),
      ]),
      {
        caption: `Energy per decision, with a sample every ${periods}`,
        notes: ["* Too slow for the shortest sampling periods, which are left out."],
      },
    ),
    simpleTable(
      "prices",
      ["Radio", "Energy", textColumn("Source")],
      messages.map(({ name, energyJ, source }) => [name, rangeText(energyJ), source]),
      { caption: "Energy per message" },
    ),
    simpleTable(
      "work",
      ["Encoder", "Operations", "Bytes moved", "Model bytes", textColumn("Sample")],
      encoders.map(({ name, operations, bytes, modelBytes, about }) => [
        name,
        ...[operations, bytes, modelBytes].map((value) => ({ value })),
        about,
      ]),
      { caption: "Work per sample" },
    ),
  ];
}

/** Energy range over all sampling intervals, with an asterisk if the processor is too slow for some. */
function energiesText({ energyJ, isUnfit }: DecisionCost): string {
  if (isUnfit) return "cannot run it";
  const energies = energyJ.filter((processorJ) => processorJ !== null);
  if (energies.length === 0) return "too slow";
  const text = rangeText([Math.min(...energies), Math.max(...energies)]);
  return energies.length < energyJ.length ? `${text}*` : text;
}

const PREFIXES = [
  [1, "J"],
  [1e-3, "mJ"],
  [1e-6, "µJ"],
  [1e-9, "nJ"],
] as const;

/** Formats an energy with two significant digits: 0.31 mJ, 62 mJ, 1,100 J. */
export function energyText(energyJ: number): string {
  const [size, unit] = PREFIXES.find(([scale]) => energyJ >= scale) ?? PREFIXES.at(-1)!;
  return `${twoDigits(energyJ / size)} ${unit}`;
}

/** Formats an energy range, with a shared unit once: 21–60 mJ. */
export function rangeText([min, max]: readonly [number, number]): string {
  const from = energyText(min);
  const to = energyText(max);
  if (from === to) return to;
  const [low, unit] = from.split(" ");
  const [high, other] = to.split(" ");
  return unit === other ? `${low}–${high} ${unit}` : `${from}–${to}`;
}

/** Formats the required suppression: “12 %”, “12–24 %”, “from 60 %” if only expensive messages break even, or “never”. */
export function shareText([min, max]: readonly [number, number]): string {
  if (min > 1) return "never";
  if (max < 0.01) return "< 1 %";
  const [from, to] = [min, Math.min(max, 1)].map((share) => formatShareFigure(Math.max(0.01, share), 0));
  if (max > 1) return `from ${from} %`;
  return from === to ? `${from} %` : `${from}–${to} %`;
}

function twoDigits(value: number): string {
  const rounded = Number(value.toPrecision(2));
  return rounded >= 1000 ? count(rounded) : String(rounded);
}

/**
 * A radio is named only if the conclusion survives this factor in decision energy, the spread between network architectures on one
 * processor (MLPerf Tiny).
 */
const MARGIN = 1.5;

/** Describes each encoder's break-even energy and the radios on which it pays off. Encoders with the same conclusion share a sentence. */
export function formatBreakEvenFindings(study: BreakEven): readonly string[] {
  const byFinding = Map.groupBy(study.encoders, (encoder) =>
    formatEncoderFinding(scenarioDecision(encoder, study), study),
  );
  return [...byFinding].map(([words, encoders]) => `${capital(joinList(encoders.map(({ name }) => name)))}: ${words}`);
}

function formatEncoderFinding({ energyJ: [decisionJ], isUnfit }: DecisionCost, study: BreakEven): string {
  if (decisionJ === null)
    return `${processorText(isUnfit ? { ...study, processor: "cpu" } : study)} is too slow for that.`;
  const shares = study.messages.map((message) => ({
    radio: message.name,
    needed: requiredSuppression(decisionJ, message),
  }));
  const max = Math.max(...shares.map(({ needed }) => needed[1]));
  if (max * MARGIN <= SUPPRESSION_RATE.least)
    return `filtering saves energy on every radio once it suppresses ${Math.ceil(100 * max)} % of all messages.`;
  const half = shares.filter(({ needed }) => needed[1] * MARGIN <= SUPPRESSION_RATE.least).map(({ radio }) => radio);
  const never = shares.filter(({ needed }) => needed[0] > MARGIN).map(({ radio }) => radio);
  if (never.length === shares.length)
    return "filtering saves energy on no radio here, however many messages it suppresses.";
  const price = `filtering breaks even at ${energyText(decisionJ / SUPPRESSION_RATE.least)} per message if it suppresses half of all messages`;
  return [
    half.length === 0 ? `${price}, which no radio here clearly exceeds.` : `${price}, as on ${joinList(half)}.`,
    ...(never.length === 0 ? [] : [`On ${joinList(never)} it never breaks even.`]),
  ].join(" ");
}

/** The cost of a decision on the scenario's processor. */
function scenarioDecision({ decisions }: EncoderCost, { processor }: BreakEven): DecisionCost {
  return decisions.find((decision) => decision.processor === processor)!;
}

/** Assumed range of the fraction of messages suppressed. */
const SUPPRESSION_RATE = { least: 0.5, most: 0.99 } as const;

/** Returns the break-even message energy at 99 % and at 50 % suppression. */
export function breakEvenMessageJ(decisionJ: number): readonly [least: number, most: number] {
  return [decisionJ / SUPPRESSION_RATE.most, decisionJ / SUPPRESSION_RATE.least];
}

/**
 * The share of messages that must be suppressed to break even, for the most and the least expensive message of this kind. Above 1 it never
 * breaks even.
 */
export function requiredSuppression(
  decisionJ: number,
  { energyJ: [min, max] }: MessageCost,
): readonly [number, number] {
  return [decisionJ / max, decisionJ / min];
}
