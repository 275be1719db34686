/**
 * Simulates a run's protocols on several cores. This thread takes them from the first on, and the pool's threads from the last,
 * after the quietest. Whatever fails in the pool is repeated here, so results and errors are those of a sequential run.
 */
import { statSync } from "node:fs";
import { availableParallelism } from "node:os";
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { sumBy } from "../../../models/base/sums.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { codeIdentity } from "../../bundle/code-identity.ts";
import { machineMemoryBytes } from "../../platform/node/machine-memory.ts";
import type { ProtocolJob } from "../../platform/node/protocol-job.ts";
import type { OpenedScenario } from "../../platform/node/scenario-file.ts";
import { ThreadPool } from "../../platform/node/thread-pool.ts";
import { SLICES } from "../../run/base/slices.ts";
import type { DelegatedOutcome } from "../../run/run.ts";
import type { MemoryNeed } from "../../run/setup/memory.ts";
import { findCustomKindUses } from "../../scenario/custom-modules.ts";
import { neuralEncoders } from "../../scenario/trained-encoders.ts";
import { contentKey } from "../../study/store/cache-keys.ts";
import type { OnStage } from "../command-result.ts";
import {
  buildingStage,
  type OpenedRun,
  type RunPart,
  reportWarnings,
  type SimulationOptions,
  type SimulationOutput,
  simulateWithProgress,
  simulation,
  toStage,
} from "../simulation/index.ts";

/** About what a new thread spends on loading and compiling its code. */
const THREAD_COST_S = 1;
/** Share of the machine's memory that all threads may take, if each needs as much as the process so far, or as the largest run. Our choice. */
const MEMORY_SHARE = 0.5;
/** Interval of progress reports while this thread only waits. Our choice. */
const POLL_MS = 20;

export interface ThreadOptions {
  /** Most protocols to simulate at a time. Default: one per core. */
  readonly workers?: number | undefined;
  /** Further threads start once the run has taken this much CPU time, and is projected to take as much again. */
  readonly threadCostS?: number;
}

/** Like {@link simulateWithProgress}. With more than one worker, the run must have no trace, profile, checkpoint or fork. */
export async function simulateInParallel(
  run: OpenedRun,
  options: SimulationOptions,
  onStage: OnStage,
  { workers = availableParallelism(), threadCostS = THREAD_COST_S }: ThreadOptions = {},
): Promise<SimulationOutput> {
  const [part] = run.parts;
  if (workers === 1 || !canDelegate(part.opened)) return simulateWithProgress(run, options, onStage);
  onStage(buildingStage(run));
  const names = Object.keys(part.opened.scenario.settings.protocols);
  const others = new DelegatedProtocols(part, options);
  let needs: readonly MemoryNeed[] = [];
  const steps = simulation(run, {
    ...options,
    delegated: (name) => others.take(name),
    onMemoryEstimate: (estimated, warnings) => {
      needs = estimated;
      reportWarnings(run, warnings, onStage);
    },
  });
  let startS: number | undefined;
  try {
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done) return step.value;
      const { done } = step.value;
      onStage({ ...others.overload(), ...toStage(names, step.value), done: done + others.progress() / names.length });
      startS ??= threadCpuS();
      if (others.isStarted) await (others.isAwaited ? sleep(POLL_MS) : setImmediate());
      else if ((threadCpuS() - startS) * Math.min(1, (1 - done) / done) > threadCostS)
        await others.start(Math.min(workers, threadsFitting(Math.max(...needs.map(({ bytes }) => bytes)))) - 1, needs);
    }
  } finally {
    await others.end();
  }
}

/** The threads that the trials of a finished run may use. */
export function trialThreads(
  opened: OpenedScenario,
  { workers = availableParallelism(), threadCostS = THREAD_COST_S }: ThreadOptions,
): { readonly workers: number; readonly threadCostS: number } {
  return { workers: canDelegate(opened) ? Math.min(workers, threadsFitting(0)) : 1, threadCostS };
}

/** User code may keep state between protocols, a neural encoder would encode everything again, and a pipe can be read only once. */
function canDelegate({ scenario, files }: OpenedScenario): boolean {
  return (
    findCustomKindUses(scenario.settings).length === 0 &&
    neuralEncoders(scenario.settings).length === 0 &&
    files.every(({ absolute }) => statSync(absolute, { throwIfNoEntry: false })?.isFile())
  );
}

/** The number of threads that the memory of the machine or container allows. */
function threadsFitting(runBytes: number): number {
  return Math.max(1, Math.floor((MEMORY_SHARE * machineMemoryBytes()) / Math.max(runBytes, process.memoryUsage.rss())));
}

