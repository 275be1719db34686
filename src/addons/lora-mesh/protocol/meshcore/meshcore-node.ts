/**
 * A MeshCore node. Only repeaters forward packets.
 * Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), src/Mesh.cpp and examples/simple_repeater/MyMesh.cpp.
 */

import { MS_PER_S, US_PER_S } from "../../../../../models/base/units.ts";
import type { Host, PlainData, SampleBlock, SendOutcome } from "../../../../../sim/host.ts";
import {
  MeshReporter,
  type MeshReporterState,
  REPORT_TIMER,
  type ReportingPolicy,
} from "../../../../../sim/protocol/baseline/mesh-reporting.ts";
import { exponentialGap, PeriodicTimer } from "../../../../../sim/protocol/baseline/periodic-timer.ts";
import { BaseNode } from "../../../../../sim/protocol/framework/base-node.ts";
import type { Comparison } from "../../../../../sim/protocol/framework/change-comparison.ts";
import { SeenCache } from "../../../../../sim/protocol/gossip/seen-cache.ts";
import { DirectMessageSource, type DirectMessageTraffic } from "../direct-messages.ts";
import { createReadingFlow, createTextFlow, Delivery, type DeliveryNetwork, persistentPaths } from "./delivery.ts";
import {
  decodePacket,
  encodeAdvert,
  encodePacket,
  encodeText,
  type MeshCorePacket,
  nodeHash,
  type Route,
  TYPE,
  withPath,
} from "./packet.ts";
import { type OutgoingPacket, PRIORITY, SEND_TIMER, type SendPacket, SendQueue } from "./send-queue.ts";

// MeshCore background traffic: adverts (name, position, key) and users' channel texts.
// Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), examples/simple_repeater/MyMesh.cpp.

interface BackgroundTrafficSettings {
  /** Intervals of flooded and zero-hop adverts, µs; `undefined` for none. */
  readonly advertUs: number | undefined;
  readonly localAdvertUs: number | undefined;
  /** Mean time between texts, µs, and their length. */
  readonly textUs: number | undefined;
  readonly textBytes: number;
}

/** Timers of the flooded advert, the zero-hop advert and the text. */
const TIMERS = [4, 5, 6];

class BackgroundTraffic {
  readonly #host: Host;
  readonly #nodeId: number;
  readonly #textBytes: number;
  /** In the order of {@link TIMERS}. */
  readonly #timers: readonly (PeriodicTimer | undefined)[];
  #serial: number;

