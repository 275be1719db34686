/** Recall, confusion and the warnings of a held-out trial, from the tally to the answers of runs and of training. */
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { formatModelFile, parseModelFile } from "../../../models/encoder/trained/model-file.ts";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { scoreWarnings } from "../../../src/features/train/answer.ts";
import { weakEncoderWarnings } from "../../../src/run/diagnoses/held-out.ts";
import { CLASSIFICATION_METRICS } from "../../../src/run/metrics/declared/classification-metrics.ts";
import { run } from "../../../src/run/run.ts";
import { GroundTruth } from "../../../src/run/truth/ground-truth.ts";
import { StateTally } from "../../../src/run/truth/state-tally.ts";
import { estimateMetric } from "../../../src/study/estimate.ts";
import { createUnflattener, visitNumbers } from "../../../src/study/store/flat-metrics.ts";
import { madeUpSensor } from "../../support/made-up-models.ts";
import { fileOfShipped, scenarioOf } from "../../support/scenarios.ts";

const sum = (values) => values.reduce((a, b) => a + b, 0);
const withCode = ({ diagnostics }, wanted) => diagnostics.filter(({ code }) => code === wanted);

describe("the tally of states", () => {
  it("exposes a rare fault that is never reported", () => {
    const tally = new StateTally(["bad", "ok", "unseen"]);
    tally.add(0, 1, 5);
    tally.add(1, 1, 94);
    tally.add(1, Number.NaN, 1);
    const { interval: _, ...scores } = tally.scores();
    expect(scores).toEqual({
      accuracy: 0.94,
      commonestShare: 0.95,
      recall: { bad: 0, ok: 94 / 95 },
      confusion: { "bad→ok": 0.05, "ok→ok": 0.94, "ok→": 0.01 },
    });
  });

  it("leaves a rare state's recall uncertain, even if all seeds agree", () => {
    const confusion = { "bad→bad": 0.01, "bad→ok": 0.01, "ok→ok": 0.98 };
    const one = { samples: 1000, lowestRecall: 0.5, recall: { ok: 1, bad: 0.5, unseen: null }, confusion };
    // Wilson's limit for 50 of 100 windows.
    expect(estimateMetric({ worlds: Array(5).fill(one) }, "lowestRecall", "student").interval.low).toBeCloseTo(
      0.404,
      3,
    );
  });

  it("follows a change of group within one state", () => {
    const sensor = {
      signal: madeUpSensor().signal,
      subjects: { at: () => 1 },
      timeUs: (ordinal) => ordinal,
      countBefore: (atUs) => atUs,
      read: (from, _to, values) => values.fill(from),
    };
    const calls = [];
    const record = (first) => calls.push(first);
    new GroundTruth({ sensor, bootUs: 0 }, 200, 1).eachState(record, record);
    expect(calls).toEqual([0, "a", 90, "b", 180, "c"]);
  });

  it("keeps the names of states in a sweep's columns", () => {
    const metrics = { recall: { 0: 1, "0.007 in": 0.5, projected: 0.2 }, confusion: { "0.007 in→0": 0.25 } };
    const columns = new Map();
    visitNumbers(metrics, (path, value) => columns.set(path, value));
    expect(createUnflattener([...columns.keys()].entries())([...columns.values()])).toEqual(metrics);
  });
});

