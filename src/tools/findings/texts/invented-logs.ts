/** Invents logs and pairs from texts that have topics but no times, and fits thresholds to them. */
import { deriveKey, type RngKey, uniform, uniformBelow } from "../../../../models/base/random.ts";
import { shuffleByKey } from "../../../addons/text/encoders/embedding-alignment.ts";
import { findTargetOperatingPoint } from "../../../addons/text/encoders/filter-error-rates.ts";
import { bisectFirst } from "../../../run/statistics/bisect.ts";
import type { HitCount } from "../../../run/statistics/wilson-interval.ts";

/** Texts on one topic: all of them, or the reports of one incident. */
export interface TextGroup {
  readonly topic: string;
  readonly texts: readonly string[];
}

/** The number of reports in an incident: always the mean, or drawn from a geometric distribution. */
export interface Lengths {
  readonly mean: number;
  readonly isFixed: boolean;
}

export type Distance = (a: string, b: string) => number;

/** Thresholds are multiples of 0.001. */
const STEPS = 1000;

const alternate = <T>(list: readonly T[]) => [0, 1].map((half) => list.filter((_, at) => at % 2 === half));

/** Divides the topics into two random halves. */
export const splitTopics = (topics: readonly TextGroup[], key: RngKey) => alternate(shuffleByKey(topics, key));

/** Cuts each topic's texts into incidents, and puts these in a random order. No text is used twice. */
export function inventIncidents(
  topics: readonly TextGroup[],
  { mean, isFixed }: Lengths,
  key: RngKey,
): readonly TextGroup[] {
  const incidents = topics.flatMap(({ topic, texts }) => {
    const cuts = deriveKey(key, `cuts of ${topic}`);
    const shuffled = shuffleByKey(texts, deriveKey(key, `texts of ${topic}`));
    const starts = [...texts.keys()].filter(
      (at) => at === 0 || (isFixed ? at % mean === 0 : uniform(cuts, at) < 1 / mean),
    );
    return starts.map((start, at) => ({ topic, texts: shuffled.slice(start, starts[at + 1]) }));
  });
  // The ground truth would count two successive incidents on one topic as one.
  return shuffleByKey(incidents, key).filter(({ topic }, at, all) => topic !== all[at - 1]?.topic);
}

/** The incidents of which the semantic filter sends no report. */
export function countMissed(incidents: readonly TextGroup[], distance: Distance, threshold: number): number {
  let lastSent: string | undefined;
  let missed = 0;
  for (const { texts } of incidents) {
    const before = lastSent;
    for (const text of texts) if (lastSent === undefined || distance(text, lastSent) > threshold) lastSent = text;
    if (lastSent === before) missed++;
  }
  return missed;
}

/** Bisects for the threshold beyond which the filter misses more than a share of the incidents. */
export function fitThreshold(incidents: readonly TextGroup[], distance: Distance, mayMiss: number): number {
  const missesMore = (step: number) => countMissed(incidents, distance, step / STEPS) > mayMiss * incidents.length;
  return (bisectFirst(0, STEPS, missesMore) - 1) / STEPS;
}

/** What a filter suppresses of the pairs that begin with one topic's texts. */
export interface PairCounts {
  readonly repeats: HitCount;
  readonly changes: HitCount;
}

/**
 * Pairs each text with another on its topic (a repeat), and with one on another topic of its half (a change). Each half of the topics is
 * judged at the threshold that loses the share `mayLose` of the other half's changes.
 */
export function judgePairs(
  topics: readonly TextGroup[],
  distance: Distance,
  mayLose: number,
  key: RngKey,
): readonly PairCounts[] {
  const halves = alternate(topics).map((half) =>
    half.map(({ topic, texts }) => {
      const own = deriveKey(key, topic);
      const draw = (list: readonly string[], ordinal: number) => list[uniformBelow(own, ordinal, list.length)];
      const foreign = half.flatMap((other) => (other.topic === topic ? [] : other.texts));
      return {
        same: texts.map((text, at) => distance(text, draw(texts.toSpliced(at, 1), 2 * at))),
        different: texts.map((text, at) => distance(text, draw(foreign, 2 * at + 1))),
      };
    }),
  );
  return halves.flatMap((half, at) => {
    const fitted = (kind: "same" | "different") =>
      halves[1 - at].flatMap((distances) => distances[kind]).sort((a, b) => a - b);
    const { threshold } = findTargetOperatingPoint(mayLose, { same: fitted("same"), different: fitted("different") });
    const count = (distances: readonly number[]) => ({
      hits: distances.filter((distance) => distance <= threshold).length,
      of: distances.length,
    });
    return half.map(({ same, different }) => ({ repeats: count(same), changes: count(different) }));
  });
}
