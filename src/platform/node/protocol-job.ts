/** Simulates one protocol of a run inside a worker. */

import { BoundedCache } from "../../../models/base/bounded-cache.ts";
import { runProtocol } from "../../run/protocol-run.ts";
import type { DelegatedOutcome } from "../../run/run.ts";
import { type BuiltScenario, build } from "../../run/setup/build.ts";
import { SLICES } from "../../run/slices.ts";
import { Tabulation } from "../../run/tables/run-tables.ts";
import type { Request } from "./command.ts";
import { openScenario } from "./scenario-file.ts";

export interface ProtocolJob {
  /** Hash of the simulator's code. */
  readonly code: string;
  /** With the scenario's text. */
  readonly request: Request;
  /** Of the scenario's input files, in order. */
  readonly hashes: readonly string[];
  readonly protocol: string;
  readonly tables: boolean | undefined;
  readonly isChecked: boolean | undefined;
  /** One element in shared memory, which receives the number of slices done. */
  readonly slices: Int32Array;
}

/** A thread's jobs are of the same run, which it builds once. */
const builtCache = new BoundedCache<BuiltScenario>(1);

/** @throws Error for any problem; the thread that started the job then simulates the protocol itself */
export function simulateProtocol(job: ProtocolJob): DelegatedOutcome {
  const { request, hashes, isChecked, slices } = job;
  const built = builtCache.get(JSON.stringify([request, hashes]), () => {
    const opened = openScenario(request);
    if (!opened.ok || opened.files.some(({ sha256 }, i) => sha256 !== hashes[i]))
      throw new Error("an input file has changed since the run began");
    return build(opened.scenario, opened.text);
  });
  const tabulation = job.tables ? new Tabulation(built, SLICES) : undefined;
  const protocol = built.protocols.find(({ name }) => name === job.protocol)!;
  const steps = runProtocol(built, protocol, { tabulation, isChecked });
  let step = steps.next();
  for (; !step.done; step = steps.next()) Atomics.add(slices, 0, 1);
  return { ...step.value, tabulated: tabulation?.export() };
}
