import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { spreadLabels, twoLines } from "../../../reports/charts/labels.ts";
import { renderSvg } from "../../../reports/render/svg.ts";
import { viewOf } from "../../../reports/study/view.ts";
import type { Study } from "../../../src/experiment/sweep/study.ts";
import { isSettled, verdictOfStudy } from "../../../src/verdict/verdict.ts";
import { CASES } from "./cases.ts";

const chartsOf = (study: Study) => viewOf(study, verdictOfStudy(study)).charts.map(({ chart }) => chart);
const pictureOf = (name: string, id: string) =>
  renderSvg(chartsOf(CASES[name]!).find((one) => one.id === id)!, "light");

describe("pictures of a study", () => {
  it("are chosen by what was swept", () => {
    const ids = (name: string) => chartsOf(CASES[name]!).map(({ id }) => id);
    expect(ids("several settings")).toEqual(["trade-off"]);
    expect(ids("nothing missed")).toEqual(["battery"]);
    expect(ids("one circumstance")).toEqual(["battery", "ratio"]);
    expect(ids("two circumstances")).toEqual(["battery", "map"]);
    expect(ids("nothing run")).toEqual([]);
  });

  it("name every protocol that they show", async () => {
    const svg = await pictureOf("several settings", "trade-off");
    for (const name of ["MQTT", "Raw UDP with deadband", "Resonance"]) expect(svg).toContain(`>${name}</text>`);
  });

  it("hatch what is not certain, and nothing else", async () => {
    const settledIn = (name: string) => verdictOfStudy(CASES[name]!).circumstances.map(isSettled);
    expect(settledIn("two circumstances")).not.toContain(false);
    expect(await pictureOf("two circumstances", "map")).not.toContain("<linearGradient");
    expect(settledIn("three circumstances")).toContain(false);
    expect(await pictureOf("three circumstances", "map")).toContain("<linearGradient");
  });
});

describe("labels", () => {
  const places = fc.array(fc.double({ min: 0, max: 300, noNaN: true }), { minLength: 1, maxLength: 12 });

  it("stand apart, within the picture, in the order of what they name", () => {
    fc.assert(
      fc.property(places, (wanted) => {
        const found = spreadLabels(wanted, 300, 27);
        const sorted = found.toSorted((a, b) => a - b);
        sorted.slice(1).forEach((place, i) => {
          expect(place - sorted[i]!).toBeGreaterThan(Math.min(27, 300 / (wanted.length - 1)) - 1e-6);
        });
        expect(sorted[0]).toBeGreaterThanOrEqual(-1e-6);
        expect(sorted.at(-1)).toBeLessThanOrEqual(300 + 1e-6);
        wanted.forEach((a, i) => {
          wanted.forEach((b, j) => {
            if (a < b) expect(found[i]).toBeLessThan(found[j]!);
          });
        });
      }),
    );
  });

  it("stay where they want to be if there is room", () => {
    expect(spreadLabels([200, 10, 100], 300, 27)).toEqual([200, 10, 100]);
    expect(spreadLabels([100, 100], 300, 20)).toEqual([90, 110]);
  });

  it("take two lines at most", () => {
    expect(twoLines("MQTT with deadband (compact)", 18)).toBe("MQTT with deadband\n(compact)");
    expect(twoLines("MQTT", 15)).toBe("MQTT");
    expect(twoLines("a very long name that goes on and on", 15)).toBe("a very long\nname that goes…");
  });
});
