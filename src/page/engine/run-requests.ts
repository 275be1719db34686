/** Handles a page's simulation requests as generators, so that the worker can cancel between steps. */

import { Refusal } from "../../platform/browser/refusal.ts";
import { ScenarioError } from "../../platform/node/load-scenario.ts";
import { problemLines } from "../../platform/node/scenario-file.ts";
import { runProtocol } from "../../run/protocol-run.ts";
import { runBuilt } from "../../run/run.ts";
import { type BuiltScenario, build } from "../../run/setup/build.ts";
import { withComparison } from "../../study/comparison.ts";
import type { TraceChunk, UploadRequest, WithoutId } from "../messages.ts";
import { listAdjustableSettings } from "./adjustable-settings.ts";
import { openToSimulate, setupErrorToRefusal } from "./open-spec.ts";
import { runComparison } from "./run-comparison.ts";
import { getSeedRunner, SeedTracker } from "./seed-runner.ts";
import { buildSiteLayout } from "./site-layout.ts";
import { TraceRecorder } from "./trace-recorder.ts";
import type { WorkerRequest, WorkerResponse } from "./worker-messages.ts";

type ResponseBody = WithoutId<WorkerResponse>;
export type SimulationRequest = Exclude<WorkerRequest, { readonly kind: "stop" | "help" | "conclude" } | UploadRequest>;

/** Yields all responses to a request, or `undefined` while waiting for helper workers. Never throws. */
export function* handleSimulationRequest(
  task: SimulationRequest,
  help = new SeedTracker(),
): Generator<WorkerResponse | undefined, void> {
  const { id } = task;
  try {
    for (const body of dispatch(task, help)) yield body && ({ id, ...body } as WorkerResponse);
    yield { id, kind: "done" };
  } catch (error) {
    yield { id, kind: "refused", problems: toProblemMessages(error) };
  }
}

function* dispatch(task: SimulationRequest, help: SeedTracker): Generator<ResponseBody | undefined, void> {
  if (task.kind === "judge") {
    openToSimulate(task.asked);
    yield* runComparison(task.asked, task.worlds, help);
    return;
  }
  if (task.kind === "world") {
    yield* world(task);
    return;
  }
  if (task.kind === "settings") {
    yield { kind: "settings", ...listAdjustableSettings(task.asked) };
    return;
  }
  const asked = openToSimulate(task.asked);
  try {
    const built = build(asked.opened.scenario, asked.opened.text);
    if (task.kind === "open") yield { kind: "site", ...buildSiteLayout(built) };
    else if (task.kind === "run") yield* run(built);
    else yield* film(built, task.protocol);
  } catch (error) {
    throw setupErrorToRefusal(error, asked);
  }
}

/** Simulates one seed for another worker's comparison. */
function* world({
  asked,
  worlds,
  place,
}: Extract<SimulationRequest, { readonly kind: "world" }>): Generator<ResponseBody, void> {
  const steps = getSeedRunner(asked, worlds).simulate(place);
  let step = steps.next();
  for (; !step.done; step = steps.next()) yield { kind: "progress", done: step.value };
  yield { kind: "world", told: step.value };
}

function* run(built: BuiltScenario): Generator<ResponseBody, void> {
  const steps = runBuilt(built);
  let step = steps.next();
  for (; !step.done; step = steps.next()) yield { kind: "progress", done: step.value.done };
  yield { kind: "ran", result: withComparison(step.value.result) };
}

function* film(built: BuiltScenario, name: string): Generator<ResponseBody, void> {
  const one = built.protocols.find((protocol) => protocol.name === name);
  if (one === undefined) {
    const known = built.protocols.map((other) => other.name).join(", ");
    throw new Refusal([`${name}: not in this scenario, which has ${known}.`]);
  }
  yield { kind: "site", ...buildSiteLayout(built) };
  const film = new TraceRecorder(built);
  let reel: TraceChunk | undefined;
  const traced = { ...built, world: { ...built.world, trace: film.trace } };
  const steps = runProtocol(traced, one, {
    observers: film.observers,
    instants: film.probeInstants,
    sliceEnds: (world) => {
      reel = film.takeChunk(world);
    },
  });
  for (let step = steps.next(); !step.done; step = steps.next()) yield { kind: "reel", ...reel! };
}

/** Converts an error into messages for the page. */
export function toProblemMessages(error: unknown): readonly string[] {
  if (error instanceof Refusal) return error.problems;
  if (error instanceof ScenarioError) return problemLines(error.problems);
  return [`A bug in the simulator: ${error instanceof Error ? error.message : error}`];
}
