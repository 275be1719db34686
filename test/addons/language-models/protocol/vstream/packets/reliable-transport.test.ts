/**
 * A reliable transport over a channel that loses, duplicates and delays packets. In ordered mode it delivers like TCP, and otherwise like
 * QUIC with independent streams. Each frame is one byte, which identifies it.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  decodePacket,
  encodeAcknowledgement,
  encodePacket,
  WINDOW,
} from "../../../../../../src/addons/language-models/protocol/vstream/packets/packet-codec.ts";
import {
  INITIAL_ROUND_TRIP,
  initialOutboundState,
  lossDelayUs,
  Outbound,
  probeTimeoutUs,
  ReliableTransport,
  type ReliableTransportState,
  updateRoundTrip,
} from "../../../../../../src/addons/language-models/protocol/vstream/packets/reliable-transport.ts";
import { StreamError } from "../../../../../../src/addons/language-models/protocol/vstream/stream-error.ts";
import { FakeHost } from "../../../../../support/fake-host.ts";

const TIMER = 1;
const DELAY_US = 50_000;
const [SENDER, RECEIVER] = [0, 1] as const;

/** A sender and a receiver, 50 ms apart. */
class Channel {
  readonly hosts = [new FakeHost({ draws: [0.3, 0.8] }), new FakeHost({ draws: [0.6] })] as const;
  readonly ends: [ReliableTransport, ReliableTransport];
  /** The bytes received, with their arrival times in µs after the start. */
  readonly received: { readonly byte: number; readonly atUs: number }[] = [];
  readonly #isOrdered: boolean;
  readonly #copyCounts: readonly (0 | 1 | 2)[];
  readonly #startUs: number;
  #inFlight: { readonly to: 0 | 1; readonly packet: Uint8Array; readonly atUs: number }[] = [];
  #taken = [0, 0];
  #sent = 0;

  /** @param copyCounts the number of copies that arrive of each of the first packets, in both directions */
  constructor({ isOrdered, copyCounts = [] }: { isOrdered: boolean; copyCounts?: readonly (0 | 1 | 2)[] }) {
    this.#isOrdered = isOrdered;
    this.#copyCounts = copyCounts;
    this.ends = [
      new ReliableTransport(this.hosts[0], TIMER, isOrdered),
      new ReliableTransport(this.hosts[1], TIMER, isOrdered),
    ];
    this.#startUs = this.hosts[0].nowUs;
  }

  send(byte: number): void {
    this.ends[0].send(1, Uint8Array.of(byte), 7);
    this.#collect();
  }

