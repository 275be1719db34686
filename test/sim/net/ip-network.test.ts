/**
 * The network layer over a fake link layer that the test controls.
 * `net.send(from, to, payload, token)` reports its outcome under that token. A node's short address is its index plus one.
 * `received` describes each delivered datagram by its receiver, its length, and its first and last byte.
 */
import { describe, expect, it } from "vitest";
import type { SendOutcome } from "../../../sim/host.ts";
import { Kernel } from "../../../sim/kernel/kernel.ts";
import { IpNetwork } from "../../../sim/net/ip-network.ts";
import type { LinkLayer } from "../../../sim/net/link-layer.ts";
import { Routes } from "../../../sim/net/routes.ts";
import { compress, decompress } from "../../../sim/net/sixlowpan/iphc.ts";
import { decodeSegment, encodeSegment, FLAG } from "../../../sim/net/tcp/segment.ts";
import { graphOf } from "../../support/laws/graph.ts";

const [GATEWAY, SENDER] = [0, 1];
const FRAME_BYTES = 116;
const HOP_US = 1000;

/** Whether a frame is delivered, by its index among all frames sent. */
type DeliveryRule = (ordinal: number) => boolean;

/** A line of nodes with node 0 as the gateway. Each hop takes 1 ms, and the test decides which frames are lost. */
class Line {
  readonly kernel: Kernel;
  readonly net: IpNetwork;
  readonly onAir: { readonly node: number; readonly to: number; readonly frame: Uint8Array }[] = [];
  readonly received: string[] = [];
  readonly outcomes: { token: number; outcome: SendOutcome }[] = [];
  readonly opened: { node: number; incoming: boolean }[] = [];
  readonly streamBytes: { node: number; bytes: number }[] = [];
  malformed = 0;
  readonly dropped: string[] = [];
  private readonly frames: Uint8Array[] = [];

  constructor(nodes: number, isDelivered: DeliveryRule = () => true) {
    const edges = Array.from({ length: nodes - 1 }, (_, i): [number, number] => [i, i + 1]);
    const graph = graphOf(nodes, edges);
    this.kernel = new Kernel();
    const arrival = this.kernel.register("arrival", (node, from, frame) => {
      this.net.frameArrived(node, this.frames[frame], from);
    });
    const ending = this.kernel.register("ending", (node, token, isLost) => {
      this.net.sendEnded(node, token, isLost === 1 ? "lost" : "acknowledged");
    });
    const put = (node: number, to: number, frame: Uint8Array, token: number) => {
      const ordinal = this.onAir.push({ node, to, frame }) - 1;
      this.frames.push(frame);
      const isLost = !isDelivered(ordinal);
      for (const other of to < 0 ? graph.neighbours[node] : [to]) {
        if (!isLost) this.kernel.schedule(this.kernel.nowUs + HOP_US, other, arrival, node, ordinal);
      }
      this.kernel.schedule(this.kernel.nowUs + HOP_US, node, ending, token, isLost ? 1 : 0);
    };
    const linkLayer: LinkLayer = {
      sharedMedium: true,
      mtuBytes: FRAME_BYTES,
      isInstant: false,
      neighbours: (node) => graph.neighbours[node],
      buffer: (bytes) => new Uint8Array(bytes),
      send: put,
      broadcast: (node, frame, token) => put(node, -1, frame, token),
      nodeUp() {},
      nodeDown() {},
      receivingUs: () => 0,
    };
    this.net = new IpNetwork({
      kernel: this.kernel,
      linkLayer,
      routes: new Routes(graph, [0], () => 0),
      isGateway: (node) => node === 0,
      segmentSizes: { longest: 1220, framed: 88 },
      listener: {
        frameArrived: (node, frame) =>
          this.received.push(`${node}: ${frame.length} bytes, ${frame[0]}…${frame.at(-1)}`),
        sendEnded: (_node, token, outcome) => this.outcomes.push({ token, outcome }),
        malformed: () => this.malformed++,
        dropped: (_, reason) => this.dropped.push(reason),
        streamOpened: (node, _stream, incoming) => this.opened.push({ node, incoming }),
        streamData: (node, _stream, bytes) => this.streamBytes.push({ node, bytes: bytes.length }),
        streamWritable() {},
        streamClosed() {},
        random: () => 0.5,
      },
    });
  }
}

