// Estimate metrics compare what the sink holds with the ground truth. `aoiS` is the age of information, and `aoiiS` the time for
// which the estimate has been off by more than the tolerance.
import { describe, expect, it } from "vitest";
import type { Metrics } from "../../../src/run/result/result.ts";
import { build } from "../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const BASE = `
title: beliefs
duration: 1 h
nodes: { count: 3, gateways: 1, bootSpread: 0 s, clockDrift: 0 ppm }
topology: { kind: line, link: { kind: ideal, latency: 10 ms } }
sensor: { kind: episodes, every: 10 s, episode: { every: 5 min, lasts: 1 min } }
encoder: { kind: level-hdc, range: [0 Hz, 100 Hz] }
audience: { who: sink, tolerance: 4 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 10 s }
protocols:
  send-all:
  deadband: { delta: 3 Hz }
  heartbeat-only: { kind: deadband, delta: 1000 Hz, heartbeat: 1 min }
  mute: { kind: deadband, delta: 1000 Hz, heartbeat: 1000 d }
  mqtt: { keepAlive: 1 min }
  mqtt-deadband: { delta: 3 Hz, keepAlive: 2 min }
  resonance: { threshold: 0.03, route: tree }
`;

describe("estimate metrics of a simulated network", () => {
  const { protocols } = runText(BASE);
  const metricsOf = (name: string): Metrics => protocols[name].metrics;

  it("on ideal links send-all detects every event, with an age of at most one sampling interval", () => {
    expect(metricsOf("send-all").events).toBeGreaterThan(10);
    expect(metricsOf("send-all").missedEvents).toBe(0);
    expect(metricsOf("send-all").aoiS!.max).toBeLessThan(10.1);
    expect(metricsOf("send-all").aoiiS!.max).toBeLessThan(0.1);
    expect(metricsOf("send-all").unfollowedChanges).toBeLessThanOrEqual(1);
  });

  it("all protocols are evaluated against the same ground-truth events", () => {
    for (const { metrics } of Object.values(protocols)) {
      expect(metrics.events).toBe(metricsOf("send-all").events);
      expect(metrics.missedEvents).toBeLessThanOrEqual(metrics.events!);
      expect(metrics.unnoticedDeaths).toBeNull();
    }
  });

  it("trueEvents counts an event once, and events counts it once per subscriber", () => {
    expect(metricsOf("send-all").trueEvents).toBe(metricsOf("send-all").events);
    // Four subscribers; the three with sensors are not evaluated on their own readings.
    const all = runText(BASE, ["audience.who=all", "protocols={ send-all: { } }"]).protocols["send-all"].metrics;
    expect(all.audienceMembers).toBe(4);
    expect(all.trueEvents).toEqual(metricsOf("send-all").events);
    expect(all.events).toEqual(3 * metricsOf("send-all").events!);
  });

  it("a deadband within the tolerance is as accurate as send-all but older, and a very wide one misses events", () => {
    expect(metricsOf("deadband").aoiS!.mean).toBeGreaterThan(metricsOf("send-all").aoiS!.mean);
    expect(metricsOf("deadband").missedEvents).toBe(0);
    expect(metricsOf("deadband").aoiiS!.max).toBeLessThan(0.1);
    expect(metricsOf("mute").missedEvents).toBeGreaterThanOrEqual(metricsOf("send-all").events! - 3);
    expect(metricsOf("mute").aoiS!.max).toBeGreaterThan(3500);
  });

  it("a heartbeat refreshes the estimate, and so reveals some of the events that the deadband withholds", () => {
    expect(metricsOf("heartbeat-only").aoiS!.max).toBeLessThan(71);
    expect(metricsOf("heartbeat-only").missedEvents).toBeLessThan(metricsOf("mute").missedEvents!);
    expect(metricsOf("heartbeat-only").missedEvents).toBeGreaterThan(0);
  });

  it("deaths are detected within each protocol's timeout, and dead nodes stop sampling", () => {
    const alive = runText(BASE, ["nodes.count=1"]).protocols;
    const dying = runText(BASE, ["nodes.count=1", "battery={ kind: linear, capacity: 3 mAh }"]).protocols;
    const deathNoticeS = (name: string) => dying[name].metrics.deathNoticeS?.max ?? null;
    for (const [name, { metrics }] of Object.entries(dying)) {
      expect(metrics.deaths).toBe(1);
      expect(metrics.samples).toBeLessThan(alive[name].metrics.samples);
      expect(metrics.samples).toBeGreaterThan(0);
      expect(metrics.events).toBe(alive[name].metrics.events);
      expect(metrics.missedEvents).toBeGreaterThanOrEqual(alive[name].metrics.missedEvents!);
      expect(metrics.aoiS!.max).toBeGreaterThan(1000);
      // Idle listening depleted the battery; without it the node would have lived longer.
      expect(metrics.lifeWithoutIdleListeningDays!.firstDead).toBeGreaterThan(2 * metrics.lifeDays!.firstDead);
    }
    // 15 s after the last sample, which was taken up to 10 s before the death.
    expect(deathNoticeS("send-all")).toBeGreaterThan(4);
    expect(deathNoticeS("send-all")).toBeLessThan(15.1);
    expect(deathNoticeS("mqtt")).toBeLessThan(15.1);
    // Likewise 0.5 to 1.5 times the heartbeat of 1 min, and the keep-alive of 2 min.
    expect(deathNoticeS("heartbeat-only")).toBeGreaterThan(29);
    expect(deathNoticeS("heartbeat-only")).toBeLessThan(90.1);
    expect(deathNoticeS("mqtt-deadband")).toBeGreaterThan(59);
    expect(deathNoticeS("mqtt-deadband")).toBeLessThan(180.1);
    for (const name of ["deadband", "resonance"]) {
      expect(deathNoticeS(name)).toBeNull();
      expect(dying[name].metrics.unnoticedDeaths).toBe(1);
    }
  });

  it("all subscribers are evaluated in a small network, and a stated random subset in a large one", () => {
    const few = runText(BASE, ["audience.who=all", "protocols={ send-all: {} }"]);
    expect(few.protocols["send-all"].metrics.events).toBe(3 * metricsOf("send-all").events!);
    expect(few.assumptions.join()).not.toMatch(/\d+ subscribers/);
    const set = ["audience.who=all", "nodes.count=100", "sensor.every=1 s", "protocols={ send-all: {} }"];
    const many = build(scenarioOf(BASE, set), () => "");
    expect(many.assumptions.join()).toMatch(/\b5\D+101 subscribers/);
  });
});
