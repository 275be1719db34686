/**
 * The library loads a scenario from a file, a text or an object. Equal digests (hashes of a run's events) mean identical runs.
 * A study's `arms` are the results of each protocol and setting.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { loadScenario, openResults, run, ScenarioError, sweep, writeResults } from "../../../src/index.ts";
import { defineProtocol } from "../../../src/protocol.ts";
import type { ScenarioProblem } from "../../../src/scenario/problem.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const directory = mkdtempSync(join(tmpdir(), "resonance-load-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const rows = Array.from({ length: 30 }, (_, i) => `2024-01-01T00:${String(i).padStart(2, "0")}:00Z,${20 + (i % 7)}`);
writeFileSync(join(directory, "log.csv"), ["timestamp,value", ...rows].join("\n"));
const object = {
  title: "small",
  duration: "10 min",
  nodes: { count: 3 },
  topology: { kind: "line", link: { kind: "lossy", loss: "10 %" } },
  sensor: { kind: "csv", file: "log.csv" },
  protocols: { "send-all": {} },
};
const text = stringify(object);
const file = join(directory, "small.yaml");
writeFileSync(file, text);

function problemsOf(load: () => unknown): readonly ScenarioProblem[] {
  try {
    load();
    return [];
  } catch (error) {
    if (error instanceof ScenarioError) return error.problems;
    throw error;
  }
}

describe("loadScenario", () => {
  it("gives the same run from a file, a text and an object", () => {
    const { digests } = run(loadScenario(file)).manifest;
    for (const source of ["small.yaml", { text }, object]) {
      expect(run(loadScenario(source, { directory })).manifest.digests).toEqual(digests);
    }
    expect(run(loadScenario(object, { directory, seed: "other" })).manifest.digests).not.toEqual(digests);
  });

  it.each([undefined, null, {}])("keeps a protocol whose settings are %j", (mqtt) => {
    const { scenario } = loadScenario({ ...object, protocols: { mqtt, "send-all": {} } }, { directory });
    expect(Object.keys(scenario.settings.protocols)).toEqual(["mqtt", "send-all"]);
  });

  it("looks for input files in the working directory by default", () => {
    expect(problemsOf(() => loadScenario(object))).toMatchObject([{ file: "<scenario>", path: "sensor.file" }]);
  });

  it("locates the problems of a text and of an object", () => {
    const wrong = { ...object, nodes: { count: 0 } };
    for (const source of [wrong, { text: stringify(wrong) }]) {
      expect(problemsOf(() => loadScenario(source, { directory }))).toMatchObject([{ path: "nodes.count", line: 4 }]);
    }
  });

  it("rejects what is not plain data", () => {
    const circular: { [key: string]: unknown } = { ...object };
    circular.nodes = circular;
    for (const source of [circular, { ...object, title: () => "" }, undefined as never, [] as never]) {
      expect(problemsOf(() => loadScenario(source, { directory }))).toHaveLength(1);
    }
  });

  it("accepts a kind that was unknown to an earlier load", () => {
    const source = { ...object, protocols: { late: { kind: "late" } } };
    expect(problemsOf(() => loadScenario(source, { directory }))).toMatchObject([{ path: "protocols.late.kind" }]);
    const late = defineProtocol({ summary: "Sends nothing.", node: () => ({}) });
    expect(problemsOf(() => loadScenario(source, { directory, protocols: { late } }))).toEqual([]);
  });
});

describe("a scenario in memory", () => {
  it("has a page, and a result folder that repeats the run", async () => {
    const done = run(loadScenario(object, { directory }));
    const folder = join(directory, "run");
    await writeResults(folder, done);
    const { manifest } = await openResults(folder);
    expect(manifest.command).toBe(manifest.repeat);
    expect(run(loadScenario(join(folder, manifest.resolved))).manifest.digests).toEqual(done.manifest.digests);
    expect(readFileSync(join(folder, "report.html"), "utf8")).toContain(done.manifest.digests["send-all"]);
  }, 60_000);

  it("is swept like its file, also once loaded", async () => {
    const options = { directory, seeds: 2, workers: 1, out: join(directory, "sweep") };
    const fromObject = await sweep(object, options);
    const fromLoaded = await sweep(loadScenario({ text }, { directory }), options);
    const fromFile = await sweep(file, { seeds: 2, workers: 1 });
    expect(fromFile.study.arms).toHaveLength(1);
    expect(fromObject.study.arms).toEqual(fromFile.study.arms);
    expect(fromLoaded.study.arms).toEqual(fromFile.study.arms);
  }, 120_000);
});
