/** Handles a page's simulation requests as generators, so that the worker can cancel between steps. */
import { type Built, build } from "../../experiment/build/build.ts";
import { protocolRun } from "../../experiment/protocol-run.ts";
import { runBuilt } from "../../experiment/run.ts";
import { ScenarioError } from "../../library/load-scenario.ts";
import { sentencesOf } from "../../library/scenario-file.ts";
import { withComparison } from "../../study/comparison.ts";
import type { OnLog, Reel, WithoutId } from "../messages.ts";
import { inWords, openToSimulate } from "./asked.ts";
import { Film } from "./film.ts";
import { judge } from "./judge.ts";
import type { WorkerAnswer, WorkerRequest } from "./port.ts";
import { Refusal } from "./refusal.ts";
import { settingsShown } from "./settings.ts";
import { siteOf } from "./site.ts";
import { Help, worldsOf } from "./worlds.ts";

type Said = WithoutId<WorkerAnswer>;
export type Task = Exclude<WorkerRequest, { readonly kind: "stop" | "help" | "conclude" } | OnLog>;

/** Yields all responses to a request, or `undefined` while waiting for helper workers. Never throws. */
export function* answersTo(task: Task, help = new Help()): Generator<WorkerAnswer | undefined, void> {
  const { id } = task;
  try {
    for (const said of work(task, help)) yield said && ({ id, ...said } as WorkerAnswer);
    yield { id, kind: "done" };
  } catch (error) {
    yield { id, kind: "refused", problems: problemsOf(error) };
  }
}

function* work(task: Task, help: Help): Generator<Said | undefined, void> {
  if (task.kind === "judge") {
    openToSimulate(task.asked);
    yield* judge(task.asked, task.worlds, help);
    return;
  }
  if (task.kind === "world") {
    yield* world(task);
    return;
  }
  if (task.kind === "settings") {
    yield { kind: "settings", ...settingsShown(task.asked) };
    return;
  }
  const asked = openToSimulate(task.asked);
  try {
    const built = build(asked.opened.scenario, asked.opened.text);
    if (task.kind === "open") yield { kind: "site", ...siteOf(built) };
    else if (task.kind === "run") yield* run(built);
    else yield* film(built, task.protocol);
  } catch (error) {
    throw inWords(error, asked);
  }
}

/** Simulates one seed for another worker's comparison. */
function* world({ asked, worlds, place }: Extract<Task, { readonly kind: "world" }>): Generator<Said, void> {
  const steps = worldsOf(asked, worlds).simulate(place);
  let step = steps.next();
  for (; !step.done; step = steps.next()) yield { kind: "progress", done: step.value };
  yield { kind: "world", told: step.value };
}

function* run(built: Built): Generator<Said, void> {
  const steps = runBuilt(built);
  let step = steps.next();
  for (; !step.done; step = steps.next()) yield { kind: "progress", done: step.value.done };
  yield { kind: "ran", result: withComparison(step.value.result) };
}

function* film(built: Built, name: string): Generator<Said, void> {
  const one = built.protocols.find((protocol) => protocol.name === name);
  if (one === undefined) {
    const known = built.protocols.map((other) => other.name).join(", ");
    throw new Refusal([`${name}: not in this scenario, which has ${known}.`]);
  }
  yield { kind: "site", ...siteOf(built) };
  const film = new Film(built);
  let reel: Reel | undefined;
  const traced = { ...built, world: { ...built.world, trace: film.trace } };
  const steps = protocolRun(traced, one, {
    observers: film.observers,
    instants: film.looks,
    sliceEnds: (world) => {
      reel = film.reel(world);
    },
  });
  for (let step = steps.next(); !step.done; step = steps.next()) yield { kind: "reel", ...reel! };
}

/** Converts an error into messages for the page. */
export function problemsOf(error: unknown): readonly string[] {
  if (error instanceof Refusal) return error.problems;
  if (error instanceof ScenarioError) return sentencesOf(error.problems);
  return [`A bug in the simulator: ${error instanceof Error ? error.message : error}`];
}
