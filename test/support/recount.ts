/** Recomputes each node's radio times from observed frames alone, as an independent check of the energy ledger. */

import { fromDecibel } from "../../models/base/maths.ts";
import type { RadioRows } from "../../sim/net/air/power-rows.ts";
import type { FrameOutcome } from "../../sim/net/frame-outcome.ts";
import type { Observer } from "../../sim/observer.ts";
import type { Ieee802154Spec } from "../../sim/radio/ieee802154/spec.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";

/** A time interval, µs. */
export interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

/** One transmission, truncated at the node's death or the end of the run. */
export interface Sent extends Span {
  readonly node: number;
  /** Whether it was still on the air when the run ended. */
  readonly isOngoing: boolean;
}

/** aTurnaroundTime (IEEE Std 802.15.4-2006, 6.4.1): a radio cannot receive for this long before and after a transmission. */
const TURNAROUND_US = 192;
const NO_FRAME = -1;

/** Records transmissions, frame outcomes and node deaths. */
export class AirDiary implements Observer {
  readonly frames: { readonly node: number; readonly fromUs: number; readonly airtimeUs: number }[] = [];
  readonly outcomes: {
    readonly receiver: number;
    readonly transmitter: number;
    readonly atUs: number;
    readonly outcome: FrameOutcome;
  }[] = [];
  readonly diedUs: number[];
  private readonly spec: WorldSpec;

  constructor(spec: WorldSpec) {
    this.spec = spec;
    this.diedUs = spec.nodes.map(() => spec.durationUs);
  }

  frameOnAir(node: number, fromUs: number, airtimeUs: number): void {
    this.frames.push({ node, fromUs, airtimeUs });
  }
  frameOutcome(receiver: number, transmitter: number, atUs: number, outcome: FrameOutcome): void {
    this.outcomes.push({ receiver, transmitter, atUs, outcome });
  }
  died(node: number, atUs: number): void {
    this.diedUs[node] = atUs;
  }

  /** From boot to death or the end of the run. */
  aliveOf(node: number): Span {
    const fromUs = Math.min(this.spec.nodes[node].bootUs, this.spec.durationUs);
    return { fromUs, toUs: this.diedUs[node] };
  }

  /** All transmissions, in order of start time. */
  sent(): readonly Sent[] {
    return this.frames.map(({ node, fromUs, airtimeUs }) => ({
      node,
      fromUs,
      toUs: Math.min(fromUs + airtimeUs, this.diedUs[node]),
      isOngoing: this.diedUs[node] === this.spec.durationUs && fromUs + airtimeUs > this.spec.durationUs,
    }));
  }

  /** Each node's total transmit time, µs. */
  transmittedUs(): readonly number[] {
    const total = this.spec.nodes.map(() => 0);
    for (const { node, fromUs, toUs } of this.sent()) total[node] += toUs - fromUs;
    return total;
  }

  /** Reception intervals at a live node over links of constant latency, including frames dropped by link loss. */
  arrivalsAt(receiver: number, latencyUs: number): readonly Span[] {
    const delayUs = Math.max(1, latencyUs);
    return this.outcomes
      .filter((one) => one.receiver === receiver && (one.outcome === "received" || one.outcome === "link-loss"))
      .map(({ transmitter, atUs }) => {
        const frame = this.frames.find(
          (one) => one.node === transmitter && one.fromUs + one.airtimeUs + delayUs === atUs,
        );
        return { fromUs: atUs - frame!.airtimeUs, toUs: atUs };
      });
  }
}

/** The length of the union of `spans`, excluding the time covered by `without`, µs. */
export function measure(spans: readonly Span[], without: readonly Span[] = []): number {
  const edges = [...spans, ...without].flatMap(({ fromUs, toUs }) => [fromUs, toUs]).sort((a, b) => a - b);
  const covers = (list: readonly Span[], fromUs: number, toUs: number) =>
    list.some((span) => span.fromUs <= fromUs && toUs <= span.toUs);
  let total = 0;
  for (let i = 1; i < edges.length; i++) {
    const [fromUs, toUs] = [edges[i - 1], edges[i]];
    if (toUs > fromUs && covers(spans, fromUs, toUs) && !covers(without, fromUs, toUs)) total += toUs - fromUs;
  }
  return total;
}

/**
 * The time for which each radio of an always-on network was locked on frames, µs, excluding frames still on the air at the end.
 * It is replayed from the observed frames and the received powers. A radio locks on a frame's first bit if it is up, idle and
 * neither transmitting nor in turnaround, and the frame's SINR exceeds the lock threshold. Of frames that start together, it takes the
 * strongest. The time is `undefined` for a radio that had to draw between equally strong frames of different lengths.
 */
export function lockedUs(spec: WorldSpec, diary: AirDiary): readonly (number | undefined)[] {
  const { rows, lockThresholdDb } = spec.medium as Ieee802154Spec;
  const sent = diary.sent();
  const ratio = fromDecibel(lockThresholdDb);
  const powerUnits = spec.nodes.map(() => 0);
  const lockedOn = spec.nodes.map(() => NO_FRAME);
  const lockedUnits = spec.nodes.map(() => 0);
  const hasDrawn = spec.nodes.map(() => false);
  const total = spec.nodes.map(() => 0);
  const isDeaf = (node: number, atUs: number) =>
    atUs < spec.nodes[node].bootUs ||
    sent.some((own) => own.node === node && own.fromUs - TURNAROUND_US <= atUs && atUs < own.toUs + TURNAROUND_US);
  const begin = (frame: number) => {
    const { node, fromUs, toUs } = sent[frame];
    for (const { receiver, units, canLock } of receiversOf(rows, node)) {
      const rival = sent[lockedOn[receiver]];
      if (canLock && rival?.fromUs === fromUs) {
        if (units === lockedUnits[receiver] && rival.toUs !== toUs) hasDrawn[receiver] = true;
        if (units > lockedUnits[receiver]) lockedOn[receiver] = NO_FRAME;
      }
      const isAbove = units > ratio * (rows.noise[receiver] + powerUnits[receiver]);
      if (canLock && isAbove && lockedOn[receiver] === NO_FRAME && !isDeaf(receiver, fromUs)) {
        lockedOn[receiver] = frame;
        lockedUnits[receiver] = units;
      }
      powerUnits[receiver] += units;
    }
  };
  const end = (frame: number) => {
    const { node, fromUs, toUs } = sent[frame];
    for (const { receiver, units } of receiversOf(rows, node)) {
      powerUnits[receiver] -= units;
      if (lockedOn[receiver] !== frame) continue;
      lockedOn[receiver] = NO_FRAME;
      total[receiver] += toUs - fromUs;
    }
  };
  const steps = sent.flatMap(({ node, fromUs, toUs, isOngoing }, frame) => [
    { atUs: fromUs, node, act: () => begin(frame) },
    ...(isOngoing ? [] : [{ atUs: toUs, node, act: () => end(frame) }]),
  ]);
  steps.sort((a, b) => a.atUs - b.atUs || a.node - b.node);
  for (const { act } of steps) act();
  return total.map((us, node) => (hasDrawn[node] ? undefined : us));
}

function receiversOf(rows: RadioRows, node: number) {
  return Array.from({ length: rows.start[node + 1] - rows.start[node] }, (_, i) => {
    const edge = rows.start[node] + i;
    return { receiver: rows.receiver[edge], units: rows.power[edge], canLock: edge < rows.split[node] };
  });
}
