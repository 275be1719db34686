// The questions that a scenario must answer. SITE has none open, and each case changes some of its sections.
import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { parseScenario } from "../../../src/loader/load.ts";
import { loadSweep } from "../../../src/loader/sweep/load-sweep.ts";
import { protocolSettings } from "../../../src/loader/tune/protocol-settings.ts";
import { overridesWithoutTuning } from "../../../src/scenario/tune/tune-defaults.ts";
import { computeCacheKeys } from "../../../src/study/store/cache-keys.ts";
import { answersIn, problemsIn, withAnswers } from "../../scenario/support.ts";
import { runDerived } from "../../support/scenarios.ts";

const SITE = parse(`
duration: 2 h
nodes: { count: 4, placement: { kind: line, spacing: 30 m } }
channel: { environment: ideal }
radio: { listening: lpl }
sensor: { kind: vibration, baseline: 50 Hz }
protocols: [mqtt]
verdict: { require: [pdr >= 95 %] }
`);
const MOVING =
  "nodes: { count: 4, placement: { kind: random, width: 50 m, height: 50 m }, mobility: { kind: gauss-markov, speed: 1 m/s } }";
const TWO_GATEWAYS = "nodes: { count: 4, gateways: 2, placement: { kind: line, spacing: 30 m } }";
const also = (conditions: string, limit = "pdr >= 95 %") => `verdict: { require: [${limit}], also: ${conditions} }`;
const SOLAR = "{ solar: { panel: 0.1 W, latitude: 52 } }";
const TEXTS = "sensor: { kind: text, machine: { every: 1 min, fault: { every: 1 h, lasts: 5 min } } }";
const episodes = (episode: string, more = "") =>
  `sensor: { kind: episodes, every: 1 min, baseline: 4, noise: 0.05, episode: { every: 1 h, lasts: 20 min, ${episode} }, ${more} }`;
const CREEPING = episodes("magnitude: [4, 6], rise: 10 min");
const ALARM = "audience: { alarm: { above: 7 } }";
const DEADBAND = "protocols: { mqtt-sn: { delta: 1 } }";

/** SITE with these sections replaced; one without a value is left out. */
function siteWith(...lines: readonly string[]) {
  const sections = Object.entries({ ...SITE, ...parse(lines.join("\n")) });
  return Object.fromEntries(sections.filter(([, value]) => value !== null));
}
const load = (site: object, set: readonly string[] = []) => parseScenario(stringify(site), { file: "site.yaml", set });
const askedOf = (site: object, set?: readonly string[]) => problemsIn(load(site, set)).map(({ path }) => path);

