/** Worker jobs of `resonance replay`, `diff` and `explain`, which repeat runs. */
import type { Built } from "../experiment/build/build.ts";
import { checkInstant } from "../experiment/checkpoint/forked.ts";
import { replay } from "../experiment/checkpoint/replay.ts";
import { compare, type Pair } from "../experiment/diff/compare.ts";
import { Side } from "../experiment/diff/side.ts";
import { explanationOf, QuestionError } from "../experiment/explain/explain.ts";
import { changesSince } from "../experiment/result-changes.ts";
import { VERSION } from "../experiment/version.ts";
import { damagesIn } from "../library/manifest.ts";
import { type OpenedRun, openRun, RunError, writerOf } from "../library/opened-run.ts";
import { builtOf, toTheEnd } from "../library/simulation.ts";
import type { Stage, Tell } from "./port.ts";
import { rejectionOf } from "./rejection.ts";
import type {
  Diffed,
  DiffJob,
  Digests,
  Drift,
  ExplainedRun,
  ExplainJob,
  Replayed,
  ReplayJob,
  RerunJob,
} from "./rerun.ts";

/** An opened and built run. */
interface Ready {
  readonly path: string;
  readonly run: OpenedRun;
  readonly built: Built;
}

/** Wraps an error from opening or building a run. */
class Unready extends Error {
  readonly run: OpenedRun | undefined;
  constructor(cause: unknown, run: OpenedRun | undefined) {
    super("unready", { cause });
    this.run = run;
  }
}

type OnStage = (stage: Stage) => void;

function ready(
  path: string,
  set: readonly string[],
  onStage: OnStage,
  check: (built: Built) => void = () => {},
): Ready {
  let run: OpenedRun | undefined;
  try {
    run = openRun(path, set);
    const { scenario } = run.parts[0].opened;
    onStage({ name: "building", nodes: scenario.settings.nodes.count });
    const built = builtOf(run);
    check(built);
    return { path, run, built };
  } catch (error) {
    throw new Unready(error, run);
  }
}

/** Runs a generator to its end, scaling its progress to the range `from` … `to`. */
function done<T>(steps: Generator<number, T>, from: number, to: number, onStage: OnStage): T {
  onStage({ name: "simulating", done: from });
  return toTheEnd(steps, (share) => onStage({ name: "simulating", done: from + (to - from) * share }));
}

function replayed({ run: path, untilUs: asked, isVerified }: ReplayJob, onStage: OnStage): Replayed {
  const { run, built } = ready(path, [], onStage, ({ world }) => {
    if (asked !== undefined && asked !== world.durationUs) checkInstant(asked, world.durationUs);
  });
  const untilUs = asked ?? built.world.durationUs;
  const storedBy = writerOf(run);
  if (!isVerified || storedBy !== undefined) {
    const expected = isVerified ? storedAt(path, run, untilUs, built.world.durationUs) : undefined;
    const damages = isVerified && run.manifest !== undefined ? damagesIn(path, run.manifest) : [];
    const digests = done(replay(built, untilUs), 0, 1, onStage);
    return { untilUs, digests, expected, storedBy, changes: changesSince(storedBy ?? VERSION), damages };
  }
  const expected = done(replay(built, untilUs), 0, 0.5, onStage);
  const again = ready(path, [], onStage).built;
  const digests = done(replay(again, untilUs), 0.5, 1, onStage);
  return { untilUs, digests, expected, storedBy, changes: [], damages: [] };
}

/** Digests are stored only for a run's end and its checkpoint. */
function storedAt(path: string, { manifest, checkpoint }: OpenedRun, atUs: number, durationUs: number): Digests {
  if (manifest !== undefined && atUs === durationUs) return manifest.digests;
  if (checkpoint !== undefined && atUs === checkpoint.atUs) return checkpoint.digests;
  const known = [
    ...(checkpoint === undefined ? [] : [`--until "${checkpoint.atUs / 1e6} s" (its checkpoint)`]),
    ...(manifest === undefined ? [] : [`${durationUs / 1e6} s (its end; leave --until out)`]),
  ];
  const sentence = `${path}: found no digests of ${atUs / 1e6} s, expected a time with stored digests: ${known.join(" or ")}.`;
  throw new RunError([sentence]);
}

