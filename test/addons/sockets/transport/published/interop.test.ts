/**
 * Byte-exact interoperation with the reference programs. Frames are as python/send_think.py of
 * ryssroad/resonant.layer-chan.tun builds them, here for stream 0x1234 and shorter vectors; the answer to a ping is that of
 * its specs/capability_handshake.md, without the cipher, which needs a salt from each side. Events are as
 * reference_impl/python/basic/sender.py of nick-yudin/resonance-protocol writes them.
 *
 * A Think frame carries a state vector. `listener` records what a node receives, and in `faults` why it rejects input ("stranger": an
 * unknown peer). An address with "published+" marks a reference program, and `outlet` describes the node's embedding space to it.
 */
import { createSocket, type Socket as UdpSocket } from "node:dgram";
import { connect, createServer, type Server } from "node:net";
import * as fc from "fast-check";
import { afterEach, describe, expect, it } from "vitest";
import { encodeEvent } from "../../../../../sim/protocol/resonance/semantic-event.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { trit5 } from "../../../../../sim/protocol/resonance/vector/packings.ts";
import { parseEndpoint } from "../../../../../src/addons/sockets/transport/endpoint.ts";
import { parsePointState } from "../../../../../src/addons/sockets/transport/published/tcp-interop.ts";
import {
  handleReferenceDatagram,
  parseHandshakeReply,
} from "../../../../../src/addons/sockets/transport/published/udp-interop.ts";
import { TcpLinks } from "../../../../../src/addons/sockets/transport/tcp/tcp-links.ts";
import { encodeEnvelope, UdpLinks } from "../../../../../src/addons/sockets/transport/udp/udp-links.ts";
import { damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { anyPort, EventRecorder, outletOf, peer, until } from "../link-support.ts";

/** Concatenates pieces that alternate between hexadecimal digits and text. */
function bytes(...pieces: readonly string[]): Buffer {
  return Buffer.concat(pieces.map((piece, n) => Buffer.from(piece, n % 2 === 0 ? "hex" : "utf8")));
}

const THINK = bytes(
  "010001003412000001000000000000000100000000000000080000004ac8199200010201000000040000000000000000000000edbd7ea6",
);
const THINK_IN_SPACE_7 = bytes(
  "01000000341200000100000000000000010000000000000008000000070000000001020100000004000000000000000000000026c2af3b",
);
const PING = bytes(
  "010300003412000000000000000000000100000000000000240000004ac8199200020124000000",
  '{"method": "ping", "ts": 1730616000}',
  "b449b606",
);
const CAPABILITY = bytes(
  "010300003412000000000000000000000100000000000000df0000004ac81992000201df000000",
  '{"method":"capability","v":1,"agreed_proto":1,"d_model":4096,"embedding_space_id":"universal-llm-v3",' +
    '"space_hash32":2451163210,"compress":["zstd"],"crypto":[],' +
    '"supports":{"critique":true,"dtype":["f16","i8","q4","sparse"]}}',
  "5ffcec9d",
);
const CRITIQUE = bytes(
  "010400003412000002000000000000000200000000000000080000003a0000004ac8199200010104000000000000000000000002013a000000",
  '{"note": "divergence at dims [3, 17]", "magnitude": 0.042}',
  "757ef2c1",
);
/** What a node of ours sends: 1, 0, −1, 1, 1 in space 7. */
const OUR_PING = bytes(
  "010300000100000000000000000000000100000000000000210000000700000000020121000000",
  '{"method":"ping","ts":1730616000}',
  "aa6609b1",
);
const OUR_THINK = bytes(
  "0100000001000000010000000000000001000000000000000a000000070000000001020100000005000000003c000000bc003c003cd60fc408",
);
const EVENT = bytes("0000002c0a08", "a55ff65f", "10c0b59cb9061a080000003f000080bf2210", "A cat is walking");
const OUR_EVENT = bytes("000000240a06", "node-1", "10c0b59cb9061a140000803f00000000000080bf0000803f0000803f");

/** The same state in the format that nodes exchange. */
const FRAME = encodeEvent({
  ...{ nodeId: "node-1", timestampMs: 1_730_616_000_999, ttl: 3 },
  ...{ vector: trit5.encode([1, 0, -1, 1, 1]), dimensions: 5 },
});
const outlet = outletOf(5); // five dimensions, in space 7

const cleanUp: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of cleanUp.splice(0)) await end();
});

