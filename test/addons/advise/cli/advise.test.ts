import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { proseLines } from "../../../../reports/terminal-text.ts";
import { checkScenario } from "../../../../src/platform/node/scenario-file.ts";
import { called, calledInTerminal } from "../../../cli/call.ts";
import { type Temporary, temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";
import { messages } from "../wording.ts";

sweepHere();
let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
});
afterAll(() => temporary.remove());

/** An hour of readings, one a minute, with two failures. */
const LOG = [
  "time,temperature",
  ...Array.from({ length: 60 }, (_, i) => {
    const value = 50 + ((i * 7) % 10) / 10 + (i % 30 > 24 ? 15 : 0);
    return `2026-03-01 10:${String(i).padStart(2, "0")},${value.toFixed(1)}`;
  }),
].join("\n");

/** The answer on the page of a folder, as text. */
function headlineIn(folder: string): string {
  const [, headline] = /<p class="headline">(.*?)<\/p>/s.exec(readFileSync(join(folder, "report.html"), "utf8"))!;
  return headline!.replace(/<[^>]+>|&#?\w+;/g, "").replace(/\s+/g, " ");
}

it("turns a log into a recommendation and a valid scenario", async () => {
  const log = temporary.write("readings.csv", LOG);
  const out = join(temporary.folder, "advice");
  const { code, stdout, stderr } = await called(
    ...["advise", log, "--alarm", ">60 °C", "--nodes", "3", "--battery-cost", "3 €", "--out", out],
  );
  expect([code, code === 0 ? "" : stderr]).toEqual([0, ""]);
  // One screen, then the closing line, wrapped.
  const { text } = JSON.parse(readFileSync(join(out, "advice.json"), "utf8")).validation;
  const closing = `${proseLines(text).join("\n")}\n`;
  expect(stdout.slice(-closing.length)).toBe(closing);
  expect(stdout.slice(0, -closing.length).trimEnd().split("\n").length).toBeLessThanOrEqual(25);
  expect(stdout).toMatch(/missed alarms +none of \d+ \(at most/);
  expect(stdout).toContain("€ a year");
  expect(stdout).not.toContain("--nodes");
  const answer = headlineIn(out);
  expect(stdout.replace(/\s+/g, " ")).toContain(answer);
  // A report rebuilt from the stored results has the same headline.
  expect((await called("report", out)).code).toBe(0);
  expect(headlineIn(out)).toBe(answer);
  // The suggested sweep uses the same seeds and gives the same answer, in this folder and in a new one.
  const sweepAnswers = async (folder: string) => {
    const swept = await called("sweep", join(out, "scenario.yaml"), "--out", folder, "--json");
    expect([swept.code, swept.code === 0 ? "" : swept.stderr]).toEqual([0, ""]);
    return JSON.parse(swept.stdout).answers;
  };
  const advice = JSON.parse(readFileSync(join(out, "advice.json"), "utf8"));
  const [sameFolder, newFolder] = [await sweepAnswers(out), await sweepAnswers(join(temporary.folder, "alone"))];
  expect(headlineIn(out)).toBe(answer);
  // Only the ranges differ: those of the advice also cover periods outside the log.
  const withoutRanges = ({ claims, ...answer }) => ({
    ...answer,
    claims: claims.map(({ range: _range, ...claim }) => claim),
  });
  expect(sameFolder.map(withoutRanges)).toEqual([withoutRanges(advice.answer)]);
  for (const [i, { range }] of advice.answer.claims.entries())
    expect(range.low).toBeLessThanOrEqual(sameFolder[0].claims[i].range.low);
  expect(newFolder).toEqual(sameFolder);
  // The log's two failures, pooled over nodes and seeds.
  expect(advice.alarms.map(({ missed }) => missed)).toEqual([0, 0]);
  const scenario = checkScenario({ file: join(out, "scenario.yaml"), seed: undefined, set: [] });
  expect(scenario.ok && scenario.scenario.settings.nodes.count).toBe(3);
}, 240_000);

it.each([
  [["--alarm", "hot"], '--alarm "hot": expected a limit such as'],
  [["--area", "large"], '--area "large": expected two lengths'],
  [["--nodes", "0"], "--nodes has to be 1 or more"],
  [["--time", "1 s"], "--time has to be 10 s or more"],
  [["--battery-cost", "3 €", "--visit-cost", "40 $"], "in the same currency"],
  [["--board", "abacus"], "abacus"],
  [["--area", "9 km x 9 km"], "out of reach"],
  [["--radio", "pigeons"], '--radio "pigeons": expected one of ieee802154'],
  [["--radio", "./x.ts"], 'with resonance init, set "radio: ./x.ts" in it, and run resonance sweep'],
  [["--battery", "./x.ts"], 'with resonance init, set "battery: ./x.ts" in it'],
  [["--board", "./x.ts"], `--board: found ${resolve("x.ts")} (no such file`],
  [["--radio", "any", "--board", "./x.ts"], `--board: found ${resolve("x.ts")} (no such file`],
  [["--radio", "wifi", "--area", "9 km x 9 km"], "out of reach"],
  [["--radio", "any", "--area", "9000 km x 9000 km"], "out of reach"],
])("exits with code 2 and an explanation for %s", async (flags, sentence) => {
  const log = temporary.write("readings.csv", LOG);
  const { code, stderr } = await called("advise", log, ...flags, "--out", join(temporary.folder, "none"));
  expect([code, stderr]).toEqual([2, expect.stringContaining(sentence)]);
});

it("does not prompt if the log is unreadable", async () => {
  const { code, stdout, stderr } = await calledInTerminal("advise", temporary.write("notes.csv", "no,table\nat,all\n"));
  expect([code, stdout, stderr]).toEqual([2, "", expect.stringContaining("notes.csv")]);
});

it("reports an output folder that cannot be written", async () => {
  const log = temporary.write("readings.csv", LOG);
  const out = join(log, "advice"); // below a file
  const { code, stderr } = await called("advise", log, "--alarm", ">60 °C", "--out", out);
  expect([code, stderr]).toEqual([2, expect.stringContaining(`cannot be written to ${out}: not a directory`)]);
});

it("does not overwrite a user's scenario", async () => {
  const log = temporary.write("readings.csv", LOG);
  const own = temporary.write("scenario.yaml", "title: my own\n");
  const { code, stderr } = await called("advise", log, "--alarm", ">60 °C", "--out", temporary.folder);
  expect([code, stderr]).toEqual([2, expect.stringContaining("scenario.yaml")]);
  expect(readFileSync(own, "utf8")).toBe("title: my own\n");
});

it.each([
  ["3", true],
  ["5", false],
])("reads one node per column if --nodes equals the column count: %s", async (nodes, isEach) => {
  const rows = Array.from({ length: 9 }, (_, i) => `2026-03-01 10:0${i},${20 + i},${21 + i},${22 + i}`);
  const log = temporary.write("rooms.csv", ["time,hall [°C],loft [°C],cellar [°C]", ...rows].join("\n"));
  // An unknown board ends it before anything is simulated.
  const { stderr } = await called("advise", log, "--nodes", nodes, "--board", "abacus", "--out", temporary.folder);
  expect(messages.find(stderr, "columnsMatchNodeCount")).toEqual(isEach ? { count: "3" } : undefined);
  expect(stderr.includes("Only hall")).toBe(!isEach);
});

it.each([
  ["room 1,room 2,room 3", [], true],
  ["room 1,room 2,room 3", ["--nodes", "8"], false],
  ["room 1,hall,cellar", [], false],
])("reads one node per column if the column names differ only by a number: %s %j", async (names, flags, isEach) => {
  const rows = Array.from({ length: 9 }, (_, i) => `2026-03-01 10:0${i},${20 + i},${21 + i},${22 + i}`);
  const log = temporary.write("rooms.csv", [`time,${names}`, ...rows].join("\n"));
  // An unknown board ends it before anything is simulated.
  const { stderr } = await called("advise", log, ...flags, "--board", "abacus", "--out", temporary.folder);
  expect(messages.find(stderr, "numberedColumns")).toEqual(isEach ? { count: "3", example: "room" } : undefined);
  expect(stderr.includes("Only room 1 is read")).toBe(!isEach);
});
