/**
 * The colours and line styles of charts. A palette's `protocols` colours are referred to by index; index i and i + KIND_COLOURS form
 * a light and dark pair. `ink` is the text colour.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { PALETTES } from "../../../reports/charts/palette.ts";
import { protocolColourEncoding, protocolDashEncoding } from "../../../reports/charts/spec-helpers.ts";
import { lineStyles } from "../../../reports/figure/line-styles.ts";
import { KIND_COLOURS, namedProtocols } from "../../../reports/protocol-names.ts";
import { colourDistance, toLinear, VISIONS } from "./colour-distance.ts";

/** Contrast of two colours (WCAG 2.2, relative luminance of sRGB). */
function contrast(a: string, b: string): number {
  const [dark, light] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (light! + 0.05) / (dark! + 0.05);
}

function luminance(colour: string): number {
  const [r, g, b] = toLinear(colour);
  return 0.2126 * r! + 0.7152 * g! + 0.0722 * b!;
}

describe.each(Object.entries(PALETTES))("the colours of the %s theme", (_, palette) => {
  it("have enough contrast with the background", () => {
    for (const colour of [...palette.protocols, ...palette.parts, ...palette.states.slice(0, 3)]) {
      expect(contrast(colour, palette.background), colour).toBeGreaterThanOrEqual(3);
    }
    for (const text of [palette.ink, palette.softInk]) expect(contrast(text, palette.background)).toBeGreaterThan(4.5);
    expect(contrast(palette.grid, palette.background)).toBeLessThan(3);
  });

  it("are distinct within each series", () => {
    for (const colours of [palette.protocols, palette.states, palette.parts]) {
      expect(new Set(colours).size).toBe(colours.length);
    }
  });

  /** The pairs of colours that are less than a tenth of black and white's distance apart. */
  const closePairs = (colours: readonly string[], others: readonly string[], vision = VISIONS.normal) =>
    colours.flatMap((a) => others.flatMap((b) => (colourDistance(a, b, vision) < 10 ? [[a, b]] : [])));

  it("of energy states and other segments resemble no protocol's", () => {
    expect(closePairs([...palette.states, ...palette.parts], palette.protocols)).toEqual([]);
    expect(closePairs([palette.protocols[1]], palette.protocols)).not.toEqual([]);
  });

  it.each(Object.entries(VISIONS))("of energy states differ with %s vision", (name, vision) => {
    expect(closePairs(palette.states, palette.states, vision).filter(([a, b]) => a !== b)).toEqual([]);
    // A red and a green of one lightness.
    if (name === "deuteranopia") expect(closePairs(["#d04030"], ["#609020"], vision)).toHaveLength(1);
  });

  it("in the map's colour ramp have enough contrast with dark labels", () => {
    for (const colour of palette.ramp) expect(contrast(colour, "#16181d")).toBeGreaterThan(4.5);
    expect(contrast(palette.protocols[0]!, palette.protocols[0]!)).toBe(1);
  });
});

describe("protocol colours", () => {
  it("come in light and dark pairs with a contrast above 1.9", () => {
    for (const { protocols } of Object.values(PALETTES)) {
      expect(protocols).toHaveLength(2 * KIND_COLOURS);
      for (const [i, colour] of protocols.slice(0, KIND_COLOURS).entries()) {
        expect(contrast(colour, protocols[i + KIND_COLOURS]!)).toBeGreaterThan(1.9);
      }
    }
  });
});

/** The hue angle of a colour in degrees (HSV); `undefined` for greys. */
function hueAngle(colour) {
  const [r, g, b] = [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));
  const [max, chroma] = [Math.max(r, g, b), Math.max(r, g, b) - Math.min(r, g, b)];
  if (chroma < 0.15 * max) return undefined;
  return 60 * (max === r ? (6 + (g - b) / chroma) % 6 : max === g ? 2 + (b - r) / chroma : 4 + (r - g) / chroma);
}

/** The pairs of lines that have the same pattern and hues within 15 degrees. */
function lookalikes(colours, patterns) {
  const isSameHue = (a, b) => a === b || Math.abs(a - b) <= 15;
  const hues = colours.map(hueAngle);
  return hues.flatMap((hue, i) =>
    hues.flatMap((other, k) =>
      k < i && isSameHue(hue, other) && `${patterns[i]}` === `${patterns[k]}` ? [[k, i]] : [],
    ),
  );
}

describe("up to 24 lines", () => {
  /** Lists drawn from few of the options, so that hues run out of patterns. */
  const listsOf = (options) =>
    fc.subarray(options, { minLength: 1 }).chain((some) => fc.array(fc.constantFrom(...some), { maxLength: 24 }));

  it("of a figure never share a hue and a dash pattern, or a hue and a shape", async () => {
    const check = (count, colours) => {
      const lines = Array.from({ length: count }, (_, i) => `line ${i}`);
      const { color, strokeDash, shape } = lineStyles(lines, { colours });
      expect(color.scale.range).toHaveLength(count);
      expect(lookalikes(color.scale.range, strokeDash.scale.range)).toEqual([]);
      expect(lookalikes(color.scale.range, shape.scale.range)).toEqual([]);
    };
    await fc.assert(
      fc.property(listsOf([...PALETTES.light.protocols.keys()]), (colours) => check(colours.length, colours)),
    );
    check(24, undefined);
    check(24, Array(24).fill(0));
  });

  it("of a page's chart never share a hue and a dash pattern, and have the colours of the page's tables", async () => {
    const kinds = ["mqtt", "mqtt-deadband", "lorawan", "coap", "send-all", "resonance", "inference", "por", "custom"];
    const check = (chosen) => {
      const named = [...namedProtocols(chosen.map((kind, i) => ({ protocol: `p${i}`, kind }))).values()];
      const styles = Object.fromEntries(named.map((one) => [one.name, one]));
      // Each colour is a Vega expression that indexes the theme's palette.
      const indices = protocolColourEncoding(styles).scale.range.map(({ expr }) => Number(/\d+/.exec(expr)));
      expect(indices).toEqual(named.map(({ colour }) => colour));
      for (const { protocols } of Object.values(PALETTES)) {
        const colours = indices.map((index) => protocols[index]);
        expect(lookalikes(colours, protocolDashEncoding(styles).scale.range)).toEqual([]);
      }
    };
    await fc.assert(fc.property(listsOf(kinds), check));
    check(Array(24).fill("mqtt"));
  });

  it("keep their colours while there are patterns left, and the first six differ in greyscale", () => {
    const colours = [0, 8, 5, 13, 1, 9];
    const { color, strokeDash } = lineStyles([..."abcdef"], { colours });
    expect(color.scale.range).toEqual(colours.map((index) => PALETTES.light.protocols[index]));
    expect(new Set(strokeDash.scale.range.map(String)).size).toBe(6);
  });

  it("with two solid blues are detected as lookalikes (negative control)", () => {
    const colours = [0, 1, 13].map((index) => PALETTES.light.protocols[index]);
    expect(lookalikes(colours, [[], [], []])).toEqual([[0, 2]]);
  });
});
