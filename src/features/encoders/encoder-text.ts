/** Sentences, table columns and terminal summary of an encoder evaluation. */

import { count, wholePercent } from "../../../reports/number-format.ts";
import type { TableOptions, TextColumn } from "../../../reports/terminal-text.ts";
import { columnLines, resolveTerminal } from "../../../reports/terminal-text.ts";
import type { Interval } from "../../run/statistics/confidence-sequence.ts";
import { capital } from "../../views/protocols/metric-text.ts";
import type { AlignmentResult, EncoderResult, EncodersResult, ObserverResult } from "./encoder-results.ts";

/** The protocol authors' threshold for sentence vectors. */
const PUBLISHED_THRESHOLD = 0.35;

/** "36–47 %". */
function formatPercentInterval({ low, high }: Interval): string {
  return `${Math.round(low * 100)}–${wholePercent(high)}`;
}

/** "0.69 (0.66–0.72)". */
function formatCorrelationWithInterval(value: number, { low, high }: Interval): string {
  return `${formatCorrelation(value)} (${formatCorrelation(low)}–${formatCorrelation(high)})`;
}

/** "0.69". */
function formatCorrelation(value: number): string {
  return (Object.is(Math.round(value * 100), -0) ? 0 : value).toFixed(2).replace("-", "−");
}

/** Summarises the evaluation's text pairs in short phrases. */
export function describeTextPairs({ pairs }: EncodersResult): readonly string[] {
  return [
    `${count(pairs.count)} pairs of texts`,
    `${count(pairs.different)} differ in meaning`,
    `${count(pairs.same)} mean the same`,
    pairs.source,
  ];
}

/** Returns the headline and its supporting sentences. */
export function encoderConclusion(result: EncodersResult): { readonly headline: string; readonly sentences: string[] } {
  const { encoders, mayMiss, pairs, alignments } = result;
  const [best, ...others] = encoders.toSorted(byRank);
  const { repeatsSent, repeatsSentInterval, threshold } = best!.wanted;
  const alike = others.filter(({ wanted }) => wanted.repeatsSentInterval.low <= repeatsSentInterval.high);
  const headline =
    threshold < 0
      ? `A node that may miss ${wholePercent(mayMiss)} of the changes in meaning has to send every text: no encoder tells these changes from repeats.`
      : `A node that may miss ${wholePercent(mayMiss)} of the changes in meaning still sends ${wholePercent(repeatsSent)} of the repeats, with ${best!.name} and the threshold θ = ${threshold}.`;
  const ties = alike.length === 0 || others.length === 0 ? "" : ` ${describeTies(alike.length, others.length)}`;
  return {
    headline,
    sentences: [
      `Other pairs of this kind may give ${formatPercentInterval(repeatsSentInterval)}.${ties}`,
      ...publishedSentence(encoders.filter(({ packing }) => packing === "float32")),
      ...alignments.map(alignmentSentence),
      ...(alignments.length === 0 ? [] : [describeAlignmentAlternatives(pairs.textBytes)]),
      ...(pairs.labelledBy === null
        ? []
        : [
            `${capital(pairs.labelledBy)} wrote and labelled these pairs. For what people notice, give pairs that people have judged: --pairs FILE.`,
          ]),
    ],
  };
}

/** States how many rows are statistically tied with the best. */
function describeTies(alike: number, others: number): string {
  if (alike === others) return "By these pairs, no encoder and no form of vectors is certainly better than another.";
  return `Of the ${count(others)} other rows of the table, ${count(alike)} may be as good.`;
}

/** Fewest repeats sent first, then fewest bytes and operations. */
function byRank(a: EncoderResult, b: EncoderResult): number {
  const repeats = ({ wanted }: EncoderResult) => Math.round(wanted.repeatsSent * 100);
  return repeats(a) - repeats(b) || a.bytes - b.bytes || a.operations - b.operations;
}

function publishedSentence(encoders: readonly EncoderResult[]): readonly string[] {
  const found = encoders.flatMap(({ encoder, curve }) => {
    const at = curve.find(({ threshold }) => threshold === PUBLISHED_THRESHOLD);
    if (at === undefined) return [];
    return [
      `${encoder} misses ${wholePercent(at.changesMissed)} of the changes and sends ${wholePercent(at.repeatsSent)} of the repeats`,
    ];
  });
  return found.length === 0
    ? []
    : [`At θ = ${PUBLISHED_THRESHOLD}, which the protocol publishes for sentences, ${found.join("; ")}.`];
}