async function udpNode({ isGateway }: { isGateway: boolean }) {
  const listener = new EventRecorder();
  const links = await UdpLinks.open({ endpoint: anyPort("udp"), address: 1, space: 3, isGateway, outlet }, listener);
  cleanUp.push(() => links.stop());
  return { listener, links };
}

/** A socket that stands in for a reference program, and the datagrams that it received. */
async function referenceProgram(): Promise<{ socket: UdpSocket; received: Buffer[] }> {
  const socket = createSocket("udp4");
  const received: Buffer[] = [];
  socket.on("message", (datagram) => received.push(datagram));
  cleanUp.push(() => new Promise<void>((resolve) => socket.close(resolve)));
  await new Promise<void>((resolve) => socket.bind(0, "127.0.0.1", resolve));
  return { socket, received };
}

async function tcpNode({ isGateway }: { isGateway: boolean }) {
  const listener = new EventRecorder();
  const links = await TcpLinks.open(
    { endpoint: anyPort("tcp"), name: "node-1", address: 1, isGateway, outlet },
    listener,
  );
  cleanUp.push(() => links.stop());
  return { listener, links };
}

describe("reference programs over UDP", () => {
  it("are received and answered by a gateway, from any port of a peer's host", async () => {
    const { listener, links } = await udpNode({ isGateway: true });
    links.linkTo([peer(2, parseEndpoint("published+udp://127.0.0.1:0")!)]);
    const { socket, received } = await referenceProgram();
    for (const datagram of [PING, THINK, CRITIQUE]) socket.send(datagram, links.endpoint.port, "127.0.0.1");
    await until("all have arrived", () => listener.messages.length === 3 && received.length === 1);
    expect(listener.messages).toEqual([
      { kind: "greeting" },
      { kind: "state", source: "0x00001234", timestampMs: undefined, label: undefined },
      {
        ...{ kind: "critique", source: "0x00001234" },
        explanation: '{"note":"divergence at dims [3, 17]","magnitude":0.042}',
      },
    ]);
    expect(received).toEqual([CAPABILITY]);
    expect(listener.faults).toEqual([]);
    expect(links.counts.framesReceived).toBe(3);
  });

  it("may send HEART, and each cause of a refusal is counted, and explained once", async () => {
    const { listener, links } = await udpNode({ isGateway: true });
    links.linkTo([peer(2, parseEndpoint("published+udp://127.0.0.1:0")!)]);
    const { socket, received } = await referenceProgram();
    const [sealed, ask, heart] = [
      "010002000700000001000000000000000100000000000000200000004ac819920000377ec0b6dc015a0bb03dba347e90457ec70d901903e8c4b7c7f456836ffc92d85a18d3df403c5c30ca53b4a549ad310549caf8d41a64f6eb85a7ca2e6f",
      "010200000700000002000000000000000100000000000000040000004ac8199200010102000000774067c0f1bbd8b5",
      "0103000007000000030000000000000000000000000000004ac81992000893f92e",
    ].map((hex) => Buffer.from(hex, "hex"));
    // A node of ours at an unlisted port is still a stranger.
    const ours = encodeEnvelope({ frame: FRAME, sender: 2, number: 0n, space: 3 });
    for (const datagram of [sealed, ask, sealed, ask, THINK.subarray(0, -1), ours, heart])
      socket.send(datagram, links.endpoint.port, "127.0.0.1");
    await until("all have arrived", () => listener.messages.length + listener.faults.length === 7);
    expect(listener.faults).toEqual(["sealed", "unsupported", "sealed", "unsupported", "malformed", "stranger"]);
    expect(listener.notices).toHaveLength(3);
    expect(listener.messages).toEqual([{ kind: "greeting" }]);
    expect(received).toEqual([]);
  });

  it("get SPACE_MISMATCH for another embedding space, which the gateway also reports", async () => {
    const { listener, links } = await udpNode({ isGateway: true });
    const { socket, received } = await referenceProgram();
    links.linkTo([peer(2, { transport: "udp", ip: "127.0.0.1", port: socket.address().port })]);
    socket.send(THINK_IN_SPACE_7, links.endpoint.port, "127.0.0.1");
    await until("it is answered", () => received.length === 1);
    const own = "universal-llm-v3 (4096 dimensions, hash 0x9219c84a)";
    expect(listener.messages).toEqual([{ kind: "other-space", source: "node-2", theirs: "0x00000007", own }]);
    expect(received[0].toString("latin1")).toContain(`"code":"SPACE_MISMATCH"`);
    expect(received[0].toString("latin1")).toContain(`"expected":"${own}","got":"0x00000007"`);
  });

  it("are rejected by non-gateway nodes, and if they come from an unknown host", async () => {
    const [gateway, node] = [await udpNode({ isGateway: true }), await udpNode({ isGateway: false })];
    gateway.links.linkTo([peer(2, { transport: "udp", ip: "127.0.0.2", port: 9 })]);
    node.links.linkTo([peer(2, { transport: "udp", ip: "127.0.0.1", port: 9 })]);
    const { socket, received } = await referenceProgram();
    for (const { links } of [gateway, node]) socket.send(PING, links.endpoint.port, "127.0.0.1");
    await until("both refuse", () => gateway.listener.faults.length + node.listener.faults.length === 2);
    expect(gateway.listener.faults).toEqual(["stranger"]);
    expect(node.listener.faults).toEqual(["stranger"]);
    expect(received).toEqual([]);
  });

  it("are sent a ping and states, and their reply is processed", async () => {
    const { listener, links } = await udpNode({ isGateway: false });
    const { socket, received } = await referenceProgram();
    links.linkTo([peer(2, parseEndpoint(`published+udp://127.0.0.1:${socket.address().port}`)!)]);
    expect(links.send(2, FRAME)).toBe("sent");
    expect(links.send(2, Uint8Array.of(255))).toBe("untranslatable");
    await until("both have arrived", () => received.length === 2);
    expect(received).toEqual([OUR_PING, OUR_THINK]);
    expect(links.counts).toMatchObject({ framesSent: 2, bytesSent: OUR_PING.length + OUR_THINK.length });
    socket.send(CAPABILITY, links.endpoint.port, "127.0.0.1");
    await until("the answer has arrived", () => listener.messages.length === 1);
    expect(listener.messages).toMatchObject([
      { kind: "other-space", source: "node-2", own: "levels (5 dimensions, hash 0x00000007)" },
    ]);
  });
});

