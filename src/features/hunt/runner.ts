/** Runs a hunt's trials in threads. Outcomes count in the order of the trials, so the number of threads changes no result. */
import { dirname } from "node:path";
import { MS_PER_S } from "../../../models/base/units.ts";
import type { Request } from "../../platform/node/command.ts";
import { ScenarioError } from "../../platform/node/load-scenario.ts";
import { startThread } from "../../platform/node/thread.ts";
import { ThreadPool } from "../../platform/node/thread-pool.ts";
import type { ScenarioProblem } from "../../scenario/problem.ts";
import { prepareFolder, saveFinding } from "./finding-files.ts";
import type { HuntFinding, HuntResult } from "./findings.ts";
import type { Failure } from "./judge.ts";
import { type FailureGroup, Tally, type TrialOutcome } from "./tally.ts";
import type { HuntTasks } from "./trial-tasks.ts";

/** TypeScript in a clone and JavaScript in a bundle, like this file. */
const WORKER = new URL(import.meta.url.endsWith(".ts") ? "./hunt-worker.ts" : "./hunt-worker.js", import.meta.url);

/** With a time limit, how long one finding may be shrunk. Own choice: several times what 400 usual runs take. */
const SHRINK_LIMIT_MS = 120_000;

export interface HuntProgress {
  readonly runs: number;
  readonly findings: number;
  /** Number of findings that are not yet shrunk. */
  readonly shrinking: number;
  readonly elapsedS: number;
}

/** Checked options. */
export interface HuntPlan {
  readonly runs: number;
  readonly timeS: number;
  readonly workers: number;
  readonly shard: { readonly part: number; readonly of: number };
  readonly out?: string | undefined;
  readonly onProgress?: ((progress: HuntProgress) => void) | undefined;
  readonly onFinding?: ((finding: HuntFinding) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** An abort ends the hunt with what it has found; it throws the signal's reason only before the first trial. */
export async function runHunt(request: Request, plan: HuntPlan): Promise<HuntResult> {
  const { runs, timeS, workers, shard, out, onProgress, onFinding } = plan;
  const startMs = performance.now();
  const elapsedS = () => (performance.now() - startMs) / MS_PER_S;
  const failed = new AbortController();
  const stopped = new AbortController();
  const signal = AbortSignal.any([failed.signal, plan.signal ?? []].flat());
  const searching = AbortSignal.any([signal, stopped.signal]);
  const pool = new ThreadPool(() => startThread(WORKER));
  const job = { request, folder: out ?? dirname(request.file) };
  /** Resolves to an error if the thread dies, as it does at an abort. */
  const call = async <T extends keyof HuntTasks>(until: AbortSignal, task: T, ...input: Parameters<HuntTasks[T]>) => {
    type Reply = { value: Awaited<ReturnType<HuntTasks[T]>>; problems?: readonly ScenarioProblem[] };
    const answer = until.aborted ? new Error("aborted") : await pool.call<Reply>({ ...job, task, input }, until);
    if (answer instanceof Error) return answer;
    if (answer.problems !== undefined) throw new ScenarioError(answer.problems);
    return answer.value;
  };
  const trialIndex = (place: number) => shard.part - 1 + place * shard.of;
  const tally = new Tally();
  const early = new Map<number, TrialOutcome | Error>();
  const unshrunk: FailureGroup[] = [];
  const findings = new Map<FailureGroup, HuntFinding>();
  let begun = 0;
  let opened: ReturnType<HuntTasks["open"]> | undefined;

  const runTrial = async (place: number) => {
    const outcome = await call(searching, "judge", trialIndex(place));
    if (searching.aborted) return;
    early.set(place, outcome);
    for (let next = tally.runs; early.has(next) && tally.stoppedBy === undefined; early.delete(next++))
      unshrunk.push(...tally.add(trialIndex(next), early.get(next)!));
    if (tally.stoppedBy !== undefined) stopped.abort();
  };
  const report = async (group: FailureGroup) => {
    const { index, failure, isFatal } = group;
    // Each step of shrinking a storm can take a minute.
    const until = Number.isFinite(timeS) ? AbortSignal.any([signal, AbortSignal.timeout(SHRINK_LIMIT_MS)]) : signal;
    // Each step of shrinking an endless loop would wait for the watchdog.
    let example = isFatal ? undefined : await call(until, "shrink", index, failure as Failure);
    if (example === undefined || example instanceof Error)
      example = await call(failed.signal, "describe", index, failure);
    if (example instanceof Error) throw example;
    const finding = { ...example, run: index + 1, count: group.count };
    findings.set(group, { ...finding, ...(out !== undefined && saveFinding(out, finding)) });
    onFinding?.(findings.get(group)!);
  };
  const work = async () => {
    const base = await call(signal, "open");
    if (base instanceof Error) return signal.aborted ? undefined : failed.abort(base);
    if (opened === undefined && out !== undefined) prepareFolder(out);
    opened ??= base;
    job.request = { ...request, text: opened.text }; // for threads that replace dead ones
    for (;;) {
      if (unshrunk.length > 0) await report(unshrunk.shift()!);
      else if (searching.aborted || trialIndex(begun) >= runs || (begun > 0 && elapsedS() >= timeS)) return;
      else await runTrial(begun++);
      const found = tally.groups.length;
      onProgress?.({ runs: tally.runs, findings: found, shrinking: found - findings.size, elapsedS: elapsedS() });
    }
  };

  await Promise.all(Array.from({ length: workers }, () => work().catch((error) => failed.abort(error))));
  await pool.end();
  failed.signal.throwIfAborted();
  if (opened === undefined) throw signal.reason;
  const { scenario, seed, protocols, hazards } = opened;
  const limit = trialIndex(tally.runs) >= runs ? "runs" : "time";
  // A run that crashed adds no coverage, but its protocol was tried.
  const unbroken = protocols.filter((name) => ![...findings.values()].some(({ protocol }) => protocol === name));
  return {
    scenario,
    seed,
    tookS: elapsedS(),
    stoppedBy: signal.aborted ? "signal" : (tally.stoppedBy ?? limit),
    findings: tally.groups.map((group) => ({ ...findings.get(group)!, count: group.count })),
    ...tally.summarise(unbroken, hazards),
  };
}
