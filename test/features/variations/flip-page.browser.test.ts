import { expect, it, onTestFinished } from "vitest";
import { renderStudyFiles } from "../../../src/views/study/page.ts";
import { chromiumPath, launch } from "../../reports/page/browser.ts";
import { viewOf } from "../../views/study/view-of.ts";
import { range, varied } from "./made-flip.ts";

it.skipIf(chromiumPath === undefined)("shows the sensitivity analysis on a phone without JavaScript", async () => {
  const flipped = varied([range("listening interval", 120, 130), range("a setting with a long name", 81, 79, 82)]);
  const page = String((await renderStudyFiles(viewOf(flipped)))["report.html"]);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const phone = await browser.newPage({ viewport: { width: 390, height: 800 }, javaScriptEnabled: false });
  await phone.setContent(page);
  const boxes = await phone.locator(".flip .steps li").all();
  // Each setting has its own value and those that were tried.
  expect(boxes).toHaveLength(3 + 4);
  for (const box of boxes) {
    const { x, width, height } = (await box.boundingBox())!;
    expect([x >= 0, x + width <= 390, height > 0]).toEqual([true, true, true]);
  }
});
