/**
 * `resonance advise LOG` simulates protocols on a sensor log and recommends one. It writes advice.json, report.html and scenario.yaml.
 * `called` runs the command line; `sweepHere` keeps the simulations in the test's thread.
 */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse as parseCsv } from "csv-parse/sync";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { proseLines } from "../../../../reports/terminal-text.ts";
import { checkScenario } from "../../../../src/platform/node/scenario-file.ts";
import { called, calledInTerminal } from "../../../cli/call.ts";
import { type Temporary, temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";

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

describe("the advice for a log", () => {
  let out: string;
  let stdout: string;
  let headline: string;
  let advice: ReturnType<typeof JSON.parse>;
  beforeAll(async () => {
    const log = temporary.write("readings.csv", LOG);
    out = join(temporary.folder, "advice");
    const result = await called(
      "advise",
      log,
      "--alarm",
      ">60 °C",
      "--nodes",
      "3",
      "--battery-cost",
      "3 €",
      "--out",
      out,
    );
    expect(result.code, result.stderr).toBe(0);
    stdout = result.stdout;
    headline = headlineIn(out);
    advice = JSON.parse(readFileSync(join(out, "advice.json"), "utf8"));
  }, 240_000);

  it("fits 25 lines, apart from the note on validation", () => {
    const note = `${proseLines(advice.validation.text).join("\n")}\n`;
    expect(stdout).toContain(note);
    expect(stdout.replace(note, "").trimEnd().split("\n").length).toBeLessThanOrEqual(25);
  });

  it("ends on the answer and the report's path", () => {
    const closing = stdout.split("\n\n").at(-1).trimEnd().split("\n");
    expect(closing.pop()).toContain(join(out, "report.html"));
    expect(closing.join(" ")).toBe(`${advice.headline} ${advice.sentences[0]}`);
  });

  it("gives the delay of the slowest alarm, which includes the minute between two readings", () => {
    expect(stdout).toMatch(/^ *alarm delay +6\d(\.\d)? s/m);
    expect(advice.sentences[0]).toMatch(/ 6\d(\.\d)? s \(node-\d\)/);
  });

  it("leaves Resonance's encoder to the scenario's rules", () => {
    const checked = checkScenario({ file: join(out, "scenario.yaml"), seed: undefined, set: [] });
    const derived = checked.ok && checked.scenario.derived.map(({ path }) => path);
    expect(derived).toEqual(expect.arrayContaining(["encoder.range", "protocols.resonance.encoder.dimensions"]));
  });

  it("reports that neither of the two alarms is missed", () => {
    expect(stdout).toMatch(/missed alarms +none of \d+ \(at most/);
    expect(advice.alarms).toMatchObject([{ missed: 0 }, { missed: 0 }]);
  });

  it("gives the yearly cost, and does not suggest an option that was given", () => {
    expect(stdout).toContain("€ a year");
    expect(stdout).not.toContain("--nodes");
  });

  it("has the same headline in the terminal, on the page and in a rebuilt report", async () => {
    expect(stdout.replace(/\s+/g, " ")).toContain(headline);
    expect((await called("report", out)).code).toBe(0);
    expect(headlineIn(out)).toBe(headline);
  });

  it("has medians over the same seeds in the terminal, the page's CSV, its explorer and a metric's report", async () => {
    const [{ worlds }] = advice.arms;
    expect(stdout).toContain(`medians over ${worlds} seeds`);
    const page = readFileSync(join(out, "report.html"), "utf8");
    expect(page).not.toMatch(/means over seeds/i);
    const saved = decodeURIComponent(/href="data:[^,]*,([^"]*)" download="summary.csv"/.exec(page)![1]);
    const { stdout: printed } = await called("report", out, "--metric", "updates", "--format", "csv");
    const [own, reported] = [saved, printed].map((text) =>
      parseCsv(text, { columns: true, bom: true })
        .filter(({ metric, baseline }) => metric === "updates" && !baseline)
        .map(({ protocol, mean, n, statistic }) => [protocol, mean, n, statistic].join())
        .sort(),
    );
    expect(own).toEqual(reported);
    expect(own[0]).toContain(`,${worlds},median`);
  });

  it("includes a valid scenario with the given node count", () => {
    const checked = checkScenario({ file: join(out, "scenario.yaml"), seed: undefined, set: [] });
    expect(checked.ok && checked.scenario.settings.nodes.count).toBe(3);
  });

  it("is reproduced by a sweep of that scenario, in the same folder and in a new one", async () => {
    const sweepConclusion = async (folder: string) => {
      const sweep = await called("sweep", join(out, "scenario.yaml"), "--out", folder, "--json");
      expect(sweep.code, sweep.stderr).toBe(0);
      return JSON.parse(sweep.stdout).conclusion;
    };
    const inSameFolder = await sweepConclusion(out);
    const inNewFolder = await sweepConclusion(join(temporary.folder, "alone"));
    // Advice stops once it is certain, so its folder has medians. A sweep of the same seeds alone has means.
    expect(inNewFolder).toEqual(JSON.parse(JSON.stringify(inSameFolder).replaceAll('"median"', '"mean"')));
    expect(headlineIn(out)).toBe(headline);
    expect(advice.conclusion.groups[0].protocols.length).toBeGreaterThan(1);
    expect(inSameFolder).toEqual(advice.conclusion);
  }, 240_000);
});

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
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(sentence) });
});