function diffed({ runs, set, protocol, context, fromUs }: DiffJob, onStage: OnStage): Diffed {
  const check = ({ world }: Built) => fromUs === undefined || checkInstant(fromUs, world.durationUs);
  const sides = [ready(runs[0], set[0], onStage, check), ready(runs[1], set[1], onStage, check)] as const;
  const names = sides.map(({ built }) => built.protocols.map(({ name }) => name));
  const both = names[0].filter((name) => names[1].includes(name));
  const chosen = protocol === undefined ? both : both.filter((name) => name === protocol);
  if (chosen.length === 0) {
    const lists = sides.map(({ path }, i) => `${path} has ${names[i].join(", ")}`).join("; ");
    const what = protocol === undefined ? "no protocol" : `no protocol ${protocol}`;
    throw new RunError([`The runs have ${what} in common: ${lists}.`]);
  }
  const comparisons = chosen.map((name, i) => {
    const pair = sides.map(({ built }) => new Side(built, built.protocols.find((one) => one.name === name)!));
    const steps = compare(pair[0], pair[1], { context, fromUs });
    return { protocol: name, ...done(steps, i / chosen.length, (i + 1) / chosen.length, onStage) };
  });
  const only = ([0, 1] as const).map((i) =>
    protocol === undefined ? names[i].filter((name) => !both.includes(name)) : [],
  ) as unknown as Pair<readonly string[]>;
  const drifts = sides.flatMap((side, i) => (set[i].length > 0 ? [] : driftsOf(side, comparisons, i)));
  const storedBy: Pair<string | null> = [writerOf(sides[0].run) ?? null, writerOf(sides[1].run) ?? null];
  const changes = storedBy.map((version) => changesSince(version ?? VERSION)).sort((a, b) => b.length - a.length)[0];
  return { runs, storedBy, changes, drifts, only, comparisons };
}

/** Protocols whose stored digests this version does not reproduce. */
function driftsOf({ path, run }: Ready, comparisons: Diffed["comparisons"], side: number): Drift[] {
  const { manifest } = run;
  if (manifest === undefined) return [];
  return comparisons.flatMap(({ protocol, digests }) => {
    const stored = manifest.digests[protocol] ?? "none";
    const found = digests[side];
    return stored === found ? [] : [{ run: path, protocol, stored, found, storedBy: manifest.version }];
  });
}

function explained({ run: path, set, protocol, question }: ExplainJob, onStage: OnStage): ExplainedRun {
  const { run, built } = ready(path, set, onStage);
  const chosen = protocol === undefined ? built.protocols : built.protocols.filter(({ name }) => name === protocol);
  if (chosen.length === 0) {
    const names = built.protocols.map(({ name }) => name).join(", ");
    throw new RunError([`--protocol ${protocol}: ${path} has ${names}.`]);
  }
  const protocols = chosen.map((one, i) =>
    done(explanationOf(built, one, question), i / chosen.length, (i + 1) / chosen.length, onStage),
  );
  const stored = set.length > 0 ? undefined : run.manifest?.digests;
  const drifted = protocols.flatMap(({ protocol: name, survey }) =>
    stored === undefined || survey === undefined || survey.digest === stored[name] ? [] : [name],
  );
  const names = built.world.nodes.map(({ name }) => name);
  return { protocols, names, storedBy: writerOf(run) ?? null, drifted };
}

function answerTo(job: RerunJob, onStage: OnStage): Replayed | Diffed | ExplainedRun {
  if (job.kind === "explain") return explained(job, onStage);
  return job.kind === "replay" ? replayed(job, onStage) : diffed(job, onStage);
}

/** Reports the job's result, or an error. */
export async function work(job: RerunJob, tell: Tell<Replayed | Diffed | ExplainedRun>): Promise<void> {
  const onStage: OnStage = (stage) => tell({ kind: "progress", stage });
  try {
    tell({ kind: "done", answer: answerTo(job, onStage) });
  } catch (error) {
    if (error instanceof QuestionError) return tell({ kind: "rejected", sentences: [error.message] });
    if (!(error instanceof Unready || error instanceof RunError)) throw error;
    tell(error instanceof Unready ? rejectionOf(error.cause, error.run) : rejectionOf(error, undefined));
  }
}
