/**
 * Colour-blind-safe palettes: the hues of Okabe and Ito, "Color Universal Design" (2008), adjusted to a 3:1 contrast with the page (WCAG
 * 2.2, 1.4.11).
 */
import type { Theme } from "./chart.ts";

/** The colours of a theme. */
export interface Palette {
  readonly background: string;
  /** Text and ground-truth lines. */
  readonly ink: string;
  readonly softInk: string;
  readonly grid: string;
  /** One colour per protocol kind, then darker variants for a second protocol of each kind; lines of one hue differ in dash pattern. */
  readonly protocols: readonly string[];
  /**
   * Sleep, processor, transmit, receive, idle listening, sensors and other parts. Our choice: far from every protocol's colour, and in
   * steps of lightness that colour-blind readers see too.
   */
  readonly states: readonly string[];
  /** Parts of a total, most important first. They begin like `states`, and also avoid the protocols' colours. */
  readonly parts: readonly string[];
  /** Low to high; dark text is legible on all of them. */
  readonly ramp: readonly string[];
}

export const PALETTES: { readonly [T in Theme]: Palette } = {
  light: {
    background: "#ffffff",
    ink: "#1f2328",
    softInk: "#57606a",
    grid: "#e3e6ea",
    protocols: [
      "#0072b2",
      "#d55e00",
      "#009e73",
      "#b55a96",
      "#b98200",
      "#3d9bd6",
      "#7a7410",
      "#6b6f76",
      "#003b5d",
      "#6f3100",
      "#00523c",
      "#5e2f4e",
      "#604400",
      "#20516f",
      "#3f3c08",
      "#383a3d",
    ],
    states: ["#3b1f9e", "#9470ff", "#a80f2d", "#fa8080", "#bfcbd5", "#f8c344"],
    parts: ["#3b1f9e", "#9470ff", "#a80f2d", "#ee6677", "#330033", "#775599", "#0022ee", "#000000"],
    ramp: ["#e0803c", "#f3e6cc", "#6fb2e0"],
  },
  dark: {
    background: "#16181d",
    ink: "#e6e8eb",
    softInk: "#a5abb3",
    grid: "#31353c",
    protocols: [
      "#3f9fe0",
      "#ee7733",
      "#1fbf92",
      "#d98cbd",
      "#e6a817",
      "#8fd0f5",
      "#d8cf4a",
      "#a9adb4",
      "#2b6c98",
      "#a25123",
      "#137559",
      "#895877",
      "#85610d",
      "#4f7287",
      "#777229",
      "#65686c",
    ],
    states: ["#7a4ff0", "#ab9cff", "#e43d54", "#f8d5d9", "#424954", "#bbff7f"],
    parts: ["#7a4ff0", "#ab9cff", "#e43d54", "#f8d5d9", "#aa3399", "#bbff7f", "#aa7799", "#ff9988"],
    ramp: ["#e0803c", "#f3e6cc", "#6fb2e0"],
  },
};

/** Dash patterns in px, which distinguish protocols of the same or a similar colour. */
export const DASHES: readonly (readonly number[])[] = [
  [1, 0],
  [6, 3],
  [2, 2],
  [8, 3, 2, 3],
  [10, 4],
];

/**
 * The hue of each protocol colour, repeated for the darker variants. Thin lines in the two blues, or in amber and olive, are hard to tell
 * apart, so each pair counts as one hue.
 */
const HUES = ["blue", "orange", "green", "purple", "yellow", "blue", "yellow", "grey"];

/** The hue of an index into the protocol colours. */
export function hueOf(colour: number): string {
  return HUES[colour % HUES.length];
}

/** Keeps each colour unless its hue has a line for every dash pattern; then the least used hue takes over. There is room for 30 lines. */
export function spreadColours(preferred: readonly number[]): readonly number[] {
  const colours: number[] = [];
  const uses = (colour: number) => colours.filter((sibling) => hueOf(sibling) === hueOf(colour)).length;
  const leastUsed = () => [...HUES.keys()].reduce((a, b) => (uses(b) < uses(a) ? b : a));
  for (const colour of preferred) colours.push(uses(colour) < DASHES.length ? colour : leastUsed());
  return colours;
}

/**
 * Gives each line the first pattern that no earlier line of its hue has.
 * @param startOf the index at which a line's search starts
 */
export function patternsByHue<A>(
  colours: readonly number[],
  patterns: readonly A[],
  startOf: (line: number) => number = () => 0,
): readonly A[] {
  const chosen: A[] = [];
  for (const [line, colour] of colours.entries()) {
    const taken = chosen.filter((_, i) => hueOf(colours[i]) === hueOf(colour));
    const candidates = patterns.map((_, i) => patterns[(startOf(line) + i) % patterns.length]);
    chosen.push(candidates.find((candidate) => !taken.includes(candidate)) ?? candidates[0]);
  }
  return chosen;
}
