/**
 * What to write instead of the names that newcomers try, and that are no kinds or keys here. The numbers are examples.
 * Lines of a scenario stand in backticks. Those of one sentence belong together, and a test runs them.
 */

import { partCatalogue } from "../../models/part/catalogue.ts";
import type { SettingPath } from "./value-error.ts";

/** Hints by names, which are separated by spaces and spelt as {@link normalise} returns them. */
type Hints = { readonly [names: string]: string };

const SLEEPY_MESH =
  "`radio: { kind: ieee802154, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 5 s } }` and `nodes: { mains: relays }`";

/** Each of these spans several settings, so users try it as a radio and as a protocol. */
const STACKS: Hints = {
  "thread openthread matter": `for a Thread-like network of mains-powered routers and sleepy end devices, write ${SLEEPY_MESH}, with a protocol such as \`protocols: [coap]\`. Thread's own routing is not modelled`,
  zigbee: `for a Zigbee-like network of mains-powered routers and sleepy end devices, write ${SLEEPY_MESH}, with a protocol such as \`protocols: [send-all]\`. Zigbee's own routing and headers are not modelled`,
  "6lowpan rpl":
    "for RPL and 6LoWPAN, write `radio: { kind: ieee802154, listening: lpl }` and `routing: rpl`, with a protocol such as `protocols: [send-all]`",
  "tsch 6tisch":
    "TSCH is a MAC mode: write `radio: { kind: ieee802154, listening: tsch }`, with a protocol such as `protocols: [send-all]`",
  lorawan: "LoRaWAN is a protocol on the LoRa radio: write `radio: lora` and `protocols: [lorawan]`",
  espnow: "for ESP-NOW, write `radio: wifi` and `protocols: [send-all]`",
};

const RADIOS: Hints = {
  ...STACKS,
  bluetooth: "write `radio: ble`",
  "meshtastic meshcore": "it is a protocol: list it under protocols, and write `radio: lora`",
};

const PROTOCOLS: Hints = {
  ...STACKS,
  "beacon ibeacon": "for Bluetooth advertisements, write `radio: ble` and `protocols: [send-all]`",
  udp: "raw UDP is the kind send-all: write `protocols: [send-all]`",
};

const TOPOLOGIES: Hints = {
  "star singlehop":
    "for nodes that all reach the gateway directly, and also hear each other, write `topology: complete`. To let the radio's range decide, replace topology with a nodes.placement of the kind disc",
};

const BATTERIES: Hints = {
  "mains usb":
    "name the nodes on mains power instead, as in `nodes: { mains: [node-1, node-2] }`, and on IEEE 802.15.4 write `radio: { listening: always-on, leaves: sleepy-leaf }`",
};

const SENSORS: Hints = {
  "sine sinusoid daily diurnal":
    "for readings that follow a cycle, adapt `sensor: { kind: episodes, every: 5 min, baseline: 21 °C, noise: 0.1 °C, cycle: { every: 24 h, amplitude: 2 °C }, episode: { every: 12 h, lasts: 1 h, magnitude: [5 °C, 10 °C] } }`",
};

const PERIODIC = "`traffic: { kind: periodic, every: 5 min, size: 20 B }`";

/** The baseline, the noise and an episode's magnitude, for quantities that vary around a level. */
const LEVELS = new Map([
  ["temperature", ["21 °C", "0.1 °C", "[5 °C, 10 °C]"]],
  ["humidity", ["45 %", "1 %", "[10 %, 30 %]"]],
  ["pressure", ["1013 hPa", "0.1 hPa", "[5 hPa, 20 hPa]"]],
  ["co2", ["800 ppm", "10 ppm", "[200 ppm, 400 ppm]"]],
  ["soilmoisture", ["30 %", "0.5 %", "[5 %, 15 %]"]],
]);

const KEYS: Hints = {
  "walls obstacles":
    "walls are not modelled one by one: `channel: { environment: office }` gives their typical effect. For your own building, measure some links and fit the channel with resonance calibrate, or give a link table in channel.links",
  "floors floor storeys":
    "give the file of positions a column floor, or give the nodes heights and write `channel: { environment: office, pathLoss: { floorHeight: 3 m } }`",
  "interference interferers coexistence":
    "other networks are modelled only as frame loss, which CCA does not sense: write `channel: { environment: office, loss: 10 % }`. For a limited time, write `faults: [{ kind: jammed, at: 10 min, for: 5 min, share: 30 % }]`",
};

const findInstead = (range: string) =>
  `to find the values that meet your limits, write \`find: { ${range} }\` and \`verdict: { by: lifetime, require: [pdr >= 95 %] }\``;

const OBJECTIVES: Hints = {
  "nodesgateways gateways": findInstead("nodes.gateways: [1, 8]"),
  nodescount: findInstead("nodes.count: [25, 100]"),
  radiotxpower: findInstead("radio.txPower: [-8 dBm, 8 dBm]"),
};

/** The hint for an unknown kind of the radio, topology, battery, sensor or protocol at `path`, if it has a substitute. */
export function substituteForKind(path: SettingPath, kind: string): string | undefined {
  if (path.length === 2 && path[0] === "protocols") return findHint(PROTOCOLS, kind);
  if (path.at(-1) === "radio") return findHint(RADIOS, kind);
  if (path.at(-1) === "topology") return findHint(TOPOLOGIES, kind);
  if (path.at(-1) === "battery") return findHint(BATTERIES, kind);
  return path.at(-1) === "sensor" ? (findHint(SENSORS, kind) ?? sensorHint(normalise(kind))) : undefined;
}

/** The hint for an unknown key, if it has a substitute. */
export function substituteForKey(key: string): string | undefined {
  return findHint(KEYS, key);
}

/** The hint for a `verdict.by` that asks for the best value of a setting. */
export function substituteForObjective(by: string): string | undefined {
  return findHint(OBJECTIVES, by.replace(/^(?:min|max) /iu, ""));
}

/** @param name a quantity or a peripheral */
function sensorHint(name: string): string | undefined {
  if (["periodic", "meter"].includes(name)) return `for plain periodic readings, replace sensor with ${PERIODIC}`;
  const [part] =
    Object.entries(partCatalogue).find(([key, { kind }]) => [key, ...kind.split(", ")].map(normalise).includes(name)) ??
    [];
  if (part === undefined) return undefined;
  const plain = `for plain periodic readings, replace sensor with ${PERIODIC}, and count the sensor's current with \`nodes: { draws: [${part}] }\``;
  const [baseline, noise, magnitude] = LEVELS.get(name) ?? [];
  if (baseline === undefined) return plain;
  return `${plain}. If the values matter, as for a deadband or an alarm, adapt \`sensor: { kind: episodes, every: 5 min, baseline: ${baseline}, noise: ${noise}, episode: { every: 12 h, lasts: 1 h, magnitude: ${magnitude} } }\``;
}

function findHint(hints: Hints, name: string): string | undefined {
  return Object.entries(hints).find(([names]) => names.split(" ").includes(normalise(name)))?.[1];
}

function normalise(name: string): string {
  return name.toLowerCase().replace(/[^a-z0-9]/gu, "");
}