/** Alignment is poor below this fraction of the within-encoder correlation. Our choice. */
const POOR_ALIGNMENT_RATIO = 0.5;

function alignmentSentence(one: AlignmentResult): string {
  const { from, to, correlation, correlationInterval, correlationWithin, recognised, texts } = one;
  const much = correlation < POOR_ALIGNMENT_RATIO * correlationWithin ? "little" : "much";
  return `Nodes with ${to} understand ${much} of the vectors of ${from}, after aligning both spaces by ${count(one.anchors)} texts: likeness follows the scores with a correlation of ${formatCorrelationWithInterval(correlation, correlationInterval)}, and of ${formatCorrelation(correlationWithin)} among themselves. Of ${count(texts)} texts they recognise ${wholePercent(recognised)}.`;
}

function describeAlignmentAlternatives(textBytes: number): string {
  return `The text itself takes ${count(textBytes)} bytes on average, needs no alignment, and is understood by all; of a list that both sides have agreed on, a number of two bytes is enough.`;
}

/** "929", "147 M". */
function shortCount(value: number): string {
  return value < 1e6 ? count(value) : `${count(value / 1e6)} M`;
}

/** Returns the columns of the eavesdropper table, one per number of known texts. */
export function observerColumns(observers: readonly ObserverResult[]): readonly TextColumn<ObserverResult>[] {
  const known = observers[0]?.named.map((one) => one.known) ?? [];
  return [
    { title: "encoder", isText: true, cell: ({ encoder }) => encoder },
    { title: "of the turned vector travels", isText: true, cell: ({ travels }) => travels },
    ...known.map((texts, i) => ({
      title: `named by ${count(texts)}`,
      cell: ({ named }: ObserverResult) =>
        `${wholePercent(named[i]!.share)} (${formatPercentInterval(named[i]!.interval)})`,
    })),
    { title: "correlation", cell: ({ correlation }) => formatCorrelation(correlation) },
  ];
}

/** Summarises the eavesdropper table. */
export function observerSentences(observers: readonly ObserverResult[]): readonly string[] {
  const [first] = observers;
  const most = first?.named.at(-1);
  if (first === undefined || most === undefined) return [];
  return [
    `A device that turns its vectors by a secret rotation hides little: with ${first.encoder}, an observer who knows ${count(first.named[0]!.known)} texts names ${wholePercent(first.named[0]!.share)} of ${count(first.named[0]!.texts)} others that he can think of, since a rotation keeps all angles. What hides more leaves less for the cloud to compute with: see the correlation. With everything on the device nothing can be read; over TLS the cloud reads everything, and nobody else anything.`,
  ];
}

export const ENCODER_COLUMNS: readonly TextColumn<EncoderResult>[] = [
  { title: "encoder", isText: true, cell: ({ encoder }) => encoder },
  { title: "vector", isText: true, cell: ({ packing }) => packing },
  { title: "bytes", cell: ({ bytes }) => count(bytes) },
  { title: "operations", cell: ({ operations }) => shortCount(operations) },
  {
    title: "correlation",
    cell: ({ correlation, correlationInterval }) => formatCorrelationWithInterval(correlation, correlationInterval),
  },
  { title: "θ", cell: ({ wanted }) => String(wanted.threshold).replace("-", "−") },
  {
    title: "missed",
    cell: ({ wanted }) =>
      `${wholePercent(wanted.changesMissed)} (${formatPercentInterval(wanted.changesMissedInterval)})`,
  },
  {
    title: "repeats sent",
    cell: ({ wanted }) => `${wholePercent(wanted.repeatsSent)} (${formatPercentInterval(wanted.repeatsSentInterval)})`,
  },
];

/** Renders the encoder evaluation for terminals, with a final newline. */
export function renderEncoderSummary(result: EncodersResult, options?: TableOptions): string {
  const { style, prose } = resolveTerminal(options);
  const { headline, sentences } = encoderConclusion(result);
  const { observers = [] } = result;
  const lines = [
    ...prose(describeTextPairs(result).join(" · ")),
    "",
    ...prose(headline).map(style.bold),
    ...sentences.flatMap(prose),
    "",
    ...columnLines(ENCODER_COLUMNS, result.encoders, style.bold),
    ...(observers.length === 0
      ? []
      : [
          "",
          ...observerSentences(observers).flatMap(prose),
          "",
          ...columnLines(observerColumns(observers), observers, style.bold),
        ]),
  ];
  return `${lines.join("\n")}\n`;
}
