/** The figure beside a conclusion: its kind, its agreement with the summary table, and its colours. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Measured, orderedTables } from "../../reports/answer/answer.ts";
import { columnTitle } from "../../reports/answer/cell-text.ts";
import { PALETTES } from "../../reports/charts/palette.ts";
import { protocolColourEncoding } from "../../reports/charts/spec-helpers.ts";
import { themedSvgStyle } from "../../reports/charts/theme.ts";
import { lineStyles } from "../../reports/figure/line-styles.ts";
import type { Figure } from "../../reports/figure/vega-specs.ts";
import { namedProtocols } from "../../reports/protocol-names.ts";
import { renderSpec } from "../../reports/render/svg.ts";
import { comparisonAnswer } from "../../src/features/answer/index.ts";
import { answerFigure, chooseAnswerFigure } from "../../src/features/plot/answer-figure.ts";
import { buildCurvePlot, curveFigure } from "../../src/features/plot/curve-plot.ts";
import { buildPlot, plotFigure } from "../../src/features/plot/plot.ts";
import { concludeStudy } from "../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../src/study/study.ts";
import { studyOf } from "../study/conclusion/made-study.ts";
import { measuredRows } from "../support/summary.ts";
import { STUDIES } from "./answer-studies.ts";

const figureOf = (study: Study) => chooseAnswerFigure(concludeStudy(study))!;

/** The rows of a study's summary that no mark shows with the same value, interval and eligibility. */
function undrawnRows(study: Study, { marks, yTitle } = figureOf(study)) {
  const [{ groups, columns }] = orderedTables(comparisonAnswer(study));
  expect(yTitle).toBe(columnTitle(columns[0]));
  const drawn = marks.map(({ mean, low, high, mark = "" }) => [mean, low, high, mark.includes("†")].join());
  return measuredRows({ groups }).filter(({ label, cells }) => {
    const { value, low, high } = cells[0] as Measured;
    return !drawn.includes([value, low, high, label.includes("†")].join());
  });
}

describe("the answer's figure", () => {
  it.each(Object.entries(STUDIES))(
    "agrees with the summary, fits, and follows the page's theme: %s",
    async (_, study) => {
      expect(undrawnRows(study)).toEqual([]);
      const warnings: string[] = [];
      const svg = await renderSpec(answerFigure(concludeStudy(study))!, { warn: (text) => warnings.push(text) });
      expect(warnings).toEqual([]);
      const [width, height] = /viewBox="0 0 (\S+) (\S+)"/.exec(svg)!.slice(1).map(Number);
      expect(width).toBeLessThan(295);
      expect(height).toBeLessThan(215);
      const paints = new Set(svg.match(/(fill|stroke)="(?!none|transparent)[^"]+"/g));
      expect([...paints].filter((paint) => !themedSvgStyle("svg").includes(paint))).toEqual([]);
    },
  );

  it("disagrees with the summary of other seeds", () => {
    expect(undrawnRows(STUDIES.bars, figureOf(STUDIES.run))).not.toEqual([]);
  });

  it("shows the limit and the chosen points, the factor, or the reference curve", () => {
    // The error is in percent, as in the summary.
    expect(figureOf(STUDIES.limited)).toMatchObject({ limit: { x: 5 } });
    expect(figureOf(STUDIES.limited).marks.filter((mark) => "isChosen" in mark)).toHaveLength(3);
    expect(figureOf(STUDIES.factor)).toMatchObject({ x: { values: [10, 20, 40] } });
    const curve = {
      label: "theory",
      source: "a book",
      metric: "energyJ",
      points: [
        [10, 1],
        [40, 4],
      ],
    } as const;
    const linesWith = (against: string) => figureOf({ ...STUDIES.factor, curves: [{ ...curve, against }] }).lines;
    expect(linesWith("nodes.count")).toContain("theory");
    expect(linesWith("duration")).not.toContain("theory");
  });

  it("rings the chosen settings beside a reference curve", () => {
    const curve = {
      label: "theory",
      source: "a book",
      metric: "energyJ",
      against: "nrmse",
      points: [[0.02, 1]],
    } as const;
    const rings = figureOf({ ...STUDIES.limited, curves: [curve] }).marks.filter((mark) => "isChosen" in mark);
    expect(rings.map(({ x }) => x)).toEqual([0.04, 0.04]);
  });

  it("shows the recorded metric if there is no objective, or else the messages", () => {
    const withRecords = (recorded: object) => ({
      ...studyOf([{ protocol: "own", energyJ: 1, world: () => ({ samples: 0, expectedDeliveries: 0, recorded }) }], 1),
      verdict: {},
    });
    expect(figureOf(withRecords({ rounds: { mean: 7 } })).marks).toMatchObject([{ mean: 7 }]);
    expect(figureOf(withRecords({}))).toMatchObject({ yTitle: "messages", marks: [{ mean: 12_000 }] });
  });

  it("survives missing runs and extreme values", async () => {
    const energies = fc.array(fc.constantFrom(undefined, 0, 1e-9, 5, Number.POSITIVE_INFINITY), { minLength: 1 });
    const property = fc.property(fc.constantFrom(...Object.values(STUDIES)), energies, async (study, values) => {
      const arms = study.arms.map((arm, i) => {
        const energyJ = values[i % values.length];
        return { ...arm, worlds: arm.worlds.map((run) => (energyJ === undefined ? undefined : { ...run!, energyJ })) };
      });
      const spec = answerFigure(concludeStudy({ ...study, arms }));
      if (spec !== undefined) expect(await renderSpec(spec)).not.toMatch(/(transform| d)="[^"]*NaN/);
    });
    await fc.assert(property, { seed: 1, numRuns: 30 });
    expect(answerFigure(concludeStudy(studyOf([], 1)))).toBeUndefined();
  });
});

it("a protocol has its own colour, the same in charts and figures, whatever its rank", () => {
  const study = STUDIES.bars;
  const named = [...namedProtocols(study.arms).values()];
  const { domain, range } = protocolColourEncoding(Object.fromEntries(named.map((one) => [one.name, one]))).scale;
  const inCharts = new Map(
    domain.map((label, i) => [label, PALETTES.light.protocols[Number(/\d+/.exec(range[i].expr))]]),
  );
  expect(new Set(inCharts.values()).size).toBe(named.length);
  const coloursIn = (figure: Pick<Figure, "lines" | "colours">) =>
    new Map(lineStyles(figure.lines, figure).color.scale.range.map((colour, i) => [figure.lines[i], colour]));
  expect(coloursIn(figureOf(study))).toEqual(inCharts);
  expect(coloursIn(plotFigure(buildPlot(study, { metric: "energyJ", facets: [] })))).toEqual(inCharts);
  expect(coloursIn(curveFigure(buildCurvePlot(study, "energyJ", "nrmse")))).toEqual(inCharts);
  expect(coloursIn({ lines: figureOf(study).lines })).not.toEqual(inCharts);
});
