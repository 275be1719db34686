/**
 * TCP between a client and a server over a `Channel`, whose `add(callbacks, options, fixed random draw)` creates the next stack.
 * `delays` gives, for each datagram in turn, the delays of its copies in µs; an empty list loses it. Later datagrams take `HOP_US`.
 * Flags are written as initials: SYN, FIN, RST, PSH, ACK. The MSS is 89 bytes, one IEEE 802.15.4 frame.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  backedOffTimeoutUs,
  INITIAL_RTO,
  rtoAfterLostSyn,
  SOCKET_BUFFER_BYTES,
  updateRto,
} from "../../../../sim/net/tcp/connection.ts";
import { TcpStack } from "../../../../sim/net/tcp/stack.ts";
import { Channel, type CopyDelays, HOP_US, letters, type Reactions, WHOLE_FRAME } from "./support.ts";

const SECOND_US = 1_000_000;
const [CLIENT, SERVER] = [0, 1];
const PORT = 1883;
/** Test data, whose bytes rise in steps of 7. */
const counting = (length: number, first = 0) => Uint8Array.from({ length }, (_, i) => first + i * 7);

/** The data and close reasons at both ends of one transfer. */
interface Outcome {
  readonly channel: Channel;
  readonly atServer: number[];
  readonly atClient: number[];
  readonly clientReasons: string[];
  readonly serverReasons: string[];
}

interface Transfer {
  readonly delays: readonly CopyDelays[];
  readonly up: Uint8Array;
  readonly down: Uint8Array;
  readonly chunk: number;
  /** Replaces every random number, which makes the initial sequence numbers constant. */
  readonly draw?: number;
}

/** The client sends `up` in writes of `chunk` bytes, and the server sends `down` on opening. The client closes once both are complete. */
function transfer({ delays, up, down, chunk, draw }: Transfer): Outcome {
  const channel = new Channel(delays);
  const outcome: Outcome = { channel, atServer: [], atClient: [], clientReasons: [], serverReasons: [] };
  let written = 0;
  let id: number | undefined;
  const push = (): void => {
    while (id !== undefined && written < up.length) {
      const accepted = channel.stacks[CLIENT].write(id, up.subarray(written, written + chunk));
      written += accepted;
      if (accepted < Math.min(chunk, up.length - written + accepted)) break;
    }
    if (id !== undefined && written === up.length && outcome.atClient.length === down.length)
      channel.stacks[CLIENT].close(id);
  };
  const client: Reactions = {
    opened: push,
    data: (_id, bytes) => {
      outcome.atClient.push(...bytes);
      push();
    },
    writable: push,
    closed: (_id, why) => outcome.clientReasons.push(why),
  };
  let replied = 0;
  const reply = (stream: number): void => {
    replied += channel.stacks[SERVER].write(stream, down.subarray(replied));
  };
  const server: Reactions = {
    opened: reply,
    writable: reply,
    data: (_id, bytes) => outcome.atServer.push(...bytes),
    closed: (_id, why) => outcome.serverReasons.push(why),
  };
  channel.add(() => client, {}, draw);
  channel.add(() => server, {}, draw).listening.add(PORT);
  id = channel.stacks[CLIENT].open(SERVER, PORT);
  channel.run();
  return outcome;
}

const anyDelays: fc.Arbitrary<CopyDelays> = fc.oneof(
  { arbitrary: fc.constant([]), weight: 3 },
  { arbitrary: fc.constant([HOP_US]), weight: 4 },
  { arbitrary: fc.array(fc.integer({ min: 1_000, max: 4 * SECOND_US }), { minLength: 1, maxLength: 3 }), weight: 2 },
);
const scenario = fc.record({
  delays: fc.array(anyDelays, { maxLength: 60 }),
  up: fc.integer({ min: 0, max: 5000 }),
  down: fc.integer({ min: 0, max: 3000 }),
  chunk: fc.integer({ min: 1, max: 3000 }),
});

