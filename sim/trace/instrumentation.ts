/** Selects tracing and profiling once, when a `World` is built, so that plain runs have no overhead. */

import { streamKey } from "../../models/base/random.ts";
import { setAndReturn } from "../../models/base/set-and-return.ts";
import type { EventHandle, EventHandler } from "../kernel/event-records.ts";
import { Kernel } from "../kernel/kernel.ts";
import { ProfilingKernel } from "../kernel/profiling-kernel.ts";
import type { Observer } from "../observer.ts";
import type { WorldSpec } from "../world-spec.ts";
import { MessageTrace } from "./message-trace.ts";
import { labelText, NO_ROW, NOBODY, type RowLabel, type Trace } from "./trace.ts";

// A kernel that records each event in a trace, caused by the row that was current when it was scheduled. A separate class, so that untraced
// runs have no overhead. It also profiles.

const STOPPED_CLOCK = (): number => 0;
const INITIAL_CAPACITY = 1024;
/** Sensor-driven events, which have no cause in the network. */
const SPONTANEOUS_EVENTS: ReadonlySet<string> = new Set(["sample", "scan"]);
/** Names of the engine's timers by event kind. Kinds are stored in traces and profiles, so they stay as they are. */
export const ENGINE_TIMERS: { readonly [kind: string]: string } = {
  "acknowledgement missing": "MAC ACK timeout",
  "acknowledgement missed": "MAC ACK timeout",
  poll: "MAC poll interval",
  "poll: wait ends": "MAC frame wait",
  "sampled listening: poll": "CSL synchronisation",
  "leaf given up": "MAC indirect transmission timeout",
  "datagram handshake": "DTLS handshake timer",
  "sent again": "TCP RTO",
  "rpl information": "RPL Trickle timer",
  "rpl solicitation": "RPL DIS timer",
  "rpl advertisement": "RPL DAO timer",
  "rpl probe": "RPL probing timer",
};

class TracingKernel extends ProfilingKernel {
  private readonly trace: Trace;
  /** Row kind per event kind; kinds with the same name share one. */
  private readonly rowKinds: number[] = [];
  private readonly isSpontaneous: boolean[] = [];
  /** Cause of the pending event in each slot. */
  private causes = new Int32Array(INITIAL_CAPACITY).fill(NO_ROW);
  /** Name of the pending event in each slot, and of the next one. */
  private readonly names: (string | undefined)[] = [];
  private nextName: string | undefined;
  private readonly labels = new Map<string, RowLabel>();

  /**
   * @param clockNs as in {@link ProfilingKernel}; if omitted, wall time is not measured
   * @param tieKey as in {@link ProfilingKernel}
   */
  constructor(trace: Trace, clockNs: () => number = STOPPED_CLOCK, tieKey?: number) {
    super(clockNs, tieKey);
    this.trace = trace;
  }

  override register(name: string, handler: EventHandler): number {
    const kind = super.register(name, handler);
    this.rowKinds[kind] = this.trace.kind(name, "event");
    this.isSpontaneous[kind] = SPONTANEOUS_EVENTS.has(name);
    return kind;
  }

  override nameNextEvent(name: string | undefined): void {
    this.nextName = name;
  }

  override schedule(timeUs: number, node: number, kind: number, a = 0, b = 0): EventHandle {
    const handle = super.schedule(timeUs, node, kind, a, b);
    const slot = this.queue.slotOf(handle);
    if (slot >= this.causes.length) this.grow();
    this.causes[slot] = this.isSpontaneous[kind] ? NO_ROW : this.trace.current;
    this.names[slot] = this.nextName ?? ENGINE_TIMERS[this.kindNames[kind]];
    this.nextName = undefined;
    return handle;
  }

  override after(delayUs: number, node: number, kind: number, a = 0, b = 0): void {
    this.schedule(this.nowUs + delayUs, node, kind, a, b);
  }

  override afterInto(
    handles: Float64Array,
    at: number,
    delayUs: number,
    node: number,
    kind: number,
    a = 0,
    b = 0,
  ): void {
    handles[at] = this.schedule(this.nowUs + delayUs, node, kind, a, b);
  }

  protected override fire(slot: number): void {
    const { trace, queue } = this;
    const kind = this.rowKinds[queue.kindOf(slot)];
    const row = trace.add(
      queue.timeOf(slot),
      queue.nodeOf(slot),
      kind,
      this.causes[slot],
      NOBODY,
      queue.aOf(slot),
      queue.bOf(slot),
    );
    const name = this.names[slot];
    if (name) trace.setLabel(row, this.labels.get(name) ?? setAndReturn(this.labels, name, { text: labelText(name) }));
    trace.current = row;
    trace.currentEvent = row;
    super.fire(slot);
    trace.current = NO_ROW;
    trace.currentEvent = NO_ROW;
  }

  private grow(): void {
    const causes = new Int32Array(this.queue.capacity).fill(NO_ROW);
    causes.set(this.causes);
    this.causes = causes;
  }
}

/** Creates a tracing, profiling or plain kernel. */
export function createKernel({ tieShuffle, profileClock, trace }: WorldSpec): Kernel {
  const tieKey = tieShuffle === undefined ? undefined : streamKey(tieShuffle, "ties").k0;
  if (trace !== undefined) return new TracingKernel(trace, profileClock, tieKey);
  return profileClock === undefined ? new Kernel(tieKey) : new ProfilingKernel(profileClock, tieKey);
}

/** All observers in order: the trace, the `World`'s own, then the caller's. */
export function collectObservers(
  { trace, nodes }: WorldSpec,
  observers: readonly Observer[],
  builtIn: Observer | undefined,
): readonly Observer[] {
  const names = nodes.map(({ name }) => name);
  const first = trace === undefined ? [] : [new MessageTrace(trace, names)];
  return [...first, ...(builtIn === undefined ? [] : [builtIn]), ...observers];
}
