/** Trains and scores every model of a scenario. It writes nothing, so that it can be ended at any point. */
import { setImmediate } from "node:timers/promises";
import { diagnose, diagnosticFields } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatModelFile, parseModelFile } from "../../../models/encoder/trained/model-file.ts";
import { groupsOfSplit } from "../../../models/encoder/trained/provenance.ts";
import { TrainedModel } from "../../../models/encoder/trained/trained-model.ts";
import type { Request } from "../../platform/node/command.ts";
import { displayPath } from "../../platform/node/display-path.ts";
import { onBackend } from "../../platform/node/tensorflow.ts";
import type { CommandResult, OnStage } from "../command-result.ts";
import { NETWORK_NAMES, type TrainedFile, type Training, trainingAnswer } from "./answer.ts";
import { evaluateModel } from "./evaluate.ts";
import { DEFAULT_STEPS, fitJob, fitModel } from "./fit-model.ts";
import type { ModelText } from "./model-files.ts";
import { planModels } from "./plan.ts";

/** Between two reports of progress, at which a signal can abort. */
const REPORT_INTERVAL_MS = 100;

/**
 * Trains the scenario's models, and returns their files for {@link writeModelFiles}.
 * @throws {ScenarioError | InputError | EncoderError} or the signal's reason
 */
export async function trainModels(
  {
    request,
    backend,
    signal,
  }: { readonly request: Request; readonly backend: Training["backend"]; readonly signal?: AbortSignal | undefined },
  onStage: OnStage,
): Promise<CommandResult<Training> & { readonly files: readonly ModelText[] }> {
  const { plans, diagnostics } = planModels(request);
  const files: ModelText[] = [];
  const models: TrainedFile[] = [];
  let reportedMs = 0;
  for (const [path, plan] of plans) {
    const name = displayPath(path);
    const { file, windows, steps } = await onBackend(backend, (tf) =>
      fitModel(plan, (set, job) =>
        fitJob(tf, set, job, async (network, done) => {
          if (done > 0 && performance.now() - reportedMs < REPORT_INTERVAL_MS) return;
          reportedMs = performance.now();
          onStage({ name: "training", network: `${name}: ${NETWORK_NAMES[network]}`, done });
          await setImmediate();
          signal?.throwIfAborted();
        }),
      ),
    );
    const text = formatModelFile(file);
    // Scored as it will be read.
    const model = new TrainedModel(parseModelFile(text), plan.signal);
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
      input: file.networks.encoder.reads,
      modelBytes: model.encoder(0, false).work.modelBytes ?? 0,
      states: plan.signal.states,
      steps,
      training: { groups: file.trainingGroups, windows },
      heldOut: { groups: groupsOfSplit(plan.signal, "held-out"), windows: scored },
      scores,
    });
  }
  const data = { backend, models, ...diagnosticFields(diagnostics) };
  return { data, answer: trainingAnswer(data), files };
}
