/** Detects daylight-saving changes in a log of local times without zones. */

import { US_PER_DAY } from "../../../../models/base/units.ts";
import { timestampText } from "../../../../models/data/table/timestamp.ts";
import type { Rows } from "../../recordings/models/api.ts";
import { offsetText } from "./time-zone.ts";

const HOUR_US = 3600e6;

/**
 * Infers UTC offsets (the first taken as 0) if the log repeats an hour in autumn; otherwise `undefined`. Clocks change early on a Sunday
 * (Directive 2000/84/EC; US Energy Policy Act of 2005).
 * @param periodUs typical step between a node's rows
 */
export function inferDstOffsets(rows: Rows, isReversed: boolean, periodUs: number): readonly string[] | undefined {
  if (periodUs > HOUR_US) return undefined;
  const changes = new Map<number, { localUs: number; shiftUs: number }>();
  const lastUs = new Map<number, number>();
  const { timesUs, nodes } = rows;
  for (let k = 0; k < timesUs.length; k++) {
    const at = isReversed ? timesUs.length - 1 - k : k;
    const node = nodes?.[at] ?? 0;
    const us = timesUs[at];
    const change = changeBetween(lastUs.get(node) ?? us - 1, us, periodUs);
    if (change !== undefined) changes.set(change.localUs, change);
    lastUs.set(node, us);
  }
  const sorted = [...changes.values()].sort((a, b) => a.localUs - b.localUs);
  if (!sorted.some(({ shiftUs }) => shiftUs < 0)) return undefined;
  let offsetUs = 0;
  return [
    offsetText(0),
    ...sorted.map(({ localUs, shiftUs }) => {
      const from = timestampText(localUs - offsetUs);
      offsetUs += shiftUs;
      return `${offsetText(offsetUs / 1e6)} from ${from}`;
    }),
  ];
}

/** A clock change between two rows, at the local time shown before it. */
function changeBetween(beforeUs: number, us: number, periodUs: number) {
  const stepUs = us - beforeUs;
  if (stepUs > 0 && stepUs <= HOUR_US) return undefined;
  const hourUs = Math.floor(us / HOUR_US) * HOUR_US;
  const isSundayNight = (Math.floor(us / US_PER_DAY) + 4) % 7 === 0 && hourUs % US_PER_DAY <= 3 * HOUR_US;
  if (!isSundayNight || Math.abs(stepUs) > HOUR_US + 2 * periodUs) return undefined;
  const month = new Date(us / 1e3).getUTCMonth() + 1;
  if (stepUs <= 0 && stepUs + HOUR_US > 0 && stepUs + HOUR_US <= 2 * periodUs && [3, 4, 9, 10, 11].includes(month)) {
    return { localUs: hourUs + HOUR_US, shiftUs: -HOUR_US };
  }
  const isSpringForward = stepUs > HOUR_US && beforeUs < hourUs - HOUR_US && [3, 4, 9, 10].includes(month);
  return isSpringForward ? { localUs: hourUs - HOUR_US, shiftUs: HOUR_US } : undefined;
}
