/** Break-even thresholds and their wording: the message energy above which encoding a sample to decide on sending it saves energy. */
import type { BreakEven, MessagePrice, ThinkingEncoder } from "../../src/experiment/break-even/study.ts";
import { capital, listWords } from "../protocols/words.ts";
import { energyText, processorText } from "./words.ts";

/**
 * A radio is named only if the conclusion survives this factor in decision energy, the spread between network architectures on one
 * processor (MLPerf Tiny).
 */
const MARGIN = 1.5;

/** Describes each encoder's break-even energy and the radios on which it pays off. Encoders with the same conclusion share a sentence. */
export function findingOf(study: BreakEven): readonly string[] {
  const alike = Map.groupBy(study.encoders, (encoder) => wordsOn(ownDecisionJ(encoder, study), study));
  return [...alike].map(([words, encoders]) => `${capital(listWords(encoders.map(({ name }) => name)))}: ${words}`);
}

function wordsOn(decisionJ: number | null, study: BreakEven): string {
  if (decisionJ === null) return `${processorText(study)} is too slow for that.`;
  const shares = study.messages.map((message) => ({ radio: message.name, needed: shareNeeded(decisionJ, message) }));
  const most = Math.max(...shares.map(({ needed }) => needed[1]));
  if (most * MARGIN <= SILENCE.least)
    return `filtering saves energy on every radio once it suppresses ${Math.ceil(100 * most)} % of all messages.`;
  const half = shares.filter(({ needed }) => needed[1] * MARGIN <= SILENCE.least).map(({ radio }) => radio);
  const never = shares.filter(({ needed }) => needed[0] > MARGIN).map(({ radio }) => radio);
  if (never.length === shares.length)
    return "filtering saves energy on no radio here, however many messages it suppresses.";
  const price = `filtering breaks even at ${energyText(decisionJ / SILENCE.least)} per message if it suppresses half of all messages`;
  return [
    half.length === 0 ? `${price}, which no radio here clearly exceeds.` : `${price}, as on ${listWords(half)}.`,
    ...(never.length === 0 ? [] : [`On ${listWords(never)} it never breaks even.`]),
  ].join(" ");
}

/** Returns the energy per decision on the scenario's processor and sampling interval; `null` if it cannot keep up. */
export function ownDecisionJ({ decisions }: ThinkingEncoder, { processor }: BreakEven): number | null {
  return decisions.find((one) => one.processor === processor)!.energyJ[0]!;
}

/** Assumed range of the fraction of messages suppressed. */
const SILENCE = { least: 0.5, most: 0.99 } as const;

/** Returns the break-even message energy at 99 % and at 50 % suppression. */
export function payingPriceJ(decisionJ: number): readonly [least: number, most: number] {
  return [decisionJ / SILENCE.most, decisionJ / SILENCE.least];
}

/**
 * The share of its messages that a node must keep to itself for deciding to pay, for the dearest and the cheapest message of this
 * kind. Above 1 it never breaks even.
 */
export function shareNeeded(decisionJ: number, { energyJ: [least, most] }: MessagePrice): readonly [number, number] {
  return [decisionJ / most, decisionJ / least];
}
