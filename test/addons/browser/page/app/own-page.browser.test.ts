/**
 * The standalone page that `resonance page` writes, in Chromium: the user drops in a log, a mesh or a scenario, and it is simulated there.
 * `complaints` collects the browser's errors. In selectors, "film" is the animation, "ask" the what-if panel and "said" a status line.
 */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parquetWriteBuffer } from "hyparquet-writer";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { encodeShareLink } from "../../../../../src/addons/browser/page/ask/share-link.ts";
import { called } from "../../../../cli/call.ts";
import { type Temporary, temporaryFolder } from "../../../../cli/temporary.ts";
import { chromiumPath, launch, type OpenedPage, openPage, overflowOf } from "../../../../reports/page/browser.ts";
import { logOf, wave } from "../../../../support/reading-logs.ts";
import { sweepHere } from "../../../../support/threads-here.ts";
import { archive, gzip } from "../../../importers/packed/support.ts";

sweepHere();

const SIZE_MAX = 2_000_000;
/** The engine starts first, perhaps on a busy machine. */
const LONG_WAIT = { timeout: 30_000 };
/** Two hours with two alarms. Both are smaller steps than the initial warm-up, so a deadband of that size misses them. */
const LOG = `time,<b>value</b>\n${Array.from({ length: 120 }, (_, i) => {
  const time = new Date(Date.UTC(2024, 2, 4) + i * 60_000).toISOString();
  return `${time},${i < 3 ? 15 : i % 50 > 45 ? 21 : 20 + (i % 5) / 10}`;
}).join("\n")}\n`;
const SCENARIO = `title: Three nodes
duration: 10 min
nodes: { count: 3 }
topology: { kind: line }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration }
protocols: { send-all: , deadband: { delta: 2 Hz } }
`;
const WITH_LOG = SCENARIO.replace(
  "kind: vibration",
  "kind: csv, file: data/log.csv, timestamp: time, value: <b>value</b>",
).replace(" Hz", "");

/** A chain: Gateway, Hall, Attic, Roof. */
const LINKS =
  "node,neighbour,snr\nGateway,Hall,7\nHall,Gateway,7\nHall,Attic,6\nAttic,Hall,6\nAttic,Roof,5\nRoof,Attic,5\n";
/** Links without a quality. */
const UNRATED = JSON.stringify({
  type: "NetworkGraph",
  nodes: ["Gateway", "Hall", "Attic"].map((id) => ({ id })),
  links: [
    { source: "Gateway", target: "Hall" },
    { source: "Hall", target: "Attic" },
  ],
});
const PLACES =
  "name,latitude,longitude\nGateway,50.001,10.001\nHall,50.002,10.001\nAttic,50.003,10.002\nRoof,50.004,10.003\n";

/** Drags and drops files onto the window. */
function dropFiles(page: Page, files: { readonly [name: string]: string }): Promise<void> {
  return page.evaluate(`{
    const files = new DataTransfer();
    for (const [name, text] of Object.entries(${JSON.stringify(files)})) files.items.add(new File([text], name));
    dispatchEvent(new DragEvent("drop", { dataTransfer: files }));
  }`);
}

