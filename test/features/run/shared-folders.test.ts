/**
 * Shared result folders contain no local paths, and still open after they and their input files are moved.
 * Every local path here contains "secret-user". `called` runs the command line.
 */
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { loadStoredStudy, locateOriginalScenario } from "../../../src/features/stored-sweep/stored-study.ts";
import { NOT_COPIED } from "../../../src/platform/node/input-copies.ts";
import { called } from "../../cli/call.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const base = mkdtempSync(join(tmpdir(), "resonance-secret-user-"));
afterAll(() => rmSync(base, { recursive: true }));

/** Creates a project with a scenario and its log. `paddingBytes` can make the log too large to be copied. */
function project(name: string, paddingBytes = 0) {
  const folder = join(base, name);
  mkdirSync(join(folder, "data"), { recursive: true });
  const remark = "x".repeat(Math.ceil(paddingBytes / 60));
  const rows = Array.from(
    { length: 60 },
    (_, i) => `2024-01-01 00:${String(i).padStart(2, "0")}:00,${20 + ((i * 7) % 11)},${remark}`,
  );
  writeFileSync(join(folder, "data/log.csv"), ["timestamp,value,remark", ...rows].join("\n"));
  writeFileSync(
    join(folder, "log.yaml"),
    `title: log
duration: 2 min
nodes: { count: 3 }
topology: { kind: line, link: { kind: lossy } }
sensor: { kind: csv, timestamp: timestamp, value: value, file: data/log.csv }
audience: sink
protocols: { send-all: , deadband: { delta: 2 °F } }
`,
  );
  return folder;
}

/** The files in a folder that contain the local path where it was written. */
function filesWithLocalPath(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true })
    .map(String)
    .filter(
      (path) => statSync(join(folder, path)).isFile() && readFileSync(join(folder, path)).includes("secret-user"),
    );
}

describe("a shared result folder", () => {
  it.each([
    ["with a copy of its log", 0],
    // Inputs are copied up to 5,000,000 bytes.
    ["whose log is too long to be copied", 5_000_001],
  ])("of a run has no local path, and is replayed after a move: %s", async (_, paddingBytes) => {
    const folder = project(`run-${paddingBytes}`, paddingBytes);
    const out = join(folder, "out");
    const log = join(folder, "data/log.csv");
    const words = ["run", join(folder, "log.yaml"), "--set", `sensor.file=${log}`, "--save-at", "1 min", "--out", out];
    const { code, stderr } = await called(...words);
    expect([code, stderr.includes(NOT_COPIED)]).toEqual([0, paddingBytes > 0]);
    expect(filesWithLocalPath(out)).toEqual([]);
    const moved = join(base, `moved-${paddingBytes}`);
    renameSync(folder, moved);
    const again = await called("replay", join(moved, "out"), "--verify");
    expect({ code: again.code, stderr: again.stderr }).toEqual({ code: 0, stderr: "" });
    expect((await called("resume", join(moved, "out"), "--fresh")).code).toBe(0);
  });

  it("of a sweep has no local path, and is continued after a move without repeating simulations", async () => {
    const folder = project("sweep");
    const sweep = (at: string, { seeds }: { seeds: string }) => {
      const file = `sensor.file=${join(at, "data/log.csv")}`;
      return called("sweep", join(at, "log.yaml"), "--set", file, "--seeds", seeds, "--out", join(at, "out"));
    };
    expect((await sweep(folder, { seeds: "2" })).code).toBe(0);
    expect(filesWithLocalPath(join(folder, "out"))).toEqual([]);
    const moved = join(base, "moved-sweep");
    renameSync(folder, moved);
    const { code, stderr } = await sweep(moved, { seeds: "3" });
    expect(code).toBe(0);
    expect(stderr).not.toMatch(/changed|Failed/);
    expect((await called("report", join(moved, "out"))).code).toBe(0);
    expect(filesWithLocalPath(join(moved, "out"))).toEqual([]);
    const study = await loadStoredStudy(join(moved, "out"));
    expect(await locateOriginalScenario(join(moved, "out"), study)).toBe(join(moved, "log.yaml"));
    // With another log, it is no longer the original scenario.
    writeFileSync(join(moved, "data/log.csv"), "time,value\n2024-03-04 00:00:00,1\n2024-03-04 00:01:00,2\n");
    expect(await locateOriginalScenario(join(moved, "out"), study)).toBeUndefined();
  });
});
