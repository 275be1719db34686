/** Words the share of idle listening in a comparison. */

import { formatShare } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import type { IdleListening } from "../../study/versus/idle-listening.ts";

/** At most one sentence. It does not repeat a warning's share. */
export function idleListeningLines(idle: IdleListening | undefined): readonly string[] {
  if (idle === undefined) return [];
  const { share, settings, isTunable, hasWarning } = idle;
  const predicates = [
    !hasWarning && `takes at least ${formatShare(share)} of the network's energy in every row`,
    settings.length > 0 && `depends on ${joinList(settings)}${isTunable ? ", which sweep --tune can choose" : ""}`,
  ].filter((predicate) => predicate !== false);
  return predicates.length > 0 ? [`Idle listening ${predicates.join(", and ")}.`] : [];
}
