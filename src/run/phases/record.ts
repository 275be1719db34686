import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { runInSlices, SLICES, type TimedCallback } from "../base/slices.ts";
import { Invariants } from "../invariants/invariants.ts";
import { RecoveryMeter } from "../metrics/fault-recovery.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { LifePlan } from "../plan/life-plan.ts";
import type { Recorder } from "../recorders/recorder.ts";
import { type BuiltScenario, partOf } from "../setup/build.ts";
import { checkMessageCount } from "../site/node-sources.ts";
import type { ProtocolRunOptions } from "./protocol-run-options.ts";
import { createRecorders, type Recorders } from "./recorders.ts";

/** One protocol in its world, with all that watches it. */
export interface ProtocolRun {
  /** The part of the scenario with this protocol's network. */
  readonly builtWorld: BuiltWorld | BuiltScenario;
  readonly builtProtocol: BuiltProtocol;
  readonly world: World;
  readonly recorders: Recorders;
  /** Present if invariants are checked. They are no recorder, since they can abort the run. */
  readonly invariants: Invariants | undefined;
  /** Present if the run has faults to recover from. */
  readonly recovery: RecoveryMeter | undefined;
  /** Present if lifetimes come from a second, followed run. Otherwise they are projected from this one. */
  readonly lifePlan: LifePlan | undefined;
}

/** Creates a protocol's world and its recorders. No event has fired yet. */
export function startRun(
  wholeScenario: BuiltWorld,
  builtProtocol: BuiltProtocol,
  options: ProtocolRunOptions,
): ProtocolRun {
  const builtWorld = partOf(wholeScenario, builtProtocol.name);
  const { world: spec, members, audience } = builtWorld;
  const { protocol, changes } = builtProtocol;
  const lifePlan = options.omitsFollowedLife ? undefined : builtWorld.life;
  const recovery =
    builtWorld.recovery && new RecoveryMeter(builtWorld.recovery, spec, protocol, members, audience.rules.nearby);
  const checkContext = { ...builtProtocol, members, check: wholeScenario.check };
  const invariants = options.isChecked === true ? new Invariants(spec, protocol, checkContext) : undefined;
  const recorders = createRecorders({ builtWorld, builtProtocol, recovery, lifePlan }, options);

  const observers = [...listRecorders(recorders), ...(invariants?.observers ?? []), ...(options.observers ?? [])];
  const world = new World(options.instruments?.begin(spec) ?? spec, protocol, observers, changes);
  invariants?.begin(world);
  for (const recorder of listRecorders(recorders)) recorder.begin?.(world);
  return { builtWorld, builtProtocol, world, recorders, invariants, recovery, lifePlan };
}

/** Simulates a run to its end, yielding the fraction done. */
export function* recordRun(run: ProtocolRun, options: ProtocolRunOptions): Generator<number, void> {
  const { builtWorld, builtProtocol, world, invariants } = run;
  const { nodes, durationUs } = builtWorld.world;
  const recorders = listRecorders(run.recorders);
  const isSaturated = nodes.some(({ sensor }) => sensor?.traffic?.isSaturated);
  const slices = runInSlices(world, durationUs, listInstants(run, options));
  for (const slice of invariants?.guard(slices) ?? slices) {
    for (const recorder of recorders) recorder.sliceEnds?.(slice, world);
    if (slice === SLICES / 2) invariants?.atMidpoint(world);
    // Set-up can only estimate saturated traffic.
    if (isSaturated) checkMessageCount([], durationUs, run.recorders.record.origin.length);
    options.sliceEnds?.(world);
    yield slice / SLICES;
  }
  options.instruments?.end(builtProtocol.name, world);
  for (const recorder of recorders) recorder.end?.(world);
}

/**
 * Simulates a run's protocol again in a changed world, which nothing of the caller's observes. Yields the fraction done.
 * @param options what else to record
 */
export function* recordFurtherRun(
  { builtWorld, builtProtocol }: ProtocolRun,
  world: WorldSpec,
  options: ProtocolRunOptions = {},
): Generator<number, ProtocolRun> {
  const run = startRun({ ...builtWorld, world, recovery: undefined }, builtProtocol, {
    ...options,
    omitsFollowedLife: true,
  });
  yield* recordRun(run, {});
  return run;
}

function listRecorders(recorders: Recorders): readonly Recorder[] {
  return Object.values(recorders).filter((recorder) => recorder !== undefined);
}

/** The times at which the run pauses for something to read the world, in order. */
function listInstants(run: ProtocolRun, { marks = [], instants = [] }: ProtocolRunOptions): readonly TimedCallback[] {
  const { warmupUs } = run.builtWorld.world;
  const recorders = listRecorders(run.recorders);
  const endWarmup = (world: World): void => {
    for (const recorder of recorders) recorder.warmupEnds?.(world);
  };
  const digestInstants = marks.map(({ atUs, reached }) => ({
    atUs,
    reached: (world: World) => reached(run.builtProtocol.name, world.digest.total()),
  }));
  return [
    ...(warmupUs === undefined ? [] : [{ atUs: warmupUs, reached: endWarmup }]),
    ...recorders.flatMap((recorder) => recorder.instants ?? []),
    ...(run.invariants?.instants ?? []),
    ...digestInstants,
    ...instants,
  ].sort((a, b) => a.atUs - b.atUs);
}
