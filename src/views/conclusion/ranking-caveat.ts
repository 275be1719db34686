/** Qualifies a ranking that shows no gain, within its sentence, since a headline is read alone. */

import { joinList } from "../../../models/base/text-format.ts";
import { type GroupDecision, isEligible } from "../../study/conclusion/index.ts";
import type { Study } from "../../study/study.ts";
import { footingOf } from "../../study/versus/footing.ts";
import { findGain } from "../../study/versus/objection.ts";
import { ArmNames } from "../protocols/arm-names.ts";
import { objectionClause } from "../versus/objection-text.ts";

/** Ends a sentence that ranks some groups with any objection between their best two entries, or else with their unequal security. */
export function withObjections(sentence: string, groups: readonly GroupDecision[], study: Study): string {
  const names = new ArmNames(study);
  const clauses = groups.flatMap(({ entries }) => {
    const pair = [...entries.filter(isEligible), ...entries.filter((entry) => !isEligible(entry))];
    if (pair.length < 2) return [];
    const { objection } = findGain(study, pair);
    const footings = pair.slice(0, 2).map(({ simulated }) => footingOf(study, simulated));
    if (objection === undefined) {
      const [paying, free] = ["handshake", "network-key"].map((kind) =>
        footings.findIndex(({ security }) => security === kind),
      );
      if (paying < 0 || free < 0) return [];
      const [payer, rival] = [paying, free].map((at) => names.protocol(pair[at].arm.protocol));
      return `${payer} pays for TLS handshakes, and ${rival} does not`;
    }
    // The ranking has already counted the failure of a side that cannot win.
    const failing = objection.failing.filter((at) => isEligible(pair[at]));
    if (failing.length === 0 && objection.failing.length > 0) return [];
    const titles = pair.map(({ arm }) => names.protocol(arm.protocol));
    const isDirect = objection.cause === "link" && footings.some(({ link }) => link === "esp-now");
    return objectionClause({ ...objection, failing }, titles) + (isDirect ? " (see radio.link)" : "");
  });
  if (clauses.length === 0) return sentence;
  const distinct = [...new Set(clauses)];
  const scope = clauses.length < groups.length || distinct.length > 1 ? "in some cases " : "";
  return `${sentence.slice(0, -1)}, but ${scope}${joinList(distinct)}.`;
}
