/** The footnotes on encoders whose task is easier than on a real site. */
import type { Study } from "../../study/study.ts";

/** Warns where the spaces to align are mere rotations of one. */
export function rotationNotes({ diagnostics = [] }: Study): readonly string[] {
  const isRotated = diagnostics.some(({ code }) => code === "rotated-spaces");
  return isRotated ? ["Alignment is easier here than between real encoders."] : [];
}

/** States how many texts each distilled table was fitted to. */
export function trainingNotes({ diagnostics = [] }: Study): readonly string[] {
  return [...new Set(diagnostics.flatMap(({ code, text }) => (code === "training-texts" ? text : [])))];
}
