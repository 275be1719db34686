/** IEEE 802.15.4 link layer: adapts the MAC to the network layer and the energy ledger. */

import type { RngKeyArray, RngPurpose } from "../../../models/base/random.ts";
import { POWER_STATE, type PowerState } from "../../energy/ledger.ts";
import type { Address } from "../../host.ts";
import { TO_ALL } from "../../net/air/channel-types.ts";
import type { RadioListener, RadioState } from "../../net/air/radio-listener.ts";
import { BaseRadioLinkLayer } from "../../net/base-radio-link-layer.ts";
import { grownQueueFrames } from "../../net/fragment-count.ts";
import type { FrameDetails } from "../../net/frame-details.ts";
import type { FrameOutcome } from "../../net/frame-outcome.ts";
import type { StochasticLinkLayer, WakeSchedule } from "../../net/link-layer.ts";
import type { LinkLayerParts } from "../../net/medium.ts";
import { deriveNodeKeys } from "../../net/purpose-keys.ts";
import { type RadioField, radioNeighbours } from "../../net/reachability.ts";
import type { Routes } from "../../net/routes.ts";
import { SHORTEST_WINDOW_US } from "./csl-timing.ts";
import { samplingFraction } from "./lpl-timing.ts";
import { Mac } from "./mac.ts";
import type { Ieee802154Spec, ListeningSpec } from "./spec.ts";
import { MAX_PAYLOAD_BYTES, TURNAROUND_US } from "./standard.ts";
import type { ListeningPolicy } from "./wake-schedule.ts";

export class RadioLinkLayer extends BaseRadioLinkLayer<Ieee802154Spec> implements StochasticLinkLayer, RadioListener {
  readonly mtuBytes = MAX_PAYLOAD_BYTES;
  private readonly mac: Mac;
  readonly steering: WakeSchedule | undefined;
  readonly strobeUs: number;
  parentSought: ((leaf: number) => void) | undefined;

  constructor(spec: Ieee802154Spec, field: RadioField, parts: LinkLayerParts) {
    super(spec, parts, (node) => radioNeighbours(field, node));
    const keysFor = (purpose: RngPurpose) => deriveNodeKeys(parts, parts.seed, purpose);
    this.mac = new Mac({
      ...spec,
      kernel: parts.kernel,
      keys: {
        frameError: keysFor("frame-error"),
        backoff: keysFor("mac-backoff"),
        listeningPhase: keysFor("listening-phase"),
      },
      listening: resolvePolicies(spec.listening, parts.routes),
      listener: this,
      isTaken: this.frameLossOn(spec.channel),
      queueFramesOf: spec.queueFramesOf && Uint16Array.from(spec.queueFramesOf),
      clockDriftPpm: parts.clockDriftPpm,
      clockGainUs: parts.clocks?.gainUs,
      endUs: parts.endUs,
      isSecured: parts.isSecured,
      parentSought: (leaf) => this.parentSought?.(leaf),
      canSolicit: () => this.parentSought !== undefined,
    });
    const { listening } = this.mac;
    this.strobeUs = listening.longestIntervalUs;
    const { checkIntervalUs } = listening;
    this.steering =
      checkIntervalUs === undefined
        ? undefined
        : {
            checkIntervalUs,
            keepRhythm: (node, beatUs, periodUs, guardUs) =>
              listening.keepRhythm(node, beatUs, periodUs, guardUs, parts.kernel.nowUs),
            dropRhythm: (node) => listening.dropRhythm(node, parts.kernel.nowUs),
          };
  }

  buffer(bytes: number): Uint8Array {
    return this.mac.queue.buffer(bytes);
  }

  send(node: number, to: Address, frame: Uint8Array, token: number): void {
    this.mac.send(node, to, frame, token);
  }

  withdraw(node: number, token: number): boolean {
    return this.mac.withdraw(node, token);
  }

  describeFrame(node: number, to: number, frame: Uint8Array): FrameDetails {
    const details = this.mac.describeFrame(node, to, frame);
    return this.spec.isChannelSet ? { ...details, channel: this.spec.channel } : details;
  }

  /** The start of the oldest strobe in progress. */
  unreportedSinceUs(): number {
    const { air, strobing } = this.mac;
    return air.startUs.reduce(
      (us, startUs, node) => (strobing.isStrobing(node) ? Math.min(us, startUs) : us),
      Infinity,
    );
  }

  strobeUsAt(node: number): number {
    return this.mac.strobing.intervalUs(node, TO_ALL);
  }

  expectFragments(node: number, frames: number): void {
    const { capacity } = this.mac.queue;
    capacity[node] = Math.max(capacity[node], grownQueueFrames(this.spec, frames));
  }

  parentOfLeaf(leaf: number): number | undefined {
    return this.mac.leafManager(leaf)?.parentOf[leaf];
  }

  expectAnswer(node: number, isExpected: boolean): void {
    this.mac.polling?.expectAnswer(node, isExpected);
  }

  stayAwake(node: number, forUs: number): void {
    this.mac.stayAwake(node, forUs);
  }

