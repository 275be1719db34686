/** The footnotes on encoders whose task is easier than on a real site. */
import type { Study } from "../../study/study.ts";

/** Warns where the spaces to align are mere rotations of one, and states how many texts each distilled table was fitted to. */
export function encoderNotes({ diagnostics = [] }: Study): readonly string[] {
  const isRotated = diagnostics.some(({ code }) => code === "rotated-spaces");
  const overlaps = diagnostics.flatMap(({ code, text }) => (code === "training-texts" ? text : []));
  return [...(isRotated ? ["Alignment is easier here than between real encoders."] : []), ...new Set(overlaps)];
}
