/** The commands that take a folder accept those of every release, and quote their stored values. */

import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { parse } from "csv-parse/sync";
import { describe, expect, it } from "vitest";
import { loadStudy } from "../../src/features/plot/index.ts";
import { EXAMPLE_FILE } from "../../src/features/sweep/example-file.ts";
import { checkStudyFolder } from "../../src/features/sweep/study-folder.ts";
import { buildStudyReport } from "../../src/features/sweep/study-report.ts";
import { RUNS, readJson, SWEEPS } from "../releases/fixtures.ts";
import { called } from "./call.ts";
import { SCENARIO } from "./temporary.ts";

async function outputOf(...words: string[]) {
  const { code, stdout, stderr } = await called(...words);
  expect(code, stderr).toBe(0);
  return stdout;
}

const csvRows = (text: string) => parse(text, { columns: true });
const reportedBytes = async (folder: string) =>
  csvRows(await outputOf("report", folder, "--metric", "bytesOnAir", "--format", "csv"));

async function expectCompleteReport(folder: string, version: string, charts: readonly string[]) {
  await outputOf("report", folder);
  expect(charts.filter((name) => !existsSync(join(folder, "charts", name)))).toEqual([]);
  const page = readFileSync(join(folder, "report.html"), "utf8").replace(/<script.*?<\/script>/gs, "");
  expect(page.includes(`resonance-sim ${version}`)).toBe(true);
  const text = page + (await outputOf("report", folder, "--full"));
  expect(/\b(NaN|undefined)\b.{0,60}/.exec(text)?.[0]).toBeUndefined();
}

describe.each(RUNS)("$name of $version", ({ version, charts, unpack }) => {
  it("is reported with its stored values", async () => {
    const folder = unpack();
    await expectCompleteReport(folder, version, charts);
    const stored = Object.values(readJson(folder, "result.json").protocols).map(({ metrics }) => metrics.bytesOnAir);
    expect((await reportedBytes(folder)).map(({ mean }) => Number(mean))).toEqual(stored);
  });

  it("is replaced by a new run, which loses no edited page", async () => {
    const folder = unpack();
    writeFileSync(join(folder, "report.html"), "perhaps edited");
    writeFileSync(`${folder}.yaml`, SCENARIO.replace("10 min", "1 min"));
    const words = ["run", `${folder}.yaml`, "--out", folder];
    // With a record of its page, the edit is certain, and the user must move it. Otherwise the run moves it.
    const isRecorded = existsSync(join(folder, ".resonance.json"));
    const kept = isRecorded ? `${folder}.html` : join(folder, "earlier-files/report.html");
    if (isRecorded) {
      expect((await called(...words)).code).toBe(2);
      renameSync(join(folder, "report.html"), kept);
    }
    await outputOf(...words);
    expect(readJson(folder, "manifest.json").seed).toBe("three");
    expect(readFileSync(kept, "utf8")).toBe("perhaps edited");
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

describe.each(SWEEPS)("$name of $version", ({ name, version, charts, unpack }) => {
  it("is reported with the means of its stored values", async () => {
    const folder = unpack();
    await expectCompleteReport(folder, version, charts);
    // That table has the grid, whose cells precede those that refine or confirm a choice, and those of `--flip`.
    // A value of `find` also has its fresh seeds, which lie in another cell.
    const isFind = name === "sweeps/found";
    const stored = csvRows(readFileSync(`${folder}.csv`, "utf8")).filter(
      ({ cell, seed }) => isFind || (!seed.includes("/fresh-") && Number(cell) < (GRID_CELLS[name] ?? Infinity)),
    );
    const means = Object.values(
      Object.groupBy(stored, (row) => `${row[isFind ? "traffic.every" : "cell"]} ${row.protocol}`),
    ).map((seeds) => seeds.reduce((sum, { bytesOnAir }) => sum + Number(bytesOnAir), 0) / seeds.length);
    expect(new Set((await reportedBytes(folder)).map(({ mean }) => Number(mean)))).toEqual(new Set(means));
  });

  it("accepts a further sweep", () => {
    expect(() => checkStudyFolder(unpack())).not.toThrow();
  });

  it("has a cell that `explain` simulates again and compares with its stored digest", async () => {
    const folder = unpack();
    const [{ cell, seed, protocol, digest }] = csvRows(readFileSync(`${folder}.csv`, "utf8"));
    const words = ["--cell", cell, "--seed", seed, "--protocol", protocol, "--trust-code", "--json"];
    const { code, stdout } = await called("explain", folder, ...words);
    expect(code).toBe(JSON.parse(stdout).protocols[0].survey.digest === digest ? 0 : 1);
  });
});

it("a sweep whose scenario leaves a question open is explained and run again without an answer", async () => {
  const folder = SWEEPS.find(({ name, version }) => name === "sweeps/secured" && version === "0.16.0")!.unpack();
  expect((await called("validate", join(folder, "scenario.yaml"))).stderr).toContain("radio.listening");
  const [{ cell, seed }] = csvRows(readFileSync(`${folder}.csv`, "utf8"));
  for (const words of [["explain"], ["run", "--cell", cell, "--seed", seed]]) {
    const { code, stderr } = await called(words[0], folder, ...words.slice(1), "--json");
    // 1 says that a digest differs from the stored one.
    expect([0, 1], stderr).toContain(code);
  }
});

it.each([
  ["is damaged", (bytes: Buffer) => bytes.subarray(0, 500)],
  ["cannot be drawn", (bytes: Buffer) => gzipSync(gunzipSync(bytes).toString().replace('"timeline":', '"other":'))],
])("an example run that %s is reported, and its charts stay until it is deleted", async (_, spoil) => {
  const sweep = SWEEPS.find(({ name, version }) => name === "sweeps/sizes" && version === "0.10.0")!;
  const folder = sweep.unpack();
  const file = join(folder, EXAMPLE_FILE);
  const report = async () => {
    await outputOf("report", folder);
    const { answer } = await buildStudyReport(folder, await loadStudy(folder));
    return {
      warns: answer.diagnostics!.some(({ code }) => code === "example-not-read"),
      lost: sweep.charts.filter((name) => !existsSync(join(folder, "charts", name))).length,
    };
  };
  expect(await report()).toEqual({ warns: false, lost: 0 });
  writeFileSync(file, spoil(readFileSync(file)));
  expect(await report()).toEqual({ warns: true, lost: 0 });
  rmSync(file);
  expect(await report()).toEqual({ warns: false, lost: 6 });
});
