/** The all-clears of a log of messages, and whether a subscriber receives them. Without one, an operator never sees an alarm end. */

import type { NodeSpec } from "../../../sim/world-spec.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import type { UpdateSeries } from "../truth/detection.ts";
import { textAt } from "../truth/subject-events.ts";

/** An all-clear and its immediate repeats. It ends at its node's next other message. */
export interface AllClear {
  readonly startUs: number;
  readonly endUs: number;
  /** The index of its text. */
  readonly text: number;
}

/** The all-clears of a run, summed over subscribers. */
export interface AllClearTally {
  due: number;
  missed: number;
}

/** A node's all-clears between its boot and `untilUs`, in order. */
export function listAllClears({ sensor, bootUs }: Pick<NodeSpec, "sensor" | "bootUs">, untilUs: number): AllClear[] {
  if (sensor?.subjects?.isAllClear === undefined) return [];
  const end = sensor.countBefore(untilUs);
  const found: AllClear[] = [];
  for (let ordinal = sensor.countBefore(bootUs); ordinal < end; ordinal++) {
    if (!sensor.subjects.isAllClear(ordinal)) continue;
    const text = textAt(sensor, ordinal);
    let next = ordinal + 1;
    while (next < end && textAt(sensor, next) === text) next++;
    found.push({ startUs: sensor.timeUs(ordinal), endUs: next < end ? sensor.timeUs(next) : untilUs, text });
  }
  return found;
}

/** Counts those of which no row arrives, and is read as written, within the grace period after their end. */
export function countMissedAllClears(allClears: readonly AllClear[], updates: UpdateSeries, graceUs: number): number {
  const received = new Set<AllClear>();
  for (let i = 0; i < updates.length && allClears.length > 0; i++) {
    const takenUs = updates.takenUs(i);
    const allClear: AllClear | undefined =
      allClears[bisectFirst(-1, allClears.length, (at) => allClears[at].endUs > takenUs)];
    const isOfIt = allClear !== undefined && takenUs >= allClear.startUs && updates.value(i) === allClear.text;
    if (isOfIt && updates.atUs(i) <= allClear.endUs + graceUs) received.add(allClear);
  }
  return allClears.length - received.size;
}
