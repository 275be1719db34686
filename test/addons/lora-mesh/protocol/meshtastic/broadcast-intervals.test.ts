/** Meshtastic's periodic broadcasts. A port is a packet's application type; readings and device metrics share the telemetry port. */
import { describe, expect, it } from "vitest";
import { diagnosticText } from "../../../../../models/base/diagnostics/diagnostic.ts";
import type { ProtocolNode } from "../../../../../sim/host.ts";
import { meshtastic } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/meshtastic.ts";
import { decodePacket, encodePacket, PORT } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/packet.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { valuesOf } from "../../../../support/diagnostics.ts";
import { FakeHost } from "../../../../support/fake-host.ts";

const HOUR_US = 3_600_000_000;
const context = { encoder: undefined, epochMs: 0, audience: "all" } as const;
const NO_BACKGROUND = { nodeInfo: "off", position: "off", deviceMetrics: "off", text: "off" };

function nodeOf(host: FakeHost, settings: object = {}): ProtocolNode {
  const node = meshtastic.build(defaultsOf(meshtastic.parameters, settings), context).create(host);
  node.start();
  return node;
}

/** Runs a node with an ideal radio and a reading of 20 every ten minutes. Returns the port of each packet sent. */
function portsSent(host: FakeHost, node: ProtocolNode, { hours }: { hours: number }): readonly number[] {
  const before = host.sent.length;
  let confirmed = before;
  for (let ordinal = 0; ordinal < hours * 60; ordinal++) {
    const block = { firstOrdinal: ordinal, values: Float64Array.of(20), labels: Uint8Array.of(0) };
    if (ordinal % 10 === 0 && node.scanSamples(block, 0, 1) === 0) node.onSample(block, 0, host.nowUs);
    for (let second = 0; second < 60; second += 5) {
      host.advance(5_000_000, node);
      for (; confirmed < host.sent.length; confirmed++) node.onSendOutcome(host.sent[confirmed].token, "sent");
    }
  }
  return host.sent.slice(before).map(({ frame }) => decodePacket(frame)!.port);
}

const count = (ports: readonly number[], port: number) => ports.filter((one) => one === port).length;

