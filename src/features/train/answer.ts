/** The result of training, as data and as an answer. */

import { type Diagnostic, diagnose, diagnosticLines } from "../../../models/base/diagnostics/diagnostic.ts";
import { count, formatCountOf, formatShare } from "../../../models/base/number-format.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { US_PER_MS } from "../../../models/base/units.ts";
import type { ModelFile } from "../../../models/encoder/trained/model-file.ts";
import { type Answer, createAnswer, section, simpleTable, type Table } from "../../../reports/answer/answer.ts";
import { fewGroupsWarnings, weakEncoderWarnings } from "../../run/diagnoses/held-out.ts";
import type { TableScore } from "./distil/distil-model.ts";
import type { Method, Score } from "./evaluate.ts";
import type { NetworkName } from "./fit-model.ts";

/** The groups of one split, and how many of their labelled windows were used. */
interface Split {
  readonly groups: readonly string[];
  readonly windows: number;
}

/** A model file that was written, with its scores on the held-out groups. */
export interface TrainedFile {
  readonly file: string;
  readonly bytes: number;
  readonly settings: ModelFile["settings"];
  /** What the encoder reads: `waveform` or `features`; `table` if a table replaces it. */
  readonly input: string;
  /** The encoder's size on a node. */
  readonly modelBytes: number;
  /** A table's measured time for one vector, which the scores' operations leave out. */
  readonly measuredUs?: number;
  readonly states: readonly string[];
  readonly steps: { readonly [network in NetworkName]: number };
  readonly training: Split;
  readonly heldOut: Split;
  readonly scores: { readonly [method in Method]: Score };
}

/** A distilled table that was written, with its scores on the held-out texts. */
export interface DistilledFile extends TableScore {
  readonly file: string;
  readonly bytes: number;
  /** The teacher's name on the hub, or its folder. */
  readonly teacher: string;
  /** The distinct texts in the file, after masking, and how many of them were fitted and held out. */
  readonly texts: { readonly distinct: number; readonly training: number; readonly heldOut: number };
}

/** What `resonance train --json` prints. */
export interface Training {
  readonly backend: "wasm" | "js" | "native";
  readonly models: readonly TrainedFile[];
  /** Present if the scenario has encoders of kind `distilled`. */
  readonly distilled?: readonly DistilledFile[];
  readonly diagnostics: readonly Diagnostic[];
}

export const NETWORK_NAMES = {
  encoder: "the encoder",
  classifier: "the node's classifier",
  featureClassifier: "the classifier of features",
  vector: "the receiver of vectors",
  features: "the receiver of features",
  channels: "the receiver of samples",
};

const METHOD_NAMES: { readonly [method in Method]: string } = {
  label: "label from the node",
  featureLabel: "label from features",
  vector: "vector, int8",
  ternaryVector: "vector, ternary",
  features: "features",
  channels: "samples",
};

/** Most held-out groups that are named. */
const GROUPS_MAX = 6;

const percent = (share: number): string => formatShare(share, 1);

/** For each model, the accuracy of each method and the confusion matrix of the vectors; for each table, its cost and agreement. */
export function trainingAnswer({ models, distilled = [], diagnostics }: Training): Answer {
  return createAnswer({
    title: `Wrote ${[...models, ...distilled].map(({ file }) => file).join(", ")}`,
    tables: [...models.flatMap(modelTables), ...distilled.map(distilledTable)],
    sections: section("notes", "Notes", diagnosticLines(diagnostics, "note")),
    warnings: diagnosticLines(diagnostics, "warning"),
  });
}

/** Warns of too few held-out groups, of an encoder that the features beat, and of methods that a constant answer matches. */
export function scoreWarnings({ file, input, heldOut: { groups, windows }, scores }: TrainedFile): Diagnostic[] {
  if (windows === 0) return [];
  const baseline = Math.max(...scores.vector.confusion.map(sumOf)) / windows;
  const methods = (Object.keys(scores) as Method[]).filter((method) => scores[method].accuracy! <= baseline);
  const list = methods.map((method) => METHOD_NAMES[method]).join("; ");
  const text = `Always answering the commonest state (${percent(baseline)}) is at least as accurate as: ${list}.`;
  const ofModel = [
    ...weakEncoderWarnings({ encoder: scores.vector.accuracy!, features: scores.features.accuracy!, windows, input }),
    ...(methods.length > 0 ? [diagnose("no-better-than-commonest", text, { values: { methods, baseline } })] : []),
  ];
  return [
    ...fewGroupsWarnings(groups.length),
    ...ofModel.map((diagnostic) => ({
      ...diagnostic,
      values: { ...diagnostic.values, file },
      text: `${file}: ${diagnostic.text}`,
    })),
  ];
}

