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

/** The tuned study of Getting started, on a small site and with a short search. */
function writeSmallStudy(): string {
  const blocks = Array.from(read("docs/getting-started.md").matchAll(/^```yaml\n(.*?)^```/gms), ([, text]) =>
    parse(text),
  );
  const study = blocks.find(({ tune }) => tune !== undefined);
  const file = join(folder, "study.yaml");
  const smaller = { nodes: { ...study.nodes, count: 2 }, tune: { seeds: 2, budget: 8 }, repeat: { seeds: 3 } };
  writeFileSync(file, stringify({ ...study, ...smaller }));
  return file;
}

// test/docs/guides.test.ts runs `npm start`, and checks its summary.
it.each(["thread-sensors", "lorawan-gateways", "study"])(
  "the summary of %s fits one screen, and ends on the answer and its reason",
  async (name) => {
    const out = join(folder, name);
    const ended = await called("sweep", name === "study" ? writeSmallStudy() : fileOfShipped(name), "--out", out);
    // The reason for the number of gateways would only repeat its single limit.
    await expectFirstScreen(out, ended, { hasReason: name !== "lorawan-gateways" });
  },
);
