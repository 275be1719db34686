/** Every radio cancels a frame until it is on the air. Counter-based gossip in one room makes them do so. */
import { expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

const ROOM = `
duration: 30 min
nodes: { count: 8, placement: { kind: grid, spacing: 5 m } }
radio: ieee802154
traffic: { kind: poisson, every: 5 min, size: 8 B }
audience: all
protocols:
  p: { kind: send-all, route: flood, ttl: 3, heartbeat: off, forward: { kind: counter, threshold: 2, backoff: 10 us } }`;
const LOCKED = "radio={ kind: ieee802154, listening: { kind: lpl, interval: 500 ms, phase: locked } }";

/** Runs the room, and counts the frames on air that are as long as the commonest one with a payload. */
function measure(set) {
  const lengths: number[] = [];
  const observers = () => [
    { frameOnAir: (_node, _atUs, _airtimeUs, _bytes, to, frame) => lengths.push(to < 0 ? frame.length : 0) },
  ];
  const { metrics, violations } = runText(ROOM, set, { observers, isChecked: true }).protocols.p;
  expect(violations).toEqual([]);
  return { metrics, byLength: [...Map.groupBy(lengths.filter(Boolean), Number).values()].map(({ length }) => length) };
}

it.each([
  ["an always-on IEEE 802.15.4 radio", []],
  ["low-power listening", [LOCKED]],
  ["Wi-Fi", ["radio={ kind: wifi, sleep: off }"]],
  ["Bluetooth LE", ["radio={ kind: ble, scan: relays }", "traffic.size=6 B"]],
  ["LoRa", ["radio={ kind: lora, listening: always-on }"]],
])("%s puts no withdrawn copy on the air, and every other one", (_, set) => {
  const { metrics, byLength } = measure(set);
  expect(metrics.facts.withdrawn).toBeGreaterThan(metrics.transmissions);
  expect(metrics.forwards).toBe(metrics.facts.forwarded - metrics.facts.withdrawn);
  expect(byLength.reduce((sum, count) => sum + count)).toBe(metrics.transmissions + metrics.forwards);
});

it("withdraws all fragments of a copy, or none", () => {
  const { metrics, byLength } = measure([LOCKED, "traffic.size=150 B"]);
  expect(metrics.facts.withdrawn).toBeGreaterThan(metrics.transmissions);
  expect(byLength).toEqual([1, 2].map(() => metrics.transmissions + metrics.forwards));
});

it("withdraws a copy that waits for TSCH's broadcast cell", () => {
  const set = [
    "nodes.gateways=1",
    "radio={ kind: ieee802154, listening: tsch }",
    "protocols.p.forward.backoff=2 s",
    "traffic.every=20 s",
  ];
  const { metrics, byLength } = measure(set);
  expect(metrics.facts.withdrawn).toBeGreaterThan(2);
  // A few copies still wait at the end.
  expect(metrics.transmissions + metrics.forwards - Math.max(...byLength)).toBeOneOf([0, 1, 2, 3, 4]);
});
