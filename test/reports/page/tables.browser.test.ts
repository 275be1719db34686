import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/answer/answer.ts";
import { madeResult } from "../charts/synthetic.ts";
import { chromiumPath, launch, openPage } from "./browser.ts";
import { samplePage } from "./sample-page.ts";

const found = chromiumPath !== undefined;

describe.skipIf(!found)(
  `the tables of a page at 1,200 px${found ? "" : " (skipped: no Chromium is installed)"}`,
  () => {
    const folder = mkdtempSync(join(tmpdir(), "resonance-tables-"));
    let browser: Browser;
    beforeAll(async () => {
      browser = await launch();
    });
    afterAll(async () => {
      await browser?.close();
      rmSync(folder, { recursive: true, force: true });
    });

    /** Horizontal overflow of each table, px, on a page with nine protocols and long labels in its main table. */
    async function overflows(columnCount) {
      const protocols = [
        "mqtt",
        "mqtt-deadband",
        "deadband",
        "resonance",
        ...[..."abcde"].map((one) => `custom-${one}`),
      ];
      const result = madeResult({ protocols, nodes: 3 });
      const label =
        "Resonance (tree), threshold 0.05, listening interval 125 ms ÷ MQTT (deadband, compact), delta 6 Hz";
      const cells = Array(columnCount).fill({ value: 135_978, low: 125_974, high: 145_982 });
      const rows = [
        { label, cells, isRatio: true },
        { label: "w".repeat(64), cells },
      ];
      const columns = Array(columnCount).fill({ title: "messages", unit: "%" });
      const table = { id: "main", caption: "", columns, groups: [{ heading: label.repeat(3), rows }], notes: [] };
      const file = join(folder, "page.html");
      writeFileSync(
        file,
        samplePage({ result, charts: [], answer: { ...runAnswer(result), versus: undefined, tables: [table] } }),
      );
      const { page } = await openPage(browser, file, "", { viewport: { width: 1200, height: 900 } });
      await page.evaluate('for (const one of document.querySelectorAll("details")) one.open = true');
      return await page.locator(".scroll").evaluateAll((all) => all.map((one) => one.scrollWidth - one.clientWidth));
    }

    it("fit ten columns without overflow", async () => {
      const widths = await overflows(10);
      expect(widths.length).toBeGreaterThan(1);
      expect(widths.filter((width) => width > 0)).toEqual([]);
    });

    it("overflow with twenty columns (negative control)", async () => {
      expect((await overflows(20))[0]).toBeGreaterThan(0);
    });
  },
);
