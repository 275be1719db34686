import { describe, expect, it } from "vitest";
import type { ProtocolNode } from "../../../../../sim/host.ts";
import { meshtastic } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/meshtastic.ts";
import { decodePacket, encodePacket, PORT } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/packet.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { FakeHost } from "../../../../support/fake-host.ts";

const HOUR_US = 3_600_000_000;
const context = { encoder: undefined, epochMs: 0, audience: "all" } as const;
const quiet = { nodeInfo: "off", position: "off", deviceMetrics: "off", text: "off" };

function nodeOf(host: FakeHost, settings: object = {}): ProtocolNode {
  const node = meshtastic.build(defaultsOf(meshtastic.parameters, settings), context).create(host);
  node.start();
  return node;
}

/** Lets hours pass in which the radio sends at once, and a sensor reads 20 every ten minutes. Gives what was sent. */
function ports(host: FakeHost, node: ProtocolNode, hours: number): readonly number[] {
  const before = host.sent.length;
  let told = before;
  for (let ordinal = 0; ordinal < hours * 60; ordinal++) {
    const block = { firstOrdinal: ordinal, values: Float64Array.of(20), labels: Uint8Array.of(0) };
    if (ordinal % 10 === 0 && node.scanSamples(block, 0, 1) === 0) node.onSample(block, 0, host.nowUs);
    for (let second = 0; second < 60; second += 5) {
      host.advance(5_000_000, node);
      for (; told < host.sent.length; told++) node.onSendOutcome(host.sent[told].token, "sent");
    }
  }
  return host.sent.slice(before).map(({ frame }) => decodePacket(frame)!.port);
}

const count = (of: readonly number[], port: number) => of.filter((one) => one === port).length;

