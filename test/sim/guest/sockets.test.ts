// TCP and UDP sockets of guests (users' programs on simulated nodes). `treeOf()` is the lossless line 1 – 0 – 2 – 3, whose gateway is
// node 0. `outage(node, from, to)` takes times in seconds, and S is one second in µs.
import { describe, expect, it } from "vitest";
import { SettingError } from "../../../models/base/setting-error.ts";
import { RESERVED_PORTS, UDP_BYTES_MAX } from "../../../sim/guest/guest-host.ts";
import { outage, S, simulate, toyGuest, treeOf } from "./toy-guest.ts";

/**
 * Node 1 connects to port 80 of node 3 after a second. Returns the events at each end ("open", a count of received bytes, or a close
 * reason), and the number of connections left at each. 2,000 bytes arrive as 1,220 (the MSS) and 780.
 * `client` and `server` take the host and return the handlers `open`, `data` and `closed`, or replace `start` and `onTimer`.
 */
function converse(client, server, spec = treeOf()) {
  const events = { 1: [], 3: [] };
  const protocol = toyGuest((host) => {
    const handlers = { 1: client, 3: server }[host.address]?.(host);
    if (handlers === undefined) return {};
    const logEvent = (event) => events[host.address].push(event);
    return {
      start: () => (host.address === 1 ? host.setTimer(0, S) : host.listen(80, true)),
      onTimer: () => host.connect(3, 80),
      ...handlers,
      onStreamOpen: (stream) => [logEvent("open"), handlers.open?.(stream)],
      onStreamData: (stream, bytes) => [logEvent(bytes.length), handlers.data?.(stream, bytes)],
      onStreamClosed: (stream, why) => [logEvent(why), handlers.closed?.(stream, why)],
    };
  });
  const { network } = simulate(spec, protocol);
  const connectionsAt = (node) => network.streams.stackOf(node).size;
  return {
    client: events[1],
    server: events[3],
    connectionsLeft: { client: connectionsAt(1), server: connectionsAt(3) },
  };
}
const NONE_LEFT = { client: 0, server: 0 };
const bytes = (length) => new Uint8Array(length);
const idle = () => ({});

describe("streams", () => {
  it("connect two nodes across the tree, and report their endpoints", () => {
    const ends = [];
    const record = (host) => ({ open: (stream) => ends.push(host.endsOf(stream)) });
    converse(record, record);
    const { port } = ends[0];
    expect(ends).toEqual([
      { peer: 3, peerPort: 80, port },
      { peer: 1, peerPort: port, port: 80 },
    ]);
  });

  it.each([
    ["endStream", 0, ["open", 1220, 780, "closed"]],
    ["endStream", 0.1, ["open", 1220, 780, "closed"]],
    ["closeStream", 0, ["open"]],
  ])("after %s, at a loss of %s, receive a reply 100 s after their FIN only if half-closed", (call, loss, client) => {
    const requester = (host) => ({ open: (stream) => [host.writeStream(stream, bytes(5)), host[call](stream)] });
    const answer = (host) => ({
      closed: (stream, why) => why === "closed" && host.setTimer(stream, 100 * S),
      onTimer: (stream) => [host.writeStream(stream, bytes(2000)), host.endStream(stream)],
    });
    const server = ["open", 5, "closed", ...(call === "closeStream" ? ["reset"] : [])];
    expect(converse(requester, answer, treeOf({ durationUs: 900 * S }, { loss }))).toEqual({
      client,
      server,
      connectionsLeft: NONE_LEFT,
    });
  });

  it("can be written to and ended before they open", () => {
    const requester = (host) => ({
      onTimer() {
        const stream = host.connect(3, 80);
        host.writeStream(stream, bytes(5));
        host.endStream(stream);
      },
    });
    const events = converse(requester, (host) => ({ closed: (stream) => host.closeStream(stream) }));
    expect(events).toEqual({ client: ["open", "closed"], server: ["open", 5, "closed"], connectionsLeft: NONE_LEFT });
  });

  it.each(["open", "data"])("are reset from within the callback for %s, with data in flight", (callback) => {
    const talk = (host) => ({ open: (stream) => host.writeStream(stream, bytes(2000)) });
    const { client, server, connectionsLeft } = converse(talk, (host) => ({
      ...talk(host),
      [callback]: (stream) => host.resetStream(stream),
    }));
    expect(client.at(-1)).toBe("reset");
    expect(server.at(-1)).toBe(callback === "open" ? "open" : 1220);
    expect(connectionsLeft).toEqual(NONE_LEFT);
  });

  it("are refused by a port that was closed, or reset by an outage", () => {
    const closing = (host) => ({ start: () => [host.listen(80, true), host.listen(80, false)] });
    expect(converse(idle, closing).client).toEqual(["refused"]);
    const listensAtFirstBoot = (host) => ({
      start() {
        if (host.load("hasBooted") !== undefined) return;
        host.store("hasBooted", bytes(1));
        host.listen(80, true);
      },
    });
    expect(converse(idle, listensAtFirstBoot).client).toEqual(["open"]);
    expect(converse(idle, listensAtFirstBoot, treeOf({ faults: outage(3, 0.1, 0.2) })).client).toEqual(["refused"]);
  });

  it("are limited to ten per node, and refused by a gateway that is not listening", () => {
    let streams = [];
    const many = (host) => ({ onTimer: () => (streams = Array.from({ length: 11 }, () => host.connect(0, 80))) });
    expect(converse(many, idle).client).toEqual(Array(10).fill("refused"));
    expect(streams.indexOf(undefined)).toBe(10);
  });
});

