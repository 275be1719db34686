/** Takes the README's picture of the report's map and energy chart: `npm run picture`, after `npm start`. Needs Chromium. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { launch } from "./chromium.ts";
import { root } from "./project.ts";

const SCALE = 1.25;
const REDRAW_MS = 2000;

const browser = await launch();
try {
  const page = await browser.newPage({ deviceScaleFactor: SCALE, colorScheme: "light" });
  await page.goto(pathToFileURL(join(root, "out/start/report.html")).href);
  const charts: string[] = [];
  // The map is drawn for the width that it has beside the other chart.
  for (const [name, width] of [
    ["map", 640],
    ["energy", 1100],
  ] as const) {
    await page.setViewportSize({ width, height: 1000 });
    const chart = page.locator(`[data-chart="example-${name}"]`);
    await chart.scrollIntoViewIfNeeded();
    await page.waitForTimeout(REDRAW_MS);
    charts.push(`<img src="data:image/png;base64,${(await chart.locator(".marks").screenshot()).toString("base64")}">`);
  }
  // The report's content security policy would forbid these styles.
  await page.goto("about:blank");
  await page.setContent(
    `<div style="display: inline-flex; align-items: center; gap: 40px; padding: 16px; zoom: ${1 / SCALE}">${charts.join("")}</div>`,
  );
  await page.locator("div").screenshot({ path: join(root, "docs/report.png") });
} finally {
  await browser.close();
}
