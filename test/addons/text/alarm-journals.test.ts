/** A journal repeats each alarm in the state that ends it. The whole file decides what its numbers and its event column mean. */
import { readFileSync } from "node:fs";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { loadStudyHeader, saveStudyHeader } from "../../../src/platform/node/study-header.ts";
import { run } from "../../../src/run/run.ts";
import { RESOLVED_FILE } from "../../../src/run/store/result-folder.ts";
import { SweepStore } from "../../../src/study/store/sweep-store.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SCENARIO = `
title: journal
nodes: { count: 1, board: raspberry-pi-4, bootSpread: 0 s, samplingPhase: aligned }
topology: line
sensor: { kind: text, file: log.csv, event: state }
audience: { who: sink, grace: 1 min }
reporting: { silence: off }
encoder: letter-grams
protocols:
  masked: { kind: mqtt-deadband, delta: 0, numbers: false }
  resonance: { threshold: 0.001, payload: text }
`;
const STATES = "sensor.eventValues=[raised]";
const COARSE = "protocols.resonance.threshold=0.5";

/** Each row is "state,text". They are ten minutes apart. */
const logOf = (rows: readonly string[]) =>
  ["timestamp,state,text", ...rows.map((row, i) => `${1767225600 + 600 * i},${row}`)].join("\n");

function metricsOf(rows: readonly string[], ...set: string[]) {
  const { protocols } = run(scenarioOf(SCENARIO, set), () => logOf(rows)).result;
  return Object.fromEntries(Object.entries(protocols).map(([name, { metrics }]) => [name, metrics]));
}

const FAULTS = [
  "The belt of the east conveyor runs off its track",
  "Smoke was found within a duct above dryer north",
  "Hydraulic pressure keeps falling quickly by press",
];
const JOURNAL = FAULTS.flatMap((text) => [`raised,${text}`, `cleared,${text}`]);
const FREEZERS = ["raised", "cleared"].flatMap((state) => [1, 2, 3, 4].map((n) => `${state},Freezer ${n} is warm`));

describe("an all-clear", () => {
  it("is missed by a filter that takes it for a repeat of its alarm", () => {
    const { masked, resonance } = metricsOf(JOURNAL, STATES, COARSE);
    expect(masked).toMatchObject({ missedEvents: 0, allClears: 3, missedAllClears: 0 });
    expect(resonance).toMatchObject({ missedEvents: 0, allClears: 3, missedAllClears: 1 });
  });

  it("is urgent, unlike a routine row", () => {
    const rows = [...JOURNAL, "info,Shift ends", "info,Lights off"];
    const { urgent } = metricsOf(rows, STATES, "protocols.urgent={ kind: mqtt, only: urgent }");
    expect(urgent).toMatchObject({ missedAllClears: 0, samples: 8, updates: 6 });
  });

  it("makes no other row of its text urgent", () => {
    const rows = ["info", "info", "raised", "info", "info"].flatMap((state) => [
      `${state},Valve moved`,
      "info,Shift ends",
    ]);
    const { urgent } = metricsOf(rows, STATES, "protocols.urgent={ kind: mqtt, only: urgent }");
    expect(urgent).toMatchObject({ events: 1, allClears: 1, missedAllClears: 0, updates: 2 });
  });

  it("needs an earlier alarm, and counts once for each state", () => {
    const states = ["cleared", "raised", "acknowledged", "cleared", "cleared"];
    const rows = states.map((state) => `${state},${FAULTS[0]}`);
    expect(metricsOf(rows, STATES).masked.allClears).toBe(2);
  });

  it("is not measured in a log that has none", () => {
    const { masked } = metricsOf([`raised,${FAULTS[0]}`, "info,Shift ends"], STATES);
    expect(masked.missedAllClears ?? undefined).toBeUndefined();
  });
});

describe("numbers", () => {
  it("are masked in routine texts where the texts mark their own alarms", () => {
    const rows = [1, 2, 3, 4].map((n) => `,Cycle ${n} is done`).concat(",Belt stalls");
    const { masked } = metricsOf(rows, "sensor.event=text", "sensor.eventValues=[Belt stalls]");
    expect(masked).toMatchObject({ samples: 5, updates: 2, missedEvents: 0 });
  });

  it("name devices where the log clears them separately", () => {
    expect(metricsOf(FREEZERS, STATES).masked).toMatchObject({ trueEvents: 4, missedEvents: 3, allClears: 4 });
  });

  it("are readings where the all-clears have others", () => {
    const rows = [...[91, 93, 95].map((n) => `raised,Oil is at ${n} degrees`), "cleared,Oil is at 70 degrees"];
    expect(metricsOf(rows, STATES).masked).toMatchObject({ trueEvents: 1, missedEvents: 0, allClears: 1 });
  });

  it.each([
    ["words", 1],
    ["devices", 1],
    ["text", 4],
  ])("follow the written rule %s in a log without all-clears", (rule, alarms) => {
    expect(metricsOf(FREEZERS.slice(0, 4), STATES, `sensor.alarms=${rule}`).masked.trueEvents).toBe(alarms);
  });
});

it.each([
  ["most of its rows", [], 3],
  ["any of its rows under the rule of stored runs", ["sensor.alarms=legacy", "resolved=true"], 5],
])("the kind of an event column follows from %s", (_, set, alarms) => {
  const tickets = ["T1,Belt torn", "T1,Conveyor is down", "T2,Duct smokes", "T2,Fire in the dryer", "alarm,Siren test"];
  expect(metricsOf(tickets, ...set).masked.trueEvents).toBe(alarms);
});

describe("init", () => {
  async function draft(name: string, rows: readonly string[]) {
    const [log, file] = [temporary.write(`${name}.csv`, logOf(rows)), `${temporary.folder}/${name}.yaml`];
    const { stdout } = await called("init", log, "--value", "text", "--event", "state=raised", "--out", file, "--json");
    const drafted = JSON.parse(stdout);
    return { ...drafted, settings: parse(drafted.scenario) };
  }

  it.each([
    ["words", JOURNAL],
    ["devices", FREEZERS],
  ])("writes the rule %s that it found, for a node with a battery", async (rule, rows) => {
    const { settings } = await draft(rule, rows);
    expect([settings.sensor.alarms, settings.nodes.board]).toEqual([rule, "nrf52840"]);
  });

  it("drafts a threshold that keeps the all-clears", async () => {
    const { file } = await draft("kept", [...JOURNAL, ...JOURNAL]);
    const { resonance } = JSON.parse((await called("run", file, "--only", "resonance", "--json")).stdout).protocols;
    expect(resonance.metrics).toMatchObject({ allClears: 6, missedAllClears: 0, missedEvents: 0 });
  });

  it("reads a journal with hexadecimal record numbers as messages", async () => {
    const rows = Array.from({ length: 24 }, (_, n) => {
      const state = n % 2 ? "Deasserted" : "Asserted";
      return `${(35 + n).toString(16)} | 2026-03-02 | 10:${10 + n}:00 | Fan #0x41 | Lower Critical going low | ${state}`;
    });
    const { stdout } = await called(
      "init",
      temporary.write("records.log", rows.join("\n")),
      "--value",
      "column 5",
      "--node",
      "none",
      "--event",
      "column 6=Asserted",
      "--json",
    );
    expect(parse(JSON.parse(stdout).scenario).sensor.kind).toBe("text");
  });

  it("lifts the mask for MQTT-SN too, where it hides alarms", async () => {
    const { sweep } = (await draft("unmasked", FREEZERS)).settings;
    expect(sweep).toMatchObject({ "encoder.codes": [false, true], "protocols.mqtt-sn.numbers": [false, true] });
  });

  it("offers a distilled table only for enough texts", async () => {
    const wordOf = (n: number) => n.toString(20).replace(/\d/g, (digit) => "qrstuvwxyz"[Number(digit)]);
    const many = Array.from({ length: 60 }, (_, n) => `raised,The valve ${wordOf(n)} is stuck`);
    // A table is trained on the texts without their states.
    const few = many.slice(0, 30).flatMap((row) => [row, row.replace("raised", "cleared")]);
    expect((await draft("few", few)).distilledFlags).toBeUndefined();
    expect((await draft("many", [...many, "info,Shift ends"])).distilledFlags).toContain("encoder.kind=distilled");
  });
});

