/** Without `--with-log`, a page and its charts have nothing from a log's rows. The logs are invented, and hold canaries. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { decodeBase85 } from "../../../src/addons/browser/embed/base85.ts";
import { missStatistics } from "../../../src/study/missed-alarms.ts";
import { LogFilter } from "../../../src/views/run/log-filter.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const { folder, write, remove } = temporaryFolder();
afterAll(remove);

const time = (minute: number) => new Date(Date.UTC(2031, 2, 2, 0, minute)).toISOString();
const table = (head: string, count: number, row: (i: number) => string) =>
  [head, ...Array.from({ length: count }, (_, i) => row(i))].join("\n");

write(
  "pulse.csv",
  table("timestamp,patient,value", 200, (i) => {
    const value = { 100: "137.8125", 102: "137.8125", 140: "CANARY-CELL" }[i] ?? 70 + ((i * 7) % 5) / 4;
    return `${time(i >> 1)},${i % 2 === 0 ? "MrsCanary" : "MrCanary"},${value}`;
  }),
);
write(
  "door.csv",
  table("timestamp,door,fault,text", 60, (i) => {
    const [fault, text] = i % 20 === 9 ? [1, `code CANARY${i} was rejected`] : ["", `canary badge ${i % 7} opened it`];
    return `${time(3 * i)},${i % 2 === 0 ? "CanaryVault" : "CanaryLab"},${fault},${text}`;
  }),
);
write(
  "steps.csv",
  table("group,x,state", 1600, (i) => {
    const isWalking = Math.floor(i / 50) % 2 === 1;
    return `canary-${Math.floor(i / 400)},${i % 97 === 0 ? 137.8125 : (isWalking ? 90 : 9) * Math.sin(i)},${isWalking ? "walk" : "sit"}`;
  }),
);

const RADIO = "radio: { kind: ieee802154, listening: lpl }";
const LINE = `nodes: { placement: { kind: line, spacing: 10 m } }\nchannel: { environment: ideal }\n${RADIO}`;
const SCENARIOS = {
  // The range is too narrow, so that a warning quotes the highest reading. A copy's name is in an assumption.
  readings: `nodes: { count: 3, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
${RADIO}
sensor: { kind: csv, file: pulse.csv, node: patient, farReadings: events }
audience: { alarm: { above: 100 } }
encoder: { kind: level-hdc, range: [60, 120] }
protocols: { mqtt-sn: { delta: 5 }, resonance: { threshold: 0.1 } }`,
  // So few dimensions confuse texts.
  texts: `${LINE}
sensor: { kind: text, file: door.csv, text: text, node: door, event: fault }
encoder: { kind: letter-grams, dimensions: 8 }
protocols: { mqtt: {}, resonance: { threshold: 0.1 } }`,
  windows: `duration: 2 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
${RADIO}
sensor: { kind: windows, file: steps.csv, channels: [x], state: state, group: group, rate: 10 Hz, window: 1 s }
encoder: { kind: trained, model: model.json, dimensions: 8, filters: [6], hidden: [12], steps: 100 }
protocols: { send-all: {} }`,
};

/** A name, a text, the alarm's reading or its time. A chart's coordinates can have any digits, so a reading must stand alone. */
const CANARY = /canary|(?<=[:[,] ?|… |to )137\.8\d*(?=[,\])} ])(?![^<]*\/>)|2031-03-02 00:50/gi;

/** The canaries in a folder's page, in its packed parts and in the files beside it, by file. */
function findCanaries(out: string): { [file: string]: string[] } {
  const beside = ["charts", "data"].flatMap((name) =>
    existsSync(join(out, name)) ? readdirSync(join(out, name)).map((file) => `${name}/${file}`) : [],
  );
  const unpack = (_, packed: string) => gunzipSync(decodeBase85(packed)).toString();
  const found = ["report.html", ...beside].map((file) => {
    const text = readFileSync(join(out, file), "utf8")
      // The simulator's own code is the same in every page.
      .replace(/<script type="application\/gzip" id="packed-(?:engine|live)">[^<]*/g, "")
      .replace(/<script type="application\/gzip"[^>]*>([^<]*)/g, unpack)
      .replace(/ d="[^"]*"/g, "");
    return [file, [...new Set(text.match(CANARY))]];
  });
  return Object.fromEntries(found.filter(([, canaries]) => canaries.length > 0));
}

