/** Handles a page's simulation requests as generators, so that the worker can cancel between steps. */

import { ScenarioError } from "../../../../platform/node/load-scenario.ts";
import { simulateJobStepwise } from "../../../../platform/node/simulate-job.ts";
import { SLICES, type TimedCallback } from "../../../../run/base/slices.ts";
import { runProtocol } from "../../../../run/phases/protocol-run.ts";
import { runBuilt } from "../../../../run/run.ts";
import { type BuiltScenario, build, partOf } from "../../../../run/setup/build.ts";
import { withComparison } from "../../../../study/versus/versus.ts";
import { Refusal } from "../../platform/refusal.ts";
import type { EngineRequest, EngineResponse, TraceChunk, UploadRequest, WithoutId } from "../messages.ts";
import { listAdjustableSettings } from "./adjustable-settings.ts";
import { mergeControls } from "./merge-controls.ts";
import {
  createFileReader,
  openToSimulate,
  refuseProblems,
  setupErrorToRefusal,
  textWithOverrides,
} from "./open-spec.ts";
import { sampleTracks } from "./sample-tracks.ts";
import { buildSiteLayout } from "./site-layout.ts";
import { TraceRecorder } from "./trace-recorder.ts";

type ResponseBody = WithoutId<EngineResponse>;
export type SimulationRequest = Exclude<EngineRequest, { readonly kind: "stop" | "judge" } | UploadRequest>;

/** Receives the fraction done in the middle of a step, where a generator cannot yield. */
type OnProgress = (done: number) => void;

/** Yields all responses to a request. Never throws. */
export function* handleSimulationRequest(
  task: SimulationRequest,
  onProgress: OnProgress = () => {},
): Generator<EngineResponse, void> {
  const { id } = task;
  try {
    for (const body of dispatch(task, onProgress)) yield { id, ...body };
    yield { id, kind: "done" };
  } catch (error) {
    yield { id, kind: "refused", problems: toProblemMessages(error) };
  }
}

function* dispatch(task: SimulationRequest, onProgress: OnProgress): Generator<ResponseBody, void> {
  if (task.kind === "simulate") {
    const result = yield* withProgress(simulateJobStepwise(task.job, createFileReader(task.files)));
    yield { kind: "simulated", result };
    return;
  }
  if (task.kind === "settings") {
    yield { kind: "settings", ...listAdjustableSettings(task.asked) };
    return;
  }
  if (task.kind === "text") {
    yield { kind: "text", scenario: textWithOverrides(task.asked) };
    return;
  }
  if (task.kind === "merge") {
    yield { kind: "merged", ...mergeControls(task.asked, task.changes) };
    return;
  }
  const spec = openToSimulate(task.asked);
  try {
    const built = build(spec.opened.scenario, spec.opened.text);
    const { movement, durationUs } = built.world;
    if (task.kind === "open")
      yield {
        kind: "site",
        ...buildSiteLayout(built),
        ...(movement && { movement: sampleTracks(movement, durationUs) }),
      };
    else if (task.kind === "run")
      yield { kind: "ran", result: withComparison((yield* withProgress(runBuilt(built))).result) };
    else yield* streamTrace(partOf(built, task.protocol), task.protocol, onProgress);
  } catch (error) {
    throw setupErrorToRefusal(error, spec);
  }
}

/** Yields each step as a progress response, and returns the result. */
function* withProgress<Result>(steps: Generator<{ readonly done: number }, Result>): Generator<ResponseBody, Result> {
  let step = steps.next();
  for (; !step.done; step = steps.next()) yield { kind: "progress", done: step.value.done };
  return step.value;
}

/** A large network needs many seconds for one chunk of its trace. Our choice: 100 reports for each chunk. */
const PROGRESS_REPORTS = 100 * SLICES;

function progressInstants(durationUs: number, onProgress: OnProgress): readonly TimedCallback[] {
  return Array.from({ length: PROGRESS_REPORTS }, (_, i) => {
    const done = (i + 1) / PROGRESS_REPORTS;
    return { atUs: Math.floor(done * durationUs), reached: () => onProgress(done) };
  });
}

function* streamTrace(built: BuiltScenario, name: string, onProgress: OnProgress): Generator<ResponseBody, void> {
  const builtProtocol = built.protocols.find((protocol) => protocol.name === name);
  if (builtProtocol === undefined) {
    const available = built.protocols.map((other) => other.name).join(", ");
    throw new Refusal([`${name}: not in this scenario, which has ${available}.`]);
  }
  yield { kind: "site", ...buildSiteLayout(built) };
  const recorder = new TraceRecorder(built);
  let chunk: TraceChunk | undefined;
  const traced = { ...built, world: { ...built.world, trace: recorder.trace } };
  const steps = runProtocol(traced, builtProtocol, {
    omitsFollowedLife: true,
    observers: recorder.observers,
    instants: [...recorder.probeInstants, ...progressInstants(built.world.durationUs, onProgress)].sort(
      (a, b) => a.atUs - b.atUs,
    ),
    sliceEnds: (world) => {
      chunk = recorder.takeChunk(world);
    },
  });
  // The steps after the run's end belong to its controls without faults, which have no chunks.
  while (chunk?.untilUs !== built.world.durationUs && !steps.next().done) yield { kind: "reel", ...chunk! };
}

/** Converts an error into messages for the page. */
export function toProblemMessages(error: unknown): readonly string[] {
  if (error instanceof Refusal) return error.problems;
  if (error instanceof ScenarioError) return refuseProblems(error.problems).problems;
  return [`A bug in the simulator: ${error instanceof Error ? error.message : error}`];
}
