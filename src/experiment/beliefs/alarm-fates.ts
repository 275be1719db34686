/** Collects the outcome of each logged alarm at the sink or first subscriber, identified by its position in the log. */
import { MS_PER_S, US_PER_MS, US_PER_S } from "../../../sim/base/units.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { AlarmFate } from "../alarm-fate.ts";
import type { AlarmRule } from "./alarm.ts";
import type { EventIntervals } from "./detection.ts";
import { alarmAt } from "./log-alarms.ts";

/** Limit over all nodes. Our choice: about 300 KB of JSON per protocol, more than anyone reads. */
export const MAX_ALARMS = 2000;

/** Detection delay and stale time of an event. */
export interface AlarmDetection {
  readonly delayUs: number;
  readonly staleUs: number;
}

export class AlarmOutcomeCollector {
  readonly #fates: AlarmFate[] = [];
  #isKnown = false;
  #events = 0;

  /**
   * Adds a node's events; ignored unless its sensor plays a log.
   * @param noticed by event index; absent events were missed
   */
  add(node: NodeSpec, events: EventIntervals, noticed: ReadonlyMap<number, AlarmDetection>, rule: AlarmRule | undefined): void {
    if (node.sensor?.log === undefined) return;
    this.#isKnown = true;
    this.#events += events.startUs.length;
    if (this.#events > MAX_ALARMS) return;
    this.#fates.push(...alarmOutcomes(node, events, noticed, rule));
  }

  /** Outcomes by node, in log order; `undefined` if they are undefined or too many. */
  all(): readonly AlarmFate[] | undefined {
    return this.#isKnown && this.#events <= MAX_ALARMS ? this.#fates : undefined;
  }
}

function alarmOutcomes(
  { name, sensor }: NodeSpec,
  { startUs, endUs }: EventIntervals,
  noticed: ReadonlyMap<number, AlarmDetection>,
  rule: AlarmRule | undefined,
): AlarmFate[] {
  const log = sensor!.log!;
  const { source, originUs, speedup } = log;
  const longest = new Map<number, { readonly playedUs: number; readonly fate: AlarmFate }>();
  startUs.forEach((eventUs, event) => {
    const playedUs = endUs[event] - eventUs;
    const first = log.ordinalOf(sensor!.countBefore(eventUs));
    const beganUs = log.whole().timeUs(first);
    const alarm = alarmAt(log, first, rule) ?? { startUs: beganUs, endUs: beganUs + playedUs * speedup };
    const startMs = Math.floor((originUs + alarm.startUs) / US_PER_MS);
    if ((longest.get(startMs)?.playedUs ?? 0) >= playedUs) return;
    const { delayUs, staleUs = Number.NaN } = noticed.get(event) ?? {};
    const fate = {
      node: name,
      source,
      startMs,
      // Labelled ends are inclusive, so windows last 1 µs longer.
      lastsS: Math.floor((alarm.endUs - alarm.startUs) / US_PER_MS) / MS_PER_S,
      delayS: delayUs === undefined ? null : delayUs / US_PER_S,
      staleS: Number.isNaN(staleUs) ? null : staleUs / US_PER_S,
    };
    longest.set(startMs, { playedUs, fate });
  });
  return [...longest.values()].map(({ fate }) => fate).sort((a, b) => a.startMs - b.startMs);
}
