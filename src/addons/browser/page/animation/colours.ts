/** The animation's palette, derived from the page's theme. */

const NAMES = ["ground", "ink", "soft", "faint", "message", "alarm", "heard"] as const;

export type AnimationColours = { readonly [name in (typeof NAMES)[number]]: string };

/** Reads the palette from an element's CSS variables. */
export function readColours(element: HTMLElement): AnimationColours {
  const style = getComputedStyle(element);
  const entries = NAMES.map((name) => [name, style.getPropertyValue(`--film-${name}`).trim()]);
  return Object.fromEntries(entries) as AnimationColours;
}

/** Maps a phase, 0 … 1, to a hue, so that phase-locked nodes share a colour. */
export function phaseColour(phase: number): string {
  return Number.isNaN(phase) ? "transparent" : `hsl(${Math.round(phase * 24) * 15} 65% 52%)`;
}
