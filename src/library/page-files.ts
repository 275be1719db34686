/** The page of a run and the pictures of its charts, as files of a result folder. */
import { parse } from "yaml";
import type { PageChart } from "../../reports/charts/chart.ts";
import { CHART_IDS } from "../../reports/charts/ids.ts";
import type { PageScenario } from "../../reports/page/simulator.ts";
import { pageParts } from "../bundle/page-parts.ts";
import { CHARTS_FOLDER, type FolderFiles, REPORT_FILE } from "../experiment/store/layout.ts";
import { pathInWords } from "../scenario/problem.ts";
import type { PageSource } from "./kept-run.ts";
import { hasOwnCode, pageScenario } from "./page-scenario.ts";
import { NO_FILM_OF_OWN_CODE, pageSimulator } from "./page-simulator.ts";
import { missedWorld } from "./sweep/missed-world.ts";
import { unlessFailing } from "./unless-failing.ts";

/** Every file that a picture may have, from the folder. */
export const CHART_FILES: readonly string[] = CHART_IDS.flatMap((id) => [chartFile(id, "svg"), chartFile(id, "png")]);

/** Pixels of a picture for one of the drawing: sharp on paper and on dense screens. */
const PNG_SCALE = 2;

/** What a page is to have beside what all have. */
export interface PageOptions {
  /** Every chart as PNG, too. */
  readonly withPng?: boolean;
  /** The files that the scenario names travel with the page. */
  readonly withLog?: boolean;
}

/** The page, and every chart as SVG. */
export async function pageFilesOf(run: PageSource, { withPng, withLog }: PageOptions = {}): Promise<FolderFiles> {
  const charts = await chartsOf(run);
  const files: { [path: string]: string | Uint8Array } = {};
  for (const { chart, svg } of charts) files[chartFile(chart.id, "svg")] = svg;
  if (withPng) {
    const { renderPng } = await import("../../reports/render/png.ts");
    for (const { chart, svg } of charts) files[chartFile(chart.id, "png")] = renderPng(svg, PNG_SCALE);
  }
  return { ...files, [REPORT_FILE]: await pageOf(run, charts, withLog) }; // the page last: once it is there, all of it is
}

/** What draws. It is large, and therefore loaded only where a page is wanted. */
export async function drawing() {
  const { chartsOf } = await import("../../reports/charts/charts.ts");
  const { renderSvg } = await import("../../reports/render/svg.ts");
  const { renderPage } = await import("../../reports/page/page.ts");
  const { runAnswerOf } = await import("../../reports/verdict/run.ts");
  const { runAnswer } = await import("../features/compare/answer.ts");
  await pageParts();
  return { chartsOf, renderSvg, renderPage, runAnswer, runAnswerOf };
}

/** The charts of a run with their pictures, on a light ground. */
export async function chartsOf({ result, tables }: PageSource): Promise<readonly PageChart[]> {
  const { chartsOf, renderSvg } = await drawing();
  const charts: PageChart[] = [];
  for (const chart of chartsOf(result, tables)) charts.push({ chart, svg: await renderSvg(chart, "light") });
  return charts;
}

/** The page with these charts. @param withLog whether the files that the scenario names travel with it */
export async function pageOf(run: PageSource, charts: readonly PageChart[], withLog = false): Promise<string> {
  const { renderPage, runAnswer, runAnswerOf } = await drawing();
  const { result, manifest, resolvedText } = run;
  const { rows } = runAnswerOf(result);
  const scenes = rows.flatMap((one) => missedWorld(one, rows, [manifest.seed]) ?? []);
  const files = manifest.files.map(({ setting, path, sha256, copy }) => ({ setting, path: copy ?? path, sha256 }));
  return renderPage({
    result,
    answer: runAnswer(result),
    charts,
    simulator: await pageSimulator(scenarioIn(run, withLog), scenes),
    provenance: {
      description: descriptionIn(resolvedText),
      resolved: resolvedText,
      command: manifest.repeat,
      scenarioSha256: manifest.scenario.sha256,
      node: manifest.node,
      files,
    },
  });
}

/** What the page can simulate; `undefined` for a run that went on from a checkpoint, which is no scenario's alone. */
function scenarioIn(
  { scenarioText, inputs = {}, manifest }: PageSource,
  withLog: boolean,
): PageScenario | string | undefined {
  const { scenario, overrides, seed, files, repeat } = manifest;
  if (scenarioText === undefined || !repeat.startsWith("resonance run ")) return undefined;
  if (hasOwnCode(scenarioText, overrides)) return NO_FILM_OF_OWN_CODE;
  return pageScenario(scenarioText, { file: scenario.path, set: overrides, seed }, ({ path }) => {
    const copy = withLog ? files.find(({ setting }) => setting === pathInWords(path))?.copy : undefined;
    const content = copy && inputs[copy];
    return typeof content === "string" ? content : undefined;
  });
}

function chartFile(id: string, kind: "svg" | "png"): string {
  return `${CHARTS_FOLDER}/${id}.${kind}`;
}

/** The scenario's own words on itself; "" where it has none, or the text is no scenario. */
function descriptionIn(resolvedText: string): string {
  const description: unknown = unlessFailing(() => parse(resolvedText).description);
  return typeof description === "string" ? description : "";
}
