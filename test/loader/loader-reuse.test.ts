// A sweep reuses one `ScenarioLoader`, which parses the file once, for many sets of overrides (as `--set` takes them).
// `scenarios()` generates random valid scenarios.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ScenarioLoader } from "../../src/loader/load.ts";
import { scenarios } from "../scenario/arbitrary.ts";
import { readAnyLog } from "../scenario/support.ts";
import { hasKind } from "../support/kinds.ts";

/** Assorted overrides: valid, invalid, short forms, whole groups, files and conflicting units. */
const CHANGES = [
  "nodes.count=5",
  "nodes.count=0",
  "nodes.cuont=5",
  "nodes.prefix=machine",
  "duration=6 h",
  "duration=6",
  "audience=all",
  "audience.tolerance=5 Hz",
  "audience.tolerance=5 °C",
  "battery=kibam",
  "battery={kind: kibam, capacity: 1000 mAh}",
  "battery.capacity=500 mAh",
  "battery=null",
  "radio.txPower=4 dBm",
  "radio.listening=always",
  "topology.link.loss=2 %",
  "topology.link.loss.rate=3 %",
  "sensor={kind: csv, file: data/readings.csv}",
  "sensor.file=other.csv",
  "encoder={kind: level-hdc, range: [20 Hz, 80 Hz]}",
  "encoder={kind: level-hdc, range: [20 °C, 80 °C]}",
  "protocols.new={kind: deadband, delta: 5 °C}",
  "protocols.resonance={}",
  "protocols.resonance.threshold=0.2",
  "protocols.resonance.threshold=.inf",
  "protocols.resonance.threshold=null",
  "protocols.resonance.treshold=0.2",
  "sweep={nodes.count: [1, 2]}",
  "seed=007",
  "=",
] as const;

const changes = fc.array(fc.constantFrom(...CHANGES), { maxLength: 4 });
// Each load has further overrides and an optional seed.
const variants = fc.array(fc.tuple(changes, fc.option(fc.constantFrom("a", "b", ""), { nil: undefined })), {
  minLength: 2,
  maxLength: 8,
});

describe("a reused ScenarioLoader", () => {
  it("gives the same results as a fresh loader, in any order and repeatedly", async () => {
    await fc.assert(
      fc.property(scenarios(), changes, variants, (scenario, set, requests) => {
        const text = JSON.stringify(scenario);
        const file = "scenarios/hall.yaml";
        const reused = new ScenarioLoader(text, { file, set });
        const fresh = requests.map(([more, seed]) =>
          new ScenarioLoader(text, { file, set: [...set, ...more] }).load([], seed),
        );
        for (let round = 0; round < 2; round++) {
          expect(requests.map(([more, seed]) => reused.load(more, seed))).toStrictEqual(fresh);
        }
      }),
      { numRuns: 15 },
    );
  });

  it.runIf(hasKind("csv"))("does not leak overrides between loads", () => {
    const text = "{title: a, topology: ring, sensor: {kind: csv, file: a.csv}, protocols: {send-all: }}";
    const reused = new ScenarioLoader(text, { file: "scenarios/a.yaml", workingDirectory: "/work", read: readAnyLog });
    const fileOf = (set: readonly string[]) => {
      const result = reused.load(set);
      return result.ok && result.scenario.readable.sensor;
    };
    expect(fileOf(["sensor.file=a.csv"])).toMatchObject({ file: "../a.csv" });
    // A path in the file is relative to scenarios/, but one in an override is relative to the working directory, hence "../".
    expect(fileOf([])).toMatchObject({ file: "a.csv" });
    expect(fileOf(["sensor.file=a.csv"])).toMatchObject({ file: "../a.csv" });
  });
});
