/** The what-if panel, in which a user changes settings and compares the results. It runs on a fake engine, so its figures are made up. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { encodeShareLink } from "../../../../../src/addons/browser/page/ask/share-link.ts";
import { chromiumPath, launch } from "../../../../reports/page/browser.ts";
import { askPage } from "./ask-page.ts";

const scenario = readFileSync("scenarios/factory-hall.yaml", "utf8");
const hasChromium = chromiumPath !== undefined;

describe.skipIf(!hasChromium)(
  hasChromium ? "what if?, in Chromium" : "what if? (skipped: no Chromium is installed)",
  () => {
    const folder = mkdtempSync(join(tmpdir(), "resonance-ask-"));
    const url = pathToFileURL(join(folder, "ask.html")).href;
    const consoleMessages: string[] = [];
    let browser: Browser;

    beforeAll(async () => {
      writeFileSync(join(folder, "ask.html"), await askPage({ scenario }, 20));
      browser = await launch();
    });
    afterAll(async () => {
      await browser?.close();
      rmSync(folder, { recursive: true, force: true });
      expect(consoleMessages).toEqual([]);
    });

    async function openPanel(hash = "", width = 390): Promise<Page> {
      const page = await browser.newPage({ viewport: { width, height: 800 } });
      page.on("console", (message) => consoleMessages.push(message.text()));
      page.on("pageerror", (error) => consoleMessages.push(error.message));
      await page.goto(url + hash);
      return page;
    }
    /** The `--set` overrides of each request that the fake engine is still working on. */
    const pendingOverrides = (page: Page) =>
      page.evaluate<string[]>("[...engine.open].map(({ set = [] }) => set.join())");

    test("moving a slider shows the change, the new and old results, and a command to reproduce them", async () => {
      const page = await openPanel();
      const interval = page.getByRole("slider", { name: "listening interval" });
      await page.getByText("24 h, 5 seeds.").waitFor();
      await interval.press("ArrowLeft");
      expect(await interval.getAttribute("aria-valuetext")).toBe("every 10 s; baseline: every 20 s");
      // A line must not break between a number and its unit.
      expect(await page.locator(".ask-ends:visible").first().textContent()).toContain("baseline: 20\u00a0s");
      await page.getByText("Polling every 10 s instead of 20 s").waitFor();
      await page.getByText("24 h, 5 seeds.").waitFor();
      expect(await page.getByRole("row", { name: /CoAP/ }).textContent()).toMatch(/3 → 3\.50/);
      expect(await page.locator(".ask-sentences").innerText()).toMatch(/lasts longest on 5\sseeds/);
      await page.getByText("What the columns mean").click();
      expect(await page.getByText("how long it lasts").isVisible()).toBe(true);
      expect(await page.locator("img").count()).toBe(0);
      await page.getByRole("button", { name: "Watch an alarm that CoAP misses" }).click();
      expect(await page.evaluate("scenes.map(({ asked, protocols }) => [protocols, asked.set])")).toEqual([
        [["CoAP"], ["radio.leaves.pollInterval=10s"]],
      ]);
      await page.getByText("Reproduce in a terminal").click();
      const command = "npx resonance sweep scenario.yaml # radio.leaves.pollInterval=10s";
      expect(await page.getByText(command).isVisible()).toBe(true);
      expect(await page.evaluate("document.documentElement.scrollWidth - innerWidth")).toBeLessThanOrEqual(0);

      await page.getByLabel("battery").selectOption("CR2450");
      await page.getByText(/this cannot be simulated\..*No such battery\./).waitFor();
      expect(await page.getByRole("row", { name: /CoAP/ }).textContent()).toMatch(/3\.50/);
      await page.getByRole("button", { name: "Undo all changes" }).press("Enter");
      expect(await page.locator(".ask-panel:focus").count()).toBe(1);
      await expect.poll(() => page.getByRole("row", { name: /CoAP/ }).textContent()).toBe("CoAP3");
      await page.close();
    });

    test("a new change cancels the previous request, and dependent settings follow the relays' power source", async () => {
      const page = await openPanel();
      const interval = page.getByRole("slider", { name: "listening interval" });
      await page.getByLabel("on batteries").check();
      const onBatteries = "nodes.mains=none,radio.listening=lpl,radio.leaves=null";
      await expect.poll(() => pendingOverrides(page)).toEqual([onBatteries]);
      await interval.press("End");
      await expect.poll(() => pendingOverrides(page)).toEqual([`${onBatteries},radio.listening.interval=500ms`]);
      await page.getByLabel("on mains power").press("Space"); // the page may be moving under a pointer
      expect(await interval.getAttribute("aria-valuetext")).toBe("every 20 s");
      await page.close();
    });

    test("the active control keeps its screen position while content above it grows, with the result below it", async () => {
      const page = await openPanel();
      const slider = page.getByRole("slider", { name: "what is reported" });
      const setSpaceAbovePx = (px: number) =>
        page.evaluate(`new Promise((drawn) => {
        // Not every browser has scroll anchoring.
        document.documentElement.style.overflowAnchor = "none";
        document.querySelector("h1").style.marginBottom = "${px}px";
        requestAnimationFrame(() => requestAnimationFrame(drawn));
      })`);
      await setSpaceAbovePx(1000);
      await slider.press("ArrowRight");
      const before = (await slider.boundingBox())!;
      await setSpaceAbovePx(1700);
      await expect.poll(async () => (await slider.boundingBox())!.y).toBeCloseTo(before.y, 0);
      await setSpaceAbovePx(900);
      await expect.poll(async () => (await slider.boundingBox())!.y).toBeCloseTo(before.y, 0);
      const [answer, next] = [page.locator(".ask-panel"), page.getByLabel("battery")];
      // Measured in one call, because the panel grows during the simulation.
      const [answerY, answerEndY, nextY] = await answer.evaluate(
        (panel, other) => {
          const { top, bottom } = panel.getBoundingClientRect();
          return [top, bottom, other!.getBoundingClientRect().top] as const;
        },
        await next.elementHandle(),
      );
      expect(answerY).toBeGreaterThan(before.y);
      expect(nextY).toBeGreaterThan(answerEndY - 1);
      // Scrolling by the user or by a script is not undone.
      await page.evaluate("scrollBy(0, 100)");
      await setSpaceAbovePx(1000);
      await expect.poll(async () => (await slider.boundingBox())!.y).toBeCloseTo(before.y - 100, 0);
      await page.evaluate("scrollBy(0, -100)");
      await page.mouse.move(100, 400);
      await page.mouse.wheel(0, -300);
      await expect.poll(async () => Math.round((await slider.boundingBox())!.y - before.y)).toBe(300);
      await page.close();
    });

    test("a shared scenario is shown as text, and simulated only after confirmation", async () => {
      const own = 'title: "<img src=x onerror=alert(1)>"\nnodes: { count: 5 }';
      const page = await openPanel(
        await encodeShareLink({ scenario: own, set: ["nodes.count=7"] }, async () => undefined),
      );
      await page.getByText("Nothing has been simulated yet.").waitFor();
      expect(await page.locator("pre").textContent()).toBe(own);
      expect(await page.getByText("nodes.count=7").isVisible()).toBe(false);
      await page.getByText("The scenario as text").click();
      expect(await page.getByText("nodes.count=7").isVisible()).toBe(true);
      expect(await page.locator("img").count()).toBe(0);
      expect(await pendingOverrides(page)).toEqual([]);
      await page.getByRole("button", { name: "Simulate it" }).click();
      await page.getByText("24 h, 5 seeds.").waitFor();
      await page.close();
    });
  },
);
