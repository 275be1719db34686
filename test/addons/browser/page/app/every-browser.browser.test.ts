/** Workers, saved files and links, in Chromium and in Firefox: on a sweep's page, and on the standalone page. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parse } from "csv-parse/sync";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { called } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { chromiumPath, openChromium, type Tab } from "../../../../reports/page/browser.ts";
import { sweepHere } from "../../../../support/threads-here.ts";
import { firefoxPath, openFirefox } from "../engine/firefox.ts";

sweepHere();

/** The deadband misses some alarms, but none on the first seed. */
const SITE = `seed: g
duration: 20 min
warmup: 2 min
nodes: { count: 3, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: episodes, every: 20 s, episode: { every: 20 min, lasts: 1 min, magnitude: [15, 30] } }
audience: { alarm: { outside: [40, 60] } }
protocols: { send-all: {}, deadband: { delta: 18 } }
`;
const SEEDS = "4";
/** Simulations start several workers, perhaps on a busy machine. */
const WAIT = { timeout: 100_000, interval: 200 };

const { folder, write, remove } = temporaryFolder();
const urlOf = (...path: string[]) => pathToFileURL(join(folder, ...path)).href;
const sweep = async (out: string, ...flags: string[]) => {
  const { code, stdout, stderr } = await called(
    "sweep",
    write("site.yaml", SITE),
    "--seeds",
    SEEDS,
    "--out",
    join(folder, out),
    "--json",
    ...flags,
  );
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
};

let grid: Awaited<ReturnType<typeof sweep>>;
beforeAll(async () => {
  await sweep("one");
  grid = await sweep("grid", "--set", "protocols.deadband.delta=2,6,18");
  expect(await called("page", join(folder, "page.html"))).toMatchObject({ code: 0 });
});
afterAll(remove);

