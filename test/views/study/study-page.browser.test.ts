/**
 * The HTML report of a synthetic study with three thresholds per protocol and three swept factors (`circumstances`).
 * An arm is one protocol at one combination of swept values. The explorer is the page's interactive plot.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { estimateMetric } from "../../../src/study/estimate.ts";
import { renderStudyFiles } from "../../../src/views/study/page.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { chromiumPath, launch } from "../../reports/page/browser.ts";
import { circumstancesOf, madeUp } from "../../support/made-studies.ts";
import { exploredView } from "./cases.ts";

const study = madeUp({
  thresholds: [0.1, 0.2, 0.3],
  circumstances: circumstancesOf({ "nodes.count": 3, "radio.txPower": 2, "channel.pathLoss.exponent": 2 }),
});
const hasChromium = chromiumPath !== undefined;
const skipNote = hasChromium ? "" : " (skipped: no Chromium is installed)";

describe.skipIf(!hasChromium)(`the page of a study in Chromium${skipNote}`, () => {
  const folder = mkdtempSync(join(tmpdir(), "resonance-study-"));
  const consoleMessages: string[] = [];
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    const files = await renderStudyFiles(buildStudyView(study, concludeStudy(study)));
    const file = join(folder, "report.html");
    writeFileSync(file, files["report.html"]!);
    browser = await launch();
    page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    page.on("console", (message) => consoleMessages.push(message.text()));
    page.on("pageerror", (error) => consoleMessages.push(error.message));
    await page.goto(pathToFileURL(file).href);
  });
  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true, force: true });
  });

  it.each([390, 1280])("fits at %i px", async (width) => {
    await page.setViewportSize({ width, height: 900 });
    const overflow = "document.documentElement.scrollWidth - document.documentElement.clientWidth";
    expect(await page.evaluate<number>(overflow)).toBe(0);
    expect(consoleMessages).toEqual([]);
  });

  it("draws the chosen metric, axis, panels and scale, and gives the commands of a point", async () => {
    const circumstances = circumstancesOf({ "nodes.count": 3, "radio.txPower": 2 });
    const study = madeUp({ protocols: [["resonance", "resonance"]], thresholds: [0.1, 0.2, 0.3], circumstances });
    const file = join(folder, "explorer.html");
    writeFileSync(file, (await renderStudyFiles(exploredView(study)))["report.html"]!);
    await page.goto(pathToFileURL(file).href);
    const card = page.locator('[data-view="lines"]');
    const controls = page.locator("form[name=explorer]");
    await controls.locator("[name=metric]").selectOption({ label: "energy (J)" });
    await controls.locator("[name=by]").selectOption({ label: "threshold" });
    await card.locator("[name=variant]").selectOption({ label: "number of nodes" });
    const points = card.locator(".mark-symbol path");
    // Vega keeps each mark's data and position on its element.
    const drawn = () =>
      points.evaluateAll((all) =>
        all
          .map((one) => (one as unknown as { __data__: { y: number; datum: { arm?: number; mean: number } } }).__data__)
          .flatMap(({ y, datum: { arm, mean } }) => (arm === undefined ? [] : [{ y, arm, mean }])),
      );
    const linear = await drawn();
    expect(linear.length).toBeGreaterThan(0);
    for (const { arm, mean } of linear)
      expect(mean / estimateMetric(study.arms[arm], "energyJ", "student")!.mean).toBeCloseTo(1, 3);

    // On a logarithmic scale, pixel distances are proportional to the logarithms of ratios.
    await controls.locator("[name=log]").check();
    const sorted = (await drawn()).toSorted((a, b) => a.mean - b.mean);
    const [least, most] = [sorted[0], sorted.at(-1)!];
    for (const { y, mean } of sorted)
      expect((y - least.y) / (most.y - least.y)).toBeCloseTo(
        Math.log(mean / least.mean) / Math.log(most.mean / least.mean),
        3,
      );

    // A click on a point shows the command that reruns each of its seeds.
    await points.last().dispatchEvent("click");
    const cell = (await drawn()).at(-1)!.arm;
    const commands = (await card.locator(".runs pre").textContent())!.split("\n").map((one) => one.split("  #")[0]);
    expect(commands).toEqual(study.seeds.map((seed) => `npx resonance run ${folder}/ --cell ${cell} --seed ${seed}`));
    expect(await card.getByRole("button", { name: "CSV" }).isVisible()).toBe(true);
    await page.setViewportSize({ width: 390, height: 900 });
    expect(await page.evaluate<number>("document.documentElement.scrollWidth")).toBe(390);
    for (const kind of ["heat", "trade-off"])
      expect(await page.locator(`[data-view="${kind}"] .plot svg`).isVisible()).toBe(true);

    // The text follows the page's theme, so Vega's white backdrop must not show.
    expect(await page.evaluate('getComputedStyle(document.querySelector(".plot svg")).backgroundColor')).toBe(
      "rgba(0, 0, 0, 0)",
    );

    // With a metric on the x axis, each arm lies at its estimate of that metric.
    await controls.locator("[name=metric]").selectOption({ index: 0 });
    await controls.locator("[name=by]").selectOption({ label: "energy (J)" });
    const marks = await points.evaluateAll((all) =>
      all.map((one) => (one as unknown as { __data__: { datum: { arm?: number; x: number } } }).__data__.datum),
    );
    for (const [i, arm] of study.arms.entries())
      expect(marks.find((mark) => mark.arm === i)!.x / estimateMetric(arm, "energyJ", "student")!.mean).toBeCloseTo(
        1,
        3,
      );
    const labels = await points.evaluateAll((all) => all.map((one) => one.getAttribute("aria-label")).join("\n"));
    expect(labels).toContain("energy (J): ");
    expect(await page.locator('.explorer [aria-label*="metric}"]').count()).toBe(0);
    expect(consoleMessages).toEqual([]);
  });

  it("has no overlapping table cells on a phone", async () => {
    const phone = await browser.newPage({ viewport: { width: 540, height: 800 }, javaScriptEnabled: false });
    await phone.goto(pathToFileURL(join(folder, "report.html")).href);
    const cells = await phone.locator("[data-table=best] tbody tr").first().locator("td").all();
    const boxes = await Promise.all(cells.map(async (cell) => (await cell.boundingBox())!));
    expect(boxes.length).toBeGreaterThan(3);
    for (const [i, one] of boxes.entries())
      for (const other of boxes.slice(i + 1)) {
        const isBeside = one.x + one.width <= other.x || other.x + other.width <= one.x;
        const isStacked = one.y + one.height <= other.y || other.y + other.height <= one.y;
        expect(isBeside || isStacked).toBe(true);
      }
    await phone.close();
  });
});
