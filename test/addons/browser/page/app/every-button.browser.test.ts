/**
 * Presses every button on the pages of the README's four uses, and on each example of the standalone page. None may give an error, and the
 * saved files must repeat the page's figures. Most scenarios are shortened, since nothing here depends on their length.
 */
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { parseDocument } from "yaml";
import { called, calledIn } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { chromiumPath, launch, openPage, overflowOf } from "../../../../reports/page/browser.ts";
import { sweepHere } from "../../../../support/threads-here.ts";
import { wordsOf } from "../offered-command.ts";
import { expectRepeatedFigures, LONG_WAIT, save, whatIfFinished } from "./saved-files.ts";

sweepHere();

const README = readFileSync("README.md", "utf8").split("## Four uses")[1];
const COMMANDS = README.match(/^npx resonance (?:run|sweep) .* --out \S+$/gm)!;
const [DESKTOP, PHONE] = [1280, 390];
const ERRORS = ".problems li, .log-trouble:not(:empty), .ask-trouble:not(:empty)";
/** A button that starts the run of a missed alarm. */
const SCENE = /^(Watch an alarm|See how|See what)/;
const SAVING = /^(Save|SVG|PNG|CSV)/;

const { folder, write, remove } = temporaryFolder();
let browser: Browser;

async function open(file: string, width: number) {
  const opened = await openPage(browser, file, "", { viewport: { width, height: 800 }, reducedMotion: "reduce" });
  const { page, complaints } = opened;
  onTestFinished(() => page.close());
  page.setDefaultTimeout(LONG_WAIT.timeout);
  // An error counts even if the next button removes it.
  await page.evaluate(`new MutationObserver(() => {
    for (const error of document.querySelectorAll(${JSON.stringify(ERRORS)})) console.error(error.textContent);
  }).observe(document.body, { childList: true, subtree: true });
  navigator.clipboard.writeText = async (text) => { globalThis.copied = text; };
  undefined`);
  return { page, complaints };
}

/** Unfolds the page, and presses its first usable button that is not yet pressed, before it is redrawn. One that saves is only marked. */
const PRESS_NEXT = `(pressed, later) => {
  for (const fold of document.querySelectorAll("details")) fold.open = true;
  document.querySelector("[data-next]")?.removeAttribute("data-next");
  for (const button of document.querySelectorAll("button:enabled:not([data-example], #write-scenario)")) {
    const name = button.dataset.firstName ??= button.ariaLabel ?? button.textContent;
    const place = button.closest("figure, [data-arm], .command, .live-head");
    const key = name + " " + (place === null || place.closest("#live") ? "" : [...document.querySelectorAll("figure, [data-arm], .command")].filter((one) => !one.closest("#live")).indexOf(place));
    if (!button.checkVisibility({ visibilityProperty: true }) || pressed.includes(key) || new RegExp(later).test(name)) continue;
    if (${SCENE}.test(name)) document.querySelector(".film-said")?.classList.add("is-old");
    if (${SAVING}.test(name)) button.dataset.next = "";
    else button.click();
    return { name, key };
  }
}`;

/**
 * Presses each button once, also those that others bring up, and checks what a test can see of its effect.
 * @param later the names of those to leave out
 */
async function pressAll(page: Page, pressed: string[], later: RegExp): Promise<void> {
  for (;;) {
    const next = await page.evaluate(`(${PRESS_NEXT})(${JSON.stringify(pressed)}, ${JSON.stringify(later.source)})`);
    if (next === undefined) return;
    const { name, key } = next;
    pressed.push(key);
    const button = page.locator("[data-next]");
    const chart = page.locator("figure:has([data-next]) :is(.chart, .plot)");
    if ((await chart.count()) > 0) {
      await chart.scrollIntoViewIfNeeded();
      await chart.locator("svg").waitFor();
    }
    if (SAVING.test(name))
      expect(statSync((await save(button, join(folder, "saved"))).path).size, name).toBeGreaterThan(50);
    if (SCENE.test(name)) await page.locator(`.film-said:not(.is-old):has-text("missed"), ${ERRORS}`).first().waitFor();
    if (name === "Watch the network") await page.locator(`.film-map, ${ERRORS}`).first().waitFor();
    if (name === "Simulate this text") await page.locator(".edit-go:enabled").waitFor();
    if (name === "Copy") await expect.poll(() => page.evaluate("globalThis.copied")).toContain("resonance ");
    expect(await page.locator(ERRORS).allTextContents(), name).toEqual([]);
  }
}

/** The buttons that end what a test looks at, and those whose runs it waits for separately. */
const ENDING = /^(Close|Undo|Recommend|Continue)/;
const NOTHING = /^$/;

/** @returns the names of the pressed buttons */
async function tryPage(page: Page, pressed: string[] = []): Promise<readonly string[]> {
  await pressAll(page, pressed, ENDING);
  await page.locator(".ask-setting input[type=range]:visible").first().press("Home");
  await whatIfFinished(page);
  await pressAll(page, pressed, new RegExp(`${ENDING.source}|^Simulate this`));
  await expectRepeatedFigures(page);
  expect(await overflowOf(page)).toBe(0);
  await pressAll(page, pressed, NOTHING);
  expect(await page.locator(".live-said").textContent()).toBe("");
  return pressed.map((key) => key.replace(/ \d*$/, ""));
}

