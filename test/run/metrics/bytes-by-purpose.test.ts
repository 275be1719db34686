// Each part of `bytesByPurpose` appears with the traffic that it names, and leaves the messages' own parts alone.
import { describe, expect, it } from "vitest";
import { RecentMap } from "../../../src/run/base/recent-map.ts";
import { runText } from "../../support/scenarios.ts";

const SITE = `duration: 20 min
nodes: { count: 4, placement: { kind: grid, spacing: 5 m } }
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz], dimensions: 96 }
`;
const AWAKE = "radio: { kind: ieee802154, listening: always-on }";
const MESSAGES = ["payloads", "headers"];

function metricsOf(protocol: string, ...settings: string[]) {
  const { metrics } = runText(`${SITE}${settings.join("\n")}\nprotocols: { p: ${protocol} }`).protocols.p;
  expect(Object.values(metrics.bytesByPurpose).reduce((a, b) => a + b)).toBe(metrics.bytesOnAir);
  return metrics;
}
const partsOf = (protocol: string, ...settings: string[]) => metricsOf(protocol, ...settings).bytesByPurpose;
const presentIn = (parts: object) => Object.keys(parts).filter((purpose) => parts[purpose] !== 0);

describe("the bytes by purpose", () => {
  const UDP = "{ kind: mqtt-sn, qos: -1 }";
  const TSCH = "radio: { kind: ieee802154, listening: tsch }";

  it.each([
    ["no control traffic", UDP, [AWAKE], []],
    ["low-power listening", "send-all", ["radio: { kind: ieee802154, listening: lpl }", "audience: all"], ["copies"]],
    ["polls", UDP, ["radio: { kind: ieee802154, listening: always-on, leaves: sleepy-leaf }"], ["linkControl"]],
    ["TSCH", UDP, [TSCH], ["linkControl"]],
    ["TSCH with link security", UDP, [TSCH, "security: link"], ["linkControl"]],
    ["RPL", UDP, [AWAKE, "routing: rpl"], ["routing"]],
    ["DTLS", UDP, [AWAKE, "security: tls"], ["connecting"]],
    ["a babbling node", UDP, [AWAKE, "faults: [{ kind: babbling, who: node-1, at: 10 s, interval: 5 s }]"], ["noise"]],
    ["QoS 1", "{ kind: mqtt-sn, qos: 1, keepAlive: 1 h }", [AWAKE], ["receipts", "connecting"]],
    ["TCP", "{ kind: mqtt, keepAlive: 1 h }", [AWAKE], ["receipts", "connecting"]],
    ["phase locking", "{ kind: resonance, route: flood, phase: {} }", [AWAKE], ["beacons"]],
  ])("have the expected parts with %s", (_, protocol, settings, others) => {
    expect(presentIn(partsOf(protocol, ...settings))).toEqual([...MESSAGES, ...others]);
  });

  it.each(["none", "link", "tls"])("count TCP's ACKs of pings as pings, with security %s", (security) => {
    const [pinging, quiet] = ["10 s", "1 h"].map((keepAlive) =>
      partsOf(`{ kind: mqtt, keepAlive: ${keepAlive} }`, AWAKE, `security: ${security}`, "warmup: 5 min"),
    );
    expect(quiet).toMatchObject({ pings: 0, connecting: 0 });
    expect(pinging.pings).toBeGreaterThan(pinging.payloads);
    for (const part of [...MESSAGES, "receipts"]) expect(pinging[part] / quiet[part], part).toBeCloseTo(1, 1);
  });

  it("count the overhead of security as headers", () => {
    const [plain, ...secured] = ["none", "link", "tls"].map((security) =>
      partsOf(UDP, AWAKE, `security: ${security}`, "warmup: 5 min"),
    );
    for (const parts of secured) {
      expect(parts.payloads).toBe(plain.payloads);
      expect(parts.headers).toBeGreaterThan(plain.headers);
    }
  });

  it("keep TSCH's keep-alives and their ACKs out of the headers", () => {
    const [frequent, rare] = ["5 s", "50 s"].map((keepAlive) =>
      partsOf(UDP, `radio: { kind: ieee802154, listening: { kind: tsch, keepAlive: ${keepAlive} } }`),
    );
    expect(frequent.linkControl).toBeGreaterThan(2 * rare.linkControl);
    expect(frequent.headers / frequent.payloads).toBeCloseTo(rare.headers / rare.payloads, 6);
  });

  it("count all fragments of a message", () => {
    const { bytesByPurpose, bytesByLayer } = metricsOf("{ kind: resonance, vector: float32 }", AWAKE);
    expect(bytesByLayer.fragmentation).toBeGreaterThan(0);
    expect(bytesByPurpose.payloads).toBe(bytesByLayer.application);
  });
});

it("a recent map keeps its latest entries, and forgets older ones", () => {
  const map = new RecentMap<number>(3);
  for (let key = 0; key < 10; key++) map.set(key, key);
  expect([0, 7, 8, 9].map((key) => map.get(key))).toEqual([undefined, 7, 8, 9]);
});
