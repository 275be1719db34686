/** What a sweep shows and says of its axes. */
import { beforeAll, describe, expect, it } from "vitest";
import { toShortForm } from "../../../reports/answer/short-form.ts";
import { comparisonAnswer } from "../../../src/features/answer/index.ts";
import { chooseAnswerFigure } from "../../../src/features/plot/answer-figure.ts";
import { findIneligibleIds } from "../../../src/features/plot/index.ts";
import { sweepCurves } from "../../../src/features/plot/sweep-curves.ts";
import { sweep } from "../../../src/index.ts";
import { concludeStudy, statusOf } from "../../../src/study/conclusion/index.ts";
import { writeHeadline } from "../../../src/views/conclusion/headline.ts";
import { findEffects } from "../../../src/views/summary/effect-text.ts";
import { findIdleAxes } from "../../../src/views/summary/equal-rows.ts";
import { sweepOf } from "../../study/conclusion/made-sweep.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const SITE = {
  duration: "30 min",
  warmup: "1 min",
  nodes: { count: 2, placement: { kind: "grid", spacing: "10 m" } },
  channel: { environment: "ideal" },
  radio: { kind: "ieee802154", listening: "sleepy-leaf" },
  battery: "cr2032",
  sensor: {
    kind: "episodes",
    every: "2 s",
    baseline: 50,
    noise: 2,
    episode: { every: "5 min", lasts: "1 min", magnitude: [15, 30] },
  },
  encoder: { kind: "level-hdc", range: [20, 80] },
  protocols: { resonance: { threshold: 0.1 } },
  repeat: { seeds: 3 },
};
const studyOf = async (changes) => (await sweep({ ...SITE, ...changes }, { workers: 1 })).study;
const summaryOf = (study) => toShortForm(comparisonAnswer(study)).tables[0];

describe("a swept size of the encoder", () => {
  const sizes = { sweep: { "encoder.dimensions": [64, 256] } };
  const sizesIn = (study, protocol) =>
    summaryOf(study).groups[0].rows.flatMap(({ id, keys }) =>
      id === protocol ? keys.filter((key) => /^(64|256)$/u.test(key)) : [],
    );

  it("has its column, also where the protocol derives an encoder of its own", async () => {
    const study = await studyOf({
      ...sizes,
      sensor: { ...SITE.sensor, baseline: "50 Hz" },
      protocols: { resonance: { threshold: "6 Hz" } },
    });
    expect(sizesIn(study, "resonance")).toEqual(["64", "256"]);
  });

  it("is not stated of a protocol that has another size", async () => {
    const own = { kind: "resonance", threshold: 0.1, encoder: { dimensions: 100 } };
    const study = await studyOf({ ...sizes, protocols: { ...SITE.protocols, own } });
    expect([sizesIn(study, "resonance"), sizesIn(study, "own")]).toEqual([["64", "256"], []]);
  });
});

it("an axis whose values give the same runs is named in the footnote", async () => {
  const study = await studyOf({
    protocols: { "mqtt-sn": { delta: 6 } },
    sweep: { "encoder.dimensions": [64, 256], "radio.retries": [3, 7], "radio.txPower": ["0 dBm", "4 dBm"] },
  });
  expect(
    findIdleAxes(study)
      .map(({ paths }) => paths[0])
      .sort(),
  ).toEqual(["encoder.dimensions", "radio.retries"]);
  expect(toShortForm(comparisonAnswer(study)).footnote).toMatch(/dimensions.*same runs/u);
});

describe("a sweep of thresholds", () => {
  let study: Awaited<ReturnType<typeof studyOf>>;
  beforeAll(async () => {
    study = await studyOf({ sweep: { "protocols.resonance.threshold": [0.01, 0.1, 0.9] } });
  }, 120_000);

  it("marks nothing without a question, and the value that misses alarms with one", () => {
    const asked = { ...study, verdict: { by: "lifetime" } };
    const marksOf = (one) => chooseAnswerFigure(concludeStudy(one)).marks.flatMap(({ mark }) => mark ?? []);
    expect([findIneligibleIds(study).size, marksOf(study)]).toEqual([0, []]);
    expect(findIneligibleIds(asked).size).toBeGreaterThan(0);
  });

  it("says that the lifetime rises", () => {
    const [{ changes, spreads }] = findEffects(study, []);
    const { size } = [...changes, ...spreads].find(({ metric }) => metric === "lifeDays.firstDead");
    expect(size).toBeGreaterThan(0);
    expect(comparisonAnswer(study).effects[0]).toMatch(/lifetime rises/iu);
  });

  it("draws the error beside the lifetime", () => {
    expect(sweepCurves(study).panels.join()).toMatch(/lifetime.*error/u);
  });
});

it("an answer along one setting names no other value than the one that it chose", async () => {
  const outcomes = new Set();
  for (const meanError of [0.03, 0.0383, 0.0395]) {
    const change = (delta, seed) => (delta === 3 ? { nrmse: meanError + ((Number(seed.at(-1)) % 5) - 2) / 500 } : {});
    const protocol = { name: "mqtt", kind: "mqtt-deadband", cost: 10, deltas: [2, 3, 7], change };
    const decision = concludeStudy(await sweepOf([protocol], { refines: false }));
    const [chosen] = decision.groups[0].entries;
    const [delta] = Object.values(chosen.simulated.choices);
    const bounds = writeHeadline(decision).flatMap((line) => /within the limits: (\d)/u.exec(line)?.[1] ?? []);
    outcomes.add(statusOf(chosen));
    expect(bounds).toEqual(statusOf(chosen) === "met" ? [`${delta}`] : []);
  }
  expect(outcomes).toEqual(new Set(["met", "borderline"]));
});
