/** Base class of the radios' link layers: neighbours, frame loss and radio state in the energy ledger. */

import { toDecibel } from "../../models/base/maths.ts";
import { type RngKeyArray, uniformAt } from "../../models/base/random.ts";
import type { LossModel } from "../../models/link/loss-model.ts";
import { POWER_STATE, type PowerState } from "../energy/ledger.ts";
import type { Address, SendOutcome } from "../host.ts";
import { TO_ALL } from "./air/channel-types.ts";
import {
  findLink,
  findLinkInRange,
  type RadioRows,
  receivedDbm,
  reportedDbm,
  rowsOnChannel,
} from "./air/power-rows.ts";
import type { FrameDetails, Signal } from "./frame-details.ts";
import { LinkKeys } from "./link-keys.ts";
import { combineFrameLoss, type FrameLossTest } from "./loss-faults.ts";
import type { LinkLayerParts } from "./medium.ts";
import { deriveNodeKeys } from "./purpose-keys.ts";

export abstract class BaseRadioLinkLayer<Spec extends { readonly rows: RadioRows; readonly loss: LossModel }> {
  readonly sharedMedium = true;
  readonly isInstant = false;
  protected readonly spec: Spec;
  readonly parts: LinkLayerParts;
  /** Combines the loss model, the links' measured loss and faults. */
  protected readonly isFrameLost: FrameLossTest;
  private readonly links: LinkKeys;
  private readonly neighboursOf: (node: number) => readonly Address[];
  /** Filled on demand, since most nodes never query their neighbours. */
  private readonly neighbourCache = new Map<number, readonly Address[]>();

  constructor(spec: Spec, parts: LinkLayerParts, neighboursOf: (node: number) => readonly Address[]) {
    this.spec = spec;
    this.parts = parts;
    this.links = new LinkKeys(parts.seed, parts.nodeKeys);
    this.neighboursOf = neighboursOf;
    this.isFrameLost = this.frameLossOn(undefined);
  }

  /** {@link isFrameLost} on an IEEE 802.15.4 channel, which faults may jam alone. */
  frameLossOn(channel: number | undefined): FrameLossTest {
    const { links, parts } = this;
    const { loss, rows } = this.spec;
    const byModel: FrameLossTest =
      loss.meanLoss > 0 ? (from, to, startUs) => loss.isLost(links.of(from, to), startUs, 0) : undefined;
    if (rows.residualLoss === undefined) return combineFrameLoss(byModel, parts.faults, channel);
    const { residualLoss } = channel === undefined ? rows : rowsOnChannel(rows, channel);
    const isLost: FrameLossTest = (from, to, startUs) => {
      const rate = residualLoss!.get(from * rows.nodes + to);
      // The loss model takes the instant's first draw, so this takes the second.
      if (rate !== undefined && uniformAt(links.of(from, to).frame, startUs, 1) < rate) return true;
      return byModel?.(from, to, startUs) === true;
    };
    return combineFrameLoss(isLost, parts.faults, channel);
  }

  abstract send(node: number, to: Address, frame: Uint8Array, token: number): void;

  abstract describeFrame(node: number, to: number, frame: Uint8Array): FrameDetails;

  /** Switches the frame-error and back-off RNG streams to new keys. */
  protected abstract rekey(frameError: RngKeyArray, backoff: RngKeyArray): void;

  neighbours(node: number): readonly Address[] {
    const neighbours = this.neighbourCache.get(node) ?? this.neighboursOf(node);
    this.neighbourCache.set(node, neighbours);
    return neighbours;
  }

  signalStrengthDbm(node: number, from: Address): number | undefined {
    const { rows } = this.spec;
    const edge = findLink(rows, from, node);
    return edge < 0 ? undefined : reportedDbm(rows, edge, rows.fading?.staticDb(from, node));
  }

  signalAt(receiver: number, sender: number, startUs: number, rows = this.spec.rows): Signal | undefined {
    const weakLink = findLinkInRange(rows, receiver, rows.split[sender], rows.end[sender]);
    const link = Math.max(findLink(rows, sender, receiver), weakLink);
    if (link < 0) return undefined;
    const gain = rows.fading?.gain(sender, receiver, startUs) ?? 1;
    const snrDb = toDecibel((rows.power[link] * gain) / rows.noise[receiver]);
    return { rssiDbm: receivedDbm(rows, link) + toDecibel(gain), snrDb };
  }

  broadcast(node: number, frame: Uint8Array, token: number): void {
    this.send(node, TO_ALL, frame, token);
  }

  reseed(seed: string): void {
    this.links.reseed(seed);
    this.parts.faults?.reseed(seed);
    this.rekey(deriveNodeKeys(this.parts, seed, "frame-error"), deriveNodeKeys(this.parts, seed, "mac-backoff"));
  }

  deliver(receiver: number, frame: Uint8Array, from: number): void {
    this.parts.listener.frameArrived(receiver, frame, from);
  }

  frameOnAir(node: number, airtimeUs: number, onAirBytes: number, to: number, frame: Uint8Array): void {
    this.parts.listener.frameOnAir(node, airtimeUs, onAirBytes, to, frame);
  }

  sendEnded(node: number, token: number, outcome: SendOutcome, transmissions?: number): void {
    this.parts.listener.sendEnded(node, token, outcome, transmissions);
  }

  /**
   * @param hasToWake whether to charge a radio wake-up
   * @param wakesFor the state that the radio wakes for, if it only passes through `state`
   */
  protected setRadioState(node: number, state: PowerState, hasToWake = false, wakesFor: PowerState = state): void {
    const { kernel, ledger, listener } = this.parts;
    if (!ledger.isUp(node)) return;
    listener.beforeLoadChange(node);
    if (hasToWake) ledger.bookWakeUp(node);
    if (hasToWake && wakesFor === POWER_STATE.transmit) ledger.attributeWakeUp(node);
    ledger.setRadio(node, state, kernel.nowUs);
    listener.afterLoadChange(node);
  }
}