/** Runs `send` on one node after a minute, and returns the datagrams that arrive anywhere. */
function arrivals(sender, send, spec = treeOf()) {
  const arrived = [];
  const protocol = toyGuest((host) => ({
    start: () => host.address === sender && host.setTimer(0, 60 * S),
    onTimer: () => send(host),
    onDatagram: (data, from, ports) =>
      arrived.push({
        at: host.address,
        from,
        sourcePort: ports.sourcePort,
        destinationPort: ports.destinationPort,
        data: [...data],
      }),
  }));
  simulate(spec, protocol);
  return arrived;
}

// The call is `sendUdp(bytes, to, destinationPort, sourcePort)`.
describe("datagrams", () => {
  it.each([{}, { routing: "rpl" }, { security: "link" }])(
    "carry their ports and a copy of the bytes, with %j",
    (spec) => {
      const send = (host) => {
        const data = Buffer.of(7);
        host.sendUdp(data, 1, 5683, 50_000);
        host.sendUdp(data, "neighbours", 61_620, 61_621);
        data[0] = 8;
      };
      expect(arrivals(2, send, treeOf(spec))).toEqual([
        { at: 0, from: 2, sourcePort: 61_621, destinationPort: 61_620, data: [7] },
        { at: 3, from: 2, sourcePort: 61_621, destinationPort: 61_620, data: [7] },
        { at: 1, from: 2, sourcePort: 50_000, destinationPort: 5683, data: [7] },
      ]);
    },
  );

  it("keep their ports when corrupted", () => {
    const faults = [{ kind: "corrupt", nodes: [3], atUs: 0, untilUs: 100 * S, share: 1 }];
    const [arrival] = arrivals(1, (host) => host.sendUdp(bytes(50), 3, 9, 10), treeOf({ faults }));
    expect(arrival).toMatchObject({ from: 1, sourcePort: 10, destinationPort: 9 });
    expect(arrival.data.some((byte) => byte !== 0)).toBe(true);
  });

  it("reach another gateway's nodes, but no reserved port or unknown address", () => {
    const spec = treeOf();
    const nodes = spec.nodes.map((node, i) => ({ ...node, isGateway: i === 0 || i === 2 }));
    const results = [];
    const send = (host) => {
      for (const to of [4, -1]) results.push(host.sendUdp(bytes(1), to, 9, 9), host.connect(to, 9) !== undefined);
      for (const port of RESERVED_PORTS) results.push(host.sendUdp(bytes(1), 1, port, 9));
    };
    expect(arrivals(0, send, { ...spec, nodes })).toEqual([]);
    // A datagram and a connection to each of two addresses, and a datagram to each of two reserved ports.
    expect(results).toEqual(Array(6).fill(false));
    expect(arrivals(0, (host) => host.sendUdp(bytes(0), 3, 9, 9), { ...spec, nodes })).toMatchObject([
      { at: 3, from: 0 },
    ]);
    expect(arrivals(3, (host) => host.sendUdp(bytes(0), host.gateway, 9, 9), { ...spec, nodes })).toEqual([
      { at: 2, from: 3, sourcePort: 9, destinationPort: 9, data: [] },
    ]);
  });

  it("are fragmented up to the MTU", async () => {
    const { radioWorldOf } = await import("../../support/radio-worlds.ts");
    const positions = [{ x: 10, y: 0 }];
    const spec = radioWorldOf({ seed: "a", positions, shadowingDb: 0, listening: "always-on", queueFrames: 16 });
    const send = (host) => [1, 0].map((more) => host.sendUdp(bytes(UDP_BYTES_MAX + more), 0, 9, 9));
    const lengths = arrivals(1, send, { ...spec, durationUs: 70 * S }).map(({ data }) => data.length);
    expect(lengths).toEqual([UDP_BYTES_MAX]);
  });
});

it("refuses TLS only for guests with sockets", () => {
  expect(() => toyGuest(idle).checkWorld(treeOf({ security: "tls" }))).toThrow(SettingError);
  const traitsWithoutSockets = {};
  expect(() => toyGuest(idle, traitsWithoutSockets).checkWorld?.(treeOf({ security: "tls" }))).not.toThrow();
});