describe("a run with states", () => {
  const file = fileOfShipped("bearing-faults");
  const text = `
title: states
seed: states
duration: 31 min
warmup: 1 min
nodes: { count: 4, gateways: 1 }
topology: complete
sensor: { kind: bearing }
encoder: { kind: trained, dimensions: 16, weights: ternary, model: ./data/bearing-encoder.json }
protocols: { resonance: { threshold: 0.05, vector: i8 }, stuck: { kind: deadband, of: features, delta: 1000 } }
verdict: { require: [accuracy >= 1 %], mayMiss: 100 % }
`;
  const resultOf = (set = [], edit = (model) => model) =>
    run(scenarioOf(text, set, file), (path) => edit(readFileSync(resolve(dirname(file), path), "utf8"))).result;
  const result = resultOf();
  const tableOf = (one, wanted) => runAnswer(one).tables.find(({ id }) => id === wanted);

  it("has a confusion matrix whose diagonal is the accuracy, also with a silent node", () => {
    const faulty = resultOf(["faults=[{ kind: down, who: [node-2], at: 0 s, for: 1 d }]"]);
    for (const { metrics } of [result, faulty].flatMap(({ protocols }) => Object.values(protocols))) {
      const { confusion, recall, accuracy, accuracyOverGroups } = metrics;
      expect(sum(Object.values(confusion))).toBeCloseTo(1, 12);
      expect(sum(Object.keys(recall).map((state) => confusion[`${state}→${state}`] ?? 0))).toBeCloseTo(accuracy, 12);
      expect(accuracyOverGroups.low).toBeLessThan(accuracy);
      expect(accuracyOverGroups.high).toBeGreaterThan(accuracy);
      expect(metrics.messagesPerNodeHour).toBe(metrics.transmissions / (4 * 0.5));
    }
    const { columns, groups } = tableOf(faulty, "confusion");
    expect(columns).toHaveLength(tableOf(result, "confusion").columns.length + 1);
    for (const { cells } of groups.flatMap(({ rows }) => rows)) expect(sum(cells.map(Number))).toBeCloseTo(100, 0);
  });

  it("warns of a state that the leader does not recognise", () => {
    const blind = structuredClone(result);
    const [state] = Object.keys(blind.protocols.resonance.metrics.recall);
    const warnedAt = (recall) => {
      for (const { metrics } of Object.values(blind.protocols)) metrics.recall = { [state]: recall };
      return withCode(runAnswer(structuredClone(blind)), "state-not-recognised").map(({ values }) => values.states);
    };
    expect([warnedAt(0), warnedAt(0.5)]).toEqual([[[state]], []]);
  });

  it("warns of the protocol that a constant answer matches, and of no other", () => {
    // A protocol that sends only in the warm-up is not eligible.
    const stuck = resultOf(["nodes.count=12", "duration=2 h", "warmup=0 s"]);
    const warnings = withCode(runAnswer(stuck), "no-better-than-commonest");
    expect(warnings.map(({ values }) => values.protocols)).toEqual([["stuck"]]);
    expect(stuck.protocols.stuck.metrics.lowestRecall).toBeLessThan(0.2);
  });

  it("warns once of a ruined encoder, and not of one that only filters too much", () => {
    const ruined = resultOf([], (json) => {
      const model = parseModelFile(json);
      model.networks.encoder.layers[0].weights.fill(0);
      const { networks } = JSON.parse(formatModelFile(model));
      return JSON.stringify({ ...JSON.parse(json), networks });
    });
    expect(withCode(ruined, "weak-encoder")).toMatchObject([{ values: { input: "waveform" } }]);
    expect(withCode(resultOf(["protocols.resonance.threshold=1.9"]), "weak-encoder")).toEqual([]);
  });

  it("has an answer if it was stored without these metrics", () => {
    const stored = structuredClone(result);
    for (const { metrics } of Object.values(stored.protocols))
      for (const name of Object.keys(CLASSIFICATION_METRICS)) delete metrics[name];
    expect(tableOf(result, "recall")).toBeDefined();
    expect(tableOf(stored, "recall")).toBeUndefined();
  });
});

describe("the warnings of training", () => {
  const score = (accuracy) => ({
    accuracy,
    confusion: [
      [700, 0],
      [0, 300],
    ],
  });
  it.each([
    ["abcde", 0.95, []],
    ["abcd", 0.95, ["few-held-out-groups"]],
    ["abcde", 0.9, ["weak-encoder"]],
    ["abcde", 0.7, ["weak-encoder", "no-better-than-commonest"]],
  ])("with the groups %s and vectors at %f are %j", (groups, accuracy, codes) => {
    const scores = { vector: score(accuracy), features: score(0.98) };
    const model = { file: "a.json", input: "waveform", heldOut: { groups: [...groups], windows: 1000 }, scores };
    expect(scoreWarnings(model).map(({ code }) => code)).toEqual(codes);
  });

  it("ignore a gap that few windows could give by chance", () => {
    expect(weakEncoderWarnings({ encoder: 0.8, features: 0.9, windows: 20, input: "waveform" })).toEqual([]);
  });
});
