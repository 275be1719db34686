/** A duty-cycled multi-hop network must recover from occasional hidden-terminal collisions. */
import { expect, it, vi } from "vitest";
import { AckHistory } from "../../sim/radio/ieee802154/wake-predictor.ts";
import { runText } from "../support/scenarios.ts";

const FIELD = `
title: sixty sleepers
seed: "1"
duration: 1 h
nodes: { count: 60, placement: { kind: grid, spacing: 25 m } }
radio: { listening: { kind: lpl, interval: 2 s } }
channel: { pathLoss: { kind: log-distance, exponent: 3.0, shadowing: 4 dB } }
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 5 min, magnitude: [15 Hz, 30 Hz] } }
audience: sink
protocols:
  mqtt-deadband: { delta: 6 Hz }
`;

const runField = () => runText(FIELD).protocols["mqtt-deadband"].metrics;

it("hidden-terminal collisions do not cause congestion", () => {
  const { channelLoad, deliveryRatio } = runField();
  expect(channelLoad.mean).toBeLessThan(0.1);
  expect(deliveryRatio).toBeGreaterThan(0.98);
});

it("the same network congests if senders are deliberately kept from learning their neighbours' wake-up times", () => {
  // A sender predicts wake-up times from the ACKs that it has recorded.
  const recordAck = vi.spyOn(AckHistory.prototype, "note").mockImplementation(() => {});
  const { channelLoad } = runField();
  recordAck.mockRestore();
  expect(channelLoad.mean).toBeGreaterThan(0.1);
});
