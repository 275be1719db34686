/** Counts an episode or incident that several nodes see once per subscriber, detected by the first of those nodes' reports. */

import { type EventIntervals, lastStartedIndex } from "../truth/detection.ts";
import type { EvaluationInput } from "../truth/evaluation-rules.ts";
import type { AlarmDetection } from "./alarm-outcomes.ts";
import type { EvaluationTotals } from "./evaluation-totals.ts";
import { reportsIncidents } from "./incidents.ts";
import { episodesOf } from "./sampled-episodes.ts";

/** An episode as one subscriber should detect it. */
interface Outcome {
  /** The first node that samples it, under which it is counted. */
  node: number;
  startUs: number;
  isSettled: boolean;
  /** `Infinity` while it is missed. */
  detectedUs: number;
  /** The longest clearing delay of the nodes that reported it; NaN if one outlasts the run. */
  staleUs: number;
}

export class SharedEvents {
  readonly #input: EvaluationInput;
  /** By episode and slot. */
  readonly #outcomes = new Map<string, Map<number, Outcome>>();

  constructor(input: EvaluationInput) {
    this.#input = input;
  }

  /**
   * Adds one pair of a node and a subscriber.
   * @param events the node's own events, in which overlapping episodes are merged
   * @param detections by index of those; absent events were missed
   */
  add(node: number, slot: number, events: EventIntervals, detections: ReadonlyMap<number, AlarmDetection>): void {
    const { nodes, durationUs, settlingUs = 0, rules } = this.#input;
    const sensor = nodes[node].sensor!;
    const isReported = reportsIncidents({ sensor });
    for (const episode of episodesOf(this.#input, node)) {
      const { startUs } = episode;
      const sampledUs = sensor.timeUs(sensor.countBefore(startUs));
      const event = lastStartedIndex(events.startUs, sampledUs);
      // At this node, the episode never reaches the alarm.
      if (!isReported && !(sampledUs < events.endUs[event])) continue;
      const deadlineUs = episode.endUs + rules.grace;
      const bySlot = this.#outcomes.get(episode.id) ?? new Map<number, Outcome>();
      const outcome = bySlot.get(slot) ?? { node, startUs, isSettled: false, detectedUs: Infinity, staleUs: 0 };
      this.#outcomes.set(episode.id, bySlot.set(slot, outcome));
      if (isReported && startUs < outcome.startUs) outcome.node = node;
      outcome.startUs = Math.min(outcome.startUs, startUs);
      outcome.isSettled ||= deadlineUs < durationUs || sampledUs <= durationUs - settlingUs;
      const detection = detections.get(event);
      if (detection === undefined) continue;
      // An alarm that an overlapping episode has raised counts from this one's first sample.
      const detectedUs = Math.max(events.startUs[event] + detection.delayUs, sampledUs);
      if (detectedUs > deadlineUs) continue;
      outcome.detectedUs = Math.min(outcome.detectedUs, detectedUs);
      outcome.staleUs = Math.max(outcome.staleUs, detection.staleUs);
    }
  }

  /** Counts the episodes that began after the warm-up, once all pairs are added. */
  addTo(totals: EvaluationTotals): void {
    const { warmupUs = 0 } = this.#input;
    for (const bySlot of this.#outcomes.values()) {
      const measured = [...bySlot.values()].filter(({ startUs }) => startUs >= warmupUs);
      if (measured.length > 0) totals.trueEvents++;
      for (const { node, startUs, isSettled, detectedUs, staleUs } of measured) {
        totals.events[node]++;
        if (isSettled) totals.settledEvents++;
        if (detectedUs < Infinity) totals.recordDetection(node, detectedUs - startUs, staleUs);
        else if (isSettled) totals.settledMisses++;
      }
    }
  }
}