describe("a byte stream over an arbitrary channel", () => {
  it("arrives exactly once and in order or is reset, with both ends consistent and no timer left", async () => {
    await fc.assert(
      fc.property(scenario, ({ delays, up, down, chunk }) => {
        const sent = counting(up);
        const answer = counting(down, 99);
        const { channel, atServer, atClient, clientReasons, serverReasons } = transfer({
          delays,
          up: sent,
          down: answer,
          chunk,
        });
        const arrived = { up: atServer.length, down: atClient.length };
        expect(Uint8Array.from(atServer)).toEqual(sent.subarray(0, atServer.length));
        expect(Uint8Array.from(atClient)).toEqual(answer.subarray(0, atClient.length));
        // An orderly close is reported only after all data has arrived in both directions.
        if (serverReasons[0] === "closed") expect(arrived).toEqual({ up, down });
        expect(clientReasons.length + serverReasons.length).toBeLessThanOrEqual(2);
        expect(clientReasons).not.toContain("closed");
        // Either the client saw a failure, or all data arrived (its final segments may still have been lost).
        if (clientReasons.length === 0) expect(arrived).toEqual({ up, down });
        expect(channel.timers.size).toBe(0);
        expect(channel.stacks[CLIENT].size).toBe(0);
      }),
      { numRuns: 300 },
    );
  });

  it("arrives completely in both directions if no segment is lost too often", () => {
    // Every third datagram is lost: no segment is lost more than five times in a row here.
    const delays = Array.from({ length: 300 }, (_, i): CopyDelays => (i % 3 === 1 ? [] : [HOP_US]));
    const { channel, atServer, atClient, clientReasons, serverReasons } = transfer({
      delays,
      up: counting(3000),
      down: counting(2500),
      chunk: 700,
    });
    expect(atServer).toHaveLength(3000);
    expect(atClient).toHaveLength(2500);
    expect(clientReasons).toEqual([]);
    expect(serverReasons).toEqual(["closed"]);
    expect(channel.stacks[SERVER].size).toBe(0);
    // The losses had an effect: some bytes were retransmitted.
    const onWire = channel.carried.filter(({ from }) => from === CLIENT).flatMap(({ segment }) => [...segment.payload]);
    expect(onWire.length).toBeGreaterThan(3000);
  });

  it("is delivered twice if the initial sequence number is constant (negative control)", () => {
    // A late copy of SYN begins a second connection; a late copy of data then fits it.
    const delays = [[1_031_001, 1_000], [5_000], [1_025_001]];
    const oneZeroByte = { delays, up: Uint8Array.of(0), down: new Uint8Array(0), chunk: 1 };
    expect(transfer({ ...oneZeroByte, draw: 0.25 }).atServer).toEqual([0, 0]);
    expect(transfer(oneZeroByte).atServer).toEqual([0]);
  });

  it("has at most one data segment in flight from each end", () => {
    const { channel } = transfer({ delays: [], up: counting(2000), down: counting(1000), chunk: 500 });
    for (const from of [CLIENT, SERVER]) {
      let acknowledged = -1;
      let last = -1;
      for (const { from: sender, segment } of channel.carried) {
        if (sender !== from) acknowledged = Math.max(acknowledged, segment.ack);
        else if (segment.payload.length > 0) {
          if (last >= 0) expect(acknowledged).toBeGreaterThanOrEqual(last);
          last = segment.seq + segment.payload.length;
        }
      }
    }
    expect(Math.max(...channel.carried.map(({ segment }) => segment.payload.length))).toBe(89);
  });
});

