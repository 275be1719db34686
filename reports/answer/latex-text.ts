/** Escapes text so that pdfLaTeX compiles it without further packages. */
import { printable } from "../terminal-text.ts";

/** Pairs of a character and its math-mode command. Greek capitals that look like Latin letters have no command. */
const MATH = String.raw`α\alpha β\beta γ\gamma δ\delta ε\varepsilon ϵ\epsilon ζ\zeta η\eta θ\theta ϑ\vartheta ι\iota κ\kappa
  λ\lambda μ\mu µ\mu ν\nu ξ\xi οo π\pi ρ\rho ς\varsigma σ\sigma τ\tau υ\upsilon φ\varphi ϕ\phi χ\chi ψ\psi ω\omega
  Α\mathrm{A} Β\mathrm{B} Γ\Gamma Δ\Delta ∆\Delta Ε\mathrm{E} Ζ\mathrm{Z} Η\mathrm{H} Θ\Theta Ι\mathrm{I} Κ\mathrm{K} Λ\Lambda
  Μ\mathrm{M} Ν\mathrm{N} Ξ\Xi Ο\mathrm{O} Π\Pi Ρ\mathrm{P} Σ\Sigma Τ\mathrm{T} Υ\Upsilon Φ\Phi Χ\mathrm{X} Ψ\Psi Ω\Omega
  ÷\div ×\times ±\pm ∓\mp −- ⋅\cdot ∗\ast ∞\infty ≤\leq ≥\geq ≪\ll ≫\gg ≈\approx ≃\simeq ∼\sim ≠\neq ≡\equiv ∝\propto
  √\surd ∑\sum ∏\prod ∫\int ∂\partial ∇\nabla ∈\in ∉\notin ⊂\subset ⊆\subseteq ∩\cap ∪\cup ∅\emptyset ∀\forall ∃\exists
  ∧\wedge ∨\vee ⊕\oplus ⊗\otimes ℓ\ell ′' ″'' →\rightarrow ↔\leftrightarrow ⇒\Rightarrow ⇐\Leftarrow ⇔\Leftrightarrow †\dagger`;

const REPLACEMENTS: { readonly [character: string]: string } = {
  "\\": "\\textbackslash{}",
  "~": "\\textasciitilde{}",
  "^": "\\textasciicircum{}",
  "<": "\\textless{}",
  ">": "\\textgreater{}",
  "|": "\\textbar{}",
  // After a row's end, a bracket or a star would be read as an argument.
  "[": "{[}",
  "]": "{]}",
  "*": "{*}",
  "\u00a0": "~",
  "\u2009": "\\,",
  "\u202f": "\\,",
  ...Object.fromEntries([..."#$%&_{}"].map((character) => [character, `\\${character}`])),
  ...Object.fromEntries(MATH.split(/\s+/).map((pair) => [pair[0], `$${pair.slice(1)}$`])),
};

/** What LaTeX's UTF-8 input defines (utf8enc.dfu), as far as text needs it, and the part of it that needs the font encoding T1. */
const NATIVE = /(?![ĦħĸĿŀŉŦŧ])[ -~¡-žȘ-ț‐-―‘’‚“”„‡•…‰‹›€℃№™←↑↓]/u;
const NEEDS_T1 = /[«»ÐÞðþĄąĐđĘęĮįŊŋŲų‚„‹›]/u;
/** True in LuaLaTeX and XeLaTeX, which set any character that the document's font has. */
const IF_UNICODE = "\\ifdefined\\Umathcode";

/** Escapes text for LaTeX. In place of a character that it cannot set, pdfLaTeX prints the code point. */
export function latexText(text: string): string {
  return printable(text)
    .normalize()
    .replace(/[^A-Za-z0-9 ]/gu, (character) => REPLACEMENTS[character] ?? latexCharacter(character))
    .replace(/-(?=-)/g, "-{}"); // Keeps the hyphens of a flag from becoming a dash.
}

function latexCharacter(character: string): string {
  if (NEEDS_T1.test(character)) return `{${IF_UNICODE}\\else\\fontencoding{T1}\\selectfont\\fi ${character}}`;
  if (NATIVE.test(character)) return character;
  if (/[⁰⁴-⁻]/u.test(character)) return `\\textsuperscript{${latexText(character.normalize("NFKC"))}}`;
  if (/[₀-₋]/u.test(character)) return `\\textsubscript{${latexText(character.normalize("NFKC"))}}`;
  const codePoint = character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0");
  return `{${IF_UNICODE} ${character}\\else[U+${codePoint}]\\fi}`;
}

/** A comment line that names the characters of escaped text that pdfLaTeX cannot set; none if there are none. */
export function substitutionComments(latex: string): readonly string[] {
  const characters = [...new Set(latex.match(/.(?=\\else\[U\+)/gsu))];
  if (characters.length === 0) return [];
  return [
    `% Warning: pdfLaTeX cannot set ${characters.join(" ")} and prints code points instead. Use LuaLaTeX or XeLaTeX with a font that has them.`,
  ];
}
