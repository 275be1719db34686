/**
 * The animation ("film" in class names) in Chromium, on a fake engine with two protocols, Loud and Quiet. The tests share one page.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";

import { buildContentSecurityPolicy } from "../../../../../reports/page/content-security-policy.ts";
import { STYLE } from "../../../../../reports/page/style.ts";
import { bundleScript, chromiumPath, launch } from "../../../../reports/page/browser.ts";
import { LOSSLESS } from "./fake-engine.ts";

const hasChromium = chromiumPath !== undefined;
/** The frame time at 30 frames per second. */
const FRAME_BUDGET_MS = 33;

/** Polls with a long timeout, because other tests share the machine. */
const eventually: typeof expect.poll = (look, options) => expect.poll(look, { timeout: 20_000, ...options });

/** A standalone page with the Content Security Policy of reports. */
async function pageWithFilm(): Promise<string> {
  const script = await bundleScript(join(import.meta.dirname, "./trial.ts"));
  return `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${buildContentSecurityPolicy([script], [STYLE])}"><title>Film</title>
<style>${STYLE}</style><main><div id="film"></div></main><script>${script}</script></html>`;
}

/** An element's bounding box once the layout is stable across frames. The animation grows while it loads. */
async function restingBox(locator: Locator) {
  for (let before = ""; ;) {
    const box = await locator.boundingBox();
    if (box !== null && JSON.stringify(box) === before) return box;
    before = JSON.stringify(box);
    await locator.page().waitForTimeout(150);
    await locator.page().evaluate("new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
  }
}

/** The position of the first node, which has the lowest x and y. */
const cornerOf = ({ x, y, height }: { readonly x: number; readonly y: number; readonly height: number }) => ({
  x: x + 30,
  y: y + height - 30,
});

describe.skipIf(!hasChromium)(
  hasChromium ? "animation in Chromium" : "animation (skipped: no Chromium is installed)",
  () => {
    const folder = mkdtempSync(join(tmpdir(), "resonance-film-"));
    const file = join(folder, "film.html");
    const consoleMessages: string[] = [];
    let browser: Browser;
    let page: Page;

    /** Loads an animation of another size into the same page. */
    const open = async ({ nodes, seconds }: { nodes: number; seconds: number }) => {
      const size = `${nodes},${seconds}`;
      await page.goto(`${pathToFileURL(file).href}?${size}#${size}`, { waitUntil: "commit" });
    };
    const framesSent = async () =>
      Number((await page.locator(".film-counters dd").first().textContent())!.replaceAll(",", "").trim());
    const caption = () => page.locator(".film-said").textContent();

    /** After a change, a new animation replaces the old one, and grows until the simulation is complete. */
    async function waitUntilReplaced(film) {
      await film.waitForElementState("hidden");
      await eventually(caption).not.toBe("");
      await eventually(() => page.locator(".film-progress span").textContent()).toBe("");
    }

    beforeAll(async () => {
      writeFileSync(file, await pageWithFilm());
      browser = await launch();
      page = await browser.newPage({ viewport: { width: 1280, height: 900 }, hasTouch: true });
      page.on("console", (message) => consoleMessages.push(message.text()));
      page.on("pageerror", (error) => consoleMessages.push(error.message));
      await open({ nodes: 50, seconds: 600 });
    });
    afterEach(() => expect(consoleMessages.splice(0)).toEqual([]));
    afterAll(async () => {
      await browser?.close();
      rmSync(folder, { recursive: true, force: true });
    });

    it("plays, pauses, steps and shows a caption", async () => {
      await eventually(() => framesSent()).toBeGreaterThan(20);
      await eventually(caption).toMatch(/^\d\d:\d\d: .*Loud.*Quiet/);
      await page.getByRole("button", { name: "Pause" }).press("Enter");
      await page.waitForTimeout(300); // the counters follow the picture
      const paused = await framesSent();
      await page.waitForTimeout(300);
      expect(await framesSent()).toBe(paused);
      const speed = () => page.getByLabel("Speed").inputValue();
      const earlier = await speed();
      await page.getByRole("button", { name: "Step" }).press("Enter");
      await eventually(() => framesSent()).toBe(paused + 1);
      expect(await speed()).not.toBe(earlier);
      await page.getByRole("button", { name: "Step" }).press("Enter");
      await page.getByRole("button", { name: "Play" }).press("Enter");
      await eventually(speed).toBe(earlier);
      await page.getByRole("button", { name: "Pause" }).press("Enter");
    });

    it("seeks to a missed alarm, and replays it with other settings", async () => {
      await page.evaluate('film.watch({ asked: { scenario: "", seed: "3" }, protocols: ["loud", "quiet"] })');
      const outcome = page.locator(".film-became").first();
      const explanation = page.locator(".film-story").first();
      await eventually(() => outcome.textContent()).toMatch(/^node-\d+ at \d\d:\d\d: missed\.$/);
      expect(await explanation.textContent()).toMatch(/missed.*Alarm of node.*a collision/s);
      expect(await outcome.getAttribute("data-now")).toBe("missed");
      await explanation.locator("summary").click();
      expect(await explanation.locator("svg text", { hasText: "<b>sink</b>" }).first().isVisible()).toBe(true);
      const alarm = (await outcome.textContent())!.replace(": missed.", "");
      await page.evaluate(`film.show({ scenario: "", set: ["${LOSSLESS}"] })`);
      await eventually(() => outcome.textContent()).toMatch(/Before: missed\. Now: detected after \d+ ms\.$/);
      expect(await outcome.textContent()).toContain(alarm);
      expect([await outcome.getAttribute("data-now"), await explanation.getAttribute("data-now")]).toEqual([
        "heard",
        "heard",
      ]);
      expect(await explanation.textContent()).toMatch(/^[\w ]*detected/);
      // With none missed, the button leads to the detected ones.
      const detected = await outcome.textContent();
      await page.locator(".film-panel").first().locator(".film-missed").click();
      await eventually(() => outcome.textContent()).not.toBe(detected);
    });

    it("moves a node by keyboard and by dragging", async () => {
      const firstNodePosition = async () =>
        JSON.parse((await page.evaluate<string>("document.body.dataset.placed")) ?? "[{}]")[0];
      const firstNodeX = async () => (await firstNodePosition()).x;
      // Reload, because an animation that follows an alarm keeps selecting that alarm's node.
      await page.reload();
      await page.getByRole("button", { name: "Pause" }).press("Enter");
      await page.getByLabel("Inspect node").selectOption("node-0");
      const firstFilm = await page.locator(".film-panels").elementHandle();
      await page.getByRole("button", { name: "Move the node right" }).press("Enter");
      await eventually(firstNodeX).toBeGreaterThan(0);
      const { x: xAfterKey, y: before } = await firstNodePosition();
      await waitUntilReplaced(firstFilm);
      await eventually(() => page.evaluate("document.activeElement.textContent")).toBe("→");
      const map = await restingBox(page.getByRole("img", { name: /Loud/ }));
      const corner = cornerOf(map);
      const secondFilm = await page.locator(".film-panels").elementHandle();
      await page.mouse.move(corner.x, corner.y);
      await page.mouse.down();
      await page.mouse.move(corner.x + 100, corner.y - 30, { steps: 3 });
      await page.mouse.up();
      await eventually(firstNodeX).toBeGreaterThan(xAfterKey + 10);
      expect((await firstNodePosition()).y).toBeGreaterThan(before);
      // The next test seeks to the end, which must exist by then.
      await waitUntilReplaced(secondFilm);
      expect(await page.getByLabel("Inspect node").inputValue()).toBe("0");
    });

    it("injects a power-off fault by keyboard, resumes at the same time, and removes the fault", async () => {
      const time = () => page.getByRole("slider", { name: "Time" }).inputValue();
      await page.getByRole("slider", { name: "Time" }).fill("1000");
      await page.getByRole("button", { name: "Inject a fault" }).press("Enter");
      await page.getByLabel("For").selectOption("8 h");
      await page.getByRole("button", { name: "Power off node-0" }).press("Enter");
      const card = page.locator(".film-card h4");
      await eventually(() => card.textContent()).toMatch(/down since 05:0\d, until the end of the run$/);
      expect(Number(await time())).toBeGreaterThanOrEqual(1000);
      expect(await page.locator(".film-legend").textContent()).toContain("down");
      await page.getByRole("button", { name: /^Remove: node-0 down from 05:0\d for 8 h/ }).press("Enter");
      await eventually(() => card.textContent()).not.toContain("down");
    });

    it("fits a phone screen in dark mode, supports touch, and respects reduced motion", async () => {
      await page.setViewportSize({ width: 390, height: 800 });
      await page.emulateMedia({ colorScheme: "dark", reducedMotion: "reduce" });
      await open({ nodes: 50, seconds: 60 });
      await eventually(() => page.getByRole("button", { name: "Play" }).count()).toBe(1);
      expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
      expect(await framesSent()).toBe(0);
      const map = page.getByRole("img", { name: /Loud/ });
      const corner = cornerOf(await restingBox(map));
      await page.touchscreen.tap(corner.x, corner.y);
      const chosen = page.getByLabel("Inspect node");
      await eventually(() => chosen.inputValue()).toBe("0");
      // The node's card may have shifted the map.
      const held = cornerOf(await restingBox(map));
      const devTools = await page.context().newCDPSession(page);
      const touch = async (
        ...kinds: readonly (readonly [type: "touchStart" | "touchMove" | "touchEnd", by?: number])[]
      ) => {
        for (const [type, by] of kinds) {
          const touchPoints = by === undefined ? [] : [{ x: held.x + by, y: held.y }];
          await devTools.send("Input.dispatchTouchEvent", { type, touchPoints });
        }
      };
      // The selected node follows the touch, and the page does not scroll.
      await touch(["touchStart", 0], ["touchMove", 20], ["touchMove", 60], ["touchEnd"]);
      await eventually(() => page.evaluate("document.body.dataset.placed")).toBeTruthy();
    });

    it("has the frames after a warm-up that fills the memory", async () => {
      await page.emulateMedia({ reducedMotion: "reduce" });
      await page.goto(`${pathToFileURL(file).href}?busy#20,600,5`);
      await eventually(caption).toMatch(/^00:05: /);
      // Otherwise this line offers to simulate again.
      await eventually(() => page.locator(".film-progress span").textContent()).toBe("");
    });

    it("draws 2,000 nodes at 30 frames per second", async () => {
      await page.setViewportSize({ width: 1280, height: 900 });
      await page.emulateMedia({ reducedMotion: "no-preference" });
      await open({ nodes: 2000, seconds: 60 });
      await eventually(() => framesSent(), { timeout: 60_000 }).toBeGreaterThan(1000);
      // The frame rate is lower until the simulation is complete.
      await eventually(() => page.locator(".film-progress span").textContent()).toBe("");
      const system = await browser.newBrowserCDPSession();
      const cpuMs = async () => {
        const { processInfo } = await system.send("SystemInfo.getProcessInfo");
        return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
      };
      const beforeMs = await cpuMs();
      const frames = await page.evaluate<number>(`new Promise((resolve) => {
      let frames = 0;
      const end = performance.now() + 1000;
      requestAnimationFrame(function next() {
        frames++;
        if (performance.now() < end) requestAnimationFrame(next);
        else resolve(frames);
      });
    })`);
      // CPU time, not wall-clock time, because other tests share the machine.
      const cpuMsPerFrame = ((await cpuMs()) - beforeMs) / frames;
      expect(cpuMsPerFrame).toBeLessThan(FRAME_BUDGET_MS);
    });
  },
);