describe.skipIf(chromiumPath === undefined)("the page without a study", () => {
  let temporary: Temporary;
  let browser: Browser;
  let file: string;
  /** All tests share one page; each new input replaces the previous one. */
  let opened: OpenedPage;

  beforeAll(async () => {
    temporary = temporaryFolder();
    file = join(temporary.folder, "page.html");
    expect(await called("page", file)).toMatchObject({ code: 0 });
    browser = await launch();
    opened = await openPage(browser, file);
  });
  afterAll(async () => {
    await browser?.close();
    temporary.remove();
  });

  it("is under 2 MB, and overwrites only an earlier copy of itself", async () => {
    expect(statSync(file).size).toBeLessThan(SIZE_MAX);
    expect((await called("page", file)).code).toBe(0);
    const own = temporary.write("own.html", "mine");
    expect(await called("page", own)).toMatchObject({ code: 2, stderr: expect.stringContaining("own.html") });
    expect(readFileSync(own, "utf8")).toBe("mine");
  });

  it("inspects a log, gives the CLI's advice after a stop and resume, and links to a missed alarm", async () => {
    const { page, complaints } = opened;
    const log = join(temporary.folder, "<i>.csv");
    writeFileSync(log, LOG);
    await page.setInputFiles("#log-file", log);
    const summary = page.locator(".log-shown pre");
    await expect.poll(() => summary.textContent(), LONG_WAIT).toBe((await called("inspect", log)).stdout.trimEnd());
    await page.fill("[name=alarm]", ">20.8");
    await page.fill("[name=nodes]", "2");
    await page.click(".log-go");
    await expect.poll(() => page.textContent(".headline"), LONG_WAIT).toMatch(/^Still comparing/);
    await page.click("text=Stop with");
    await page.waitForSelector(".log-course[data-state=ended]", LONG_WAIT);
    expect(await page.textContent(".log-course")).toContain("You stopped");
    expect(await page.textContent(".headline")).toMatch(/^Interim answer: /);
    await page.click("text=Continue until");
    await page.waitForSelector(".log-course:has-text('further seeds')", LONG_WAIT);
    await page.waitForSelector(".log-course[data-state=final]", LONG_WAIT);
    const args = ["advise", log, "--alarm", ">20.8", "--nodes", "2", "--out", join(temporary.folder, "a")];
    const { stdout } = await called(...args);
    const oneLine = (text: string | null) => text!.replace(/\s+/g, " ");
    expect(oneLine(stdout)).toContain(oneLine(await page.textContent(".headline")));
    await page.click(".verdict button");
    const map = page.locator(".film-map").first();
    await map.waitFor(LONG_WAIT);
    expect((await map.boundingBox())!.y).toBeLessThan(page.viewportSize()!.height / 2);
    await expect.poll(() => page.textContent(".film-said"), LONG_WAIT).toContain("missed");
    await page.waitForSelector(".ask input", LONG_WAIT);
    expect(await overflowOf(page)).toBe(0);
    await page.click("[aria-label='Close “What if?”']");
    await page.click("[aria-label='Close “The network at work”']");
    expect(await page.locator(".ask, .film").count()).toBe(0);
    expect(complaints).toEqual([]);
  });

  it("uses the first of several logs, names it, and does not mistake it for an example of the same name", async () => {
    const { page } = opened;
    const name = await page.getAttribute("[data-known*=alarm]", "data-name");
    await dropFiles(page, { [name!]: LOG, "two.csv": LOG });
    await expect.poll(() => page.textContent(".live-said"), LONG_WAIT).toContain(`using ${name}`);
    await page.waitForSelector(".log-form", LONG_WAIT);
    expect(await page.textContent(".log-shown h2")).toBe(name);
    expect(await page.inputValue("[name=alarm]")).toBe("");
  });

  it("shows an error and no form for an invalid log", async () => {
    const { page } = opened;
    await page.setInputFiles("#log-file", temporary.write("none.csv", "a,b\nx,y\n"));
    await expect.poll(() => page.textContent(".log-trouble"), LONG_WAIT).toContain("none.csv");
    expect(await page.locator(".log-go").isVisible()).toBe(false);
    expect(await page.locator(".log-shown pre").isVisible()).toBe(false);
  });

  it("asks which column holds the readings, and offers all of them", async () => {
    const { page } = opened;
    const rows = Array.from({ length: 9 }, (_, k) => `2026-03-01 10:0${k},${20 + k / 10},${22 + k / 10}`);
    await page.setInputFiles("#log-file", temporary.write("rooms.csv", ["time,Office,Workshop", ...rows].join("\n")));
    await page.selectOption("[name=ask-value]", "all");
    await page.click(".log-questions button");
    await expect.poll(() => page.textContent(".log-gist"), LONG_WAIT).toContain("18 readings");
    expect(await page.locator(".log-questions").count()).toBe(0);
  });

  it("asks for a journal's texts, nodes and alarms at once", async () => {
    const { page } = opened;
    const rows = Array.from(
      { length: 24 },
      (_, k) => `2026-03-01 10:${10 + k},n${k % 2},<b>cause ${k % 3}</b>,${k % 8 ? "ok" : "severe"}`,
    );
    await page.setInputFiles(
      "#log-file",
      temporary.write("journal.csv", ["time,unit,cause,grade", ...rows].join("\n")),
    );
    await page.selectOption("[name=ask-value]", "cause");
    expect(await page.locator("[name=ask-node] option[value=cause]").isDisabled()).toBe(true);
    await page.selectOption("[name=ask-node]", "unit");
    await page.selectOption("[name=ask-event]", "grade");
    await page.check(".log-questions input[value=severe]");
    expect([await page.locator(".log-questions b").count(), await overflowOf(page)]).toEqual([0, 0]);
    await page.click(".log-questions button");
    await expect.poll(() => page.textContent(".log-gist"), LONG_WAIT).toContain("24 messages of 2 sensors");
    expect(await page.inputValue("[name=event]")).toBe("grade=severe");
  });

  it("asks whether far readings are faults or events", async () => {
    const { page } = opened;
    await page.setInputFiles("#log-file", temporary.write("glitch.csv", logOf(wave(50, 48).with(9, 3316))));
    await page.selectOption("[name=ask-far-readings]", "faults");
    await page.click(".log-questions button");
    await expect.poll(() => page.textContent(".log-gist"), LONG_WAIT).toContain("49 readings");
    expect(await page.inputValue("[name=far-readings]")).toBe("faults");
  });

  it("asks about far readings in the same form, once a column that has them is chosen", async () => {
    const { page } = opened;
    const rows = wave(60, 48).map((value, i) => `${value},${i === 9 ? 3316 : value}`);
    await page.setInputFiles("#log-file", temporary.write("two-glitch.csv", logOf(rows, "timestamp,a,b")));
    const far = page.locator("[name=ask-far-readings]:visible");
    await page.selectOption("[name=ask-value]", "a");
    expect(await far.count()).toBe(0);
    await page.selectOption("[name=ask-value]", "b");
    await far.selectOption("faults");
    await page.click(".log-questions button");
    await expect.poll(() => page.textContent(".log-gist"), LONG_WAIT).toContain("59 readings");
  });

  it("analyses and animates a mesh from a link file and a position file", async () => {
    const { page, complaints } = opened;
    await dropFiles(page, { "where.csv": PLACES, "heard.csv": LINKS });
    const answers = page.locator(".log-shown dl");
    await expect.poll(() => answers.textContent(), LONG_WAIT).toMatch(/Hall, 2 nodes [^.]* Gateway \(/);
    expect(await page.textContent(".log-shown h2")).toBe("heard.csv and where.csv");
    expect(await page.locator(".log-shown input[type=file]").isVisible()).toBe(false);
    await page.waitForSelector(".film-map", LONG_WAIT);
    await page.selectOption("[name=gateway]", "Hall");
    await expect.poll(() => answers.textContent(), LONG_WAIT).toMatch(/Attic, 1 node [^.]* Hall \(/);
    expect(await overflowOf(page)).toBe(0);
    expect(complaints).toEqual([]);
  });

  it("requests positions for a mesh that cannot be simulated without them", async () => {
    const { page } = opened;
    await page.setInputFiles("#log-file", temporary.write("unrated.json", UNRATED));
    await expect.poll(() => page.textContent(".log-trouble"), LONG_WAIT).toContain("Nothing was simulated");
    expect(await page.locator(".film-map").count()).toBe(0);
    await page.setInputFiles(".log-shown input[type=file]", temporary.write("where.csv", PLACES));
    await expect.poll(() => page.textContent(".log-shown h2"), LONG_WAIT).toBe("unrated.json and where.csv");
  });

  it("reads compressed and Parquet files, offers a choice among an archive's tables, and rejects a truncated file", async () => {
    const { page, complaints } = opened;
    const chooseFile = (name: string, bytes: Uint8Array) =>
      page.setInputFiles("#log-file", { name, mimeType: "", buffer: Buffer.from(bytes) });
    await chooseFile(
      "logs.zip",
      archive({ "attic.csv": LOG, "cellar.csv.gz": gzip(Buffer.from(LOG.replaceAll(",15", ",20"))) }),
    );
    await page.click("text=cellar.csv.gz");
    await expect.poll(() => page.textContent(".log-gist"), LONG_WAIT).toContain("120 readings");
    expect(await page.textContent(".log-gist")).toContain("from 20 to 21");
    expect(await page.textContent(".log-shown h2")).toBe("logs.zip#cellar.csv.gz");
    const values = Array.from({ length: 50 }, (_, i) => 20 + (i % 5));
    const time = values.map((_, i) => new Date(Date.UTC(2024, 2, 4) + i * 60_000));
    const columnData = [
      { name: "time", data: time },
      { name: "value", data: values, type: "DOUBLE" as const },
    ];
    await chooseFile("log.parquet", new Uint8Array(parquetWriteBuffer({ columnData })));
    await expect.poll(() => page.textContent(".log-gist"), LONG_WAIT).toContain("50 readings");
    await chooseFile("cut.gz", gzip(Buffer.from(LOG)).subarray(0, 200));
    await expect.poll(() => page.textContent(".log-trouble"), LONG_WAIT).toMatch(/cut\.gz .*truncated/);
    expect(complaints).toEqual([]);
  });

  it("shows a scenario once it has the files that it names", async () => {
    const { page } = opened;
    await dropFiles(page, { "log.yaml": WITH_LOG });
    await expect.poll(() => page.textContent(".log-shown"), LONG_WAIT).toContain("needs log.csv");
    await dropFiles(page, { "renamed.csv": LOG });
    await page.waitForSelector(".film-map", LONG_WAIT);
    await dropFiles(page, { "log.yaml": WITH_LOG, "log.csv": LOG });
    await page.waitForSelector(".film-map", { ...LONG_WAIT, state: "detached" });
    await page.waitForSelector(".film-map", LONG_WAIT);
  });

  it("opens every example, with the files that it names", async () => {
    const { page, complaints } = opened;
    const examples = await page.locator("[data-example]").all();
    expect(examples.length).toBeGreaterThan(2);
    // Logs come last, because opening one stops the scenarios' simulations.
    for (const example of examples.toReversed()) {
      await example.click();
      const name = (await example.getAttribute("data-name"))!;
      const isScenario = name.endsWith(".yaml");
      const title = isScenario
        ? parse(readFileSync(join("scenarios", name), "utf8")).title
        : await example.textContent();
      await page.locator(".log-shown h2", { hasText: title }).waitFor(LONG_WAIT);
      await page.waitForSelector(isScenario ? ".film-map" : ".log-form", LONG_WAIT);
      expect(await page.textContent(".log-shown")).not.toContain("does not include");
    }
    expect(await page.inputValue("[name=alarm]")).not.toBe("");
    expect(complaints).toEqual([]);
  });

  it("previews a scenario from a share link, simulates it on request, and clears the link for a new file", async () => {
    await opened.page.close(); // frees its workers
    const { page } = await openPage(browser, file, "#ask=nonsense");
    await expect.poll(() => page.textContent(".live-place"), LONG_WAIT).toContain("damaged");
    await page.evaluate(
      `location.hash = ${JSON.stringify(await encodeShareLink({ scenario: SCENARIO }, async () => undefined))}`,
    );
    await page.waitForSelector("text=Nothing has been simulated yet", LONG_WAIT);
    expect(await page.textContent(".live-place")).not.toContain("damaged");
    await page.click("text=Simulate it");
    await page.waitForSelector(".ask input", LONG_WAIT);
    expect(await page.locator("text=Watch the network").count()).toBe(1);
    expect(await page.evaluate("location.hash")).toMatch(/^#ask=/);
    await dropFiles(page, { "another.csv": LOG });
    await page.waitForSelector(".log-form", LONG_WAIT);
    expect(await page.evaluate("location.hash")).toBe("");
  });
});
