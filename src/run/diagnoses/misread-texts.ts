/** Reports the texts that subscribers took for others. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { quotedText } from "../../../models/base/text-table.ts";
import type { Understanding } from "../evaluation/understanding.ts";

/** The confusions that a run keeps. Our choice. */
export const CONFUSIONS_MAX = 10;

/**
 * Warns of misread texts, and notes a list of encoders. Studies read both from the stored diagnostics.
 * @param encoderOfNode with a list of encoders, each node's index in it
 */
export function diagnoseUnderstanding(
  understanding: Understanding | undefined,
  encoderOfNode: ArrayLike<number> = [],
): Diagnostic[] {
  if (understanding === undefined) return [];
  const encoders = new Set(Array.from(encoderOfNode)).size;
  const text = `its nodes use ${encoders} encoders, so a delivered text need not be understood.`;
  return [
    ...(encoders > 1 ? [diagnose("mixed-encoders", text, { path: "encoder", values: { encoders } })] : []),
    ...(understanding.misread > 0 ? [describeMisreading(understanding)] : []),
  ];
}

function describeMisreading(understanding: Understanding): Diagnostic {
  const { texts, delivered, misread, changesMeaning, confusions, worstEncoder: worst } = understanding;
  const commonest = confusions.slice(0, CONFUSIONS_MAX);
  const [sent, readAs] = (["sent", "readAs"] as const).map((side) =>
    commonest.map((confusion) => texts.texts[confusion[side]] ?? ""),
  );
  const example = `${quotedText(sent[0])} as ${readAs[0] === "" ? "no known text" : quotedText(readAs[0])}`;
  const ending = changesMeaning ? "" : " Each kept its label, such as routine, or its words apart from numbers.";
  const ofWorst =
    worst && worst.delivered < delivered
      ? ` (${worst.misread} of ${worst.delivered} from encoder ${worst.encoder + 1})`
      : "";
  const text = `receivers misread ${misread} of ${delivered} delivered texts${ofWorst}, most often ${example}.${ending}`;
  return diagnose("misread-texts", text, {
    level: changesMeaning ? "warning" : "note",
    path: "encoder",
    values: {
      misread,
      delivered,
      sent,
      readAs,
      counts: commonest.map(({ count }) => String(count)),
      ...(worst && { worstEncoder: worst.encoder + 1 }),
    },
  });
}
