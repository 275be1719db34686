/** What a user sees first. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { displayWidth } from "../../reports/terminal-text.ts";
import { loadStoredStudy } from "../../src/features/stored-sweep/index.ts";
import { buildStudyReport } from "../../src/features/sweep/study-report.ts";
import { read } from "../../src/tools/project.ts";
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

/** Whether an output fits 24 lines by 100 columns, without its warnings and with a line for the report's path. */
function fitsScreen(stdout: string): boolean {
  const paragraphs = stdout.trimEnd().split("\n\n");
  const lines = paragraphs
    .filter((one) => !one.startsWith("Warning: "))
    .join("\n\n")
    .split("\n");
  return lines.length + 1 <= 24 && lines.every((line) => displayWidth(line) <= 100);
}

it.each(["start", "thread-sensors", "lorawan-gateways", "study"])(
  "the summary of %s fits one screen, and ends on the answer and its reason",
  async (name) => {
    const out = join(folder, name);
    const { stdout, stderr } = await called(
      "sweep",
      name === "study" ? writeSmallStudy() : fileOfShipped(name),
      "--out",
      out,
    );
    expect(fitsScreen(stdout), stdout).toBe(true);
    expect(fitsScreen((await called("report", out, "--full")).stdout)).toBe(false);

    const { headline, reason, versus } = (await buildStudyReport(out, await loadStoredStudy(out))).answer;
    const plain = (text: string) => text.replace(/\s+/g, " ").trim();
    // The reason for the number of gateways would only repeat its single limit, and `start` asks no question.
    expect(reason).toHaveLength(["lorawan-gateways", "start"].includes(name) ? 0 : 1);
    const { briefLines = [], differences = [] } = versus ?? {};
    expect(plain(stdout.split("\n\n").at(-1))).toBe(
      plain([...briefLines, ...differences, ...headline, ...reason].join(" ")),
    );
    expect(stderr.trimEnd().split("\n").at(-1)).toContain(join(out, "report.html"));
    const paragraphs = readFileSync(join(out, "report.html"), "utf8").matchAll(/<p class="reason">(.*?)<\/p>/gs);
    const why = Array.from(paragraphs, ([, text]) => plain(text));
    expect(why).toEqual(versus ? expect.arrayContaining(reason) : reason);
    if (name === "start") expect(read("README.md")).toContain(stdout);
  },
);