describe("arbitrary input from a reference program", () => {
  const documents = fc.record(
    {
      ...{ method: fc.constantFrom("ping", "capability", "error", "ready", "x-mesh"), d_model: fc.jsonValue() },
      ...{ space_hash32: fc.jsonValue(), supports: fc.jsonValue(), agreed_proto: fc.jsonValue(), code: fc.jsonValue() },
    },
    { requiredKeys: ["method"] },
  );

  it("is parsed or ignored without an exception", async () => {
    await fc.assert(
      fc.property(documents, fc.nat(0xffff_ffff), (document, streamId) => {
        const message = sync(document as JsonObject);
        const datagram = encodeFrame({ ...message, streamId, frameSeq: 0n, spaceHash32: 7, modality: 0 });
        const answer = handleReferenceDatagram(datagram, undefined).answer;
        // A reply never triggers another reply.
        expect(answer === undefined || handleReferenceDatagram(answer, undefined).answer === undefined).toBe(true);
        parseHandshakeReply(datagram, outlet, "node-2");
      }),
    );
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(damagedOrGarbage(fc.constant(EVENT.subarray(4)), 60), (message) => {
        const state = parsePointState(message);
        reach(state === undefined ? "the bytes are refused" : "the bytes decode");
        expect(["state", undefined]).toContain(state?.kind);
      }),
    );
    const frames = [THINK, PING, CAPABILITY, CRITIQUE];
    await fc.assert(
      fc.property(damagedOrGarbage(fc.constantFrom(...frames), 60), (datagram) => {
        // Some changes leave a frame as it was.
        fc.pre(!frames.some((frame) => frame.equals(datagram)));
        expect(handleReferenceDatagram(datagram, undefined)).toMatchObject({ reason: "malformed" });
      }),
    );
  });
});

