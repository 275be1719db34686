/** Takes the README's picture of the report: `npm run picture`, after `npm start`. Needs Chromium. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { launch } from "./chromium.ts";
import { root } from "./project.ts";

const browser = await launch();
try {
  const viewport = { width: 1160, height: 580 };
  const page = await browser.newPage({ viewport, deviceScaleFactor: 1.5, colorScheme: "light" });
  await page.goto(pathToFileURL(join(root, "out/start/report.html")).href);
  await page.screenshot({ path: join(root, "docs/report.png") });
} finally {
  await browser.close();
}
