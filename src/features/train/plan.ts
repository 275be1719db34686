/** Finds the models that a scenario and its sweep need, and checks them all before any is trained. */

import { dirname, resolve } from "node:path";
import { distinctDiagnostics } from "../../../models/base/diagnostics/diagnostic.ts";
import { SettingError } from "../../../models/base/setting-error.ts";
import type { SignalWindows, WindowLabels } from "../../../models/base/signal-windows.ts";
import type { TableSettings } from "../../../models/encoder/table/settings.ts";
import { openWindowTable } from "../../../models/encoder/table/window-vectors.ts";
import {
  type GivenVectors,
  type Provenance,
  provenanceDifferences,
  provenanceOf,
  trainingFingerprint,
  windowsOfSplit,
} from "../../../models/encoder/trained/provenance.ts";
import {
  knownStateIndices,
  resolveArchitecture,
  type TrainedSettings,
} from "../../../models/encoder/trained/settings.ts";
import { noWindowsError } from "../../../models/encoder/trained/trained.ts";
import type { Sensor } from "../../../models/sensor/sensor.ts";
import type { ReadFile } from "../../loader/input-files.ts";
import { sampleCells } from "../../loader/sweep/cells.ts";
import { loadSweep } from "../../loader/sweep/load-sweep.ts";
import { singleValueOverrides } from "../../loader/sweep/set-options.ts";
import type { Request } from "../../platform/node/command.ts";
import { displayPath } from "../../platform/node/display-path.ts";
import { requireOpened, ScenarioError, withSetupErrors } from "../../platform/node/load-scenario.ts";
import { inputReader, type OpenedScenario, openLoaded, readScenario } from "../../platform/node/scenario-file.ts";
import { withSetupErrors as atSetting } from "../../run/base/setup-error.ts";
import { buildSensor } from "../../run/site/sensor.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { trainedEncoders } from "../../scenario/trained-encoders.ts";
import { checkModelPath } from "./model-files.ts";

/** All that determines a model. */
export interface ModelPlan {
  readonly settings: TrainedSettings;
  readonly signal: SignalWindows;
  readonly labels: WindowLabels;
  readonly provenance: Provenance;
  readonly table?: GivenVectors | undefined;
}

/**
 * The scenarios' models of windows by their absolute paths, and the warnings about their data.
 * @param isWanted selects models by their paths
 * @throws {ScenarioError | InputError}
 */
export function planModels(request: Request, scenarios: readonly Scenario[], isWanted: (file: string) => boolean) {
  const plans = new Map<string, ModelPlan>();
  const sensors = new Map<string, Sensor>();
  const readOnce = inputReader();
  for (const scenario of scenarios) {
    const encoders = trainedEncoders(scenario.settings).map((encoder) => ({
      ...encoder,
      file: resolve(dirname(request.file), encoder.settings.model),
    }));
    const wanted = encoders.filter(({ file }) => isWanted(file));
    if (wanted.length === 0) continue;
    const read: ReadFile = (file, guest) => {
      if (encoders.some((encoder) => encoder.file === file)) return { text: "", sha256: "" };
      return readOnce(file, guest);
    };
    for (const { file } of wanted) checkModelPath(file);
    const key = JSON.stringify(scenario.settings.sensor);
    withSetupErrors(request, scenario, () => {
      const open = () => requireOpened(openLoaded({ ok: true, scenario }, request, read));
      if (!sensors.has(key)) sensors.set(key, sensorOf(open()));
      const sensor = sensors.get(key)!;
      for (const { path, settings, file } of wanted)
        atSetting(path, () => {
          const plan = settings.kind === "table" ? planTable(settings, sensor, open()) : planModel(settings, sensor);
          const [difference] = provenanceDifferences(plan.provenance, (plans.get(file) ?? plan).provenance);
          if (difference !== undefined) throw sharedFileError(file, difference);
          if (!plans.has(file)) plans.set(file, plan);
        });
    });
  }
  return { plans, diagnostics: distinctDiagnostics([...sensors.values()].flatMap(({ diagnostics }) => diagnostics)) };
}

/** The scenario as `run` sees it, and one for each swept value. */
export function loadScenarios(request: Request): readonly Scenario[] {
  const { file, text, set } = request;
  const read = text === undefined ? readScenario(file) : ({ ok: true, bytes: text } as const);
  const sweep = read.ok ? loadSweep(read.bytes, { file, set, read: inputReader() }) : read;
  if (!sweep.ok) throw new ScenarioError(sweep.problems);
  const cells = [...sampleCells(sweep.axes, sweep.except)].map(({ parameters }) => sweep.scenario(parameters));
  // Values listed in --set replace the file's, whose model must then stay as it is.
  const asWritten = singleValueOverrides(set).length === set.length ? [sweep.scenario({})] : [];
  // A scenario may be complete only with its swept values.
  return [...asWritten, ...cells].flatMap((loaded) => (loaded.ok ? [loaded.scenario] : []));
}

function sensorOf({ scenario, text }: OpenedScenario): Sensor {
  return buildSensor(scenario.settings.sensor, text);
}

function planTable(written: TableSettings, sensor: Sensor, { text }: OpenedScenario): ModelPlan {
  if (sensor.signal === undefined)
    throw new SettingError({ path: "model", found: "model", expected: "no such setting: the sensor has no windows" });
  const { settings, table } = openWindowTable(written, sensor.signal, { text, long: text.long });
  return planModel(settings, sensor, table);
}

/**
 * Plans one model.
 * @throws SettingError if it cannot be trained
 */
export function planModel(
  settings: TrainedSettings,
  sensor: Pick<Sensor, "signal" | "signalLabels">,
  table?: GivenVectors,
): ModelPlan {
  const { signal, signalLabels: labels } = sensor;
  if (signal === undefined || labels === undefined) throw noWindowsError();
  resolveArchitecture(settings, signal, settings.dimensions);
  const seen = new Set(windowsOfSplit(signal, "training").map((window) => labels.stateOf(window)));
  const learnable = knownStateIndices(settings, signal).filter((state) => seen.has(state)).length;
  const needed = settings.objective === "labels" ? 2 : 1;
  if (learnable < needed)
    throw new SettingError({
      path: settings.knownStates === undefined ? "objective" : "knownStates",
      found: `${learnable === 0 ? "no state" : "one state only"} with windows in the training groups`,
      expected: `at least ${needed}`,
      hint: "objective: labels needs two states to distinguish, and reconstruction needs one",
    });
  return {
    settings,
    signal,
    labels,
    table,
    provenance: provenanceOf(settings, signal, trainingFingerprint(signal, labels), table),
  };
}

function sharedFileError(file: string, difference: string): SettingError {
  return new SettingError({
    path: "model",
    found: `${displayPath(file)} for two models, one with ${difference}`,
    expected: "a file for each model",
    hint: "in a sweep, give each value its file: encoder: [{ kind: trained, weights: int8, model: a.json }, { kind: trained, model: b.json }]",
  });
}
