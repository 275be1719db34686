/** Decides whether a node lost something to a fault: a message, its state, its route or its session. */

import type { Contact, Silence } from "../recorders/recovery-record.ts";
import type { Disturbance } from "../site/faults.ts";
import { bisectFirst } from "../statistics/bisect.ts";

/** Whether a silence of a contact follows a loss to one of the faults that end in it, given by its index. */
export type LossTest = (own: Contact, control: Contact, silence: Silence, fault: number) => boolean;

/** The number of ascending times up to and including `atUs`. */
function countUntil(timesUs: readonly number[], atUs: number): number {
  return bisectFirst(-1, timesUs.length, (at) => timesUs[at] > atUs);
}

/**
 * What a fault visibly destroys is lost to it. Any other loss is blamed on the latest fault, unless the control has it too.
 * With a run as its own control, only the first kind is found.
 * @param settlingUs the age at which a message should have arrived; times that differ by no more count as equal
 */
export function createLossTest(faults: readonly Disturbance[], settlingUs: number): LossTest {
  const startsUs = faults.map(({ startUs }) => startUs).sort((a, b) => a - b);
  const isSame = (aUs: number, bUs: number): boolean => Math.abs(aUs - bUs) <= settlingUs;
  const latest = (timesUs: readonly number[], atUs: number): number => timesUs[countUntil(timesUs, atUs) - 1] ?? -1;
  const hasPublished = ({ origin }: Contact, atUs: number): boolean =>
    isSame(latest(origin.publishedUs, atUs + settlingUs), atUs);
  const between = (timesUs: readonly number[], afterUs: number, untilUs: number): number[] =>
    timesUs.slice(countUntil(timesUs, afterUs), countUntil(timesUs, untilUs));

  return (own, control, { heardUs, deliveredUs, untilUs, lastFault }, fault) => {
    const { startUs, endUs } = faults[fault];
    const { resetBy, publishedUs, repairsUs } = own.origin;
    if (resetBy.has(fault) || between(publishedUs, Math.max(deliveredUs, startUs - 1), endUs).length > 0) return true;

    const nextUs = (startsUs[countUntil(startsUs, endUs)] ?? Infinity) - 1;
    const countRepairs = (timesUs: readonly number[]): number => between(timesUs, startUs - 1, nextUs).length;
    if (countRepairs(repairsUs) > countRepairs(control.origin.repairsUs)) return true;

    const dueUs = Math.min(untilUs - settlingUs - 1, fault === lastFault ? Infinity : nextUs);
    // A heartbeat or keep-alive is overdue, whatever its phase.
    if (heardUs + control.longestGapUs < dueUs) return true;

    const { silences } = control;
    const usual = silences[bisectFirst(-1, silences.length, (at) => silences[at].lastFault >= fault)];
    const findDue = ({ origin }: Contact): number[] =>
      between(origin.publishedUs, Math.max(deliveredUs, startUs - settlingUs), dueUs);
    const isLostAnyway = (atUs: number): boolean =>
      hasPublished(control, atUs) &&
      usual.deliveredUs < atUs &&
      (usual.untilUs > atUs + settlingUs || isSame(usual.untilUs, untilUs));
    // Once an earlier fault has shifted a node's schedule, the control no longer shows when it would have published.
    const isWithheld = (atUs: number): boolean =>
      !hasPublished(own, atUs) && isSame(latest(publishedUs, atUs), latest(control.origin.publishedUs, atUs - 1));
    return !findDue(own).every(isLostAnyway) || findDue(control).some(isWithheld);
  };
}
