/** Tracing and profiling of a run. Neither affects its results. */
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { type KindProfile, ProfilingKernel } from "../../../sim/kernel/profiling-kernel.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { checkInstant } from "../../run/checkpoint/fork.ts";
import type { Instruments, TraceFile } from "../../run/phases/protocol-run.ts";

// Profile of a run's wall-clock and simulated time. Wall-clock time is never part of a result.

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

export interface TraceOptions {
  /** Maximum number of rows. */
  readonly rows: number;
  /** Simulation time at which tracing starts, µs; default 0. */
  readonly fromUs?: number | undefined;
  /** Serialises a trace right after its protocol's run, to free the memory. */
  readonly write: (trace: Trace, names: readonly string[]) => Uint8Array<ArrayBuffer>;
}

export interface InstrumentOptions {
  /** Enables tracing. */
  readonly trace?: TraceOptions | undefined;
  /** Wall clock, ns; enables profiling. */
  readonly clockNs?: (() => number) | undefined;
}

export class RunInstruments implements Instruments {
  readonly traces: TraceFile[] = [];
  readonly profiles: ProtocolProfile[] = [];
  private readonly options: InstrumentOptions;
  private trace: Trace | undefined;
  private startNs = 0;

  constructor(options: InstrumentOptions) {
    this.options = options;
  }

  /**
   * Returns the World spec with the instruments attached.
   * @throws SetupError if the trace would start after the run's end
   */
  begin(spec: WorldSpec): WorldSpec {
    const { trace, clockNs } = this.options;
    if (trace?.fromUs !== undefined) checkInstant(trace.fromUs, spec.durationUs);
    this.trace = trace && new Trace(trace.rows, trace.fromUs);
    this.startNs = clockNs?.() ?? 0;
    return {
      ...spec,
      ...(this.trace !== undefined && { trace: this.trace }),
      ...(clockNs !== undefined && { profileClock: clockNs }),
    };
  }

  /** Collects the trace and profile of a finished run. */
  end(protocol: string, world: World): void {
    const { clockNs, trace: traceOptions } = this.options;
    const { kernel } = world;
    if (clockNs !== undefined && kernel instanceof ProfilingKernel) {
      const wallNs = clockNs() - this.startNs;
      const shares = stateShares(world);
      this.profiles.push({ protocol, wallNs, simulatedUs: kernel.nowUs, kinds: kernel.profile(), shares });
    }
    if (this.trace === undefined || traceOptions === undefined) return;
    const { length: rows, stoppedUs } = this.trace;
    const names = world.spec.nodes.map(({ name }) => name);
    this.traces.push({ protocol, bytes: traceOptions.write(this.trace, names), rows, stoppedUs });
    this.trace = undefined;
  }
}
