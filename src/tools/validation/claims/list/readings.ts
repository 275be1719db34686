/** The published filter, which compares each sample with the last one sent, on other forms of the benchmark's samples. */
import { cosineDistance } from "../../../../../models/base/cosine-distance.ts";
import { publishedSamples } from "../../../../../models/sensor/published-vibration.ts";
import { buildEmbeddingSpace } from "../../../../addons/text/encoders/measure-encoders.ts";
import { openEncoder } from "../../../../addons/text/neural/open-encoder.ts";
import type { Case } from "../claim.ts";
import { reckoned } from "../trials.ts";
import { SAMPLES, savedPercent } from "./published-hour.ts";

/** Between two samples, by their indices. */
type Distance = (a: number, b: number) => number;

interface Outcome {
  readonly savedPercent: number;
  /** An anomaly is a run of anomalous samples, and is missed if none of them is sent. */
  readonly missedPercent: number;
}

const { values, labels } = publishedSamples(SAMPLES);

function filter(distance: Distance, threshold: number, from = 0, to = SAMPLES): Outcome {
  const reported = new Set<number>();
  let last = from;
  let sent = 0;
  let anomalies = 0;
  for (let i = from; i < to; i++) {
    if (labels[i] === 1 && (i === from || labels[i - 1] === 0)) anomalies++;
    if (i > from && distance(last, i) <= threshold) continue;
    last = i;
    sent++;
    if (labels[i] === 1) reported.add(anomalies);
  }
  return { savedPercent: savedPercent(sent, to - from), missedPercent: savedPercent(reported.size, anomalies) };
}

/** Filters the second half with the first of 35 thresholds, `step` apart, that saves most of the first half without a miss. */
function filterHeldOut(distance: Distance, step: number): Outcome {
  const [{ threshold }] = Array.from({ length: 35 }, (_, i) => i * step)
    .map((threshold) => ({ threshold, ...filter(distance, threshold, 0, SAMPLES / 2) }))
    .sort((a, b) => a.missedPercent - b.missedPercent || b.savedPercent - a.savedPercent);
  return filter(distance, threshold, SAMPLES / 2);
}

async function sentenceDistance(): Promise<Distance> {
  const texts = Array.from(values, (value) => `Vibration ${value.toFixed(1)} Hz`);
  const { vectors } = await buildEmbeddingSpace(await openEncoder("minilm"), [...new Set(texts)]);
  return (a, b) => cosineDistance(vectors.get(texts[a])!, vectors.get(texts[b])!);
}

/** One figure for exact repeats, MiniLM as published, MiniLM tuned, and a deadband. The second alone tests the claim. */
export function readingCases(figure: keyof Outcome): readonly Case[] {
  const caseOf = (when: string, run: () => Outcome | Promise<Outcome>, isBeside = true): Case => ({
    when,
    by: "simulation",
    isBeside,
    find: async () => reckoned((await run())[figure]),
  });
  return [
    caseOf("exact repeats of the benchmark's two sentences are dropped, without a model", () =>
      filter((a, b) => Math.abs(labels[a] - labels[b]), 0),
    ),
    caseOf(
      "MiniLM reads sentences such as “Vibration 50.2 Hz”, with θ = 0.35",
      async () => filter(await sentenceDistance(), 0.35),
      false,
    ),
    caseOf("MiniLM's θ is fitted to the first half of those sentences, and judged on the second", async () =>
      filterHeldOut(await sentenceDistance(), 0.01),
    ),
    caseOf("a deadband is fitted to the first half of the readings, and judged on the second", () =>
      filterHeldOut((a, b) => Math.abs(values[a] - values[b]), 1),
    ),
  ];
}
