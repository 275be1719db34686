/** Trains and scores every model of a scenario. It writes nothing, so that it can be ended at any point. */

import { type Diagnostic, diagnose, distinctDiagnostics } from "../../../models/base/diagnostics/diagnostic.ts";
import { UNCHECKED_TRAINING_DATA } from "../../../models/encoder/table/table.ts";
import { formatModelFile, parseModelFile } from "../../../models/encoder/trained/model-file.ts";
import { groupsOfSplit } from "../../../models/encoder/trained/provenance.ts";
import { TrainedModel } from "../../../models/encoder/trained/trained-model.ts";
import type { Request } from "../../platform/node/command.ts";
import { displayPath } from "../../platform/node/display-path.ts";
import { InputError } from "../../run/input-error.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import type { CommandResult, OnStage } from "../command-result.ts";
import {
  type DistilledFile,
  NETWORK_NAMES,
  samplingNotes,
  scoreWarnings,
  type TrainedFile,
  type Training,
  trainingAnswer,
} from "./answer.ts";
import { type DistilPlan, planDistilled } from "./distil/plan.ts";
import { evaluateModel } from "./evaluate.ts";
import { DEFAULT_STEPS } from "./fit-model.ts";
import type { ModelText } from "./model-files.ts";
import { loadScenarios, planModels } from "./plan.ts";
import { distilInThread, type FitOptions, fitInThreads } from "./train-threads.ts";

export interface TrainJob extends FitOptions {
  readonly request: Request;
  /** The models to train, and the scenarios that name them. Default: all of the scenario and its sweep. */
  readonly only?: { readonly paths: readonly string[]; readonly scenarios: readonly Scenario[] };
}

/**
 * Trains the scenario's models, and returns their files for {@link writeModelFiles}.
 * @throws {ScenarioError | InputError} or the signal's reason
 */
export async function trainModels(
  job: TrainJob,
  onStage: OnStage,
): Promise<CommandResult<Training> & { readonly files: readonly ModelText[] }> {
  const { request, backend, only } = job;
  const scenarios = only?.scenarios ?? loadScenarios(request);
  const isWanted = (path: string): boolean => only?.paths.includes(path) ?? true;
  const ofWindows = planModels(request, scenarios, isWanted);
  const ofTexts = planDistilled(request, scenarios, isWanted);
  if (ofWindows.plans.size + ofTexts.size === 0)
    throw new InputError(
      `${request.file} has no encoder to train.`,
      "Add encoder: { kind: trained, model: ./encoder.json } for a sensor of kind windows or bearing, or encoder: { kind: distilled, texts: earlier.csv } for texts. A table of texts needs no training.",
    );
  const distilled = await distilTables(ofTexts, job, onStage);
  const trained = await trainNetworks(ofWindows, job, onStage);
  const data = {
    backend,
    models: trained.models,
    ...(ofTexts.size > 0 && { distilled: distilled.models }),
    diagnostics: [...trained.diagnostics, ...distilled.diagnostics],
  };
  return { data, answer: trainingAnswer(data), files: [...trained.files, ...distilled.files] };
}

/** The models of one kind: their files, and what is reported about them. */
interface FittedModels<Model> {
  readonly files: readonly ModelText[];
  readonly models: readonly Model[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Tables are distilled in turn, since a teacher uses several cores itself. */
async function distilTables(
  plans: ReadonlyMap<string, DistilPlan>,
  { backend, signal }: FitOptions,
  onStage: OnStage,
): Promise<FittedModels<DistilledFile>> {
  const files: ModelText[] = [];
  const models: DistilledFile[] = [];
  for (const [path, { settings, teacher, texts }] of plans) {
    if (backend === "js")
      throw new InputError("The back end js does not run the teacher of a distilled encoder.", "Use wasm or native.");
    const plan = { settings, texts, teacher: { ...teacher, backend } };
    const { text, score } = await distilInThread(plan, signal, (task) => onStage({ name: "preparing", ...task }));
    files.push({ path, text });
    models.push({
      file: displayPath(path),
      bytes: Buffer.byteLength(text),
      teacher: teacher.model ?? displayPath(teacher.path!),
      texts: { distinct: texts.distinct, training: texts.training.length, heldOut: texts.heldOut.length },
      ...score,
    });
  }
  const ofEncoding = distinctDiagnostics([...plans.values()].flatMap(({ texts }) => texts.ofEncoding));
  return { files, models, diagnostics: [...ofEncoding, ...models.flatMap(samplingNotes)] };
}

async function trainNetworks(
  { plans, diagnostics }: ReturnType<typeof planModels>,
  job: FitOptions,
  onStage: OnStage,
): Promise<FittedModels<TrainedFile>> {
  if ([...plans.values()].some(({ table }) => table)) diagnostics.push(UNCHECKED_TRAINING_DATA);
  diagnostics.push(...[...plans.values()].flatMap(({ table }) => table?.diagnostics ?? []));
  const fitted = await fitInThreads(plans, job, (path, { network, done }) =>
    onStage({ name: "training", network: `${displayPath(path)}: ${NETWORK_NAMES[network]}`, done }),
  );
  const files: ModelText[] = [];
  const models: TrainedFile[] = [];
  for (const { path, plan, file, windows, steps } of fitted) {
    const name = displayPath(path);
    const text = formatModelFile(file);
    // Scored as it will be read.
    const model = new TrainedModel(parseModelFile(text), plan.signal, plan.table);
    const { scores, windows: scored } = evaluateModel(model, plan);
    const fewest = Math.min(...Object.values(steps));
    if (plan.settings.steps === undefined && fewest < DEFAULT_STEPS)
      diagnostics.push(
        diagnose(
          "few-training-steps",
          `${name}: to bound the time, large networks had ${fewest} steps, not ${DEFAULT_STEPS}. With steps: ${DEFAULT_STEPS} they may be more accurate.`,
          { values: { file: name, steps: fewest } },
        ),
      );
    files.push({ path, text });
    models.push({
      file: name,
      bytes: Buffer.byteLength(text),
      settings: file.settings,
      input: file.networks.encoder?.reads ?? "table",
      modelBytes: model.encoder(0, false).work.modelBytes ?? 0,
      ...(plan.table?.work.measured && { measuredUs: plan.table.work.measured.timeUs }),
      states: plan.signal.states,
      steps,
      training: { groups: file.trainingGroups, windows },
      heldOut: { groups: groupsOfSplit(plan.signal, "held-out"), windows: scored },
      scores,
    });
  }
  diagnostics.push(...models.flatMap(scoreWarnings));
  return { files, models, diagnostics };
}