describe("reference programs over TCP", () => {
  it("are received by a gateway without a reply, and disconnected after a malformed message", async () => {
    const { listener, links } = await tcpNode({ isGateway: true });
    links.linkTo([peer(2, parseEndpoint("published+tcp://127.0.0.1:0")!)]);
    expect(links.isReady).toBe(true);
    const socket = connect({ host: "127.0.0.1", port: links.endpoint.port });
    cleanUp.push(() => socket.destroy());
    let received = 0;
    socket.on("data", ({ length }) => {
      received += length;
    });
    socket.write(Buffer.concat([EVENT, EVENT]));
    await until("both have arrived", () => listener.messages.length === 2);
    const state = { kind: "state", source: "a55ff65f", timestampMs: 1_730_616_000_000, label: "A cat is walking" };
    expect(listener.messages).toEqual([state, state]);
    socket.write(bytes("00000001ff"));
    await new Promise((resolve) => socket.once("close", resolve));
    expect(listener.faults).toEqual(["malformed"]);
    expect(received).toBe(0);
  });

  it("are rejected by non-gateway nodes, and if they come from an unknown host", async () => {
    const notGateway = { isGateway: false, ip: "127.0.0.1" };
    const otherHost = { isGateway: true, ip: "127.0.0.2" };
    for (const { isGateway, ip } of [notGateway, otherHost]) {
      const { listener, links } = await tcpNode({ isGateway });
      links.linkTo([peer(2, { transport: "tcp", ip, port: 0 })]);
      const socket = connect({ host: "127.0.0.1", port: links.endpoint.port });
      cleanUp.push(() => socket.destroy());
      socket.end(EVENT);
      await until("it is refused", () => listener.faults.length === 1);
      expect(listener.faults).toEqual(["stranger"]);
      expect(listener.messages).toEqual([]);
    }
  });

  it("are connected to and sent states, including those queued before the connection", async () => {
    const { links } = await tcpNode({ isGateway: false });
    let received = Buffer.alloc(0);
    const receiver: Server = createServer((socket) => {
      socket.on("data", (data) => {
        received = Buffer.concat([received, data]);
      });
      cleanUp.push(() => socket.destroy());
    });
    await new Promise<void>((resolve) => receiver.listen(0, "127.0.0.1", resolve));
    cleanUp.push(() => receiver.close());
    const { port } = receiver.address() as { port: number };
    // The node connects even though its address is the higher one.
    links.linkTo([peer(0, parseEndpoint(`published+tcp://127.0.0.1:${port}`)!)]);
    expect(links.send(0, FRAME)).toBe("waited-for-link");
    await until("it is called", () => links.isReady);
    expect(links.send(0, FRAME)).toBe("sent");
    await until("both have arrived", () => received.length === 2 * OUR_EVENT.length);
    expect(received).toEqual(Buffer.concat([OUR_EVENT, OUR_EVENT]));
    // Excluding the 4-byte length prefixes.
    expect(links.counts).toMatchObject({ framesSent: 2, bytesSent: received.length - 2 * 4 });
    expect(links.unsent).toBe(0);
  });
});
