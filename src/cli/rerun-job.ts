/** Worker jobs of `resonance replay`, `diff` and `explain`, which repeat runs. */

import { ComparedRun, compareRuns, type Pair } from "../features/diff/compare-runs.ts";
import { explainRun as explanationOf } from "../features/explain/explain-run.ts";
import { verifyManifest } from "../features/run/manifest.ts";
import { type OpenedRun, openRun, RunError, storedVersion } from "../features/run/opened-run.ts";
import { buildRun, runToEnd } from "../features/run/simulation.ts";
import { checkInstant } from "../run/checkpoint/fork.ts";
import { replayDigests } from "../run/checkpoint/replay.ts";
import { QuestionError } from "../run/input-error.ts";
import { changesSince } from "../run/result-changes.ts";
import type { BuiltScenario } from "../run/setup/build.ts";
import { VERSION } from "../run/version.ts";
import { errorToMessage } from "./worker-errors.ts";
import type {
  DiffJob,
  DiffResult,
  DigestDrift,
  Digests,
  ExplainedRun,
  ExplainJob,
  JobStage,
  PostMessage,
  ReplayJob,
  ReplayResult,
  RerunJob,
} from "./worker-messages.ts";

/** An opened and built run. */
interface PreparedRun {
  readonly path: string;
  readonly run: OpenedRun;
  readonly built: BuiltScenario;
}

/** Wraps an error from opening or building a run. */
class PreparationError extends Error {
  readonly run: OpenedRun | undefined;
  constructor(cause: unknown, run: OpenedRun | undefined) {
    super("unready", { cause });
    this.run = run;
  }
}

type OnStage = (stage: JobStage) => void;

function prepareRun(
  path: string,
  set: readonly string[],
  onStage: OnStage,
  check: (built: BuiltScenario) => void = () => {},
): PreparedRun {
  let run: OpenedRun | undefined;
  try {
    run = openRun(path, set);
    const { scenario } = run.parts[0].opened;
    onStage({ name: "building", nodes: scenario.settings.nodes.count });
    const built = buildRun(run);
    check(built);
    return { path, run, built };
  } catch (error) {
    throw new PreparationError(error, run);
  }
}

/** Runs a generator to its end, scaling its progress to the range `from` … `to`. */
function runSteps<T>(steps: Generator<number, T>, from: number, to: number, onStage: OnStage): T {
  onStage({ name: "simulating", done: from });
  return runToEnd(steps, (share) => onStage({ name: "simulating", done: from + (to - from) * share }));
}

function replayRun({ run: path, untilUs: asked, isVerified }: ReplayJob, onStage: OnStage): ReplayResult {
  const { run, built } = prepareRun(path, [], onStage, ({ world }) => {
    if (asked !== undefined && asked !== world.durationUs) checkInstant(asked, world.durationUs);
  });
  const untilUs = asked ?? built.world.durationUs;
  const storedBy = storedVersion(run);
  if (!isVerified || storedBy !== undefined) {
    const expected = isVerified ? storedDigestsAt(path, run, untilUs, built.world.durationUs) : undefined;
    const damages = isVerified && run.manifest !== undefined ? verifyManifest(path, run.manifest) : [];
    const digests = runSteps(replayDigests(built, untilUs), 0, 1, onStage);
    return { untilUs, digests, expected, storedBy, changes: changesSince(storedBy ?? VERSION), damages };
  }
  const expected = runSteps(replayDigests(built, untilUs), 0, 0.5, onStage);
  const again = prepareRun(path, [], onStage).built;
  const digests = runSteps(replayDigests(again, untilUs), 0.5, 1, onStage);
  return { untilUs, digests, expected, storedBy, changes: [], damages: [] };
}

/** Digests are stored only for a run's end and its checkpoint. */
function storedDigestsAt(path: string, { manifest, checkpoint }: OpenedRun, atUs: number, durationUs: number): Digests {
  if (manifest !== undefined && atUs === durationUs) return manifest.digests;
  if (checkpoint !== undefined && atUs === checkpoint.atUs) return checkpoint.digests;
  const known = [
    ...(checkpoint === undefined ? [] : [`--until "${checkpoint.atUs / 1e6} s" (its checkpoint)`]),
    ...(manifest === undefined ? [] : [`${durationUs / 1e6} s (its end; leave --until out)`]),
  ];
  const sentence = `${path}: found no digests of ${atUs / 1e6} s, expected a time with stored digests: ${known.join(" or ")}.`;
  throw new RunError([sentence]);
}

