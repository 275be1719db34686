/** TCP and UDP sockets of guests (users' programs on simulated nodes), on the line 1 – 0 – 2 – 3, whose gateway is node 0. */
import { describe, expect, it } from "vitest";
import { SettingError } from "../../../models/base/setting-error.ts";
import { RESERVED_PORTS, UDP_BYTES_MAX } from "../../../sim/guest/guest-host.ts";
import { outage, S, simulate, toyGuest, treeOf } from "./toy-guest.ts";

/**
 * Node 1 connects to port 80 of node 3 after a second. Returns the events at each end ("open", a count of received bytes, or a close
 * reason), and the number of connections left at each. 2,000 bytes arrive as 1,220 (the MSS) and 780.
 */
function converse(client, server, spec = treeOf()) {
  const events = { 1: [], 3: [] };
  const protocol = toyGuest((host) => {
    const own = { 1: client, 3: server }[host.address]?.(host);
    if (own === undefined) return {};
    const note = (event) => events[host.address].push(event);
    return {
      start: () => (host.address === 1 ? host.setTimer(0, S) : host.listen(80, true)),
      onTimer: () => host.connect(3, 80),
      ...own,
      onStreamOpen: (stream) => [note("open"), own.open?.(stream)],
      onStreamData: (stream, bytes) => [note(bytes.length), own.data?.(stream, bytes)],
      onStreamClosed: (stream, why) => [note(why), own.closed?.(stream, why)],
    };
  });
  const { network } = simulate(spec, protocol);
  return { client: events[1], server: events[3], left: [1, 3].map((node) => network.streams.stackOf(node).size) };
}
const bytes = (length) => new Uint8Array(length);
const nothing = () => ({});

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
      left: [0, 0],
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
    expect(events).toEqual({ client: ["open", "closed"], server: ["open", 5, "closed"], left: [0, 0] });
  });

  it.each(["open", "data"])("are reset from within the callback for %s, with data in flight", (callback) => {
    const talk = (host) => ({ open: (stream) => host.writeStream(stream, bytes(2000)) });
    const { client, server, left } = converse(talk, (host) => ({
      ...talk(host),
      [callback]: (stream) => host.resetStream(stream),
    }));
    expect([client.at(-1), server.at(-1), left]).toEqual(["reset", callback === "open" ? "open" : 1220, [0, 0]]);
  });

  it("are refused by a port that was closed, or reset by an outage", () => {
    const closing = (host) => ({ start: () => [host.listen(80, true), host.listen(80, false)] });
    expect(converse(nothing, closing).client).toEqual(["refused"]);
    const once = (host) => ({ start: () => host.load("x") ?? [host.store("x", bytes(1)), host.listen(80, true)] });
    expect(converse(nothing, once).client).toEqual(["open"]);
    expect(converse(nothing, once, treeOf({ faults: outage(3, 0.1, 0.2) })).client).toEqual(["refused"]);
  });

  it("are limited to ten per node, and refused by a gateway that is not listening", () => {
    let streams = [];
    const many = (host) => ({ onTimer: () => (streams = Array.from({ length: 11 }, () => host.connect(0, 80))) });
    expect(converse(many, nothing).client).toEqual(Array(10).fill("refused"));
    expect(streams.indexOf(undefined)).toBe(10);
  });
});

/** Runs `send` on one node after a minute. Returns each arrival as [receiver, sender, source port, destination port, bytes]. */
function arrivals(sender, send, spec = treeOf()) {
  const arrived = [];
  const protocol = toyGuest((host) => ({
    start: () => host.address === sender && host.setTimer(0, 60 * S),
    onTimer: () => send(host),
    onDatagram: (data, from, ports) =>
      arrived.push([host.address, from, ports.sourcePort, ports.destinationPort, [...data]]),
  }));
  simulate(spec, protocol);
  return arrived;
}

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
        [0, 2, 61_621, 61_620, [7]],
        [3, 2, 61_621, 61_620, [7]],
        [1, 2, 50_000, 5683, [7]],
      ]);
    },
  );

  it("keep their ports when corrupted", () => {
    const faults = [{ kind: "corrupt", nodes: [3], atUs: 0, untilUs: 100 * S, share: 1 }];
    const [[, ...rest]] = arrivals(1, (host) => host.sendUdp(bytes(50), 3, 9, 10), treeOf({ faults }));
    expect(rest).toEqual([1, 10, 9, expect.toSatisfy((data) => data.some(Boolean))]);
  });

  it("cannot be sent to reserved ports or to another gateway's network, which reuses the same addresses", () => {
    const spec = treeOf();
    const nodes = spec.nodes.map((node, i) => ({ ...node, isGateway: i === 0 || i === 2 }));
    const results = [];
    const send = (host) => {
      for (const to of [3, 4, -1]) results.push(host.sendUdp(bytes(1), to, 9, 9), host.connect(to, 9) !== undefined);
      for (const port of RESERVED_PORTS) results.push(host.sendUdp(bytes(1), 1, port, 9));
    };
    expect(arrivals(0, send, { ...spec, nodes })).toEqual([]);
    // A datagram and a connection to each of three addresses, and a datagram to each of two reserved ports.
    expect(results).toEqual(Array(8).fill(false));
    expect(arrivals(3, (host) => host.sendUdp(bytes(0), host.gateway, 9, 9), { ...spec, nodes })).toEqual([
      [2, 3, 9, 9, []],
    ]);
  });

  it("are fragmented up to the MTU", async () => {
    const { radioWorldOf } = await import("../../support/radio-worlds.ts");
    const positions = [{ x: 10, y: 0 }];
    const spec = radioWorldOf({ seed: "a", positions, shadowingDb: 0, listening: "always-on", queueFrames: 16 });
    const send = (host) => [1, 0].map((more) => host.sendUdp(bytes(UDP_BYTES_MAX + more), 0, 9, 9));
    const lengths = arrivals(1, send, { ...spec, durationUs: 70 * S }).map((one) => one[4].length);
    expect(lengths).toEqual([UDP_BYTES_MAX]);
  });
});

it("refuses TLS only for guests with sockets", () => {
  expect(() => simulate(treeOf({ security: "tls" }), toyGuest(nothing))).toThrow(SettingError);
  expect(() => simulate(treeOf({ security: "tls" }), toyGuest(nothing, {}))).not.toThrow();
});
