/** Every power-saving setting lowers the battery nodes' energy and keeps their messages arriving, or gets a warning that it cannot. */
import { describe, expect, it } from "vitest";
import { builtInCatalogues } from "../../../src/scenario/built-in-catalogues.ts";
import { runText } from "../../support/scenarios.ts";

const SCENARIO = `
title: Two nodes beside their gateway
duration: 40 min
warmup: 10 min
nodes: { count: 2, gateways: 1, placement: { kind: line, spacing: 5 m } }
channel: { environment: open-field }
sensor: { kind: episodes, every: 2 min, episode: { every: 1 h, lasts: 5 min } }
protocols: { p: { kind: send-all } }`;

const LEAVES = "nodes.mains=relays";
const [ESP32, NRF52] = ["nodes.board=heltec-v3", "nodes.board=rak4631"];
const radio = (settings: string) => `radio={ kind: ${settings} }`;
const protocol = (settings: string) => `protocols.p={ kind: ${settings} }`;
const SN = protocol("mqtt-sn, qos: 0");
const REFUSALS = ["saves-no-power", "radio-stays-on", "phase-not-followed"] as const;

/** The other settings, and the outcome. */
type Case = readonly [readonly string[], "saves" | (typeof REFUSALS)[number]];

const TABLE: readonly { path: string; off: string; on: string; cases: readonly Case[] }[] = [
  {
    path: "protocols.p.sleep",
    off: "off",
    on: "5 min",
    cases: [
      [[SN, LEAVES, radio("ieee802154, leaves: always-on")], "saves"],
      [[SN, LEAVES, radio("ieee802154, leaves: lpl")], "saves"],
      [[SN, LEAVES, radio("ieee802154, leaves: lpl"), "routing=rpl", "security=tls"], "saves"],
      [[SN, LEAVES, radio("lora")], "saves"],
      [[SN, radio("ieee802154, listening: lpl")], "saves-no-power"],
      [[SN, LEAVES, radio("lora, preset: DR5")], "saves-no-power"],
      [[SN, LEAVES, radio("ieee802154, leaves: sleepy-leaf")], "radio-stays-on"],
      [[SN, LEAVES, radio("ieee802154, leaves: csl")], "radio-stays-on"],
      [[SN, LEAVES, radio("ieee802154, listening: tsch")], "radio-stays-on"],
      [[SN, LEAVES, radio("wifi, sleep: off")], "radio-stays-on"],
    ],
  },
  {
    path: "protocols.p.powerSaving",
    off: "false",
    on: "true",
    cases: [
      [[protocol("meshtastic"), radio("lora"), ESP32], "saves"],
      [[protocol("meshtastic, roles: { sensor: 100 % }"), radio("lora"), NRF52], "saves"],
      [[protocol("meshtastic, roles: { sensor: 100 % }"), radio("ieee802154")], "saves"],
      [[protocol("meshtastic, roles: { sensor: 100 % }"), radio("wifi")], "radio-stays-on"],
      [[protocol("meshtastic, roles: { router: 100 % }"), radio("lora"), ESP32], "saves-no-power"],
      [[protocol("meshtastic"), radio("lora"), NRF52], "saves-no-power"],
      [[protocol("meshtastic"), radio("ieee802154")], "saves-no-power"],
      [[protocol("meshcore, repeaters: 100 %"), radio("lora"), ESP32], "saves"],
      [[protocol("meshcore, repeaters: 100 %"), radio("lora"), NRF52], "saves"],
      [[protocol("meshcore, repeaters: 0 %"), radio("lora"), ESP32], "saves-no-power"],
      [[protocol("meshcore, repeaters: 100 %"), radio("ieee802154")], "saves-no-power"],
    ],
  },
  {
    path: "protocols.p.poll",
    off: "5 s",
    on: "1 min",
    cases: [
      [[protocol("bluetooth-mesh"), radio("ble"), LEAVES], "saves"],
      [[protocol("bluetooth-mesh"), radio("ble")], "saves-no-power"],
    ],
  },
  {
    path: "protocols.p.batch",
    off: "off",
    on: "5 min",
    cases: ["mqtt", "mqtt-sn", "coap"].map((kind) => [[protocol(kind), radio("wifi")], "saves"]),
  },
  {
    path: "protocols.p.phase",
    off: "off",
    on: "{}",
    cases: [
      [
        [protocol("resonance"), "encoder={ kind: level-hdc, dimensions: 16, range: [20, 80] }", radio("ieee802154")],
        "phase-not-followed",
      ],
    ],
  },
  ...["lpl", "sleepy-leaf", "csl", "tsch"].map((on) => ({
    ...{ path: "radio.listening", off: "always-on", on },
    cases: [[[radio("ieee802154")], "saves"] as const],
  })),
  ...["lpl", "sleepy-leaf", "csl"].map((on) => ({
    ...{ path: "radio.leaves", off: "always-on", on },
    cases: [[[radio("ieee802154"), LEAVES], "saves"] as const],
  })),
  {
    path: "radio.listening.phase",
    off: "independent",
    on: "locked",
    cases: [[[radio("ieee802154, listening: { kind: lpl }"), "audience=all"], "saves"]],
  },
  ...["light", "deep"].map((on) => ({
    ...{ path: "radio.sleep", off: "off", on },
    cases: ["send-all", "mqtt"].map((kind): Case => [[protocol(kind), radio("wifi")], "saves"]),
  })),
  { path: "radio.beacons", off: "102.4 ms", on: "1024 ms", cases: [[[radio("wifi, sleep: light")], "saves"]] },
  { path: "radio.boot", off: "standard", on: "tuned", cases: [[[radio("wifi")], "saves"]] },
  {
    path: "radio.listening",
    off: "always-on",
    on: "windows",
    cases: ["send-all", "lorawan"].map((kind) => [[protocol(kind), radio("lora, preset: DR5")], "saves"]),
  },
  { path: "radio.scan", off: "relays", on: "gateways", cases: [[[radio("ble")], "saves"]] },
  { path: "radio.scanWindow", off: "30 ms", on: "20 ms", cases: [[[radio("ble, scan: relays")], "saves"]] },
];

