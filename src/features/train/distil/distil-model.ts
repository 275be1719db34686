/** Runs a teacher on a site's texts, fits a table to its vectors, and scores that table. It blocks its thread. */
import { cosineDistance } from "../../../../models/base/cosine-distance.ts";
import { formatCountOf } from "../../../../models/base/number-format.ts";
import { sumOf } from "../../../../models/base/sums.ts";
import { formatDistilledModel, trainingHashes } from "../../../../models/encoder/distilled/model-file.ts";
import { PieceTable } from "../../../../models/encoder/distilled/piece-table.ts";
import { isCommit } from "../../../../models/encoder/text-network.ts";
import { networkRunner } from "../../../addons/assembled.ts";
import type { TaskProgress } from "../../../platform/node/blocking-call.ts";
import { fitTable, type TeacherExample } from "./fit-table.ts";
import type { DistilPlan } from "./plan.ts";

/** A table's size, and its cost and agreement with the teacher on the held-out texts. */
export interface TableScore {
  readonly pieces: number;
  readonly dimensions: number;
  /** The table's size on a node. */
  readonly modelBytes: number;
  /** The mean operations for one text, without the filter's comparison. */
  readonly operations: number;
  readonly teacherOperations: number;
  /** The mean cosine between a text's vector and the teacher's. */
  readonly cosine: number;
  /** The share of the texts whose vector is nearer to the teacher's of the same text than to that of any other held-out text. */
  readonly recognisedShare: number;
}

export interface DistilOutcome {
  /** The content of the model file. */
  readonly text: string;
  readonly score: TableScore;
}

/**
 * Distils one model. Its sensor has texts, so the build has the add-on that runs teachers.
 * @throws EncoderError if the teacher is unusable
 */
export function distilModel(plan: DistilPlan, onProgress: (progress: TaskProgress) => void): DistilOutcome {
  const { settings, teacher, texts } = plan;
  const runner = networkRunner!;
  const isPinned = teacher.path !== undefined || isCommit(teacher.revision);
  const teacherVersion = isPinned ? teacher.revision! : runner.findCommit(teacher);
  const model = { network: { ...teacher, revision: teacherVersion }, places: teacher.path ? [teacher.path] : [] };
  // An unsuitable vocabulary is refused before the long encoding.
  const inputTable = runner.readInputTable(model);
  const all = [...texts.training, ...texts.heldOut];
  const examples = runner.encode({ ...model, texts: all }).map((encoded, at) => ({ ...encoded, text: all[at] }));
  onProgress({ task: `Fitting a table to ${formatCountOf(texts.training.length, "text")}` });
  const rows = fitTable(inputTable, examples.slice(0, texts.training.length), settings.pieces);
  return {
    text: formatDistilledModel({ settings, teacherVersion, textHashes: trainingHashes(texts.training), rows }),
    score: { pieces: rows.length, ...scoreTable(new PieceTable(rows), examples.slice(texts.training.length)) },
  };
}

function scoreTable(
  table: PieceTable,
  heldOut: readonly (TeacherExample & { readonly operations: number })[],
): Omit<TableScore, "pieces"> {
  const mean = (values: readonly number[]): number => sumOf(values) / values.length;
  const distances = heldOut.map(({ text }) => {
    const own = table.vectorOf(text);
    return heldOut.map(({ vector }) => cosineDistance(own, vector));
  });
  const isRecognised = distances.map((row, own) => row.every((distance, at) => at === own || distance > row[own]));
  return {
    dimensions: table.dimensions,
    modelBytes: table.bytes,
    operations: Math.round(mean(heldOut.map(({ text }) => table.workOf(text).operations))),
    teacherOperations: Math.round(mean(heldOut.map(({ operations }) => operations))),
    cosine: 1 - mean(distances.map((row, own) => row[own])),
    recognisedShare: mean(isRecognised.map(Number)),
  };
}
