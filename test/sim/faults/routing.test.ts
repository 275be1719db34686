/** The effect of relay outages on their descendants, for each protocol. */
import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

const US_PER_MIN = 60e6;
/** When the relays go down, and for how long. */
const [DOWN_MIN, LASTS_MIN] = [10, 15];
/** Deadline for the other nodes to recover: their protocols may wait two minutes before reconnecting. */
const HEALED_MIN = DOWN_MIN + 8;

const PROTOCOLS = {
  mqtt: { qos: 1, cleanSession: false },
  "mqtt-sn": { delta: "1 Hz" },
  coap: { delta: "1 Hz" },
  deadband: { delta: "1 Hz", route: "tree" },
  resonance: { threshold: 0.01, route: "tree" },
};

/** Nodes from which the gateway received nothing while two relays were down, by protocol. */
function missingOrigins(routing: "known" | "rpl", leaves: string, protocols: object = PROTOCOLS) {
  const missing: { [protocol: string]: Set<string> } = {};
  const scenario = {
    title: "Relays down",
    duration: `${DOWN_MIN + LASTS_MIN} min`,
    nodes: { count: 24, gateways: 1, mains: "relays", placement: { kind: "grid", spacing: "55 m", columns: 5 } },
    radio: { kind: "ieee802154", leaves },
    routing,
    sensor: { kind: "vibration", every: "20 s" },
    encoder: { kind: "level-hdc", dimensions: 64, range: ["20 Hz", "80 Hz"] },
    audience: { who: "sink" },
    protocols,
    faults: [{ who: ["node-14", "node-17"], at: `${DOWN_MIN} min`, for: `${LASTS_MIN} min` }],
  };
  runText(JSON.stringify(scenario), [], {
    observers: (protocol, { world }) => {
      const left = new Set(world.nodes.filter(({ isGateway }) => !isGateway).map(({ name }) => name));
      missing[protocol] = left;
      const delivered = (_node: number, origin: string, _ms: number, _value: number, _hops: number, atUs: number) => {
        if (atUs > HEALED_MIN * US_PER_MIN) left.delete(origin);
      };
      return [{ delivered }];
    },
  });
  return Object.fromEntries(Object.entries(missing).map(([protocol, left]) => [protocol, [...left]]));
}

const all = (names: readonly string[]) => Object.fromEntries(Object.keys(PROTOCOLS).map((name) => [name, names]));

describe("while two relays are down", () => {
  it("static routes disconnect all their descendants", () => {
    // Both lists of missing nodes include the failed relays, node-14 and node-17.
    const behind = ["node-14", "node-15", "node-16", "node-17", "node-21", "node-22"];
    const { deadband } = PROTOCOLS;
    expect(missingOrigins("known", "sleepy-leaf", { deadband })).toEqual({ deadband: behind });
  });

  it("RPL disconnects only the nodes with no other relay in range", () => {
    const farOff = ["node-14", "node-17", "node-21"];
    const { deadband } = PROTOCOLS;
    expect(missingOrigins("rpl", "sleepy-leaf")).toEqual(all(farOff));
    for (const leaves of ["always-on", "csl"])
      expect(missingOrigins("rpl", leaves, { deadband })).toEqual({ deadband: farOff });
  });
});