const CASES: readonly (readonly [path: string, lines: readonly string[], isSearched: boolean])[] = [
  ...[
    ["channel:"],
    ["channel:", "radio: { kind: wifi, sleep: deep }"],
    ["channel:", "radio: lora"],
    ["channel: {}"],
    ["channel: { loss: 5 % }"],
    ["channel: { gains: { node-1: -3 dB }, fading: rayleigh }"],
    ["channel: { pathLoss: { floorHeight: 3 m } }"],
    ["channel:", "radio: ble", "protocols: [send-all]"],
    ["channel:", "nodes: { placement: { kind: file, path: places.csv } }"],
    ["channel:", "nodes: { mobility: { kind: file, path: tracks.csv } }", "routing: rpl"],
  ].map((lines) => ["channel.environment", lines, false] as const),
  ["radio.listening", ["radio:"], true],
  ["radio.sleep", ["radio: wifi"], true],
  ["radio.sleep", ["radio: wifi", "audience: all"], true],
  ["radio.listening", ["radio: { txPower: 4 dBm }", "audience: all"], true],
  ["radio.listening.pollInterval", ["radio: { listening: sleepy-leaf }", "audience: all"], true],
  [
    "radio.leaves.pollInterval",
    [
      "radio: { listening: lpl, leaves: sleepy-leaf }",
      "traffic: { kind: poisson, every: 1 min, size: 8 B, from: gateways, to: random }",
    ],
    true,
  ],
  ["protocols.resonance.threshold", ["protocols: [mqtt, resonance]"], true],
  ["protocols.resonance.threshold", ["sensor: vibration", "protocols: [resonance]"], true],
  ...["range: [49 Hz, 51 Hz]", "range: [0 Hz, 100000 Hz]", "dimensions: 8"].map(
    (encoder) =>
      [
        "protocols.resonance.threshold",
        [`encoder: { kind: level-hdc, ${encoder} }`, "protocols: [resonance]"],
        true,
      ] as const,
  ),
  ["protocols.resonance.threshold", ["protocols: { resonance: { threshold: 0.1 } }"], true],
  ["protocols.resonance.threshold", ["sensor: vibration", "protocols: { resonance: { threshold: 0.1 } }"], true],
  [
    "protocols.own.threshold",
    ["sensor: vibration", "protocols: { own: { kind: resonance, encoder: level-hdc } }"],
    true,
  ],
  ["protocols.send-all.ttl", [MOVING, "protocols: { send-all: { route: flood } }"], true],
  ...[
    [ALARM, CREEPING, DEADBAND],
    [ALARM, CREEPING, "protocols:", "compare: { deadband: 1 }"],
    [ALARM, CREEPING, "protocols: { resonance: { threshold: 1 units } }"],
    [ALARM, episodes("magnitude: [2, 6]"), DEADBAND],
    [ALARM, episodes("magnitude: [4, 6]", "cycle: { amplitude: 2 }"), DEADBAND],
    ["audience: { alarm: { below: 1 } }", CREEPING, DEADBAND],
    ["audience: { perNode: [{ node: node-2, alarm: { above: 7 } }] }", CREEPING, DEADBAND],
  ].map((lines) => ["reporting.crossings", lines, false] as const),
  ["reporting.crossings", [ALARM, CREEPING, DEADBAND, "verdict: { require: [missed alarms <= 1 %] }"], true],
  ["sensor.noise", ["sensor: { kind: vibration, baseline: 4 °C }"], false],
  [
    "sensor.episode.magnitude",
    ["sensor: { kind: episodes, every: 1 min, baseline: 4, noise: 0.1, episode: { every: 1 h, lasts: 5 min } }"],
    false,
  ],
  ["battery.solar.clearness", [`battery: ${SOLAR}`], false],
  [
    "nodes.groups[0].battery.solar.clearness",
    [`nodes: { count: 4, placement: line, groups: [{ who: [node-1], battery: ${SOLAR} }] }`],
    false,
  ],
  ["encoder", [TEXTS, "protocols: [resonance]"], false],
  ["duration", ["duration:"], false],
  ["nodes.placement", ["nodes: { count: 1 }", "radio: { kind: ieee802154, listening: lpl }"], false],
  ["sensor.every", ["sensor: { kind: episodes, episode: { every: 1 h, lasts: 5 min } }"], false],
  ["traffic.size", ["sensor:", "traffic: { kind: poisson, every: 1 min }"], false],
];

describe.each(CASES)("the question of %s, for %j", (path, lines, isSearched) => {
  const site = siteWith(...lines);

  it("is the only problem, and each of its answers loads", () => {
    expect(askedOf(site)).toEqual([path]);
    const answers = answersIn(load(site).problems[0]);
    expect(answers).not.toEqual([]);
    for (const answer of answers) expect(askedOf({ ...site, ...answer })).toEqual([]);
  });

  it(isSearched ? "is left to a search" : "is asked under tune too", () => {
    expect(askedOf(site, ["tune=auto"])).toEqual(isSearched ? [] : [path]);
    if (!isSearched) return;
    // A sweep without the search simulates what a single run does, so it must load too.
    const untuned = overridesWithoutTuning(load(site, ["tune=auto"]).scenario);
    expect(askedOf(site, ["tune=auto", ...untuned])).toEqual([]);
  });
});

describe("no question", () => {
  it.each([
    ["SITE itself", []],
    ["a radio without listening modes", ["radio: lora"]],
    ["links without a radio", ["radio:", "nodes: { count: 4 }", "topology: line"]],
    [
      "links without a channel",
      ["channel:", "radio: ieee802154", "nodes: { count: 4, mains: relays }", "topology: line"],
    ],
    ["a channel that names its environment alone", ["channel: office"]],
    ...["log-distance", "{ exponent: 2.5 }", "{ shadowing: 4 dB }"].map((pathLoss) => [
      `the path loss ${pathLoss}`,
      [`channel: { pathLoss: ${pathLoss} }`],
    ]),
    ["readings that jump across the limit", [ALARM, episodes("magnitude: [4, 6]"), DEADBAND]],
    ["readings that never reach the limit", [ALARM, episodes("magnitude: [1, 2], rise: 5 min"), DEADBAND]],
    ["creeping readings without a filter", [ALARM, CREEPING]],
    ["creeping readings without an alarm", [CREEPING, DEADBAND]],
    [
      "filters that each state their crossings",
      [ALARM, CREEPING, "protocols: { mqtt-sn: { delta: 1, filter: { crossings: sent } } }"],
    ],
    ["the usual conditions", [also("usual")]],
    ["moving relays", [MOVING]],
    ["relays on mains power", ["radio:", "nodes: { count: 4, mains: relays, placement: line }"]],
    ["protocols that each have their own mode", ["radio:", "protocols: { mqtt: { radio: { listening: tsch } } }"]],
    ["leaves that only send", ["radio: { listening: sleepy-leaf }"]],
    ["the filters of compare", ["protocols:", "compare: { deadband: 5 Hz }"]],
    [
      "a share of a stated range",
      ["encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }", "protocols: { resonance: { threshold: 0.1 } }"],
    ],
    ["the threshold of texts", [TEXTS, "encoder: letter-grams", "protocols: [resonance]"]],
    ["the loss of a relay", ["faults: [{ who: node-2, at: 1 h }]"]],
    ["the loss of a spare gateway", [TWO_GATEWAYS, "faults: [{ who: gateways, pick: 1, at: 1 h }]"]],
    ["a recording without a duration", ["duration:", "sensor: published-vibration"]],
  ])("concerns %s", (_, lines) => {
    expect(askedOf(siteWith(...lines))).toEqual([]);
  });
});

