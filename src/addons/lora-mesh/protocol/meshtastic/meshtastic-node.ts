/**
 * A Meshtastic node's application layer: readings, background traffic, direct texts and sleep.
 * Source: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/modules and src/mesh/Default.cpp.
 */

import { MS_PER_S, US_PER_S } from "../../../../../models/base/units.ts";
import type { Address, Host, PlainData, SampleBlock, SendOutcome } from "../../../../../sim/host.ts";
import {
  MeshReporter,
  type MeshReporterState,
  REPORT_TIMER,
  type ReportingPolicy,
} from "../../../../../sim/protocol/baseline/mesh-reporting.ts";
import type { NumericIds } from "../../../../../sim/protocol/baseline/numeric-ids.ts";
import { BaseNode } from "../../../../../sim/protocol/framework/base-node.ts";
import type { Comparison } from "../../../../../sim/protocol/framework/change-comparison.ts";
import { countDirectMessageArrival, DirectMessageSource, type DirectMessageTraffic } from "../direct-messages.ts";
import { type BackgroundSettings, BackgroundTraffic, UTILISATION_LIMIT } from "./background-traffic.ts";
import { effectiveIntervals, type IntervalSettings } from "./broadcast-intervals.ts";
import { congestionFactor, OnlineNodes } from "./online-nodes.ts";
import { type Packet, PORT, sampleContent } from "./packet.ts";
import type { Role } from "./roles.ts";
import { Router, type RouterState, type RoutingNetwork } from "./router.ts";
import { PRIORITY } from "./transmit-queue.ts";

// A power-saving sensor sleeps between readings with its radio off, so it neither receives nor relays.
// Source: src/modules/Telemetry/EnvironmentTelemetry.cpp, src/mesh/MeshModule.cpp.

const SLEEP_TIMER = 8;
/**
 * After waking, the firmware sends node info at 30 s, position at 45, device metrics at 60 and the reading at 75, and sleeps at 80. Here
 * the reading goes first, to be equally fresh.
 */
const AWAKE_US = 80 * US_PER_S;
/** Sleep is postponed while a frame is on the air. */
const SLEEP_RETRY_US = US_PER_S;
/** Node info is sent at each wake-up unless sent within this time (`NodeInfoModule::allocReply`). */
const NODE_INFO_MIN_GAP_US = 600 * US_PER_S;

/** Configuration shared by all nodes. */
export interface MeshtasticNetwork extends RoutingNetwork {
  readonly numbers: NumericIds;
  readonly nodeDatabase: number;
  readonly roleOf: (name: string) => Role;
  readonly symbolUs: number;
  readonly reporting: ReportingPolicy;
  readonly scaleIntervals: boolean;
  readonly repeatReadings: boolean;
  readonly powerSaving: boolean;
  readonly intervals: IntervalSettings;
  readonly directMessages: DirectMessageTraffic | undefined;
}

type State = MeshReporterState &
  RouterState & {
    readonly number: number;
    readonly online: PlainData;
    readonly background: PlainData;
    readonly naps?: boolean;
    readonly messages?: PlainData;
  };

/** The state kept in flash, including the node database (src/mesh/NodeDB.cpp, `saveToDisk`). */
export function persistentState(state: PlainData): PlainData {
  const { number, lastStampS, usedStampS = 0, online } = state as State;
  return { number, usedStampS: Math.max(lastStampS, usedStampS), online };
}

const MESSAGE_TIMER = 9;

export class MeshtasticNode extends BaseNode {
  readonly #host: Host;
  readonly #network: MeshtasticNetwork;
  readonly #role: Role;
  readonly #nodeId: number;
  readonly #reporter: MeshReporter;
  readonly #router: Router;
  readonly #online: OnlineNodes;
  readonly #background: BackgroundTraffic | undefined;
  /** `undefined` except on sensors that sleep between readings. */
  #isAsleep: boolean | undefined;
  /** Set only on nodes that send direct texts. */
  readonly #messages: DirectMessageSource | undefined;

