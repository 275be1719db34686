/** Adapts the engine's observer interface to the library's: names nodes, describes frames, and puts events in time order. */
import { LINK_SECURITY_BYTES } from "../../../models/security/security-overhead.ts";
import type { Protocol } from "../../../sim/host.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import { cachedDatagram } from "../../../sim/net/packet-cache.ts";
import { ALL_NODES } from "../../../sim/net/sixlowpan/address-and-checksum.ts";
import type { World } from "../../../sim/world.ts";
import type { EnergyByState } from "../base/metric-types.ts";
import { nodeEnergyByState } from "../energy/node-energy.ts";
import { ObserverError } from "../input-error.ts";
import type { DeliveryEvent, FrameEvent, ObserverFactory, RunObserver } from "../recorders/observer-events.ts";
import type { Observation, ProtocolRunOptions } from "./protocol-run.ts";

export type * from "../recorders/observer-events.ts";

/** Where copies are reported late, events are passed on once this many wait. Own choice: it bounds memory, and sorting stays cheap. */
const BATCH_EVENTS = 1024;

const CALLBACKS = ["frame", "reception", "drop", "delivery", "energy", "end"] as const;
const EXPECTED = `expected a function that returns an object with some of the callbacks ${CALLBACKS.join(", ")}.`;

/** Returns the `observe` option of a run. */
export function observing(create: ObserverFactory): NonNullable<ProtocolRunOptions["observe"]> {
  if (typeof create !== "function") throw new TypeError(`observers: found no function, ${EXPECTED}`);
  return ({ nodes, warmupUs = 0 }, { name, kind, protocol }) => {
    const context = { protocol: name, kind, nodes: nodes.map((node) => node.name), warmupUs };
    try {
      const observer = create(context);
      // A misspelt name, a list or a promise would otherwise observe nothing, silently.
      if (observer && !CALLBACKS.some((callback) => typeof observer[callback] === "function"))
        throw new TypeError(`observers: found no callback, ${EXPECTED}`);
      return observer && new ObserverAdapter(observer, protocol);
    } catch (cause) {
      throw new ObserverError(cause);
    }
  };
}

class ObserverAdapter implements Observation {
  private world!: World;
  private readonly observer: RunObserver;
  private readonly rawFormat: FrameEvent["payloadFormat"];
  private readonly isAlwaysRaw: boolean;
  private readonly pending: { readonly atUs: number; readonly emit: () => void }[] = [];
  private flushAt = BATCH_EVENTS;
  private failure: ObserverError | undefined;
  private frames = 0;
  /** The frames that outcomes and copies refer to, by {@link keyOf}. */
  private readonly onAir = new Map<number, FrameEvent>();
  private readonly drawnJ: EnergyByState[] = [];
  private meteredUs = 0;

  constructor(observer: RunObserver, { usesLorawan, usesPhy }: Protocol) {
    this.observer = observer;
    this.rawFormat = usesLorawan ? "lorawan" : "protocol";
    this.isAlwaysRaw = usesPhy === true;
  }

  begin(world: World): void {
    this.world = world;
  }

  frameOnAir(node: number, atUs: number, airtimeUs: number, onAirBytes: number, to: number, bytes: Uint8Array): void {
    const { linkLayer, spec } = this.world;
    if (linkLayer.unreportedSinceUs === undefined || this.pending.length >= this.flushAt) this.flush();
    if (this.observer.frame === undefined && this.observer.reception === undefined) return;
    const { routes } = linkLayer.parts;
    const isAck = bytes.length === 0;
    const details = linkLayer.describeFrame(node, to, bytes);
    const frame: FrameEvent = {
      id: ++this.frames,
      atUs,
      airtimeUs,
      sender: spec.nodes[node].name,
      destination: to < 0 ? undefined : spec.nodes[to].name,
      network: routes.networkOf[node],
      senderAddress: routes.addressOf(node),
      destinationAddress: to < 0 ? ALL_NODES : routes.addressOf(to),
      type: isAck ? "ack" : "data",
      copy: 0,
      onAirBytes,
      payload: new Uint8Array(bytes),
      payloadFormat: this.isAlwaysRaw || (linkLayer.isDriven && cachedDatagram(bytes)) ? this.rawFormat : "6lowpan",
      securityBytes: spec.security === "link" && !isAck ? LINK_SECURITY_BYTES : 0,
      ...details,
      attempt: isAck ? 1 : (details.attempt ?? 1),
    };
    this.onAir.set(this.keyOf(node, to), frame);
    this.queue(this.observer.frame, frame);
  }