describe("an unresponsive peer", () => {
  /** The client's segments, with their times in s after the first, and the close reason. With `write`, those after the handshake. */
  const retransmissions = ({ delays, write }: { delays: readonly CopyDelays[]; write: boolean }) => {
    const closeReasons: string[] = [];
    const channel = new Channel(delays);
    const client = channel.add(() => ({ closed: (_id, reason) => closeReasons.push(reason) }));
    channel.add(() => ({})).listening.add(PORT);
    const id = client.open(SERVER, PORT) ?? 0;
    if (write) channel.run();
    const before = write ? channel.carried.length : 0;
    if (write) client.write(id, Uint8Array.of(1));
    channel.run();
    const sent = channel.carried.slice(before).filter(({ from }) => from === CLIENT);
    return {
      closeReasons,
      segments: sent.map(({ atUs, segment }) => `${letters(segment)} ${(atUs - sent[0].atUs) / SECOND_US}`),
    };
  };
  const allLost = Array.from({ length: 20 }, (): CopyDelays => []);

  it("causes SYN retransmissions at 1, 3, 7, 15 and 31 s, and a timeout at 63 s", () => {
    const { closeReasons, segments } = retransmissions({ delays: allLost, write: false });
    expect(segments).toEqual(["S 0", "S 1", "S 3", "S 7", "S 15", "S 31", "RA 63"]);
    expect(closeReasons).toEqual(["timed-out"]);
  });

  it("causes eight data retransmissions, with the RTO capped at 60 s", () => {
    const handshake = [[HOP_US], [HOP_US], [HOP_US]];
    const { closeReasons, segments } = retransmissions({ delays: [...handshake, ...allLost], write: true });
    const times = [0, 1, 3, 7, 15, 31, 63, 123, 183];
    expect(segments).toEqual([...times.map((s) => `PA ${s}`), "RA 243"]);
    expect(closeReasons).toEqual(["timed-out"]);
  });
});

describe("a TCP reset", () => {
  it("refuses a connection to a closed port or beyond the connection limit", () => {
    const closeReasons: string[] = [];
    const channel = new Channel();
    const client = channel.add(() => ({ closed: (id, reason) => closeReasons.push(`${id} ${reason}`) }));
    channel.add(() => ({}), { connectionsMax: 1 }).listening.add(PORT);
    client.open(SERVER, 80);
    channel.run();
    client.open(SERVER, PORT);
    client.open(SERVER, PORT);
    channel.run();
    // Connection 1 went to a closed port; 2 was accepted, and 3 exceeded the limit.
    expect(closeReasons).toEqual(["1 refused", "3 refused"]);
    expect(channel.carried.map(({ segment }) => letters(segment))).toEqual(["S", "RA", "S", "S", "SA", "RA", "A"]);
  });

  it("clears a half-open connection after either end restarts", () => {
    const closeReasons: string[] = [];
    const channel = new Channel();
    channel.add(() => ({ closed: (_id, reason) => closeReasons.push(reason) }), {}, 0.25);
    channel.add(() => ({})).listening.add(PORT);
    const id = channel.stacks[CLIENT].open(SERVER, PORT);
    channel.run();
    // The server restarts and loses its connection state.
    channel.stacks[SERVER] = new TcpStack(
      { node: SERVER, address: SERVER, sizes: WHOLE_FRAME, connectionsMax: 8 },
      channel.callbacks(SERVER, () => ({})),
    );
    channel.stacks[CLIENT].write(id ?? 0, Uint8Array.of(1));
    channel.run();
    expect(closeReasons).toEqual(["reset"]);
    // The client restarts and picks the same port: the new connection replaces the server's old one.
    channel.stacks[SERVER].listening.add(PORT);
    channel.stacks[CLIENT].open(SERVER, PORT);
    channel.run();
    let opened = 0;
    const again = channel.callbacks(CLIENT, () => ({ opened: () => opened++ }), 0.25 + 1 / 16384);
    channel.stacks[CLIENT] = new TcpStack(
      { node: CLIENT, address: CLIENT, sizes: WHOLE_FRAME, connectionsMax: 8 },
      again,
    );
    channel.stacks[CLIENT].open(SERVER, PORT);
    channel.run();
    expect(opened).toBe(1);
    expect(channel.stacks[SERVER].size).toBe(1);
  });
});

describe("a peer that announces no segment size", () => {
  it("is sent 1220 bytes at most, the default over IPv6", () => {
    const channel = new Channel();
    const client = channel.add(() => ({}), { sizes: { longest: 1400, framed: 1400 } });
    channel.add(() => ({}), { sizes: { longest: 0, framed: 0 } }).listening.add(PORT);
    client.write(client.open(SERVER, PORT) ?? 0, counting(2000));
    channel.run();
    const lengths = channel.carried.filter(({ from }) => from === CLIENT).map(({ segment }) => segment.payload.length);
    expect(lengths).toEqual([0, 1220, 780]);
  });
});

