/** The commands that take a folder accept those of every release, and quote their stored values. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { describe, expect, it } from "vitest";
import { RUNS, readJson, SWEEPS } from "../releases/fixtures.ts";
import { called } from "./call.ts";

async function outputOf(...words: string[]) {
  const { code, stdout, stderr } = await called(...words);
  expect(code, stderr).toBe(0);
  return stdout;
}

const csvRows = (text: string) => parse(text, { columns: true });
const reportedBytes = async (folder: string) =>
  csvRows(await outputOf("report", folder, "--metric", "bytesOnAir", "--format", "csv"));

async function expectCompleteReport(folder: string, version: string) {
  await outputOf("report", folder);
  const page = readFileSync(join(folder, "report.html"), "utf8").replace(/<script.*?<\/script>/gs, "");
  expect(page.includes(`resonance-sim ${version}`)).toBe(true);
  const text = page + (await outputOf("report", folder, "--full"));
  expect(/\b(NaN|undefined)\b.{0,60}/.exec(text)?.[0]).toBeUndefined();
}

describe.each(RUNS)("$name of $version", ({ version, unpack }) => {
  it("is reported with its stored values", async () => {
    const folder = unpack();
    await expectCompleteReport(folder, version);
    const stored = Object.values(readJson(folder, "result.json").protocols).map(({ metrics }) => metrics.bytesOnAir);
    expect((await reportedBytes(folder)).map(({ mean }) => Number(mean))).toEqual(stored);
  });

  it("is simulated again by `explain` and `diff`, which compare it with its stored digests", async () => {
    const folder = unpack();
    const { digests } = readJson(folder, "manifest.json");
    const diff = JSON.parse(await outputOf("diff", folder, folder, "--trust-code", "--json"));
    const quoted = diff.comparisons.map(({ protocol, digests: [present] }) => [
      protocol,
      diff.drifts.find((drift) => drift.protocol === protocol)?.stored ?? present,
    ]);
    expect(Object.fromEntries(quoted)).toEqual(digests);
    const explained = JSON.parse(await outputOf("explain", folder, "--trust-code", "--json"));
    expect(explained.storedBy).toBe(version);
    expect(new Set(explained.drifted)).toEqual(new Set(diff.drifts.map(({ protocol }) => protocol)));
  });
});

const GRID_CELLS = { "sweeps/limited": 4, "sweeps/doubted": 4, "sweeps/flipped": 1 };

describe.each(SWEEPS)("$name of $version", ({ name, version, unpack }) => {
  it("is reported with the means of its stored values", async () => {
    const folder = unpack();
    await expectCompleteReport(folder, version);
    // That table has the grid, whose cells precede those that refine or confirm a choice, and those of `--flip`.
    const stored = csvRows(readFileSync(`${folder}.csv`, "utf8")).filter(
      ({ cell, seed }) => !seed.includes("/fresh-") && Number(cell) < (GRID_CELLS[name] ?? Infinity),
    );
    const means = Object.values(Object.groupBy(stored, ({ cell, protocol }) => `${cell} ${protocol}`)).map(
      (seeds) => seeds.reduce((sum, { bytesOnAir }) => sum + Number(bytesOnAir), 0) / seeds.length,
    );
    expect(new Set((await reportedBytes(folder)).map(({ mean }) => Number(mean)))).toEqual(new Set(means));
  });

  it("has a cell that `explain` simulates again and compares with its stored digest", async () => {
    const folder = unpack();
    const [{ cell, seed, protocol, digest }] = csvRows(readFileSync(`${folder}.csv`, "utf8"));
    const words = ["--cell", cell, "--seed", seed, "--protocol", protocol, "--trust-code", "--json"];
    const { code, stdout } = await called("explain", folder, ...words);
    expect(code).toBe(JSON.parse(stdout).protocols[0].survey.digest === digest ? 0 : 1);
  });
});
