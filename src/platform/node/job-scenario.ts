/** Opens the scenario of a job inside a worker, and words the job's failures. */

import { join, sep } from "node:path";
import { BoundedCache } from "../../../models/base/bounded-cache.ts";
import { problemText } from "../../../models/base/setting-error.ts";
import type { ReadFile } from "../../loader/input-files.ts";
import { ScenarioLoader } from "../../loader/load.ts";
import { SetupError } from "../../run/base/setup-error.ts";
import { type CustomKindUse, findCustomKindUses } from "../../scenario/custom-modules.ts";
import { formatProblem, type ScenarioProblem } from "../../scenario/problem.ts";
import type { InputHashes, JobArm, JobBase } from "../../study/job.ts";
import { contentKey } from "../../study/store/cache-keys.ts";
import type { Request } from "./command.ts";
import { replacePath } from "./display-path.ts";
import { type OpenedScenario, openLoaded, openScenario, setupProblem } from "./scenario-file.ts";

/** A scenario as its author wrote it, with overrides. */
export interface WrittenSource {
  readonly kind: "written";
  readonly request: Request;
  readonly hashes: InputHashes;
}

/** A scenario that a study has resolved, so that only the seed is left to apply. */
export interface ResolvedSource {
  readonly kind: "resolved";
  readonly request: Request & { readonly seed: string };
  readonly hashes: InputHashes;
  /** All seeds of a scenario have the same loader. */
  readonly loader: ScenarioLoader;
  readonly read: ReadFile;
  /** The base of the scenario's relative file names, which messages omit. */
  readonly directory: string;
  /** The name of each arm in the scenario, by the arm's id. */
  readonly protocolNames: ReadonlyMap<number, string>;
}

export type JobSource = WrittenSource | ResolvedSource;

/** A job's scenario, with input files that are those of the job's sender. */
export interface JobScenario<Source extends JobSource = JobSource> extends OpenedScenario {
  readonly source: Source;
  readonly userModules: readonly CustomKindUse[];
}

/** The file name that messages give to a resolved scenario. */
const PSEUDO_FILE = "a run of the sweep";

/** The cache holds parsed scenarios of about 1 MB each, so that another seed needs no loading. The size is our choice. */
const loaderCache = new BoundedCache<ScenarioLoader>(16);

/** Returns the source of the scenario in which `arms` are the protocols of a study's job. */
export function resolvedSource(job: JobBase, arms: readonly JobArm[], read: ReadFile): ResolvedSource {
  const { seed, hashes, directory } = job;
  const protocolNames = uniqueProtocolNames(arms);
  const protocols = Object.fromEntries(arms.map(({ id, entry }) => [protocolNames.get(id), JSON.parse(entry)]));
  const text = JSON.stringify({ ...JSON.parse(job.scenarioJson), title: "sweep", protocols });
  const file = join(directory, PSEUDO_FILE);
  const loader = loaderCache.get(`${file}\n${text}`, () => new ScenarioLoader(text, { file }));
  const request = { file, seed, set: [] };
  return { kind: "resolved", request, hashes, loader, read, directory, protocolNames };
}

/** Arms keep their protocol's name for messages, and repeated names get a number. */
function uniqueProtocolNames(arms: readonly JobArm[]): ReadonlyMap<number, string> {
  const nameById = new Map<number, string>();
  const usedNames = new Set<string>();
  for (const { id, protocol } of arms) {
    let name = protocol;
    for (let i = 2; usedNames.has(name); i++) name = `${protocol}-${i}`;
    usedNames.add(name);
    nameById.set(id, name);
  }
  return nameById;
}

/** Loads a job's scenario, reads its input files, and checks that they have not changed. */
export function openJobScenario<Source extends JobSource>(
  source: Source,
): JobScenario<Source> | { readonly ok: false; readonly failure: string } {
  const isResolved = source.kind === "resolved";
  const opened = isResolved
    ? openLoaded(source.loader.loadSeed(source.request.seed), source.request, source.read)
    : openScenario(source.request);
  if (!opened.ok) return { ok: false, failure: formatProblems(opened.problems, source) };
  const changed = opened.files.find((file) => source.hashes[file.written] !== contentKey(file));
  if (changed !== undefined) {
    const command = isResolved ? "sweep" : "run";
    return { ok: false, failure: `${changed.written} has changed since the ${command} began: restart the ${command}.` };
  }
  return { ...opened, source, userModules: findCustomKindUses(opened.scenario.settings) };
}

/** Words an error that the set-up or the simulation of a job's scenario has thrown. */
export function describeFailure({ source, scenario, userModules }: JobScenario, error: unknown): string {
  if (error instanceof SetupError || userModules.length > 0)
    return formatProblems([setupProblem(source.request, scenario, error)], source);
  return `a bug in the simulator: ${error instanceof Error ? error.message : error}`;
}

/** A study stores its failures, so they name no path of this machine and no line of the generated text. */
function formatProblems(problems: readonly ScenarioProblem[], source: JobSource): string {
  if (source.kind === "written") return problems.map(formatProblem).join(" ");
  const lines = problems.map((problem) =>
    problem.file === source.request.file
      ? `${problem.path || PSEUDO_FILE}: ${problemText(problem)}`
      : formatProblem(problem),
  );
  return replacePath(lines.join(" "), `${source.directory}${sep}`, "");
}