/** A payload that is just too long for one frame. */
const PAYLOAD = Uint8Array.from({ length: 118 }, (_, i) => i);
const run = (line: Line, { seconds = 60 } = {}) => line.kernel.runUntil(line.kernel.nowUs + seconds * 1e6);

describe("a datagram of two fragments", () => {
  it("is delivered once both fragments arrive", () => {
    const line = new Line(2);
    line.net.send(SENDER, GATEWAY, PAYLOAD, 7);
    run(line);
    // Fragment header 4, IPv6 and UDP headers 6, and 104 bytes of payload; then fragment header 5 and the other 14.
    expect(line.onAir.map(({ frame }) => frame.length)).toEqual([114, 19]);
    expect(line.received).toEqual(["0: 118 bytes, 0…117"]);
    expect(line.outcomes).toEqual([{ token: 7, outcome: "acknowledged" }]);
  });

  it.each([0, 1])("is lost if fragment %i is, and the loss is reported to the sender once", (lost) => {
    const line = new Line(2, (ordinal) => ordinal !== lost);
    line.net.send(SENDER, GATEWAY, PAYLOAD, 7);
    run(line);
    expect(line.received).toEqual([]);
    expect(line.outcomes).toEqual([{ token: 7, outcome: "lost" }]);
  });

  it("is not completed by a fragment of another", () => {
    const line = new Line(2, (ordinal) => ordinal !== 1 && ordinal !== 2);
    line.net.send(SENDER, GATEWAY, PAYLOAD, 7);
    // Only the first fragment of the first datagram and the second fragment of this one arrive.
    line.net.send(SENDER, GATEWAY, PAYLOAD.toReversed(), 8);
    run(line);
    expect(line.received).toEqual([]);
    line.net.send(SENDER, GATEWAY, PAYLOAD, 9);
    run(line);
    expect(line.received).toEqual(["0: 118 bytes, 0…117"]);
  });

  it("reaches every neighbour as a broadcast", () => {
    const line = new Line(3);
    line.net.broadcast(SENDER, PAYLOAD, 3, undefined);
    run(line);
    expect(line.onAir).toHaveLength(2);
    expect(line.received.sort()).toEqual(["0: 118 bytes, 0…117", "2: 118 bytes, 0…117"]);
  });

  it("has no send outcome if its sender goes down", () => {
    const line = new Line(2);
    line.net.send(SENDER, GATEWAY, PAYLOAD, 7);
    line.net.nodeDown(SENDER);
    run(line);
    expect(line.outcomes).toEqual([]);
  });

  it("is lost if the receiver goes down between its fragments", () => {
    for (const dies of [false, true]) {
      const line = new Line(2, (ordinal) => ordinal !== 1);
      line.net.send(SENDER, GATEWAY, PAYLOAD, 7);
      run(line, { seconds: 1 });
      if (dies) line.net.nodeDown(GATEWAY);
      line.net.frameArrived(GATEWAY, line.onAir[1].frame, SENDER);
      expect(line.received).toHaveLength(dies ? 0 : 1);
    }
  });
});

describe("a datagram as long as the MTU", () => {
  it("is delivered; one byte more is dropped, reported to the sender and counted", () => {
    const line = new Line(2);
    const longest = 1280 - 40 - 8; // IPv6 and UDP headers
    line.net.send(SENDER, GATEWAY, new Uint8Array(longest), 1);
    line.net.send(SENDER, GATEWAY, new Uint8Array(longest + 1), 2);
    expect(line.outcomes).toEqual([{ token: 2, outcome: "dropped" }]);
    line.net.broadcast(SENDER, new Uint8Array(longest + 1), 3, undefined);
    run(line);
    expect(line.received).toEqual([`0: ${longest} bytes, 0…0`]);
    expect(line.outcomes).toEqual([
      { token: 2, outcome: "dropped" },
      { token: 3, outcome: "dropped" },
      { token: 1, outcome: "acknowledged" },
    ]);
    expect(line.dropped).toEqual(["too-long", "too-long"]);
  });
});

