/** Finds the distilled models that scenarios need, and checks their texts before any teacher runs. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { noTextsError, unsuitableModelError } from "../../../../models/encoder/distilled/distilled.ts";
import { parseDistilledModel, trainingHashes } from "../../../../models/encoder/distilled/model-file.ts";
import {
  type DistilledSettings,
  type FitSettings,
  fitSettingsOf,
} from "../../../../models/encoder/distilled/settings.ts";
import { checkModelOrFolder } from "../../../../models/encoder/text-kinds.ts";
import { networkOf, type TextNetwork } from "../../../../models/encoder/text-network.ts";
import { networkRunner } from "../../../addons/assembled.ts";
import type { Request } from "../../../platform/node/command.ts";
import { displayPath } from "../../../platform/node/display-path.ts";
import { withSetupErrors } from "../../../platform/node/load-scenario.ts";
import { tryRead } from "../../../platform/node/try-read.ts";
import { withSetupErrors as atSetting } from "../../../run/base/setup-error.ts";
import type { Scenario } from "../../../scenario/resolved.ts";
import { distilledEncoders } from "../../../scenario/trained-encoders.ts";
import { checkModelPath } from "../model-files.ts";
import { readTrainingTexts, type TrainingTexts } from "./training-texts.ts";

/** All that determines a distilled model. */
export interface DistilPlan {
  readonly settings: FitSettings;
  /** A local teacher has its absolute path, and its hash as the revision. */
  readonly teacher: TextNetwork;
  readonly texts: TrainingTexts;
}

/** A distilled encoder, with the absolute paths of its files. */
interface LocatedEncoder {
  readonly settings: DistilledSettings;
  readonly model: string;
  readonly texts: string | undefined;
  readonly teacher: TextNetwork;
  /** `undefined` unless the sensor has texts. */
  readonly sensorColumn: string | undefined;
}

/**
 * The plans of the distilled models, by their absolute paths.
 * @param isWanted selects models by their paths
 * @throws {ScenarioError | InputError}
 */
export function planDistilled(
  request: Request,
  scenarios: readonly Scenario[],
  isWanted: (file: string) => boolean,
): ReadonlyMap<string, DistilPlan> {
  const plans = new Map<string, DistilPlan>();
  forEachEncoder(request, scenarios, (encoder) => {
    // A model that came without its texts is used as it is.
    if (!isWanted(encoder.model) || (encoder.texts === undefined && existsSync(encoder.model))) return;
    const plan = planOf(encoder);
    if (!isDeepStrictEqual(plans.get(encoder.model) ?? plan, plan))
      throw new SettingError({
        path: "model",
        found: `${displayPath(encoder.model)} for two different models`,
        expected: "a file for each model",
        hint: "give each encoder its own model",
      });
    plans.set(encoder.model, plan);
  });
  for (const path of plans.keys()) checkModelPath(path);
  return plans;
}

/**
 * Refuses a model whose texts or local teacher are here, and have changed since its training. A simulation reads neither.
 * @throws ScenarioError
 */
export function checkDistilledAreCurrent(request: Request, scenarios: readonly Scenario[]): void {
  forEachEncoder(request, scenarios, ({ settings, model, texts, teacher, sensorColumn }) => {
    const stored = tryRead(() => parseDistilledModel(readFileSync(model, "utf8")));
    // The simulation reports a damaged file, other settings and an unsuitable sensor.
    if (!stored || !sensorColumn || !isDeepStrictEqual(stored.settings, fitSettingsOf(settings))) return;
    const teacherVersion = teacher.path && networkRunner?.hash(teacher.path);
    if (teacherVersion && teacherVersion !== stored.teacherVersion)
      throw unsuitableModelError(settings, "was trained with another teacher");
    if (texts === undefined || !existsSync(texts)) return;
    const { training } = readTrainingTexts(texts, sensorColumn, settings);
    if (!isDeepStrictEqual(trainingHashes(training), stored.textHashes))
      throw unsuitableModelError(settings, `was trained on other texts than ${settings.texts} has now`);
  });
}

/** Visits each distinct encoder once, and locates the visitor's errors at its settings. */
function forEachEncoder(
  request: Request,
  scenarios: readonly Scenario[],
  visit: (encoder: LocatedEncoder) => void,
): void {
  const locate = (written: string | undefined) => written && resolve(dirname(request.file), written);
  const visited = new Set<string>();
  for (const scenario of scenarios)
    for (const { path, settings } of distilledEncoders(scenario.settings)) {
      const sensorColumn = (scenario.settings.sensor as { readonly text?: string }).text;
      const key = JSON.stringify([settings, sensorColumn]);
      if (visited.has(key)) continue;
      visited.add(key);
      const network = networkOf(settings.teacher)!;
      const teacher = { ...network, path: locate(network.path) };
      withSetupErrors(request, scenario, () => {
        atSetting(
          [...path, "teacher"],
          () => settings.teacher.kind === "sentence" && checkModelOrFolder(settings.teacher),
        );
        atSetting(path, () => {
          if (settings.model === undefined) throw noTextsError();
          visit({ settings, model: locate(settings.model)!, texts: locate(settings.texts), teacher, sensorColumn });
        });
      });
    }
}

function planOf({ settings, texts, teacher, sensorColumn }: LocatedEncoder): DistilPlan {
  if (sensorColumn === undefined)
    throw new SettingError({
      path: "kind",
      found: "distilled, with a sensor that has no texts",
      expected: "a sensor of kind text, or another encoder",
    });
  if (texts === undefined) throw noTextsError();
  const revision = teacher.path === undefined ? teacher.revision : networkRunner?.hash(teacher.path);
  if (revision === undefined)
    throw new SettingError({
      path: "teacher.folder",
      found: displayPath(teacher.path!),
      expected: "a folder that holds a sentence model's config.json",
    });
  return {
    settings: fitSettingsOf(settings),
    teacher: { ...teacher, revision },
    texts: readTrainingTexts(texts, sensorColumn, settings),
  };
}
