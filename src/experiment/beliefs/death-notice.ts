/**
 * When a member takes a node for dead: silence and death look alike, unless silence has an end that was promised, or a broker
 * says that it lost the node.
 */

import type { Outage } from "../../../sim/energy/outages.ts";
import type { SignOfLife } from "../../../sim/protocol/mesh/protocol-model.ts";
import { Column } from "../metrics/column.ts";
import type { Status } from "./belief-record.ts";
import type { Knowledge } from "./knowledge.ts";

/**
 * A node counts as dead after one and a half times the longest silence that its protocol promises: what MQTT 3.1.1, clause
 * 3.1.2.10, prescribes for brokers, here for every protocol.
 */
const PATIENCE = 1.5;

/** A promise as one member sees it kept. */
export interface Vigil {
  /** The longest silence promised, µs. */
  readonly everyUs: number;
  readonly carriedBy: SignOfLife["carriedBy"];
}

/**
 * The shortest silence that is promised to a member; `undefined`: it may last for ever.
 * @param isBroker whether connections end at this member
 */
export function vigilOf(signs: readonly SignOfLife[], samplePeriodUs: number, isBroker: boolean): Vigil | undefined {
  return signs
    .filter(({ carriedBy }) => carriedBy === "messages" || isBroker)
    .map(({ everyUs, carriedBy }) => ({ everyUs: everyUs === "sample" ? samplePeriodUs : everyUs, carriedBy }))
    .sort((a, b) => a.everyUs - b.everyUs)[0];
}

/** What one member learnt of one node. */
export interface Learnt {
  readonly known: Knowledge;
  /** What a broker told it of the node's connection. */
  readonly statuses: readonly Status[];
}

/** What members made of silence, over all pairs of a node and a judged member. */
export class Notices {
  readonly delaysUs = new Column(8);
  /** Pairs of a dead node and a member that did not notice. */
  unnoticed = 0;
  /** How often a living node was taken for dead; counted where messages are promised, or a broker tells. */
  falseNotices = 0;
  /** Whether messages were promised to anyone, or a broker reported connections. */
  isPromised = false;
  readonly #warmupUs: number;

  /** @param warmupUs deaths and false notices before this instant are not counted */
  constructor(warmupUs = 0) {
    this.#warmupUs = warmupUs;
  }

  /**
   * @param startUs from when on the member expects something: the node's first sample
   * @param diedUs when the node died, or `Infinity`
   * @param untilUs when the member itself died, or the run ended
   * @param outages when the node was down for a while: nobody errs who takes it for dead then
   */
  add(
    learnt: Learnt,
    vigil: Vigil | undefined,
    startUs: number,
    diedUs: number,
    untilUs: number,
    outages: readonly Outage[] = [],
  ): void {
    const { known, statuses } = learnt;
    const aliveUntilUs = Math.min(diedUs, untilUs);
    const losses = lossesIn(statuses);
    const silences =
      vigil?.carriedBy === "messages" ? longSilences(known, PATIENCE * vigil.everyUs, startUs, aliveUntilUs) : [];
    this.isPromised ||= vigil?.carriedBy === "messages" || statuses.length > 0;
    const isDown = ([fromUs, toUs]: Doubt) => outages.some((outage) => outage.fromUs < toUs && outage.toUs > fromUs);
    const doubts = [...silences, ...losses].filter((doubt) => doubt[0] < aliveUntilUs && !isDown(doubt));
    this.falseNotices += apart(doubts, this.#warmupUs);
    if (diedUs >= untilUs || diedUs < this.#warmupUs) return;
    const missedUs =
      vigil === undefined ? Infinity : lastHeardUs(known, vigil, startUs, diedUs) + PATIENCE * vigil.everyUs;
    const [toldUs, backUs] = losses.at(-1) ?? [Infinity, 0];
    const noticedUs = Math.max(diedUs, Math.min(missedUs, backUs === Infinity ? toldUs : Infinity));
    if (noticedUs <= untilUs) this.delaysUs.push(noticedUs - diedUs);
    else this.unnoticed++;
  }
}

/** A time for which a member takes a node for dead, µs: from, to. */
type Doubt = readonly [fromUs: number, toUs: number];

/** From each word that the node is lost to the one that it is back, or `Infinity`. */
function lossesIn(statuses: readonly Status[]): Doubt[] {
  const isNews = ({ isConnected }: Status, i: number) => i === 0 || statuses[i - 1].isConnected !== isConnected;
  const turns = statuses.filter(isNews);
  return turns.flatMap(({ isConnected, atUs }, i) => (isConnected ? [] : [[atUs, turns[i + 1]?.atUs ?? Infinity]]));
}

function longSilences(known: Knowledge, patienceUs: number, startUs: number, endUs: number): Doubt[] {
  const found: Doubt[] = [];
  let heardUs = startUs;
  for (let i = 0; i < known.length && known.atUs(i) < endUs; i++) {
    if (known.atUs(i) - heardUs > patienceUs) found.push([heardUs + patienceUs, known.atUs(i)]);
    heardUs = known.atUs(i);
  }
  if (endUs - heardUs > patienceUs) found.push([heardUs + patienceUs, endUs]);
  return found;
}

/** How many begin after the warm-up; those that overlap are one. */
function apart(doubts: readonly Doubt[], warmupUs: number): number {
  let count = 0;
  let untilUs = -1;
  for (const [fromUs, toUs] of doubts.toSorted((a, b) => a[0] - b[0])) {
    if (fromUs > untilUs && fromUs >= warmupUs) count++;
    untilUs = Math.max(untilUs, toUs);
  }
  return count;
}

/**
 * The last sign of life. Over a connection the node also answers for itself whenever it has said nothing for the interval;
 * these packets hand nothing to the application, so they are taken to arrive at once and always.
 */
function lastHeardUs(known: Knowledge, { everyUs, carriedBy }: Vigil, startUs: number, diedUs: number): number {
  const messageUs = known.length === 0 ? startUs : known.atUs(known.length - 1);
  if (carriedBy === "messages" || messageUs >= diedUs) return messageUs;
  return messageUs + Math.floor((diedUs - messageUs) / everyUs) * everyUs;
}