describe("a stream over many hops", () => {
  /** The last node of a line opens a stream to the gateway and writes 50 bytes. */
  const streamOverLine = (nodes: number) => {
    const line = new Line(nodes);
    const last = nodes - 1;
    const stream = line.net.openStream(last, 1883);
    run(line);
    line.net.writeStream(last, stream, PAYLOAD.subarray(0, 50));
    run(line);
    return line;
  };

  it("has its hop limit decremented at each relay, and then carried inline in one byte", () => {
    const line = streamOverLine(4);
    const [first, second, third] = line.onAir.map(({ node, to, frame }) => {
      const { source, destination, hopLimit } = decompress(frame, node + 1, to + 1);
      return { bytes: frame.length, source, destination, hopLimit };
    });
    // 24 bytes of TCP; an address takes 2 bytes unless the MAC header implies it.
    expect([first, second, third]).toEqual([
      { bytes: 24 + 3 + 2, source: 4, destination: 1, hopLimit: 64 },
      { bytes: 24 + 3 + 4 + 1, source: 4, destination: 1, hopLimit: 63 },
      { bytes: 24 + 3 + 2 + 1, source: 4, destination: 1, hopLimit: 62 },
    ]);
    expect(line.opened).toEqual([
      { node: 3, incoming: false },
      { node: GATEWAY, incoming: true },
    ]);
    expect(line.streamBytes).toEqual([{ node: GATEWAY, bytes: 50 }]);
  });

  it("reaches a gateway 64 hops away, which a hop limit of 64 allows, and none beyond", () => {
    expect(streamOverLine(65).streamBytes).toEqual([{ node: GATEWAY, bytes: 50 }]);
    const beyond = streamOverLine(66);
    expect(beyond.streamBytes).toEqual([]);
    expect([beyond.malformed, beyond.dropped[0]]).toEqual([0, "hop-limit"]);
  });

  it("stops its timer when its node dies", () => {
    const line = new Line(2, () => false);
    line.net.openStream(1, 1883);
    run(line, { seconds: 1 / 2 });
    expect(line.kernel.pending).toBe(1); // the handshake's timeout
    line.net.nodeDown(SENDER);
    expect(line.kernel.pending).toBe(0);
  });

  it("is refused by a node that is not a gateway, even if that node has streams of its own", () => {
    const line = new Line(3);
    line.net.openStream(1, 1882);
    line.net.openStream(2, 1883); // from now on gateways serve 1883
    run(line);
    const syn = { sourcePort: 50_000, destinationPort: 1883, seq: 1, ack: 0, flags: FLAG.syn, window: 100, mss: 88 };
    const [node1, node2] = [2, 3]; // short addresses
    const payload = encodeSegment({ ...syn, payload: new Uint8Array(0) }, node2, node1);
    const before = line.onAir.length;
    line.net.frameArrived(1, compress({ kind: "tcp", source: node2, destination: node1, hopLimit: 64, payload }), 2);
    run(line);
    const [{ frame }, ...rest] = line.onAir.slice(before);
    const reply = decodeSegment(decompress(frame, node1, node2).payload, node1, node2);
    expect(reply.flags).toBe(FLAG.rst | FLAG.ack);
    expect(rest).toEqual([]);
    expect(line.opened.filter(({ incoming }) => incoming).map(({ node }) => node)).toEqual([GATEWAY, GATEWAY]);
  });
});

describe("a malformed or unroutable packet", () => {
  it("is counted and dropped", () => {
    const line = new Line(2);
    line.net.frameArrived(GATEWAY, Uint8Array.of(), SENDER);
    line.net.frameArrived(GATEWAY, Uint8Array.of(0xff, 1, 2), SENDER);
    const toUnknownAddress = {
      kind: "tcp",
      source: 2,
      destination: 99,
      hopLimit: 64,
      payload: new Uint8Array(20),
    } as const;
    line.net.frameArrived(GATEWAY, compress(toUnknownAddress), SENDER);
    run(line);
    expect(line.malformed).toBe(3);
    expect(line.received).toEqual([]);
    expect(line.onAir).toEqual([]);
  });
});
