// Nodes have either a placement (positions, with a radio and a channel) or a topology (a graph of links).
// `settings` has internal units (µs, m, dBm), and `readable` is the form written to files.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { radioCatalogue } from "../../sim/radio/catalogue.ts";
import { parseScenario } from "../../src/loader/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import type { Scenario } from "../../src/scenario/resolved.ts";
import { scenarios } from "./arbitrary.ts";
import { problemAt, problemsIn } from "./support.ts";

/** "ieee802154, lora or wifi". */
const RADIOS = Object.keys(radioCatalogue)
  .join(", ")
  .replace(/, (\w+)$/, " or $1");

/** A scenario with these topology or placement lines, starting at line 2. */
function scenarioText(...place: readonly string[]): string {
  return ["title: A", ...place, "sensor: vibration", "protocols: { send-all: }", "duration: 1 h", ""].join("\n");
}

/** As it is stated, which shows the defaults that a question would hide. */
function load(text: string): Scenario {
  const result = parseScenario(text, { file: "a.yaml", set: ["resolved=true"] });
  if (!result.ok) throw new Error(result.problems.map(formatProblem).join("\n"));
  return result.scenario;
}

const problems = (text: string, set: readonly string[] = []) =>
  problemsIn(parseScenario(text, { file: "a.yaml", set }));

const FIELD = "nodes: { placement: { kind: grid, spacing: 35 m } }";

describe("nodes with a placement", () => {
  it("default to IEEE 802.15.4 radios and a log-distance channel", () => {
    const { settings, readable } = load(scenarioText(FIELD));
    expect(settings).toMatchObject({
      topology: undefined,
      nodes: { gateways: 1, placement: { kind: "grid", spacing: 35 } },
      radio: {
        kind: "ieee802154",
        txPower: 0,
        queue: 8,
        listening: { kind: "lpl", interval: 125_000, guard: 12_400, phase: "independent", spread: 500 },
      },
      channel: { pathLoss: { kind: "log-distance" } },
    });
    expect(readable).toMatchObject({ radio: { kind: "ieee802154", listening: { interval: "125 ms" } } });
  });

  it.each([
    ["radio:", { kind: "ieee802154", txPower: 0 }],
    ["radio: {}", { kind: "ieee802154", txPower: 0 }],
    ["radio: ieee802154", { kind: "ieee802154", txPower: 0 }],
    ["radio: { kind: , txPower: 4 dBm }", { kind: "ieee802154", txPower: 4 }],
    ["radio: { txPower: 4 dBm }", { kind: "ieee802154", txPower: 4 }],
    ["radio: { listening: always-on }", { listening: { kind: "always-on" } }],
    ["radio: { listening: sleepy-leaf }", { listening: { kind: "sleepy-leaf", pollInterval: 236_000_000 } }],
    ["radio: { listening: { interval: 250 ms } }", { listening: { kind: "lpl", interval: 250_000 } }],
  ])("accept %s", (line, radio) => {
    expect(load(scenarioText(FIELD, line)).settings.radio).toMatchObject(radio);
  });

  it.each([
    ["channel:", "log-distance"],
    ["channel: {}", "log-distance"],
    ["channel: { pathLoss: log-distance }", "log-distance"],
    ["channel: { pathLoss: { kind: log-distance, exponent: 2.5 } }", "log-distance"],
  ])("accept %s", (line, kind) => {
    expect(load(scenarioText(FIELD, line)).settings).toMatchObject({ channel: { pathLoss: { kind } } });
  });

  it.each([
    ["", 40.05],
    // Ten times the distance adds 20 dB in free space.
    ["channel: { pathLoss: { referenceDistance: 10 m } }", 60.05],
    ["channel: { pathLoss: { referenceDistance: 10 m, referenceLoss: 46.6777 dB } }", 46.6777],
    ["channel: { pathLoss: { referenceLoss: 46.6777 dB } }", 46.6777],
  ])("default to the free-space loss at 2.4 GHz as the reference loss: %s", (line, dB) => {
    const { settings, readable } = load(scenarioText(FIELD, line));
    expect(settings.channel!.pathLoss.referenceLoss).toBe(dB);
    expect(readable).toMatchObject({ channel: { pathLoss: { referenceLoss: `${dB} dB` } } });
  });

  it("accept a placement given as a bare kind", () => {
    expect(load(scenarioText("nodes: { placement: grid }")).settings.nodes.placement).toMatchObject({
      kind: "grid",
      spacing: 30,
    });
  });
});

