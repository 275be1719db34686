// `init` writes a scenario for a log, with alarm limits marked `example: true`. `called` runs the command line.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { called } from "../../cli/call.ts";
import { messages } from "../../wording/input.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-examples-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const exampleNoteIn = ({ stdout }) => messages.find(stdout, "exampleAlarms");

describe("example alarm limits written by init", () => {
  const log = join(folder, "log.csv");
  const scenario = join(folder, "log.yaml");
  const level = (i: number) => 20 + 5 * Math.sin(i / 9) + (i % 40 === 0 ? 9 : 0);
  const rows = Array.from({ length: 300 }, (_, i) => `${new Date(i * 6e4).toISOString()},${level(i).toFixed(2)}`);
  writeFileSync(log, ["time,temperature", ...rows].join("\n"));

  it("are flagged by run and sweep until the marker is removed, which keeps cached results valid", async () => {
    expect(await called("init", log, "--out", scenario)).toMatchObject({ code: 0 });
    const part = ["--set", "duration=30min", "--set", "nodes.count=2"];
    const out = ["--out", join(folder, "study"), "--workers", "1"];
    expect(exampleNoteIn(await called("run", scenario, ...part))).toBeDefined();
    expect(exampleNoteIn(await called("sweep", scenario, ...part, ...out))).toBeDefined();
    const text = readFileSync(scenario, "utf8");
    expect(text).toContain(", example: true }");
    writeFileSync(scenario, text.replaceAll(", example: true", ""));
    const own = await called("sweep", scenario, ...part, ...out);
    expect(exampleNoteIn(own)).toBeUndefined();
    const { count, total } = messages.find(own.stderr, "cachedResults")!;
    // Every result of the second sweep came from the cache.
    expect(Number(count)).toBe(Number.parseInt(total, 10));
  });
});
