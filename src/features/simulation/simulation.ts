/** Executes an opened run. Shared by the command line and the API. */

import { diagnosticLines } from "../../../models/base/diagnostics/diagnostic.ts";
import { ScenarioError } from "../../platform/node/load-scenario.ts";
import { machineMemoryBytes } from "../../platform/node/machine-memory.ts";
import { setupProblem } from "../../platform/node/scenario-file.ts";
import { mapYields, runToEnd } from "../../run/base/slices.ts";
import { type Checkpoint, CheckpointError, verifyCheckpoint } from "../../run/checkpoint/checkpoint.ts";
import { buildForked } from "../../run/checkpoint/fork.ts";
import { InputError } from "../../run/input-error.ts";
import type { DigestMark, Instruments } from "../../run/phases/protocol-run.ts";
import { type Progress, type RunOptions, type RunOutput, runStepwise } from "../../run/run.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import { checkMemory, estimateMemory, type MemoryNeed, memoryWarnings } from "../../run/setup/memory.ts";
import { workloadWarnings } from "../../run/setup/workload.ts";
import { VERSION } from "../../run/version.ts";
import type { JobStage, OnStage } from "../command-result.ts";
import { type OpenedRun, openRun, runFileTexts, runForks } from "./opened-run.ts";

/** Optional outputs and checks. None affects the run. */
export interface SimulationOptions extends Pick<RunOptions, "delegated" | "observe" | "onProtocolEnd"> {
  readonly tables?: boolean;
  /** Trace and profile. */
  readonly instruments?: Instruments | undefined;
  /** Whether to check protocol invariants. */
  readonly isChecked?: boolean | undefined;
  /** Simulated time at which to take a checkpoint. */
  readonly saveAtUs?: number | undefined;
  /** Receives the memory of each protocol's run and any warning about it, before the simulation. */
  readonly onMemoryEstimate?: (needs: readonly MemoryNeed[], warnings: readonly string[]) => void;
}

/** A run's state digests at one instant. */
export type SavedState = Pick<Checkpoint, "atUs" | "digests">;

export interface SimulationOutput extends RunOutput {
  /** State for the checkpoint, if one was requested. */
  readonly saved: SavedState | undefined;
  /** Trace files by protocol. */
  readonly traces: Instruments["traces"];
  /** The events that the kernel fired, for each protocol that ran in this thread. */
  readonly kernelEvents: ReadonlyMap<string, number>;
}

/**
 * Builds a run's world and protocols.
 * @throws SetupError if settings conflict
 */
export function buildRun(run: OpenedRun): BuiltScenario {
  return buildForked(run.parts[0].opened.scenario, runFileTexts(run), runForks(run));
}

/**
 * Runs in small steps, between which the caller can show progress or stop. The first step builds the world.
 * @throws {InputError | CheckpointError | SetupError}
 */
export function* simulation(run: OpenedRun, options: SimulationOptions = {}): Generator<Progress, SimulationOutput> {
  const {
    instruments,
    saveAtUs = run.invocation.isFresh ? run.checkpoint?.atUs : undefined,
    onMemoryEstimate,
    ...rest
  } = options;
  const digests: { [protocol: string]: string } = {};
  const marks = [...checkpointMarks(run, saveAtUs)];
  if (saveAtUs !== undefined) {
    const reached = (protocol: string, digest: string) => {
      digests[protocol] = digest;
    };
    marks.push({ atUs: saveAtUs, reached });
  }
  const onBuilt = (built: BuiltScenario) => {
    const needs = estimateMemory(built);
    const machineBytes = machineMemoryBytes();
    checkMemory(needs, machineBytes);
    onMemoryEstimate?.(needs, diagnosticLines(memoryWarnings(needs, machineBytes)));
  };
  const runOptions = { ...rest, onBuilt, marks, forks: runForks(run), ...(instruments && { instruments }) };
  const kernelEvents = new Map<string, number>();
  let fired: number | undefined;
  const steps = runStepwise(run.parts[0].opened.scenario, runFileTexts(run), {
    ...runOptions,
    sliceEnds: ({ kernel }) => (fired = kernel.fired),
  });
  // The step that follows a slice names its protocol.
  const output = yield* mapYields(steps, (progress) => {
    if (fired !== undefined) kernelEvents.set(progress.protocol, fired);
    fired = undefined;
    return progress;
  });
  const saved = saveAtUs === undefined ? undefined : { atUs: saveAtUs, digests };
  return { ...output, saved, kernelEvents, traces: instruments?.traces ?? [] };
}