const hasNotice = (out: string) => readFileSync(join(out, "report.html"), "utf8").includes('id="without-log"');

async function succeeds(...words: string[]) {
  const { code, stderr } = await called(...words);
  expect(code, stderr).toBe(0);
}

/** The page has canaries only while it was last written with the flag. */
async function expectHidden(out: string) {
  expect([findCanaries(out), hasNotice(out)]).toEqual([{}, true]);
  await succeeds("report", out, "--with-log", "--png");
  expect(findCanaries(out)).toHaveProperty(["report.html"]);
  expect(hasNotice(out)).toBe(false);
  await succeeds("report", out);
  expect(findCanaries(out)).toEqual({});
  expect(readdirSync(join(out, "charts")).filter((file) => /belief|heard|states|\.png$/.test(file))).toEqual([]);
}

describe.each([["run"], ["sweep", "--seeds", "2"]])("%s", (verb, ...flags) => {
  it.each(Object.keys(SCENARIOS))("hides a log of %s", async (name) => {
    const out = join(folder, `${verb}-${name}`);
    await succeeds(verb, write(`${name}.yaml`, SCENARIOS[name]), ...flags, "--out", out);
    await expectHidden(out);
  });
});

it("a run's page counts the alarm of a shared log once, as the terminal does", async () => {
  const rows = Array.from({ length: 40 }, (_, row) => `2031-03-02 00:${10 + row},${row % 20 === 9 ? 137.8 : 70}`);
  write("shared.csv", `timestamp,value\n${rows.join("\n")}\n`);
  const scenario = SCENARIOS.readings.replace("pulse.csv, node: patient", "shared.csv");
  const out = join(folder, "shared");
  const { stdout } = await called("run", write("shared.yaml", scenario), "--out", out);
  const countIn = (text) => /any\sof\sthe\s(\d+)/.exec(text)[1];
  expect([stdout, readFileSync(join(out, "report.html"), "utf8")].map(countIn)).toEqual(["2", "2"]);
  expect(findCanaries(out)).toEqual({});
});

it("advise hides its log", async () => {
  const out = join(folder, "advice");
  const options = [
    "--node",
    "patient",
    "--far-readings",
    "events",
    "--alarm",
    ">100",
    "--sockets",
    "yes",
    "--time",
    "10 s",
  ];
  await succeeds("advise", join(folder, "pulse.csv"), ...options, "--out", out);
  expect(readFileSync(join(out, "advice.json"), "utf8")).toMatch(/Canary, 2031-03-02 00:50/);
  expect([findCanaries(out), hasNotice(out)]).toEqual([{}, true]);
});

it("a page without a log has its readings, and no notice", async () => {
  const out = join(folder, "generated");
  const scenario = `duration: 10 min\n${LINE}\nsensor: { kind: vibration }\nprotocols: [mqtt]`;
  await succeeds("run", write("generated.yaml", scenario), "--out", out);
  expect([existsSync(join(out, "charts/belief.svg")), hasNotice(out)]).toEqual([true, false]);
});

it("counts a log's alarms as the whole study does, without their times", () => {
  const outcome = (node, startMs, delayS) => ({ node, source: "", startMs, lastsS: 137.8125, delayS, staleS: 1 });
  const run = [outcome("a", 5e11, null), outcome("b", 5e11, 2), outcome("a", 6e11, 2), outcome("b", 6e11, 2)];
  const measures = { events: 4, missedEvents: 1 };
  const arm = { kind: "mqtt", worlds: [measures, measures], fates: [run, run] };
  const filtered = new LogFilter([], "").apply(arm);
  expect(missStatistics(arm)).toMatchObject({ alarms: 2, everMissed: 1 });
  expect(missStatistics(filtered)).toEqual(missStatistics(arm));
  expect(JSON.stringify(filtered)).not.toMatch(/00000000000|137/);
});

it("renames whole names only, and keeps those that are short or in the scenario", () => {
  const filter = new LogFilter(["Ann", "Ann-2", "a.b(c)", "7", "4711", "Boiler"], "faults: [{ who: [Boiler] }]");
  expect(filter.apply({ text: "Ann, Ann-2, Annex, a.b(c), axb(c), 7, 4711, 0.4711 and Boiler", level: "Ann" })).toEqual(
    {
      text: "anonymous-1, anonymous-2, Annex, anonymous-3, axb(c), 7, anonymous-4, 0.4711 and Boiler",
      level: "Ann",
    },
  );
});
