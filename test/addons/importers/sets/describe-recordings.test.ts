import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { inspectFiles } from "../../../../src/addons/advise/draft/inspect-recordings.ts";
import { describeRecordings, type RecordingHints } from "../../../../src/addons/importers/api.ts";
import { inferHeldOut } from "../../../../src/addons/importers/sets/infer-labels.ts";
import { buildSensor } from "../../../../src/run/site/sensor.ts";
import {
  csv,
  edgeImpulse,
  type Files,
  filesOf,
  noise,
  openSet,
  readSet,
  TRIALS,
  writeFolder,
  zip,
} from "./examples.ts";

const infer = (files: Files, hints: RecordingHints = {}, path = ".") =>
  describeRecordings([join(writeFolder(files), path)], hints);
const named = (names: string) => filesOf(names.split(" "), ".csv", csv);
const BY_FILE = { group: "file" };
const CROSSED = "ann/walk_1 ann/sit_1 bob/walk_1 bob/sit_1";

describe("describing recordings", () => {
  it.each([
    [TRIALS.join(" "), BY_FILE, { state: "folder", group: "file", rateHz: 50, channels: ["x"], resample: undefined }],
    ["Walk1-2025 Walk2-2025 Sit1-2025 Sit_2-2025", BY_FILE, { state: "name", group: "file" }],
    ["s1/walk s1/sit s2/walk s2/sit", { group: "folder" }, { state: "name:1", group: "folder" }],
    ["a/t1 a/t2 b/t1 b/t2", BY_FILE, { state: "folder", group: "file" }],
    ["idle wave", {}, { state: "name:1", group: "none" }],
    ["train/a/1 train/b/2 test/a/3 test/b/4", {}, { state: "folder", heldOut: ["test/"] }],
    [CROSSED, { state: "name", group: "folder" }, { state: "name", group: "folder" }],
    [CROSSED, { group: "folder" }, { state: "name:1", group: "folder" }],
  ])("infers settings that load for %s %j", (names, hints, expected) => {
    const { sensor } = infer(named(names), hints)!;
    expect(sensor).toMatchObject(expected);
    expect(readSet(writeFolder(named(names)), { ...sensor, rateHz: undefined }).states).toHaveLength(2);
  });

  it.each([
    ["--state", named(CROSSED)],
    ["--state", named("1 2 3")],
    [/^(?!.*--state name).*--state COLUMN/, named("idle.1657588654 idle.1657588655")],
    ['--rate "50 Hz"', filesOf(TRIALS, ".csv", (values) => values.map((x, at) => `${4000 + 20 * at},${x}`).join("\n"))],
    ["--state", named("a1/data a2/data b1/data b2/data")],
    ["--rate", filesOf(TRIALS, ".csv", (values) => values.join("\n"))],
    ["--rate", filesOf(TRIALS, ".csv", (values) => csv(values, 0.05).replace("time (s)", "timestamp"))],
  ])("asks for %s rather than guess", (flag, files) => {
    expect(() => infer(files)).toThrow(flag);
  });

  it("asks all questions at once, while inspect lists the files", () => {
    const folder = writeFolder(filesOf(CROSSED.split(" "), ".csv", (values) => values.join("\n")));
    expect(() => describeRecordings([folder])).toThrow(/--state.*--group.*--rate/);
    expect(inspectFiles([folder], {}, {}).data).toMatchObject({
      files: Array(4).fill({ columns: ["column 1"] }),
      undecided: [{ flag: "--state" }, { flag: "--group" }, { flag: "--rate" }],
    });
  });

  it("leaves out a copy of the label, a counter and a constant, but neither a switch nor what the user names", () => {
    const row = (x: number, at: number) => [at / 50, x, Number(x > 20), at % 16, 3.7, at < 20 ? "0,ok" : "1,worn"];
    const files = filesOf(TRIALS, ".csv", (values) =>
      ["time (s),x,door,seq,battery,code,state", ...values.map(row)].join("\n"),
    );
    for (const path of [".", "ok/trial-1.csv"]) {
      const { sensor, notes } = infer(files, path === "." ? BY_FILE : {}, path)!;
      expect(sensor.channels).toEqual(["x", "door"]);
      expect(notes.join()).toMatch(/seq.*battery.*code/);
    }
    expect(infer(files, { ...BY_FILE, channels: ["x", "code"] })!.sensor.channels).toEqual(["x", "code"]);
  });

  it.each([
    [[1, 102, 1, 1, 1, 1], ["ok/trial-2.csv"]],
    [[1, 1, 1, 1 / 9.8, 1, 1], ["worn/trial-1.csv"]],
    [[1, 3, 9, 100, 100, 100], undefined],
  ])("names recordings in other units, but no loud state: %j", (gains, expected) => {
    const files = TRIALS.map((name, at) => [`${name}.csv`, csv(noise(at).map((x) => x * gains[at]!))]);
    const { scenario, text } = openSet(writeFolder(Object.fromEntries(files)));
    const { diagnostics } = buildSensor(scenario.settings.sensor, text);
    expect(diagnostics.find(({ code }) => code === "mixed-units")?.values.recordings).toEqual(expected);
  });

  it("trains on the only group of a state", () => {
    const heldOut = (rare: string) =>
      infer(named(`s1/walk s1/sit s2/walk s2/sit s3/walk s3/sit ${rare}/fall`), { group: "folder" })!.sensor.heldOut;
    expect([heldOut("s1"), heldOut("s2")]).toEqual([["s2"], undefined]);
  });

  it("measures each recording's rate", () => {
    const { sensor, recordings } = infer(
      { ...named(TRIALS.join(" ")), "ok/trial-0.csv": csv(noise(9), 200) },
      BY_FILE,
    )!;
    expect(sensor).toMatchObject({ rateHz: 50, resample: true });
    expect(recordings[0]).toMatchObject({ name: "ok/trial-0.csv", states: ["ok"], rateHz: 200, durationS: 0.2 });
  });

  it("follows Edge Impulse's labels and split", () => {
    const spans = [
      { startIndex: 0, endIndex: 38, label: "a" },
      { startIndex: 39, endIndex: 39, label: "b" },
    ];
    const files = [
      { path: "testing/old.1.json", label: { type: "multi-label", labels: spans } },
      { path: "training/old.3.json", label: { type: "label", label: "a" } },
    ];
    const names = ["testing/old.1", "testing/testing.2", "training/b.4", "training/old.3"];
    const archive = zip({ ...filesOf(names, ".json", edgeImpulse), "info.labels": JSON.stringify({ files }) });
    const { sensor, recordings } = infer({ "a.zip": archive }, {}, "a.zip")!;
    expect(sensor).toMatchObject({ state: "label", heldOut: ["testing/"], rateHz: 50 });
    expect(recordings.map(({ states }) => states)).toEqual([["a", "b"], [], ["b"], ["a"]]);
  });

  it("follows Edge Impulse's structured labels and categories, and warns of a split that does not", () => {
    const names = ["fan.1", "fan.2", "pump.1", "pump.2"];
    const spans = [
      { startIndex: 0, endIndex: 19, label: "ok" },
      { startIndex: 20, endIndex: 39, label: "worn" },
    ];
    const files = names.map((name) => ({
      path: `${name}.json`,
      category: name === "pump.1" ? "testing" : "training",
      label: { type: "unlabeled" },
    }));
    const structuredLabels = Object.fromEntries(files.map(({ path }) => [path, spans]));
    const set = {
      ...filesOf(names, ".json", edgeImpulse),
      "info.labels": JSON.stringify({ version: 1, files }),
      "structured_labels.labels": JSON.stringify({ version: 1, type: "structured-labels", structuredLabels }),
    };
    const { sensor, recordings } = infer(set)!;
    expect(sensor).toMatchObject({ state: "label", group: "file", heldOut: ["pump.1.json"] });
    expect(recordings.map(({ states }) => states)).toEqual(Array(4).fill(["ok", "worn"]));
    const folder = writeFolder(set);
    const isWarned = (heldOut?: readonly string[]) => {
      const { scenario, text } = openSet(folder, { state: "label", heldOut });
      return buildSensor(scenario.settings.sensor, text).diagnostics.some(({ code }) => code === "test-split-ignored");
    };
    expect([isWarned(), isWarned(sensor.heldOut)]).toEqual([true, false]);
  });

  it("keeps Sensor Logger's sensors apart", () => {
    const table = (values: number[]) =>
      `time,seconds_elapsed,x\n${values.map((x, at) => `${1761486425000 + 20 * at}000000,${at / 50},${x}\n`).join("")}`;
    const files = filesOf(TRIALS, ".zip", (values) =>
      zip({
        "Accelerometer.csv": table(noise(9)),
        "Gyroscope.csv": table(values),
        "Metadata.csv": "",
        "Annotation.csv": "",
      }),
    );
    expect(infer(files, BY_FILE)!.sensor).toMatchObject({ channels: ["Accelerometer.x"], state: "folder", rateHz: 50 });
    expect(readSet(writeFolder(files), { channels: ["Gyroscope.x"] })).toMatchObject({
      samples: TRIALS.flatMap((_, at) => noise(at)),
      skipped: undefined,
    });
  });

  it("tells one labelled signal from other files", () => {
    const log = (stepS: number) =>
      `time (s),x,y,state\n${noise(1)
        .map((x, at) => `${at * stepS},${x},${-x},${at < 20 ? "ok" : "worn"}\n`)
        .join("")}`;
    const files = {
      "signal.csv": log(1),
      "slow.csv": log(60),
      "plain.csv": csv(noise(1)),
      "mesh.json": "{}",
      "log.zip": zip({ "a.csv": log(60), "notes.txt": "none" }),
    };
    expect(infer(files, {}, "signal.csv")!.sensor).toMatchObject({ channels: ["x", "y"], state: "state", rateHz: 1 });
    expect(infer(files, { state: "state" }, "slow.csv")).toBeDefined();
    for (const name of ["slow.csv", "plain.csv", "mesh.json", "log.zip", "missing.csv", "plain.csv/a"])
      expect(infer(files, {}, name)).toBeUndefined();
  });

  it("holds out other groups only if the default misses a state", () => {
    const split = (states: string) =>
      inferHeldOut(
        [...states].map((state, at) => ({
          name: "",
          group: `g${at}`,
          states: [state],
          rateHz: 1,
          samples: 1,
          durationS: 1,
        })),
      );
    expect(split("aaabbb")).toBeUndefined();
    expect(split("abcabc")).toEqual(["g1", "g2", "g3"]);
  });
});

it("leaves a table of messages to the reader of logs, unless its sentences only describe the states", () => {
  const open = (period: number) => () => {
    const rows = Array.from(
      { length: 80 },
      (_, i) => `${(i * 7) % 11},${i < 40 ? "up" : "down"},Fan ${Math.floor(i / period)} is running`,
    );
    return describeRecordings([join(writeFolder({ "a.csv": `Flag,State,Content\n${rows.join("\n")}` }), "a.csv")]);
  };
  expect(open(1)()).toBeUndefined();
  expect(open(40)).toThrow("--rate");
});
