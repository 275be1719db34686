/**
 * The charts of synthetic studies (`CASES`, by name). "nothing missed" sweeps nothing, "several settings" sweeps each protocol's
 * threshold, and a "circumstance" is a swept factor, such as the number of nodes.
 */
import { describe, expect, it } from "vitest";
import { renderSpec, renderSvg } from "../../../reports/render/svg.ts";
import { ratioFigures } from "../../../src/features/plot/ratio-figures.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../../src/study/study.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";
import { circumstancesOf } from "../../support/made-studies.ts";
import { CASES } from "./cases.ts";

const chartsOf = (study: Study) => buildStudyView(study, concludeStudy(study)).charts.map(({ chart }) => chart);
const pictureOf = (name: string, id: string) =>
  renderSvg(chartsOf(CASES[name]!).find((one) => one.id === id)!, "light");

describe("the charts of a study", () => {
  it("depend on what was swept", () => {
    const ids = (name: string) => chartsOf(CASES[name]!).map(({ id }) => id);
    expect(ids("several settings")).toEqual([]);
    expect(ids("nothing missed")).toEqual(["battery"]);
    expect(Object.keys(ratioFigures(concludeStudy(CASES["one circumstance"])))).toEqual(["ratio"]);
    expect(Object.keys(ratioFigures(concludeStudy(CASES["two circumstances"])))).toEqual(["map"]);
    expect(ids("nothing run")).toEqual([]);
  });

  it("have the ratio to the leader, besides that to the baseline", () => {
    const energies = { mqtt: 90, deadband: 20, resonance: 30 };
    const arms = [1, 2].flatMap((nodes) =>
      Object.entries(energies).map(([protocol, energyJ]) => ({
        protocol,
        kind: protocol,
        energyJ,
        circumstances: { "nodes.count": nodes },
      })),
    );
    const study = { ...studyOf(arms, 5), axes: circumstancesOf({ "nodes.count": 2 }), verdict: { by: "energy" } };
    const marks = Reflect.get(ratioFigures(concludeStudy(study)).ratio, "vconcat").at(-1).data.values;
    expect(marks.map(({ mean }) => mean)).toEqual([1 / 3, 1.5, 1 / 3, 1.5].map((one) => expect.closeTo(one, 1)));
  });

  it("label every protocol that they show", async () => {
    const svg = await pictureOf("nothing missed", "battery");
    for (const name of ["MQTT", "Raw UDP (deadband)", "Resonance"]) expect(svg).toContain(`>${name}</text>`);
  });

  it.each(["one circumstance", "three circumstances", "odd names"])(
    "draw the ratio of %s without a warning",
    async (name) => {
      const warnings: string[] = [];
      const [spec] = Object.values(ratioFigures(concludeStudy(CASES[name])));
      expect(await renderSpec(spec, { warn: (one) => warnings.push(one) })).toContain("÷");
      expect(warnings).toEqual([]);
    },
  );
});
