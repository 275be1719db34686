import type { Parameters } from "../../study/study.ts";
import type { ArmNames } from "../protocols/arm-names.ts";

/** Names a combination of factors by its values, and by their settings too where a number alone would be unclear. */
export function placeText(factors: Parameters, names: ArmNames): string {
  return Object.entries(factors).some(([path, value]) => path !== "nodes.count" && /^-?\d/u.test(String(value)))
    ? Object.entries(names.distinguishing(factors))
        .map(([path, value]) => names.settings({ [path]: value }))
        .join(" / ")
    : names.values(factors);
}
