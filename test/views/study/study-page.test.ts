/**
 * The HTML report and CSV files of a study. `CASES` are synthetic studies, by name; `ODD_NAME` contains markup and a spreadsheet
 * formula. An arm is one protocol with one combination of settings; its `worlds` are its runs, one per seed.
 * `exploredView` builds the report's model, including the data of its interactive plot.
 */

import { createHash } from "node:crypto";
import { parse as parseCsv } from "csv-parse/sync";
import { describe, expect, it } from "vitest";
import { uncodedDiagnostics } from "../../../models/base/diagnostics/diagnostic.ts";
import type { PageChart } from "../../../reports/charts/chart.ts";
import { escapeHtml, keepUnitsTogether } from "../../../reports/page/html.ts";
import { renderSvg } from "../../../reports/render/svg.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../../src/study/study.ts";
import { renderStudyFiles, renderStudyPage } from "../../../src/views/study/page.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { pageCharts } from "../../reports/page/sample-page.ts";
import { madeUp } from "../../support/made-studies.ts";
import { axisOf, studyByRuns } from "../../support/studies.ts";
import { CASES, exploredView, LARGE, ODD_NAME } from "./cases.ts";

const pageOf = async (study: Study) =>
  String((await renderStudyFiles(buildStudyView(study, concludeStudy(study))))["report.html"]);
/** The page without its scripts. */
const markupOf = (page: string) => page.replace(/<script[\s\S]*?<\/script>/g, "");
const headlineOf = (page: string) => /<p class="headline"><span>([^<]*)</.exec(page)![1]!.replaceAll("\u00a0", " ");
const fileIn = (files: { readonly [path: string]: string | Uint8Array }, path: string) => String(files[path]);

const VOID = new Set(["meta", "input", "br", "path", "line", "rect"]);

/** Tags that are closed out of order, or not at all. */
function unbalanced(markup: string): readonly string[] {
  const open: string[] = [];
  const wrong: string[] = [];
  for (const [tag, end, name] of markup.matchAll(/<(\/?)([a-zA-Z][\w-]*)[^>]*>/g)) {
    if (VOID.has(name!) || tag.endsWith("/>")) continue;
    if (end === "") open.push(name!);
    else if (open.pop() !== name) wrong.push(tag);
  }
  return [...wrong, ...open];
}

