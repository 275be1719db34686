/** Words a remedy. */

import { C_PER_MAH } from "../../../models/base/units.ts";
import type { Remedy } from "../../study/conclusion/index.ts";
import { lengthText } from "../../study/settling.ts";
import { FORMS } from "./answer-forms.ts";

/** The sentence that names the flag or setting to change. */
export function remedyLine(remedy: Remedy): string {
  if ("seeds" in remedy) return FORMS[remedy.kind]({ value: String(remedy.seeds) });
  if (remedy.kind === "largerBudget") return FORMS.largerBudget({ value: String(remedy.runs) });
  if (remedy.kind === "longerWarmUp")
    return FORMS.longerWarmUp({ value: lengthText(remedy.warmupS), other: lengthText(remedy.durationS) });
  if (remedy.kind === "smallerBattery" && remedy.capacityC)
    return FORMS.smallerCapacity({ value: `${Number((remedy.capacityC / C_PER_MAH).toPrecision(3))} mAh` });
  if (remedy.kind !== "longerRun") return FORMS[remedy.kind]();
  if (remedy.durationS) return FORMS.longerRun({ value: `duration: ${lengthText(remedy.durationS)}` });
  return FORMS.longerRun({ value: remedy.multiple ? `${remedy.multiple} times the duration` : "a longer duration" });
}
