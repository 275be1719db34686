/** LoRa link layer: adapts the channel and the MAC to the network layer and the energy ledger. */

import { NO_BYTES } from "../../../models/base/bytes.ts";
import { toDecibel } from "../../../models/base/maths.ts";
import type { RngKeyArray } from "../../../models/base/random.ts";
import { POWER_STATE, type PowerState } from "../../energy/ledger.ts";
import type { Address, SendOutcome } from "../../host.ts";
import { DEFAULT_NETWORK_SERVER } from "../../lorawan/adr-algorithms.ts";
import {
  DEDUPLICATION_US,
  DEFAULT_DELAYS_US,
  type ReceiveDelays,
  receiveDelaysUs,
} from "../../lorawan/receive-delays.ts";
import type { LorawanRadio } from "../../lorawan-host.ts";
import { TO_ALL } from "../../net/air/channel-types.ts";
import { findLink, receivedDbm } from "../../net/air/power-rows.ts";
import { BaseRadioLinkLayer } from "../../net/base-radio-link-layer.ts";
import type { FrameDetails, Signal } from "../../net/frame-details.ts";
import { type StochasticLinkLayer, UNTRACKED_TOKEN } from "../../net/link-layer.ts";
import type { LinkLayerParts } from "../../net/medium.ts";
import { deriveNodeKeys } from "../../net/purpose-keys.ts";
import { AdrState } from "./adaptive-data-rate.ts";
import { LoraAir, type LoraAirListener } from "./air.ts";
import { DeviceSession } from "./device-session.ts";
import { DownlinkScheduler, type Refusal, type Uplink } from "./downlink-scheduler.ts";
import { firstDownlink, longestDownlinkBytes, secondDownlink } from "./downlinks.ts";
import { ACKNOWLEDGEMENT_BYTES, LoraMac, type LoraMacListener } from "./mac.ts";
import { loraNeighbours, reportedSnrDb } from "./reachability.ts";
import { frequencyHzOf, ReceiveWindows, tuneAll } from "./receive-windows.ts";
import { MODE } from "./receivers.ts";
import type { LoraSpec } from "./spec.ts";
import { type LoraTransmission, type LoraTxParameters, transmissionUs } from "./transmission.ts";

/** The part of LoRaWAN's header that a frame without payload omits. */
const FPORT_BYTES = 1;
/** Marks LoRaWAN's own frames without payload, whose outcome no upper layer awaits. */
const OWN_TOKEN = UNTRACKED_TOKEN + 1;

/** An uplink whose copies the network server is collecting. */
interface HeldUplink {
  readonly device: number;
  readonly startUs: number;
  /** The gateways whose protocol gets it: none for a repetition or an empty frame. */
  readonly recipients: readonly number[];
  readonly needsAnswer: boolean;
}

/**
 * A node's transmission parameters. LoRaWAN gateways use those of RX2, to which class C devices listen.
 * @param adr only with adaptive data rate
 */
function txParameters(
  spec: LoraSpec,
  adr: AdrState | undefined,
  node: number,
  channel: number,
  bytes: number,
): LoraTxParameters {
  const { downlink, isDevice, spreadingFactors, modulation } = spec;
  if (downlink !== undefined && isDevice?.[node] === 0) return secondDownlink(spec).sending;
  const { bandwidthHz } = modulation;
  if (adr === undefined) return { spreadingFactor: spreadingFactors[node], bandwidthHz, channel, isDownlink: false };
  const spreadingFactor = adr.factorFor(node, bytes);
  return { spreadingFactor, bandwidthHz, channel, isDownlink: false, strength: adr.powerFraction(node) };
}

