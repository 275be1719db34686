/** A study's own conclusion, in the form in which it is stored. It is what `resonance sweep` reports, and decides nothing itself. */
import assert from "node:assert/strict";
import {
  type Conclusion,
  concludeStudy,
  type DecisionEntry,
  type LimitStatus,
  toConclusion,
} from "../../study/conclusion/index.ts";
import { estimateMetric } from "../../study/estimate.ts";
import type { Parameters, Study } from "../../study/study.ts";
import type { Quantity } from "./contest.ts";

export interface LimitSummary {
  readonly text: string;
  readonly metric: string;
  readonly mean: number | null;
  readonly status: LimitStatus;
  /** Present if the limit is borderline, but its mean lies beyond it. */
  readonly isMeanBeyond?: true;
}

/** A protocol at its chosen settings. Its figures are from fresh seeds, if the sweep had a choice. `null` is not known. */
export interface EntrySummary {
  /** `counts` if it competes, `out` if it does not, and `doubt` if more seeds may change that. */
  readonly state: DecisionEntry["state"];
  /** By path, as `--set` takes them. */
  readonly settings: Parameters;
  readonly limits: readonly LimitSummary[];
  readonly objective: Quantity | null;
  /** Its objective divided by that of the first protocol, paired by seed. */
  readonly ratio: Quantity | null;
  /** The further metrics, by path. */
  readonly metrics: { readonly [path: string]: Quantity | null };
}

/** One combination of factors. */
export interface GroupSummary {
  readonly factors: Parameters;
  readonly outcome: Conclusion["groups"][number]["outcome"];
  /** The winner, or those that tie. */
  readonly leaders: readonly string[];
  /** By name, the best first. */
  readonly protocols: { readonly [name: string]: EntrySummary };
}

export interface ConclusionSummary {
  /** The path of the objective's metric. */
  readonly by: string | null;
  /** The number of seeds that confirmed the chosen settings; 0 if there was no choice. */
  readonly freshSeeds: number;
  /** The codes of the study's warnings. */
  readonly warnings: readonly string[];
  readonly groups: readonly GroupSummary[];
}

type Estimated = { readonly mean: number; readonly interval?: { readonly low: number; readonly high: number } | null };

const toQuantity = (value: Estimated | null | undefined): Quantity | null =>
  value ? { mean: value.mean, ...value.interval } : null;

/** The codes of a study's warnings, without its notes. */
export function listWarnings({ diagnostics = [] }: Study): readonly string[] {
  return [...new Set(diagnostics.flatMap(({ level, code }) => (level === "note" ? [] : code)))];
}

/**
 * Summarises the conclusion of a finished study, whether a grid or `tune` chose its settings.
 * @param metrics the paths of further metrics, such as "latencyS.p50"
 * @throws if the study is incomplete, compares the settings of one protocol, or has no value for a metric
 */
export function summariseConclusion(study: Study, metrics: readonly string[] = []): ConclusionSummary {
  const decision = concludeStudy(study);
  assert.ok(study.missing === undefined && !decision.isUnconfirmed, `${study.title}: the study is incomplete.`);
  assert.ok(!decision.rule.comparesSettings, `${study.title}: a single protocol needs limits under verdict.require.`);
  const conclusion = toConclusion(decision);
  const groups = conclusion.groups.map(({ factors, outcome, protocols }, group): GroupSummary => {
    const { entries, leaders } = decision.groups[group];
    const summaries = protocols.map(({ protocol, settings, limits, value, ratio }, rank) => {
      const { state, quoted, limits: checked } = entries[rank];
      const measure = (path: string) => toQuantity(estimateMetric(quoted, path, decision.rule.method));
      const summary: EntrySummary = {
        state,
        settings,
        limits: limits.map(({ text, metric, value, status }, i) => ({
          ...{ text, metric, mean: value?.mean ?? null, status },
          ...(status === "borderline" && checked[i]?.isMetByMean === false && { isMeanBeyond: true as const }),
        })),
        objective: toQuantity(value),
        ratio: toQuantity(ratio),
        metrics: Object.fromEntries(metrics.map((path) => [path, measure(path)])),
      };
      return [protocol, summary];
    });
    return {
      factors,
      outcome,
      leaders: leaders.map(({ arm }) => arm.protocol),
      protocols: Object.fromEntries(summaries),
    };
  });
  const all = groups.flatMap(({ protocols }) => Object.values(protocols));
  const unknown = metrics.find((path) => all.every((summary) => summary.metrics[path] === null));
  assert.equal(unknown, undefined, `${study.title}: no protocol has a value for ${unknown}.`);
  // A search has seeds of its own, so all those of a tuned study are fresh.
  const freshSeeds = (study.added?.seeds ?? (study.search && study.seeds) ?? []).length;
  return { by: conclusion.by, freshSeeds, warnings: listWarnings(study), groups };
}
