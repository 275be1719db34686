/** Formats the comparison of two runs as an answer or as JSON. */

import { US_PER_S } from "../../../models/base/units.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import { type Answer, createAnswer, listing } from "../../../reports/answer/answer.ts";
import { metricColumn } from "../../run/metrics/metric-columns.ts";
import { VERSION } from "../../run/version.ts";
import { type MetricDifference, relativeDifference } from "./compare-metrics.ts";
import type { FirstDifference, Pair, RunComparison } from "./compare-runs.ts";
import { type Observable, observableDocument } from "./observable.ts";
import { formatObservable } from "./observable-text.ts";

/** A protocol that no longer reproduces its stored digest. */
export interface DigestDrift {
  readonly run: string;
  readonly protocol: string;
  readonly stored: string;
  readonly found: string;
  /** The version that stored it. */
  readonly storedBy: string;
}

export interface DiffResult {
  readonly runs: Pair<string>;
  /** The versions that stored them; `null` for scenario files. */
  readonly storedBy: Pair<string | null>;
  /** Result-affecting changes since the older version. */
  readonly changes: readonly string[];
  readonly drifts: readonly DigestDrift[];
  /** Protocols present in only one run. */
  readonly only: Pair<readonly string[]>;
  readonly comparisons: readonly (RunComparison & { readonly protocol: string })[];
}

/** Maximum names shown per list. */
const SHOWN_NAMES = 10;

/** The comparison as a JSON document. */
export function diffDocument({ comparisons, ...diffed }: DiffResult, isSame: boolean): object {
  const toJson = (observable: Observable | undefined) =>
    observable === undefined ? null : { ...observableDocument(observable), words: formatObservable(observable) };
  const pairOf = (pair: Pair<readonly Observable[]>) => pair.map((events) => events.map(toJson));
  return {
    same: isSame,
    version: VERSION,
    ...diffed,
    comparisons: comparisons.map(({ first, ...comparison }) => ({
      ...comparison,
      first:
        first === undefined
          ? null
          : { ...first, here: first.here.map(toJson), next: pairOf(first.next), before: first.before.map(toJson) },
    })),
  };
}

/** The comparison as an answer, with a section for each protocol. */
export function diffAnswer(
  { runs, storedBy, changes, drifts, only, comparisons }: DiffResult,
  notes: readonly string[],
): Answer {
  const overview = [
    ...versionLines(runs, storedBy, changes),
    ...drifts.map(
      ({ run, protocol, stored, found, storedBy }) =>
        `${run} no longer gives its stored digest: ${protocol} had ${stored} (version ${storedBy}), and now has ${found} (${VERSION}).`,
    ),
    ...onlyLines(runs, only, "protocol"),
    `A is ${runs[0]}, B is ${runs[1]}.`,
    ...notes,
  ];
  const protocols = comparisons.map(({ protocol, digests, first, nodes, only, metrics }) => {
    const sameness = metrics?.length === 0 ? "identical" : "the same events";
    const lines =
      first === undefined
        ? [`${protocol}: ${sameness} (${formatDigests(digests)}).`]
        : [
            `${protocol}: differs (${formatDigests(digests)}), affecting ${formatNodes(nodes)}.`,
            ...differenceLines(first),
          ];
    return listing(protocol, "", [...onlyLines(["A", "B"], only, "node"), ...lines, ...metricLines(metrics)]);
  });
  return createAnswer({ sections: [listing("runs", "", overview), ...protocols] });
}

/** Notes runs stored by another version; both are re-run with this one. */
function versionLines(
  runs: Pair<string>,
  storedBy: Pair<string | null>,
  changes: readonly string[],
): readonly string[] {
  if (storedBy.every((version) => version === null || version === VERSION)) return [];
  return [
    `${writersText(runs, storedBy)} Both are run again by this version, ${VERSION}, and compared.`,
    ...(changes.length === 0 ? [] : ["What has changed since:", ...changes.map((sentence) => `- ${sentence}`)]),
    "",
  ];
}

function writersText(runs: Pair<string>, [a, b]: Pair<string | null>): string {
  if (a === null || b === null) return `${runs[a === null ? 1 : 0]} was written by resonance-sim ${a ?? b}.`;
  if (a === b) return `Both were written by resonance-sim ${a}.`;
  return `The versions differ: ${runs[0]} was written by resonance-sim ${a}, ${runs[1]} by ${b}.`;
}

function formatDigests([a, b]: Pair<string>): string {
  return a === b ? `digest ${a}` : `digests ${a} and ${b}`;
}

function formatNodes(nodes: readonly string[]): string {
  return nodes.length === 1 ? nodes[0] : `${nodes.length} nodes`;
}

function onlyLines(runs: Pair<string>, only: Pair<readonly string[]>, what: string): readonly string[] {
  return only.flatMap((names, i) => {
    if (names.length === 0) return [];
    return [`Only ${runs[i]} has the ${what}${names.length === 1 ? "" : "s"} ${shortList(names, SHOWN_NAMES)}.`];
  });
}

function differenceLines({ atUs, node, here, next, before }: FirstDifference): readonly string[] {
  const line = (mark: string, observable: Observable) =>
    `  ${mark}  ${timeText(observable.atUs)}  ${observable.node}  ${formatObservable(observable)}`;
  return [
    `The first difference is at ${timeText(atUs)}, at ${node}.`,
    ...before.map((observable) => line(" ", observable)),
    ...(["A", "B"] as const).map((mark, i) => {
      const observable = here[i];
      return observable === undefined ? `  ${mark}  ${node} has no further events` : line(mark, observable);
    }),
    ...next.flatMap((events, i) =>
      events.length === 0 ? [] : [`Then ${node} in ${"AB"[i]}:`, ...events.map((event) => line(" ", event))],
    ),
  ];
}

/** Lists the largest differences, one component of each metric. */
function metricLines(metrics: RunComparison["metrics"]): readonly string[] {
  if (metrics === null) return ["Metrics cover the whole run, and are not compared with --from."];
  if (metrics.length === 0) return [];
  // The halves of a run serve the check that it has settled.
  const isComplete = ({ metric, values }: MetricDifference) =>
    Number(!values.includes(null) && !metric.startsWith("halves."));
  const sorted = [...metrics].sort(
    (x, y) => isComplete(y) - isComplete(x) || relativeDifference(y) - relativeDifference(x),
  );
  const groups = sorted.map(({ metric }) => metric.split(".")[0]);
  const shown = sorted.filter((_, i) => groups.indexOf(groups[i]) === i).slice(0, SHOWN_NAMES);
  const width = Math.max(...shown.map(({ metric }) => metric.length));
  return [
    shown.length === metrics.length
      ? "Metrics that differ:"
      : `The largest of ${metrics.length} differences in metrics (--json lists all):`,
    ...shown.map((difference) => {
      const digits = Math.max(4, 2 - Math.floor(Math.log10(relativeDifference(difference))));
      const { unit = "", isFlag = false } = metricColumn(difference.metric) ?? {};
      const [a, b] = difference.values.map((value) =>
        value === null ? "none" : isFlag ? String(value === 1) : `${Number(value.toPrecision(digits))} ${unit}`.trim(),
      );
      return `  ${difference.metric.padEnd(width)}  A ${a.padEnd(12)}  B ${b}`;
    }),
  ];
}

function timeText(us: number): string {
  return `${(us / US_PER_S).toFixed(6)} s`;
}
