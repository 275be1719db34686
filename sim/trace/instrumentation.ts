/** Selects tracing and profiling once, when a `World` is built, so that plain runs have no overhead. */

import { streamKey } from "../../models/base/random.ts";
import type { EventHandle, EventHandler } from "../kernel/event-records.ts";
import { Kernel } from "../kernel/kernel.ts";
import { ProfilingKernel } from "../kernel/profiling-kernel.ts";
import type { Observer } from "../observer.ts";
import type { WorldSpec } from "../world-spec.ts";
import { MessageTrace } from "./message-trace.ts";
import { labelText, NO_ROW, NOBODY, type RowLabel, type Trace } from "./trace.ts";

/** Sensor-driven events, which have no cause in the network. */
const SPONTANEOUS_EVENTS: ReadonlySet<string> = new Set(["sample", "scan"]);
/** Names of the engine's timers by event kind. Kinds are stored in traces and profiles, so they stay as they are. */
const ENGINE_TIMERS: { readonly [kind: string]: string } = {
  "acknowledgement missing": "MAC ACK timeout",
  "acknowledgement missed": "MAC ACK timeout",
  poll: "MAC poll interval",
  "poll: wait ends": "MAC frame wait",
  "leaf given up": "MAC indirect transmission timeout",
  "datagram handshake": "DTLS handshake timer",
  "rpl information": "RPL Trickle timer",
  "rpl solicitation": "RPL DIS timer",
  "rpl advertisement": "RPL DAO timer",
};

/** Records each event, caused by the row that was current when it was scheduled. It also profiles. */
class TracingKernel extends ProfilingKernel {
  private readonly trace: Trace;
  /** Row kind per event kind; kinds with the same name share one. */
  private readonly rowKinds: number[] = [];
  /** Cause and name of the pending event in each slot. */
  private readonly causes: number[] = [];
  private readonly names: (string | undefined)[] = [];
  private nextName: string | undefined;
  private readonly labels = new Map<string, RowLabel>();

  /** See {@link ProfilingKernel}; without `clockNs`, wall time is not measured. */
  constructor(trace: Trace, clockNs: () => number = () => 0, tieKey?: number, takesShortcuts?: boolean) {
    super(clockNs, tieKey, takesShortcuts);
    this.trace = trace;
  }

  override register(name: string, handler: EventHandler): number {
    const kind = super.register(name, handler);
    this.rowKinds[kind] = this.trace.kind(name, "event");
    return kind;
  }

  /** Such a timer also fires after it was stopped; it has not expired then, and loses its name. */
  override registerTimer(name: string, serials: Int32Array, handler: (node: number) => void): number {
    return this.register(name, (node, serial) => {
      if (serial === serials[node]) handler(node);
      else this.trace.setLabel(this.trace.currentEvent, undefined);
    });
  }

  override nameNextEvent(name: string | undefined): void {
    this.nextName = name;
  }

  override schedule(timeUs: number, node: number, kind: number, a = 0, b = 0): EventHandle {
    const handle = super.schedule(timeUs, node, kind, a, b);
    const slot = this.queue.slotOf(handle);
    this.causes[slot] = SPONTANEOUS_EVENTS.has(this.kindNames[kind]) ? NO_ROW : this.trace.current;
    this.names[slot] = this.nextName ?? ENGINE_TIMERS[this.kindNames[kind]];
    this.nextName = undefined;
    return handle;
  }

  override after(delayUs: number, node: number, kind: number, a = 0, b = 0): void {
    this.schedule(this.nowUs + delayUs, node, kind, a, b);
  }

  override afterInto(into: Float64Array, at: number, delayUs: number, node: number, kind: number, a = 0, b = 0): void {
    into[at] = this.schedule(this.nowUs + delayUs, node, kind, a, b);
  }

  protected override fire(slot: number): void {
    const { trace, queue } = this;
    const kind = this.rowKinds[queue.kindOf(slot)];
    const timeUs = queue.timeOf(slot);
    const node = queue.nodeOf(slot);
    const row = trace.add(timeUs, node, kind, this.causes[slot], NOBODY, queue.aOf(slot), queue.bOf(slot));
    const name = this.names[slot];
    if (name) trace.setLabel(row, this.labels.get(name) ?? this.labels.getOrInsert(name, { text: labelText(name) }));
    trace.current = row;
    trace.currentEvent = row;
    super.fire(slot);
    trace.current = NO_ROW;
    trace.currentEvent = NO_ROW;
  }
}

/** Creates a tracing, profiling or plain kernel. */
export function createKernel({ tieShuffle, profileClock, trace, takesShortcuts }: WorldSpec): Kernel {
  const tieKey = tieShuffle === undefined ? undefined : streamKey(tieShuffle, "ties").k0;
  if (trace !== undefined) return new TracingKernel(trace, profileClock, tieKey, takesShortcuts);
  if (profileClock !== undefined) return new ProfilingKernel(profileClock, tieKey, takesShortcuts);
  return new Kernel(tieKey, takesShortcuts);
}

/** All observers in order: the trace, the `World`'s own, then the caller's. */
export function collectObservers(
  { trace, nodes }: WorldSpec,
  observers: readonly Observer[],
  builtIn: Observer | undefined,
): readonly Observer[] {
  const first = trace === undefined ? [] : [new MessageTrace(trace, nodes)];
  return [...first, ...(builtIn === undefined ? [] : [builtIn]), ...observers];
}