/** A resumed run must reproduce its checkpoint's digests; a fresh restart records new ones. */
function checkpointMarks({ invocation, checkpoint }: OpenedRun, saveAtUs: number | undefined): readonly DigestMark[] {
  if (invocation.verb !== "resume" || checkpoint === undefined) return [];
  if (saveAtUs !== undefined && saveAtUs < checkpoint.atUs) {
    throw new InputError("--save-at is earlier than the checkpoint being resumed.");
  }
  if (invocation.isFresh) return [];
  const reached = (protocol: string, digest: string) => verifyCheckpoint(checkpoint, protocol, digest, VERSION);
  return [{ atUs: checkpoint.atUs, reached }];
}

/** Builds and simulates a run, and reports its progress. */
export function simulateWithProgress(run: OpenedRun, options: SimulationOptions, onStage: OnStage): SimulationOutput {
  onStage(buildingStage(run));
  const names = Object.keys(run.parts[0].opened.scenario.settings.protocols);
  const steps = simulation(run, {
    ...options,
    onMemoryEstimate: (_, warnings) => reportWarnings(run, warnings, onStage),
  });
  return runToEnd(steps, (progress) => onStage(toStage(names, progress)));
}

/** The first stage of a run. */
export function buildingStage({ parts: [{ opened }] }: OpenedRun): JobStage {
  const warnings = diagnosticLines(workloadWarnings(opened.scenario));
  return { name: "building", nodes: opened.scenario.settings.nodes.count, ...(warnings.length > 0 && { warnings }) };
}

/** Shows warnings that arise while a run is built. */
export function reportWarnings(
  { parts: [{ opened }] }: OpenedRun,
  warnings: readonly string[],
  onStage: OnStage,
): void {
  if (warnings.length > 0) onStage({ name: "building", nodes: opened.scenario.settings.nodes.count, warnings });
}

/** @param names of all the run's protocols */
export function toStage(names: readonly string[], { protocol: name, done, repeated, isOverloaded }: Progress) {
  if (repeated !== undefined) return { name: "simulating", done: repeated, isRepeat: true } as const;
  const protocol = {
    name,
    done: Math.min(1, done * names.length - names.indexOf(name)),
    isLast: name === names.at(-1),
  };
  return { name: "simulating", done, protocol, ...(isOverloaded && { overloaded: name }) } as const;
}

/** Runs work on a run, and locates its errors with {@link throwRunError}. */
export function withRunErrors<A>(run: OpenedRun, work: () => A): A {
  try {
    return work();
  } catch (error) {
    return throwRunError(run, error);
  }
}

/** Rethrows an error; set-up errors and errors of user code are located in the run's scenario. */
export function throwRunError({ parts }: OpenedRun, error: unknown): never {
  if (error instanceof InputError || error instanceof CheckpointError) throw error;
  const { request, opened } = parts.at(-1)!;
  throw new ScenarioError([setupProblem(request, opened.scenario, error)]);
}

/**
 * Opens and builds the run at a path, to repeat it.
 * @param check throws if the request does not fit the run's duration
 */
export function prepareRun(
  path: string,
  set: readonly string[],
  onStage: OnStage,
  check?: (durationUs: number) => void,
) {
  const run = openRun(path, set);
  onStage(buildingStage(run));
  return withRunErrors(run, () => {
    const built = buildRun(run);
    check?.(built.world.durationUs);
    return { path, run, built };
  });
}

/** Runs the steps of one of `parts` equal parts of a job, and reports the progress of the whole. */
export function runPart<T>(steps: Generator<number, T>, part: number, parts: number, onStage: OnStage): T {
  const report = (done: number) => onStage({ name: "simulating", done: (part + done) / parts });
  report(0);
  return runToEnd(steps, report);
}
