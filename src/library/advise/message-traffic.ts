/** Traffic of a text log under each filter, computed without simulation: messages, bytes and information lost. */
import { count, formatCoarseDuration } from "../../../reports/number.ts";
import { joinList } from "../../../reports/protocols/words.ts";
import type { TextTable } from "../../../sim/base/texts.ts";
import type { Readings, Series } from "./readings.ts";
import type { ThresholdTrial } from "./thresholds.ts";

type Log = Pick<Readings, "series" | "alarms" | "durationUs">;

/** What a filter sends of a log, assuming instant, lossless delivery. */
export interface FilteredLog {
  /** Indices of the texts sent. */
  readonly texts: readonly number[];
  /** Per alarm, whether it is reported. */
  readonly noticed: readonly boolean[];
  /** Longest time from the end of a reported alarm to the next message. */
  readonly staleUs: number;
}

/** A Resonance threshold evaluated on the log. */
export type TextTrial = ThresholdTrial & Pick<FilteredLog, "staleUs">;

/**
 * Applies a send filter to a log.
 * @param isSent whether to send a text, given the last one sent (`undefined` at first)
 */
export function filterLog(log: Log, isSent: (text: number, last: number | undefined) => boolean): FilteredLog {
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

/** Distinct values of a one-byte code. */
const CODES = 256;

/** Whether a fixed codebook works: one byte suffices, and the log's second half has no new text. Our choice. */
export function isCodable({ texts }: TextTable, series: readonly Series[]): boolean {
  if (texts.length > CODES) return false;
  const rows = series.flatMap(({ timesUs, values }) => Array.from(values, (text, i) => ({ text, us: timesUs[i]! })));
  const early = rows.sort((a, b) => a.us - b.us).slice(0, rows.length >> 1);
  return new Set(early.map(({ text }) => text)).size === texts.length;
}

interface Filter extends Pick<FilteredLog, "noticed" | "staleUs"> {
  readonly how: string;
  readonly messages: number;
  /** Bytes of text; `undefined` if vectors are sent. */
  readonly bytes?: number;
}

/**
 * Describes the traffic left by each filter and what it loses.
 * @param resonance the threshold to compare; `undefined` if no events are defined, so nothing may be filtered
 */
export function trafficLines(texts: TextTable, log: Log, resonance: TextTrial | undefined): readonly string[] {
  const utf8 = new TextEncoder();
  const lengths = texts.texts.map((text) => utf8.encode(text).length);
  const applyFilter = (how: string, isSent: Parameters<typeof filterLog>[1]): Filter => {
    const sent = filterLog(log, isSent);
    const bytes = sent.texts.reduce((sum, text) => sum + lengths[text]!, 0);
    return { ...sent, how, messages: sent.texts.length, bytes };
  };
  const all = applyFilter("", () => true);
  const isCoded = texts.texts.length > 1 && isCodable(texts, log.series);
  const codes = isCoded ? [`A code for each of the ${count(texts.texts.length)} texts takes 1 byte a message.`] : [];
  const whole = `${count(all.messages)} messages (${count(all.bytes!)} bytes of text)`;
  if (resonance === undefined) return [`The log has ${whole}.`, ...codes];
  const { urgent } = texts;
  const ways: readonly Filter[] = [
    applyFilter("without repetitions", (text, last) => text !== last),
    ...(urgent === undefined ? [] : [applyFilter("by priority", (text) => urgent.has(text))]),
    { ...resonance, how: `with Resonance at ${resonance.change}`, messages: resonance.reports },
  ];
  const left = ways.map(({ how, messages, bytes }) => {
    return `${count(messages)} ${how}${bytes === undefined ? "" : ` (${count(bytes)} bytes)`}`;
  });
  return [`Of the log’s ${whole}, ${joinList(left)} are left to send.`, ...lossLines(ways, all), ...codes];
}

/** Describes what filtering loses, if anything. */
function lossLines(ways: readonly Filter[], all: Filter): readonly string[] {
  const prices = ways.flatMap(({ how, noticed, staleUs }) => {
    const missed = noticed.filter((isNoticed) => !isNoticed).length;
    // Even unfiltered, an alarm's end is only seen with the next log entry.
    const late =
      staleUs > all.staleUs ? [`an alarm stays raised for up to ${formatCoarseDuration(staleUs / 1e6)} after its end`] : [];
    const lost =
      missed === 0 ? [] : [`${count(missed)} of ${count(noticed.length)} alarms ${missed === 1 ? "is" : "are"} missed`];
    const price = [...lost, ...late];
    return price.length === 0 ? [] : [`${how}, ${joinList(price)}`];
  });
  return prices.length === 0 ? [] : [`That has its price: ${prices.join("; ")}.`];
}