  copiesOnAir(node: number, startUs: number, copies: number, totalUs: number): void {
    const frame = this.onAir.get(node);
    if (frame === undefined) return;
    for (let i = 1; i <= copies; i++) {
      const atUs = startUs + i * (frame.copyPeriodUs ?? 0);
      // The last copy may be cut short.
      const airtimeUs = i < copies ? frame.airtimeUs : totalUs - (copies - 1) * frame.airtimeUs;
      const copy = { ...frame, id: ++this.frames, atUs, airtimeUs, copy: frame.copy + i };
      this.queue(this.observer.frame, copy);
      // A strobe fades as one transmission; other copies each have their own fade.
      if (frame.copyPeriodUs === undefined) this.onAir.set(node, copy);
    }
  }

  frameOutcome(node: number, sender: number, atUs: number, outcome: FrameOutcome): void {
    const { linkLayer, spec } = this.world;
    const { name } = spec.nodes[node];
    const key = this.keyOf(sender, node);
    if (node === sender) this.queue(this.observer.drop, { atUs, node: name, outcome });
    else if (this.observer.reception !== undefined) {
      const frame = this.onAir.get(key) ?? this.onAir.get(this.keyOf(sender, -1))!;
      const signal = linkLayer.signalAt?.(node, sender, frame.atUs);
      this.queue(this.observer.reception, { atUs, frame, receiver: name, outcome, ...signal });
    }
    if (linkLayer.reportedSlot !== undefined && node !== sender) this.onAir.delete(key);
  }

  firstDelivery(event: DeliveryEvent): void {
    this.queue(this.observer.delivery, event);
  }

  warmupEnds(): void {
    this.sliceEnds();
  }

  sliceEnds(): void {
    const { nowUs: atUs } = this.world.kernel;
    if (this.observer.energy !== undefined && atUs > this.meteredUs) this.meter(this.meteredUs, atUs);
    this.meteredUs = atUs;
    this.flush();
    if (this.failure !== undefined) throw this.failure;
  }

  end(): void {
    this.queue(this.observer.end && (() => this.observer.end!()), { atUs: Number.POSITIVE_INFINITY });
    this.flush(Number.POSITIVE_INFINITY);
    if (this.failure !== undefined) throw this.failure;
  }

  private meter(fromUs: number, atUs: number): void {
    for (const [index, { name: node, battery }] of this.world.spec.nodes.entries()) {
      const drawnJ = nodeEnergyByState(this.world, index);
      const byStateJ = { ...drawnJ };
      const states = Object.keys(drawnJ) as (keyof EnergyByState)[];
      let energyJ = 0;
      for (const state of states) {
        byStateJ[state] = drawnJ[state]! - (this.drawnJ[index]?.[state] ?? 0);
        energyJ += byStateJ[state];
      }
      this.drawnJ[index] = drawnJ;
      const isBatteryPowered = battery !== undefined;
      this.queue(this.observer.energy, { fromUs, atUs, node, isBatteryPowered, energyJ, byStateJ });
    }
  }

  /** A radio sends one frame at a time; links may have many in flight, and one broadcast on each link. */
  private keyOf(sender: number, to: number): number {
    const { linkLayer, spec } = this.world;
    return linkLayer.reportedSlot === undefined ? sender : linkLayer.reportedSlot * (spec.nodes.length + 1) + to + 1;
  }

  private queue<Event extends { readonly atUs: number }>(callback: ((event: Event) => void) | undefined, event: Event) {
    if (callback !== undefined)
      this.pending.push({ atUs: event.atUs, emit: () => callback.call(this.observer, event) });
  }

  /** Passes on the events that no unreported copy can precede. An exception waits, since a protocol's code may be on the stack. */
  private flush(untilUs = this.world.linkLayer.unreportedSinceUs?.() ?? Number.POSITIVE_INFINITY): void {
    const pending = this.pending.sort((a, b) => a.atUs - b.atUs);
    const due = pending.splice(0, pending.findLastIndex(({ atUs }) => atUs <= untilUs) + 1);
    this.flushAt = 2 * pending.length + BATCH_EVENTS;
    try {
      if (this.failure === undefined) for (const { emit } of due) emit();
    } catch (cause) {
      this.failure = new ObserverError(cause);
    }
  }
}
