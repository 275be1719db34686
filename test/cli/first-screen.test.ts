/** What a user sees first, for three small studies. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { fileOfShipped } from "../support/scenarios.ts";
import { sweepHere } from "../support/threads-here.ts";
import { called } from "./call.ts";

sweepHere();
const folder = mkdtempSync(join(tmpdir(), "resonance-first-screen-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it.each([
  ["factory-hall", ["--only", "mqtt,mqtt-sn,resonance-tree", "--set", "nodes.count=10"]],
  ["classics/aloha", ["--set", "duration=1 h"]],
  ["studies/server-failure", ["--set", "nodes.count=16"]],
])("a sweep of %s prints its summary, and report repeats it", async (name, flags) => {
  const out = join(folder, name.replace("/", "-"));
  const { stdout } = await called("sweep", fileOfShipped(name), ...flags, "--seeds", "3", "--out", out);
  expect(stdout).toMatchSnapshot();
  expect((await called("report", out)).stderr).toBe(stdout);
});
