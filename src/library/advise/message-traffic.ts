/** What sending a log's messages takes, by the log alone: how many are left to send, their bytes, and what that keeps from the gateway. */
import { count, roughly } from "../../../reports/number.ts";
import { listWords } from "../../../reports/protocols/words.ts";
import type { TextTable } from "../../../sim/base/texts.ts";
import type { Readings, Series } from "./readings.ts";
import type { Tried } from "./thresholds.ts";

type Log = Pick<Readings, "series" | "alarms" | "durationUs">;

/** What is sent of a log, were every message to arrive at once. */
export interface Sent {
  /** The texts, by their numbers. */
  readonly texts: readonly number[];
  /** Of each alarm, whether it is heard of. */
  readonly noticed: readonly boolean[];
  /** The longest time from the end of an alarm that is heard of to the next message, µs. */
  readonly staleUs: number;
}

/** A threshold of Resonance, tried on the log. */
export type TriedTexts = Tried & Pick<Sent, "staleUs">;

/** @param isSent whether a text goes after the last one that went; `undefined`: none did */
export function sendOn(log: Log, isSent: (text: number, last: number | undefined) => boolean): Sent {
  const texts: number[] = [];
  let staleUs = 0;
  const noticed = log.series.flatMap(({ timesUs, values }, node) => {
    let last: number | undefined;
    const sentUs = Array.from(values).flatMap((text, i) => {
      if (!isSent(text, last)) return [];
      last = text;
      texts.push(text);
      return [timesUs[i]!];
    });
    const own = log.alarms.filter(({ series }) => series === node);
    return own.map(({ startUs, endUs }, alarm) => {
      const isNoticed = sentUs.some((atUs) => atUs >= startUs && atUs < endUs);
      const nextUs = sentUs.find((atUs) => atUs >= endUs) ?? log.durationUs;
      const untilUs = Math.min(nextUs, own[alarm + 1]?.startUs ?? log.durationUs);
      if (isNoticed) staleUs = Math.max(staleUs, untilUs - endUs);
      return isNoticed;
    });
  });
  return { texts, noticed, staleUs };
}

/** A code of one byte tells so many texts apart. */
const CODES = 256;

/**
 * Whether nodes can know all texts beforehand, so that a code says which: one byte is enough, and the second half of the log brings
 * no new one. Own choice.
 */
export function hasCodes({ texts }: TextTable, series: readonly Series[]): boolean {
  if (texts.length > CODES) return false;
  const rows = series.flatMap(({ timesUs, values }) => Array.from(values, (text, i) => ({ text, us: timesUs[i]! })));
  const early = rows.sort((a, b) => a.us - b.us).slice(0, rows.length >> 1);
  return new Set(early.map(({ text }) => text)).size === texts.length;
}

/** One way to send less than everything. */
interface Way extends Pick<Sent, "noticed" | "staleUs"> {
  readonly how: string;
  readonly messages: number;
  /** Of texts; `undefined` where vectors travel. */
  readonly bytes?: number;
}

/**
 * What each way leaves to send, and what that costs, a sentence each.
 * @param resonance with the threshold that is compared; `undefined`: nobody knows what matters, so that nothing is to be left out
 */
export function trafficWords(texts: TextTable, log: Log, resonance: TriedTexts | undefined): readonly string[] {
  const utf8 = new TextEncoder();
  const lengths = texts.texts.map((text) => utf8.encode(text).length);
  const wayOf = (how: string, isSent: Parameters<typeof sendOn>[1]): Way => {
    const sent = sendOn(log, isSent);
    const bytes = sent.texts.reduce((sum, text) => sum + lengths[text]!, 0);
    return { ...sent, how, messages: sent.texts.length, bytes };
  };
  const all = wayOf("", () => true);
  const isCoded = texts.texts.length > 1 && hasCodes(texts, log.series);
  const codes = isCoded ? [`A code for each of the ${count(texts.texts.length)} texts takes 1 byte a message.`] : [];
  const whole = `${count(all.messages)} messages (${count(all.bytes!)} bytes of text)`;
  if (resonance === undefined) return [`The log has ${whole}.`, ...codes];
  const { urgent } = texts;
  const ways: readonly Way[] = [
    wayOf("without repetitions", (text, last) => text !== last),
    ...(urgent === undefined ? [] : [wayOf("by priority", (text) => urgent.has(text))]),
    { ...resonance, how: `with Resonance at ${resonance.change}`, messages: resonance.reports },
  ];
  const left = ways.map(({ how, messages, bytes }) => {
    return `${count(messages)} ${how}${bytes === undefined ? "" : ` (${count(bytes)} bytes)`}`;
  });
  return [`Of the log’s ${whole}, ${listWords(left)} are left to send.`, ...priceWords(ways, all), ...codes];
}

/** What is lost by leaving messages out; nothing where nothing is. */
function priceWords(ways: readonly Way[], all: Way): readonly string[] {
  const prices = ways.flatMap(({ how, noticed, staleUs }) => {
    const missed = noticed.filter((isNoticed) => !isNoticed).length;
    // Who sends everything learns of an end as late as the machine writes again.
    const late =
      staleUs > all.staleUs ? [`an alarm stays raised for up to ${roughly(staleUs / 1e6)} after its end`] : [];
    const lost =
      missed === 0 ? [] : [`${count(missed)} of ${count(noticed.length)} alarms ${missed === 1 ? "is" : "are"} missed`];
    const price = [...lost, ...late];
    return price.length === 0 ? [] : [`${how}, ${listWords(price)}`];
  });
  return prices.length === 0 ? [] : [`That has its price: ${prices.join("; ")}.`];
}