/** Notes that a table was fitted to a sample of its file. */
export function samplingNotes({ file, texts: { distinct, training, heldOut } }: DistilledFile): Diagnostic[] {
  const sampled = training + heldOut;
  if (sampled === distinct) return [];
  const text = `${file}: to bound the time, training used a sample of ${count(sampled)} of the ${count(distinct)} distinct texts.`;
  return [diagnose("texts-sampled", text, { values: { file, sampled, distinct } })];
}

function distilledTable({ file, teacher, texts, ...score }: DistilledFile): Table {
  return simpleTable(
    "distilled",
    ["Bytes on a node", "Operations per text", "Teacher's operations", "Cosine to teacher", "Recognised"],
    [
      [
        count(score.modelBytes),
        count(score.operations),
        count(score.teacherOperations),
        score.cosine.toFixed(2),
        percent(score.recognisedShare),
      ],
    ],
    {
      caption: `${file}: ${count(score.pieces)} word pieces of ${score.dimensions} trits`,
      notes: [
        `The table was fitted to the vectors that ${teacher} gives ${count(texts.training)} texts. The figures are means over ${count(texts.heldOut)} held-out texts.`,
        "A text is recognised if the teacher's nearest vector among the held-out texts is its own.",
      ],
    },
  );
}

function modelTables({
  file,
  settings,
  input,
  modelBytes,
  measuredUs,
  states,
  training,
  heldOut,
  scores,
}: TrainedFile): Table[] {
  const split = ({ windows, groups }: Split) => `${count(windows)} windows of ${formatCountOf(groups.length, "group")}`;
  const perState = scores.vector.confusion.map(sumOf);
  const commonest = Math.max(...perState);
  const baseline = `Always answering ${states[perState.indexOf(commonest)]} would give ${percent(commonest / heldOut.windows)}.`;
  const named = heldOut.groups.slice(0, GROUPS_MAX).join(", ") + (heldOut.groups.length > GROUPS_MAX ? " …" : "");
  const accuracy = simpleTable(
    "accuracy",
    ["Message", "Held-out accuracy", "95 % CI over groups", "Lowest recall", "Node's operations"],
    Object.entries(scores).map(([method, { accuracy, interval, recall, operations }]) => [
      METHOD_NAMES[method as Method],
      accuracy === null ? null : percent(accuracy),
      interval && `${Math.floor(100 * interval.low)} to ${Math.ceil(100 * interval.high)} %`,
      accuracy === null ? null : percent(Math.min(...Object.values(recall))),
      count(operations),
    ]),
    {
      caption:
        input === "table"
          ? `${file}: for a table of vectors of ${settings.dimensions} dimensions`
          : `${file}: ${settings.weights} weights (${count(modelBytes)} bytes), ${input} to ${settings.dimensions} dimensions`,
      notes: [
        `Trained on ${split(training)}; scored on ${split(heldOut)}, with one message for each window.`,
        `Held out: ${named}. All seeds replay these; to test other groups, set sensor.heldOut and train again.`,
        ...(commonest > 0 ? [baseline] : []),
        ...(measuredUs ? [`Each vector also takes the measured ${measuredUs / US_PER_MS} ms.`] : []),
      ],
    },
  );
  const confusion = simpleTable(
    "confusion",
    ["True state", ...states, "Recall"],
    scores.vector.confusion.map((row, state) => [
      states[state],
      ...row.map((windows) => count(windows)),
      perState[state] === 0 ? null : percent(row[state] / perState[state]),
    ]),
    { caption: "Held-out windows, by the state that the receiver of int8 vectors gives" },
  );
  return [accuracy, confusion];
}