describe("the ideal channel", () => {
  const cacheKeys = ({ scenario }) => computeCacheKeys(scenario, []);

  it.each(["{ listening: lpl }", "wifi", "lora"])(
    "is that of a stored scenario without one, with the radio %s",
    (radio) => {
      const stated = siteWith(`radio: ${radio}`, "duration: 10 min", "resolved: true");
      const { channel, ...stored } = stated;
      expect(cacheKeys(load(stated))).toEqual(cacheKeys(load(stored)));
      const digestOf = (site: object) => runDerived(stringify(site)).protocols.mqtt.digest;
      expect(digestOf(stated)).toBe(digestOf(stored));
      expect(cacheKeys(load({ ...stated, channel: { environment: "office" } }))).not.toEqual(cacheKeys(load(stored)));
    },
  );

  it("keeps the settings beside it", () => {
    const beside = (lines: string) => load(siteWith(lines)).scenario.settings.channel;
    expect(beside("channel: { environment: ideal, loss: 5 % }")).toEqual(
      beside("channel: { pathLoss: log-distance, loss: 5 % }"),
    );
  });

  it("is one of the values of a sweep, which answers the question", () => {
    const site = siteWith("channel:", "sweep: { channel.environment: [ideal, office] }");
    expect(problemsIn(loadSweep(stringify(site), { file: "site.yaml" }))).toEqual([]);
  });
});

describe("a condition's mapping", () => {
  const refusedIn = (changes: string) =>
    problemsIn(loadSweep(stringify(siteWith(also(`{ wet: { ${changes} } }`))), { file: "site.yaml" })).map(
      ({ path }) => path,
    );

  it("is refused at the condition if it drops the answer to a question", () => {
    expect(refusedIn("channel: { loss: 5 % }")).toEqual(["verdict.also.wet.channel"]);
    expect(refusedIn("channel.loss: 5 %")).toEqual([]);
    expect(refusedIn("channel: { environment: office, loss: 5 % }")).toEqual([]);
  });
});

describe("several questions", () => {
  const OPEN = siteWith(
    "duration:",
    "channel:",
    MOVING,
    "radio: { leaves: sleepy-leaf }",
    "audience: all",
    `battery: ${SOLAR}`,
    "sensor: { kind: vibration, baseline: 4 °C }",
    "protocols: [mqtt, resonance]",
  );

  it("come in one refusal, and their lines do not undo each other", () => {
    expect(askedOf(OPEN).toSorted()).toEqual([
      "battery.solar.clearness",
      "channel.environment",
      "duration",
      "protocols.resonance.threshold",
      "protocols.resonance.ttl",
      "radio.leaves.pollInterval",
      "radio.listening",
      "sensor.noise",
    ]);
    expect(askedOf(withAnswers(OPEN))).toEqual([]);
  });

  it("come together with a mistake in a protocol", () => {
    expect(askedOf(siteWith("radio:", "protocols: { mqtt: { qos: 7 } }")).toSorted()).toEqual([
      "protocols.mqtt.qos",
      "radio.listening",
    ]);
  });

  it("are asked once in a sweep, with their lines even where a variant implies the radio", () => {
    const site = siteWith("radio:", "sweep: { variants: { layout: { line: {}, ring: { topology: ring } } } }");
    const { problems } = loadSweep(stringify(site), { file: "site.yaml" });
    expect(problems.map(({ path }) => path)).toEqual(["radio.listening"]);
    expect(loadSweep(stringify({ ...site, ...answersIn(problems[0])[0] }), { file: "site.yaml" }).ok).toBe(true);
  });
});

it("under tune, neither an open question nor a derived value counts as written, so the search may change it", () => {
  const { scenario } = load(siteWith("radio:", "protocols: { resonance: { route: flood } }", "tune: auto"));
  const { isWritten } = protocolSettings(scenario, "resonance");
  const paths = ["radio.listening", "threshold", "ttl", "vector", "route"];
  expect(paths.filter(isWritten)).toEqual(["route"]);
});
