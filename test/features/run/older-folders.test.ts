/**
 * Result folders written by version 0.1.0 open completely in the current version. The fixtures are runs of four nodes and a gateway:
 * `traced` has a trace, and `saved` and `forked` have checkpoints. `called` runs the command line.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { resultMarkdown } from "../../../src/features/answer/index.ts";
import { chartsOf, renderRunPage } from "../../../src/features/run/page-files.ts";
import { openResults, renderTable } from "../../../src/index.ts";
import { concludeRun } from "../../../src/study/conclusion/index.ts";
import { called, calledIn } from "../../cli/call.ts";

const FIXTURES = fileURLToPath(new URL("../../fixtures/format-1/", import.meta.url));
const FOLDERS = ["traced", "saved", "forked"];

let base = "";
beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "resonance-older-"));
  cpSync(FIXTURES, base, { recursive: true });
});
afterEach(() => rmSync(base, { recursive: true }));

describe("a folder of version 0.1.0", () => {
  it.each(FOLDERS)("is opened by the library with its result and tables: %s", async (name) => {
    const { result, tables, manifest } = await openResults(join(base, name));
    expect(manifest.version).toBe("0.1.0");
    expect(result.version).toBe("0.1.0");
    const { warnings, ...stored } = JSON.parse(readFileSync(join(base, name, "result.json"), "utf8"));
    expect(result).toMatchObject(stored);
    expect((result.diagnostics ?? []).map(({ text }) => text)).toEqual(warnings);
    expect(new Set(tables.nodes.node)).toEqual(new Set(["gateway", "node-1", "node-2", "node-3", "node-4"]));
    expect(tables.truth.value.length).toBeGreaterThan(10);
    expect(tables.events.startS.length).toBeGreaterThan(0);
  });

  it("is rendered as a table, a conclusion, charts and a page", async () => {
    const stored = await openResults(join(base, "traced"));
    expect(renderTable(stored.result)).toContain("4 nodes, 2 h, seed press-1");
    expect(resultMarkdown(stored.result)).toContain("resonance-sim 0.1.0");
    expect(concludeRun(stored.result).groups[0].protocols[0]).toMatchObject({
      protocol: "resonance",
      isEligible: true,
    });
    const charts = await chartsOf(stored);
    const page = await renderRunPage(stored, charts, undefined);
    expect(charts.length).toBeGreaterThan(5);
    for (const {
      chart: { title, description },
      svg,
    } of charts) {
      expect(page).toContain(title);
      expect(/NaN|undefined/.exec(description + svg)?.[0]).toBeUndefined();
    }
  });

  it.each(FOLDERS)("is replayed by a relative path, with a note on its version: %s", async (name) => {
    const { code, stdout, stderr } = await called("replay", relative(process.cwd(), join(base, name)), "--verify");
    expect(stderr).toMatch(new RegExp(`${name} .* 0\\.1\\.0`));
    // Each protocol's digest (a hash of its events) is "as before", or else "was" another, which gives exit code 1.
    const { protocols } = JSON.parse(readFileSync(join(base, name, "result.json"), "utf8"));
    const rows = [...stdout.matchAll(/^(\S+) +([0-9a-f]{16}) {2}(?:as before|was ([0-9a-f]{16}))$/gm)];
    expect(rows.map(([, protocol, now, was = now]) => [protocol, was])).toEqual(
      Object.keys(protocols).map((protocol) => [protocol, protocols[protocol].digest]),
    );
    expect(code).toBe(rows.every(([, protocol, now]) => now === protocols[protocol].digest) ? 0 : 1);
  });

  it("can be replaced by newer results", async () => {
    const words = ["run", "./traced/resolved.yaml", "--set", "duration=10 min", "--out", "./saved"];
    expect((await calledIn(base, ...words)).code).toBe(0);
    expect(JSON.parse(readFileSync(join(base, "saved", "manifest.json"), "utf8")).version).not.toBe("0.1.0");
  });
});
