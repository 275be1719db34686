import { createSocket, type Socket } from "node:dgram";
import { afterEach, describe, expect, it } from "vitest";
import { ListenError } from "../../../../../src/addons/sockets/transport/links.ts";
import { encodeEnvelope, UdpLinks } from "../../../../../src/addons/sockets/transport/udp/udp-links.ts";
import { anyPort, Listening, outletOf, peer, until } from "../listening.ts";

const SPACE = 7;
const cleanUp: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of cleanUp.splice(0)) await end();
});

async function open(address: number, space = SPACE) {
  const heard = new Listening();
  const links = await UdpLinks.open({ endpoint: anyPort("udp"), address, space }, heard);
  cleanUp.push(() => links.stop());
  return { links, heard };
}

/** A socket that sends whatever a test likes. */
async function outsider(): Promise<Socket> {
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
    await until("both have come", () => one.heard.frames.length + two.heard.frames.length === 2);
    expect(two.heard.frames).toEqual([[1, Uint8Array.of(1, 2, 3)]]);
    expect(one.links.counts).toEqual({ framesSent: 1, bytesSent: 3, framesReceived: 1, bytesReceived: 60_000 });
  });

  it("refuse to send what no datagram holds, or to whom they do not know", async () => {
    const { links } = await open(1);
    links.linkTo([peer(2, { transport: "udp", ip: "127.0.0.1", port: 9 })]);
    expect(links.send(2, new Uint8Array(65_507))).toBe("too-long");
    expect(links.send(3, Uint8Array.of(1))).toBe("unlinked");
    await links.stop();
    expect(links.send(2, Uint8Array.of(1))).toBe("unlinked");
    expect(links.counts.framesSent).toBe(0);
  });

  it("take no more than is for them: not from strangers, not from other networks, nothing that is no frame", async () => {
    const [{ links, heard }, neighbour, stranger] = [await open(1), await outsider(), await outsider()];
    links.linkTo([peer(2, { transport: "udp", ip: "127.0.0.1", port: neighbour.address().port })]);
    const to = (socket: Socket, bytes: Uint8Array) => socket.send(bytes, links.endpoint.port, "127.0.0.1");
    const letter = { frame: Uint8Array.of(5), sender: 2, number: 0n, space: SPACE };
    const damaged = encodeEnvelope(letter);
    damaged[20] ^= 1;
    to(stranger, encodeEnvelope(letter));
    await until("the stranger is refused", () => heard.faults.length === 1);
    for (const bytes of [
      new Uint8Array(0),
      Uint8Array.of(1, 2, 3),
      damaged,
      encodeEnvelope({ ...letter, sender: 3 }),
      encodeEnvelope({ ...letter, space: SPACE + 1 }),
      encodeEnvelope(letter),
    ])
      to(neighbour, bytes);
    await until("the good one has come", () => heard.frames.length === 1);
    expect(heard.faults).toEqual(["stranger", "malformed", "malformed", "malformed", "stranger", "stranger"]);
    expect(heard.frames).toEqual([[2, Uint8Array.of(5)]]);
  });

  it("tell both sides that vectors mean something else to the other", async () => {
    const [five, six] = await Promise.all(
      [5, 6].map(async (dimensions) => {
        const heard = new Listening();
        const outlet = outletOf(dimensions);
        const options = { endpoint: anyPort("udp"), address: dimensions, space: dimensions, outlet };
        const links = await UdpLinks.open(options, heard);
        cleanUp.push(() => links.stop());
        return { links, heard };
      }),
    );
    five.links.linkTo([peer(6, six.links.endpoint)]);
    six.links.linkTo([peer(5, five.links.endpoint)]);
    five.links.send(6, Uint8Array.of(1));
    await until("both know", () => five.heard.said.length === 1);
    const spaces = [5, 6].map((dimensions) => `levels (${dimensions} dimensions, hash 0x00000007)`);
    expect(six.heard.said).toEqual([{ kind: "other-space", source: "node-5", theirs: spaces[0], own: spaces[1] }]);
    expect(five.heard.said).toEqual([{ kind: "other-space", source: "node-6", theirs: spaces[1], own: spaces[0] }]);
    expect([...six.heard.frames, ...six.heard.faults, ...five.heard.faults]).toEqual([]);
  });

  it("say where something else listens already", async () => {
    const { links } = await open(1);
    const again = UdpLinks.open({ endpoint: links.endpoint, address: 2, space: SPACE }, new Listening());
    await expect(again).rejects.toThrow(ListenError);
    await expect(again).rejects.toMatchObject({ code: "EADDRINUSE" });
  });
});
