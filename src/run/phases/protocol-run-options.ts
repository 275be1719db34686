/** What a caller gives to one protocol's run, and what it gets back. */
import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { TimedCallback } from "../base/slices.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import type { DeliveryEvent } from "../recorders/observer-events.ts";
import type { Recorder } from "../recorders/recorder.ts";
import type { ProtocolResult } from "../result/result.ts";
import type { Tabulation } from "../tables/run-tables.ts";

/** A protocol's serialised trace. */
export interface TraceFile {
  readonly protocol: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly rows: number;
  /** Time of the first event that did not fit, µs. */
  readonly stoppedUs: number | undefined;
}

/** Tracing and profiling, attached to each protocol's run in turn. */
export interface Instruments {
  readonly traces: readonly TraceFile[];
  /** Returns the World spec with the instruments attached. */
  begin(spec: WorldSpec): WorldSpec;
  end(protocol: string, world: World): void;
}

/** Optional outputs and checks. None affects the run. */
export interface ProtocolRunOptions {
  readonly observers?: readonly Observer[];
  /** Attaches a library observer: see `observing` in observers.ts. */
  readonly observe?: ((spec: WorldSpec, builtProtocol: BuiltProtocol) => Observation | undefined) | undefined;
  /** Collects its table rows. */
  readonly tabulation?: Tabulation | undefined;
  /** Trace and profile. */
  readonly instruments?: Instruments | undefined;
  /** Times at which to report the digest, ascending and within the run. */
  readonly marks?: readonly DigestMark[];
  /** Whether to check invariants. */
  readonly isChecked?: boolean | undefined;
  /** Leaves out the second run of `lifetime: followed`, where lifetimes are not wanted. */
  readonly omitsFollowedLife?: boolean;
  /** Read-only callbacks at given times, ascending. */
  readonly instants?: readonly TimedCallback[] | undefined;
  /** Read-only callback after each slice. */
  readonly sliceEnds?: ((world: World) => void) | undefined;
  /** Is told now and then, in a long run, whether the channel is overloaded. */
  readonly onLoad?: ((isOverloaded: boolean) => void) | undefined;
  /** Receives the figures that only a search needs. */
  readonly onSearchFigures?: ((figures: SearchFigures) => void) | undefined;
}

/** What a search reads from a run beside its metrics. */
export interface SearchFigures {
  /** The number of events that the kernel fired, which measures the run's cost on any machine. */
  readonly kernelEvents: number;
  /** The projected first death with RPL's DIOs at their long-run rate; `null` if there is none. */
  readonly steadyFirstDeathDays: number | null;
  /** The mean current of that node, at that rate. */
  readonly steadyCurrentA: number | null;
  /** The nodes in the MAC mode of `radio.listening`, and in that of `radio.leaves`; `null` if there is no such mode. */
  readonly listeningNodes: number | null;
  readonly leavesNodes: number | null;
}

/** A recorder that passes a run's events on to a user's observer. */
export interface Observation extends Required<Pick<Recorder, "begin" | "warmupEnds" | "sliceEnds" | "end">>, Observer {
  /** Called when a message first reaches one of its subscribers. */
  firstDelivery(event: DeliveryEvent): void;
}

/** A time at which to report a run's digest. */
export interface DigestMark {
  readonly atUs: number;
  /** Receives the digest of everything before `atUs`. An exception ends the run. */
  reached(protocol: string, digest: string): void;
}

export interface ProtocolOutcome {
  readonly result: ProtocolResult;
  readonly diagnostics: readonly Diagnostic[];
}
