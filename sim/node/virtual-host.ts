/** The `Host` API of a simulated node: a small per-node object that delegates to the world's components. */

import type { EnergyLedger } from "../energy/ledger.ts";
import type { Address, Fact, PlainData, StreamId, Timing, Work } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { LorawanHost, LorawanRadio } from "../lorawan-host.ts";
import type { DuplicateFilter } from "../net/duplicate-filter.ts";
import type { StochasticLinkLayer } from "../net/link-layer.ts";
import type { Network } from "../net/network.ts";
import type { ObserverHub } from "../observer-hub.ts";
import type { WorldSpec } from "../world-spec.ts";
import type { Backhaul } from "./backhaul.ts";
import type { Clocks } from "./clocks.ts";
import type { NodeRng } from "./node-rng.ts";
import type { Processors } from "./processor.ts";
import type { SampleScheduler } from "./sample-scheduler.ts";
import type { Timers } from "./timers.ts";
import type { WakeSchedules } from "./wake-schedules.ts";

export interface HostDependencies {
  readonly spec: WorldSpec;
  readonly kernel: Kernel;
  readonly ledger: EnergyLedger;
  readonly clocks: Clocks;
  readonly draws: NodeRng;
  readonly carrier: StochasticLinkLayer;
  readonly network: Network;
  readonly backhaul: Backhaul;
  readonly echoes: DuplicateFilter;
  readonly timers: Timers;
  readonly processors: Processors;
  readonly rhythms: WakeSchedules;
  readonly sampling: SampleScheduler;
  readonly watch: ObserverHub;
  keepAwake(node: number): void;
}

/** A node that is down may still call its host while pending operations complete, but the calls have no effect. */
export class VirtualHost implements LorawanHost, Timing {
  private readonly parts: HostDependencies;
  private readonly node: number;

  constructor(parts: HostDependencies, node: number) {
    this.parts = parts;
    this.node = node;
  }

  private get isUp(): boolean {
    return this.parts.ledger.isUp(this.node);
  }

  get name(): string {
    return this.parts.spec.nodes[this.node].name;
  }
  get isGateway(): boolean {
    return this.parts.spec.nodes[this.node].isGateway;
  }
  get isLeaf(): boolean {
    return this.parts.spec.nodes[this.node].isLeaf === true;
  }
  get sharedMedium(): boolean {
    return this.parts.carrier.sharedMedium;
  }

  clockUs(): number {
    return this.parts.clocks.localUs(this.node, this.parts.kernel.nowUs);
  }
  timeOfDayUs(clockUs: number): number {
    return this.parts.clocks.timeOfDayUs(this.node, clockUs);
  }
  random(): number {
    return this.parts.draws.next(this.node);
  }
  neighbours(): readonly Address[] {
    return this.parts.carrier.neighbours(this.node);
  }
  signalStrengthDbm(from: Address): number | undefined {
    return this.parts.carrier.signalStrengthDbm?.(this.node, from);
  }
  signalToNoiseDb(from: Address): number | undefined {
    return this.parts.carrier.signalToNoiseDb?.(this.node, from);
  }
  get lorawan(): LorawanRadio | undefined {
    return this.parts.carrier.lorawan?.(this.node);
  }
  setServer(name: string | undefined): void {
    this.parts.carrier.setServer?.(this.node, name);
  }
  channelUtilisation(): number {
    return this.parts.carrier.channelUtilisation?.(this.node) ?? 0;
  }
  isChannelBusy(): boolean {
    return this.parts.carrier.isChannelBusy?.(this.node) === true;
  }
  airtimeUs(frameBytes: number): number {
    return this.parts.carrier.airtimeUs?.(this.node, frameBytes) ?? 0;
  }
  nextHopToGateway(): Address | undefined {
    return this.parts.network.nextHopToGateway(this.node);
  }
  send(to: Address, frame: Uint8Array, token: number): void {
    if (this.isUp) this.parts.network.send(this.node, to, frame, token);
  }
  broadcast(frame: Uint8Array, token: number, except?: Address): void {
    if (this.isUp) this.parts.network.broadcast(this.node, frame, token, except);
  }
  withdraw(token: number): boolean {
    return this.isUp && this.parts.network.withdraw(this.node, token);
  }
  sendDatagram(datagram: Uint8Array, to?: Address): void {
    if (this.isUp) this.parts.network.sendDatagram(this.node, to, datagram);
  }
  restRadio(isResting: boolean): void {
    if (this.isUp) this.parts.carrier.listen?.(this.node, !isResting);
  }
  expectAnswer(isExpected: boolean): void {
    if (this.isUp) this.parts.network.expectAnswer(this.node, isExpected);
  }
  sendBackhaul(message: PlainData): void {
    if (this.isUp) this.parts.backhaul.send(this.node, message);
  }
  openStream(port: number): StreamId {
    return this.parts.network.openStream(this.node, port);
  }
  writeStream(stream: StreamId, bytes: Uint8Array): number {
    return this.parts.network.writeStream(this.node, stream, bytes);
  }
  closeStream(stream: StreamId): void {
    this.parts.network.closeStream(this.node, stream);
  }
  setTimer(timer: number, delayUs: number): void {
    if (this.isUp) this.parts.timers.set(this.node, timer, delayUs);
  }
  cancelTimer(timer: number): void {
    this.parts.timers.cancel(this.node, timer);
  }
  work(work: Work, token: number): void {
    if (this.isUp) this.parts.processors.work(this.node, work, token);
  }
  published(ordinal: number, timestampMs: number, said?: number): void {
    const { watch, spec } = this.parts;
    if (this.isUp) this.parts.keepAwake(this.node);
    watch.published(spec.nodes[this.node], this.node, ordinal, timestampMs, said);
  }
  stampOf(origin: string, said: number, afterMs: number): number | undefined {
    return this.parts.watch.said.findTimestamp(origin, said, afterMs);
  }
  deliver(origin: string, timestampMs: number, value: number, hops: number, perSample = 0): void {
    this.parts.watch.delivered(this.node, origin, timestampMs, value, hops, perSample);
  }
  connection(origin: string, isConnected: boolean): void {
    this.parts.watch.toldOfConnection(this.node, origin, isConnected);
  }
  note(fact: Fact, amount?: number, limit?: number): void {
    this.parts.watch.noted(this.node, fact, amount, limit);
  }
  ignoreCopiesOf(identity: string): void {
    this.parts.echoes.ignore(this.node, identity);
  }
  rescanSamples(): void {
    if (this.isUp) this.parts.sampling.rescan(this.node);
  }

  /** Implemented by the host itself to save an object per node. */
  get timing(): Timing {
    return this;
  }
  get checkIntervalUs(): number | undefined {
    return this.parts.rhythms.checkIntervalUs;
  }
  keepRhythm(beatUs: number, periodUs: number, guardUs?: number): void {
    if (this.isUp) this.parts.rhythms.keep(this.node, beatUs, periodUs, guardUs);
  }
  broadcastTimed(frame: Uint8Array, token: number): void {
    if (this.isUp) this.parts.network.broadcastTimed(this.node, frame, token);
  }
}
