/** Finds the energy per message above which encoding and comparing each sample saves energy. */
import { dirname } from "node:path";
import type { Request } from "../../platform/node/command.ts";
import { withSetupErrors } from "../../platform/node/load-scenario.ts";
import { InputError } from "../../run/input-error.ts";
import { collectFiles, withFilePaths } from "../../scenario/file-references.ts";
import { valueAt } from "../../scenario/shape.ts";
import { ownEncoders } from "../../scenario/trained-encoders.ts";
import type { CommandResult, OnStage } from "../command-result.ts";
import { scenarioRun, simulateWithProgress, withRunErrors } from "../simulation/index.ts";
import { breakEvenAnswer } from "./break-even-answer.ts";
import type { BreakEven } from "./break-even-result.ts";
import { computeBreakEven, countOwnEncoders } from "./compute.ts";
import { FIRST_TEXT_ONLY, pricedMessages, pricedProtocols } from "./message-cost.ts";

/** Outlasts any scenario: dead nodes send nothing and would make messages look cheap. */
const BATTERY = "battery={ kind: linear, capacity: 1000000 Ah }";
/** Minimum messages for a cost estimate. Our choice. */
const MIN_MESSAGES = 20;

/** Simulates the cost of a message and compares it with the cost of deciding whether to send, for `batch` samples at once. */
export function findBreakEven(
  { request, batch }: { readonly request: Request; readonly batch: number },
  onStage: OnStage,
): CommandResult<BreakEven> {
  const { scenario, text } = scenarioRun(request).parts[0].opened;
  const { settings } = scenario;
  const trained = ownEncoders(settings);
  const own = withSetupErrors(request, scenario, () => countOwnEncoders(scenario, text));
  // The priced protocols replace the scenario's, and need a model too. A path in an override is relative to the working directory.
  const files = collectFiles(settings, dirname(request.file)).filter(({ path }) => path.includes("encoder"));
  const readable = withFilePaths(
    scenario.readable,
    files.map(({ path, absolute }) => ({ path, place: absolute })),
  );
  const shared = trained.slice(0, 1).map(({ path }) => valueAt(readable, path));
  const run = scenarioRun({
    ...request,
    set: [
      ...request.set,
      BATTERY,
      ...((settings.sensor.kind as string) === "text" ? FIRST_TEXT_ONLY : []),
      `protocols=${JSON.stringify(pricedProtocols(settings))}`,
      ...shared.map((encoder) => `encoder=${JSON.stringify(encoder)}`),
    ],
  });
  const { result } = withRunErrors(run, () => simulateWithProgress(run, {}, onStage));
  if (pricedMessages(result) < MIN_MESSAGES)
    throw new InputError(
      `Suppression can save ${pricedMessages(result)} messages in this scenario, too few to estimate the energy per message.`,
      "Simulate for longer, for example with --set duration=1d.",
    );
  const study = computeBreakEven(result, settings, batch, own);
  const hasRadio = study.messages.some(({ from }) => from === "scenario");
  const noRadio = "Messages cost no energy in this scenario, which has no radio: only other radios are compared.";
  return { data: study, answer: breakEvenAnswer(study), notes: hasRadio ? [] : [noRadio] };
}
