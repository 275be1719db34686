/** Small sites on which readings go up and commands come down. */

import { runDerived } from "../support/scenarios.ts";

export const SITE = `
title: Readings up, and commands down
duration: 100 min
warmup: 40 min
nodes: { count: 6, placement: { kind: grid, spacing: 32 m, columns: 6 } }
channel: { environment: factory }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: episodes, every: 1 min, baseline: 4 °C, noise: 0.1 °C, episode: { every: 30 min, lasts: 10 min, magnitude: [3 °C, 8 °C] } }
traffic: { kind: poisson, every: 2 min, size: 12 B, from: gateways, to: random }
reporting: { silence: 5 min }
compare: { deadband: 1 °C }
`;
export const STAR = "nodes.placement={ kind: grid, spacing: 6 m }";
const listening = (mode: string) => `radio={ kind: ieee802154, listening: ${mode} }`;
export const LORAWAN = ["radio={ kind: lora, preset: DR5 }", STAR];
export const RADIOS = {
  "always on": [],
  "low-power listening": [listening("{ kind: lpl, interval: 125 ms }")],
  TSCH: [listening("tsch")],
  "polling leaves": [listening("{ kind: sleepy-leaf, pollInterval: 20 s }"), STAR],
  "CSL leaves": [listening("csl"), STAR],
  "leaves behind relays": [
    "radio={ kind: ieee802154, listening: lpl, leaves: { kind: sleepy-leaf, pollInterval: 20 s } }",
  ],
  "Wi-Fi in light sleep": ["radio={ kind: wifi, sleep: light, link: access-point }", STAR],
  "Wi-Fi without sleep": ['radio={ kind: wifi, sleep: "off", link: access-point }', STAR],
  "LoRaWAN class A": LORAWAN,
  "LoRaWAN class C": [...LORAWAN, "radio.listening=always-on"],
};
const OUTAGE = "faults=[{ who: gateway-1, at: 50 min, for: 2 min }, { who: node-2, at: 70 min, for: 1 min }]";
const NETWORKS = {
  "": [],
  " with RPL": ["routing=rpl"],
  " with two gateways and faults": ["nodes.gateways=2", OUTAGE],
};
export const SITES = Object.entries(RADIOS).flatMap(([radio, ofRadio]) =>
  Object.entries(NETWORKS)
    .filter(([network]) => !(network.includes("RPL") && /Wi-Fi|LoRa/.test(radio)))
    .map(([network, ofNetwork]) => [radio + network, [...ofRadio, ...ofNetwork]] as const),
);
export const withRows = (rows: string) => SITE.replace(/compare.*/, `protocols: { ${rows} }`);
export const metricsOf = (rows: string, set: readonly string[] = []) =>
  Object.values(runDerived(withRows(rows), set).protocols).map(({ metrics }) => metrics);
