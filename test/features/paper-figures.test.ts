/** Figures for a paper: one panel on request, the conclusion's marks, and a caption outside the picture. */
import { inflateSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { timeSeriesChart } from "../../reports/charts/time-series-chart.ts";
import { chartPicture, writeCaption } from "../../reports/figure/picture.ts";
import { kindColour } from "../../reports/protocol-names.ts";
import { renderPdf } from "../../reports/render/pdf.ts";
import { renderPng } from "../../reports/render/png.ts";
import { renderForPaper, renderPicture } from "../../reports/render/svg.ts";
import { studyFacts } from "../../src/features/answer/index.ts";
import { buildCurvePlot } from "../../src/features/plot/curve-plot.ts";
import { PlotError } from "../../src/features/plot/layout.ts";
import { buildOutput } from "../../src/features/plot/output.ts";
import { buildPlot, fittedFigure, plotFigure } from "../../src/features/plot/plot.ts";
import { findIneligibleIds } from "../../src/features/plot/point-marks.ts";
import type { Study } from "../../src/study/study.ts";
import { studyOf } from "../study/conclusion/made-study.ts";

const THRESHOLD = "protocols.resonance.threshold";
const TOPOLOGIES = ["{kind: grid}", "{kind: small-world, neighbours: 6}"];
const THRESHOLDS = [0.05, 0.1, 0.2];

const delivering = (deliveryRatio: number) => ({
  deliveryRatio,
  deliveries: 100 * deliveryRatio,
  expectedDeliveries: 100,
});

/** The highest threshold delivers half of its messages, on the grid only. */
const study: Study = {
  ...studyOf(
    TOPOLOGIES.flatMap((topology, i) =>
      THRESHOLDS.map((threshold) => ({
        protocol: "resonance",
        circumstances: { topology },
        choices: { [THRESHOLD]: threshold },
        energyJ: 1 / threshold + i,
        world: () => delivering(threshold === 0.2 && i === 0 ? 0.5 : 1),
      })),
    ),
    3,
  ),
  axes: [
    { paths: [THRESHOLD], steps: THRESHOLDS.map((one) => [one]), isChoice: true },
    { paths: ["topology"], steps: TOPOLOGIES.map((one) => [one]), isChoice: false },
  ],
};
const onePanel = { metric: "energyJ", facets: ["none"] };

describe("--facet none", () => {
  it("turns panels into lines", () => {
    const shape = (facets: string[]) =>
      [buildPlot(study, { metric: "energyJ", facets }), buildCurvePlot(study, "energyJ", "deliveryRatio", facets)].map(
        ({ panels, lines }) => `${panels.length} × ${lines.length}`,
      );
    expect(shape([])).toEqual(["2 × 1", "2 × 1"]);
    expect(shape(["none"])).toEqual(["1 × 2", "1 × 2"]);
  });

  it("is refused beside another facet", () => {
    expect(() => buildPlot(study, { ...onePanel, facets: ["none", "topology"] })).toThrow(PlotError);
  });
});

describe("a protocol that the x axis does not affect", () => {
  const figureWith = (settings: number, facets: string[]) => {
    const path = "protocols.mqtt.keepAlive";
    const steps = Array.from({ length: settings }, (_, i) => [i + 1]);
    const { arms } = studyOf(
      steps.map(([value]) => ({ protocol: "mqtt", choices: { [path]: value }, energyJ: 1 })),
      3,
    );
    const both = {
      ...study,
      arms: [...study.arms, ...arms],
      axes: [...study.axes, { paths: [path], steps, isChoice: true }],
    };
    return fittedFigure(buildPlot(both, { metric: "energyJ", by: THRESHOLD, facets }));
  };

  it("is drawn in its colour while it fits", () => {
    expect(figureWith(2, ["none"]).colours).toEqual(["resonance", "resonance", "mqtt", "mqtt"].map(kindColour));
  });

  it.each([[["none"]], [[]]])("is left out of a figure that would be too large, with the facets %j", (facets) => {
    expect(figureWith(25, facets).marks).toEqual(plotFigure(buildPlot(study, { metric: "energyJ", facets })).marks);
  });
});

it.each([
  ["the reliability target", undefined, [0.2]],
  ["a stated limit", { by: "energy", require: ["pdr >= 90 %"] }, [0.2]],
  ["no limit", { by: "energy", require: ["pdr >= 10 %"] }, []],
])("the points that miss %s are marked", (_, verdict, thresholds) => {
  const asked = { ...study, ...(verdict && { verdict }) } as Study;
  const { marks, lines } = plotFigure(buildPlot(asked, onePanel), findIneligibleIds(asked));
  expect(marks.filter(({ mark }) => mark).map(({ line, x }) => [line, x])).toEqual(
    thresholds.map((x) => [lines[0], x]),
  );
});

it("a sweep over topologies states its number of nodes, unless a file may set it", () => {
  const fromFile = { ...study.axes[1], steps: [["{kind: grid}"], ["{kind: file, path: a.csv}"]] };
  expect(studyFacts(study)).toContain(`${study.nodes} nodes`);
  expect(studyFacts({ ...study, axes: [fromFile] })).not.toContain(`${study.nodes} nodes`);
});

describe("a picture for a paper", () => {
  const chart = timeSeriesChart([{ protocol: "a", t: [0, 1], value: [1, 2] }], {
    id: "traffic",
    title: "Heading",
    description: "First, after Lee et al. 2020. Second. Third.",
    valueTitle: "bytes",
    unit: "B",
    time: { seconds: 1, unit: "s" },
    protocols: { a: { kind: "mqtt" } },
    interpolate: "linear",
  });
  const figure = { ...buildOutput(study, onePanel).figure!(), title: "Energy" };

  it.each([
    ["Heading", chartPicture(chart)],
    ["Student", figure],
  ])("has %s in its caption instead of its image, fits a column, and converts to PDF", async (word, picture) => {
    const svg = await renderForPaper(picture);
    expect(await renderPicture(picture)).toContain(word);
    expect(svg).not.toContain(word);
    expect(writeCaption(picture, "Hall").sentences.join(" ")).toContain(word);
    const widthPt = Number(/ width="([\d.]+)pt"/.exec(svg)![1]);
    expect(widthPt).toBeLessThanOrEqual(252);
    const png = Buffer.from(renderPng(svg, 5));
    const dpi = 0.0254 * png.readUInt32BE(png.indexOf("pHYs") + 4);
    expect(dpi).toBeCloseTo(360, 1);
    expect(png.readUInt32BE(16) / dpi).toBeCloseTo(widthPt / 72, 1);
    const pdf = Buffer.from(await renderPdf(svg));
    const page = pdf.indexOf(`\n${/\/Contents (\d+)/.exec(pdf.toString("latin1"))![1]} 0 obj`);
    const drawing = inflateSync(pdf.subarray(pdf.indexOf("stream\n", page) + "stream\n".length)).toString();
    // The drawing begins with its scale and its frame, which must fill the page.
    const [, scale, frameWidth] = /([\d.]+) 0 0 \1 0 0 cm.*?([\d.]+) 0 l/s.exec(drawing)!.map(Number);
    expect(scale * frameWidth).toBeCloseTo(widthPt, 1);
  });

  it("keeps what exceeds three sentences as notes, but not the key of its marks", () => {
    expect(writeCaption(chartPicture(chart), "Hall")).toEqual({
      sentences: ["Heading (Hall).", "First, after Lee et al. 2020.", "Second."],
      notes: ["Third."],
    });
    expect(writeCaption(figure, "Hall").sentences[2]).toContain("eligible");
  });

  it("shows an ineligible point by its open symbol alone", async () => {
    const svg = await renderForPaper(figure);
    expect(svg.match(/<path[^>]*"point"[^>]*fill="#ffffff"/g)).toHaveLength(1);
    expect(svg).not.toContain("†<");
  });
});