  restart(end: 0 | 1, state?: ReliableTransportState): void {
    this.hosts[end].timers.clear();
    this.ends[end] = new ReliableTransport(this.hosts[end], TIMER, this.#isOrdered, state);
    this.ends[end].setTimer();
  }

  /** Runs for `us`, or until no event is pending. */
  run(us = Number.POSITIVE_INFINITY): void {
    const untilUs = this.hosts[0].nowUs + us;
    for (let steps = 0; steps < 20_000; steps++) {
      const timers = this.hosts.map((host) => host.timers.get(TIMER) ?? Number.POSITIVE_INFINITY);
      const nextUs = Math.min(...timers, ...this.#inFlight.map(({ atUs }) => atUs));
      if (nextUs > untilUs || nextUs === Number.POSITIVE_INFINITY) {
        if (us !== Number.POSITIVE_INFINITY) for (const host of this.hosts) host.nowUs = untilUs;
        return;
      }
      for (const host of this.hosts) host.nowUs = Math.max(host.nowUs, nextUs);
      this.#processEvents(nextUs, timers);
      this.#collect();
    }
    throw new Error("The step limit was reached.");
  }

  #processEvents(nowUs: number, timers: readonly number[]): void {
    const arriving = this.#inFlight.filter(({ atUs }) => atUs <= nowUs);
    this.#inFlight = this.#inFlight.filter(({ atUs }) => atUs > nowUs);
    for (const { to, packet } of arriving)
      for (const frame of this.ends[to].receive(packet, 1 - to))
        this.received.push({ byte: frame[0], atUs: nowUs - this.#startUs });
    timers.forEach((dueUs, end) => {
      if (dueUs > nowUs) return;
      this.hosts[end].timers.delete(TIMER);
      this.ends[end].onTimer();
    });
  }

  #collect(): void {
    for (const from of [0, 1] as const)
      for (const { frame } of this.hosts[from].sent.slice(this.#taken[from])) {
        this.#taken[from]++;
        for (let copy = 0; copy < (this.#copyCounts[this.#sent] ?? 1); copy++)
          this.#inFlight.push({ to: (1 - from) as 0 | 1, packet: frame, atUs: this.hosts[0].nowUs + DELAY_US });
        this.#sent++;
      }
  }
}

const receivedBytes = (channel: Channel) => channel.received.map(({ byte }) => byte);
const upTo = (length: number) => Array.from({ length }, (_, i) => i);

describe("frames over the reliable transport", () => {
  it("arrive exactly once despite loss, duplication and a restore from a snapshot, and in order in ordered mode", async () => {
    const copyCounts = fc.array(fc.constantFrom(0 as const, 1 as const, 1 as const, 2 as const), { maxLength: 80 });
    await fc.assert(
      fc.property(copyCounts, fc.boolean(), fc.constantFrom(SENDER, RECEIVER), (lossy, isOrdered, end) => {
        const channel = new Channel({ isOrdered, copyCounts: lossy });
        for (const byte of upTo(100)) {
          channel.send(byte);
          channel.run(5000);
          if (byte === 50) channel.restart(end, structuredClone(channel.ends[end].snapshot()));
        }
        channel.run();
        expect(isOrdered ? receivedBytes(channel) : receivedBytes(channel).sort((a, b) => a - b)).toEqual(upTo(100));
        expect(channel.hosts.every(({ timers }) => timers.size === 0)).toBe(true);
      }),
      { numRuns: 60 },
    );
  });

  it("suffer head-of-line blocking only in ordered mode", () => {
    /** Sends bytes 0 to 9, 10 ms apart, and returns the arrival time of each. */
    const arrivalsMs = ({ isOrdered }) => {
      // The third packet is lost: it is sent before any acknowledgement.
      const channel = new Channel({ isOrdered, copyCounts: [1, 1, 0] });
      for (const byte of upTo(10)) {
        channel.send(byte);
        channel.run(10_000);
      }
      channel.run();
      return new Map(channel.received.map(({ byte, atUs }) => [byte, atUs / 1000]));
    };
    const quic = arrivalsMs({ isOrdered: false });
    const tcp = arrivalsMs({ isOrdered: true });
    // Sent at 20 ms, and lost once the next packet is acknowledged and 9/8 of a round trip of 100 ms have passed: at 132.5 ms.
    expect([quic.get(2), tcp.get(2)]).toEqual([182.5, 182.5]);
    expect([3, 4, 9].map((byte) => quic.get(byte))).toEqual([80, 90, 140]);
    expect([3, 4, 9].map((byte) => tcp.get(byte))).toEqual([182.5, 182.5, 182.5]);
  });

  it("are still delivered after the receiver or the sender restarts without state", () => {
    const channel = new Channel({ isOrdered: true });
    for (const byte of upTo(5)) channel.send(byte);
    channel.run();
    channel.restart(RECEIVER);
    channel.send(5);
    channel.run();
    channel.restart(SENDER);
    channel.send(6);
    channel.run();
    expect(receivedBytes(channel)).toEqual(upTo(7));
  });

  it("are limited to one window without acknowledgements, and retransmitted with exponential back-off", () => {
    const channel = new Channel({ isOrdered: false, copyCounts: new Array(5000).fill(0) });
    for (const byte of upTo(WINDOW + 10)) channel.send(byte);
    const { sent } = channel.hosts[SENDER];
    expect(sent.length).toBe(WINDOW);
    channel.run(600_000_000);
    // After 1, 2, 4 … 32 s, then each minute.
    expect(sent.length - WINDOW).toBe(6 + 8);
  });
});

describe("the RTT estimator", () => {
  it("gives the loss delay and probe timeout of RFC 9002", () => {
    // PTO = smoothed RTT + 4 · variation + maximum ACK delay, doubled for each earlier timeout (the second argument).
    expect(probeTimeoutUs(INITIAL_ROUND_TRIP, 0)).toBe(333_000 + 666_000 + 25_000);
    const first = updateRoundTrip(INITIAL_ROUND_TRIP, 100_000);
    expect(first).toEqual({ latestUs: 100_000, smoothedUs: 100_000, variationUs: 50_000 });
    expect(updateRoundTrip(first, 180_000)).toEqual({ latestUs: 180_000, smoothedUs: 110_000, variationUs: 57_500 });
    // 9/8 of the RTT.
    expect(lossDelayUs(first)).toBe(112_500);
    expect(probeTimeoutUs(first, 2)).toBe(4 * 325_000);
  });
});

describe("a packet", () => {
  it("survives a round trip", () => {
    const packet = { connection: 0xfffffffe, number: 80, ordinal: 70, oldest: 7, frame: Uint8Array.of(1, 2) };
    expect(decodePacket(encodePacket(packet))).toEqual({ kind: "frame", ...packet });
    // An acknowledgement reaches back 64 from its highest number, so 25 is omitted.
    const numbers = [90, 89, 87, 26];
    expect(decodePacket(encodeAcknowledgement(3, [...numbers, 25]))).toEqual({
      kind: "acknowledgement",
      connection: 3,
      numbers,
    });
  });

  it("is rejected if it is truncated, corrupted or outside the window", () => {
    const good = encodePacket({ connection: 1, number: 1, ordinal: 1, oldest: 0, frame: Uint8Array.of(1) });
    const tooFar = encodePacket({ connection: 1, number: 1, ordinal: WINDOW, oldest: 0, frame: Uint8Array.of(1) });
    const corrupted = good.map((byte, at) => (at === 9 ? byte ^ 1 : byte));
    const short = [new Uint8Array(0), good.subarray(0, 14), encodeAcknowledgement(1, [1]).subarray(1)];
    for (const bytes of [...short, tooFar, corrupted]) expect(() => decodePacket(bytes)).toThrow(StreamError);
  });

  it("is ignored if it acknowledges another connection", () => {
    const sent: Uint8Array[] = [];
    const outbound = new Outbound(initialOutboundState(1), (packet) => sent.push(packet));
    outbound.offer(Uint8Array.of(1), 0, 0);
    outbound.onAcknowledgement({ kind: "acknowledgement", connection: 2, numbers: [0] }, 10);
    expect(outbound.state.frames.length).toBe(1);
    outbound.onAcknowledgement({ kind: "acknowledgement", connection: 1, numbers: [0] }, 10);
    expect(outbound.state.frames.length).toBe(0);
  });
});
