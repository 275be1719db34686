/** Generated sites of each radio, and faults for them. */
import * as fc from "fast-check";

const grid = (count, spacingM, more = "") =>
  `nodes: { count: ${count}, placement: { kind: grid, spacing: ${spacingM} m }${more} }`;
const mesh = (listening, count, more, spacingM = 60) =>
  `${grid(count, spacingM, more)}\nchannel: { environment: ideal }\nradio: { kind: ieee802154, ${listening} }\nbattery: cr2032`;
/** Every fourth node is a leaf on a battery, and the others relay on mains power. */
const withLeaves = (count) =>
  `, mains: [${Array.from({ length: count }, (_, i) => `node-${i + 1}`).filter((_, i) => i % 4 > 0)}]`;
const MQTT_SN = "mqtt-sn: { delta: 1 °C }";

/** By radio: a site for a number of nodes and gateways, and the protocols that can run there. */
export const SITES = {
  lpl: (count, more) => ({
    site: mesh("listening: { kind: lpl, interval: 1 s }", count, more, 40),
    protocols: [MQTT_SN, "mqtt-deadband: { delta: 1 °C }", "coap: { delta: 1 °C }"],
  }),
  tsch: (count, more) => ({ site: mesh("listening: tsch", count, more), protocols: [MQTT_SN, "send-all: {}"] }),
  "sleepy-leaf": (count, more) => ({
    site: mesh("listening: always-on, leaves: sleepy-leaf", count, more + withLeaves(count)),
    protocols: [MQTT_SN, "coap: { delta: 1 °C }"],
  }),
  csl: (count, more) => ({
    site: mesh("listening: always-on, leaves: csl", count, more + withLeaves(count)),
    protocols: [MQTT_SN, "send-all: {}"],
  }),
  lora: (count, more) => ({
    site: `${grid(count, 200, more)}\nchannel: { environment: ideal }\nradio: { kind: lora, preset: DR5, region: eu868 }\nbattery: { kind: linear, capacity: 200 mAh }`,
    protocols: ["lorawan: {}"],
  }),
  wifi: (count, more) => ({
    site: `${grid(count, 10, more)}\nchannel: { environment: ideal }\nradio: { kind: wifi, sleep: deep }\nbattery: li-ion-18650`,
    protocols: ["mqtt: {}"],
  }),
  "wifi-mesh": (count, more) => ({
    site: `${grid(count, 350, more + withLeaves(count))}\nchannel: { environment: ideal }\nradio: { kind: wifi, link: esp-now, sleep: deep }\nbattery: li-ion-18650`,
    protocols: ["send-all: {}"],
  }),
  ble: (count, more) => ({
    site: `${grid(count, 10, more + withLeaves(count))}\nchannel: { environment: ideal }\nradio: ble\nbattery: cr2032`,
    protocols: ["bluetooth-mesh: {}"],
  }),
};

/** A scenario without faults or duration. Its sensor is steady, so that chance does not blur a lifetime. */
export const siteOf = (radio, counts = { min: 6, max: 16 }) =>
  fc
    .record({
      count: fc.integer(counts),
      gateways: fc.constantFrom(1, 2),
      seed: fc.integer({ min: 1, max: 1000 }),
      protocol: fc.nat({ max: 11 }),
    })
    .map(({ count, gateways, seed, protocol }) => {
      const { site, protocols } = SITES[radio](count, `, gateways: ${gateways}`);
      return `seed: ${seed}\n${site}\noutOfRange: simulate
sensor: { kind: episodes, every: 5 min, baseline: 4 °C, noise: 0.05 °C, episode: { every: 20 min, lasts: 1 min, magnitude: [0.1 °C, 0.2 °C] } }
protocols: { ${protocols[protocol % protocols.length]} }\n`;
    });

const TARGETS = ["who: gateways, pick: 1", "who: main-relay", "who: all, pick: 2"];

/** An entry of `faults` that begins within the first 250 min, and may outlast the run. */
export const temporaryFault = fc
  .record({
    kind: fc.constantFrom("down", "jammed", "partition"),
    who: fc.constantFrom(...TARGETS, "who: gateways", "who: all"),
    atMin: fc.integer({ min: 20, max: 240 }),
    lasts: fc.constantFrom("1 min", "30 min", "2 h", "1 d"),
  })
  .map(({ kind, who, atMin, lasts }) => `{ kind: ${kind}, ${who}, at: ${atMin} min, for: ${lasts} }`);

/** Like {@link temporaryFault}, without an end. */
export const permanentFault = fc
  .record({
    kind: fc.constantFrom("down", "down", "partition", "added"),
    who: fc.constantFrom(...TARGETS),
    atMin: fc.integer({ min: 0, max: 240 }),
  })
  .map(({ kind, who, atMin }) => `{ kind: ${kind}, ${who}, at: ${atMin} min }`);
