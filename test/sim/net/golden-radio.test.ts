/** Hand-derived frame sequences: an MQTT exchange over three radio hops, and events of one or two frames. */
import { describe, expect, it } from "vitest";
import type { Protocol } from "../../../sim/host.ts";
import { parseFragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { decompressWithoutAddresses } from "../../../sim/net/sixlowpan/iphc.ts";
import { decodeSegmentUnchecked } from "../../../sim/net/tcp/segment.ts";
import { World } from "../../../sim/world.ts";
import { build } from "../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";
import { toyProtocol } from "../../support/toy-protocols.ts";
import { letters } from "./tcp/support.ts";

/**
 * Node-3 is three hops from the gateway. With 46.68 dB at 1 m and exponent 3, 40 m lose 94.7 dB and 80 m 103.8 dB: at
 * 0 dBm and a sensitivity of −100 dBm only adjacent nodes are in range.
 */
const lineScenario = ({
  nodes,
  protocol,
  duration = "9 s",
}: {
  nodes: number;
  protocol: string;
  duration?: string;
}) => `title: A line of radios
seed: golden
duration: ${duration}
nodes: { count: ${nodes}, gateways: 1, bootSpread: 0 s, samplingPhase: aligned, clockDrift: 0 ppm, placement: { kind: line, spacing: 40 m, gateway: end } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: always-on }
channel: { pathLoss: { kind: log-distance, exponent: 3, referenceLoss: 46.6777 dB } }
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: sink
protocols:
  ${protocol}
`;

/** Only the node `last` and the gateway run the protocol; the others forward at the network layer. */
function onlyFrom(protocol: Protocol, last: string): Protocol {
  const idle = toyProtocol(() => ({}));
  const create: Protocol["create"] = (host) =>
    host.isGateway || host.name === last ? protocol.create(host) : idle.create(host);
  return { ...protocol, create };
}

interface SentFrame {
  readonly from: string;
  readonly to: string;
  readonly bytes: number;
  readonly frame: Uint8Array;
}

/** Runs a scenario and lists its frames. With `source`, only that node and the gateway run the protocol. */
function framesOf(text: string, source?: string): { frames: SentFrame[]; delivered: string[] } {
  const { world: spec, protocols } = build(scenarioOf(text), () => "");
  const frames: SentFrame[] = [];
  const delivered: string[] = [];
  const name = (node: number) => (node < 0 ? "all" : spec.nodes[node].name);
  const protocol = source === undefined ? protocols[0].protocol : onlyFrom(protocols[0].protocol, source);
  new World(spec, protocol, [
    {
      frameOnAir: (node, _startUs, airtimeUs, bytes, to, frame) => {
        expect(airtimeUs).toBe(bytes * 32); // 250 kbit/s
        frames.push({ from: name(node), to: name(to), bytes, frame: frame.slice() });
      },
      delivered: (node, origin) => delivered.push(`${origin} at ${name(node)}`),
    },
  ]).run();
  return { frames, delivered };
}

/** Labels a frame of a TCP connection: a MAC acknowledgement, or a segment's flags (SYN, PSH, ACK by initial) and payload length. */
function label({ frame }: SentFrame): string {
  if (frame.length === 0) return "mac-ack";
  const packet = decompressWithoutAddresses(frame);
  if (packet.kind !== "tcp") return "udp";
  const segment = decodeSegmentUnchecked(packet.payload);
  return `${letters(segment)} ${segment.payload.length}`;
}

const MAC_ACK = 6 + 5; // PHY 6; frame control 2, sequence number 1, check sequence 2
const FRAME_OVERHEAD = 6 + 9 + 2; // PHY, MAC header, check sequence
/**
 * IPHC 2, next header 1, and 2 for each address that the MAC header does not imply; the hop limit of 64 is elided, 63 and 62
 * are not.
 */
const IPV6_OF_HOP = [3 + 2, 3 + 4 + 1, 3 + 2 + 1];
const TCP = 20;

const UP = ["node-3", "node-2", "node-1", "gateway"];
const DOWN = [...UP].reverse();

/** The frames of a segment along a path: one per hop, each acknowledged before the next. */
function framesAlong(path: readonly string[], what: string, segmentBytes: number) {
  return path.slice(1).flatMap((to, hop) => [
    { from: path[hop], to, bytes: FRAME_OVERHEAD + IPV6_OF_HOP[hop] + segmentBytes, label: what },
    { from: to, to: path[hop], bytes: MAC_ACK, label: "mac-ack" },
  ]);
}

const CONNECT = 2 + 10 + 2 + 6; // fixed header; protocol name, level, flags, keep-alive; "node-3" with its length
const CONNACK = 4;
const PUBLISH = 2 + (2 + 14) + 2 + 10; // fixed header; "sensors/node-3" with its length; packet identifier; binary payload
const PUBACK = 4;

const HANDSHAKE = [
  ...framesAlong(UP, "S 0", TCP + 4), // SYN announces the segment size: 4 bytes more
  ...framesAlong(DOWN, "SA 0", TCP + 4),
  ...framesAlong(UP, "PA 20", TCP + CONNECT),
  ...framesAlong(DOWN, "PA 4", TCP + CONNACK),
];
const REPORT = [
  ...framesAlong(UP, "PA 30", TCP + PUBLISH),
  ...framesAlong(DOWN, "PA 4", TCP + PUBACK),
  ...framesAlong(UP, "A 0", TCP),
];

describe("one CONNECT and one PUBLISH of QoS 1 over three hops of radio", () => {
  const mqtt = "mqtt: { qos: 1, payload: binary }";
  const traceOf = (text: string) => {
    const { frames, delivered } = framesOf(text, "node-3");
    return {
      trace: frames.map((sent) => ({ from: sent.from, to: sent.to, bytes: sent.bytes, label: label(sent) })),
      delivered,
    };
  };

  it("puts exactly these 42 frames on the air", () => {
    const { trace, delivered } = traceOf(lineScenario({ nodes: 3, protocol: mqtt }));
    // The sample of the first instant waits for the connection: PUBLISH acknowledges CONNACK.
    expect(trace).toEqual([...HANDSHAKE, ...REPORT]);
    // Seven segments over three hops, each frame with its MAC acknowledgement.
    expect(trace).toHaveLength(7 * 3 * 2);
    expect(trace.slice(0, 6).map(({ bytes }) => bytes)).toEqual([46, 11, 49, 11, 47, 11]);
    expect(delivered).toEqual(["node-3 at gateway"]);
  });

  it("takes 18 more for each further PUBLISH", () => {
    const { trace, delivered } = traceOf(lineScenario({ nodes: 3, protocol: mqtt, duration: "19 s" }));
    expect(trace).toEqual([...HANDSHAKE, ...REPORT, ...REPORT]);
    expect(delivered).toHaveLength(2);
  });

  it("has only a TCP acknowledgement and no PUBACK with QoS 0", () => {
    const { trace } = traceOf(lineScenario({ nodes: 3, protocol: "mqtt: { qos: 0, payload: binary }" }));
    expect(trace).toEqual([
      ...HANDSHAKE,
      ...framesAlong(UP, "PA 28", TCP + PUBLISH - 2), // no packet identifier
      ...framesAlong(DOWN, "A 0", TCP),
    ]);
  });
});

/**
 * A message of the Resonance protocol, with a vector of 384 components:
 * name 2 + 6, time 1 + 6 (ms of this decade need 41 bits), vector 2 + its bytes (96 of four
 * trits, or ⌈384 / 5⌉ = 77 of five), dimensions 1 + 2, TTL 1 + 1.
 */
const eventBytes = (vector: number) => 8 + 7 + 2 + vector + 3 + 2;
const UDP_UNICAST = 6; // IPHC 2, NHC 1, ports 1, checksum 2; the addresses are those of the MAC header
const UDP_TO_ALL = UDP_UNICAST + 1; // the group
const MAX_MAC_PAYLOAD = 127 - 9 - 2;

describe("a Resonance event", () => {
  const sizes = (text: string) =>
    framesOf(text)
      .frames.filter(({ frame }) => frame.length > 0)
      .map(({ bytes }) => bytes);

  it("fits one frame as trit5, unicast or broadcast", () => {
    // trit5 packs five ternary components into a byte, ternary2 four.
    expect(eventBytes(77)).toBe(99);
    expect(eventBytes(77) + UDP_UNICAST).toBe(105);
    expect(
      sizes(lineScenario({ nodes: 1, protocol: "resonance: { threshold: 0.15, vector: trit5, route: tree }" })),
    ).toEqual([FRAME_OVERHEAD + 105]);
    expect(
      sizes(lineScenario({ nodes: 1, protocol: "resonance: { threshold: 0.15, vector: trit5, route: flood }" }))[0],
    ).toBe(FRAME_OVERHEAD + 106);
  });

  it("takes two frames as ternary2", () => {
    const whole = eventBytes(96) + UDP_UNICAST;
    expect(whole).toBe(124);
    expect(whole).toBeGreaterThan(MAX_MAC_PAYLOAD);
    // First: header 4, compressed headers 6, and of 116 − 10 = 106 bytes the whole units of 8: 104. Second: header 5 and
    // the other 118 − 104 = 14.
    const { frames, delivered } = framesOf(
      lineScenario({ nodes: 1, protocol: "resonance: { threshold: 0.15, vector: ternary2, route: tree }" }),
    );
    const data = frames.filter(({ frame }) => frame.length > 0);
    expect(data.map(({ bytes }) => bytes)).toEqual([FRAME_OVERHEAD + 4 + 6 + 104, FRAME_OVERHEAD + 5 + 14]);
    // Both give the uncompressed size of 40 + 8 + 118 bytes; the second has the offset (40 + 8 + 104) / 8.
    const heads = data.map(({ frame }) => parseFragment(frame)!);
    expect(heads).toMatchObject([
      { size: 166, offset: 0 },
      { size: 166, offset: 19 },
    ]);
    expect(frames.map(({ bytes }) => bytes)).toEqual([131, MAC_ACK, 36, MAC_ACK]);
    expect(delivered).toEqual(["node-1 at gateway"]);
  });

  it("takes two unacknowledged frames as a ternary2 broadcast", () => {
    expect(eventBytes(96) + UDP_TO_ALL).toBe(125);
    const { frames } = framesOf(
      lineScenario({ nodes: 1, protocol: "resonance: { threshold: 0.15, vector: ternary2, route: flood }" }),
    );
    expect(frames.slice(0, 2)).toMatchObject([
      { bytes: FRAME_OVERHEAD + 4 + 7 + 104, to: "all" },
      { bytes: FRAME_OVERHEAD + 5 + 14, to: "all" },
    ]);
  });

  it("exceeds the IPv6 MTU as float32, and is dropped and counted without stopping the run", () => {
    const text = lineScenario({ nodes: 1, protocol: "resonance: { threshold: 0.15, vector: float32, route: tree }" });
    const { frames } = framesOf(text);
    expect(frames).toEqual([]);
    const { metrics } = runText(text).protocols.resonance;
    expect(metrics.facts["too-long"]).toBe(1);
    expect(metrics.deliveries).toBe(0);
  });
});
