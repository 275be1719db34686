/** Tables and figures from `sweep` and `report`. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { SCENARIO, temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
temporary.write("three.yaml", SCENARIO);
afterAll(() => temporary.remove());
const called = (...words: readonly string[]) => calledIn(temporary.folder, ...words);

describe("--metric", () => {
  it.each([
    "--metric joules",
    "--metric energyJ --by delta",
    "--metric energyJ --json",
    "--by protocols.deadband.delta",
    "--format svg",
    "--metric nrmse --by node",
    "--by node --format svg",
    "--by node --facet none",
  ])("refuses `sweep %s` before it simulates", async (flags) => {
    const ended = await called("sweep", "./three.yaml", "--out", "./refused", ...flags.split(" "));
    expect(ended).toMatchObject({
      code: 2,
      stdout: flags.includes("--json") ? expect.stringContaining('"error"') : "",
    });
    expect(existsSync(join(temporary.folder, "refused"))).toBe(false);
  });

  it("gives the same CSV from sweep and report, and does not overwrite an edited figure", async () => {
    // Not one of the metrics that a study includes by default.
    const metric = ["--metric", "energyByStateJ.sleep"];
    const swept = await called("sweep", "./three.yaml", "--seeds", "2", "--out", "./out", ...metric, "--format", "csv");
    const rows = swept.stdout.trim().split("\r\n").slice(1);
    // Two protocols at two swept deltas; column 3 is the mean.
    expect(rows.map((row) => Number(row.split(",")[3]) > 0)).toEqual([true, true, true, true]);
    expect((await called("report", "./out", ...metric, "--format", "csv")).stdout).toBe(swept.stdout);

    const pdf = (await called("report", "./out", ...metric, "--format", "pdf")).stdout.trim();
    expect(readFileSync(join(temporary.folder, pdf), "latin1")).toMatch(/^%PDF.*\/FontFile2/s);

    const draw = () => called("report", "./out", ...metric, "--format", "svg");
    const file = join(temporary.folder, (await draw()).stdout.trim());
    expect(readFileSync(file, "utf8")).toMatch(/^<svg/);
    writeFileSync(file, "edited");
    expect((await draw()).code).toBe(2);
    expect(readFileSync(file, "utf8")).toBe("edited");
  });
});

it("--by node gives the same rows for a run and for a sweep's example run", async () => {
  temporary.write("plain.yaml", SCENARIO.replace(/^sweep.*/m, ""));
  const flags = ["--by", "node", "--metric", "energy", "--format", "csv"];
  const { stdout } = await called("sweep", "./plain.yaml", "--out", "./nodes", ...flags);
  await called("run", "./plain.yaml", "--out", "./nodes-run");
  expect(stdout.trim().split("\n")).toHaveLength(1 + 2 * 3);
  expect((await called("report", "./nodes-run", ...flags)).stdout).toBe(stdout);
});

describe("--chart", () => {
  const chartFiles = (folder: string, extension: string) =>
    readdirSync(join(temporary.folder, folder, "charts")).flatMap((file) => file.split(extension).slice(0, -1));
  const listedNames = async (folder: string) => {
    const { code, stderr } = await called("report", folder, "--chart", "nothing");
    expect(code).toBe(2);
    return /one of ([^.]*)/.exec(stderr)![1].split(/,\s+/);
  };

  it("offers the charts of a sweep's page, which --png writes too", async () => {
    await called("sweep", "./three.yaml", "--seeds", "2", "--out", "./swept");
    expect((await called("report", "./swept", "--png")).code).toBe(0);
    expect(chartFiles("swept", ".png")).toEqual(chartFiles("swept", ".svg"));
    const bare = (names: string[]) => names.map((name) => name.replace("example-", "")).toSorted();
    expect(bare(await listedNames("./swept"))).toEqual(bare(chartFiles("swept", ".svg")));
    for (const name of ["latency", "example-latency"])
      expect((await called("report", "./swept", "--chart", name)).stdout).toContain(join("figures", `${name}.svg`));
    const { stdout, stderr } = await called("report", "./swept", "--chart", "answer", "--format", "png");
    expect(stdout).toBe(`${join("swept", "figures", "answer.png")}\n`);
    expect(stderr).toMatch(/^Caption: /);
  });

  it("exports a run's chart, which a later run removes unless it was edited", async () => {
    const run = () => called("run", "./three.yaml", "--out", "./one");
    const draw = () => called("report", "./one", "--chart", "latency", "--format", "pdf");
    await run();
    expect(await listedNames("./one")).toEqual(expect.arrayContaining(chartFiles("one", ".svg")));
    const file = join(temporary.folder, (await draw()).stdout.trim());
    expect(readFileSync(file, "latin1")).toMatch(/^%PDF/);
    expect((await run()).code).toBe(0);
    expect(existsSync(file)).toBe(false);
    await draw();
    writeFileSync(file, "edited");
    expect((await run()).code).toBe(0);
    expect(readFileSync(file, "utf8")).toBe("edited");
  });

  it.each(["--metric pdr", "--format csv", "--png"])("refuses %s", async (flags) => {
    expect((await called("report", "./swept", "--chart", "answer", ...flags.split(" "))).code).toBe(2);
  });
});