/** Unlike wall time, it does not grow with the machine's load. */
function threadCpuS(): number {
  return process.threadCpuUsage().user / US_PER_S;
}

interface Delegation {
  readonly slices: Int32Array;
  readonly overload: Int32Array;
  readonly controller: AbortController;
  /** Whether the run has reached this protocol, and counts its progress itself. */
  isTaken?: true;
  outcome?: DelegatedOutcome | Error;
}

/** The protocols that this thread has not reached yet, and the threads that simulate them meanwhile. */
class DelegatedProtocols {
  isStarted = false;
  /** Whether this thread has nothing to do but wait for another. */
  isAwaited = false;
  readonly #part: RunPart;
  readonly #options: SimulationOptions;
  readonly #pool = new ThreadPool();
  readonly #unclaimed: string[];
  readonly #delegations = new Map<string, Delegation>();
  readonly #threads: Promise<void>[] = [];

  constructor(part: RunPart, options: SimulationOptions) {
    this.#part = part;
    this.#options = options;
    this.#unclaimed = Object.keys(part.opened.scenario.settings.protocols).slice(1);
  }

  async start(threads: number, needs: readonly MemoryNeed[]): Promise<void> {
    this.isStarted = true;
    if (threads === 0 || this.#unclaimed.length === 0) return;
    const code = await codeIdentity();
    // The protocol with the fewest messages probably ends first, and so gives the user early figures.
    const waiting = needs.filter(({ protocol }) => this.#unclaimed.includes(protocol));
    const quietest = waiting.toSorted((a, b) => a.messages - b.messages).at(0)?.protocol;
    this.#unclaimed.push(...this.#unclaimed.splice(this.#unclaimed.indexOf(quietest!), 1));
    while (this.#threads.length < threads && this.#unclaimed.length > 0) this.#threads.push(this.#work(code));
  }

  /** The sum of the fractions done of the protocols not yet taken. */
  progress(): number {
    const later = [...this.#delegations.values()].filter(({ isTaken }) => !isTaken);
    return sumBy(later, ({ slices }) => Atomics.load(slices, 0)) / SLICES;
  }

  /** Names a protocol whose channel is overloaded in another thread, if there is one. */
  overload(): { readonly overloaded: string } | undefined {
    const found = [...this.#delegations].find(([, { overload, outcome }]) => !outcome && Atomics.load(overload, 0));
    return found && { overloaded: found[0] };
  }

  /** Waits for a protocol if another thread is simulating it. Protocols must be taken in order. */
  *take(protocol: string): Generator<number, DelegatedOutcome | undefined> {
    if (this.#unclaimed.includes(protocol)) this.#unclaimed.splice(this.#unclaimed.indexOf(protocol), 1);
    const delegation = this.#delegations.get(protocol);
    if (delegation === undefined) return undefined;
    delegation.isTaken = true;
    try {
      // A thread that is still loading or building would finish later than this one.
      if (Atomics.load(delegation.slices, 0) === 0) return undefined;
      this.isAwaited = true;
      while (delegation.outcome === undefined) yield Atomics.load(delegation.slices, 0) / SLICES;
      return delegation.outcome instanceof Error ? undefined : delegation.outcome;
    } finally {
      this.isAwaited = false;
      this.#delegations.delete(protocol);
      delegation.controller.abort();
    }
  }

  async end(): Promise<void> {
    this.#unclaimed.length = 0;
    for (const { controller } of this.#delegations.values()) controller.abort();
    await Promise.all(this.#threads);
  }

  /** Keeps one thread busy until no protocol is left or one fails, and then ends it. */
  async #work(code: string): Promise<void> {
    const { opened } = this.#part;
    const { tables, isChecked } = this.#options;
    const request = { ...this.#part.request, text: opened.scenario.text };
    const hashes = Object.fromEntries(opened.files.map((file) => [file.written, contentKey(file)]));
    const source = { kind: "written", request, hashes } as const;
    for (let protocol = this.#unclaimed.pop(); protocol !== undefined; protocol = this.#unclaimed.pop()) {
      const [slices, overload] = [0, 1].map(() => new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)));
      const delegation: Delegation = { slices, overload, controller: new AbortController() };
      this.#delegations.set(protocol, delegation);
      const job: ProtocolJob = { kind: "protocol", code, source, protocol, slices, overload, tables, isChecked };
      delegation.outcome = await this.#pool.call<DelegatedOutcome>(job, delegation.controller.signal);
      if (delegation.outcome instanceof Error) break;
      this.#options.onProtocolEnd?.(delegation.outcome.provisional);
    }
    await this.#pool.end();
  }
}
