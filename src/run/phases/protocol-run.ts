/** Runs one protocol in a built world and computes its result. Every command, program and sweep uses this path. */

import { mapYields } from "../base/slices.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import { assembleProtocolResult } from "./assemble.ts";
import { diagnoseProtocol } from "./diagnose.ts";
import { measureLives, measureRun } from "./measure.ts";
import type { ProtocolOutcome, ProtocolRunOptions } from "./protocol-run-options.ts";
import { recordRun, startRun } from "./record.ts";
import { findSteadyRun } from "./steady-run.ts";

export type * from "./protocol-run-options.ts";

/** The share of the progress for the ordinary and steady runs, where a life is followed. Our choice. */
const RECORDED_SHARE = 0.05;

/**
 * Runs a protocol in slices, yielding the fraction done (0 … 1); the caller may stop at any yield. `builtWorld` is not modified and can be
 * reused for other protocols.
 */
export function* runProtocol(
  builtWorld: BuiltWorld,
  builtProtocol: BuiltProtocol,
  options: ProtocolRunOptions = {},
): Generator<number, ProtocolOutcome> {
  const run = startRun(builtWorld, builtProtocol, options);
  const share = run.lifePlan === undefined ? 1 : RECORDED_SHARE;
  const ownShare = share / (1 + (run.builtWorld.steady?.length ?? 0));
  yield* mapYields(recordRun(run, options), (done) => ownShare * done);
  const steady = yield* mapYields(findSteadyRun(run, options), (done) => ownShare + (share - ownShare) * done);
  const lives = yield* mapYields(measureLives(run, steady), (done) => share + (1 - share) * done);
  const measured = yield* mapYields(measureRun(run, lives, options), () => 1);
  const diagnostics = diagnoseProtocol(run, measured);
  return { result: assembleProtocolResult(run, measured), diagnostics };
}
