// Protocols under the faults `replaying` (old frames are sent again) and `corrupted` (received bytes are altered): first in whole
// scenarios of eight sensors, then each built-in protocol (PROTOCOLS) on a line of six nodes. A digest is a hash of a run's events.
import { describe, expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { violationsOf } from "../../support/invariants.ts";
import { PROTOCOLS } from "../../support/protocols.ts";
import { runText } from "../../support/scenarios.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const MIN = 60e6;

const MEDIA = {
  radio: "radio: { kind: ieee802154, leaves: sleepy-leaf }",
  lora: "radio: { kind: lora, preset: ShortFast }",
  links: "topology: { kind: grid, columns: 4, link: { kind: lossy, latency: 2 ms, bitRate: 250 kbit/s, retries: 2 } }",
};
const GRID = "placement: { kind: grid, spacing: 30 m, columns: 4 }";
// A corrupted REGISTER leaves MQTT-SN with a wrong topic for the whole session, and only JSON still names the sender then.
const OVER_ALL_MEDIA =
  "mqtt-sn: { payload: json }, coap: { confirmable: true, payload: binary }, deadband: { delta: 1 Hz }, resonance: { threshold: 0.01, route: tree }";
const NOT_OVER_LORA =
  "mqtt: { qos: 1, keepAlive: 1 min, payload: binary }, resonance-aligned: { threshold: 0.01, alignment: { anchors: 96 } }";

const scenario = (medium: keyof typeof MEDIA, faults: readonly object[], more: string) => `
title: Faults
duration: 25 min
nodes: { count: 8, gateways: 1, mains: relays${medium === "links" ? "" : `, ${GRID}`} }
${MEDIA[medium]}
${more}
sensor: { kind: vibration, every: ${medium === "lora" ? "1 min" : "30 s"} }
encoder: { kind: level-hdc, dimensions: 64, range: [20 Hz, 80 Hz] }
audience: { who: sink }
protocols: { ${medium === "lora" ? "lorawan: " : NOT_OVER_LORA}, ${OVER_ALL_MEDIA} }
faults: ${JSON.stringify(faults)}`;

/** When all faults are over. */
const HEALED_MIN = 15;

/** Runs the scenario and records the nodes whose messages each protocol delivered after the faults. */
function simulate(medium: keyof typeof MEDIA, faults: readonly object[], more = "", set: readonly string[] = []) {
  const origins: { [protocol: string]: Set<string> } = {};
  const result = runText(scenario(medium, faults, more), set, {
    observers: (protocol) => {
      const names = new Set<string>();
      origins[protocol] = names;
      const delivered = (_node: number, origin: string, _ms: number, _value: number, _hops: number, atUs: number) => {
        if (atUs > HEALED_MIN * MIN) names.add(origin);
      };
      return [{ delivered }];
    },
  });
  return { origins, result, digests: Object.values(result.protocols).map(({ digest }) => digest) };
}

const allMedia = Object.keys(MEDIA) as (keyof typeof MEDIA)[];

it.each(allMedia)(
  "over %s, protocols survive replayed and corrupted frames, and deliver from every node afterwards",
  (medium) => {
    const { origins, result } = simulate(medium, [
      { kind: "replaying", at: "5 min", for: "10 min", interval: "5 s", age: "3 min" },
      { kind: "corrupted", at: "5 min", for: "5 min", share: "50 %" },
      { kind: "corrupted", who: "gateways", at: "10 min", for: "5 min", share: "50 %" },
    ]);
    for (const [protocol, names] of Object.entries(origins)) expect(names.size, protocol).toBe(8);
    // At most one of the three faults may be without effect.
    for (const { code, values } of result.diagnostics) if (code === "ineffective-faults") expect(values.count).toBe(1);
  },
);

it("random faults replay identically from the result's fault list, with link security and with TLS", () => {
  const randomFaults = [
    { kind: "replaying", pick: 2, every: "3 min", for: "1 min", age: "40 s" },
    { kind: "corrupted", who: "gateways", every: "3 min", for: "1 min", share: "20 %" },
  ];
  for (const security of ["link", "tls"]) {
    const { result, digests } = simulate("links", randomFaults, `security: ${security}`, ["duration=9 min"]);
    expect(result.faults!.length).toBeGreaterThan(3);
    expect(new Set(result.faults!.map(({ kind }) => kind)).size).toBe(2);
    expect(simulate("links", result.faults!, `security: ${security}`, ["duration=9 min"]).digests).toEqual(digests);
  }
});

const lineOfSix = ({ samples }) => worldOf({ ...PLAIN, nodes: 6, samples, bitRate: 250_000, latencyUs: [1000, 9000] });
const spec = lineOfSix({ samples: 45 });
const nodes = spec.nodes.map((_, node) => node);
const always = { nodes, atUs: 0, untilUs: Number.POSITIVE_INFINITY };
describe.each(Object.entries(PROTOCOLS))("%s", (_, protocol) => {
  it("does not deliver a replayed message twice", () => {
    const world: WorldSpec = {
      ...lineOfSix({ samples: 20 }),
      faults: [{ kind: "replay", ...always, ageUs: 5e6, intervalUs: 700_000 }],
    };
    let effective = new Set();
    const found = violationsOf(world, protocol, ({ effectiveFaults }) => {
      effective = effectiveFaults;
    });
    // The message invariant reports any duplicate delivery; the second check shows that the fault did replay frames.
    expect(found).toEqual([]);
    expect(effective.size).toBe(1);
  });

  it("keeps its state bounded under corrupted frames", () => {
    const world = new World({ ...spec, faults: [{ kind: "corrupt", ...always, share: 0.3 }] }, protocol);
    const lengths = [0.5, 1].map((share) => {
      world.runUntil(Math.floor(spec.durationUs * share));
      return nodes.reduce((sum, node) => sum + JSON.stringify(world.protocolNode(node)!.snapshot()).length, 0);
    });
    // A state that never evicts would double from the middle of the run to its end.
    expect(lengths[1] / lengths[0]).toBeLessThan(2);
    expect(world.effectiveFaults.size).toBe(1);
  });
});
