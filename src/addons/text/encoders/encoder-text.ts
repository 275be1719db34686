/** Presents an encoder evaluation. */

import { count, formatShare, formatShareFigure } from "../../../../models/base/number-format.ts";
import { capital } from "../../../../models/base/text-format.ts";
import { type Answer, createAnswer, simpleTable, type Table, textColumn } from "../../../../reports/answer/answer.ts";
import type { Interval } from "../../../run/statistics/confidence-sequence.ts";
import { PUBLISHED_THRESHOLD } from "../threshold-check.ts";
import type { AlignmentResult, EncoderResult, EncodersResult, ObserverResult } from "./encoder-results.ts";

/** "0.69 (0.66–0.72)". */
function formatCorrelationWithInterval(value: number, { low, high }: Interval): string {
  return `${formatCorrelation(value)} (${formatCorrelation(low)}–${formatCorrelation(high)})`;
}

/** "0.69". */
function formatCorrelation(value: number): string {
  return (Object.is(Math.round(value * 100), -0) ? 0 : value).toFixed(2).replace("-", "−");
}

/** The encoders' error rates, the best of them, and the results of alignment and eavesdropping. */
export function encodersAnswer({ encoders, mayMiss, pairs, alignments, observers = [] }: EncodersResult): Answer {
  const [best, ...others] = encoders.toSorted(byRank);
  const { repeatsSent, repeatsSentInterval, threshold } = best.wanted;
  const ties = others.filter(({ wanted }) => wanted.repeatsSentInterval.low <= repeatsSentInterval.high);
  const conclusion =
    threshold < 0
      ? `A node that may miss ${formatShare(mayMiss)} of the changes in meaning has to send every text: no encoder separates these changes from paraphrases.`
      : `A node that may miss ${formatShare(mayMiss)} of the changes in meaning still sends ${formatShare(repeatsSent)} of the paraphrases, with ${best.name} and the threshold θ = ${threshold}.`;
  const sections = [
    {
      id: "published",
      title: "Published threshold",
      lines: publishedSentence(encoders.filter(({ packing }) => packing === "float32")),
    },
    {
      id: "alignment",
      title: "Alignment of embedding spaces",
      lines:
        alignments.length === 0
          ? []
          : [...alignments.map(alignmentSentence), describeAlignmentAlternatives(pairs.textBytes)],
    },
  ];
  const labels = `${capital(pairs.labelledBy ?? "")} wrote and labelled these pairs. To measure agreement with people, use human-rated pairs: --pairs FILE.`;
  return createAnswer({
    title: pairs.source,
    facts: [
      `${count(pairs.count)} pairs of texts`,
      `${count(pairs.different)} differ in meaning`,
      `${count(pairs.same)} mean the same`,
    ],
    tables: [encoderTable(encoders), ...(observers.length === 0 ? [] : [observerTable(observers)])],
    headline: [conclusion, ...(ties.length === 0 ? [] : [describeTies(ties.length, others.length)])],
    method: "In brackets: 95 % confidence intervals; for paraphrases, with the threshold fitted again.",
    sections: sections.filter(({ lines }) => lines.length > 0),
    warnings: pairs.labelledBy === null ? [] : [labels],
  });
}

/** States how many rows are statistically tied with the best. */
function describeTies(tieCount: number, others: number): string {
  if (tieCount === others) return "On these pairs, the intervals of all encoders and vector formats overlap.";
  return `Of the ${count(others)} other rows of the table, ${count(tieCount)} may be as good.`;
}

/** Fewest paraphrases sent first, then fewest bytes and operations. */
function byRank(a: EncoderResult, b: EncoderResult): number {
  const repeats = ({ wanted }: EncoderResult) => Math.round(wanted.repeatsSent * 100);
  return repeats(a) - repeats(b) || a.bytes - b.bytes || a.operations - b.operations;
}

function publishedSentence(encoders: readonly EncoderResult[]): readonly string[] {
  const clauses = encoders.flatMap(({ encoder, curve }) => {
    const at = curve.find(({ threshold }) => threshold === PUBLISHED_THRESHOLD);
    if (at === undefined) return [];
    return [
      `${encoder} misses ${formatShare(at.changesMissed)} of the changes and sends ${formatShare(at.repeatsSent)} of the paraphrases`,
    ];
  });
  if (clauses.length === 0) return [];
  return [`At θ = ${PUBLISHED_THRESHOLD}, the protocol's published threshold for sentences, ${clauses.join("; ")}.`];
}

/** Alignment is poor below this fraction of the within-encoder correlation. Our choice. */
const POOR_ALIGNMENT_RATIO = 0.5;

function alignmentSentence(result: AlignmentResult): string {
  const { from, to, correlation, correlationInterval, correlationWithin, recognised, texts } = result;
  const much = correlation < POOR_ALIGNMENT_RATIO * correlationWithin ? "little" : "much";
  return `Nodes with ${to} understand ${much} of the vectors of ${from}, after aligning both spaces on ${count(result.anchors)} texts: the correlation of similarity with the scores is ${formatCorrelationWithInterval(correlation, correlationInterval)}, against ${formatCorrelation(correlationWithin)} among themselves. They recognise ${formatShare(recognised)} of ${count(texts)} texts.`;
}

function describeAlignmentAlternatives(textBytes: number): string {
  return `The text itself takes ${count(textBytes)} bytes on average, needs no alignment, and is understood by all; if both sides share a list of texts, a two-byte index is enough.`;
}

/** "929", "147 M". */
function shortCount(value: number): string {
  return value < 1e6 ? count(value) : `${count(value / 1e6)} M`;
}

/** "41 % (36–47 %)". */
function formatShareWithInterval(share: number, { low, high }: Interval): string {
  return `${formatShare(share, 0)} (${formatShareFigure(low, 0)}–${formatShare(high, 0)})`;
}

function encoderTable(encoders: readonly EncoderResult[]): Table {
  return simpleTable(
    "encoders",
    ["encoder", textColumn("vector"), "bytes", "ops", "correlation", "θ", "missed", "paraphrases sent"],
    encoders.map(({ encoder, packing, bytes, operations, correlation, correlationInterval, wanted }) => [
      encoder,
      packing,
      count(bytes),
      shortCount(operations),
      formatCorrelationWithInterval(correlation, correlationInterval),
      String(wanted.threshold).replace("-", "−"),
      formatShareWithInterval(wanted.changesMissed, wanted.changesMissedInterval),
      formatShareWithInterval(wanted.repeatsSent, wanted.repeatsSentInterval),
    ]),
  );
}

/** One column per number of known texts. */
function observerTable(observers: readonly ObserverResult[]): Table {
  const { encoder, named } = observers[0];
  const notes = named
    .slice(0, 1)
    .map(
      ({ known, share, texts }) =>
        `A secret rotation hides little, since it preserves all angles: with ${encoder}, an observer who knows ${count(known)} texts identifies ${formatShare(share)} of ${count(texts)} other candidates. Hiding more leaves less for the cloud to compute with: see the correlation. On-device processing reveals nothing; over TLS only the cloud reads the texts.`,
    );
  return simpleTable(
    "observer",
    [
      "encoder",
      textColumn("part of the rotated vector sent"),
      ...named.map(({ known }) => `${count(known)} known`),
      "correlation",
    ],
    observers.map((observer) => [
      observer.encoder,
      observer.travels,
      ...observer.named.map(({ share, interval }) => formatShareWithInterval(share, interval)),
      formatCorrelation(observer.correlation),
    ]),
    { caption: "Texts that an observer identifies, by the number of known texts", notes },
  );
}
