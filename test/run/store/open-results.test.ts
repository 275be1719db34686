import { appendFileSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { openResults } from "../../../src/run/store/open-results.ts";
import { sha256Hex } from "../../../src/run/store/sha256.ts";
import { StoreError } from "../../../src/run/store/store-error.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { filesOfRun, folderWith } from "./stored-run.ts";

/** A small run with tables. */
const output = run(
  scenarioOf(`title: Stored
duration: 10 min
nodes: { count: 3, gateways: 1 }
topology: { kind: line }
sensor: { kind: vibration }
protocols: { deadband: { delta: 10 Hz } }
`),
  () => "",
  { tables: true },
);
const files = filesOfRun(output);
const manifest = JSON.parse(files["manifest.json"]);

let folder = "";
beforeEach(() => {
  folder = folderWith(files);
});
afterEach(() => rmSync(folder, { recursive: true }));

async function failure(): Promise<StoreError> {
  const error = await openResults(folder).then(
    () => undefined,
    (error: unknown) => error,
  );
  expect(error).toBeInstanceOf(StoreError);
  return error as StoreError;
}

const rewrite = (change: object) =>
  writeFileSync(join(folder, "manifest.json"), JSON.stringify({ ...manifest, ...change }));

describe("stored results", () => {
  it("survive a round trip", async () => {
    const stored = await openResults(folder);
    expect(stored.result).toEqual(output.result);
    expect(stored.tables).toEqual(output.tables);
    expect([stored.scenarioText, stored.resolvedText]).toEqual(["title: as given\n", "resolved: true\n"]);
    expect(stored.manifest).toEqual(manifest);
    expect(Object.keys(manifest.contents)).toContain("inputs/märz.csv");
  });

  it("preserve infinite lifetimes, which JSON cannot represent", async () => {
    const life = {
      firstDead: 3,
      tenthDead: Number.POSITIVE_INFINITY,
      median: Number.POSITIVE_INFINITY,
      projected: true,
    };
    const [name, protocol] = Object.entries(output.result.protocols)[0];
    const metrics = { ...protocol.metrics, lifeDays: life, lifeWithoutIdleListeningDays: null };
    const result = { ...output.result, protocols: { [name]: { ...protocol, metrics } } };
    rmSync(folder, { recursive: true });
    folder = folderWith(filesOfRun({ ...output, result }));
    expect((await openResults(folder)).result).toEqual(result);
  });

  it("have the same bytes for the same run", () => {
    expect(filesOfRun(output)).toEqual(files);
  });

  it("may have a report page in their folder", async () => {
    writeFileSync(join(folder, "report.html"), "<p>");
    expect((await openResults(folder)).result.scenario).toBe("Stored");
  });
});

describe("opening a folder", () => {
  it("distinguishes a missing folder from one without results", async () => {
    rmSync(join(folder, "manifest.json"));
    expect(await failure()).toMatchObject({ file: folder, found: "no manifest.json", expected: "a result folder" });
    const there = folder;
    folder = join(there, "scenario.yaml");
    expect(await failure()).toMatchObject({ file: folder, found: "no such folder" });
    folder = join(there, "nowhere");
    expect((await failure()).hint).toContain("--out");
    folder = there;
  });

  it("names a missing file", async () => {
    rmSync(join(folder, "tables", "nodes.parquet"));
    const file = join(folder, "tables/nodes.parquet");
    expect(await failure()).toMatchObject({ file, found: "nothing", expected: expect.stringContaining("manifest") });
    const { "tables/nodes.parquet": _, ...contents } = manifest.contents;
    rewrite({ contents });
    expect((await failure()).expected).toBe("tables/nodes.parquet");
  });

  it.each(["result.json", "resolved.yaml", "inputs/märz.csv", "tables/timeline.parquet"])(
    "reports that %s was modified",
    async (path) => {
      appendFileSync(join(folder, path), " ");
      const error = await failure();
      expect(error.file).toBe(join(folder, path));
      expect(error.found).toMatch(/^other content \(SHA-256 [0-9a-f]{8}…\)$/);
      expect(error.expected).toContain(manifest.contents[path].slice(0, 8));
    },
  );

  it("reports a truncated table, even if its hash matches the manifest", async () => {
    const file = join(folder, "tables/timeline.parquet");
    truncateSync(file, 500);
    const contents = { ...manifest.contents, "tables/timeline.parquet": sha256Hex(readFileSync(file)) };
    rewrite({ contents });
    const error = await failure();
    expect(error).toMatchObject({ file, expected: "a Parquet file" });
    expect(error.message).toMatch(/timeline\.parquet: .*damaged.*\(.+\).*Parquet/);
  });

  it("reports an invalid result.json, even if its hash matches the manifest", async () => {
    writeFileSync(join(folder, "result.json"), "[]");
    rewrite({ contents: { ...manifest.contents, "result.json": sha256Hex("[]") } });
    expect(await failure()).toMatchObject({
      file: join(folder, "result.json"),
      expected: expect.stringContaining("result"),
    });
  });

  it("names the version that wrote an unsupported format", async () => {
    rewrite({ format: 2, version: "9.0.0" });
    expect(await failure()).toMatchObject({
      found: expect.stringMatching(/format 2 .*9\.0\.0/),
      expected: expect.stringContaining("format 1"),
      hint: expect.stringMatching(/9\.0\.0.*resolved\.yaml/),
    });
    rewrite({ format: undefined, version: "0.0.9" });
    expect((await failure()).found).toMatch(/0\.0\.9.*tables/);
  });

  it.each(["", "{", "null", "[]", '{"name": "thesis", "version": 3}'])(
    "rejects an invalid manifest: %s",
    async (text) => {
      writeFileSync(join(folder, "manifest.json"), text);
      const { file, expected } = await failure();
      expect(file).toBe(join(folder, "manifest.json"));
      expect(expected).toMatch(/JSON|manifest/);
    },
  );

  it("rejects a manifest that names files outside the folder's layout", async () => {
    for (const path of ["../secret", "inputs/../../secret", "inputs/..", "inputs/a/b", "inputs\\..\\x", "/etc/hosts"]) {
      rewrite({ contents: { ...manifest.contents, [path]: "0" } });
      expect(await failure()).toMatchObject({ found: path, file: join(folder, "manifest.json") });
    }
    rewrite({ digests: 3 });
    expect((await failure()).found).toContain("digests");
  });
});