  isTooWeakToWake(node: number, from: Address): boolean {
    return this.mac.strobing.isTooWeakToWake(node, from);
  }

  listen(node: number, isOn: boolean): boolean {
    return this.mac.rest(node, !isOn);
  }

  seekParent(leaf: number): void {
    const manager = this.mac.leafManager(leaf);
    // A detached leaf already searches, with its own back-off.
    if (manager?.search.isSearching(leaf) === false) manager.seekParent(leaf);
  }

  changeParent(leaf: number, parent: number): boolean {
    const manager = this.mac.leafManager(leaf);
    manager?.changeParent(leaf, parent);
    return manager !== undefined;
  }

  nodeUp(node: number): void {
    this.mac.powerUp(node);
  }

  nodeDown(node: number): void {
    this.mac.powerDown(node);
  }

  receivingUs(node: number): number {
    return this.mac.air.lockedUs(node);
  }

  samplingShare(node: number): number {
    const mode = this.spec.listening[node];
    if (mode.kind === "lpl") return samplingFraction(mode.intervalUs, mode.checkOnUs);
    return mode.kind === "csl" ? SHORTEST_WINDOW_US / mode.periodUs : 0;
  }

  extraIdleUs(node: number): number {
    return this.mac.windows?.widenedUs(node) ?? 0;
  }

  protected rekey(frameError: RngKeyArray, backoff: RngKeyArray): void {
    this.mac.rekey(frameError, backoff);
  }

  radioState(node: number, state: RadioState, hasWoken = false, wakesFor: RadioState = state): void {
    const { kernel, ledger, listener } = this.parts;
    if (!ledger.isUp(node)) return;
    const next = toLedgerState(state);
    listener.beforeLoadChange(node);
    if (!hasWoken && isAsleep(ledger.radio(node)) && !isAsleep(next)) {
      ledger.bookWakeUp(node);
      if (wakesFor === "transmit") ledger.attributeWakeUp(node);
    } else if (next === POWER_STATE.transmit && ledger.radio(node) === POWER_STATE.listen) {
      // Without CSMA-CA, a frame starts without a turnaround.
      const turnaroundUs = Math.min(TURNAROUND_US, kernel.nowUs - ledger.radioSince(node));
      ledger.attributeRampUp(node, kernel.nowUs - turnaroundUs, turnaroundUs);
    }
    ledger.setRadio(node, next, kernel.nowUs);
    listener.afterLoadChange(node);
  }

  book(node: number, state: Exclude<RadioState, "off">, durationUs: number): void {
    const { ledger, listener } = this.parts;
    listener.beforeLoadChange(node);
    ledger.book(node, toLedgerState(state), durationUs);
    // Subtract this time from the sampling state, to avoid counting it twice.
    if (ledger.radio(node) === POWER_STATE.sample) ledger.book(node, POWER_STATE.sample, -durationUs);
    listener.afterLoadChange(node);
  }

  copiesOnAir(node: number, durationUs: number, copies: number, airtimeUs: number): void {
    this.parts.listener.copiesOnAir(node, durationUs, copies, airtimeUs);
  }

  isNearEnd(node: number): boolean {
    return this.parts.listener.isNearEnd?.(node) ?? false;
  }

  outcomeAt(receiver: number, transmitter: number, outcome: FrameOutcome): void {
    this.parts.listener.frameOutcome(receiver, transmitter, outcome);
  }

  outcomesAt(receivers: Int32Array, transmitter: number, outcomes: Int32Array, count: number): void {
    this.parts.listener.frameOutcomes(receivers, transmitter, outcomes, count);
  }
}

/**
 * Fills in the parents of sleeping leaves; copies the list only if there are any.
 * A leaf out of range polls a node that it cannot reach, and so searches for a parent as after losing one.
 * @throws RangeError if no node is always on, which scenario validation should have rejected
 */
function resolvePolicies(listening: readonly ListeningSpec[], routes: Routes): readonly ListeningPolicy[] {
  if (listening.every(isComplete)) return listening;
  const anyRouter = listening.findLastIndex(({ kind }) => kind === "always-on");
  return listening.map((policy, node) => {
    if (isComplete(policy)) return policy;
    const parent = routes.nextHopToGateway(node) ?? anyRouter;
    if (parent < 0) throw new RangeError(`the sleeping leaf ${node} has no parent`);
    return { ...policy, parent };
  });
}

function isComplete(policy: ListeningSpec): policy is Exclude<ListeningSpec, { readonly kind: "sleepy-leaf" | "csl" }> {
  return policy.kind !== "sleepy-leaf" && policy.kind !== "csl";
}

/** Hot path: comparisons are faster than a table lookup by name. */
function toLedgerState(state: RadioState): PowerState {
  if (state === "listen") return POWER_STATE.listen;
  if (state === "transmit") return POWER_STATE.transmit;
  return state === "sampling" ? POWER_STATE.sample : POWER_STATE.off;
}

function isAsleep(state: PowerState): boolean {
  return state === POWER_STATE.off || state === POWER_STATE.sample;
}
