/** Runs a site of the ContikiMAC reference on our MAC alone, as the reference has no network layer either. */

import { deriveKey, RngKeyArray, type RngPurpose, setupStream, streamKey } from "../../../../../models/base/random.ts";
import { meanOf } from "../../../../../models/base/sums.ts";
import { US_PER_S } from "../../../../../models/base/units.ts";
import { Kernel } from "../../../../../sim/kernel/kernel.ts";
import { TO_ALL } from "../../../../../sim/net/air/channel-types.ts";
import { buildRows } from "../../../../../sim/net/air/power-rows.ts";
import type { RadioState } from "../../../../../sim/net/air/radio-listener.ts";
import { Mac } from "../../../../../sim/radio/ieee802154/mac.ts";
import { DEFAULT_CSMA, MAC_OVERHEAD_BYTES } from "../../../../../sim/radio/ieee802154/standard.ts";
import type { ListeningPolicy } from "../../../../../sim/radio/ieee802154/wake-schedule.ts";

export type LplRules = Partial<Extract<ListeningPolicy, { readonly kind: "lpl" }>>;

export interface SiteNode {
  readonly xM: number;
  readonly yM?: number;
  /** The node to which it sends and forwards. Default: it broadcasts. */
  readonly to?: number;
  readonly isSource?: boolean;
  readonly isAwake?: boolean;
}

export interface Site {
  readonly nodes: readonly SiteNode[];
  /** Each source sends in so many rounds, each at a random time within `spreadS`. */
  readonly traffic: readonly [rounds: number, everyS: number, spreadS: number];
  /** The measured time. */
  readonly windowS: readonly [from: number, to: number];
  /** Messages in a round. Default: 1. */
  readonly burst?: number;
  /** Default: 60. */
  readonly mpduBytes?: number;
  /** Default: 125 ms. */
  readonly intervalUs?: number;
  /** The share of copies and ACKs that arrive corrupt. Default: 0. */
  readonly loss?: number;
  /** If set, every node repeats a new message after a random delay of up to this. */
  readonly floodJitterS?: number;
}

export interface Figures {
  readonly pdrPercent: number;
  readonly latencyMs: number;
  /** Radio time for each message, beyond idle checks: that of its source, or the mean of all nodes if some forward. */
  readonly senderMs: number;
  /** The same for each receiver. */
  readonly receiverMs: number;
}

/** The receiver's on-time in an idle check, measured on the emulated Sky mote. */
export const CHECK_ON_US = 845;
export const INTERVAL_US = 125_000;
/** Cooja's unit disk. */
const RANGE_M = 50;
const FIRST_ROUND_S = 4;
const LOCK_THRESHOLD_DB = -5;
const US_PER_MS = 1000;

/** Adds up the time for which each radio listens or transmits after `fromUs`, beyond that of an idle radio. */
function radioMeter(nodes: number, kernel: Kernel, fromUs: number, idleShare: number) {
  const shareOf = { off: 0, sampling: idleShare, listen: 1, transmit: 1 };
  const radios = Array.from({ length: nodes }, () => ({ share: 0, sinceUs: fromUs, onUs: 0 }));
  const radioState = (node: number, state: RadioState) => {
    const radio = radios[node];
    const nowUs = Math.max(fromUs, kernel.nowUs);
    radio.onUs += (radio.share - idleShare) * (nowUs - radio.sinceUs);
    radio.share = shareOf[state];
    radio.sinceUs = nowUs;
  };
  const book = (node: number, state: RadioState, durationUs: number) => {
    if (kernel.nowUs > fromUs) radios[node].onUs += shareOf[state] * durationUs;
  };
  const closeMs = (node: number) => {
    radioState(node, "off");
    return radios[node].onUs / US_PER_MS;
  };
  return { radioState, book, closeMs };
}

/** Links within the range are equally strong, so that any overlap destroys a frame, as in Cooja. */
function unitDisk(nodes: readonly SiteNode[]) {
  return buildRows({
    nodes: nodes.length,
    pairsOf(node, add) {
      const { xM, yM = 0 } = nodes[node];
      for (const [other, to] of nodes.entries())
        if (other > node && (to.xM - xM) ** 2 + ((to.yM ?? 0) - yM) ** 2 <= RANGE_M ** 2) add(other, -70, -70);
    },
    noiseDbm: () => -100,
    lockThresholdDb: LOCK_THRESHOLD_DB,
  });
}

