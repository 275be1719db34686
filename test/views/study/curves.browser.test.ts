import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { chromiumPath, launch, openPage } from "../../reports/page/browser.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const SCENARIO = `duration: 5 min
nodes: { count: 2, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration, every: 10 s }
protocols: { deadband: { delta: 1 Hz } }
sweep: { protocols.deadband.delta: [1 Hz, 2 Hz, 4 Hz] }
`;

it.skipIf(chromiumPath === undefined)(
  "a sweep's opening curves fit a phone and a desktop, and stay legible",
  async () => {
    const { folder, write, remove } = temporaryFolder();
    onTestFinished(remove);
    const out = join(folder, "out");
    const flags = ["--seeds", "2", "--workers", "1", "--out", out];
    expect(await called("sweep", write("scenario.yaml", SCENARIO), ...flags)).toMatchObject({ code: 0 });
    const browser = await launch();
    onTestFinished(() => browser.close());
    const { page } = await openPage(browser, join(out, "report.html"));
    for (const width of [360, 660, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      const figure = page.locator("[id^=paper-curves] svg:visible");
      const box = (await figure.boundingBox())!;
      expect(box.x).toBeGreaterThanOrEqual(0);
      expect(box.x + box.width).toBeLessThanOrEqual(width);
      expect(box.width).toBeGreaterThanOrEqual(Number(await figure.getAttribute("width")));
      expect(await figure.locator(".mark-line").count()).toBeGreaterThanOrEqual(3);
    }
  },
);
