/** Saves what a page offers, and compares it with what the page shows. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { runOfferedCommand, type TextTable } from "../offered-command.ts";

/** Simulations start several workers, perhaps on a busy machine. */
export const LONG_WAIT = { timeout: 240_000 };

/** Presses a button, and puts the file that it saves into a folder. */
export async function save(button: Locator, folder: string) {
  const [download] = await Promise.all([button.page().waitForEvent("download"), button.click()]);
  const name = download.suggestedFilename();
  const path = join(folder, name);
  await download.saveAs(path);
  return { name, path, text: readFileSync(path, "utf8") };
}

/** Waits until "What if?" has its last seed. */
export async function whatIfFinished(page: Page): Promise<void> {
  await page.locator(".ask-along button:enabled", { hasText: "Save a report" }).waitFor(LONG_WAIT);
}

/** The text of a page's table, without the figures from before a change. */
export function readTable(table: Locator): Promise<TextTable> {
  return table.locator("tr:not(.description)").evaluateAll((rows) =>
    rows.map((row) =>
      Array.from(row.children, (cell) => {
        const parts = [...cell.childNodes].filter(
          (part) => !["before", "change"].includes((part as Element).className),
        );
        const [first = "", ...others] = parts.map((part) => part.textContent!.replaceAll("\u00a0", " "));
        return [first, ...others.map((part) => (row.closest("thead") ? `(${part})` : part))].join(" ");
      }),
    ),
  );
}

/** A page omits an interval whose ends are equal, and shows the earlier value of a figure that has become undefined. */
const numbersIn = (cells: readonly string[]) =>
  cells
    .filter((cell) => !cell.endsWith("n/a"))
    .join(" ")
    .replaceAll(/\[(\S+), \1\]/g, "")
    .match(/\d[\d,.]*\d|\d/g);

function expectSameFigures([titles, ...shown]: TextTable, [printedTitles, ...printed]: TextTable): void {
  expect(titles.slice(1)).toEqual(printedTitles.slice(1));
  expect(shown.map(numbersIn)).toEqual(printed.map(numbersIn));
}

/** From a metric's own unit to those that tables show. */
const SCALES = [1, 100, 1e3, 1e6, 1e-3, 1e-6, 1 / 365, 24, 1 / 60, 1 / 3600];

/** The figures of each row of a table are those of its protocol in the CSV, in the same order and to the digits shown. */
function expectSameAsCsv([titles, ...rows]: TextTable, csv: string): void {
  const saved = parse(csv, { columns: true }).filter(({ baseline }) => baseline === "");
  const figures = (cells: readonly string[]) =>
    cells.filter((cell, at) => at > 0 && titles[at] !== "filter" && /^\d/.test(cell) && !cell.endsWith("n/a"));
  for (const cells of rows.filter(([label]) => !label.includes("÷"))) {
    const name = cells[0].replace(/ [§?‡].*$/u, "");
    const left = saved.filter((row) => row.name === name).map(({ mean }) => Number(mean));
    for (const cell of figures(cells)) {
      const shown = Number.parseFloat(cell.replaceAll(",", ""));
      const halfDigit = 10 ** -(/^[\d,]+\.(\d+)/.exec(cell)?.[1].length ?? 0) / 2;
      const tolerance = Math.max(0.0051 * shown, halfDigit);
      const at = left.findIndex((mean) => SCALES.some((scale) => Math.abs(mean * scale - shown) <= tolerance));
      expect(at, `${name}: ${cell}`).toBeGreaterThanOrEqual(0);
      left.splice(0, at + 1);
    }
  }
}

/** Opens a saved report, and returns its table and its text. */
export async function readReport(page: Page, path: string) {
  const report = await page.context().browser()!.newPage();
  await report.setContent(readFileSync(path, "utf8"));
  const read = { table: await readTable(report.locator("table")), text: await report.innerText("body") };
  expect(await report.locator(".scroll").evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  await report.close();
  return read;
}

/**
 * Saves all files of the finished "What if?" into an empty folder. The CSV, the report and the offered command must have its figures.
 * @returns the saved scenario
 */
export async function expectRepeatedFigures(page: Page): Promise<string> {
  await whatIfFinished(page);
  const { folder, remove } = temporaryFolder();
  const shown = await readTable(page.locator(".ask-figures table"));
  expect(await page.locator(".ask-figures .scroll").evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  const files = [];
  for (const button of await page.locator(".ask-along > .ask-buttons button").all())
    files.push(await save(button, folder));
  expect(new Set(files.map(({ name }) => name)).size).toBe(files.length);
  const command = (await page.textContent(".ask-along code"))!;
  expectSameFigures(shown, await runOfferedCommand(command, folder));
  expectSameAsCsv(shown, files.at(-2).text);
  expect(await readReport(page, files.at(-1).path)).toEqual({ table: shown, text: expect.stringContaining(command) });
  remove();
  return files[0].text;
}
