/**
 * Links between neighbours over TCP on loopback. Each message has a 4-byte length prefix; the first one, the introduction, names the
 * sender. `listener.faults` lists the reasons for rejected input, where "stranger" means an unknown peer.
 */
import { connect, createServer, type Socket } from "node:net";
import { afterEach, describe, expect, it } from "vitest";
import { encodeEvent } from "../../../../../sim/protocol/resonance/semantic-event.ts";
import { withLengthPrefix } from "../../../../../src/addons/sockets/protocol/length-prefix-framing.ts";
import { ListenError } from "../../../../../src/addons/sockets/transport/links.ts";
import {
  encodeIntroduction,
  parseIntroduction,
  TcpLinks,
} from "../../../../../src/addons/sockets/transport/tcp/tcp-links.ts";
import { anyPort, EventRecorder, outletOf, peer, until } from "../link-support.ts";

const cleanUp: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of cleanUp.splice(0)) await end();
});

async function open(address: number, endpoint = anyPort("tcp")) {
  const listener = new EventRecorder();
  const links = await TcpLinks.open({ endpoint, name: `node-${address}`, address }, listener);
  cleanUp.push(() => links.stop());
  return { links, listener };
}

/** Two connected nodes. The lower address initiates the connection. */
async function pair() {
  const [one, two] = [await open(1), await open(2)];
  one.links.linkTo([peer(2, two.links.endpoint)]);
  two.links.linkTo([peer(1, one.links.endpoint)]);
  await until("they are linked", () => one.links.isReady && two.links.isReady);
  return { one, two };
}

/** Node 2, which waits for node 1 to connect, and a raw socket that stands in for node 1. */
async function nodeWithRawPeer() {
  const { links, listener } = await open(2);
  // Node 2 has the higher address and never connects, so the peer's endpoint is a placeholder.
  links.linkTo([peer(1, links.endpoint)]);
  const socket = connect({ host: "127.0.0.1", port: links.endpoint.port });
  cleanUp.push(() => socket.destroy());
  socket.on("error", () => {});
  await new Promise<void>((resolve) => socket.once("connect", () => resolve()));
  return { links, listener, socket };
}

function closed(socket: Socket): Promise<void> {
  socket.resume();
  return new Promise((resolve) => {
    if (socket.closed) resolve();
    else socket.once("close", () => resolve());
  });
}

