// Spellings with one meaning: names in any case and with any separators, bare values, and a swept filter's name.

import { globSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { namedProtocols } from "../../reports/protocol-names.ts";
import { hasUserCode } from "../../src/addons/browser/embed/page-scenario.ts";
import { inlineFragment } from "../../src/loader/fragment.ts";
import { parseScenario, ScenarioLoader } from "../../src/loader/load.ts";
import { parseRespelt } from "../../src/loader/respell.ts";
import { sampleCells } from "../../src/loader/sweep/cells.ts";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { findMetric } from "../../src/run/metrics/registry.ts";
import { scenarioDescription } from "../../src/scenario/description.ts";
import { parseYaml } from "../../src/scenario/parse-yaml.ts";
import { matchKind } from "../../src/scenario/spelling.ts";
import { computeCacheKeys } from "../../src/study/store/cache-keys.ts";
import { problemAt, problemsIn } from "../scenario/support.ts";
import { hasKind } from "../support/kinds.ts";
import { assertProperty, reach } from "../support/properties.ts";
import { runDerived } from "../support/scenarios.ts";

const SITE = parse(`
duration: 20 min
nodes: { count: 3, board: nrf52840, bootSpread: 5 s, placement: { kind: grid, spacing: 20 m } }
channel: { environment: open-field }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: lpl, interval: 1 s } }
battery: cr2032
sensor: { kind: episodes, every: 1 min, baseline: 4 °C, noise: 0.1 °C, episode: { every: 5 min, lasts: 2 min, magnitude: [3 °C, 8 °C] } }
protocols: { mqtt-sn: { delta: 1 °C }, resonance: { threshold: 1 °C, radio: { listening: always-on } } }
`);
const textWith = (lines = "") =>
  stringify(Object.fromEntries(Object.entries({ ...SITE, ...parse(lines) }).filter(([, value]) => value !== null)));
const load = (text: string, set: readonly string[] = []) => parseScenario(text, { file: "site.yaml", set });
const sweepOf = (lines: string, set: readonly string[] = []) => loadSweep(textWith(lines), { file: "site.yaml", set });
const axesOf = (sweep) => (sweep.ok ? sweep.axes.map(({ paths, steps }) => [paths, steps]) : sweep.problems);

/** Another spelling of each key and of each word that is no quantity. */
function loosen(value: unknown, restyle: (name: string) => string): unknown {
  if (typeof value === "string") return /^[a-z]/u.test(value) ? restyle(value) : value;
  if (Array.isArray(value)) return value.map((item) => loosen(item, restyle));
  if (typeof value !== "object") return value;
  return Object.fromEntries(Object.entries(value!).map(([key, inner]) => [restyle(key), loosen(inner, restyle)]));
}

const STYLES = [
  (name: string) => name,
  (name: string) => name.toUpperCase(),
  (name: string) => name[0].toUpperCase() + name.slice(1),
  (name: string) => name.replace(/-|(?=[A-Z])/gu, "_").toLowerCase(),
  (name: string) => name.replace(/-|(?=[A-Z])/gu, " "),
];

describe("a loosely spelt scenario", () => {
  const clean = load(textWith()).scenario;

  it("has the text and the cache keys of the clean one", () =>
    assertProperty(
      ["a name that is spelt otherwise"],
      fc.property(fc.array(fc.constantFrom(...STYLES), { minLength: 1 }), (styles) => {
        let count = 0;
        const text = stringify(loosen(SITE, (name) => styles[count++ % styles.length](name)));
        reach("a name that is spelt otherwise", text !== clean.text);
        const { scenario } = load(text);
        expect(scenario.text).toBe(clean.text);
        expect(computeCacheKeys(scenario, [])).toEqual(computeCacheKeys(clean, []));
      }),
      { numRuns: 30 },
    ));

  it("has its digests", () => {
    const digests = (text: string) => Object.values(runDerived(text).protocols).map(({ digest }) => digest);
    expect(digests(stringify(loosen(SITE, STYLES[1])))).toEqual(digests(textWith()));
  });

  it.each([
    ["radio: { kind: 802.15.4, listening: LPL }", "radio: { kind: ieee802154, listening: lpl }"],
    ["radio: { kind: IEEE 802.15.4, listening: TSCH }", "radio: { kind: ieee802154, listening: tsch }"],
    ["radio: Bluetooth LE\nprotocols: [Raw UDP]", "radio: ble\nprotocols: [send-all]"],
    ["radio: { kind: Wi-Fi, sleep: Deep }\nprotocols: [MQTT]", "radio: { kind: wifi, sleep: deep }\nprotocols: [mqtt]"],
    ["nodes: { board: Nordic nRF52840, placement: Line }", "nodes: { board: nrf52840, placement: line }"],
    [
      "protocols:\ncompare: { deadband: 1 °C, only: [MQTT (plain), Resonance (filter)] }",
      "protocols:\ncompare: { deadband: 1 °C, only: [mqtt, resonance] }",
    ],
    ["nodes: 50\ntopology: grid", "nodes: { count: 50 }\ntopology: grid"],
    ["battery: 2000 mAh", "battery: { capacity: 2000 mAh }"],
    ["channel: Office", "channel: { environment: office }"],
    ["protocols:\ncompare: 1 °C", "protocols:\ncompare: { deadband: 1 °C }"],
  ])("takes %j for %j", (loose, strict) => {
    const [a, b] = [loose, strict].map((lines) => load(textWith(lines)));
    expect(problemsIn(a)).toEqual([]);
    expect(a.scenario.settings).toEqual(b.scenario.settings);
  });

  it.each([
    ["a unit in another case", "duration: 20 MIN", "duration"],
    ["a bare number without its unit", "battery: 18650", "battery"],
    ["a similar word", "battery: cr2023", "battery"],
    ["a key in two spellings", "Duration: 1 h", "Duration"],
  ])("is refused for %s", (_, lines, path) => {
    expect(problemsIn(load(textWith(lines))).map((problem) => problem.path)).toEqual([path]);
  });

  it("may name each protocol as outputs do", () => {
    const { protocol } = scenarioDescription;
    const kinds = Object.keys(protocol.catalogue);
    const shown = kinds.map((kind) => namedProtocols([{ protocol: kind, kind }]).get(kind)!.name);
    expect(shown.map((name) => matchKind(name, [protocol]))).toEqual(kinds);
  });

  it("has its problems where they were typed", () => {
    const text = `Radio: { Kind: 802.15.4, listening: LPL, tx_power: 5 m }\n${textWith("radio:")}`;
    expect(problemsIn(load(text))).toEqual([problemAt(`1:${text.indexOf("5 m") + 1}`, "radio.txPower")]);
  });

  it("may include a fragment", () => {
    const read = () => ({ bytes: Buffer.from("Channel: Office") });
    const text = inlineFragment(`${textWith("channel:")}Include: site.yaml`, "a.yaml", read) as string;
    expect(load(text).scenario.settings.channel.environment).toBe("office");
  });

  it("hides no user's code from a page", () => {
    expect(hasUserCode("Protocols: { mine: { from: ./mine.ts } }", [])).toBe(true);
  });
});

describe("what loads as it is typed", () => {
  const isKept = (text: string) => parseRespelt(text, "").text === parseYaml(text, "").text;

  it("is not rewritten, in any scenario of the project", () => {
    const files = globSync("{scenarios,src,test}/**/*.yaml");
    expect(files.length).toBeGreaterThan(100);
    expect(files.filter((file) => !isKept(readFileSync(file, "utf8")))).toEqual([]);
  });

  it.each([
    "protocols: { MQTT: { kind: coap }, Resonance: mqtt }",
    "protocols: { MQTT: { from: ./mine.ts, QoS: High, Routing: RPL } }",
    "protocols: { MQTT: { program: ./client.mjs, Title: a } }",
    "protocols: { MQTT: {} }\nsweep: { protocols.MQTT.kind: [mqtt, mqtt-sn] }",
    "protocols: { mine: ./mine.ts }\nsweep: { protocols.mine.QoS: [Low, High] }",
    "radio: { kind: ./my-radio.ts, txpower: 1 }\nsweep: { radio.txpower: [1, 2] }",
    "title: LPL\nseed: MQTT\nbattery: { kind: }\nfaults: [{ who: Node_1 }]",
    "sweep: { variants: { Radio: { LPL: {} } } }",
  ])("keeps the names that are the user's in %j", (text) => {
    expect(isKept(text)).toBe(true);
  });

  it("keeps them in overrides", () => {
    const loader = new ScenarioLoader(textWith(), { file: "site.yaml" });
    const set = ["protocols.Resonance.kind=mqtt", "protocols.Resonance.qos=1", "radio=./mine.ts", "radio.txpower=1"];
    expect(loader.respell(set)).toEqual(set);
  });
});

describe("a change", () => {
  it("by a bare value keeps the group's other settings", () => {
    const { nodes } = load(textWith(), ["Nodes=7"]).scenario.settings;
    expect(nodes).toMatchObject({ count: 7, placement: { kind: "grid" } });
  });

  it.each([
    ["{ threshold: [1 °C, 2 °C] }", "{ protocols.resonance.threshold: [1 °C, 2 °C] }"],
    ["{ delta: [1 °C, 2 °C] }", "{ protocols.mqtt-sn.delta: [1 °C, 2 °C] }"],
    ["{ Protocols.MQTT-SN.QoS: [0, 1] }", "{ protocols.mqtt-sn.qos: [0, 1] }"],
    ["{ nodes: 2..4 }", "{ nodes.count: 2..4 }"],
    [
      "{ Together: { nodes: [2, 3], battery: [CR2032, CR2450] } }",
      "{ together: { nodes.count: [2, 3], battery: [cr2032, cr2450] } }",
    ],
  ])("in the sweep %s has the axes of %s", (loose, strict) => {
    expect(problemsIn(sweepOf(`sweep: ${loose}`))).toEqual([]);
    expect(axesOf(sweepOf(`sweep: ${loose}`))).toEqual(axesOf(sweepOf(`sweep: ${strict}`)));
  });

  it("on the command line has them too", () => {
    expect(axesOf(sweepOf("", ["threshold=1 °C,2 °C", "battery=CR2032,CR2450"]))).toEqual(
      axesOf(sweepOf("", ["protocols.resonance.threshold=1 °C,2 °C", "battery=cr2032,cr2450"])),
    );
  });

  it.each([
    ["interval", "", ["radio.listening.interval", "sensor.every"]],
    ["seeds", "", ["repeat.seeds"]],
    ["threshold", "protocols:\ncompare: 1 °C", ["compare.deadband"]],
    [
      "threshold",
      "protocols: { a: { kind: resonance, threshold: 1 °C }, b: { kind: resonance, threshold: 1 °C } }",
      ["protocols.a.threshold", "protocols.b.threshold"],
    ],
  ])("of the short path %s is refused with its places, beside %j", (key, lines, places) => {
    const [problem] = problemsIn(sweepOf(`${lines}\nsweep: { ${key}: [1, 2] }`));
    for (const place of places) expect(problem.hint).toContain(place);
    expect(problem.cause).not.toContain(problem.expected);
  });
});

describe("a swept layout", () => {
  const settingsOf = (lines: string) => {
    const sweep = sweepOf(lines);
    expect(problemsIn(sweep)).toEqual([]);
    return Array.from(sampleCells(sweep.axes, []), ({ parameters }) => sweep.scenario(parameters).scenario.settings);
  };

  it.each(["", "radio: { listening: lpl }", "channel: { pathLoss: { exponent: 3 } }"])(
    "replaces the placement as a variant does, beside %j",
    (lines) => {
      const variants = "{ a: { topology: grid }, b: { topology: ring }, placed: {} }";
      expect(settingsOf(`${lines}\nsweep: { topology: [grid, ring] }`)).toEqual(
        settingsOf(`${lines}\nsweep: { variants: { layout: ${variants} } }`).slice(0, 2),
      );
    },
  );

  it("replaces the topology", () => {
    const cells = settingsOf("nodes: 3\ntopology: ring\nsweep: { nodes.placement: [grid, line] }");
    expect(cells.map(({ topology, nodes }) => [topology, nodes.placement.kind])).toEqual([
      [undefined, "grid"],
      [undefined, "line"],
    ]);
  });
});

it.each([
  [
    "radio={ kind: wifi, sleep: deep, rate: VALUE }",
    "5.5 mbit/s",
    ["55 Mbit/s", "1.1 Mbit/s", ".11 Mbit/s", "-1 Mbit/s"],
  ],
  ["nodes.accelerator={ kind: slim-llama, clock: VALUE }", "25mhz", ["2.5 MHz", "20.0 MHz", ".25 MHz"]],
  ["radio={ kind: VALUE, listening: lpl }", "IEEE 802.15.4", ["IEEE 80215.4"]],
])("a number in a name must match exactly: %s", (setting, same, others) => {
  const loads = (value) =>
    parseScenario(
      { data: SITE },
      { file: "site.yaml", set: ["protocols=[mqtt]", "nodes.board=null", setting.replace("VALUE", value)] },
    ).ok;
  expect([same, ...others].map(loads)).toEqual([true, ...others.map(() => false)]);
});

it.runIf(hasKind("quantities"))(
  "a filter of several quantities takes no unit, unless its scenario is a stored one",
  () => {
    const quantities = "[{ name: a, unit: °C, range: [0, 40] }, { name: b, range: [30, 100] }]";
    const problemsWith = (delta, ...more) => {
      const set = [
        `sensor={ kind: quantities, quantities: ${quantities}, machine: { every: 1 min, fault: { every: 1 h, lasts: 5 min } } }`,
        `protocols={ deadband: { delta: ${delta} } }`,
      ];
      const site = { duration: "1 h", topology: "line" };
      return problemsIn(parseScenario({ data: site }, { file: "site.yaml", set: [...set, ...more] })).map(
        ({ path }) => path,
      );
    };
    for (const delta of ["0.5 °C", "10 %"]) expect(problemsWith(delta)).toEqual(["protocols.deadband.delta"]);
    expect([problemsWith(0.0125), problemsWith("0.5 °C", "resolved=true")]).toEqual([[], []]);
  },
);

it("a percentile with a decimal point is not the one without it", () =>
  expect(["p99 latency", "p9.9 latency"].map((name) => findMetric(name) !== undefined)).toEqual([true, false]));

it.each([
  ["protocols.resonance.encoder={ kind: level-hdc, range: [5, 1] }", "protocols.resonance.encoder.range"],
  ["protocols.resonance.encoder={ kind: levl-hdc }", "protocols.resonance.encoder.kind"],
  ["encoder={ kind: levl-hdc }", "encoder.kind"],
])("an invalid encoder beside a threshold in a unit is the only error, at its own place: %s", (setting, path) =>
  expect(problemsIn(load(textWith(), [setting])).map((problem) => problem.path)).toEqual([path]),
);
