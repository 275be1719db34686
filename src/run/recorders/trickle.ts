/** Estimates how much RPL's Trickle timers distort a lifetime that is projected from a short run. */
import { ln } from "../../../models/base/maths.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { TO_ALL } from "../../../sim/net/air/channel-types.ts";
import type { FrameOutcome } from "../../../sim/net/frame-outcome.ts";
import { RPL_DEFAULTS } from "../../../sim/net/rpl/settings.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { type LifetimeInput, nodeLifetimeDays } from "../energy/battery-lifetime.ts";
import { type LifetimeBasis, lifetimeInput } from "../energy/node-energy.ts";
import { routingBytesIn } from "./layer-breakdown.ts";

/** A timer that is still slowing down after the warm-up. */
export interface SlowingTimer {
  /** Its longest interval, which is also about the time that it takes to get there. */
  readonly maxIntervalUs: number;
  /** The expected excess of the shortest-lived node's current over its steady value; relative. */
  readonly effect: number;
}

/**
 * Returns an observer if RPL's timers reach their longest interval only after the warm-up.
 * @param isWanted returns one for any run with RPL
 */
export function observeTrickle(spec: WorldSpec, isWanted = false): TrickleRecord | undefined {
  const { minIntervalUs, doublings } = (spec.rpl ?? RPL_DEFAULTS).trickle;
  const maxIntervalUs = minIntervalUs * (1 << doublings);
  const isSlowing = maxIntervalUs - minIntervalUs > (spec.warmupUs ?? 0);
  return spec.routing === "rpl" && (isSlowing || isWanted)
    ? new TrickleRecord(spec, minIntervalUs, maxIntervalUs)
    : undefined;
}

/** Records each node's radio time for RPL's broadcasts. */
export class TrickleRecord implements Observer {
  private readonly warmupUs: number;
  private readonly minIntervalUs: number;
  private readonly maxIntervalUs: number;
  /** `latestUs` is the airtime of the node's latest frame, or 0 if that was no RPL broadcast. */
  private readonly nodes: {
    latestUs: number;
    sent: number;
    measuredSent: number;
    totalUs: number;
    measuredUs: number;
  }[];

  constructor({ nodes, warmupUs = 0 }: WorldSpec, minIntervalUs: number, maxIntervalUs: number) {
    this.warmupUs = warmupUs;
    this.minIntervalUs = minIntervalUs;
    this.maxIntervalUs = maxIntervalUs;
    this.nodes = nodes.map(() => ({ latestUs: 0, sent: 0, measuredSent: 0, totalUs: 0, measuredUs: 0 }));
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number, _bytes: number, to: number, frame: Uint8Array): void {
    const isRpl = to === TO_ALL && routingBytesIn(frame) > 0;
    this.nodes[node].latestUs = isRpl ? airtimeUs : 0;
    if (!isRpl) return;
    this.nodes[node].sent++;
    if (startUs >= this.warmupUs) this.nodes[node].measuredSent++;
    this.add(node, startUs, airtimeUs);
  }

  copiesOnAir(node: number, startUs: number, _copies: number, airtimeUs: number): void {
    if (this.nodes[node].latestUs > 0) this.add(node, startUs, airtimeUs);
  }

  frameOutcome(receiver: number, transmitter: number, atUs: number, outcome: FrameOutcome): void {
    if (outcome === "received") this.add(receiver, atUs, this.nodes[transmitter].latestUs);
  }

  private add(node: number, atUs: number, radioUs: number): void {
    this.nodes[node].totalUs += radioUs;
    if (atUs >= this.warmupUs) this.nodes[node].measuredUs += radioUs;
  }

  /** The number of intervals from a reset until a time, as a smooth function. */
  private intervalsUntil(atUs: number): number {
    const doublingUs = Math.min(atUs, this.maxIntervalUs - this.minIntervalUs);
    return ln(1 + doublingUs / this.minIntervalUs) / Math.LN2 + (atUs - doublingUs) / this.maxIntervalUs;
  }

  /**
   * Takes the cost of an interval from the run and their number from the settings, since the measured time may hold a DIO or none by chance.
   * `undefined` without batteries, and if the first death was observed.
   */
  estimate(world: World, basis: LifetimeBasis): SlowingTimer | undefined {
    const lives = this.listLives(world, basis);
    if (lives.length === 0) return undefined;
    const first = lives
      .map((life) => ({ ...life, days: nodeLifetimeDays(life) }))
      .reduce((a, b) => (b.days < a.days ? b : a));
    return { maxIntervalUs: this.maxIntervalUs, effect: first.excessC / first.steadyC };
  }

  /**
   * Lists each battery's consumption with its DIOs at their long-run rate. Trickle lets only a few nodes send in each interval, and a run
   * of about one interval would charge those for a DIO in every interval of their life.
   */
  steadyInputs(world: World, basis: LifetimeBasis): readonly LifetimeInput[] {
    const expectedMax = Math.ceil(this.intervalsUntil(world.spec.durationUs) - this.intervalsUntil(this.warmupUs)) + 1;
    // Further broadcasts come from resets of the timer or from a lost route, which are real costs of the settings.
    return this.listLives(world, basis).map((life) =>
      this.nodes[life.node].measuredSent > expectedMax ? life : { ...life, drawnC: life.steadyC },
    );
  }

  /** Lists each battery's consumption, with its steady value and the expected excess. The list is empty if a death was observed. */
  private listLives(world: World, { baseline, earlier }: LifetimeBasis) {
    const { nodes, durationUs } = world.spec;
    const intervals = this.intervalsUntil(durationUs);
    const steadyIntervals = (durationUs - this.warmupUs) / this.maxIntervalUs;
    const excessIntervals = intervals - this.intervalsUntil(this.warmupUs) - steadyIntervals;
    const lives = nodes.flatMap((_, node) => {
      // The chance in the DIOs is removed below, and must not be removed twice.
      const source = lifetimeInput(world, node, true, { baseline, earlier });
      if (source === undefined) return [];
      const { sent, totalUs, measuredUs } = this.nodes[node];
      const chargeC = (radioUs: number) => world.ledger.chargeOfC(node, POWER_STATE.transmit, radioUs);
      const intervalC = chargeC(totalUs) / Math.max(sent, intervals);
      const steadyC = Math.max(0, source.drawnC - chargeC(measuredUs)) + steadyIntervals * intervalC;
      return { ...source, node, steadyC, excessC: excessIntervals * intervalC };
    });
    return lives.some(({ diedUs }) => Number.isFinite(diedUs)) ? [] : lives;
  }
}