export function simulateSite(site: Site, rules: LplRules, seed: string): Figures {
  const { nodes, burst = 1, mpduBytes = 60, intervalUs = INTERVAL_US, loss = 0, floodJitterS } = site;
  const [fromUs, toUs] = site.windowS.map((timeS) => timeS * US_PER_S);
  const kernel = new Kernel();
  const random = setupStream(seed, "node");
  const keys = (purpose: RngPurpose) =>
    new RngKeyArray(nodes.length, (node) => deriveKey(streamKey(seed, purpose), `n${node}`));
  const { radioState, book, closeMs } = radioMeter(nodes.length, kernel, fromUs, CHECK_ON_US / intervalUs);
  const messages: { readonly source: number; readonly startUs: number; readonly delaysUs: Map<number, number> }[] = [];
  const lpl: ListeningPolicy = {
    kind: "lpl",
    intervalUs,
    checkOnUs: CHECK_ON_US,
    guardUs: 12_400,
    phase: "independent",
    spreadUs: 0,
    clockTolerancePpm: 0,
    ...rules,
  };
  const ignore = () => {};
  const mac = new Mac({
    kernel,
    keys: { frameError: keys("frame-error"), backoff: keys("mac-backoff"), listeningPhase: keys("listening-phase") },
    rows: unitDisk(nodes),
    lockThresholdDb: LOCK_THRESHOLD_DB,
    ccaAboveNoiseDb: 10,
    captureDb: 3,
    errorRule: "physical",
    isTaken: () => random() < loss,
    access: "csma-ca",
    // ContikiMAC draws no back-off before a strobe.
    csma: { ...DEFAULT_CSMA, minBackoffExponent: 0 },
    retries: 7,
    queueFrames: 8,
    listening: nodes.map(({ isAwake }) => (isAwake ? { kind: "always-on" } : lpl)),
    listener: {
      deliver,
      radioState,
      book,
      sendEnded: ignore,
      frameOnAir: ignore,
      outcomeAt: ignore,
      outcomesAt: ignore,
    },
  });
  const sendKind = kernel.register("send", (node, id) => {
    const frame = new Uint8Array(mpduBytes - MAC_OVERHEAD_BYTES);
    frame[0] = id; // No site has more than 256 messages.
    mac.send(node, nodes[node].to ?? TO_ALL, frame, id);
  });
  const roundKind = kernel.register("round", (source) => {
    for (let i = 0; i < burst; i++) {
      kernel.after(0, source, sendKind, messages.length);
      messages.push({ source, startUs: kernel.nowUs, delaysUs: new Map([[source, 0]]) });
    }
  });
  function deliver(node: number, [id]: Uint8Array): void {
    const { startUs, delaysUs } = messages[id];
    if (delaysUs.has(node)) return;
    delaysUs.set(node, kernel.nowUs - startUs);
    if (floodJitterS !== undefined || nodes[node].to !== undefined)
      kernel.after(1 + Math.round(random() * (floodJitterS ?? 0) * US_PER_S), node, sendKind, id);
  }

  const all = [...nodes.keys()];
  const sources = all.filter((node) => nodes[node].isSource);
  const [rounds, everyS, spreadS] = site.traffic;
  for (const node of all) mac.powerUp(node);
  for (const source of sources)
    for (let round = 0; round < rounds; round++)
      kernel.after(Math.round((FIRST_ROUND_S + round * everyS + random() * spreadS) * US_PER_S), source, roundKind, 0);
  kernel.runUntil(toUs);

  const receivers = all.filter((node) => !nodes[node].isSource && nodes[node].to === undefined);
  const measured = messages.filter(({ startUs }) => startUs > fromUs);
  const delaysUs = measured.flatMap((message) => receivers.flatMap((node) => message.delaysUs.get(node) ?? []));
  const perMessageMs = (group: readonly number[]) => meanOf(group.map(closeMs)) / measured.length;
  const isForwarded = floodJitterS !== undefined || nodes.some(({ to }) => to !== undefined && to > 0);
  return {
    pdrPercent: (100 * delaysUs.length) / (measured.length * receivers.length),
    latencyMs: meanOf(delaysUs) / US_PER_MS,
    senderMs: isForwarded ? perMessageMs(all) : perMessageMs(sources) * sources.length,
    receiverMs: perMessageMs(receivers),
  };
}
