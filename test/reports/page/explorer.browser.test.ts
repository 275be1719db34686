/** The explorer of a sweep's page, in Chromium. */
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";
import { chromiumPath, launch, openPage } from "./browser.ts";

sweepHere();

const SCENARIO = `duration: 10 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration, every: 20 s }
protocols: { deadband: { delta: 1 Hz } }
sweep: { protocols.deadband.delta: [1 Hz, 2 Hz, 4 Hz, 8 Hz], nodes.count: [2, 3, 4] }
repeat: { seeds: 2 }
`;
const METRICS = "[name=explorer] [name=metric]";

describe.skipIf(chromiumPath === undefined)("the explorer", () => {
  const { folder, write, remove } = temporaryFolder();
  const file = join(folder, "out/report.html");
  let browser: Browser;
  beforeAll(async () => {
    expect(await called("sweep", write("site.yaml", SCENARIO), "--out", join(folder, "out"))).toMatchObject({
      code: 0,
    });
    browser = await launch();
  });
  afterAll(async () => {
    await browser?.close();
    remove();
  });

  it("lists the table's metrics first, with its names and units", async () => {
    const { page } = await openPage(browser, file);
    const cells = page.locator('[data-table="best"]').first().locator("tbody tr").first().locator("td:not(.text)");
    const titles = await cells.evaluateAll((all) => all.map(({ dataset }) => dataset.title.replace(/, (.*)/, " ($1)")));
    const metrics = titles.filter((title) => title !== "cell");
    expect(metrics.length).toBeGreaterThan(5);
    expect((await page.locator(`${METRICS} option`).allTextContents()).slice(0, metrics.length)).toEqual(metrics);
  });

  it("shows all panels on a phone, at no less than their size on paper", async () => {
    const { page } = await openPage(browser, file);
    const figure = page.locator("[data-view=lines] svg");
    await expect.poll(() => figure.getByText(/nodes/).count()).toBeGreaterThanOrEqual(3);
    const { x, width } = await figure.boundingBox();
    expect(x + width).toBeLessThanOrEqual(390);
    expect(width).toBeGreaterThanOrEqual(Number(await figure.getAttribute("width")));
  });

  it("shows what its lists name after the browser's Back", async () => {
    const { page } = await openPage(browser, file);
    await page.selectOption(METRICS, { label: "PDR (%)" });
    await page.selectOption("[name=theme]", "dark");
    await page.goto("about:blank");
    await page.goBack();
    await page.locator("[data-view=lines] svg").waitFor();
    expect(await page.locator("[data-view=lines] svg").textContent()).toContain(await page.inputValue(METRICS));
    expect(await page.evaluate('document.documentElement.dataset.theme ?? "system"')).toBe(
      await page.inputValue("[name=theme]"),
    );
  });
});
