/** The standalone page's advice on a log, against that of `resonance advise`. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { optionsToFieldNames } from "../../../../../src/addons/browser/page/app/log-form.ts";
import { called } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { chromiumPath, launch, openPage, overflowOf } from "../../../../reports/page/browser.ts";
import { sweepHere } from "../../../../support/threads-here.ts";
import { LONG_WAIT, readReport, readTable, save } from "./saved-files.ts";

sweepHere();

/** An hour with one alarm in each column. The last heading is not ASCII. */
const LINES = [
  "time,left,right,Lüfter",
  ...Array.from({ length: 60 }, (_, i) => {
    const time = new Date(Date.UTC(2024, 2, 4) + i * 60_000).toISOString();
    return [time, ...[40, 20, 30].map((peak) => (Math.abs(i - peak) < 3 ? 21 : 20 + (i % 5) / 10))].join();
  }),
  "",
];
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, "utf16le");
const FORMS = [
  ["UTF-8 with LF", Buffer.from(LINES.join("\n"))],
  ["UTF-8 with a byte order mark and CRLF", Buffer.from(`\ufeff${LINES.join("\r\n")}`)],
  ["UTF-8 with CR", Buffer.from(LINES.join("\r"))],
  ["UTF-16LE with CRLF", utf16(LINES.join("\r\n"))],
  ["UTF-16BE with LF", utf16(LINES.join("\n")).swap16()],
  ["Windows-1252 with CRLF", Buffer.from(LINES.join("\r\n"), "latin1")],
] as const;
const FIELDS = { alarm: ">20.8", nodes: "1" };

const oneLine = (text: string) => text.replace(/\s+/g, " ");

