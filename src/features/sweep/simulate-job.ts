/** Runs one job of a sweep inside a worker. */
import { join, sep } from "node:path";
import { MS_PER_S } from "../../../models/base/units.ts";
import {
  openLoaded,
  problemLines,
  type ReadFile,
  readInputFile,
  setupProblem,
} from "../../platform/node/scenario-file.ts";
import { idleListeningWarnings } from "../../run/metrics/idle-listening-warning.ts";
import { runStepwise } from "../../run/run.ts";
import { SetupError } from "../../run/setup/setup-error.ts";
import { BoundedCache } from "../../scenario/bounded-cache.ts";
import { findCustomKindUses } from "../../scenario/custom-modules.ts";
import { ScenarioLoader } from "../../scenario/load.ts";
import type { StoredArm } from "../../study/store/missing-jobs.ts";
import type { SimulationOutcome } from "../../study/store/sweep-store.ts";
import type { RunMetadata, SweepAnswer, SweepJob } from "./worker-messages.ts";

/** File name used in messages. */
const PSEUDO_FILE = "a run of the sweep";
/** Line numbers refer to generated text, so they are removed from messages. */
const PSEUDO_FILE_LOCATION = new RegExp(`${PSEUDO_FILE}:\\d+:\\d+ `, "g");

/** Parsed scenarios, about 1 MB each; another seed then loads ten times faster. The size is our choice. */
const familyCache = new BoundedCache<ScenarioLoader>(16);

/** Scenarios that reproduced their digest in this thread. Further seeds run only once, unless user code may be nondeterministic. */
const repeatable = new WeakSet<ScenarioLoader>();

/** Formats problems without machine-specific paths. */
function formatProblems(problems: Parameters<typeof problemLines>[0], directory: string): string {
  return problemLines(problems).join(" ").replaceAll(`${directory}${sep}`, "").replaceAll(PSEUDO_FILE_LOCATION, "");
}

export type PostAnswer = (answer: SweepAnswer) => void;

/** Simulates arms in one world. On failure each is retried alone, so that only the culprit fails. */
export function simulateJob(job: SweepJob, arms: readonly StoredArm[], post: PostAnswer): void {
  const steps = simulateJobStepwise(job, arms, post);
  while (!steps.next().done);
}

/**
 * Interruptible form of {@link simulateJob}: yields the fraction done.
 * @param read reads an input file
 */
export function* simulateJobStepwise(
  job: SweepJob,
  arms: readonly StoredArm[],
  post: PostAnswer,
  read: ReadFile = readInputFile,
): Generator<number, void> {
  const startMs = performance.now();
  const fail = (failure: string): readonly SimulationOutcome[] =>
    arms.map(({ id }) => ({ arm: id, seed: job.seed, tookS: (performance.now() - startMs) / MS_PER_S, failure }));
  const names = uniqueProtocolNames(arms);
  const protocols = Object.fromEntries(arms.map(({ entry }, i) => [names[i], JSON.parse(entry)]));
  const text = JSON.stringify({ ...JSON.parse(job.world), title: "sweep", protocols });
  const { directory } = job;
  const request = { file: join(directory, PSEUDO_FILE), seed: job.seed, set: [] };
  const family = familyCache.get(`${request.file}\n${text}`, () => new ScenarioLoader(text, { file: request.file }));
  const opened = openLoaded(family.load([], job.seed), request, read);
  if (!opened.ok) {
    post({ kind: "finished", finished: fail(formatProblems(opened.problems, directory)), about: undefined });
    return;
  }
  const changed = opened.files.find(({ written, sha256 }) => job.hashes[written] !== sha256);
  if (changed !== undefined) {
    const failure = `${changed.written} was changed since the sweep began: start it again.`;
    post({ kind: "finished", finished: fail(failure), about: undefined });
    return;
  }
  const userModules = findCustomKindUses(opened.scenario.settings);
  try {
    const isTrusted = repeatable.has(family) && userModules.every(({ unsteady }) => unsteady === undefined);
    const steps = runStepwise(opened.scenario, opened.text, { ownCode: isTrusted ? "trusted" : "repeated" });
    let step = steps.next();
    for (; !step.done; step = steps.next()) yield step.value.done;
    const { result } = step.value;
    repeatable.add(family);
    const tookS = (performance.now() - startMs) / MS_PER_S / arms.length;
    const finished = arms.map(({ id }, i): SimulationOutcome => {
      const { digest, metrics, notes, readsTruth, alarms } = result.protocols[names[i]!]!;
      return { arm: id, seed: job.seed, tookS, digest, metrics, notes, readsTruth, ...(alarms && { alarms }) };
    });
    const { nodes, durationS, warmupS, sensorUnit, assumptions } = result;
    // The study derives idle-listening warnings from all its results instead.
    const idle = idleListeningWarnings([Object.values(result.protocols).map(({ metrics }) => metrics)]);
    const warnings = result.warnings.filter((one) => !idle.includes(one));
    const about: RunMetadata = { nodes, durationS, warmupS, sensorUnit, warnings, assumptions };
    post({ kind: "finished", finished, about });
  } catch (error) {
    if (arms.length > 1) for (const arm of arms) yield* simulateJobStepwise(job, [arm], post, read);
    else {
      const reason =
        error instanceof SetupError || userModules.length > 0
          ? formatProblems([setupProblem(request, opened.scenario, error)], directory)
          : `a bug in the simulator: ${error instanceof Error ? error.message : error}`;
      post({ kind: "finished", finished: fail(reason), about: undefined });
    }
  }
}

/** Keeps the scenario's protocol names for messages, numbering duplicates. */
function uniqueProtocolNames(arms: readonly StoredArm[]): readonly string[] {
  const used = new Set<string>();
  return arms.map(({ protocol }) => {
    let name = protocol;
    for (let i = 2; used.has(name); i++) name = `${protocol}-${i}`;
    used.add(name);
    return name;
  });
}
