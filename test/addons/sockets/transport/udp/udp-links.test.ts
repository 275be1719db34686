/**
 * Links between neighbours over UDP on loopback. `space` identifies a network. `listener.faults` lists the reasons for rejected datagrams,
 * where "stranger" means an unknown sender or another network.
 */
import { createSocket, type Socket } from "node:dgram";
import { afterEach, describe, expect, it } from "vitest";
import { ListenError } from "../../../../../src/addons/sockets/transport/links.ts";
import { encodeEnvelope, UdpLinks } from "../../../../../src/addons/sockets/transport/udp/udp-links.ts";
import { anyPort, EventRecorder, outletOf, peer, until } from "../link-support.ts";

const SPACE = 7;
const cleanUp: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of cleanUp.splice(0)) await end();
});

async function open(address: number, space = SPACE) {
  const listener = new EventRecorder();
  const links = await UdpLinks.open({ endpoint: anyPort("udp"), address, space }, listener);
  cleanUp.push(() => links.stop());
  return { links, listener };
}

/** A raw socket for sending arbitrary datagrams. */
async function rawSocket(): Promise<Socket> {
  const socket = createSocket("udp4");
  cleanUp.push(() => new Promise<void>((resolve) => socket.close(resolve)));
  await new Promise<void>((resolve) => socket.bind(0, "127.0.0.1", resolve));
  return socket;
}

describe("links over UDP", () => {
  it("carry frames both ways, and count them", async () => {
    const [one, two] = [await open(1), await open(2)];
    one.links.linkTo([peer(2, two.links.endpoint)]);
    two.links.linkTo([peer(1, one.links.endpoint)]);
    expect(one.links.isReady).toBe(true);
    expect(one.links.send(2, Uint8Array.of(1, 2, 3))).toBe("sent");
    expect(two.links.send(1, new Uint8Array(60_000))).toBe("sent");
    await until("both have arrived", () => one.listener.frames.length + two.listener.frames.length === 2);
    expect(two.listener.frames).toEqual([[1, Uint8Array.of(1, 2, 3)]]);
    expect(one.links.counts).toEqual({ framesSent: 1, bytesSent: 3, framesReceived: 1, bytesReceived: 60_000 });
  });

  it("refuse to send an oversized frame, to an unknown peer, or after stop()", async () => {
    const { links } = await open(1);
    links.linkTo([peer(2, { transport: "udp", ip: "127.0.0.1", port: (await rawSocket()).address().port })]);
    // The largest UDP payload leaves no room for the envelope.
    expect(links.send(2, new Uint8Array(65_507))).toBe("too-long");
    expect(links.send(3, Uint8Array.of(1))).toBe("unlinked");
    await links.stop();
    expect(links.send(2, Uint8Array.of(1))).toBe("unlinked");
    expect(links.counts.framesSent).toBe(0);
  });

  it("reject datagrams from unknown senders or other networks, and malformed ones", async () => {
    const [{ links, listener }, neighbour, stranger] = [await open(1), await rawSocket(), await rawSocket()];
    links.linkTo([peer(2, { transport: "udp", ip: "127.0.0.1", port: neighbour.address().port })]);
    const sendFrom = (socket: Socket, bytes: Uint8Array) => socket.send(bytes, links.endpoint.port, "127.0.0.1");
    const envelope = { frame: Uint8Array.of(5), sender: 2, number: 0n, space: SPACE };
    const valid = encodeEnvelope(envelope);
    const damaged = encodeEnvelope(envelope);
    damaged[20] ^= 1;
    sendFrom(stranger, valid);
    await until("the stranger is refused", () => listener.faults.length === 1);
    const invalid = [
      { bytes: new Uint8Array(0), reason: "malformed" },
      { bytes: Uint8Array.of(1, 2, 3), reason: "malformed" },
      { bytes: damaged, reason: "malformed" },
      { bytes: encodeEnvelope({ ...envelope, sender: 3 }), reason: "stranger" },
      { bytes: encodeEnvelope({ ...envelope, space: SPACE + 1 }), reason: "stranger" },
    ];
    for (const { bytes } of invalid) sendFrom(neighbour, bytes);
    sendFrom(neighbour, valid);
    await until("the good one has arrived", () => listener.frames.length === 1);
    expect(listener.faults).toEqual(["stranger", ...invalid.map(({ reason }) => reason)]);
    expect(listener.frames).toEqual([[2, Uint8Array.of(5)]]);
  });

  it("report an embedding space mismatch on both sides", async () => {
    const [five, six] = await Promise.all(
      [5, 6].map(async (dimensions) => {
        const listener = new EventRecorder();
        const outlet = outletOf(dimensions);
        const options = { endpoint: anyPort("udp"), address: dimensions, space: dimensions, outlet };
        const links = await UdpLinks.open(options, listener);
        cleanUp.push(() => links.stop());
        return { links, listener };
      }),
    );
    five.links.linkTo([peer(6, six.links.endpoint)]);
    six.links.linkTo([peer(5, five.links.endpoint)]);
    five.links.send(6, Uint8Array.of(1));
    await until("both report the mismatch", () => five.listener.messages.length === 1);
    const spaces = [5, 6].map((dimensions) => `levels (${dimensions} dimensions, hash 0x00000007)`);
    expect(six.listener.messages).toEqual([
      { kind: "other-space", source: "node-5", theirs: spaces[0], own: spaces[1] },
    ]);
    expect(five.listener.messages).toEqual([
      { kind: "other-space", source: "node-6", theirs: spaces[1], own: spaces[0] },
    ]);
    expect([...six.listener.frames, ...six.listener.faults, ...five.listener.faults]).toEqual([]);
  });

  it("throw a ListenError if the address is in use", async () => {
    const { links } = await open(1);
    const again = UdpLinks.open({ endpoint: links.endpoint, address: 2, space: SPACE }, new EventRecorder());
    await expect(again).rejects.toThrow(ListenError);
    await expect(again).rejects.toMatchObject({ code: "EADDRINUSE" });
  });
});