describe("links over TCP", () => {
  it("carry frames of up to 64 KiB in both directions and in order, and count bytes without the framing", async () => {
    const { one, two } = await pair();
    const frames = [Uint8Array.of(1), new Uint8Array(0), new Uint8Array(65_536).fill(7), Uint8Array.of(2, 3)];
    for (const frame of frames) expect(one.links.send(2, frame)).toBe("sent");
    expect(two.links.send(1, Uint8Array.of(9))).toBe("sent");
    await until("all have arrived", () => two.listener.frames.length === 4 && one.listener.frames.length === 1);
    expect(two.listener.frames).toEqual(frames.map((frame) => [1, frame]));
    expect(one.links.counts).toEqual({ framesSent: 4, bytesSent: 65_539, framesReceived: 1, bytesReceived: 1 });
    expect(one.links.send(2, new Uint8Array(65_537))).toBe("too-long");
    expect(one.links.send(3, Uint8Array.of(1))).toBe("unlinked");
  });

  it("drop frames instead of buffering without limit if the peer does not read", async () => {
    const { links, socket } = await nodeWithRawPeer();
    socket.pause();
    socket.write(withLengthPrefix(encodeIntroduction("node-1")));
    await until("it is linked", () => links.isReady);
    const outcomes = Array.from({ length: 400 }, () => links.send(1, new Uint8Array(65_536)));
    expect(outcomes).toContain("overflow");
    expect(outcomes.filter((outcome) => outcome === "sent").length).toBeLessThan(200);
  });

  it("reconnect after the connection breaks", async () => {
    const { one, two } = await pair();
    const { endpoint } = two.links;
    await two.links.stop();
    await until("it is noticed", () => !one.links.isReady);
    const restarted = await open(2, endpoint);
    restarted.links.linkTo([peer(1, one.links.endpoint)]);
    await until("they are linked again", () => one.links.isReady && restarted.links.isReady);
    one.links.send(2, Uint8Array.of(4));
    await until("it has arrived", () => restarted.listener.frames.length === 1);
    // Connected, disconnected, connected.
    expect(one.listener.changes).toBe(3);
  });

  it("queue the last 60 frames until connected, and count the dropped ones", async () => {
    const { links } = await open(1);
    const later = await open(2);
    const { endpoint } = later.links;
    await later.links.stop();
    links.linkTo([peer(2, endpoint)]);
    for (let n = 0; n < 62; n++) expect(links.send(2, Uint8Array.of(n))).toBe("waited-for-link");
    expect({ unsent: links.unsent, sent: links.counts.framesSent }).toEqual({ unsent: 62, sent: 0 });
    const restarted = await open(2, endpoint);
    restarted.links.linkTo([peer(1, links.endpoint)]);
    await until("they have arrived", () => restarted.listener.frames.length === 60);
    const payloads = restarted.listener.frames.map(([_sender, frame]) => frame[0]);
    expect(payloads).toEqual(Array.from({ length: 60 }, (_, n) => n + 2));
    expect({ unsent: links.unsent, sent: links.counts.framesSent }).toEqual({ unsent: 2, sent: 60 });
  });

  it.each([
    ["too-long", Uint8Array.of(255, 255, 255, 255)],
    ["malformed", withLengthPrefix(Uint8Array.of(255, 255))],
    [
      "malformed",
      withLengthPrefix(
        encodeEvent({ nodeId: "node-1", timestampMs: 1, vector: Uint8Array.of(1), dimensions: 3, ttl: 0 }),
      ),
    ],
    ["stranger", withLengthPrefix(encodeIntroduction("node-7"))],
  ] as const)("are closed if the first message is rejected as %s", async (reason, bytes) => {
    const { listener, socket, links } = await nodeWithRawPeer();
    socket.write(bytes);
    await closed(socket);
    expect(listener.faults).toEqual([reason]);
    expect(links.isReady).toBe(false);
  });

  it("are closed on a length above the limit, after delivering the earlier frames", async () => {
    const { listener, socket, links } = await nodeWithRawPeer();
    socket.write(withLengthPrefix(encodeIntroduction("node-1")));
    socket.write(withLengthPrefix(Uint8Array.of(1)));
    await until("it has arrived", () => listener.frames.length === 1);
    // A prefix that announces 65,537 bytes.
    socket.write(Uint8Array.of(0, 1, 0, 1, 5));
    await closed(socket);
    expect(listener.faults).toEqual(["too-long"]);
    expect(links.isReady).toBe(false);
  });

  it("replace the old connection if a neighbour reconnects", async () => {
    const { links, listener, socket } = await nodeWithRawPeer();
    socket.write(withLengthPrefix(encodeIntroduction("node-1")));
    await until("it is linked", () => links.isReady);
    const again = connect({ host: "127.0.0.1", port: links.endpoint.port });
    cleanUp.push(() => again.destroy());
    again.write(withLengthPrefix(encodeIntroduction("node-1")));
    await closed(socket);
    again.write(withLengthPrefix(Uint8Array.of(8)));
    await until("it has arrived", () => listener.frames.length === 1);
    expect(links.isReady).toBe(true);
  });

  it("reject a peer that introduces itself with the wrong name", async () => {
    const impostor = createServer((socket) => {
      socket.on("error", () => {});
      socket.write(withLengthPrefix(encodeIntroduction("node-3")));
    });
    await new Promise<void>((resolve) => impostor.listen(0, "127.0.0.1", resolve));
    cleanUp.push(() => impostor.close());
    const { port } = impostor.address() as { port: number };
    const { links, listener } = await open(1);
    links.linkTo([peer(2, { transport: "tcp", ip: "127.0.0.1", port })]);
    await until("it was refused, and again after a pause", () => listener.faults.length >= 2);
    expect(new Set(listener.faults)).toEqual(new Set(["stranger"]));
    expect(links.isReady).toBe(false);
  });

  it("report an embedding space mismatch on both sides", async () => {
    const [five, six] = await Promise.all(
      [5, 6].map(async (dimensions) => {
        const listener = new EventRecorder();
        const options = { endpoint: anyPort("tcp"), name: `node-${dimensions}`, address: dimensions };
        const links = await TcpLinks.open({ ...options, outlet: outletOf(dimensions) }, listener);
        cleanUp.push(() => links.stop());
        return { links, listener };
      }),
    );
    five.links.linkTo([peer(6, six.links.endpoint)]);
    six.links.linkTo([peer(5, five.links.endpoint)]);
    await until(
      "both report the mismatch",
      () => five.listener.messages.length > 0 && six.listener.messages.length > 0,
    );
    const spaces = [5, 6].map((dimensions) => `levels (${dimensions} dimensions, hash 0x00000007)`);
    expect(six.listener.messages[0]).toEqual({
      kind: "other-space",
      source: "node-5",
      theirs: spaces[0],
      own: spaces[1],
    });
    expect(five.listener.messages[0]).toEqual({
      kind: "other-space",
      source: "node-6",
      theirs: spaces[1],
      own: spaces[0],
    });
    expect([five.links.isReady, six.links.isReady]).toEqual([false, false]);
  });

  it("throw a ListenError if the address is in use", async () => {
    const { links } = await open(1);
    const again = open(2, links.endpoint);
    await expect(again).rejects.toThrow(ListenError);
    await expect(again).rejects.toMatchObject({ name: "ListenError", code: "EADDRINUSE" });
  });
});

describe("an introduction", () => {
  it("survives a round trip, and is not parsed from other messages", () => {
    expect(parseIntroduction(encodeIntroduction("node-1"))).toEqual({ name: "node-1", space: undefined });
    expect(parseIntroduction(encodeIntroduction("node-1", "levels"))).toEqual({ name: "node-1", space: "levels" });
    expect(parseIntroduction(Uint8Array.of())).toBeUndefined();
    expect(
      parseIntroduction(encodeEvent({ nodeId: "x", timestampMs: 0, vector: new Uint8Array(0), dimensions: 0, ttl: 2 })),
    ).toBe(undefined);
  });
});
