/** Summarises the sweeps of filters on texts. The parts of a log, or its invented orders, are the units of the intervals. */
import { meanOf, sumOf } from "../../../../models/base/sums.ts";
import { type HitCount, wilsonInterval } from "../../../run/statistics/wilson-interval.ts";
import { ratioEstimate, valuesBySeed } from "../../../study/estimate.ts";
import { type Arm, parametersKey, parametersOf } from "../../../study/study.ts";
import { toValue, type Value } from "../contest.ts";
import { type FilterRun, totalOf } from "./held-out.ts";

/** The protocols of message-log.yaml that have an encoder. */
export const ENCODERS = ["letters", "distilled", "ternary", "minilm"] as const;
export const FILTERS = ["masked", ...ENCODERS] as const;

export interface FilterResult extends FilterRun {
  readonly missedShare: Value;
  /** These two are divided by the baseline's. */
  readonly sentRatio: Value;
  readonly energyRatio: Value;
}

export type ByFilter<T> = { readonly [filter: string]: T };

/** The results on each radio. */
export interface FilterComparison {
  readonly ieee802154: ByFilter<FilterResult>;
  readonly lora: ByFilter<FilterResult>;
}

export const mapFilters = <T>(filters: readonly string[], resultOf: (filter: string) => T): ByFilter<T> =>
  Object.fromEntries(filters.map((filter) => [filter, resultOf(filter)]));

export const isOnLora = (arm: Arm): boolean => parametersOf(arm)["nodes.board"] === "rak4631";

function toRun(arm: Arm): FilterRun {
  const mean = (metric: string) => meanOf(valuesBySeed(arm, metric).map((value) => value ?? Number.NaN));
  return {
    setting: String(parametersOf(arm)[`protocols.${arm.protocol}.threshold`] ?? arm.protocol),
    texts: mean("samples"),
    sent: mean("transmissions"),
    delivered: mean("deliveries"),
    alarms: mean("events"),
    missed: mean("missedEvents"),
    energyJ: mean("energyJ"),
  };
}

/** The runs of the protocols whose names begin with `prefix`, for each part of the log. */
export function runsByPart(arms: readonly Arm[], prefix: string): readonly (readonly FilterRun[])[] {
  const own = arms.filter(({ protocol }) => protocol.startsWith(prefix));
  const parts = Map.groupBy(own, ({ circumstances }) => parametersKey(circumstances));
  return Array.from(parts.values(), (part) => part.map(toRun));
}

/** The pooled share of several groups. */
export function pooledShare(groups: readonly HitCount[]): Value {
  return {
    mean: sumOf(groups.map(({ hits }) => hits)) / sumOf(groups.map(({ of }) => of)),
    ...wilsonInterval(groups)!,
  };
}

/**
 * Compares each filter that ran with a baseline, on each radio.
 * @param choose selects one run for each judged part
 */
export function compareFilters(
  arms: readonly Arm[],
  baseline: string,
  choose: (parts: readonly (readonly FilterRun[])[]) => readonly FilterRun[],
): FilterComparison {
  const filters = FILTERS.filter((filter) => arms.some(({ protocol }) => protocol === filter));
  const compare = (own: readonly Arm[]) =>
    mapFilters(filters, (filter): FilterResult => {
      const [runs, others] = [filter, baseline].map((name) => choose(runsByPart(own, name)));
      const ratioOf = (key: "sent" | "energyJ") =>
        toValue(
          ratioEstimate(
            runs.map((run) => run[key]),
            others.map((run) => run[key]),
            "student",
          ),
        );
      return {
        ...totalOf(runs),
        missedShare: pooledShare(runs.map(({ missed, alarms }) => ({ hits: missed, of: alarms }))),
        sentRatio: ratioOf("sent"),
        energyRatio: ratioOf("energyJ"),
      };
    });
  return { ieee802154: compare(arms.filter((arm) => !isOnLora(arm))), lora: compare(arms.filter(isOnLora)) };
}