const USUAL = [
  "Watch the network",
  "Edit the scenario",
  "Simulate this text",
  "Save the table as CSV",
  "Save a report",
  "Copy a link",
];

/** Replaces the scenario by a shorter one, through the editor. */
async function shorten(page: Page, settings: object): Promise<void> {
  await page.getByRole("button", { name: "Edit the scenario" }).click();
  const editor = page.locator(".editor textarea");
  const document = parseDocument(await editor.inputValue());
  for (const [path, value] of Object.entries(settings)) document.setIn(path.split("."), value);
  await editor.fill(`${document}`);
  await page.getByRole("button", { name: "Simulate this text" }).click();
  await page.locator(".edit-go:enabled").waitFor();
}

describe.skipIf(chromiumPath === undefined)("every button", { timeout: 900_000 }, () => {
  beforeAll(async () => {
    browser = await launch();
  });
  afterAll(async () => {
    await browser?.close();
    remove();
  });

  describe("of the README's pages", () => {
    const pages: string[] = [];
    beforeAll(async () => {
      // It keeps its length, and gets a threshold above some jumps, so that every layout misses an alarm.
      write("site.yaml", readFileSync("scenarios/threshold-by-topology.yaml", "utf8").replace("12 Hz]", "24 Hz]"));
      await calledIn(folder, "new", "scenario", "./warehouse");
      write(
        "warehouse.yaml",
        readFileSync(join(folder, "warehouse.yaml"), "utf8").replace(/^duration: .*/m, "duration: 20 min"),
      );
      for (const command of COMMANDS) {
        const words = wordsOf(command.replace(/ --seeds \d+/, "")).map((word) =>
          /^out\/|\.yaml$/.test(word) ? `./${word}` : word,
        );
        const { code, stderr } = await calledIn(folder, ...words, ...(words[0] === "sweep" ? ["--seeds", "2"] : []));
        expect(code, stderr).toBe(0);
        pages.push(join(folder, words.at(-1)!, "report.html"));
      }
      expect(pages).toHaveLength(4);
    }, 900_000);

    it.for([
      ["run a scenario", 0, PHONE],
      ["sweep", 1, DESKTOP],
      ["compare", 2, PHONE],
      ["reproduce a seed", 3, DESKTOP],
    ])("works in the use “%s”", async ([name, use, width]) => {
      const { page, complaints } = await open(pages[use], width);
      const pressed = await tryPage(page);
      expect(pressed).toEqual(
        expect.arrayContaining([
          ...USUAL,
          expect.stringContaining("PNG"),
          expect.stringMatching(/^Save what-if.*\.yaml$/),
        ]),
      );
      if (name === "sweep") expect(pressed.filter((label) => SCENE.test(label)).length).toBeGreaterThanOrEqual(4);
      expect(complaints).toEqual([]);
    });
  });

  describe("of the standalone page", () => {
    const file = join(folder, "page.html");
    const EXAMPLES = [
      ["factory-hall.yaml", DESKTOP, { duration: "10 min", "nodes.count": 6 }],
      ["town-mesh.yaml", PHONE, { duration: "30 min", warmup: "10 min" }],
      ["machine-temperature-sample.csv", PHONE, { duration: "12 h" }],
      ["pump-vibration-sample.csv", DESKTOP, { duration: "20 min" }],
    ] as const;
    beforeAll(async () => {
      expect(await called("page", file)).toMatchObject({ code: 0 });
      expect(readFileSync(file, "utf8").match(/<button[^>]* data-example=/g)).toHaveLength(EXAMPLES.length);
    }, 900_000);

    it.for(EXAMPLES)("works in the example %s", async ([name, width, shorter]) => {
      const { page, complaints } = await open(file, width);
      await page.click(`[data-name="${name}"]`);
      const pressed: string[] = [];
      if (name.endsWith(".csv")) {
        await page.getByRole("button", { name: "Recommend a protocol" }).click();
        await page.locator(".log-advice").waitFor();
        await page.getByRole("button", { name: "Stop with" }).click();
        await page.locator(".log-course:not([data-state=running])").waitFor();
        // The advice's own buttons come first, since they bring back its long scenario.
        await pressAll(page, pressed, new RegExp(`^(?!${SCENE.source}|Save (the table|a report|${name}))`));
        await page.evaluate(
          `for (const close of document.querySelectorAll(".live-head [aria-label^=Close]")) close.click()`,
        );
      }
      await shorten(page, shorter);
      const ending = name.endsWith(".csv")
        ? ["Recommend a protocol ", "Stop with the best result so far ", "Continue until conclusive "]
        : [];
      expect(await tryPage(page, [...pressed, ...ending])).toEqual(expect.arrayContaining(USUAL));
      expect(complaints).toEqual([]);
    });
  });
});