describe("a node without news", () => {
  it("repeats itself by the clock, as often as the firmware does", () => {
    const host = new FakeHost();
    const sent = ports(host, nodeOf(host), 24);
    expect(count(sent, PORT.nodeInfo)).toBe(8);
    expect(count(sent, PORT.position)).toBe(24);
    // At the first sample after each hour, which come every ten minutes. Nothing is said of its battery.
    expect(host.publications.length).toBeGreaterThanOrEqual(24);
    expect(host.publications.length).toBeLessThanOrEqual(25);
    expect(count(sent, PORT.telemetry)).toBe(host.publications.length);
  });

  it("sends every reading where sensors read as often as nodes report", () => {
    const settings = { background: quiet, report: { kind: "clock", interval: HOUR_US / 6 } };
    const published = (publicChannel: boolean) => {
      const host = new FakeHost();
      ports(host, nodeOf(host, { ...settings, publicChannel }), 24);
      return host.publications.length;
    };
    expect(published(false)).toBeGreaterThanOrEqual(24 * 6 - 1);
    // Every half hour.
    expect(Math.abs(published(true) - 48)).toBeLessThanOrEqual(1);
  });

  it("says before the run which intervals the public channel does not allow", () => {
    const settings = {
      background: { ...quiet, position: HOUR_US / 2 },
      report: { kind: "clock", interval: HOUR_US / 4 },
    };
    const said = (publicChannel: boolean) =>
      meshtastic.warnings!(defaultsOf(meshtastic.parameters, { ...settings, publicChannel }), context).join();
    const routers = { ...settings, roles: { router: ["roof"] } };
    expect(meshtastic.warnings!(defaultsOf(meshtastic.parameters, routers), context).join()).toContain(
      "and a router send a reading every 12 h, not every 15 min, its position every 12 h, not every 30 min",
    );
    expect(said(true)).toContain(
      "a reading every 30 min, not every 15 min, its position every 60 min, not every 30 min",
    );
    expect(said(false)).toBe("");
    expect(meshtastic.warnings!(defaultsOf(meshtastic.parameters, {}), context)).toEqual([]);
  });

  it("has the intervals of its role where none are set, and keeps those that are set on a channel of its own", () => {
    const sentIn = (role: string, settings: object = {}) => {
      const host = new FakeHost();
      const node = nodeOf(host, { roles: { [role]: [host.name] }, ...settings });
      const sent = ports(host, node, 48);
      const readings = host.publications.length;
      return { readings, metrics: count(sent, PORT.telemetry) - readings, positions: count(sent, PORT.position) };
    };
    /** One more or less. */
    const near = (each: number) => expect.closeTo(each, -0.5);
    const all = (readings: number, metrics: number, positions: number) => ({
      readings: near(readings),
      metrics: near(metrics),
      positions: near(positions),
    });
    expect(sentIn("sensor")).toEqual(all(96, 48, 48));
    // The sensor reads every ten minutes only.
    expect(sentIn("sensor", { publicChannel: false })).toEqual(all(288, 48, 48));
    expect(sentIn("router")).toEqual(all(4, 4, 4));
    expect(sentIn("routerLate")).toEqual(all(4, 2, 4));
    const hourly = { report: { kind: "clock", interval: HOUR_US } };
    expect(sentIn("router", hourly)).toEqual(all(4, 4, 4));
    expect(sentIn("router", { ...hourly, publicChannel: false })).toEqual(all(48, 4, 4));
  });

  it("says before the run how much less often it speaks in a great mesh", () => {
    const said = (nodes: number, settings: object = {}) =>
      meshtastic.warnings!(defaultsOf(meshtastic.parameters, settings), { ...context, nodes, symbolUs: 8192 }).join();
    // 1 + 40 · 0.08192 hours (Default.h).
    expect(said(80)).toContain("hears of all 80 sends a reading every 260 min, not every 60 min");
    expect(said(40)).toBe("");
    expect(said(80, { scaleIntervals: false })).toBe("");
  });

  it("is silent where only changes are sent, and names and places once", () => {
    const host = new FakeHost();
    const background = { ...quiet, nodeInfo: "once", position: "once" };
    const sent = ports(host, nodeOf(host, { background, report: { kind: "change", delta: 1 } }), 24);
    expect(sent.toSorted((a, b) => a - b)).toEqual([PORT.position, PORT.nodeInfo, PORT.telemetry]);
  });

  it("speaks less often in a great mesh, and not while the channel is busy", () => {
    const host = new FakeHost();
    const node = nodeOf(host, { background: { ...quiet, position: HOUR_US }, nodeDatabase: 250 });
    const rest = { id: 1, hopLimit: 0, hopStart: 3, port: PORT.position, payload: new Uint8Array(0) };
    for (let from = 1; from <= 199; from++) node.onFrame(encodePacket({ ...rest, from }), 1);
    // 1 + 160 · 0.08192 times an hour (Default.h), while the others are online: two hours.
    expect(count(ports(host, node, 2), PORT.position)).toBe(0);
    host.channelUse = 0.3;
    expect(count(ports(host, node, 20), PORT.position)).toBe(0);
    expect(host.count("put-off")).toBeGreaterThan(0);
    host.channelUse = 0.2;
    expect(count(ports(host, node, 10), PORT.position)).toBeGreaterThanOrEqual(10);
  });
});

describe("a text", () => {
  const background = { ...quiet, text: 10 * HOUR_US };

  it("is sent three times where nobody passes it on", () => {
    const host = new FakeHost({ draws: [0.05] });
    const node = nodeOf(host, { background, report: { kind: "change", delta: 1 }, repeatReadings: true });
    const sent = ports(host, node, 1);
    expect([count(sent, PORT.text), count(sent, PORT.telemetry)]).toEqual([3, 3]);
  });

  it("is sent once where a neighbour does", () => {
    const host = new FakeHost({ draws: [0.9] });
    const node = nodeOf(host, { background: quiet, report: { kind: "change", delta: 1 }, repeatReadings: true });
    const block = { firstOrdinal: 0, values: Float64Array.of(20), labels: Uint8Array.of(0) };
    node.onSample(block, 0, host.nowUs);
    host.advance(1_000_000, node);
    expect(host.sent).toHaveLength(1);
    node.onSendOutcome(host.sent[0].token, "sent");
    const said = decodePacket(host.sent[0].frame)!;
    node.onFrame(encodePacket({ ...said, hopLimit: said.hopLimit - 1 }), 1);
    host.advance(60_000_000, node);
    expect(host.sent).toHaveLength(1);
  });
});
