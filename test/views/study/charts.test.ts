import { describe, expect, it } from "vitest";
import { renderSvg } from "../../../reports/render/svg.ts";
import { concludeStudy, isSettled } from "../../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../../src/study/study.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { CASES } from "./cases.ts";

const chartsOf = (study: Study) => buildStudyView(study, concludeStudy(study)).charts.map(({ chart }) => chart);
const pictureOf = (name: string, id: string) =>
  renderSvg(chartsOf(CASES[name]!).find((one) => one.id === id)!, "light");

describe("pictures of a study", () => {
  it("are chosen by what was swept", () => {
    const ids = (name: string) => chartsOf(CASES[name]!).map(({ id }) => id);
    expect(ids("several settings")).toEqual([]);
    expect(ids("nothing missed")).toEqual(["battery"]);
    expect(ids("one circumstance")).toEqual(["battery", "ratio"]);
    expect(ids("two circumstances")).toEqual(["battery", "map"]);
    expect(ids("nothing run")).toEqual([]);
  });

  it("name every protocol that they show", async () => {
    const svg = await pictureOf("nothing missed", "battery");
    for (const name of ["MQTT", "Raw UDP with deadband", "Resonance"]) expect(svg).toContain(`>${name}</text>`);
  });

  it("hatch what is not certain, and nothing else", async () => {
    const settledIn = (name: string) => concludeStudy(CASES[name]!).circumstances.map(isSettled);
    expect(settledIn("two circumstances")).not.toContain(false);
    expect(await pictureOf("two circumstances", "map")).not.toContain("<linearGradient");
    expect(settledIn("three circumstances")).toContain(false);
    expect(await pictureOf("three circumstances", "map")).toContain("<linearGradient");
  });
});