it.each([
  ["0.15.0", 4],
  ["0.14.0", 1],
])("a folder of version %s keeps its count of alarms", async (version, alarms) => {
  const { folder, write } = temporary;
  write("log.csv", logOf(FREEZERS));
  const out = `run-${version}`;
  await called("run", write("site.yaml", SCENARIO), "--set", STATES, "--only", "masked", "--out", `${folder}/${out}`);
  write(
    `${out}/manifest.json`,
    JSON.stringify({ ...JSON.parse(readFileSync(`${folder}/${out}/manifest.json`, "utf8")), version }),
  );
  const { stdout } = await called("run", `${folder}/${out}/${RESOLVED_FILE}`, "--only", "masked", "--json");
  expect(JSON.parse(stdout).protocols.masked.metrics.trueEvents).toBe(alarms);
});

describe("the rule `legacy`", () => {
  const { folder, write } = temporary;
  const alarmsOf = async (...command: string[]) =>
    JSON.parse((await called(...command, "--json")).stdout).protocols.masked.metrics.trueEvents;
  const site = () => {
    write("log.csv", logOf(FREEZERS));
    return write("site.yaml", SCENARIO);
  };

  it("is refused in a new scenario", async () => {
    const { code, stdout } = await called("validate", site(), "--set", "sensor.alarms=legacy", "--json");
    expect({ code, ...JSON.parse(stdout) }).toMatchObject({ code: 2, problems: [{ path: "sensor.alarms" }] });
  });

  it("holds for a checkpoint of 0.14.0", async () => {
    const out = `${folder}/saved`;
    expect(await alarmsOf("run", site(), "--set", STATES, "--save-at", "5 min", "--out", out)).toBe(4);
    const checkpoint = JSON.parse(readFileSync(`${out}/checkpoint.json`, "utf8"));
    const file = write("saved/earlier.json", JSON.stringify({ ...checkpoint, version: "0.14.0" }));
    expect(await alarmsOf("resume", file, "--fresh")).toBe(1);
  });

  it("holds for a cell and the page of a sweep of 0.14.0", async () => {
    const out = `${folder}/swept`;
    await called("sweep", site(), "--set", STATES, "--seeds", "2", "--out", out);
    const cell = ["run", out, "--cell", "0", "--seed", "1"];
    expect(await alarmsOf(...cell)).toBe(4);
    {
      using store = await SweepStore.open(`${out}/results.sqlite`);
      saveStudyHeader(store, { ...loadStudyHeader(store), version: "0.14.0" });
    }
    expect(await alarmsOf(...cell)).toBe(1);
    await called("report", out, "--with-log");
    const [, asked] = /id="live-data">(.*?)<\/script>/s.exec(readFileSync(`${out}/report.html`, "utf8"));
    expect(parse(JSON.parse(asked).scenario).sensor.alarms).toBe("legacy");
  });
});
