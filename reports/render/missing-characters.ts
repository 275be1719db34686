/** Finds the characters that PDF and PNG files cannot show, because the bundled font lacks them. */
import { type Font, openSync } from "fontkit";
import { FONTS } from "./fonts.ts";

/** The characters in an SVG's text that the font lacks, each once. */
export function missingCharacters(svg: string): readonly string[] {
  const text = [...svg.matchAll(/<(?:text|tspan)\b[^>]*>([^<]*)/g)].map(([, content]) => content).join("");
  const visible = new Set(text.match(/[^\p{ASCII}\p{Default_Ignorable_Code_Point}]/gu));
  if (visible.size === 0) return [];
  const font = openSync(FONTS[0]) as Font;
  return [...visible].filter((character) => !font.hasGlyphForCodePoint(character.codePointAt(0)!));
}

/** The warning for a PDF or PNG file made from an SVG; none if the font has all its characters. */
export function missingCharacterWarnings(svg: string): readonly string[] {
  const missing = missingCharacters(svg);
  if (missing.length === 0) return [];
  return [
    `The font of PDF and PNG figures lacks ${missing.join(" ")}, so they show empty boxes. Use SVG, which takes the viewer's fonts.`,
  ];
}
