/** Words why the costs of two protocols are not compared. */

import type { VersusPair } from "../../study/versus/versus.ts";
import { distinctFigures } from "./contrast-text.ts";
import { misreadText } from "./saving-text.ts";

/** The sentence that replaces the claim of a pair with an `objection`. @param names those of its sides */
export function objectionText(pair: VersusPair, names: readonly string[]): string {
  return `${causeText(pair, names)}, so the costs are not compared.`;
}

function causeText(pair: VersusPair, names: readonly string[]): string {
  const { objection, contrasts, saving, role } = pair;
  const { cause, failing } = objection!;
  if (cause === "link") return `${names.join(" and ")} use different links`;
  const values = contrasts.find(({ aspect }) => aspect === cause)?.values;
  const [first] = failing;
  // For texts, the sentence before has the misses.
  if (values === undefined || (cause === "missed" && saving && role !== "variant")) {
    if (cause === "pdr") return `${names[first]} delivers too few of its messages`;
    if (failing.length > 1) return "Both miss too many alarms";
    const misread = misreadText(pair, first);
    return `${names[first]} misses too many alarms${misread ? `, and ${misread} of its texts are misread` : ""}`;
  }
  const [own, other] = [first, 1 - first].map((side) => distinctFigures([100 * values[side]], "%")[0]);
  const predicate = cause === "pdr" ? `delivers ${own} % of its messages` : `misses ${own} % of the alarms`;
  return `${names[first]} ${predicate}, and ${names[1 - first]} ${other} %`;
}
