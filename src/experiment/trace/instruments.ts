/** Tracing and profiling of a run. Neither affects its results. */
import { Trace } from "../../../sim/trace/trace.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { checkInstant } from "../checkpoint/forked.ts";
import { type ProtocolProfile, buildProfile } from "./profile.ts";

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

/** A protocol's serialised trace. */
export interface TraceFile {
  readonly protocol: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly rows: number;
  /** Time of the first event that did not fit, µs. */
  readonly stoppedUs: number | undefined;
}

export class Instruments {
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
    const { clockNs, trace: wanted } = this.options;
    const profile = clockNs && buildProfile(protocol, world, clockNs() - this.startNs);
    if (profile !== undefined) this.profiles.push(profile);
    if (this.trace === undefined || wanted === undefined) return;
    const { length: rows, stoppedUs } = this.trace;
    const names = world.spec.nodes.map(({ name }) => name);
    this.traces.push({ protocol, bytes: wanted.write(this.trace, names), rows, stoppedUs });
    this.trace = undefined;
  }
}
