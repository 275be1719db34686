/**
 * The HTML report of a synthetic run of three protocols. `complaints` collects console messages, page errors and external requests,
 * and must stay empty. Charts are found by id; "belief" shows ground truth and the sink's estimate.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { count } from "../../../models/base/number-format.ts";
import { PALETTES } from "../../../reports/charts/palette.ts";
import { keepUnitsTogether } from "../../../reports/page/html.ts";
import { runAnswer } from "../../../src/features/answer/answer.ts";
import { rankRun } from "../../../src/views/conclusion/run-ranking.ts";
import { chromiumPath, launch, openPage, overflowOf, reachAllCharts } from "./browser.ts";
import { pageCharts, pageResult, samplePage } from "./sample-page.ts";

const hasChromium = chromiumPath !== undefined;

describe.skipIf(!hasChromium)(
  hasChromium ? "a page in Chromium" : "a page in Chromium (skipped: no Chromium is installed)",
  () => {
    const folder = mkdtempSync(join(tmpdir(), "resonance-page-"));
    const file = join(folder, "page.html");
    const url = pathToFileURL(file).href;
    let browser: Browser;
    /** Loaded once; each test restores its state. */
    let page: Page;
    let complaints: string[];
    let drawnAtFirst: number;

    beforeAll(async () => {
      writeFileSync(file, samplePage());
      browser = await launch();
      ({ page, complaints } = await openPage(browser, file, "", { viewport: { width: 1280, height: 900 } }));
      drawnAtFirst = await page.locator(".chart svg").count();
      await reachAllCharts(page);
    });
    afterEach(() => expect(complaints).toEqual([]));
    afterAll(async () => {
      await browser?.close();
      rmSync(folder, { recursive: true, force: true });
    });

    const backgroundColour = () =>
      page.evaluate<string>('getComputedStyle(document.querySelector("figure")).backgroundColor');
    const drawing = (id: string) => page.locator(`[data-chart="${id}"] svg`);
    const textColour = () => drawing("trade-off").locator("text").first().getAttribute("fill");

    it.each([
      [390, "light"],
      [390, "dark"],
      [1280, "dark"],
      [1280, "light"],
    ] as const)("fits at %i px, %s", async (width, colorScheme) => {
      await page.setViewportSize({ width, height: 900 });
      await page.emulateMedia({ colorScheme });
      expect(await overflowOf(page)).toBe(0);
      expect(await backgroundColour()).toBe(rgb(PALETTES[colorScheme].background));
      await expect.poll(textColour).toBe(PALETTES[colorScheme].ink);
      await expect
        .poll(() => drawing("energy").evaluate((svg) => svg.getBoundingClientRect().right))
        .toBeLessThan(width);
    });

    it("fails the checks if it has an external image, an inline style or overflow (negative control)", async () => {
      const faultyFile = join(folder, "twin.html");
      const extra = `<img src="x.png" alt=""><p style="width: 9px">${"w".repeat(9)}</p>`;
      const wide = `<table><tr><td>${"w".repeat(200)}</td></tr></table>`;
      writeFileSync(faultyFile, samplePage({ charts: [] }).replace("</main>", `${extra}${wide}</main>`));
      const { page: other, complaints: faultyComplaints } = await openPage(browser, faultyFile);
      expect(await overflowOf(other)).toBeGreaterThan(0);
      expect(faultyComplaints.join()).toMatch(/img-src/);
      expect(faultyComplaints.join()).toMatch(/style-src/);
      await other.close();
    });

    it("has the conclusion and one chart within 1,280 × 800, and then the head-to-head table and the summary", async () => {
      await page.evaluate("scrollTo(0, 0)");
      const { y, height } = (await page.locator(".lead").boundingBox())!;
      expect(y + height).toBeLessThanOrEqual(800);
      expect(await page.locator(".lead svg").count()).toBe(1);
      expect(await page.locator("table").filter({ visible: true }).count()).toBe(2);
    });

    it("renders charts lazily, as they scroll into view", async () => {
      expect(drawnAtFirst).toBeLessThan(pageCharts.length / 2);
      expect(await page.locator(".chart svg").count()).toBe(pageCharts.length);
    });

    it("exposes each chart's title to screen readers, but not its marks", async () => {
      for (const { chart } of pageCharts) {
        const place = page.locator(`[data-chart="${chart.id}"]`);
        expect(await place.getAttribute("aria-label")).toBe(chart.title);
        expect(await place.locator("svg [aria-label], svg [role=graphics-symbol]").count()).toBe(0);
      }
    });

    it("shows the summary on a phone without scrolling sideways", async () => {
      await page.setViewportSize({ width: 390, height: 900 });
      const boxes = await page
        .locator(".arms td")
        .filter({ visible: true })
        .evaluateAll((cells) => cells.map((cell) => cell.getBoundingClientRect().toJSON()));
      expect(boxes.length).toBeGreaterThan(9);
      expect(boxes.filter(({ left, right }) => left < 0 || right > 390)).toEqual([]);
      await page.setViewportSize({ width: 1280, height: 900 });
    });

    it("shows the numbers of the result", async () => {
      const answer = runAnswer(pageResult);
      // One seed decides nothing, so the comparison leads.
      const headline = answer.versus!.lines.join(" ");
      expect(await page.locator(".reason").allTextContents()).toContain(keepUnitsTogether(answer.headline[0]));
      expect((await page.locator(".headline").textContent())!.trim()).toBe(keepUnitsTogether(headline));
      const row = (label: string) =>
        page
          .locator('[data-table="metrics"]')
          .locator("tbody tr", { has: page.locator(`th:has-text("${label}")`) })
          .locator("td")
          .evaluateAll((cells) => cells.map((cell) => cell.textContent).filter((text) => /^[\d,]+$/.test(text!)));
      // In the order of the scenario, without the ratios.
      const metrics = Object.values(pageResult.protocols).map(({ metrics }) => metrics);
      expect(await row("samples taken")).toEqual(metrics.map(({ samples }) => count(samples)));
      expect(await row("frames on air")).toEqual(metrics.map(({ framesOnAir }) => count(framesOnAir)));
    });

    it("hides a protocol by keyboard, in the charts below the checkbox only", async () => {
      const text = () => drawing("energy").textContent();
      const name = "Raw UDP (deadband)";
      const box = page.getByRole("checkbox", { name });
      const others = () => Promise.all([drawing("trade-off").textContent(), page.locator("table").allTextContents()]);
      const before = await others();
      const legend = () => drawing("latency").textContent();
      expect(await text()).toContain(name);
      expect(await legend()).toContain(name);
      await page.locator(".skip").focus();
      for (let tabs = 0; tabs < 40 && !(await box.evaluate((one) => one === one.ownerDocument.activeElement)); tabs++) {
        await page.keyboard.press("Tab");
      }
      await page.keyboard.press("Space");
      await expect.poll(text).not.toContain(name);
      await expect.poll(legend).not.toContain(name);
      expect(await text()).toContain("Resonance");
      expect(await others()).toEqual(before);
      await page.keyboard.press("Space");
      await expect.poll(text).toContain(name);
    });

    it.each([
      ["node", "belief"],
      ["protocol", "map"],
    ])("shows another %s in the chart “%s”", async (name, id) => {
      const drawn = () => drawing(id).innerHTML();
      const before = await drawn();
      const list = page.locator(`.controls select[name=${name}]`);
      const first = await list.evaluate((select) => (select as { selectedIndex: number }).selectedIndex);
      await list.selectOption({ index: 1 - Math.min(first, 1) });
      await expect.poll(drawn).not.toBe(before);
    });

    it("shows a tooltip when a mark is hovered", async () => {
      // Hiding and showing a protocol changes the order of the elements, so take the topmost one.
      const marks = drawing("energy").locator(".mark-rect path");
      const tops = await marks.evaluateAll((all) => all.map((mark) => mark.getBoundingClientRect().top));
      await marks.nth(tops.indexOf(Math.min(...tops))).hover();
      await expect
        .poll(() => page.locator(".tip dd").allTextContents())
        .toContain(rankRun(pageResult).rows[0]!.named.name);
    });

    it("saves charts as SVG and PNG", async () => {
      const saved = async (form: string) => {
        const [download] = await Promise.all([
          page.waitForEvent("download"),
          page.locator(`[data-save=${form}][data-of=energy]`).click(),
        ]);
        expect(download.suggestedFilename()).toBe(`energy.${form}`);
        return readFileSync((await download.path())!);
      };
      await page.getByLabel("Theme").selectOption("dark");
      const svg = (await saved("svg")).toString("utf8");
      expect(svg).toMatch(/^<svg[^>]* width="640"[\s\S]*Raw UDP[\s\S]*<\/svg>$/);
      expect(svg).toMatch(/role-title-text[^>]*><text[^>]*>[^<]*energy/i);
      // Exports use the light theme, since documents have a white background.
      expect(svg).toContain(PALETTES.light.ink);
      expect(svg).not.toContain(PALETTES.dark.ink);
      expect((await saved("png")).subarray(1, 4).toString("latin1")).toBe("PNG");
      await page.getByLabel("Theme").selectOption("system");
    });

    it("allows the dark theme on a light system, and prints in the light theme", async () => {
      await page.getByLabel("Theme").selectOption("dark");
      expect(await backgroundColour()).toBe(rgb(PALETTES.dark.background));
      expect(await textColour()).toBe(PALETTES.dark.ink);
      await page.emulateMedia({ media: "print" });
      await page.evaluate('dispatchEvent(new Event("beforeprint"))');
      expect(await backgroundColour()).toBe(rgb(PALETTES.light.background));
      expect(await textColour()).toBe(PALETTES.light.ink);
      expect(await page.locator(".rest").filter({ visible: true }).count()).toBe(0);
      await page.evaluate('dispatchEvent(new Event("afterprint"))');
      expect(await textColour()).toBe(PALETTES.dark.ink);
      await page.emulateMedia({ media: "screen" });
    });

    it("prints the answer on at most two A4 pages", async () => {
      await page.emulateMedia({ media: null });
      const printed = await page.pdf({ format: "A4" });
      expect(printed.toString("latin1").match(/\/Type \/Page\b(?!s)/g)!.length).toBeLessThanOrEqual(2);
    });

    it("prints everything on request", async () => {
      await page.getByRole("combobox", { name: "Print" }).selectOption("all");
      await page.emulateMedia({ media: "print" });
      await page.evaluate('dispatchEvent(new Event("beforeprint"))');
      expect(await page.locator("details:not([open])").count()).toBe(0);
      expect(await page.locator(".rest").filter({ visible: true }).count()).toBe(await page.locator(".rest").count());
      await page.evaluate('dispatchEvent(new Event("afterprint"))');
      await page.emulateMedia({ media: "screen" });
      await page.getByRole("combobox", { name: "Print" }).selectOption("answer");
      expect(await page.locator("details[open]:not(:has(.chart))").count()).toBe(0);
    });

    it("keeps a chart's selection after a theme change and after printing", async () => {
      const list = page.locator('[data-chart="belief"] select[name=span]');
      const chosen = () => list.evaluate((select) => (select as { selectedIndex: number }).selectedIndex);
      const first = await chosen();
      await list.selectOption({ index: 3 });
      const theme = page.getByLabel("Theme");
      await theme.selectOption("dark");
      expect(first).not.toBe(3);
      expect(await chosen()).toBe(3);
      const drawn = await drawing("belief").locator("text").allTextContents();
      await theme.selectOption("light");
      await page.evaluate('dispatchEvent(new Event("beforeprint"))');
      await page.evaluate('dispatchEvent(new Event("afterprint"))');
      expect(await chosen()).toBe(3);
      expect(await drawing("belief").locator("text").allTextContents()).toEqual(drawn);
    });

    it("shows commands with absolute paths, which work from any directory of a clone", async () => {
      expect(await page.locator("#command").textContent()).toBe(`npx resonance run ${join(folder, "resolved.yaml")}`);
      expect(await page.locator("#more").textContent()).toContain(`sweep ${join(folder, "resolved.yaml")} --until`);
    });

    it("shows all charts and no controls when JavaScript is disabled", async () => {
      const context = await browser.newContext({ viewport: { width: 390, height: 900 }, javaScriptEnabled: false });
      const withoutScripts = await context.newPage();
      await withoutScripts.goto(url);
      expect(await withoutScripts.locator("noscript svg").count()).toBe(pageCharts.length);
      expect(await withoutScripts.locator("form, button").filter({ visible: true }).count()).toBe(0);
      await context.close();
    });
  },
);

/** Converts "#16181d" to the `rgb(…)` notation of computed styles. */
function rgb(hex: string): string {
  const [, r, g, b] = /^#(..)(..)(..)$/.exec(hex)!;
  return `rgb(${[r, g, b].map((part) => Number.parseInt(part!, 16)).join(", ")})`;
}
