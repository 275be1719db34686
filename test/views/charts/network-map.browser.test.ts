import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { chromiumPath, launch, openPage, reachAllCharts } from "../../reports/page/browser.ts";

const SCENARIO = `duration: 5 min
nodes: { count: 24, placement: { kind: line, spacing: 20 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration, every: 1 min }
protocols: { deadband: { delta: 1 Hz } }
`;

it.skipIf(chromiumPath === undefined)(
  "the map of a line shows the title of its y axis, the routes between its nodes, and a tooltip at a node's centre, at every width",
  async () => {
    const { folder, write, remove } = temporaryFolder();
    onTestFinished(remove);
    const out = join(folder, "out");
    expect(await called("run", write("line.yaml", SCENARIO), "--workers", "1", "--out", out)).toMatchObject({
      code: 0,
    });
    const browser = await launch();
    onTestFinished(() => browser.close());
    for (const width of [390, 1000, 1280]) {
      const { page } = await openPage(browser, join(out, "report.html"), "", { viewport: { width, height: 800 } });
      await reachAllCharts(page);
      const map = page.locator('[data-chart="map"] svg');
      const title = (await map.locator(".role-axis-title text").last().boundingBox())!;
      expect(title.x).toBeGreaterThanOrEqual((await map.boundingBox())!.x);
      const nodes = await map
        .locator(".mark-symbol")
        .first()
        .locator("path")
        .evaluateAll((all) => all.map((node) => ({ x: node.getCTM().e, width: node.getBBox().width })));
      const [first, second] = nodes.sort((a, b) => a.x - b.x);
      expect(nodes).toHaveLength(25);
      expect(first.width).toBeLessThan(0.7 * (second.x - first.x));
      const number = map.locator(".mark-text.role-mark text").first();
      await number.scrollIntoViewIfNeeded();
      // Scrolling hides a tooltip.
      await expect
        .poll(() => number.hover().then(() => page.locator(".tip:visible").allTextContents()))
        .toEqual([expect.stringContaining("node-")]);
      expect(await page.textContent(".tip")).not.toMatch(/null|NaN|undefined/);
    }
  },
);
