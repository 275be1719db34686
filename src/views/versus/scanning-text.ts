/** Words the scanning that ends a lead of TSCH. */

import { formatRoundedDuration } from "../../../models/base/durations.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { Scanning } from "../../study/versus/scanning.ts";
import { atPlace } from "../conclusion/answer-forms.ts";
import type { ArmNames } from "../protocols/arm-names.ts";
import { placeText } from "./place-text.ts";

/** At most one sentence. */
export function scanningLines(scanning: Scanning | undefined, names: ArmNames): readonly string[] {
  if (scanning === undefined) return [];
  const [own, other] = scanning.sides.map((side) => names.name(side));
  const time = formatRoundedDuration(scanning.perDayS * US_PER_S);
  const line = `${own} loses its lead over ${other} if a node scans ${time} more a day to rejoin TSCH.`;
  return [atPlace([placeText(scanning.factors, names)], line)];
}
