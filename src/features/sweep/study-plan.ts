/** Expands a scenario with `sweep` and `repeat` into the plan of a study. */
import { createHash } from "node:crypto";
import type { Request } from "../../platform/node/command.ts";
import { requireOpened, ScenarioError, withSetupErrors } from "../../platform/node/load-scenario.ts";
import {
  type OpenedScenario,
  type OpenResult,
  openLoaded,
  type ReadFile,
  readScenario,
} from "../../platform/node/scenario-file.ts";
import { nodeNameSettings } from "../../run/setup/node-names.ts";
import { buildWorld } from "../../run/setup/world.ts";
import type { Parameters, SweptAxis } from "../../scenario/sweep/axis.ts";
import { countCells, enumerateCells } from "../../scenario/sweep/cells.ts";
import { loadSweep } from "../../scenario/sweep/load-sweep.ts";
import type { SweepDefinition } from "../../scenario/sweep/read-sweep.ts";
import { singleValueOverrides } from "../../scenario/sweep/set-options.ts";
import type { RunnablePlan } from "../../study/runner.ts";
import { computeCacheKeys } from "../../study/store/cache-keys.ts";
import type { PlannedCell } from "../../study/store/sweep-store.ts";
import { InputFiles } from "./input-files.ts";
import { planSensitivity, type SensitivityPlan } from "./sensitivity-plan.ts";
import { buildStudyHeader } from "./study-header.ts";

export interface StudyRequest extends Request {
  /** `path=value`, or several values: `path=v1,v2`. */
  readonly set: readonly string[];
  /** Number of seeds; `undefined` for the scenario's. */
  readonly seeds: number | undefined;
  /** Adds a one-at-a-time sensitivity analysis. */
  readonly flip?: boolean;
}

/** A validated study, before any simulation. */
export interface StudyPlan extends RunnablePlan {
  readonly request: StudyRequest;
  readonly opened: OpenedScenario;
  readonly varied: SweepDefinition;
  /** The sensitivity analysis, if requested. */
  readonly flip: SensitivityPlan | undefined;
  /** Input files of the cells generated so far. */
  readonly files: InputFiles;
  /** Hash of the plan's inputs: the same fingerprint and files give the same plan. */
  readonly fingerprint: string;
  /**
   * Generates and validates every cell.
   * @throws {ScenarioError}
   */
  cells(): Iterable<PlannedCell>;
}

/**
 * Reads and validates a study.
 * @throws {ScenarioError}
 */
export function planStudy(request: StudyRequest): StudyPlan {
  if (request.text !== undefined) return planStudyFromText(request.text, request);
  const input = readScenario(request.file);
  if (!input.ok) throw new ScenarioError(input.problems);
  return planStudyFromText(input.bytes, request);
}

/**
 * Plans a study from scenario text; `request.file` names it in messages.
 * @param read reads an input file
 */
export function planStudyFromText(input: string | Uint8Array, request: StudyRequest, read?: ReadFile): StudyPlan {
  const { file, seed, set, seeds } = request;
  const base = { file, seed, set: singleValueOverrides(set) };
  const options = { file, set, ...(seed !== undefined && { seed }), ...(seeds !== undefined && { seeds }) };
  const study = loadSweep(input, options);
  if (!study.ok) throw new ScenarioError(study.problems);
  const { axes, except } = study;
  const inputFiles = new InputFiles(file, read);
  const tryOpen = (parameters: Parameters): OpenResult => openLoaded(study.scenario(parameters), base, inputFiles.read);
  const open = (parameters: Parameters) => requireOpened(tryOpen(parameters));
  const [first] = enumerateCells(axes, except);
  const opened = open(first!.parameters);
  checkSweptNames(opened, axes, base, (changes) => open({ ...first!.parameters, ...changes }));
  const { scenario, files } = opened;
  const cells = countCells(axes, except);
  const flip = request.flip
    ? planSensitivity({ file, axes, opened, cells, open: (changes) => tryOpen({ ...first!.parameters, ...changes }) })
    : undefined;
  const nameOf = (absolute: string) => inputFiles.relativeName(absolute);
  const hashes = files.map(({ sha256 }) => sha256);
  const fingerprintInputs: unknown[] = [scenario.sha256, scenario.readable, axes, except, hashes];
  if (flip !== undefined) fingerprintInputs.push(flip.planned);
  return {
    request,
    opened,
    varied: study,
    seeds: study.seeds,
    cellCount: cells * (flip?.steps.length ?? 1),
    flip,
    files: inputFiles,
    fingerprint: createHash("sha256").update(JSON.stringify(fingerprintInputs)).digest("hex"),
    header(seeds, code, metadata) {
      return buildStudyHeader(this, seeds, code, metadata);
    },
    *cells() {
      for (const [step, { changes, listed }] of (flip?.steps ?? [{ changes: {}, listed: {} }]).entries()) {
        for (const { index, parameters } of enumerateCells(axes, except)) {
          const { scenario, files } = open({ ...parameters, ...changes });
          const placed = files.map((file) => ({ ...file, place: nameOf(file.absolute) }));
          yield {
            index: step * cells + index,
            parameters: { ...parameters, ...listed },
            ...computeCacheKeys(scenario, placed),
          };
        }
      }
    },
  };
}

/** Further values are checked only when simulated, so that large sweeps start promptly. Our choice. */
const MAX_CHECKED_VALUES = 50;

/**
 * Validates swept node names by building a world for each value.
 * @param open opens the first cell with overrides
 * @throws {ScenarioError} for an unknown node
 */
function checkSweptNames(
  { scenario }: OpenedScenario,
  axes: readonly SweptAxis[],
  request: Request,
  open: (changes: Parameters) => OpenedScenario,
): void {
  const nameSettings = nodeNameSettings(scenario.settings);
  const swept = axes.filter(({ paths }) =>
    paths.some((path) => nameSettings.some((one) => `${one}.`.startsWith(`${path}.`))),
  );
  for (const { paths, steps } of swept) {
    for (const values of steps.slice(0, MAX_CHECKED_VALUES)) {
      const opened = open(Object.fromEntries(paths.map((path, i) => [path, values[i]!])));
      withSetupErrors(request, opened.scenario, () => buildWorld(opened.scenario, opened.text));
    }
  }
}
