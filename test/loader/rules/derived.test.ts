// The values that follow from the rest of a scenario. Tests apply overrides to SITE, as `--set` does.

import { afterAll, describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { parseScenario } from "../../../src/loader/load.ts";
import { checkFind, loadSweep } from "../../../src/loader/sweep/load-sweep.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { build } from "../../../src/run/setup/build.ts";
import { valueAt } from "../../../src/scenario/shape.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { hasKind } from "../../support/kinds.ts";
import { derivedScenarioOf } from "../../support/scenarios.ts";

const SITE = `
duration: 4 h
nodes: { count: 4, placement: { kind: line, spacing: 30 m } }
channel: { environment: ideal }
radio: { listening: lpl }
routing: known
reporting: { crossings: filtered }
sensor: { kind: episodes, every: 2 min, baseline: 4 °C, noise: 0.1 °C, episode: { every: 1 h, lasts: 15 min, magnitude: [3 °C, 6 °C] } }
protocols: { mqtt: , resonance: { threshold: 1 °C } }
`;
const OF_ROW = "protocols.resonance";
const FLOOD = `${OF_ROW}.route=flood`;
const ALIGNED = `${OF_ROW}.alignment={}`;
const WITHOUT_MQTT = "protocols={ resonance: { threshold: 1 °C } }";
const LORA = ["radio=lora", "duration=4 d"];

/** The value that a scenario lists as derived; `undefined` if it lists none. */
const derivedIn = ({ derived }, path: string) => derived.find((setting) => setting.path === path)?.value;

describe("a derived value", () => {
  it.each<[string, readonly string[], unknown]>([
    ["sensor.episode.direction", ["audience.alarm={ above: 6 °C }"], "up"],
    ["sensor.episode.direction", ["audience.alarm={ below: 2 °C }"], "down"],
    ["sensor.episode.direction", ["audience.alarm={ outside: [2 °C, 6 °C] }"], undefined],
    ["warmup", [], "70 min"],
    ["warmup", ["duration=1 h"], "30 min"],
    ["warmup", ["faults=[{ who: gateways, at: 50 min }, { who: node-1, at: 20 min }]"], "20 min"],
    ["warmup", ["faults=[{ who: gateways, at: 0 s, for: 1 min }]"], "70 min"],
    ["warmup", LORA, "1 d"],
    ["warmup", [...LORA, "radio={ kind: lora, preset: DR5, adaptive: false }"], "70 min"],
    ["warmup", ["sensor=published-vibration", "protocols=[mqtt]"], undefined],
    ["warmup", ["sensor=published-vibration", "duration=1 h", `${OF_ROW}={ threshold: 5 Hz, phase: {} }`], "30 min"],
    ["warmup", ["sensor=none", "protocols=[por]"], undefined],
    ["audience.grace", [], "2 min"],
    ["audience.grace", ["nodes.groups=[{ who: [node-1], sensor: { kind: vibration, every: 5 min } }]"], "5 min"],
    ["audience.alarm.hysteresis", ["audience.alarm={ above: 8 °C }"], "0.3 °C"],
    ["audience.alarm.hysteresis", ["audience.alarm={ above: 4.4 °C }"], "0.2 °C"],
    ["audience.perNode.0.alarm.hysteresis", ["audience.perNode=[{ node: node-1, alarm: { below: 0 °C } }]"], "0.3 °C"],
    ["encoder.kind", [], "level-hdc"],
    ["encoder.kind", ["encoder.dimensions=96"], "level-hdc"],
    ["encoder.kind", ["protocols=[mqtt]"], undefined],
    [
      "encoder.kind",
      [
        "sensor={ kind: quantities, quantities: [{ name: t, range: [0, 9] }, { name: h, range: [0, 9] }], machine: { every: 1 min, fault: { every: 1 h, lasts: 5 min } } }",
        `${OF_ROW}.threshold=0.1`,
      ],
      "level-bundle",
    ],
    // The largest jump in both directions, and three standard deviations of the noise.
    ["encoder.range", [], ["-2.3 °C", "10.3 °C"]],
    ["encoder.range", ["sensor.episode.direction=up"], ["3.7 °C", "10.3 °C"]],
    ["encoder.range", ["audience.alarm={ above: 6 °C }"], ["3.7 °C", "10.3 °C"]],
    // Two dimensions for each step, and 5.5 steps in each of the range's 12.6 thresholds.
    [`${OF_ROW}.encoder.dimensions`, [], 140],
    [`${OF_ROW}.encoder.dimensions`, [`${OF_ROW}.threshold=0.3 °C`], 378],
    [`${OF_ROW}.encoder.dimensions`, [`${OF_ROW}.threshold=0.1 °C`], 630],
    [`${OF_ROW}.encoder.dimensions`, [`${OF_ROW}.threshold=0.3 °C`, ALIGNED], 104],
    [`${OF_ROW}.vector`, [], "binary"],
    [`${OF_ROW}.vector`, [ALIGNED], undefined],
    [`${OF_ROW}.vector`, [`${OF_ROW}.alignment.with=gateway`], "i8"],
    [`${OF_ROW}.radio.listening.phase`, [`${OF_ROW}.phase={}`], "steered"],
    [`${OF_ROW}.radio.listening.phase`, [], undefined],
    [`${OF_ROW}.radio.listening.phase`, [`${OF_ROW}.phase={}`, "radio.listening.phase=independent"], undefined],
    [`${OF_ROW}.ttl`, [FLOOD], "auto"],
    [`${OF_ROW}.ttl`, [], undefined],
    [`${OF_ROW}.ttl`, [FLOOD, "nodes.gateways=2", "faults=[{ who: gateways, pick: 1, at: 2 h }]"], "failover"],
    [`${OF_ROW}.ttl`, [FLOOD, "nodes.gateways=2", "faults=[{ who: node-1, at: 2 h }]"], "auto"],
    ["nodes.gateways", ["audience=all"], 1],
    ["nodes.gateways", ["audience=all", WITHOUT_MQTT], undefined],
    ["radio.link", ["radio={ kind: wifi, sleep: deep }"], "access-point"],
    ["radio.link", ["radio={ kind: wifi, sleep: deep }", WITHOUT_MQTT], undefined],
    ["radio.adaptive", LORA, true],
  ])("of %s with %j is %j", (path, set, value) => {
    const scenario = derivedScenarioOf(SITE, set);
    expect(derivedIn(scenario, path)).toEqual(value);
    if (value !== undefined) expect(valueAt(scenario.readable, path.split("."))).toEqual(value);
  });

  it.each([
    ["warmup", "0 s"],
    ["audience.grace", "0 s"],
    ["audience.alarm.hysteresis", "0 °C"],
    ["encoder.range", ["-10 °C", "20 °C"]],
    [`${OF_ROW}.encoder.dimensions`, 384],
    [`${OF_ROW}.vector`, "trit5"],
    [`${OF_ROW}.ttl`, 3],
  ])("of %s gives way to a written %j", (path, value) => {
    const set = [FLOOD, "audience.alarm={ above: 8 °C }"];
    expect(derivedIn(derivedScenarioOf(SITE, set), path)).toBeDefined();
    const written = derivedScenarioOf(SITE, [...set, `${path}=${JSON.stringify(value)}`]);
    expect([derivedIn(written, path), valueAt(written.readable, path.split("."))]).toEqual([undefined, value]);
  });

  it("of the range is wide enough for a constant signal", () => {
    const [low, high] = derivedScenarioOf(SITE, ["sensor.noise=0 °C", "sensor.episode.magnitude=[0 °C, 0 °C]"]).settings
      .encoder.range;
    expect([low, high]).toEqual([3, 5]);
  });
});

describe.runIf(hasKind("csv"))("a log", () => {
  const temporary = temporaryFolder();
  afterAll(() => temporary.remove());

  it("gives its period as the grace, and a range that covers its last reading too", () => {
    const values = [...Array.from({ length: 99 }, (_, i) => 20 + (i % 2) / 10), 90];
    const rows = values.map((value, i) => `${new Date(Date.UTC(2026, 0, 1, 0, 5 * i)).toISOString()},${value}`);
    temporary.write("log.csv", ["timestamp,value", ...rows].join("\n"));
    const set = [
      "duration=null",
      `sensor={ kind: csv, farReadings: events, file: ${JSON.stringify(`${temporary.folder}/log.csv`)} }`,
    ];
    const { scenario } = loadScenario({ text: SITE }, { set });
    const [low, high] = scenario.settings.encoder.range;
    expect({ low, high }).toEqual({ low: expect.closeTo(19.8, 0), high: expect.closeTo(90.2, 0) });
    expect(["audience.grace", "warmup"].map((path) => derivedIn(scenario, path))).toEqual(["5 min", undefined]);
  });
});

describe("a stored scenario", () => {
  const OPEN =
    "duration: 4 h\nnodes: { count: 4, placement: line }\nchannel: { environment: ideal }\nsensor: vibration\nencoder: { kind: level-hdc, range: [20, 80] }\nprotocols: [resonance]\n";

  it("is asked nothing, and derives nothing", () => {
    expect(parseScenario(OPEN, { file: "a.yaml" }).ok).toBe(false);
    const { derived, settings } = derivedScenarioOf(`${OPEN}resolved: true`);
    expect([derived, settings.warmup]).toEqual([[], undefined]);
    expect(settings).toMatchObject({
      audience: { grace: 0 },
      protocols: { resonance: { threshold: 0.35, vector: "trit5" } },
    });
  });

  it("is what the resolved form is, with all that was derived", () => {
    const { readable, settings } = derivedScenarioOf(SITE, [
      FLOOD,
      `${OF_ROW}.phase={}`,
      "audience.alarm={ above: 8 °C }",
    ]);
    const again = derivedScenarioOf(stringify(readable));
    expect([readable.resolved, again.derived]).toEqual([true, []]);
    expect(again.settings).toEqual(settings);
  });
});

it("a remedy that lengthens the run also states a derived warm-up, which would grow with it", () => {
  const text = `${SITE}find: { sensor.every: [1 min, 1 h] }\n`;
  const problemsOf = (set) => {
    const sweep = loadSweep(text, { file: "a.yaml", set });
    return sweep.problems ?? checkFind(sweep, derivedScenarioOf(text, set));
  };
  const [{ hint }] = problemsOf(["duration=1 h"]);
  const remedy = Array.from(hint.matchAll(/(duration|warmup): (\S+ \w+)/gu), ([, key, value]) => `${key}=${value}`);
  expect(problemsOf(remedy)).toEqual([]);
  expect(problemsOf(remedy.slice(0, 1))).toHaveLength(1);
});

describe("nodes that boot late", () => {
  const late = ["nodes.bootSpread=20 min", WITHOUT_MQTT];

  it.each([
    ["4 h", "90 min"],
    ["30 min", "25 min"],
    ["10 min", "5 min"],
  ])("give a run of %s a warm-up of %s", (duration, warmup) =>
    expect(derivedIn(derivedScenarioOf(SITE, [...late, `duration=${duration}`]), "warmup")).toBe(warmup),
  );

  it("are counted in a warning only if they are off when the measured time begins", () => {
    const countsOf = (...set) =>
      build(derivedScenarioOf(SITE, [...set, "duration=30 min"]), () => "").diagnostics.flatMap(({ code, values }) =>
        code === "late-boots" ? values.nodes : [],
      );
    expect([countsOf(...late), countsOf(...late, "warmup=0 s"), countsOf("warmup=0 s")]).toEqual([[], [4], []]);
  });
});
