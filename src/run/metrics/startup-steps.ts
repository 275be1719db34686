/** The steps of a finished run's start-up, and when each ended. */

import { sumOf } from "../../../models/base/sums.ts";
import type { World } from "../../../sim/world.ts";
import type { StartupRecord } from "../recorders/startup-cost.ts";

export interface StartupStep {
  readonly reason:
    | "boot"
    | "tsch-scan"
    | "rpl-join"
    | "connection"
    | "adr"
    | "alignment"
    | "phase-lock"
    | "first-estimates";
  readonly endUs: number;
  /** When it may go on after the run has ended. */
  readonly resumesUs?: number;
  /** Share of the nodes' measured time before the step, if they cannot deliver without it. */
  readonly absentShare?: number;
}

/** As for alignment and phase locking. */
const READY_SHARE = 0.95;

/** Lists the steps that ended after the warm-up. Nodes that never take a step, go down before it or are added by a fault are left out. */
export function findLateSteps({ spec, linkLayer, rplCounters }: World, startup: StartupRecord): StartupStep[] {
  const { nodes, faults = [], durationUs, warmupUs = 0 } = spec;
  const added = new Set(faults.flatMap((fault) => (fault.kind === "join" ? fault.nodes : [])));
  const initial = [...nodes.keys()].filter((node) => !added.has(node) && !nodes[node].isGateway);
  const measure = (doneUs: (node: number) => number | undefined, share = READY_SHARE) => {
    const done = initial.filter((node) => (doneUs(node) ?? Infinity) < (startup.downUs.get(node) ?? Infinity));
    const timesUs = Float64Array.from(done, (node) => doneUs(node)!).sort();
    const absentUs = sumOf(Array.from(timesUs, (atUs) => Math.max(0, Math.min(atUs, durationUs) - warmupUs)));
    const endUs = timesUs[Math.ceil(share * timesUs.length) - 1] ?? 0;
    return { endUs, absentShare: absentUs / initial.length / (durationUs - warmupUs) };
  };
  const steps: StartupStep[] = [
    { reason: "boot", ...measure((node) => nodes[node].bootUs) },
    // A scanning receiver is always on, so the last node to join decides the network lifetime.
    { reason: "tsch-scan", ...measure((node) => linkLayer.joinedUs?.(node), 1) },
    { reason: "rpl-join", ...measure((node) => rplCounters?.joinedUs.get(node)) },
    { reason: "connection", ...measure((node) => startup.connectedUs.get(node)) },
    {
      reason: "adr",
      endUs: measure((node) => linkLayer.adaptedUs?.(node)).endUs,
      resumesUs: measure((node) => linkLayer.nextAdaptationUs?.(node)).endUs,
    },
    ...startup.goals,
  ];
  return steps.filter(({ endUs }) => endUs > warmupUs);
}
