/** What a user sees first. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { read } from "../../src/tools/project.ts";
import { fileOfShipped } from "../support/scenarios.ts";
import { sweepHere } from "../support/threads-here.ts";
import { called } from "./call.ts";
import { expectFirstScreen } from "./first-screen.ts";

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

/** The tutorial's tuned study, on a small site and with a short search. */
function writeSmallStudy(): string {
  const blocks = Array.from(read("docs/tutorial.md").matchAll(/^```ya?ml\n(.*?)^```/gms), ([, text]) => parse(text));
  const study = {
    ...blocks[0],
    ...blocks.find(({ tune }) => tune !== undefined),
    compare: { ...blocks[0].compare, only: ["mqtt-sn", "resonance"] },
  };
  const file = join(folder, "study.yaml");
  const smaller = { nodes: { ...study.nodes, count: 2 }, tune: { seeds: 2, budget: 8 }, repeat: { seeds: 3 } };
  writeFileSync(file, stringify({ ...study, ...smaller }));
  return file;
}

// examples.test.ts checks the summaries of shipped scenarios.
it("the summary of a tuned study fits one screen, and ends on the answer and its reason", async () => {
  const out = join(folder, "study");
  await expectFirstScreen(out, await called("sweep", writeSmallStudy(), "--out", out), { hasReason: true });
});
