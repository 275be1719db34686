import { expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

/** Nodes with nothing to report, some of which die; subscribers are one hop from the gateway. */
const DYING = `
title: last wills
duration: 50 min
nodes: { count: 4, gateways: 1, placement: { kind: grid, spacing: 8 m, columns: 2 }, bootSpread: 5 min }
sensor: { kind: vibration, every: 60 s }
battery: { kind: linear, capacity: 0.035 mAh }
audience: all
reporting: { silence: off }
protocols:
  plain: { kind: mqtt-deadband, delta: 1000 Hz, keepAlive: 60 s }
  will: { kind: mqtt-deadband, delta: 1000 Hz, keepAlive: 60 s, will: "status/{node}" }
`;

it("subscribers detect a dead node by its last will; without one, only the gateway does", () => {
  const { plain, will } = runText(DYING).protocols;
  // Without wills only the gateway detects each death, by keep-alive timeout.
  expect(plain.metrics.deathNoticeS!.count).toBe(plain.metrics.deaths);
  expect(plain.metrics.unnoticedDeaths).toBeGreaterThan(0);
  expect(plain.metrics.falseDeathNotices).toBeNull();
  expect(will.metrics.deathNoticeS!.count).toBeGreaterThan(will.metrics.deaths);
  // MQTT's timeout is 1.5 keep-alive intervals, 90 s.
  expect(will.metrics.deathNoticeS!.max).toBeLessThan(100);
  expect(will.metrics.falseDeathNotices).toBe(0);
});
