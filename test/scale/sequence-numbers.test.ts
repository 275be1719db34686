// A node sends more than 65,536 messages, so every counter of up to 16 bits wraps: those of the MAC, of fragments and of each protocol.
import { expect, it } from "vitest";
import { runText } from "../support/scenarios.ts";

const SITE = `
duration: 70000 s
warmup: 10 min
nodes: { count: 1, bootSpread: 0 s, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, listening: always-on }
channel: { environment: ideal }
sensor: { kind: vibration, every: 1 s, noise: 10 Hz }
encoder: { kind: level-hdc, dimensions: 256, range: [0 Hz, 100 Hz] }
`;

it.each([
  "mqtt: { qos: 1 }",
  "mqtt-sn: { qos: 1 }",
  "coap: { confirmable: true }",
  "send-all: { route: flood }",
  "resonance: { threshold: 0, route: flood, framing: v-frame }",
])("%s delivers as well after its sequence numbers have wrapped", (protocol) => {
  const [{ metrics }] = Object.values(runText(`${SITE}protocols: { ${protocol} }`).protocols);
  expect(metrics.transmissions).toBeGreaterThan(2 ** 16);
  expect(metrics.settledDeliveryRatio).toBe(1);
});