it("does not prompt if the log is unreadable", async () => {
  const { code, stdout, stderr } = await calledInTerminal("advise", temporary.write("notes.csv", "no,table\nat,all\n"));
  expect({ code, stdout, stderr }).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining("notes.csv") });
});

it("reports an output folder that cannot be written", async () => {
  const log = temporary.write("readings.csv", LOG);
  const out = join(log, "advice"); // below a file
  const { code, stderr } = await called("advise", log, "--alarm", ">60 °C", "--out", out);
  expect({ code, stderr }).toEqual({
    code: 2,
    stderr: expect.stringContaining(`${out}: not a directory`),
  });
});

it("does not overwrite a user's scenario", async () => {
  const log = temporary.write("readings.csv", LOG);
  const own = temporary.write("scenario.yaml", "title: my own\n");
  const { code, stderr } = await called("advise", log, "--alarm", ">60 °C", "--out", temporary.folder);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining("scenario.yaml") });
  expect(readFileSync(own, "utf8")).toBe("title: my own\n");
});

it("asks about a column for each node, whatever --nodes and the headings suggest", async () => {
  const rows = Array.from({ length: 9 }, (_, i) => `2026-03-01 10:0${i},2${i}.1,2${i}.2,2${i}.3`);
  const log = temporary.write("rooms.csv", ["time,room 1,room 2,room 3", ...rows].join("\n"));
  // An unknown board ends it before anything is simulated.
  const words = ["advise", log, "--nodes", "3", "--board", "abacus", "--out", join(temporary.folder, "rooms")];
  expect(await called(...words)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/--value all.*--board abacus.*--value COLUMN/s),
  });
  expect((await called(...words, "--value", "all")).stderr).toMatch(/of 3 nodes.*--board/s);
});

it("has no alarm without --alarm, and then filters only noise", async () => {
  const log = temporary.write("quiet.csv", LOG);
  const out = join(temporary.folder, "quiet");
  const { code, stdout, stderr } = await called(
    "advise",
    log,
    "--nodes",
    "2",
    "--sockets",
    "yes",
    "--out",
    out,
    "--json",
  );
  expect(code, stderr).toBe(0);
  const { headline, alarms, confidence } = JSON.parse(stdout);
  expect([alarms, `${headline} ${confidence}`]).toEqual([[], expect.not.stringMatching(/alarm/)]);
  const { audience, protocols } = parse(readFileSync(join(out, "scenario.yaml"), "utf8"));
  expect(audience.alarm).toBeUndefined();
  const deltas = Object.values(protocols).flatMap(({ delta }) => delta ?? []);
  expect(deltas.length).toBeGreaterThan(0);
  expect(Math.max(...deltas)).toBeLessThanOrEqual(2.5 * audience.tolerance);
}, 240_000);
