/** Profile of a run's wall-clock and simulated time. Wall-clock time is never part of a result. */
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { type KindProfile, ProfilingKernel } from "../../../sim/kernel/profiling-kernel.ts";
import type { World } from "../../../sim/world.ts";

const PROFILED_STATES = {
  transmit: POWER_STATE.transmit,
  listen: POWER_STATE.listen,
  sampling: POWER_STATE.sample,
  cpu: POWER_STATE.cpu,
} as const;

export interface ProtocolProfile {
  readonly protocol: string;
  /** Wall-clock time, including building the World, ns. */
  readonly wallNs: number;
  /** Simulated time, µs. */
  readonly simulatedUs: number;
  /** Event kinds, by descending wall-clock time. */
  readonly kinds: readonly KindProfile[];
  /** Shares of battery-powered nodes' uptime; `sampling` is sleep with channel checks. */
  readonly shares: { readonly [state in keyof typeof PROFILED_STATES | "radioOff"]: number };
}

/** Returns a finished run's profile; `undefined` without a profiling kernel. */
export function buildProfile(protocol: string, world: World, wallNs: number): ProtocolProfile | undefined {
  const { kernel } = world;
  if (!(kernel instanceof ProfilingKernel)) return undefined;
  const shares = stateShares(world);
  return { protocol, wallNs, simulatedUs: kernel.nowUs, kinds: kernel.profile(), shares };
}

/** Excludes gateways, which always listen. */
function stateShares({ kernel, ledger, processors, spec }: World): ProtocolProfile["shares"] {
  const us = { transmit: 0, listen: 0, sampling: 0, cpu: 0 };
  let aliveUs = 0;
  spec.nodes.forEach(({ isGateway }, node) => {
    if (isGateway) return;
    aliveUs += ledger.residency(node, POWER_STATE.sleep, kernel.nowUs);
    for (const name of ["transmit", "listen", "sampling"] as const)
      us[name] += ledger.residency(node, PROFILED_STATES[name], kernel.nowUs);
    us.cpu += ledger.residency(node, POWER_STATE.cpu, kernel.nowUs) + processors.busyUs(node, kernel.nowUs);
  });
  const share = (part: number) => (aliveUs === 0 ? 0 : part / aliveUs);
  return {
    transmit: share(us.transmit),
    listen: share(us.listen),
    sampling: share(us.sampling),
    radioOff: share(aliveUs - us.transmit - us.listen - us.sampling),
    cpu: share(us.cpu),
  };
}