  constructor(host: Host, network: MeshtasticNetwork, state?: PlainData) {
    super();
    const saved = state as State | undefined;
    const { reporting } = network;
    this.#host = host;
    this.#network = network;
    this.#role = network.roleOf(host.name);
    this.#nodeId = network.numbers.idFor(host.name, saved?.number);
    this.#online = new OnlineNodes(network.nodeDatabase, saved?.online);
    const { reading, ...intervals } = effectiveIntervals(network.intervals, this.#role);
    const maxIntervalUs = typeof reading === "number" ? reading : reporting.maxIntervalUs;
    const intervalUs = reporting.filter === undefined ? (us: number) => this.#scaledUs(us) : undefined;
    this.#reporter = new MeshReporter(host, { ...reporting, maxIntervalUs }, saved, intervalUs);
    this.#router = new Router(
      { host, network, role: this.#role, number: this.#nodeId },
      (packet) => this.#onPacket(packet),
      saved,
    );
    if (this.#role.isSensor && network.powerSaving && !host.isGateway) this.#isAsleep = saved?.naps === true;
    if (this.#role.originates) {
      const scaledUs = (intervalUs: number) => this.#scaledUs(intervalUs);
      const configured = { ...network.intervals.background, ...intervals };
      const settings = this.#isAsleep === undefined ? configured : withNodeInfoAtWake(configured);
      this.#background = new BackgroundTraffic(host, settings, scaledUs, saved?.background ?? undefined);
    }
    const { directMessages } = network;
    if (this.#role.originates && directMessages?.isSender(host.name) === true) {
      const { intervalUs: everyUs, bytes } = directMessages;
      this.#messages = new DirectMessageSource(host, MESSAGE_TIMER, everyUs, bytes, saved?.messages);
    }
  }

  override start(): void {
    this.#reporter.start();
    this.#router.start();
    this.#background?.start();
    this.#stayAwake();
    this.#messages?.start();
  }

  override scanSamples(block: SampleBlock, from: number, to: number): number {
    return this.#role.originates ? this.#reporter.scan(block, from, to) : to;
  }

  compare(value: number, label: number): Comparison | undefined {
    return this.#reporter.compare(value, label);
  }

  hasOwnFrameQueued(): boolean {
    return this.#router.hasOwnFrame;
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    if (!this.#role.originates || !this.#reporter.isDue(block, index)) return;
    if (this.#deferIfBusy()) return;
    const timeS = this.#reporter.report(block, index, takenAtUs);
    this.#wake();
    this.#host.published(block.firstOrdinal + index, timeS * MS_PER_S);
    this.#router.originate(
      sampleContent({ timeS, value: block.values[index] }, this.#network.reporting.isTraffic === true),
      this.#role.isSensor ? PRIORITY.reliable : PRIORITY.background,
      this.#network.repeatReadings,
    );
  }

  override onFrame(frame: Uint8Array, from: Address): void {
    if (this.#isAsleep !== true) this.#router.onFrame(frame, from);
  }

  override onSendOutcome(_token: number, outcome: SendOutcome): void {
    this.#router.onSendOutcome(outcome);
  }

  override onTimer(timer: number): void {
    if (this.#router.onTimer(timer)) return;
    if (timer === REPORT_TIMER) this.#reporter.onTimer();
    else if (timer === SLEEP_TIMER) this.#onSleepTimer();
    else if (timer === MESSAGE_TIMER) this.#sendUserText();
    else if (this.#isAsleep !== true) {
      const due = this.#background?.onTimer(timer);
      if (due !== undefined) this.#router.originate(due, due.priority, due.isReliable);
    }
  }

  snapshot(): PlainData {
    return {
      ...this.#router.snapshot(),
      number: this.#nodeId,
      ...this.#reporter.snapshot(),
      online: this.#online.snapshot(),
      background: this.#background?.snapshot() ?? null,
      ...(this.#isAsleep !== undefined && { naps: this.#isAsleep }),
      ...(this.#messages && { messages: this.#messages.snapshot() }),
    } satisfies State;
  }

  /** Ends the awake period. */
  #onSleepTimer(): void {
    if (this.#isAsleep === undefined) return;
    this.#isAsleep = !this.#router.isSending;
    if (this.#isAsleep) {
      this.#host.restRadio?.(true);
      this.#router.clear();
    } else this.#host.setTimer(SLEEP_TIMER, SLEEP_RETRY_US, "Meshtastic sleep");
  }

  /** Starts an awake period; the radio is on at boot. */
  #stayAwake(): void {
    if (this.#isAsleep === undefined) return;
    this.#isAsleep = false;
    this.#host.setTimer(SLEEP_TIMER, AWAKE_US, "Meshtastic sleep");
  }

  /** Sends a direct text if one is due, waking the node. */
  #sendUserText(): void {
    const text = this.#messages?.onTimer();
    if (text === undefined) return;
    this.#wake();
    const { numbers: nodeIds, directMessages } = this.#network;
    this.#messages?.expectAck(this.#router.sendTo(nodeIds.idFor(directMessages!.to), text));
  }

  #wake(): void {
    const wasAsleep = this.#isAsleep;
    this.#stayAwake();
    if (!wasAsleep) return;
    this.#host.restRadio?.(false);
    this.#background?.start();
  }

  #onPacket({ from, to, port, payload, requestId, reading, hopStart, hopLimit }: Packet): void {
    this.#online.markHeard(from, this.#host.clockUs());
    if (to === this.#nodeId && port === PORT.text) countDirectMessageArrival(this.#host, payload);
    else if (to === this.#nodeId) this.#messages?.onAck(requestId);
    if (reading === undefined) return;
    // A node of unknown name gets Meshtastic's display ID.
    const origin = this.#network.numbers.nameOf(from) ?? `!${from.toString(16).padStart(8, "0")}`;
    this.#host.deliver(origin, reading.timeS * MS_PER_S, reading.value, Math.max(0, hopStart - hopLimit + 1));
  }

  /** Periodic readings defer to a busy channel; change reports and generated traffic do not. */
  #deferIfBusy(): boolean {
    const { filter, isTraffic } = this.#network.reporting;
    if (filter !== undefined || isTraffic) return false;
    const isBusy =
      (this.#host.channelUtilisation?.() ?? 0) >=
      (this.#role.isSensor ? UTILISATION_LIMIT.most : UTILISATION_LIMIT.polite);
    if (isBusy) this.#host.note("put-off");
    return isBusy;
  }

  #scaledUs(intervalUs: number): number {
    const { scaleIntervals, symbolUs } = this.#network;
    return scaleIntervals && !this.#role.isSensor && !this.#role.isInfrastructure
      ? intervalUs * congestionFactor(this.#online.count(this.#host.clockUs()), symbolUs)
      : intervalUs;
  }
}

function withNodeInfoAtWake(settings: BackgroundSettings): BackgroundSettings {
  const { nodeInfo } = settings;
  return typeof nodeInfo === "number" ? { ...settings, nodeInfo: Math.min(nodeInfo, NODE_INFO_MIN_GAP_US) } : settings;
}