describe("inconsistent topology, placement, radio and channel settings are rejected", () => {
  it.each([
    // [scenario lines, line:column of the problem, its setting, substrings of its fields]
    [[FIELD, "radio: link"], "3:8", "radio", { found: '"link"', expected: RADIOS }],
    [[FIELD, "radio: { kind: link }"], "3:16", "radio.kind", { found: '"link"', expected: RADIOS }],
    [["topology: ring", "radio: { listening: always-on }"], "3:10", "radio.listening", { expected: "kind or txPower" }],
    [["topology: ring", "channel: { pathLoss: log-distance }"], "3:1", "channel", { hint: "topology.link" }],
    [["topology: ring", FIELD], "3:10", "nodes.placement", { found: "both", expected: "topology or nodes.placement" }],
    [[FIELD, "radio: { kind: zigbee }"], "3:16", "radio.kind", { found: '"zigbee"', expected: `link, ${RADIOS}` }],
    [
      [FIELD, "radio: { listening: { kind: lpl, interval: 5 ms } }"],
      "3:44",
      "radio.listening.interval",
      { found: '"5 ms"', expected: "least 10 ms" },
    ],
    [[FIELD, "radio: { listening: alwas-on }"], "3:21", "radio.listening", { found: '"alwas-on"', hint: "always-on" }],
  ])("%j", (lines, location, path, details) => {
    expect(problems(scenarioText(...lines))).toEqual([problemAt(location, path, details)]);
  });

  it("in a --set override", () => {
    expect(problems(scenarioText(FIELD), ["radio.kind=link"])).toEqual([
      problemAt("--set radio.kind=link", "radio.kind", { found: '"link"', expected: RADIOS }),
    ]);
  });

  it("in any otherwise valid scenario", async () => {
    await fc.assert(
      fc.property(scenarios(), (scenario) => {
        const isField = scenario.topology === undefined;
        const wrong = isField ? { radio: "link" } : { channel: {} };
        expect(problems(stringify(scenario))).toEqual([]);
        expect(problems(stringify({ ...scenario, ...wrong }))).toHaveLength(1);
      }),
      { numRuns: 40 },
    );
  });
});

describe("a sensor's unit", () => {
  it.each([
    "sensor: { kind: episodes, every: 1 s, baseline: 20 °C, episode: { every: 1 h, lasts: 1 min } }",
    "sensor: { kind: vibration, baseline: 20 °C }",
  ])("applies to all default sensor values: %s", (sensor) => {
    const text = `${scenarioText("topology: ring").replace("sensor: vibration", sensor)}audience: { tolerance: 1 °C }\n`;
    const { settings, readable, sensorUnit } = load(text);
    expect(sensorUnit).toBe("°C");
    expect(settings.sensor).toMatchObject({ baseline: 20, noise: 2 });
    expect(readable.sensor).toMatchObject({ baseline: "20 °C", noise: "2 °C" });
    expect(load(stringify(readable)).settings).toEqual(settings);
  });

  it("is undefined if no setting has one", () => {
    const { sensorUnit, readable } = load(scenarioText("topology: ring"));
    expect(sensorUnit).toBeUndefined();
    expect(readable.sensor).toMatchObject({ baseline: 50, noise: 2, spike: [15, 30] });
  });
});