describe.each(TABLE)("$path: $on", ({ path, off, on, cases }) => {
  it.each(cases)("with %j: %s", (set, outcome) => {
    const [plain, saving] = [off, on].map((value) => runText(SCENARIO, [...set, `${path}=${value}`]));
    const refusals = REFUSALS.filter((code) => saving.diagnostics.some((one) => one.code === code));
    expect(refusals).toEqual(outcome === "saves" ? [] : [outcome]);
    const [before, after] = [plain, saving].map(({ protocols }) => protocols.p.metrics);
    // A warning must be true too.
    expect(after.energyJ < 0.95 * before.energyJ).toBe(outcome === "saves");
    if (outcome === "saves") expect(after.deliveryRatio).toBeGreaterThanOrEqual(0.9);
  });
});

it("the table has each protocol whose settings are named after saving power", () => {
  const rows = TABLE.flatMap(({ path, cases }) => cases.map(([set]) => [path, ...set].join(" ")));
  for (const [kind, { parameters }] of Object.entries(builtInCatalogues.protocols))
    for (const name of Object.keys(parameters).filter((one) => /sleep|saving/i.test(one)))
      expect(rows).toContainEqual(expect.stringMatching(`^protocols.p.${name} .*kind: ${kind}[ ,]`));
});

describe("a sleeping MQTT-SN client", () => {
  const run = (...set: string[]) =>
    runText(
      `
title: An MQTT-SN client that sleeps between readings
duration: 130 min
warmup: 10 min
nodes: { count: 1, mains: relays, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, listening: always-on, leaves: lpl }
battery: { kind: cr2032, buffered: true }
sensor: { kind: episodes, every: 10 min, episode: { every: 1 h, lasts: 5 min } }
protocols: { p: { kind: mqtt-sn, qos: 0, sleep: 1 h } }`,
      set,
      { isChecked: true },
    ).protocols.p;

  it.each(["lpl", "always-on"])("on %s lasts as long as a sleepy leaf that polls as rarely", (mode) => {
    const control = run("radio.leaves={ kind: sleepy-leaf, pollInterval: 1 h }").metrics.lifeDays.firstDead;
    const { metrics, violations } = run(`radio.leaves=${mode}`);
    expect(metrics.lifeDays.firstDead / control).toBeCloseTo(1, 1);
    expect(metrics.lifeDays.firstDead).toBeGreaterThan(2400);
    expect(violations).toEqual([]);
  });

  it("receives what the gateway has buffered, and still relays for others", () => {
    const { metrics, violations } = run(
      "nodes={ count: 3, gateways: 1, relays: [node-1, node-2] }",
      "topology=line",
      "radio.listening=lpl",
      "audience=all",
      "protocols.p.sleep=1 min",
    );
    expect(metrics.deliveryRatio).toBeGreaterThan(0.95);
    expect(violations).toEqual([]);
  });
});