export class LoraLinkLayer
  extends BaseRadioLinkLayer<LoraSpec>
  implements StochasticLinkLayer, LoraAirListener, LoraMacListener
{
  isDriven = false;
  private readonly air: LoraAir;
  private readonly mac: LoraMac;
  /** LoRaWAN only. Includes the header. */
  private readonly longestDownlinkBytes: number | undefined;
  private readonly delaysUs: ReceiveDelays[];
  /** Class A only: receive windows and the gateways' downlink queues. */
  private readonly windows: ReceiveWindows | undefined;
  private readonly downlinks: DownlinkScheduler | undefined;
  /** Only with adaptive data rate (ADR). */
  private readonly adr: AdrState | undefined;
  /** LoRaWAN only, by device. */
  private readonly sessions: (DeviceSession | undefined)[] = [];
  /** By frame index: the MAC commands that a session adds. */
  private readonly commands: (Uint8Array | undefined)[] = [];
  /** By frame index. A repetition follows the receive windows, so it never meets its predecessor here. */
  private readonly heldUplinks: (HeldUplink | undefined)[] = [];
  private readonly collectedKind: number;
  /** Per class A device: the FPending bit of the latest downlink to it. */
  private readonly framePending: Uint8Array;
  /** Per node: the sender and start of the last frame received, whose strength the chip reports. */
  private readonly heardFrom: Int32Array;
  private readonly heardUs: Float64Array;
  /** The same frame's strength if it was a downlink, and otherwise 1. */
  private readonly heardBoost: Float64Array;
  /** Per node: the parameters of its latest frame. */
  private readonly sent: LoraTxParameters[];
  /** Per node: whether its protocol has turned the radio off. */
  private readonly isResting: Uint8Array;
  private reportedIndex = 0;

  constructor(spec: LoraSpec, parts: LinkLayerParts) {
    super(spec, parts, (node) => loraNeighbours(spec, node));
    const { kernel } = parts;
    this.framePending = new Uint8Array(spec.rows.nodes);
    this.heardFrom = new Int32Array(spec.rows.nodes).fill(-1);
    this.heardUs = new Float64Array(spec.rows.nodes);
    this.heardBoost = new Float64Array(spec.rows.nodes);
    this.sent = new Array(spec.rows.nodes);
    this.isResting = new Uint8Array(spec.rows.nodes);
    this.air = new LoraAir(
      {
        kernel,
        ...spec,
        frameErrorKeys: deriveNodeKeys(parts, parts.seed, "frame-error"),
        isTaken: this.isFrameLost,
      },
      this,
    );
    tuneAll(this.air.receivers, spec);
    const fullDbm = (node: number) => spec.rows.ownPowersDbm?.get(node) ?? spec.transmitPowerDbm;
    this.adr = spec.rateRange && new AdrState(spec.rateRange, spec.spreadingFactors, fullDbm, parts.ledger);
    this.longestDownlinkBytes = spec.downlink && longestDownlinkBytes(spec);
    this.mac = new LoraMac(
      {
        kernel,
        air: this.air,
        ...spec,
        retries: spec.retries ?? 0,
        headerBytes: () => this.headerBytes,
        skipsBackoff: () => this.isDriven,
        channelCount: (node) => this.windows?.channelCount(node),
        fixedBand: (node) => (spec.isDevice?.[node] === 0 ? spec.downlink?.second.band : undefined),
        txParametersOf: (node, channel, bytes) => txParameters(spec, this.adr, node, channel, bytes),
        ackParameters: (node) => txParameters(spec, undefined, node, 0, ACKNOWLEDGEMENT_BYTES),
        backoffKeys: deriveNodeKeys(parts, parts.seed, "mac-backoff"),
      },
      this,
    );
    const { downlink, modulation, queueFrames } = spec;
    const { receivers } = this.air;
    this.delaysUs = new Array(spec.rows.nodes).fill(DEFAULT_DELAYS_US);
    this.collectedKind = kernel.register("LoRaWAN deduplication", (_, index) => this.forwardUplink(index));
    if (downlink?.deviceClass !== "A") return;
    this.windows = new ReceiveWindows({
      ...{ kernel, receivers, modulation, plan: downlink, delaysUs: this.delaysUs },
      listen: (node, isOn) => this.setListening(node, isOn),
      onEnded: (node) => this.mac.resume(node),
    });
    this.downlinks = new DownlinkScheduler({
      ...{ kernel, queueFrames, windows: this.windows },
      dropsIfMissed: () => this.isDriven,
      quality: (gateway, device) =>
        spec.rows.power[findLink(spec.rows, device, gateway)] * this.lastGain(gateway, device),
      drop: (gateway, index, refusal) => {
        if (refusal !== undefined) this.onDropped(gateway, refusal);
        this.finishDownlink(index, "dropped");
      },
      answer: (gateway, index, uplink, rx2Factor) => this.sendDownlink(gateway, index, uplink, rx2Factor),
    });
  }

  get mtuBytes(): number {
    return this.spec.longestFrameBytes - this.headerBytes;
  }

  get downlinkMtuBytes(): number | undefined {
    return this.longestDownlinkBytes && this.longestDownlinkBytes - this.headerBytes;
  }

  private get headerBytes(): number {
    return this.isDriven ? 0 : this.spec.headerBytes;
  }

  signalToNoiseDb(node: number, from: Address): number | undefined {
    const reductionDb = this.adr?.powerReductionDb(from) ?? 0;
    return reportedSnrDb(this.spec, node, from, reductionDb - toDecibel(this.lastGain(node, from)));
  }

  override signalStrengthDbm(node: number, from: Address): number | undefined {
    const { rows } = this.spec;
    const link = findLink(rows, from, node);
    return link < 0 ? undefined : Math.round(receivedDbm(rows, link) + toDecibel(this.lastGain(node, from)));
  }

  describeFrame(node: number): FrameDetails {
    const { spec } = this;
    const { spreadingFactor, bandwidthHz, isDownlink } = this.sent[node];
    const frequencyHz = frequencyHzOf(spec, this.sent[node]);
    const { to, token, retriesLeft } = this.mac.pool.at(this.reportedIndex);
    return {
      encapsulation: "lora-phy",
      ...(token === OWN_TOKEN && !isDownlink && { type: "poll" }),
      ...(this.isClassADevice(to) && this.framePending[to] === 1 && { isFramePending: true }),
      attempt: 1 + (spec.retries ?? 0) - retriesLeft,
      lora: { frequencyHz, spreadingFactor, bandwidthHz, codingRate: spec.modulation.codingRate, isDownlink },
    };
  }

  override signalAt(receiver: number, sender: number, startUs: number): Signal | undefined {
    const full = super.signalAt(receiver, sender, startUs);
    const { strength = 1, bandwidthHz } = this.sent[sender];
    const snrFactor = (strength * this.spec.modulation.bandwidthHz) / bandwidthHz;
    return full && { rssiDbm: full.rssiDbm + toDecibel(strength), snrDb: full.snrDb + toDecibel(snrFactor) };
  }

  /** What the fade and a gateway's power added to the last frame that a node received, if it came from this sender; otherwise 1. */
  private lastGain(node: number, from: Address): number {
    if (this.heardFrom[node] !== from) return 1;
    return this.heardBoost[node] * (this.spec.rows.fading?.gain(from, node, this.heardUs[node]) ?? 1);
  }

  lorawan(node: number): LorawanRadio | undefined {
    return this.isDriven ? this.adr?.radioFor(node) : undefined;
  }

  setServer(node: number, name: string | undefined): void {
    this.delaysUs[node] = receiveDelaysUs(name);
    this.windows?.setServer(node, name);
  }

  needsNoRoute(node: number): boolean {
    return this.spec.isDevice?.[node] === 1;
  }

  rx2DelayUs(node: number): number {
    return this.delaysUs[node][1];
  }

  windowsLeftUs(gateway: number, device: Address, uplink: Uint8Array): number | undefined {
    return this.downlinks?.windowsLeftUs(gateway, device, uplink);
  }

  adaptedUs(node: number): number | undefined {
    return this.adr?.adaptedUs.get(node);
  }

  nextAdaptationUs(node: number): number | undefined {
    return this.adr?.nextStepUs(node, this.parts.kernel.nowUs);
  }

  dutyCycleWaitEndUs(node: number): number | undefined {
    return this.mac.budgetWaitEndUs.get(node);
  }

  settlingUs(node: number): number {
    return this.adr?.settlingUs(node) ?? 0;
  }

  channelUtilisation(node: number): number {
    return this.air.receivers.utilisation.fraction(node, this.parts.kernel.nowUs);
  }

  isChannelBusy(node: number): boolean {
    return this.mac.isBusy(node);
  }

  airtimeUs(node: number, frameBytes: number): number {
    return this.mac.airtimeUs(node, frameBytes);
  }

  buffer(bytes: number): Uint8Array {
    return this.mac.pool.buffer(bytes);
  }

  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    const { downlinks, mac } = this;
    if (downlinks === undefined || !this.isClassADevice(to)) {
      mac.send(this.gatewayNear(to, node), to, frame, token, node);
      return;
    }
    const index = mac.pool.allocate(node, to, frame, token, 0);
    if (downlinks.enqueue(node, to, index)) return;
    mac.pool.release(index);
    this.onDropped(node, "queue-full");
    this.sendEnded(node, token, "dropped");
  }

  /** Gateways drop broadcasts, which class A devices would miss (LoRaWAN 1.0.4: multicast is for classes B and C). */
  override broadcast(node: number, frame: Uint8Array, token: number): void {
    if (this.windows === undefined || this.isClassADevice(node)) this.mac.send(node, TO_ALL, frame, token);
    else this.sendEnded(node, token, "dropped");
  }

  withdraw(node: number, token: number): boolean {
    return this.mac.withdraw(node, token);
  }

  nodeUp(node: number): void {
    const session = this.sessionOf(node);
    session?.adr.start();
    if (session !== undefined) this.setServer(node, DEFAULT_NETWORK_SERVER);
    this.isResting[node] = 0;
    this.setListening(node, !this.isClassADevice(node));
  }

  nodeDown(node: number): void {
    this.windows?.cancel(node);
    this.mac.clear(node);
    if (!this.isClassADevice(node)) this.downlinks?.clear(node, (index) => this.mac.pool.release(index));
    this.air.setMode(node, MODE.down);
  }

  receivingUs(node: number): number {
    return this.air.receivers.lockedUs(node);
  }

  protected rekey(frameError: RngKeyArray, backoff: RngKeyArray): void {
    this.air.rekey(frameError);
    this.mac.rekey(backoff);
  }

  override sendEnded(node: number, token: number, outcome: SendOutcome, transmissions?: number): void {
    if (token !== OWN_TOKEN) super.sendEnded(node, token, outcome, transmissions);
  }

  prepare(index: number): number {
    const isDownlink = this.spec.isDevice?.[this.mac.pool.at(index).sender] === 0;
    return this.addCommands(index, (isDownlink ? this.downlinkMtuBytes : undefined) ?? this.mtuBytes);
  }

  /** Adds the session's MAC commands, if there is room for them. Returns the frame's length. */
  private addCommands(index: number, mtuBytes: number): number {
    const { sender, to, frame, retriesLeft } = this.mac.pool.at(index);
    const spareBytes = mtuBytes - frame.length;
    const isRepeat = retriesLeft < 0;
    if (!isRepeat)
      this.commands[index] =
        this.sessionOf(sender)?.startUplink(spareBytes) ?? this.sessionOf(to)?.downlinkOptions(spareBytes);
    return this.lengthOf(index);
  }

  /** A frame's bytes beyond {@link headerBytes}. */
  private lengthOf(index: number): number {
    const { sender, to, frame } = this.mac.pool.at(index);
    const emptyBytes =
      (this.sessionOf(to) ?? this.sessionOf(sender)) === undefined ? ACKNOWLEDGEMENT_BYTES : -FPORT_BYTES;
    return (frame.length || emptyBytes) + (this.commands[index]?.length ?? 0);
  }

  transmit(node: number, index: number, sending: LoraTxParameters, airtimeUs: number): void {
    const { ledger, listener } = this.parts;
    const { pool } = this.mac;
    const { to: addressee, frame } = pool.at(index);
    // A lost uplink counts at the gateway that last received the device best.
    const to = addressee === TO_ALL ? TO_ALL : this.gatewayNear(node, addressee);
    if (!sending.isDownlink) this.adr?.recordUplink(node, sending.spreadingFactor, airtimeUs, this.parts.kernel.nowUs);
    this.radioState(node, POWER_STATE.transmit);
    if (!ledger.isUp(node)) return;
    pool.retain(index);
    this.sent[node] = sending;
    this.reportedIndex = index;
    listener.frameOnAir(node, airtimeUs, this.lengthOf(index) + this.headerBytes, to, frame);
    this.air.begin(node, to, index, airtimeUs, sending);
  }

  onDropped(node: number, why: "queue-full" | Refusal): void {
    this.parts.listener.frameOutcome(node, node, why);
  }

  outcomes(receivers: Int32Array, transmitter: number, outcomes: Int32Array, count: number): void {
    this.parts.listener.frameOutcomes(receivers, transmitter, outcomes, count);
  }

  arrived(receiver: number, tx: LoraTransmission): void {
    this.recordHeard(receiver, tx.transmitter, tx.startUs, tx.isDownlink ? tx.strength : 1);
    const uplinkSession = this.sessionOf(tx.transmitter);
    if (uplinkSession !== undefined) {
      const signalToNoiseDb = this.signalToNoiseDb(receiver, tx.transmitter)!;
      uplinkSession.addReception(tx.startUs, { gateway: receiver, signalToNoiseDb });
      return;
    }
    const { frame, sender } = this.mac.pool.at(tx.frame);
    if (this.isClassADevice(receiver)) this.windows!.onFrameReceived(receiver);
    else if (this.isClassADevice(tx.transmitter)) this.downlinks!.onUplink(receiver, tx, false, frame.slice());
    else if (this.isAcknowledged(tx) && !this.mac.receiveUnicast(receiver, tx)) return;
    const session = this.sessionOf(tx.to);
    if (session !== undefined) {
      session.adr.onDownlink(this.commands[tx.frame]);
      this.mac.stopRepeating(receiver);
      if (frame.length === 0) return;
    }
    this.deliver(receiver, frame, sender);
    // An empty uplink fetches the next frame, unless another uplink is due (LoRaMac-node, LmHandler.c: `McpsIndication`).
    if (this.framePending[receiver] === 1 && this.parts.ledger.isUp(receiver) && !this.mac.hasFrames(receiver))
      this.mac.send(receiver, sender, NO_BYTES, OWN_TOKEN);
  }

  isAnycast({ transmitter }: LoraTransmission): boolean {
    return this.sessionOf(transmitter) !== undefined;
  }

  /** A LoRaWAN device's session, unless its protocol builds the frames itself. */
  private sessionOf(node: number): DeviceSession | undefined {
    if (this.isDriven || node === TO_ALL || this.spec.isDevice?.[node] !== 1) return undefined;
    this.sessions[node] ??= new DeviceSession(node, this.adr?.radioFor(node));
    return this.sessions[node];
  }

  /** The live gateway that last received a device best, or else `usual`. */
  private gatewayNear(device: number, usual: number): number {
    return this.sessionOf(device)?.receptions.find(({ gateway }) => this.parts.ledger.isUp(gateway))?.gateway ?? usual;
  }

  /**
   * Holds an uplink while the server collects its copies, to hand it on once. A device keeps its gateway while that is up, since protocols
   * hold their sessions there.
   */
  private collectUplink(session: DeviceSession, tx: LoraTransmission): void {
    const { kernel, ledger, listener, routes } = this.parts;
    const { transmitter: device } = tx;
    const uplink = this.mac.pool.at(tx.frame);
    const nearest = session.receptions[0].gateway;
    const previous = routes.nextHopToGateway(device);
    const hasNoGateway = previous === undefined || !ledger.isUp(previous);
    if (hasNoGateway && routes.networkOf[nearest] === routes.networkOf[device]) routes.turnTo(device, nearest);
    const isAddressed = uplink.to !== TO_ALL && ledger.isUp(uplink.to);
    const gateway = isAddressed ? uplink.to : routes.gatewayOf(device);
    const isNew = !uplink.isDelivered;
    uplink.isDelivered = true;
    if (isNew) session.adapt();
    this.downlinks?.onUplink(gateway, tx, session.needsAnswer);
    // A broadcast is for every gateway that receives it: each may subscribe, relay or reply.
    const gateways = uplink.to === TO_ALL ? session.receptions.map((reception) => reception.gateway) : [gateway];
    for (const other of gateways) if (other !== gateway) this.downlinks?.onUplink(other, tx);
    const recipients = isNew && uplink.token !== OWN_TOKEN ? gateways : [];
    this.heldUplinks[tx.frame] = { device, startUs: tx.startUs, recipients, needsAnswer: session.needsAnswer };
    this.mac.pool.retain(tx.frame);
    const schedule = (): void => void kernel.after(DEDUPLICATION_US, nearest, this.collectedKind, tx.frame);
    if (listener.frameHeld === undefined) schedule();
    else listener.frameHeld(nearest, uplink.frame, device, schedule);
  }

  private forwardUplink(index: number): void {
    const { ledger } = this.parts;
    const { device, startUs, recipients, needsAnswer } = this.heldUplinks[index]!;
    for (const gateway of recipients) {
      if (!ledger.isUp(gateway)) continue;
      // The protocol reads this uplink's signal, whatever the gateway has received since.
      this.recordHeard(gateway, device, startUs, 1);
      this.deliver(gateway, this.mac.pool.at(index).frame, device);
    }
    this.mac.pool.release(index);
    // A class C device needs no window.
    if (this.downlinks !== undefined || !needsAnswer) return;
    const nearest = this.gatewayNear(device, TO_ALL);
    if (nearest !== TO_ALL && !this.mac.hasFrameFor(nearest, device))
      this.mac.send(nearest, device, NO_BYTES, OWN_TOKEN);
  }

  private recordHeard(node: number, from: number, startUs: number, boost: number): void {
    this.heardFrom[node] = from;
    this.heardUs[node] = startUs;
    this.heardBoost[node] = boost;
  }

  released(node: number): void {
    this.windows?.released(node);
  }

  ended(tx: LoraTransmission, isWhole: boolean): void {
    const { transmitter, frame } = tx;
    const session = this.sessionOf(transmitter);
    if (session?.wasReceived(tx.startUs)) this.collectUplink(session, tx);
    const { sender, retriesLeft } = this.mac.pool.at(frame);
    const isRepeated = session !== undefined && 1 - retriesLeft < session.adr.state.settings.transmissions;
    const isAsleep = this.isClassADevice(transmitter);
    if (isWhole) this.setListening(transmitter, !isAsleep && this.isResting[transmitter] === 0);
    if (isWhole && this.parts.ledger.isUp(transmitter)) {
      if (isAsleep) this.windows!.onUplinkEnded(tx);
      if (this.isClassADevice(tx.to)) this.finishDownlink(frame, "sent");
      else if (this.isAcknowledged(tx)) this.mac.awaitAck(transmitter, frame);
      else if (isRepeated) this.mac.repeat(transmitter, isAsleep ? undefined : this.rx2DelayUs(transmitter));
      else this.mac.finish(transmitter, isAsleep);
    } else if (this.isClassADevice(tx.to)) {
      if (sender === transmitter) this.mac.pool.release(frame);
      else this.finishDownlink(frame, "lost");
    }
    this.mac.pool.release(frame);
  }

  /** Whether a frame requires an ACK or is one. */
  private isAcknowledged({ to }: LoraTransmission): boolean {
    return this.spec.retries !== undefined && to >= 0 && !this.isDriven;
  }

  private isClassADevice(node: number): boolean {
    return this.windows !== undefined && node >= 0 && this.spec.isDevice![node] === 1;
  }

  /** A frame on air is completed first, since the MAC waits for its end. */
  listen(node: number, isOn: boolean): boolean {
    this.isResting[node] = isOn ? 0 : 1;
    if (this.air.receivers.mode[node] !== MODE.transmitting) this.setListening(node, isOn);
    return true;
  }

  private setListening(node: number, isOn: boolean): void {
    this.air.setMode(node, isOn ? MODE.listening : MODE.asleep);
    this.radioState(node, isOn ? POWER_STATE.listen : POWER_STATE.off);
  }

  /** Sends a downlink as a receive window opens. Returns why the gateway could not, if so. */
  private sendDownlink(
    sender: number,
    queued: number | undefined,
    uplink: Uplink,
    rx2Factor?: number,
  ): Refusal | undefined {
    const { mac, air } = this;
    const gateway = this.gatewayNear(uplink.device, sender);
    const { sending, band, longestFrameBytes } =
      rx2Factor === undefined ? firstDownlink(this.spec, uplink) : secondDownlink(this.spec, rx2Factor);
    const mtuBytes = longestFrameBytes - this.headerBytes;
    if (queued !== undefined && mac.pool.at(queued).frame.length > mtuBytes) return "downlink-too-long";
    const index = queued ?? mac.pool.allocate(sender, uplink.device, NO_BYTES, OWN_TOKEN, 0);
    const bytes = this.addCommands(index, mtuBytes) + this.headerBytes;
    const durationUs = transmissionUs(this.spec.modulation, sending, bytes);
    const isBusy = air.receivers.mode[gateway] === MODE.transmitting;
    if (!isBusy && mac.reserveAirtime(gateway, band, durationUs)) {
      // A protocol that builds its own frames has its own header.
      this.framePending[uplink.device] = Number(!this.isDriven && this.downlinks!.hasMore(sender, uplink.device));
      this.transmit(gateway, index, sending, durationUs);
      return undefined;
    }
    if (queued === undefined) mac.pool.release(index);
    return isBusy ? "gateway-busy" : "duty-cycle";
  }

  private finishDownlink(index: number, outcome: SendOutcome): void {
    const { sender, token } = this.mac.pool.at(index);
    this.mac.pool.release(index);
    this.sendEnded(sender, token, outcome);
  }

  private radioState(node: number, state: PowerState): void {
    this.setRadioState(node, state, this.parts.ledger.radio(node) === POWER_STATE.off && state !== POWER_STATE.off);
  }
}
