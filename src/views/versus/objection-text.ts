/** Words why the costs of two protocols are not compared. */

import { joinList } from "../../../models/base/text-format.ts";
import type { Objection } from "../../study/versus/objection.ts";
import type { VersusPair } from "../../study/versus/versus.ts";
import { distinctFigures } from "./contrast-text.ts";
import { misreadText } from "./saving-text.ts";

/** By cause, the predicate for one failing side and for two. */
const FAILURES = {
  pdr: ["loses too many messages", "lose too many messages"],
  missed: ["misses too many alarms", "miss too many alarms"],
  "all-clears": ["misses too many all-clears", "miss too many all-clears"],
  commands: ["loses too many commands", "lose too many commands"],
  congestion: ["congests the channel", "congest the channel"],
} as const;

/** An objection as a clause without figures. @param names those of the two sides */
export function objectionClause({ cause, failing }: Objection, names: readonly string[]): string {
  if (cause === "link") return "the protocols use different links";
  if (cause === "unknown-misses") return "the missed alarms are not known";
  return `${joinList(failing.map((at) => names[at]))} ${FAILURES[cause][failing.length - 1]}`;
}

/** The sentence that replaces the claim of a pair with an `objection`. @param names those of its sides */
export function objectionText(pair: VersusPair, names: readonly string[]): string {
  return `${causeText(pair, names)}, so the costs are not compared.`;
}

function causeText(pair: VersusPair, names: readonly string[]): string {
  const { objection, contrasts, saving, role } = pair;
  const { cause, failing } = objection!;
  if (cause === "link") return `${names.join(" and ")} use different links`;
  if (cause === "unknown-misses") return "Missed alarms are not known";
  const values = contrasts.find(({ aspect }) => aspect === cause)?.values;
  const [first] = failing;
  // For texts, the sentence before has the misses.
  if (values === undefined || (cause === "missed" && saving && role !== "variant")) {
    const misread = cause === "missed" && failing.length === 1 && misreadText(pair, first);
    return `${objectionClause(objection!, names)}${misread ? `, and ${misread} of its texts are misread` : ""}`;
  }
  const [own, other] = [first, 1 - first].map((side) => distinctFigures([100 * values[side]], "%")[0]);
  const predicate = cause === "pdr" ? `delivers ${own} % of its messages` : `misses ${own} % of the alarms`;
  return `${names[first]} ${predicate}, and ${names[1 - first]} ${other} %`;
}