describe("the socket buffer", () => {
  it("accepts 2 KB, and signals when it is writable again", () => {
    const channel = new Channel();
    let writableCalls = 0;
    const client = channel.add(() => ({ writable: () => writableCalls++ }));
    channel.add(() => ({})).listening.add(PORT);
    const id = client.open(SERVER, PORT) ?? 0;
    expect(client.write(id, counting(3000))).toBe(SOCKET_BUFFER_BYTES);
    expect(client.write(id, counting(1))).toBe(0);
    channel.run();
    expect(writableCalls).toBe(1);
  });
});

describe("the retransmission timeout", () => {
  it("follows RFC 6298 §2", () => {
    // R = 4 s: SRTT 4, RTTVAR 2, RTO 4 + 4 · 2 = 12 s. Then R = 2 s: RTTVAR 0.75 · 2 + 0.25 · 2 = 2, SRTT 3.75, RTO 11.75 s.
    const first = updateRto(INITIAL_RTO, 4 * SECOND_US);
    expect(first).toEqual({ smoothedUs: 4 * SECOND_US, variationUs: 2 * SECOND_US, timeoutUs: 12 * SECOND_US });
    expect(updateRto(first, 2 * SECOND_US)).toEqual({
      smoothedUs: 3.75 * SECOND_US,
      variationUs: 2 * SECOND_US,
      timeoutUs: 11.75 * SECOND_US,
    });
    expect(updateRto(INITIAL_RTO, 10_000).timeoutUs).toBe(SECOND_US);
    expect(backedOffTimeoutUs(first, 1)).toBe(24 * SECOND_US);
    expect(backedOffTimeoutUs(first, 3)).toBe(60 * SECOND_US);
    expect(rtoAfterLostSyn(INITIAL_RTO).timeoutUs).toBe(3 * SECOND_US);
  });

  /** Connects, writes a byte whenever the channel is at rest, and returns when each was transmitted, in s after its write. */
  function transmissionTimes(delays: readonly CopyDelays[], writes: number): number[][] {
    const channel = new Channel(delays);
    const client = channel.add(() => ({}));
    channel.add(() => ({})).listening.add(PORT);
    const id = client.open(SERVER, PORT)!;
    channel.run();
    return Array.from({ length: writes }, () => {
      const [before, startUs] = [channel.carried.length, channel.nowUs];
      client.write(id, counting(1));
      channel.run();
      const sent = channel.carried.slice(before).filter(({ from }) => from === CLIENT);
      return sent.map(({ atUs }) => (atUs - startUs) / SECOND_US);
    });
  }
  const datagrams = (count: number, ...delaysUs: number[]) => new Array<CopyDelays>(count).fill(delaysUs);

  it("ends its back-off at a new acknowledgement", () => {
    const lostThrice = [...datagrams(3), ...datagrams(2, HOP_US)];
    const [first, second] = transmissionTimes([...datagrams(3, HOP_US), ...lostThrice, ...lostThrice], 2);
    expect(first).toEqual([0, 1, 3, 7]);
    expect(second).toEqual(first);
  });

  it.each([2, 5, 20, 50])(
    "adapts within two segments to a round trip of %d s, from the start or after a quick handshake",
    (roundTripS) => {
      const slow = datagrams(200, (roundTripS * SECOND_US) / 2);
      expect(transmissionTimes(slow, 4).slice(2)).toEqual([[0], [0]]);
      const [first, ...later] = transmissionTimes([...datagrams(3, HOP_US), ...slow], 4);
      expect(first.length).toBeGreaterThan(1);
      expect(later.map(({ length }) => length).slice(1)).toEqual([1, 1]);
    },
  );

  it("takes no RTT sample from a retransmitted segment (Karn's algorithm)", () => {
    // The client's SYN takes 2.5 s to be answered and is sent again at 1 s: nothing is measured, 3 s is the next timeout.
    const channel = new Channel([[2_500_000], [2_500_000], [HOP_US]]);
    channel.add(() => ({}));
    channel.add(() => ({})).listening.add(PORT);
    const id = channel.stacks[CLIENT].open(SERVER, PORT)!;
    channel.run(20 * SECOND_US);
    channel.stacks[CLIENT].write(id, counting(1));
    expect(channel.timers.get(id)).toBe(channel.nowUs + 3 * SECOND_US);
  });
});
