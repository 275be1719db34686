/** A fictional radio for tests: 5.8 GHz, frames of up to 1,500 bytes at 1 Mbit/s, no carrier sensing and no ACKs. */

import { exp, fromDecibel } from "../../../../models/base/maths.ts";
import { describe } from "../../../../models/base/parameters.ts";
import { POWER_STATE } from "../../../../sim/energy/ledger.ts";
import { type EndedReceptions, NOT_REPORTED, RADIO_MODE, TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import type { SinrPhy } from "../../../../sim/net/air/physical-layer.ts";
import { type RadioRows, receivedDbm } from "../../../../sim/net/air/power-rows.ts";
import { SuccessTable } from "../../../../sim/net/air/success-table.ts";
import { WirelessChannel } from "../../../../sim/net/air/wireless-channel.ts";
import { FRAME_OUTCOMES, type FrameOutcome } from "../../../../sim/net/frame-outcome.ts";
import type { StochasticLinkLayer } from "../../../../sim/net/link-layer.ts";
import type { LinkLayerParts, Medium } from "../../../../sim/net/medium.ts";
import { deriveNodeKeys } from "../../../../sim/net/purpose-keys.ts";
import { radioNeighbours, radioReachability } from "../../../../sim/net/reachability.ts";
import { defineRadio } from "../../../../sim/radio/radio-model.ts";

const NOISE_DBM = -100;
const LOCK_DB = 3;
const airtimeUs = (frameBytes: number) => 100 + 8 * frameBytes;
const success = new SuccessTable({ logPerUs: (ratio) => -exp(-ratio), certainRatio: 32, stepsPerUnit: 16 });

export const layer: SinrPhy = {
  frequencyHz: 5.8e9,
  longestFrameBytes: 1500,
  airtimeUs,
  chanceInNoise: (frameBytes, ratioDb) => exp(airtimeUs(frameBytes) * success.logPerUs(fromDecibel(ratioDb))),
  success,
  captureDb: LOCK_DB,
  thermalNoiseDbm: NOISE_DBM,
  idealSensitivityDbm: NOISE_DBM + 10,
};

interface TrialSpec {
  readonly kind: "trial";
  readonly rows: RadioRows;
}

const fieldOf = ({ rows }: TrialSpec) => ({ layer, rows });
const NO_LOSS = { meanLoss: 0, isLost: () => false };

class TrialLinkLayer implements StochasticLinkLayer {
  readonly sharedMedium = true;
  readonly mtuBytes = layer.longestFrameBytes;
  readonly isInstant = false;
  private readonly spec: TrialSpec;
  private readonly parts: LinkLayerParts;
  private readonly air: WirelessChannel;
  private readonly waiting: { to: number; frame: Uint8Array; token: number }[][];
  private readonly endEvent: number;

  constructor(spec: TrialSpec, parts: LinkLayerParts) {
    const { kernel, listener } = parts;
    this.spec = spec;
    this.parts = parts;
    this.waiting = Array.from({ length: spec.rows.nodes }, () => []);
    this.endEvent = kernel.register("transmission ends", (node) => this.end(node));
    const frameErrorKeys = deriveNodeKeys(parts, parts.seed, "frame-error");
    const rules = { lockThresholdDb: LOCK_DB, ccaAboveNoiseDb: LOCK_DB, errorRule: "physical" } as const;
    this.air = new WirelessChannel(
      { layer, rows: spec.rows, clock: kernel, frameErrorKeys, ...rules },
      {
        ended: (from, finished, at, to) => this.reportOutcomes(from, finished, at, to),
        missed: (node, from, why: FrameOutcome) => listener.frameOutcome(node, from, why),
      },
    );
  }

  neighbours(node: number) {
    return radioNeighbours(fieldOf(this.spec), node);
  }

  buffer(bytes: number) {
    return new Uint8Array(bytes);
  }

  send(node: number, to: number, frame: Uint8Array, token: number) {
    if (this.waiting[node]!.push({ to, frame, token }) === 1) this.begin(node);
  }

  broadcast(node: number, frame: Uint8Array, token: number) {
    this.send(node, TO_ALL, frame, token);
  }

  nodeUp(node: number) {
    this.setMode(node, RADIO_MODE.listening);
  }

  nodeDown(node: number) {
    this.waiting[node] = [];
    this.setMode(node, RADIO_MODE.down);
  }

  receivingUs(node: number) {
    return this.air.lockedUs(node);
  }

  reseed(seed: string) {
    this.air.rekey(deriveNodeKeys(this.parts, seed, "frame-error"));
  }

  private begin(node: number) {
    const { to, frame } = this.waiting[node]![0]!;
    this.air.dropLock(node, "half-duplex");
    this.setMode(node, RADIO_MODE.transmitting);
    this.parts.listener.frameOnAir(node, airtimeUs(frame.length), frame.length, to, frame);
    this.air.begin(node, frame.length, to);
    this.parts.kernel.after(airtimeUs(frame.length), node, this.endEvent);
  }

  private end(node: number) {
    this.setMode(node, RADIO_MODE.listening);
    this.air.end(node, true);
    const { token } = this.waiting[node]!.shift()!;
    this.parts.listener.sendEnded(node, token, "sent");
    if (this.waiting[node]!.length > 0 && this.air.mode[node] !== RADIO_MODE.transmitting) this.begin(node);
  }

  private reportOutcomes(from: number, { nodes, outcomes }: EndedReceptions, at: number, to: number) {
    const { listener } = this.parts;
    const { frame } = this.waiting[from]![0]!;
    for (let i = at; i < to; i++) {
      if (outcomes[i] === NOT_REPORTED) continue;
      const outcome = FRAME_OUTCOMES[outcomes[i]!]!;
      listener.frameOutcome(nodes[i]!, from, outcome);
      if (outcome === "received") listener.frameArrived(nodes[i]!, frame, from);
    }
  }

  private setMode(node: number, mode: number) {
    const { kernel, ledger, listener } = this.parts;
    this.air.mode[node] = mode;
    if (!ledger.isUp(node)) return;
    listener.beforeLoadChange(node);
    const state =
      mode === RADIO_MODE.transmitting
        ? POWER_STATE.transmit
        : mode === RADIO_MODE.down
          ? POWER_STATE.off
          : POWER_STATE.listen;
    ledger.setRadio(node, state, kernel.nowUs);
    listener.afterLoadChange(node);
  }
}

function medium(spec: TrialSpec): Medium {
  const { start, split, receiver } = spec.rows;
  return {
    isShared: true,
    takesTime: true,
    isInstant: false,
    payloadBytes: layer.longestFrameBytes,
    queueFrames: Number.POSITIVE_INFINITY,
    reachability: () => radioReachability(fieldOf(spec), NO_LOSS),
    receiverCount: (node) => split[node]! - start[node]!,
    eachReceiver(node, visit) {
      for (let link = start[node]!; link < split[node]!; link++) visit(receiver[link]!, link);
    },
    receivedDbm: (link) => receivedDbm(spec.rows, link),
    isAlwaysOn: () => true,
    wakeC: () => 0,
    checksA: () => 0,
    assumptions: () => ["The trial radio sends at once."],
    carrier: (parts) => new TrialLinkLayer(spec, parts),
  };
}

export const trial = defineRadio({
  summary: "A radio for trials.",
  source: "own definition",
  parameters: describe({
    txPower: { type: "quantity", dimension: "power", doc: "Transmit power.", default: "0 dBm", source: "own choice" },
  }),
  build: () => layer,
  displayName: () => "Trial 5.8 GHz",
  defaultFrequencyHz: () => layer.frequencyHz,
  plan({ txPower }, site): TrialSpec {
    const faint = { belowNoiseDb: 10, activity: 0.01 };
    const powers = { transmitPowerDbm: txPower, noiseDbm: () => NOISE_DBM, lockThresholdDb: LOCK_DB, faint };
    const spec: TrialSpec = { kind: "trial", rows: site.rowsOf(powers) };
    site.checkReach(medium(spec).reachability());
    return spec;
  },
  medium,
  carriesStreams: true,
  advice: {
    influentialSettings: [
      { path: "radio.txPower", change: "more reaches farther", favours: "protocols with few hops" },
    ],
    rangeHint: () => "take the trial radio outside",
    referenceDevice: { title: "one trial device", board: "trial-board", settings: { "Trial alone": {} } },
  },
});