describe("a node with constant readings", () => {
  it("broadcasts periodically at the firmware's default intervals", () => {
    const host = new FakeHost();
    const sent = portsSent(host, nodeOf(host), { hours: 24 });
    // In 24 h: node info every 3 h, and the position every hour.
    expect(count(sent, PORT.nodeInfo)).toBe(8);
    expect(count(sent, PORT.position)).toBe(24);
    // A report goes out with the first sample after each hour. No device metrics are sent.
    expect(host.publications.length).toBeGreaterThanOrEqual(24);
    expect(host.publications.length).toBeLessThanOrEqual(25);
    expect(count(sent, PORT.telemetry)).toBe(host.publications.length);
  });

  it("sends every reading if the report interval equals the sampling period, except on the public channel", () => {
    const settings = { background: NO_BACKGROUND, report: { kind: "clock", interval: HOUR_US / 6 } };
    const published = ({ publicChannel }) => {
      const host = new FakeHost();
      portsSent(host, nodeOf(host, { ...settings, publicChannel }), { hours: 24 });
      return host.publications.length;
    };
    expect(published({ publicChannel: false })).toBeGreaterThanOrEqual(24 * 6 - 1);
    // Every half hour.
    expect(Math.abs(published({ publicChannel: true }) - 48)).toBeLessThanOrEqual(1);
  });

  it("warns of intervals below the minimum of the public channel", () => {
    const settings = {
      background: { ...NO_BACKGROUND, position: HOUR_US / 2 },
      report: { kind: "clock", interval: HOUR_US / 4 },
    };
    const warningsFor = ({ publicChannel }) =>
      meshtastic.diagnostics!(defaultsOf(meshtastic.parameters, { ...settings, publicChannel }), context)
        .map(diagnosticText)
        .join();
    const routers = { ...settings, roles: { router: ["roof"] } };
    expect(
      meshtastic.diagnostics!(defaultsOf(meshtastic.parameters, routers), context).map(diagnosticText).join(),
    ).toContain("and a router send a reading every 12 h, not every 15 min, its position every 12 h, not every 30 min");
    expect(warningsFor({ publicChannel: true })).toContain(
      "a reading every 30 min, not every 15 min, its position every 60 min, not every 30 min",
    );
    expect(warningsFor({ publicChannel: false })).toBe("");
    expect(meshtastic.diagnostics!(defaultsOf(meshtastic.parameters, {}), context)).toEqual([]);
  });

  it("uses the default intervals of its role, and keeps configured ones on a private channel", () => {
    const sentIn48Hours = (role: string, settings: object = {}) => {
      const host = new FakeHost();
      const node = nodeOf(host, { roles: { [role]: [host.name] }, ...settings });
      const sent = portsSent(host, node, { hours: 48 });
      const readings = host.publications.length;
      return { readings, metrics: count(sent, PORT.telemetry) - readings, positions: count(sent, PORT.position) };
    };
    const plusMinusOne = (counts: { readings: number; metrics: number; positions: number }) =>
      Object.fromEntries(Object.entries(counts).map(([name, expected]) => [name, expect.closeTo(expected, -0.5)]));
    expect(sentIn48Hours("sensor")).toEqual(plusMinusOne({ readings: 96, metrics: 48, positions: 48 }));
    // The sensor reads every ten minutes only.
    expect(sentIn48Hours("sensor", { publicChannel: false })).toEqual(
      plusMinusOne({ readings: 288, metrics: 48, positions: 48 }),
    );
    expect(sentIn48Hours("router")).toEqual(plusMinusOne({ readings: 4, metrics: 4, positions: 4 }));
    expect(sentIn48Hours("routerLate")).toEqual(plusMinusOne({ readings: 4, metrics: 2, positions: 4 }));
    const hourly = { report: { kind: "clock", interval: HOUR_US } };
    expect(sentIn48Hours("router", hourly)).toEqual(plusMinusOne({ readings: 4, metrics: 4, positions: 4 }));
    expect(sentIn48Hours("router", { ...hourly, publicChannel: false })).toEqual(
      plusMinusOne({ readings: 48, metrics: 4, positions: 4 }),
    );
  });

  it("warns that intervals are stretched in a large mesh", () => {
    const warningsFor = (nodes: number, settings: object = {}) =>
      meshtastic.diagnostics!(defaultsOf(meshtastic.parameters, settings), { ...context, nodes, symbolUs: 8192 });
    // 1 + 40 · 0.08192 hours (Default.h).
    const scaled = { onlineCount: 80, everyUs: 3600e6, factor: expect.closeTo(1 + 40 * 0.08192) };
    expect(valuesOf(warningsFor(80), "interval-scaled")).toEqual(scaled);
    expect(warningsFor(40)).toEqual([]);
    expect(warningsFor(80, { scaleIntervals: false })).toEqual([]);
  });

  it("sends one reading, node info and position with send-on-delta and one-off broadcasts", () => {
    const host = new FakeHost();
    const background = { ...NO_BACKGROUND, nodeInfo: "once", position: "once" };
    const sent = portsSent(host, nodeOf(host, { background, report: { kind: "change", delta: 1 } }), { hours: 24 });
    expect(sent.toSorted((a, b) => a - b)).toEqual([PORT.position, PORT.nodeInfo, PORT.telemetry]);
  });

  it("stretches its intervals in a large mesh, and defers broadcasts at high channel utilisation", () => {
    const host = new FakeHost();
    const node = nodeOf(host, { background: { ...NO_BACKGROUND, position: HOUR_US }, nodeDatabase: 250 });
    const rest = { id: 1, hopLimit: 0, hopStart: 3, port: PORT.position, payload: new Uint8Array(0) };
    for (let from = 1; from <= 199; from++) node.onFrame(encodePacket({ ...rest, from }), 1);
    // 1 + 160 · 0.08192 times an hour (Default.h), while the others are online: two hours.
    expect(count(portsSent(host, node, { hours: 2 }), PORT.position)).toBe(0);
    // Broadcasts are deferred at a channel utilisation of 25 % or more.
    host.channelUse = 0.3;
    expect(count(portsSent(host, node, { hours: 20 }), PORT.position)).toBe(0);
    expect(host.count("put-off")).toBeGreaterThan(0);
    host.channelUse = 0.2;
    expect(count(portsSent(host, node, { hours: 10 }), PORT.position)).toBeGreaterThanOrEqual(10);
  });
});

describe("retransmission", () => {
  const background = { ...NO_BACKGROUND, text: 10 * HOUR_US };

  it("sends a packet three times if no neighbour rebroadcasts it", () => {
    const host = new FakeHost({ draws: [0.05] });
    const node = nodeOf(host, { background, report: { kind: "change", delta: 1 }, repeatReadings: true });
    const sent = portsSent(host, node, { hours: 1 });
    expect(count(sent, PORT.text)).toBe(3);
    expect(count(sent, PORT.telemetry)).toBe(3);
  });

  it("stops once a neighbour rebroadcasts the packet (implicit acknowledgement)", () => {
    const host = new FakeHost({ draws: [0.9] });
    const node = nodeOf(host, {
      background: NO_BACKGROUND,
      report: { kind: "change", delta: 1 },
      repeatReadings: true,
    });
    const block = { firstOrdinal: 0, values: Float64Array.of(20), labels: Uint8Array.of(0) };
    node.onSample(block, 0, host.nowUs);
    host.advance(1_000_000, node);
    expect(host.sent).toHaveLength(1);
    node.onSendOutcome(host.sent[0].token, "sent");
    const packet = decodePacket(host.sent[0].frame)!;
    node.onFrame(encodePacket({ ...packet, hopLimit: packet.hopLimit - 1 }), 1);
    host.advance(60_000_000, node);
    expect(host.sent).toHaveLength(1);
  });
});