describe("the page of a study", () => {
  it.each(Object.entries(CASES))("is well formed for %s", async (_, study) => {
    const view = exploredView(study);
    const warnings: string[] = [];
    const pictures: PageChart[] = [];
    for (const { chart } of view.charts) {
      pictures.push({ chart, svg: await renderSvg(chart, "light", { warn: (sentence) => warnings.push(sentence) }) });
      expect(chart.description).not.toMatch(/NaN|undefined|null/);
    }
    expect(warnings).toEqual([]);
    const page = renderStudyPage(view, pictures);
    const markup = markupOf(page);
    expect(unbalanced(markup)).toEqual([]);
    expect(headlineOf(page).length).toBeGreaterThan(20);
    expect(headlineOf(page)).not.toMatch(/NaN|undefined|null|Infinity/);
    expect(markup.replace(/href="data:[^"]*"/g, "")).not.toMatch(/>[^<]*\b(NaN|undefined|Infinity)\b/);
    expect(markup).toContain(escapeHtml(study.command));
    for (const failure of study.failures) expect(markup).toContain(escapeHtml(keepUnitsTogether(failure)));
  });

  it("shows warnings with the result", () => {
    const page = renderStudyPage(
      exploredView({ ...Object.values(CASES)[0], diagnostics: uncodedDiagnostics(["node-4 is silent"]) }),
      [],
    );
    const resultSection = markupOf(page).split('id="verdict"')[1].split("</section>")[0];
    expect(resultSection).toContain("node-4 is silent");
  });

  it("explains the result with its example run, and has no such part without one", async () => {
    const study = CASES["nothing missed"]!;
    // The study has a chart with this ID too.
    const charts = pageCharts.map(({ chart }) => chart).filter(({ id }) => id === "battery");
    const example = {
      seed: "seed-7",
      factors: "",
      settings: "the chosen settings",
      cells: { options: ["--cell 3 --seed seed-7"], hasCopies: true },
      options: "--seed seed-7",
      charts,
    };
    const files = await renderStudyFiles({ ...buildStudyView(study, concludeStudy(study)), example });
    const [, why] = markupOf(fileIn(files, "report.html")).split('id="why"');
    for (const text of [example.seed, ...example.cells.options, 'data-chart="example-battery"'])
      expect(why).toContain(text);
    expect(Object.keys(files)).toContain("charts/example-battery.svg");
    expect(await pageOf(study)).not.toContain('id="why"');
  });

  it("would fail the nesting check with an unclosed tag", () => {
    expect(unbalanced("<p><b>x</p></b><br><i/>")).toEqual(["</p>", "</b>"]);
    expect(unbalanced("<p>")).toEqual(["p"]);
  });

  it("loads no external resource", async () => {
    const page = await pageOf(CASES["two circumstances"]!);
    const policy = /Content-Security-Policy" content="([^"]*)"/.exec(page)![1]!;
    expect(policy).toMatch(/^default-src 'none'; /);
    const hashes = (element: string) =>
      [...page.matchAll(new RegExp(`<${element}>([\\s\\S]*?)</${element}>`, "g"))].map(
        ([, text]) => `'sha256-${createHash("sha256").update(text!).digest("base64")}'`,
      );
    expect(policy).toContain(`script-src ${hashes("script").join(" ")};`);
    expect(policy).toContain(`style-src ${hashes("style").join(" ")};`);
    const addresses = [...markupOf(page).matchAll(/ (?:href|src|action)="([^"]*)"/g)].map(([, address]) => address!);
    expect(addresses.length).toBeGreaterThan(1);
    expect(addresses.filter((address) => !/^(#|data:text\/csv;)/.test(address))).toEqual([]);
    expect(markupOf(page)).not.toMatch(/ style="| on[a-z]+="/);
  });

  it("escapes user-defined names", async () => {
    const plain = JSON.parse(JSON.stringify(CASES["odd names"]).replaceAll(JSON.stringify(ODD_NAME).slice(1, -1), "x"));
    const elements = async (study: Study) => markupOf(await pageOf(study)).match(/<\/?[a-z!][^\s>]*/gi)!;
    const [odd, usual] = [await elements(CASES["odd names"]!), await elements(plain)];
    expect(new Set(odd)).toEqual(new Set(usual));
    expect(odd).not.toContain("<img");
  });

  it("notes if lifetimes are capped by the battery's shelf life", async () => {
    const capped = madeUp({
      change: (world) => ({
        ...world,
        lifeDays: { firstDead: 3650, tenthDead: 3650, median: 3650, projected: true, atShelfLife: true },
      }),
    });
    const page = await pageOf(capped);
    expect(markupOf(page)).toContain("shelf life");
    expect(markupOf(await pageOf(CASES["nothing missed"]!))).not.toContain("shelf life");
  });

  it("stays below 2.1 MB with over 1,900 arms", async () => {
    expect(LARGE.arms.length).toBeGreaterThan(1900);
    const page = String((await renderStudyFiles(exploredView(LARGE)))["report.html"]);
    expect(page.length).toBeLessThan(2_100_000);
  });
});

describe("the data of a study", () => {
  const rowsOf = (csv: string): readonly { readonly [column: string]: string }[] => parseCsv(csv, { columns: true });

  it("is identical below the page's chart of costs and in the CSV file", async () => {
    const hasCostChart = (study) => exploredView(study).charts.some(({ file }) => file === "settings.csv");
    const files = await renderStudyFiles(exploredView(Object.values(CASES).find(hasCostChart)!));
    const address = /href="data:text\/csv;charset=utf-8,([^"]*)" download="settings.csv"/.exec(
      fileIn(files, "report.html"),
    )!;
    const embeddedCsv = decodeURIComponent(address[1]!.replaceAll("&#39;", "'").replaceAll("&amp;", "&"));
    expect(embeddedCsv).toBe(fileIn(files, "data/settings.csv"));
  });

  it("matches the study", async () => {
    const study = CASES["several settings"]!;
    const files = await renderStudyFiles(exploredView(study));
    expect(Object.keys(files)).toEqual(["data/settings.csv", "charts/trade-off.svg", "report.html"]);
    const rows = rowsOf(fileIn(files, "data/settings.csv"));
    expect(rows).toHaveLength(study.arms.length);
    study.arms.forEach((arm, i) => {
      const row = rows[i]!;
      const runs = arm.worlds.map((run) => run!);
      const lives = runs.map(({ lifeDays }) => lifeDays!.firstDead / 365).sort((a, b) => a - b);
      expect(row.protocol).toBe(arm.protocol);
      expect(Number(row[`protocols.${arm.protocol}.threshold`])).toBe(Object.values(arm.choices)[0]);
      expect(Number(row.missedEvents)).toBe(runs.reduce((sum, { missedEvents }) => sum + missedEvents!, 0));
      // The median of ten seeds.
      expect(Number(row["lifeYears.median"])).toBeCloseTo((lives[4]! + lives[5]!) / 2, 4);
    });
    expect(rows.filter(({ isBestSetting }) => isBestSetting === "true")).toHaveLength(3);
  });

  it("has no cell that a spreadsheet would evaluate as a formula", async () => {
    const study = CASES["odd names"]!;
    const files = await renderStudyFiles(buildStudyView(study, concludeStudy(study)));
    const cells = ["data/settings.csv", "data/circumstances.csv"].flatMap((path) =>
      (parseCsv(fileIn(files, path)) as readonly (readonly string[])[]).flat(),
    );
    expect(cells.filter((cell) => /^[=+\-@]/.test(cell) && Number.isNaN(Number(cell)))).toEqual([]);
    expect(cells).toContain(`'${ODD_NAME}`);
    expect(cells).toContain("'-5 dBm");
  });
});

describe("a study of real runs", () => {
  const text = `
title: Six machines
duration: 40 min
nodes: { count: 6, board: nrf52840, gateways: 1, placement: { kind: grid, spacing: 20 m, columns: 3 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
battery: { kind: kibam, capacity: 2000 mAh }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 10 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt-deadband: { delta: 6 Hz, payload: compact }
  resonance-tree: { kind: resonance, threshold: 0.1, route: tree }
`;

  it("is rendered as a page with its findings", async () => {
    const axes = [axisOf("protocols.resonance-tree.threshold", [0.1, 0.45], true)];
    const seeds = ["1", "2"];
    const study = studyByRuns(text, axes, seeds);
    expect(study.arms.map(({ protocol }) => protocol)).toEqual(["mqtt-deadband", "resonance-tree", "resonance-tree"]);
    const page = markupOf(await pageOf(study));
    expect(page).toContain("Resonance (tree)");
    expect(page).toContain("MQTT (deadband)");
    expect(page).toMatch(/lifetime[^<]*years/);
    for (const assumption of study.assumptions) expect(page).toContain(escapeHtml(keepUnitsTogether(assumption)));
  });
});
