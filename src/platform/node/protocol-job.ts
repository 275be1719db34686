/** Simulates one protocol of a run inside a worker. */

import { BoundedCache } from "../../../models/base/bounded-cache.ts";
import { runToEnd, SLICES } from "../../run/base/slices.ts";
import { type ProtocolRunOptions, runProtocol } from "../../run/phases/protocol-run.ts";
import { provisionalResult } from "../../run/phases/provisional.ts";
import type { DelegatedOutcome } from "../../run/run.ts";
import { type BuiltScenario, build } from "../../run/setup/build.ts";
import { Tabulation } from "../../run/tables/run-tables.ts";
import { openJobScenario, type WrittenSource } from "./job-scenario.ts";

interface DelegationOptions extends Pick<ProtocolRunOptions, "onLoad"> {
  /** Whether the outcome has the protocol's tables. */
  readonly tables: boolean | undefined;
  readonly isChecked?: boolean | undefined;
}

/** A protocol job simulates one protocol of a parallel run. It shares memory with its sender, so it stays within the process. */
export interface ProtocolJob extends DelegationOptions {
  readonly kind: "protocol";
  /** The hash of the simulator's code. */
  readonly code: string;
  /** The request of this source has the scenario's text. */
  readonly source: WrittenSource;
  readonly protocol: string;
  /** This array has one element in shared memory, which counts the slices done. */
  readonly slices: Int32Array;
  /** So has this one, which is 1 while the channel is overloaded. */
  readonly overload: Int32Array;
}

/** All jobs of a thread belong to the same run, so the thread builds it once. */
const builtCache = new BoundedCache<BuiltScenario>(1);

/**
 * Simulates a job's protocol, and counts its progress in `job.slices`.
 * @throws Error for any problem; the thread that sent the job then simulates the protocol itself
 */
export function simulateProtocol(job: ProtocolJob): DelegatedOutcome {
  const built = builtCache.get(JSON.stringify(job.source), () => {
    const opened = openJobScenario(job.source);
    if (!opened.ok) throw new Error(opened.failure);
    return build(opened.scenario, opened.text);
  });
  const onLoad = (isOverloaded: boolean) => Atomics.store(job.overload, 0, Number(isOverloaded));
  return runToEnd(runDelegated(built, job.protocol, { ...job, onLoad }), () => Atomics.add(job.slices, 0, 1));
}

/** Simulates one protocol for a run that is assembled elsewhere, and yields the fraction done. */
export function* runDelegated(
  built: BuiltScenario,
  protocolName: string,
  { tables, isChecked, onLoad }: DelegationOptions,
): Generator<number, DelegatedOutcome> {
  const tabulation = tables ? new Tabulation(built, SLICES) : undefined;
  const protocol = built.protocols.find(({ name }) => name === protocolName)!;
  const outcome = yield* runProtocol(built, protocol, { tabulation, isChecked, onLoad });
  return {
    ...outcome,
    tabulated: tabulation?.export(),
    provisional: provisionalResult(built, protocolName, outcome.result),
  };
}
