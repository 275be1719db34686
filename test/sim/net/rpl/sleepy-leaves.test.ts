/** RPL repair for a sleepy leaf, which polls its parent, in an IEEE 802.15.4 network with the gateway at the origin. */
import { describe, expect, it } from "vitest";
import { createMedium } from "../../../../sim/radio/medium-factory.ts";
import { World } from "../../../../sim/world.ts";
import { radioWorldOf } from "../../../support/radio-worlds.ts";
import { runText } from "../../../support/scenarios.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";
import { PLAIN } from "../../../support/worlds.ts";

const MINUTE_US = 60_000_000;
const EPOCH_US = 1_767_225_600_000_000;

/** Each node sends its gateway a datagram every minute, at its own offset, and the gateway echoes it. */
const chatter = (received) =>
  toyProtocol((host) => ({
    start: () => host.setTimer(0, MINUTE_US + Number(host.name.at(-1)) * 5_000_000),
    onTimer: () => {
      host.setTimer(0, MINUTE_US);
      if (!host.isGateway) host.sendDatagram(new Uint8Array(20));
    },
    onDatagram: (datagram, from) => {
      received(host.name, from, Math.floor((host.clockUs() - EPOCH_US) / MINUTE_US));
      if (host.isGateway) host.sendDatagram(datagram, from);
    },
  }));

/** Two branches of two relays each, and a sleepy leaf between the far ones. */
const [NEAR, FAR, OTHER_NEAR, OTHER_FAR, LEAF] = [1, 2, 3, 4, 5];
const positions = [
  { x: 45, y: -25 },
  { x: 90, y: -35 },
  { x: 45, y: 25 },
  { x: 90, y: 35 },
  { x: 110, y: 0 },
];

/** One hour of that network, in which the given relay is down from minute 10.5 to 40.5. */
function worldWith(failed, routing = "rpl", scale = 1) {
  const scaled = positions.map(({ x, y }) => ({ x: scale * x, y: scale * y }));
  const recipe = {
    ...PLAIN,
    samples: 0,
    positions: scaled,
    shadowingDb: 0,
    listening: "always-on",
    sleepyLeaves: true,
  };
  const faults = [
    { kind: "down", atUs: 10.5 * MINUTE_US, node: failed, isForGood: false },
    { kind: "up", atUs: 40.5 * MINUTE_US, node: failed, keepsMemory: false },
  ];
  const spec = radioWorldOf(recipe);
  const listening = spec.medium.listening.map((_, node) =>
    node === LEAF ? { kind: "sleepy-leaf", pollIntervalUs: 5_000_000 } : { kind: "always-on" },
  );
  return { ...spec, medium: { ...spec.medium, listening }, durationUs: 60 * MINUTE_US, routing, faults };
}

/** The minutes in which the gateway received from the leaf, and those in which the leaf received a reply. */
function minutesOf(spec) {
  const minutes = { received: new Set(), answered: new Set() };
  const note = (name, from, minute) => {
    if (from === LEAF) minutes.received.add(minute);
    if (name === `node-${LEAF}`) minutes.answered.add(minute);
  };
  new World(spec, chatter(note)).run();
  return minutes;
}

/** Those of the minutes 1 to 58 that are not in the set. */
const missing = (minutes) => Array.from({ length: 58 }, (_, i) => i + 1).filter((minute) => !minutes.has(minute));

describe("a sleepy leaf", () => {
  it("is in range of two relays that are out of range of each other", () => {
    const { neighbours } = createMedium(worldWith(NEAR).medium).reachability().graph;
    expect(neighbours[FAR]).toEqual([NEAR, LEAF]);
    expect(neighbours[LEAF]).toEqual([FAR, OTHER_FAR]);
    expect(neighbours[OTHER_FAR]).toEqual([OTHER_NEAR, LEAF]);
  });

  it.each([
    ["does not respond", FAR],
    ["has lost its route", NEAR],
  ])("finds another parent if its own %s", (_, failed) => {
    const { received, answered } = minutesOf(worldWith(failed));
    for (const missed of [missing(received), missing(answered)]) {
      expect(missed.length).toBeLessThanOrEqual(2);
      expect([10, 11, 12]).toEqual(expect.arrayContaining(missed));
    }
    // Static routes lose nearly all 30 minutes of the outage.
    const withStaticRoutes = minutesOf(worldWith(failed, "known"));
    expect(missing(withStaticRoutes.received).length).toBeGreaterThan(28);
  });

  it.each([125_000, 1_000_000, 2_000_000])("finds a parent that checks the channel every %i µs", (intervalUs) => {
    // A frame must be 5 dB stronger to wake a node than to be received.
    const spec = worldWith(FAR, "rpl", 0.7);
    const relay = {
      kind: "lpl",
      intervalUs,
      phase: "independent",
      guardUs: 12_400,
      spreadUs: 0,
      clockTolerancePpm: 20,
    };
    const listening = spec.medium.listening.map((own, node) => (node === 0 || node === LEAF ? own : relay));
    const { received } = minutesOf({ ...spec, medium: { ...spec.medium, listening } });
    expect(missing(received).length).toBeLessThan(10);
  });
});

it("a poll that reaches a leaf's former parent is no malformed packet", () => {
  const { metrics } = runText(`
title: Leaves that change parents while their polls are queued
seed: 2
duration: 20 min
nodes: { count: 16, placement: { kind: grid, spacing: 45 m } }
channel: { environment: office, loss: 10 % }
outOfRange: simulate
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s }, leaves: { kind: sleepy-leaf, pollInterval: 2 s } }
routing: rpl
sensor: { kind: vibration, every: 1 min }
protocols: [send-all]
`).protocols["send-all"];
  expect(metrics.deliveries).toBeGreaterThan(0);
  expect(metrics.facts.malformed).toBeUndefined();
});