describe.skipIf(chromiumPath === undefined)("advice in a page", { timeout: 600_000 }, () => {
  const { folder, remove } = temporaryFolder();
  const log = join(folder, "rooms.csv");
  let browser: Browser;
  let page: Page;
  let complaints: string[];
  beforeAll(async () => {
    expect(await called("page", join(folder, "page.html"))).toMatchObject({ code: 0 });
    browser = await launch();
    ({ page, complaints } = await openPage(browser, join(folder, "page.html"), "", {
      viewport: { width: 390, height: 640 },
    }));
    page.setDefaultTimeout(LONG_WAIT.timeout);
  }, 600_000);
  afterAll(async () => {
    await browser?.close();
    remove();
    expect(complaints).toEqual([]);
  });

  async function recommend(): Promise<void> {
    await page.getByRole("button", { name: "Recommend a protocol" }).click();
    await page.locator(".log-course[data-state=final]:visible, .log-trouble:not(:empty)").waitFor();
    expect(await page.textContent(".log-trouble")).toBe("");
  }

  async function askAbout(bytes: Buffer): Promise<void> {
    writeFileSync(log, bytes);
    await page.setInputFiles("#log-file", log);
    const question = page.locator("[name=ask-value]");
    await question.waitFor();
    const { y, height } = (await question.boundingBox())!;
    expect(y + height, "the question is on the screen").toBeLessThan(page.viewportSize()!.height);
    await question.selectOption("left");
    await page.click(".log-questions button");
    for (const [name, value] of Object.entries(FIELDS)) await page.fill(`[name=${name}]`, value);
    await recommend();
  }

  /** That of the first form. */
  let plain: string | undefined;

  it.for(FORMS)("is the command's for a log in %s", async ([name, bytes]) => {
    await askAbout(bytes);
    const flags = Object.entries({ ...FIELDS, value: "left" }).flatMap(([flag, value]) => [`--${flag}`, value]);
    const { code, stdout, stderr } = await called("advise", log, ...flags, "--json", "--out", join(folder, name));
    expect(code, stderr).toBe(0);
    const { headline, sentences } = JSON.parse(stdout);
    expect(await page.textContent(".headline")).toBe(headline);
    const reasons = await page
      .locator(".log-reasons li")
      .evaluateAll((all) => all.map((one) => one.firstChild.textContent));
    expect(reasons).toEqual(expect.arrayContaining(sentences.map(optionsToFieldNames)));
    const cells = await page
      .locator(".log-advice tbody td")
      .evaluateAll((all) => all.map((cell) => cell.firstChild.textContent));
    expect(cells.length).toBeGreaterThan(5);
    plain ??= cells.join();
    expect(cells.join()).toBe(plain);
  });

  it("saves a log that is not UTF-8 with its own bytes", async () => {
    const [, bytes] = FORMS.at(-1)!;
    if (!existsSync(log) || !readFileSync(log).equals(bytes)) await askAbout(bytes);
    await page.getByRole("button", { name: "Ask “what if?”" }).click();
    const { path } = await save(page.getByText("Save rooms.csv"), join(folder, "saved"));
    expect(readFileSync(path)).toEqual(bytes);
    await page.getByRole("button", { name: "Close “What if?”" }).click();
  });

  it("names its column and limit, is saved as shown, and goes when either changes", async () => {
    if (plain === undefined) await askAbout(FORMS[0][1]);
    const subject = () => page.textContent(".log-subject");
    expect(await subject()).toMatch(/“left”.*>20\.8/);
    expect(await overflowOf(page)).toBe(0);

    const [csv, report] = [
      await save(page.getByText("Save the table as CSV"), folder),
      await save(page.getByText("Save a report"), folder),
    ];
    const saved = await readReport(page, report.path);
    const shown = await readTable(page.locator(".log-advice table"));
    const cellsOf = (table) =>
      table.slice(1).map((row) => row.map((cell) => oneLine(cell.replace(/Watch$/, "")).trim()));
    expect(cellsOf(saved.table)).toEqual(cellsOf(shown));
    const rows = parse(csv.text, { columns: true });
    const lifetimes = rows.filter(({ metric, baseline }) => metric === "lifeDays.firstDead" && baseline === "");
    expect(lifetimes.map(({ name }) => name)).toEqual(expect.arrayContaining(saved.table[0].slice(1)));
    expect(oneLine(rows.find(({ metric }) => metric === "conclusion").note)).toBe(
      oneLine(await page.textContent(".headline")),
    );
    for (const text of await page.locator(".log-subject, .headline").allTextContents())
      expect(oneLine(saved.text)).toContain(oneLine(text));

    const remains = () =>
      page.locator(".log-advice, .log-course:visible, .log-subject:visible, .live-place button").count();
    await page.fill("[name=alarm]", ">20.9");
    expect(await remains()).toBe(0);
    await page.getByRole("button", { name: "Recommend a protocol" }).click();
    await expect.poll(subject, LONG_WAIT).toContain(">20.9");
    await page.click(".log-reading summary");
    await page.fill("[name=value]", "right");
    await page.press("[name=value]", "Tab");
    expect(await remains()).toBe(0);
    await page.locator(".log-gist", { hasText: /right.*>20\.9.*left/ }).waitFor();
    expect([await page.inputValue("[name=alarm]"), await page.inputValue("[name=nodes]")]).toEqual(["", "1"]);
  });

  it("has the typed fields again after a reload, for the same log only", async () => {
    const alarmFor = async (lines: readonly string[]) => {
      await page.reload();
      writeFileSync(log, lines.join("\n"));
      await page.setInputFiles("#log-file", log);
      return page.inputValue("[name=alarm]");
    };
    await alarmFor(LINES);
    await page.selectOption("[name=ask-value]", "left");
    await page.click(".log-questions button");
    await page.fill("[name=alarm]", "<19");
    expect([await alarmFor(LINES), await alarmFor(LINES.slice(0, 30))]).toEqual(["<19", ""]);
    for (const [column, alarm] of [
      ["left", "<19"],
      ["right", ""],
    ]) {
      await alarmFor(LINES);
      await page.selectOption("[name=ask-value]", column);
      await page.click(".log-questions button");
      await page.locator(".log-form").waitFor();
      expect(await page.inputValue("[name=alarm]")).toBe(alarm);
    }
  });
});
