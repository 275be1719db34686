/** Scores a model on the held-out groups, by the functions that a run uses. */
import { stateOfValue } from "../../../models/base/signal-windows.ts";
import { argmax, type TrainedModel } from "../../../models/encoder/trained/trained-model.ts";
import type { Interval } from "../../run/statistics/confidence-sequence.ts";
import { groupOfWindow, StateTally } from "../../run/truth/state-tally.ts";
import { sampleWindows } from "./examples.ts";
import { operationsOf } from "./fit-model.ts";
import type { ModelPlan } from "./plan.ts";

/** The node's classifiers, and the receiver of each kind of message. */
export type Method = "label" | "featureLabel" | "vector" | "ternaryVector" | "features" | "channels";

/** A method's results on held-out windows, each of which arrives. */
export interface Score {
  /** `null` if no held-out window is labelled. */
  readonly accuracy: number | null;
  /** Its 95 % confidence interval over the held-out groups. */
  readonly interval: Interval | null;
  /** The accuracy in each state that has held-out windows. */
  readonly recall: { readonly [state: string]: number };
  /** Windows by true state, then by classified state. */
  readonly confusion: readonly (readonly number[])[];
  /** A node's operations for each window. */
  readonly operations: number;
}

/** Classifies the labelled held-out windows, or a sample of them, by each method. */
export function evaluateModel(model: TrainedModel, plan: ModelPlan) {
  const { signal, labels } = plan;
  const windows = sampleWindows(plan, "held-out", Math.max(...Object.values(model.file.networks).map(operationsOf)));
  const score = ({ operations }: { readonly operations: number }, classify: (window: number) => number): Score => {
    const tally = new StateTally(signal.states);
    for (const window of windows) {
      tally.group = groupOfWindow(signal, window);
      tally.add(labels.stateOf(window), classify(window), 1);
    }
    const { accuracy = null, interval = null, recall = {} } = tally.scores() ?? {};
    return { accuracy, interval, recall, confusion: tally.matrix.map((row) => row.slice(0, -1)), operations };
  };
  const scoreVector = (isTernary: boolean) => {
    const { work, encode, decode } = model.encoder(0, isTernary);
    return score(work, (window) => stateOfValue(decode(encode(window, 0).components)));
  };
  const vector = scoreVector(false);
  const ternaryVector = scoreVector(true);
  const [features, samples] = [model.features(0), model.channels(0)].map(({ work, describe, classify }) =>
    score(work, (window) => classify(describe(window))),
  );
  // A newly trained model has both.
  const [label, featureLabel] = [model.classifier(0), model.featureClassifier(0)!].map(({ work, probabilities }) =>
    score(work, (window) => argmax(probabilities(window))),
  );
  const scores: { readonly [method in Method]: Score } = {
    label,
    featureLabel,
    vector,
    ternaryVector,
    features,
    channels: samples,
  };
  return { windows: windows.length, scores };
}
