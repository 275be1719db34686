/** Plans the runs from which currents are taken if faults strike at fixed times: see `phases/steady-run.ts`. */

import { US_PER_MIN } from "../../../models/base/units.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { FaultStage, SingleFault } from "../site/faults.ts";
import { findWarmupBounds } from "./usual-warmup.ts";

/** The warm-up after a lost node or link. A quiet node notices the loss only by its heartbeats, and a phase lock then seeks for 6 h. */
const LOSS_SETTLING_US = 480 * US_PER_MIN;
/** That warm-up lasts at most this many ordinary runs. A run of minutes has busy nodes, which notice a loss at once. Our choice. */
const SETTLING_RUNS_MAX = 8;

/** A part of the life after the ordinary run, in which no single fault starts or ends. */
export interface LifeStage {
  /** The end of a fault that outlasts the run, or `Infinity` for the last stage. */
  readonly untilUs: number;
  /**
   * Builds a world in which the faults of this stage hold from the warm-up on.
   * @param waitUs the longest time for which the protocol waits before it acts, and so may leave a loss unnoticed
   */
  world(waitUs: number): WorldSpec;
}

interface SteadySite {
  /** The world of the ordinary run. */
  readonly world: WorldSpec;
  readonly singleFaults: readonly SingleFault[];
  /** Whether recorded data end the run, so that it cannot be longer. */
  readonly isRecorded: boolean;
  populate(sampledUs: number, calendarUs: number, stage: FaultStage): Required<Pick<WorldSpec, "nodes" | "faults">>;
}

/** Returns the stages in their order; `undefined` if the ordinary run is steady itself. */
export function planSteadyRuns(settings: Settings, site: SteadySite): readonly LifeStage[] | undefined {
  const { world, singleFaults, isRecorded, populate } = site;
  const { durationUs, warmupUs: ownWarmupUs = 0 } = world;
  // A warm-up that ends at a fault was cut short for it.
  const isCut = ownWarmupUs > 0 && singleFaults.some(({ atUs }) => atUs === ownWarmupUs);
  const isAdaptive = "adaptive" in settings.radio && Boolean(settings.radio.adaptive);
  const { startUpUs, halfUs } = findWarmupBounds(settings.nodes, durationUs, isAdaptive);
  const usualUs = Math.max(ownWarmupUs, isCut ? Math.min(startUpUs, halfUs) : 0);
  const startedByUs = Math.floor(usualUs / 2);
  const settlingUsOf = (faults: readonly SingleFault[], waitUs: number): number => {
    const lossUs = Math.min(LOSS_SETTLING_US + waitUs, SETTLING_RUNS_MAX * durationUs);
    const losses = faults.filter(({ isLoss }) => isLoss);
    return losses.reduce((us, { atUs }) => Math.max(us, Math.min(atUs, startedByUs) + lossUs - usualUs), 0);
  };
  const isSettled = ({ atUs, untilUs }: SingleFault): boolean => untilUs === Infinity && atUs <= startedByUs;
  if (singleFaults.every(isSettled) && settlingUsOf(singleFaults, 0) === 0) return undefined;

  const buildStage = (untilUs: number, waitUs: number): WorldSpec => {
    const holding = singleFaults.filter((fault) => fault.untilUs >= untilUs);
    const settlingUs = settlingUsOf(holding, waitUs);
    // A recording gives up to half of its measured time instead.
    const warmupUs = usualUs + Math.min(settlingUs, isRecorded ? Math.floor((durationUs - usualUs) / 2) : Infinity);
    const runUs = durationUs + (isRecorded ? 0 : settlingUs);
    const { nodes, faults } = populate(runUs, runUs, { ordinaryUs: durationUs, startedByUs, untilUs });
    return { ...world, nodes, faults, ...(warmupUs > 0 && { warmupUs }), durationUs: runUs, digestWindowUs: runUs };
  };
  const endsUs = new Set([...singleFaults.map(({ untilUs }) => untilUs).filter((us) => us > durationUs), Infinity]);
  return [...endsUs]
    .sort((a, b) => a - b)
    .map((untilUs) => ({ untilUs, world: (waitUs) => buildStage(untilUs, waitUs) }));
}
