/** After the last fault, the gateway receives from every live node within a time set by its protocol's retry policy. */
import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

const US_PER_S = 1e6;
const US_PER_MIN = 60 * US_PER_S;
/** When the last fault of a scenario is over. */
const HEALED_US = 22 * US_PER_MIN;

const PROTOCOLS = {
  mqtt: { qos: 1, cleanSession: false },
  "mqtt-deadband": { delta: "1 Hz" },
  "mqtt-sn": { delta: "1 Hz" },
  coap: { delta: "1 Hz" },
  deadband: { delta: "1 Hz" },
  resonance: { threshold: 0.01, route: "tree" },
  "resonance-aligned": { threshold: 0.01, alignment: { anchors: 96 } },
};

/**
 * Nodes from which the gateway received nothing in time after the last fault, by protocol.
 * @param withinUs a minute for readings that change, and the longest pause before a client connects again: two (MQTT's
 *   reconnectMax), one and a half for CoAP (RFC 7252 §4.8.2, MAX_TRANSMIT_WAIT)
 */
function missingOrigins(
  faults: readonly object[],
  withinUs = 3 * US_PER_MIN,
): { readonly [protocol: string]: readonly string[] } {
  const missing: { [protocol: string]: Set<string> } = {};
  const scenario = {
    title: "Recovery",
    duration: "25 min",
    nodes: { count: 7, gateways: 1, mains: "relays", placement: { kind: "grid", spacing: "35 m", columns: 3 } },
    radio: { kind: "ieee802154", leaves: "sleepy-leaf" },
    sensor: { kind: "vibration", every: "20 s" },
    encoder: { kind: "level-hdc", dimensions: 64, range: ["20 Hz", "80 Hz"] },
    audience: { who: "sink" },
    protocols: PROTOCOLS,
    faults,
  };
  runText(JSON.stringify(scenario), [], {
    observers: (protocol, { world }) => {
      const names = world.nodes.filter(({ isGateway }) => !isGateway).map(({ name }) => name);
      const unheard = new Set(names);
      missing[protocol] = unheard;
      const delivered = (_node: number, origin: string, _ms: number, _value: number, _hops: number, atUs: number) => {
        if (atUs > HEALED_US && atUs < HEALED_US + withinUs) unheard.delete(origin);
      };
      return [{ delivered }];
    },
  });
  return Object.fromEntries(Object.entries(missing).map(([protocol, unheard]) => [protocol, [...unheard]]));
}

const noneMissing = Object.fromEntries(Object.keys(PROTOCOLS).map((protocol) => [protocol, []]));

describe("after outages of the gateway, relays and leaves", () => {
  it.each(["lost", "kept"])("every node delivers again (memory %s)", (memory) => {
    const faults = [
      { who: "gateways", at: "2 min", for: "15 min", memory },
      { who: "relays", at: "18 min", for: "1 min", memory },
      { pick: 3, at: "20 min", for: "2 min", memory },
    ];
    expect(missingOrigins(faults)).toEqual(noneMissing);
  });

  it("a node that stays down is reported as missing", () => {
    const missing = missingOrigins([{ who: ["node-3"], at: "20 min" }]);
    for (const names of Object.values(missing)) expect(names).toEqual(["node-3"]);
  });
});