function diffRuns({ runs, set, protocol, context, fromUs }: DiffJob, onStage: OnStage): DiffResult {
  const check = ({ world }: BuiltScenario) => fromUs === undefined || checkInstant(fromUs, world.durationUs);
  const sides = [prepareRun(runs[0], set[0], onStage, check), prepareRun(runs[1], set[1], onStage, check)] as const;
  const names = sides.map(({ built }) => built.protocols.map(({ name }) => name));
  const both = names[0].filter((name) => names[1].includes(name));
  const chosen = protocol === undefined ? both : both.filter((name) => name === protocol);
  if (chosen.length === 0) {
    const lists = sides.map(({ path }, i) => `${path} has ${names[i].join(", ")}`).join("; ");
    const what = protocol === undefined ? "no protocol" : `no protocol ${protocol}`;
    throw new RunError([`The runs have ${what} in common: ${lists}.`]);
  }
  const comparisons = chosen.map((name, i) => {
    const pair = sides.map(({ built }) => new ComparedRun(built, built.protocols.find((one) => one.name === name)!));
    const steps = compareRuns(pair[0], pair[1], { context, fromUs });
    return { protocol: name, ...runSteps(steps, i / chosen.length, (i + 1) / chosen.length, onStage) };
  });
  const only = ([0, 1] as const).map((i) =>
    protocol === undefined ? names[i].filter((name) => !both.includes(name)) : [],
  ) as unknown as Pair<readonly string[]>;
  const drifts = sides.flatMap((side, i) => (set[i].length > 0 ? [] : findDrifts(side, comparisons, i)));
  const storedBy: Pair<string | null> = [storedVersion(sides[0].run) ?? null, storedVersion(sides[1].run) ?? null];
  const changes = storedBy.map((version) => changesSince(version ?? VERSION)).sort((a, b) => b.length - a.length)[0];
  return { runs, storedBy, changes, drifts, only, comparisons };
}

/** Protocols whose stored digests this version does not reproduce. */
function findDrifts({ path, run }: PreparedRun, comparisons: DiffResult["comparisons"], side: number): DigestDrift[] {
  const { manifest } = run;
  if (manifest === undefined) return [];
  return comparisons.flatMap(({ protocol, digests }) => {
    const stored = manifest.digests[protocol] ?? "none";
    const found = digests[side];
    return stored === found ? [] : [{ run: path, protocol, stored, found, storedBy: manifest.version }];
  });
}

function explainRun({ run: path, set, protocol, question }: ExplainJob, onStage: OnStage): ExplainedRun {
  const { run, built } = prepareRun(path, set, onStage);
  const chosen = protocol === undefined ? built.protocols : built.protocols.filter(({ name }) => name === protocol);
  if (chosen.length === 0) {
    const names = built.protocols.map(({ name }) => name).join(", ");
    throw new RunError([`--protocol ${protocol}: ${path} has ${names}.`]);
  }
  const protocols = chosen.map((one, i) =>
    runSteps(explanationOf(built, one, question), i / chosen.length, (i + 1) / chosen.length, onStage),
  );
  const stored = set.length > 0 ? undefined : run.manifest?.digests;
  const drifted = protocols.flatMap(({ protocol: name, survey }) =>
    stored === undefined || survey === undefined || survey.digest === stored[name] ? [] : [name],
  );
  const names = built.world.nodes.map(({ name }) => name);
  return { protocols, names, storedBy: storedVersion(run) ?? null, drifted };
}

function dispatchJob(job: RerunJob, onStage: OnStage): ReplayResult | DiffResult | ExplainedRun {
  if (job.kind === "explain") return explainRun(job, onStage);
  return job.kind === "replay" ? replayRun(job, onStage) : diffRuns(job, onStage);
}

/** Reports the job's result, or an error. */
export async function runRerunJob(
  job: RerunJob,
  tell: PostMessage<ReplayResult | DiffResult | ExplainedRun>,
): Promise<void> {
  const onStage: OnStage = (stage) => tell({ kind: "progress", stage });
  try {
    tell({ kind: "done", answer: dispatchJob(job, onStage) });
  } catch (error) {
    if (error instanceof QuestionError) return tell({ kind: "rejected", sentences: [error.message] });
    if (!(error instanceof PreparationError || error instanceof RunError)) throw error;
    tell(error instanceof PreparationError ? errorToMessage(error.cause, error.run) : errorToMessage(error, undefined));
  }
}