  constructor(host: Host, number: number, settings: BackgroundTrafficSettings, state?: PlainData) {
    const saved = state as { serial: number; recurrences: readonly PlainData[] } | undefined;
    this.#host = host;
    this.#nodeId = number;
    this.#textBytes = settings.textBytes;
    this.#timers = [settings.advertUs, settings.localAdvertUs, settings.textUs].map((us, i) =>
      us === undefined
        ? undefined
        : new PeriodicTimer(host, TIMERS[i], "MeshCore background traffic", () => us, saved?.recurrences[i]),
    );
    this.#serial = saved?.serial ?? 0;
  }

  start(): void {
    const [advert, localAdvert, text] = this.#timers;
    advert?.start();
    localAdvert?.start();
    text?.start(exponentialGap);
  }

  /** Returns the packet due on this timer, if any. */
  onTimer(timer: number): OutgoingPacket | undefined {
    const periodic = this.#timers[TIMERS.indexOf(timer)];
    if (periodic?.isDue() !== true) return undefined;
    const [advert, , text] = this.#timers;
    periodic.restart(periodic === text ? exponentialGap(this.#host.random()) : 1);
    if (periodic === text) {
      const payload = encodeText(this.#nodeId, ++this.#serial, this.#textBytes);
      return { content: { type: TYPE.groupText, payload }, priority: PRIORITY.flood };
    }
    const content = { type: TYPE.advert, payload: encodeAdvert(this.#nodeId, this.#host.name, ++this.#serial) };
    return periodic === advert
      ? { content, priority: PRIORITY.advert }
      : { content, path: [], priority: PRIORITY.direct };
  }

  snapshot(): PlainData {
    return { serial: this.#serial, recurrences: this.#timers.map((timer) => timer?.snapshot() ?? null) };
  }
}

/** Configuration shared by all nodes. */
export interface MeshCoreNetwork extends DeliveryNetwork {
  readonly isRepeater: (name: string) => boolean;
  /** Maximum repeaters on a flood's path. */
  readonly floodMax: number;
  readonly reporting: ReportingPolicy;
  readonly chatter: BackgroundTrafficSettings;
  readonly directMessages: DirectMessageTraffic | undefined;
}

type State = MeshReporterState & {
  readonly number: number;
  readonly seen: readonly string[];
  readonly chatter: PlainData;
  readonly queue: PlainData;
  readonly delivery: PlainData;
  readonly messages?: PlainData;
  readonly texts?: PlainData;
};

/** The state kept in flash, including paths (examples/companion_radio/DataStore.cpp, `saveContacts`). */
export function persistentState(state: PlainData): PlainData {
  const { number, lastStampS, usedStampS = 0, delivery } = state as State;
  return { number, usedStampS: Math.max(lastStampS, usedStampS), delivery: persistentPaths(delivery) };
}

const MESSAGE_TIMER = 7;
/** `flood_max_advert` */
const ADVERT_HOPS_MAX = 8;
/** Repeaters wait up to five times this fraction of the airtime (`tx_delay_factor`, `direct_tx_delay_factor`). */
const TX_DELAY_FACTOR = { flood: 0.5, direct: 0.3 } as const;
const RELAY_TIMES = 5;
/** Used without an airtime model, as on point-to-point links: 30 bytes at the default SF8, 62.5 kHz. */
const FALLBACK_AIRTIME_US = 280_000;

export class MeshCoreNode extends BaseNode {
  readonly #host: Host;
  readonly #network: MeshCoreNetwork;
  readonly #nodeId: number;
  readonly #isRepeater: boolean;
  readonly #seen: SeenCache;
  readonly #reporter: MeshReporter;
  readonly #background: BackgroundTraffic;
  readonly #queue: SendQueue;
  readonly #delivery: Delivery;
  /** Source and delivery of direct texts, if the scenario has any. */
  readonly #messages: DirectMessageSource | undefined;
  readonly #texts: Delivery | undefined;

  constructor(host: Host, network: MeshCoreNetwork, state?: PlainData) {
    super();
    const saved = state as State | undefined;
    this.#host = host;
    this.#network = network;
    this.#nodeId = network.numbers.idFor(host.name, saved?.number);
    this.#isRepeater = host.isLeaf !== true && network.isRepeater(host.name);
    this.#seen = new SeenCache(network, saved?.seen);
    this.#reporter = new MeshReporter(host, network.reporting, saved);
    this.#background = new BackgroundTraffic(host, this.#nodeId, network.chatter, saved?.chatter);
    this.#queue = new SendQueue(host, saved?.queue);
    const node = {
      number: this.#nodeId,
      send: (outgoing: OutgoingPacket) => this.#send(outgoing),
      airtimeUs: (bytes: number) => this.#airtimeUs(bytes),
    };
    const { numbers: nodeIds, directMessages } = network;
    this.#delivery = new Delivery(
      host,
      network,
      createReadingFlow(host, nodeIds, network.reporting.isTraffic),
      node,
      saved?.delivery,
    );
    if (directMessages !== undefined) {
      const { to, intervalUs, bytes, isSender } = directMessages;
      if (isSender(host.name))
        this.#messages = new DirectMessageSource(host, MESSAGE_TIMER, intervalUs, bytes, saved?.messages);
      this.#texts = new Delivery(host, network, createTextFlow(to, host, nodeIds, this.#messages), node, saved?.texts);
    }
  }

  override start(): void {
    this.#reporter.start();
    this.#background.start();
    this.#queue.start();
    this.#delivery.start();
    this.#messages?.start();
    this.#texts?.start();
  }

  override scanSamples(block: SampleBlock, from: number, to: number): number {
    return this.#reporter.scan(block, from, to);
  }

  compare(value: number, label: number): Comparison | undefined {
    return this.#reporter.compare(value, label);
  }

  hasOwnFrameQueued(): boolean {
    // A node that kept sending would not hear the ACK.
    return this.#queue.hasOwnFrame || this.#delivery.awaitsAck;
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    if (!this.#reporter.isDue(block, index)) return;
    const timeS = this.#reporter.report(block, index, takenAtUs);
    this.#host.published(block.firstOrdinal + index, timeS * MS_PER_S);
    // A sensor on the gateway needs no transmission.
    if (this.#network.isDirect && this.#host.isGateway) return;
    const { isTraffic } = this.#network.reporting;
    this.#delivery.send({
      from: this.#nodeId,
      timeS,
      value: block.values[index],
      attempt: 0,
      ...(isTraffic && { isTraffic }),
    });
  }

  override onFrame(frame: Uint8Array): void {
    const packet = decodePacket(frame);
    if (packet === undefined) this.#host.note("malformed");
    else if (packet.route === "direct" && packet.path.length > 0) this.#forwardDirect(packet);
    else if (this.#isNew(packet) && !this.#receive(packet) && packet.route === "flood") this.#forwardFlood(packet);
  }

  override onSendOutcome(_token: number, outcome: SendOutcome): void {
    if (this.#queue.onSent() && outcome !== "dropped") this.#host.note("forwarded");
  }

  override onTimer(timer: number): void {
    if (timer === SEND_TIMER) this.#queue.onTimer();
    else if (timer === this.#delivery.timer) this.#delivery.onTimer();
    else if (timer === this.#texts?.timer) this.#texts.onTimer();
    else if (timer === MESSAGE_TIMER) this.#sendUserText();
    else if (timer === REPORT_TIMER) this.#reporter.onTimer();
    else {
      const due = this.#background.onTimer(timer);
      if (due !== undefined) this.#send(due);
    }
  }

  snapshot(): PlainData {
    return {
      number: this.#nodeId,
      seen: this.#seen.identities,
      ...this.#reporter.snapshot(),
      chatter: this.#background.snapshot(),
      queue: this.#queue.snapshot(),
      delivery: this.#delivery.snapshot(),
      ...(this.#messages && { messages: this.#messages.snapshot() }),
      ...(this.#texts && { texts: this.#texts.snapshot() }),
    } satisfies State;
  }

  /** Returns whether the packet was addressed to this node alone. */
  #receive(packet: MeshCorePacket): boolean {
    return this.#delivery.receive(packet) || this.#texts?.receive(packet) === true;
  }

  #sendUserText(): void {
    const text = this.#messages?.onTimer();
    if (text === undefined) return;
    const timeS = Math.floor(this.#host.clockUs() / US_PER_S);
    this.#messages?.expectAck(timeS);
    this.#texts?.send({ from: this.#nodeId, timeS, value: 0, attempt: 0, text });
  }

  /** Counts duplicates and remembers new packets. */
  #isNew({ identity }: MeshCorePacket): boolean {
    if (this.#seen.has(identity)) {
      this.#host.note("duplicate");
      return false;
    }
    this.#seen.add(identity);
    return true;
  }

  #send({ content, path, priority, delayUs = 0 }: OutgoingPacket): ReturnType<SendPacket> {
    const route: Route = path === undefined ? "flood" : "direct";
    const frame = encodePacket({ ...content, route, path: path ?? [] });
    const { identity } = decodePacket(frame)!;
    if (!this.#seen.has(identity)) this.#seen.add(identity);
    if (!this.#queue.add(frame, priority, delayUs, false)) this.#host.note("crowded-out");
    return { identity, bytes: frame.length };
  }

  /** The next repeater on a direct packet's path removes itself and forwards it. */
  #forwardDirect(packet: MeshCorePacket): void {
    this.#delivery.overhear(packet);
    this.#texts?.overhear(packet);
    if (!this.#isRepeater || packet.path[0] !== nodeHash(this.#nodeId) || !this.#isNew(packet)) return;
    this.#relay(withPath(packet, packet.path.slice(1)), "direct", PRIORITY.direct);
  }

  /** A repeater appends itself to a flood's path and forwards it. */
  #forwardFlood(packet: MeshCorePacket): void {
    if (!this.#isRepeater) return;
    const { floodMax } = this.#network;
    const hopsMax = packet.type === TYPE.advert ? Math.min(ADVERT_HOPS_MAX, floodMax) : floodMax;
    const { path } = packet;
    if (path.length >= hopsMax) this.#host.note("ttl-expired");
    else this.#relay(withPath(packet, [...path, nodeHash(this.#nodeId)]), "flood", path.length + 1);
  }

  #relay(frame: Uint8Array, route: Route, priority: number): void {
    const maxDelayUs = RELAY_TIMES * TX_DELAY_FACTOR[route] * this.#airtimeUs(frame.length);
    if (!this.#queue.add(frame, priority, Math.floor(this.#host.random() * maxDelayUs), true))
      this.#host.note("crowded-out");
  }

  #airtimeUs(bytes: number): number {
    return this.#host.airtimeUs?.(bytes) ?? FALLBACK_AIRTIME_US;
  }
}
