import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { checkScenario, problemLines } from "../../src/platform/node/scenario-file.ts";
import { METRICS } from "../../src/run/metrics/catalogue.ts";
import { loadSweep } from "../../src/scenario/sweep/load-sweep.ts";
import { read, root } from "../house/project.ts";
import { called } from "./call.ts";
import { type Temporary, temporaryFolder } from "./temporary.ts";

let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
});
afterAll(() => temporary.remove());

const readme = read("README.md");

/** Rows of the table of metrics, as their declarations say it. */
const metricRows = Object.entries(METRICS).map(([name, { type, unit = "", doc }]) => [
  `\`${name}${type === "counts" ? ".NAME" : ""}\``,
  unit,
  doc.replaceAll("|", "\\|"),
]);

/** The cells of a Markdown table's rows. */
const rowsOf = (table: string) =>
  table.split("\n").map((line) =>
    line
      .split(/(?<!\\)\|/)
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );

describe("the page on scenarios", () => {
  const guide = read("scenarios/README.md");
  const blockAfter = (heading: string) =>
    /^```yaml\n([\s\S]*?)^```/m.exec(guide.slice(guide.indexOf(`\n## ${heading}\n`)))![1]!;
  const scenario = blockAfter("A scenario file");

  it("shows a scenario that can be run", () => {
    const checked = checkScenario({ file: temporary.write("readme.yaml", scenario), set: [], seed: undefined });
    expect(checked.ok ? [] : problemLines(checked.problems)).toEqual([]);
    const broken = checkScenario({
      file: temporary.write("broken.yaml", scenario.replace("nodes", "nods")),
      set: [],
      seed: undefined,
    });
    expect(broken.ok).toBe(false);
  });

  it("shows what a sweep of it may vary", () => {
    const sweep = blockAfter("Sweeps");
    const study = loadSweep(scenario + sweep, { file: "readme.yaml" });
    expect(study.ok).toBe(true);
    if (study.ok) expect([study.axes.length, study.seeds.length]).toEqual([3, 10]);
    expect(loadSweep(scenario + sweep.replace("sensor.every", "sensor.evry"), { file: "readme.yaml" }).ok).toBe(false);
  });
});

describe("the README", () => {
  it("shows a sweep that can be run, and its figure", () => {
    const [, scenario] = /^```yaml\n([\s\S]*?)^```/m.exec(readme)!;
    const study = loadSweep(scenario!, { file: "study.yaml" });
    expect(study.ok && [study.axes.length, study.seeds.length]).toEqual([2, 5]);
    const [, picture] = /!\[[^\]]+\]\(([^)]+\.png)\)/.exec(readme)!;
    const bytes = readFileSync(join(root, picture!));
    expect(bytes.subarray(0, 8).toString("latin1")).toBe("\x89PNG\r\n\x1a\n");
    expect(bytes.length).toBeLessThan(200_000);
  });

  it("has an animation, and says how it was made", () => {
    const [, picture] = /!\[[^\]]+\]\(([^)]+\.gif)\)/.exec(readme)!;
    const bytes = readFileSync(join(root, picture!));
    expect(bytes.subarray(0, 6).toString("latin1")).toBe("GIF89a");
    expect(bytes.length).toBeLessThan(1_000_000);
    const { scripts, files } = JSON.parse(read("package.json")) as {
      scripts: { [name: string]: string };
      files: readonly string[];
    };
    expect(files).toContain(`!${picture}`);
    const [, scenario, folder] = /npx resonance run (\S+) .*--out (\S+) && npm run film/.exec(readme)!;
    expect(() => read(scenario!)).not.toThrow();
    expect(scripts.film).toContain(` ${folder}/report.html ${picture}`);
  });

  it("is short", () => {
    expect(readme.split("\n").length).toBeLessThan(140);
  });
});

describe("the page on commands", () => {
  const page = read("src/cli/README.md");

  it("names every command", async () => {
    const { stdout } = await called("--help");
    const commands = [...stdout.slice(stdout.indexOf("SUBCOMMANDS")).matchAll(/^ {2}(\w+) {2,}/gm)].map(
      ([, name]) => name!,
    );
    expect(commands).toContain("init");
    expect(commands.filter((name) => !page.includes(`npx resonance ${name}`))).toEqual([]);
  });
});

describe("the page on results", () => {
  it("defines every metric as it is declared, and says which are distributions", () => {
    const page = read("reports/README.md");
    const [table, after] = page.slice(page.search(/^\| Metric +\|/m)).split("\n\n");
    const [head, , ...rows] = rowsOf(table!);
    expect(head).toEqual(["Metric", "Unit", "Definition"]);
    expect(rows).toEqual(metricRows);
    const [ranked, timed] = after!.replaceAll("\n", " ").split(" are distributions: ");
    const names = (text: string) => [...text.matchAll(/`(\w+)`/g)].map(([, name]) => name);
    const ofType = (wanted: string) =>
      Object.entries(METRICS).flatMap(([name, { type }]) => (type === wanted ? [name] : []));
    expect(names(ranked!)).toEqual(ofType("quantiles"));
    expect(names(timed!)).toEqual(expect.arrayContaining(ofType("timeQuantiles")));
  });
});
