// The drafts of earlier releases have alarm limits marked `example: true`. `called` runs the command line.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { called } from "../../cli/call.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const folder = mkdtempSync(join(tmpdir(), "resonance-examples-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const EXAMPLE_NOTE = /\bexamples\b[^.]+audience\.alarm/;

describe("example alarm limits", () => {
  const log = join(folder, "log.csv");
  const scenario = join(folder, "log.yaml");
  const level = (i: number) => 20 + 5 * Math.sin(i / 9) + (i % 40 === 0 ? 9 : 0);
  const rows = Array.from({ length: 300 }, (_, i) => `${new Date(i * 6e4).toISOString()},${level(i).toFixed(2)}`);
  writeFileSync(log, ["time,temperature", ...rows].join("\n"));

  it("are flagged by run and sweep until the marker is removed, which keeps cached results valid", async () => {
    const { stdout } = await called("init", log, "--alarm", ">26");
    writeFileSync(
      scenario,
      stdout.replace("above: 26 }", "above: 26, example: true }").replace(/file: .*/, "file: log.csv"),
    );
    const part = ["--set", "duration=30min", "--set", "nodes.count=2"];
    const out = ["--out", join(folder, "study"), "--workers", "1"];
    expect((await called("run", scenario, ...part)).stdout).toMatch(EXAMPLE_NOTE);
    expect((await called("sweep", scenario, ...part, ...out)).stdout).toMatch(EXAMPLE_NOTE);
    const text = readFileSync(scenario, "utf8");
    expect(text).toContain(", example: true }");
    writeFileSync(scenario, text.replaceAll(", example: true", ""));
    const own = await called("sweep", scenario, ...part, ...out);
    expect(own.stdout).not.toMatch(/\sexamples\b/);
    // Every result of the second sweep came from the cache.
    expect(own.stderr).toMatch(/\b(\d+) of \1 results still/);
  });
});
