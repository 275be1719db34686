// The question which recordings form a group, in a scenario and in `init`.
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { AmbiguousSetError, describeRecordings } from "../../../src/addons/importers/api.ts";
import { loadScenarios } from "../../../src/features/train/plan.ts";
import { completeRefusal } from "../../../src/platform/node/refusal.ts";
import { openScenarioText } from "../../../src/platform/node/scenario-file.ts";
import { buildSensor } from "../../../src/run/site/sensor.ts";
import { csv, type Files, filesOf, noise, TRIALS, wav, writeFolder, zip } from "./sets/examples.ts";

const named = (names: string) => filesOf(names.split(" "), ".csv", csv);

/** A table whose further columns have one line of values for each 40 rows. */
function table(headings: string, lines: readonly string[]): string {
  const rows = lines.flatMap((line, at) => noise(at).map((x, row) => `${(40 * at + row) / 50},${x},${line}`));
  return [`time (s),x,${headings}`, ...rows].join("\n");
}
const RUNS = ["1,ann,mon,ok", "1,ann,mon,worn", "2,ann,tue,ok", "2,ann,tue,worn", "3,bob,tue,ok", "3,bob,tue,worn"];
const IN_TABLE = { file: "a.csv", state: "state" };

function open(folder: string, settings: object, others: object = {}) {
  const sensor = { kind: "windows", file: ".", channels: ["x"], rate: "50 Hz", window: "0.2 s", state: "folder" };
  const text = stringify({ topology: "line", sensor: { ...sensor, ...settings }, protocols: ["mqtt"], ...others });
  const request = { file: join(folder, "study.yaml"), set: [], seed: undefined, text };
  return { request, opened: openScenarioText(text, request) };
}

/** The values that a scenario is offered for its groups. */
function answersOf(folder: string, settings: object, others?: object): unknown[] {
  const { opened } = open(folder, settings, others);
  if (opened.ok) return [];
  expect(opened.problems.map(({ path }) => path)).toEqual(["sensor.group"]);
  return opened.problems[0]!.question!.answers.map(({ values }) => values[0]![1]);
}

function groupsOf(folder: string, settings: object, others?: object): string[] {
  const { scenario, text } = open(folder, settings, others).opened;
  const { recordings } = buildSensor(scenario.settings.sensor, text).signal!;
  return [...new Set(recordings.map(({ group }) => group))];
}

const CASES: readonly [name: string, files: Files, settings: { file?: string; state?: string }, answers: string[]][] = [
  ["trials", named(TRIALS.join(" ")), {}, ["name:2", "file", "none"]],
  ["files that share no part", named("a/1 a/2 b/3 b/4"), {}, ["file", "none"]],
  ["WAV files", filesOf(["a/1", "a/2", "b/3", "b/4"], ".wav", wav), { channels: ["audio"] }, ["file", "none"]],
  ["an archive", { "a.zip": zip(named("a/1 a/2 b/3 b/4")) }, { file: "a.zip" }, ["file", "none"]],
  ["people's folders", named("s1/walk s1/sit s2/walk s2/sit"), { state: "name" }, ["folder", "file", "none"]],
  [
    "a column in each file",
    Object.fromEntries(["ann", "bob", "ann", "bob"].map((who, at) => [`${"aabb"[at]}/${at}.csv`, table("who", [who])])),
    {},
    ["who", "file", "none"],
  ],
  ["one table", { "a.csv": table("run,subject,day,state", RUNS) }, IN_TABLE, ["subject", "run", "day", "none"]],
];

describe.each(CASES)("recordings in %s", (_, files, settings, answers) => {
  it("are asked for their groups, and each answer gives another split", () => {
    const folder = writeFolder(files);
    expect(answersOf(folder, settings)).toEqual(answers);
    const splits = answers.map((group) => groupsOf(folder, { ...settings, group }));
    expect(new Set(splits.map(String)).size).toBe(answers.length);
    expect(splits.at(-1)![0]).toBe("block-1");
  });

  it("get the same question from init, which drafts each answer", () => {
    const sources = [join(writeFolder(files), settings.file ?? ".")];
    const hints = { state: settings.state ?? "folder" };
    const questions = [
      expect.objectContaining({ answers: Object.fromEntries(answers.map((one) => [one, expect.any(String)])) }),
    ];
    expect(() => describeRecordings(sources, hints)).toThrow(AmbiguousSetError);
    expect(() => describeRecordings(sources, hints)).toThrow(expect.objectContaining({ questions }));
    for (const group of answers) expect(describeRecordings(sources, { ...hints, group })!.sensor.group).toBe(group);
  });
});

describe("the question about groups", () => {
  it("is not asked if every split by groups would leave a state on one side", () => {
    const groupOf = (files, settings) => open(writeFolder(files), settings).opened.scenario.settings.sensor.group;
    expect(groupOf(named("a/1 b/2"), {})).toBe("none");
    const byColumn = { "1.csv": table("state", ["ok"]), "2.csv": table("state", ["worn"]) };
    expect(groupOf(byColumn, { state: "state" })).toBe("none");
  });

  it("is asked for a list of files, and for the recordings that node names", () => {
    const file = ["a/1.csv", "a/2.csv", "b/3.csv", "b/4.csv"];
    expect(answersOf(writeFolder(named("a/1 a/2 b/3 b/4")), { file })).toEqual(["file", "none"]);
    const folder = writeFolder({ "a.csv": table("take,who,day,state", RUNS) });
    expect(answersOf(folder, { ...IN_TABLE, node: "take" })).toEqual(["take", "who", "day", "none"]);
    expect(groupsOf(folder, { ...IN_TABLE, node: "take", group: "none" })[0]).toBe("block-1");
  });

  it("is not asked of one recording, of a stated split, or of a stored scenario, which keeps a group for each file", () => {
    expect(answersOf(writeFolder({ "a.csv": table("run,state", ["1,ok", "1,worn"]) }), IN_TABLE)).toEqual([]);
    const folder = writeFolder(named("a/1 a/2 b/3 b/4"));
    const byFile = groupsOf(folder, { group: "file" });
    expect(groupsOf(folder, { heldOut: ["a/1.csv", "b/3.csv"] })).toEqual(byFile);
    expect(groupsOf(folder, {}, { resolved: true })).toEqual(byFile);
  });

  it("is answered by a sweep, also for training", () => {
    const sweep = { "sensor.group": ["file", "none"] };
    const { request } = open(writeFolder(named("a/1 a/2 b/3 b/4")), {}, { sweep });
    expect(loadScenarios(request).map(({ settings }) => settings.sensor.group)).toEqual(["file", "none"]);
  });

  it("comes in one refusal with the others", () => {
    const site = { topology: undefined, nodes: { count: 2, placement: "line" }, radio: { listening: "lpl" } };
    const { request, opened } = open(writeFolder(named("a/1 a/2 b/3 b/4")), {}, site);
    const paths = completeRefusal(request, opened.problems, "run").problems.map(({ path }) => path);
    expect(paths).toEqual(expect.arrayContaining(["channel.environment", "sensor.group"]));
  });
});
