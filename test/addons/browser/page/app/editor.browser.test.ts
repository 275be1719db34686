/** The editor of the standalone page and of a report: where it starts, what it keeps, and how it mends a refused scenario. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { parse } from "yaml";
import { encodeShareLink } from "../../../../../src/addons/browser/page/ask/share-link.ts";
import { called } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { chromiumPath, launch, openPage, overflowOf } from "../../../../reports/page/browser.ts";
import { sweepHere } from "../../../../support/threads-here.ts";
import { expectRepeatedFigures, LONG_WAIT } from "./saved-files.ts";

sweepHere();

const SITE = `title: My cellar # a comment that is long enough to be wrapped on a phone, more than once
duration: 10 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: episodes, every: 20 s, episode: { every: 3 min, lasts: 1 min, magnitude: [15, 30] } }
audience: { alarm: { outside: [40, 60] } }
protocols: { deadband: { delta: 40 } }
`;
const LOG = `time,value\n${Array.from({ length: 30 }, (_, i) => `2024-03-04 00:${10 + i}:00,${20 + (i % 7)}`).join("\n")}\n`;

describe.skipIf(chromiumPath === undefined)("the editor", { timeout: 600_000 }, () => {
  const { folder, write, remove } = temporaryFolder();
  let browser: Browser;
  beforeAll(async () => {
    expect(await called("page", join(folder, "page.html"))).toMatchObject({ code: 0 });
    browser = await launch();
  }, 600_000);
  afterAll(async () => {
    await browser?.close();
    remove();
  });

  async function open(file = "page.html") {
    const { page, complaints } = await openPage(browser, join(folder, file), "", { reducedMotion: "reduce" });
    page.setDefaultTimeout(LONG_WAIT.timeout);
    onTestFinished(async () => {
      await page.close();
      expect(complaints).toEqual([]);
    });
    return { page, editor: page.locator(".editor textarea") };
  }
  const press = (page: Page, name: string) => page.getByRole("button", { name }).first().click();
  const expectText = (page: Page, text: unknown) =>
    expect.poll(() => page.locator(".editor textarea:visible").inputValue(), LONG_WAIT).toEqual(text);

  it("starts from the file of `new scenario`, takes an input file, and heads the page with its title", async () => {
    await called("new", "scenario", join(folder, "new"));
    const starter = readFileSync(join(folder, "new.yaml"), "utf8");
    const { page, editor } = await open();
    await press(page, "Write a scenario");
    await expectText(page, starter.slice(starter.indexOf("title:")));
    await page.getByRole("heading", { name: parse(starter).title }).waitFor();

    await editor.fill(
      SITE.replace(/^sensor.*/m, "sensor: { kind: csv, file: data/log.csv, timestamp: time, value: value }"),
    );
    await press(page, "Simulate this text");
    await page.getByText("needs log.csv").waitFor();
    // The text can still be changed and tried while a file is awaited.
    await editor.fill((await editor.inputValue()).replace("log.csv", "other.csv"));
    await press(page, "Simulate this text");
    await page.getByText("needs other.csv").waitFor();
    await page.setInputFiles(".log-shown input[type=file]", write("log.csv", LOG));
    await page.getByRole("heading", { name: "My cellar" }).waitFor();
    await page.getByRole("slider", { name: "number of sensors" }).press("End");
    const saved = await expectRepeatedFigures(page);
    expect(parse(saved).nodes.count).toBeGreaterThan(2);
    await expectText(page, saved);
  });

  it("numbers wrapped lines, and links a syntax error to its line", async () => {
    const { page, editor } = await open();
    await page.setInputFiles("#log-file", write("broken.yaml", SITE.replace("lpl }", "lpl")));
    await press(page, "broken.yaml, line");
    const selected = await editor.evaluate(({ value, selectionStart, selectionEnd }) =>
      value.slice(selectionStart, selectionEnd),
    );
    expect(selected).toMatch(/^radio:/);
    // The numbers belong to a copy of the text, which must be as high as the field's own.
    const [own, copy, first, second] = await editor.evaluate((field) => {
      const lines = field.previousElementSibling;
      return [field.scrollHeight, lines.clientHeight, ...[...lines.children].map((line) => line.clientHeight)];
    });
    expect([own, first > second, await overflowOf(page)]).toEqual([copy, true, 0]);
  });

  it("applies each question's answer by a click, but not over later edits", async () => {
    const { page, editor } = await open();
    const asking = SITE.replace(", listening: lpl", "").replace(/^channel.*\n/m, "");
    await page.setInputFiles("#log-file", write("asking.yaml", asking));
    const use = (word: string) =>
      page.locator(".problem-answer", { hasText: word }).getByRole("button", { name: "Use this answer" }).first();
    await use("office").click();
    await expectText(page, expect.stringContaining("office"));
    await page.locator(".problem-answer button:enabled").first().waitFor();
    await editor.press("Enter");
    expect(await use("lpl").isDisabled()).toBe(true);
    await press(page, "Simulate this text");
    await use("lpl").click();
    await page.locator(".ask-figures").waitFor();
    expect(await editor.inputValue()).toContain("# a comment");
    expect(parse(await editor.inputValue())).toMatchObject({
      channel: { environment: "office" },
      protocols: parse(SITE).protocols,
    });
  });

  it("keeps typed text through another example and a reload, until it is discarded", async () => {
    const { page, editor } = await open();
    await press(page, "Write a scenario");
    await expectText(page, expect.stringContaining("title"));
    await editor.fill("title: [unfinished");
    await press(page, "The temperature of a machine");
    await page.locator(".log-form").waitFor();
    // The log cannot return, and the older text must not take its place.
    await page.reload();
    await page.locator(".live-said", { hasText: /open \S+\.csv again/ }).waitFor();
    expect(await editor.count()).toBe(0);
    await press(page, "Write a scenario");
    await expectText(page, "title: [unfinished");
    await page.reload();
    await expectText(page, "title: [unfinished");
    await press(page, "Discard the edits");
    await expectText(page, expect.stringContaining("compare:"));
  });

  it("discards only what was typed since the last simulation, also after a reload, and undoes that", async () => {
    const { page, editor } = await open();
    await press(page, "Write a scenario");
    await expectText(page, expect.stringContaining("title"));
    const starter = await editor.inputValue();
    await editor.fill(SITE);
    await press(page, "Simulate this text");
    await page.getByRole("slider", { name: "number of sensors" }).press("End");
    await expectText(page, expect.not.stringContaining("count: 2,"));
    const simulated = await editor.inputValue();
    for (const undo of [() => press(page, "Restore the edits"), () => page.keyboard.press("Control+z")]) {
      await editor.fill(`${simulated}xy`);
      await press(page, "Discard the edits");
      await expectText(page, simulated);
      await undo();
      await expectText(page, `${simulated}xy`);
      await press(page, "Discard the edits");
      await page.reload();
      await expectText(page, simulated);
    }
    await press(page, "Show the original text");
    await expectText(page, starter);
    await press(page, "Discard the edits");
    await expectText(page, simulated);
  });

  it("joins typed text with a control's change, and names a change that the text replaces", async () => {
    const { page, editor } = await open();
    await page.setInputFiles("#log-file", write("moved.yaml", SITE));
    await press(page, "Edit the scenario");
    await expectText(page, SITE);
    const simulateWith = async (typed: string, key: string) => {
      await editor.fill(typed);
      await page.getByRole("slider", { name: "number of sensors" }).press(key);
      await press(page, "Simulate this text");
      await page.locator(".edit-merged", { hasText: "nodes.count" }).waitFor();
      await page.getByRole("button", { name: "Discard the edits" }).waitFor({ state: "hidden" });
      return parse(await editor.inputValue());
    };
    const joined = await simulateWith(SITE.replace("10 min", "11 min"), "ArrowRight");
    expect([joined.duration, joined.nodes.count > 2]).toEqual(["11 min", true]);
    expect((await simulateWith(SITE.replace("count: 2", "count: 7"), "Home")).nodes.count).toBe(7);
  });

  /** Opens the editor and the controls on SITE. */
  async function openSite() {
    const { page, editor } = await open();
    await press(page, "Write a scenario");
    await expectText(page, expect.stringContaining("title"));
    await editor.fill(SITE);
    await press(page, "Simulate this text");
    const slider = page.getByRole("slider", { name: "number of sensors" });
    await slider.waitFor();
    return { page, editor, slider };
  }
  const readSettings = async (page: Page) => parse(await page.locator(".editor textarea:visible").inputValue());

  it("keeps the controls' changes while “What if?” is closed", async () => {
    const { page } = await open();
    await page.setInputFiles("#log-file", write("closed.yaml", SITE));
    const slider = page.getByRole("slider", { name: "number of sensors" });
    await slider.press("ArrowRight");
    const step = await slider.inputValue();
    await press(page, "Close “What if?”");
    await press(page, "Close “The network at work”");
    await press(page, "Edit the scenario");
    await expectText(page, expect.stringMatching(/count: (?!2,)/));
    await press(page, "Ask “what if?”");
    expect(await slider.inputValue()).toBe(step);
    await press(page, "Undo all changes");
    await expectText(page, SITE);
  });

  it.for(["", "["])("keeps a control's change and a text that ends in %j through a reload", async (end) => {
    const { page, editor, slider } = await openSite();
    const typed = SITE.replace("10 min", "11 min");
    await editor.fill(typed + end);
    await slider.press("ArrowRight");
    await page.waitForFunction(() => Object.values(sessionStorage).join().includes("nodes.count="));
    await page.reload();
    await expectText(page, expect.stringContaining("11 min"));
    if (end !== "") {
      await editor.fill(typed);
      await press(page, "Simulate this text");
    }
    await expect.poll(async () => (await readSettings(page)).nodes.count, LONG_WAIT).toBeGreaterThan(2);
    expect((await readSettings(page)).duration).toBe("11 min");
  });

  it("can restore every discarded text, after further typing, a reload and the original text", async () => {
    const { page, editor } = await openSite();
    const [first, second, third] = ["# 1", "# 2", "# 3"].map((comment) => SITE + comment);
    for (const text of [first, second]) {
      await editor.fill(text);
      await press(page, "Discard the edits");
    }
    await page.reload();
    await press(page, "Show the original text");
    await expectText(page, expect.not.stringContaining("My cellar"));
    await press(page, "Restore the edits");
    await expectText(page, second);
    await editor.fill(third);
    for (const text of [first, third]) {
      await press(page, "Restore the edits");
      await expectText(page, text);
    }
  });

  it("shows a link's title and file name, and keeps them for the edited text", async () => {
    const { page, editor } = await open();
    const link = await encodeShareLink({ name: "cellar.yaml", scenario: SITE }, async () => undefined);
    await page.evaluate((hash) => location.assign(hash), link);
    await press(page, "Simulate it");
    await page.getByRole("heading", { name: "My cellar" }).waitFor();
    await page.getByRole("button", { name: "Save cellar.yaml" }).waitFor();
    await page.getByRole("slider", { name: "number of sensors" }).press("ArrowRight");
    await page.getByRole("button", { name: "Save cellar-changed.yaml" }).waitFor();
    await press(page, "Edit the scenario");
    await expectText(page, expect.stringContaining("My cellar"));
    await editor.fill(SITE.replace("My cellar", "My attic"));
    await press(page, "Simulate this text");
    await page.getByRole("heading", { name: "My attic" }).waitFor();
    await page.getByRole("button", { name: "Save cellar.yaml" }).waitFor();
  });

  it("moves the focus to the results, unless the user went on typing", async () => {
    const { page, editor } = await openSite();
    const focused = () => page.evaluate(() => document.activeElement.tagName);
    expect(await focused()).toBe("H3");
    await editor.fill(SITE.replace("count: 2", "count: 3"));
    await page.locator(".edit-go").evaluate((button) => {
      button.focus();
      button.click();
      document.querySelector(".editor textarea").focus();
    });
    await page.locator(".ask-status", { hasText: /^3 / }).waitFor();
    expect(await focused()).toBe("TEXTAREA");
  });

  it("keeps typed text on a report through closing, a missed alarm, a control, its own simulation and a reload", async () => {
    expect(await called("run", write("site.yaml", SITE), "--out", join(folder, "run"))).toMatchObject({ code: 0 });
    const { page, editor } = await open("run/report.html");
    await press(page, "Edit the scenario");
    await expectText(page, expect.stringContaining("My cellar"));
    const typed = SITE.replace("count: 2", "count: 3");
    await editor.fill(typed);
    await press(page, "Close “The scenario”");
    await page.locator("[data-column=missed] button").dispatchEvent("click");
    await page.getByRole("slider", { name: "number of sensors" }).press("End");
    await press(page, "Close “What if?”");
    await press(page, "Edit the scenario");
    await expectText(page, typed);
    await press(page, "Simulate this text");
    await page.locator(".ask-status", { hasText: /^3 / }).waitFor();
    expect(await page.getByRole("button", { name: "Discard the edits" }).count()).toBe(0);
    await page.reload();
    await expectText(page, typed);
  });
});