for (const [name, path, start] of [
  ["Chromium", chromiumPath, openChromium],
  ["Firefox", firefoxPath, openFirefox],
] as const)
  describe.skipIf(path === undefined)(name, { timeout: 300_000 }, () => {
    let tab: Tab;
    beforeAll(async () => {
      tab = await start();
    });
    afterAll(() => tab?.close());

    const all = (selector: string) => `[...document.querySelectorAll(${JSON.stringify(selector)})]`;
    const textsOf = (selector: string) => tab.evaluate(`${all(selector)}.map((one) => one.textContent)`);
    const control = (text: string) =>
      `${all("button,summary")}.find((one) => one.textContent.startsWith(${JSON.stringify(text)}) && !one.disabled && !one.closest("[hidden]"))`;
    const until = (code: string) =>
      expect.poll(() => tab.evaluate(`Boolean(${code})`), { ...WAIT, message: code }).toBe(true);
    const press = async (text: string) => {
      await until(control(text));
      await tab.evaluate(`${control(text)}.click()`);
    };
    const enter = (selector: string, value: string) =>
      tab.evaluate(
        `(([one]) => { one.value = ${value}; for (const type of ["input", "change"]) one.dispatchEvent(new Event(type, { bubbles: true })); })(${all(selector)})`,
      );
    const SLIDER = 'input[aria-label="what is reported"]';
    const moveSlider = async () => {
      await until(`${all(SLIDER)}[0]`);
      await enter(SLIDER, "0");
    };
    const finished = () => until(`${all(".ask progress[hidden]")}[0] && ${all(".ask-figures td")}[0]`);
    const copyLink = async (): Promise<string> => {
      await tab.evaluate("void (navigator.clipboard.writeText = async (text) => { globalThis.copied = text; })");
      // The link is computed shortly after a change.
      await tab.evaluate("new Promise((resolve) => setTimeout(resolve, 1000))");
      await press("Copy a link");
      return await tab.evaluate("copied");
    };
    const upload = (file: string, text: string) =>
      tab.evaluate(`(() => {
        const { files, items } = new DataTransfer();
        items.add(new File([${JSON.stringify(text)}], ${JSON.stringify(file)}));
        Object.assign(document.getElementById("log-file"), { files }).dispatchEvent(new Event("change"));
      })()`);

    it("gives the command line's result in a worker", async () => {
      await tab.open(urlOf("one", "report.html"));
      const { stdout } = await called("run", join(folder, "site.yaml"), "--json");
      expect((await tab.evaluate(`resonance.run(${JSON.stringify(SITE)})`)).protocols).toEqual(
        JSON.parse(stdout).protocols,
      );
    });

    it("has the page's table as the baseline of a missed alarm on another seed", async () => {
      await tab.open(urlOf("one", "report.html"));
      const [scene] = JSON.parse((await textsOf("#live-scenes"))[0]);
      expect(scene.seed).not.toBe(JSON.parse((await textsOf("#live-data"))[0]).seed);
      await tab.evaluate(`${all('[data-column="missed"] button')}[0].click()`);
      await finished();
      const table = await tab.evaluate(
        `[...${all('[data-table="best"]')}[0].querySelectorAll("td[data-title]")].map((one) => one.textContent)`,
      );
      expect(table.length).toBeGreaterThan(10);
      expect(await textsOf(".ask-figures td[data-title]")).toEqual(table);
    });

    it("keeps the change of an open link for the page's own button", async () => {
      await tab.open(urlOf("one", "report.html"));
      await press("Ask “what if?”");
      await moveSlider();
      const headline = await textsOf(".ask-headline");
      await tab.open(await copyLink());
      await until(control("Simulate it"));
      await press("Ask “what if?”");
      await finished();
      expect(headline).not.toEqual(["Baseline"]);
      expect(await textsOf(".ask-headline")).toEqual(headline);
    });

    it("saves the explorer's figure with the name of its intervals, and its plotted values", async () => {
      await tab.open(urlOf("grid", "report.html"));
      const save = async (form: string) =>
        (await tab.download(`${all(`[data-view=lines] [value=${form}]`)}[0].click()`)).content.toString();
      for (const [title, metric, isWilson] of [
        ["PDR (%)", "deliveryRatio", true],
        ["error", "rmse", false],
      ] as const) {
        await enter("[name=explorer] [name=metric]", JSON.stringify(title));
        await until(`${all("[data-view=lines] svg")}[0]?.textContent.includes(${JSON.stringify(title)})`);
        const shown = await textsOf("[data-view=lines] svg text");
        const svg = await save("svg");
        expect(svg.match(/<text/g)).toHaveLength(shown.length);
        expect([svg.includes(title), svg.includes("Wilson")]).toEqual([true, isWilson]);

        const rows = parse(await save("csv"), { columns: true, bom: true });
        const rounded = (...values) => values.map((value) => Number(value).toPrecision(5)).join();
        const estimates = grid.comparison.groups[0].arms.map(
          ({
            estimates: {
              [metric]: { mean, interval },
            },
          }) => rounded(mean, interval.low, interval.high),
        );
        expect(rows.map(({ mean, low, high }) => rounded(mean, low, high)).sort()).toEqual(estimates.sort());
      }
    });

    it("saves a sweep's main figure", async () => {
      await tab.open(urlOf("grid", "report.html"));
      const save = (form: string) => tab.download(`${all(`#paper-curves [data-save=${form}]`)}[0].click()`);
      const textsIn = (svg: string) => svg.match(/(?<=>)[^<>]+(?=<\/text>)/g);
      const svg = await save("svg");
      expect(svg.name).toBe("curves.svg");
      expect(textsIn(`${svg.content}`)).toEqual(textsIn(readFileSync(join(folder, "grid/charts/curves.svg"), "utf8")));
      const { content } = await save("png");
      expect(content.readUInt32BE(16)).toBe(4 * Number(/ width="(\d+)"/.exec(`${svg.content}`)[1]));
    });

    it("shows questions and errors by line, and edits a scenario with the changes of the controls", async () => {
      await tab.open(urlOf("page.html"));
      await upload("my site.yaml", SITE.replace(", listening: lpl", ""));
      await until(`${all(".problems pre")}[0]`);
      expect(await textsOf(".problems li > button")).toEqual(["my site.yaml, line 6"]);
      const answer = (await textsOf(".problems pre")).find((line) => line.includes("lpl"));
      await enter("textarea", JSON.stringify(SITE.replace(/^radio.*/m, answer)));
      await press("Simulate this text");

      await moveSlider();
      await press("Edit the scenario");
      await until(`${all("textarea")}[0].value.includes("delta: 5")`);
      const text = await tab.evaluate(`${all("textarea")}[0].value`);
      await until(`${all(".ask-headline")}[0].textContent !== "Baseline" && ${control("Save my site-changed.yaml")}`);
      expect(await tab.download(`${control("Save my site-changed.yaml")}.click()`)).toEqual({
        name: "my site-changed.yaml",
        content: Buffer.from(text),
      });

      await enter("textarea", JSON.stringify(text.replace("count", "cuont")));
      await press("Simulate this text");
      await press("my site.yaml, line 4");
      expect(await textsOf(".problems li")).toHaveLength(1);
      expect(
        await tab.evaluate(
          `(([{ value, selectionStart, selectionEnd }]) => value.slice(selectionStart, selectionEnd))(${all("textarea")})`,
        ),
      ).toMatch(/^nodes: .*cuont.*}$/);

      await enter("textarea", JSON.stringify(text.replace("count: 3", "count: 2")));
      await press("Simulate this text");
      await until(`${all(".ask-status")}[0]?.textContent.startsWith("2 ")`);
      expect(await textsOf(".ask-headline")).toEqual(["Baseline"]);
    });

    it.each([
      ["A town’s LoRa mesh", "town-links.csv", /town/],
      ["The temperature of a machine", "machine-temperature-sample.csv", /temperature/i],
    ])("shares the example “%s” by a link, and saves its file", async (example, file, title) => {
      await tab.open(urlOf("page.html"));
      await press(example);
      await until(control(`Save ${file}`));
      expect((await tab.download(`${control(`Save ${file}`)}.click()`)).content).toEqual(
        readFileSync(join("scenarios/data", file)),
      );
      if (file.includes("sample")) {
        await press("Recommend a protocol");
        await until(control("Ask “what if?”"));
        await press("Stop with");
        await press("Ask “what if?”");
      }
      await until(control("Copy a link"));
      const link = await copyLink();

      await tab.open(urlOf("page.html"));
      await press("Vibration of twelve pumps");
      await until(control("Recommend a protocol"));
      await tab.evaluate(`location.hash = ${JSON.stringify(new URL(link).hash)}`);
      await press("Simulate it");
      await until(`${all(".film-panels")}[0]`);
      // Only the shared scenario's title is left, and nothing of the example that was open.
      expect(await textsOf("#live h2, .problems li")).toEqual([expect.stringMatching(title)]);
    });
  });
