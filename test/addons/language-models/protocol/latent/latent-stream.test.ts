/**
 * The latent-stream protocol sends a model's hidden state as a stream of frames (HEAD, data, TAIL). In a `Pair`, a sensor node sends one
 * state per `sample()` to the gateway. Impairments apply to the first frames in order: how many copies arrive, and whether they are late.
 * `run(n)` processes n events, and `seal` turns on encryption. The counter "agreed" counts handshakes, and "incomplete" abandoned streams.
 */
import { crc32 } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readHeader } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { latentStream } from "../../../../../src/addons/language-models/protocol/latent/latent-stream.ts";
import { type Impairment, Pair, protocolOf, SETTINGS, type Settings } from "./pair.ts";

const [GATEWAY, SENSOR] = [0, 1] as const;
/** Whether a restarted node keeps its state. */
const [FROM_SNAPSHOT, FROM_SCRATCH] = [true, false];
const ENCRYPTED_FLAG = 2;
/** The type of the frames that carry a state, unlike HEAD and TAIL. */
const THINK = 0;
const INTACT: Impairment = { copies: 1, isLate: false };
const LOST: Impairment = { copies: 0, isLate: false };

const impairment: fc.Arbitrary<Impairment> = fc.record({
  copies: fc.oneof({ arbitrary: fc.constant(1 as const), weight: 5 }, fc.constantFrom(0 as const, 2 as const)),
  isLate: fc.boolean(),
});
const impairmentLists = fc.array(impairment, { maxLength: 60 });
const anySettings: fc.Arbitrary<Partial<Settings>> = fc.record({
  state: fc.constantFrom("think", "cache"),
  parity: fc.constantFrom("none" as const, { data: 4, parity: 2 }),
  compress: fc.boolean(),
  seal: fc.boolean(),
  streams: fc.integer({ min: 1, max: 3 }),
  transport: fc.constantFrom("udp", "tcp", "quic"),
});

/** The identifiers of the states that the gateway received. */
const delivered = ({ hosts }: Pair) =>
  hosts[GATEWAY].deliveries.map(({ origin, timestampMs }) => `${origin}/${timestampMs}`);
const sent = ({ hosts }: Pair) => hosts[SENSOR].publications.map(({ timestampMs }) => `node-1/${timestampMs}`);
const isData = (frame: Uint8Array) => readHeader(frame).streamId !== 0;
/** A copy of a frame with one byte replaced, and a valid CRC. */
const withByte = (frame: Uint8Array, at: number, value: number) => {
  const copy = frame.slice();
  copy[at] = value;
  new DataView(copy.buffer).setUint32(copy.length - 4, crc32(copy.subarray(0, -4)), true);
  return copy;
};

describe("states", () => {
  it("are delivered exactly once despite loss, duplication, reordering and a restore from a snapshot", async () => {
    await fc.assert(
      fc.property(
        impairmentLists,
        anySettings,
        fc.nat(60),
        fc.constantFrom(GATEWAY, SENSOR),
        (impairments, settings, eventsBeforeRestart, restarted) => {
          const pair = new Pair(protocolOf({ ...settings, attempts: 16 }), impairments);
          for (let n = 0; n < 3; n++) pair.sample();
          pair.run(eventsBeforeRestart);
          pair.restart(restarted, FROM_SNAPSHOT);
          pair.run();
          expect(delivered(pair).sort()).toEqual(sent(pair).sort());
          expect(pair.hosts[GATEWAY].deliveries.every(({ hops, value }) => hops === 1 && Number.isNaN(value))).toBe(
            true,
          );
        },
      ),
      { numRuns: 60 },
    );
  });

  it("are lost without retransmission if there is too little parity", () => {
    // After the first five frames, two of every four are lost.
    const impairments = Array.from({ length: 50 }, (_, i) => (i % 4 < 2 && i > 4 ? LOST : INTACT));
    const deliveriesWith = (settings: Partial<Settings>) => {
      const pair = new Pair(protocolOf({ ...settings }), impairments);
      for (let n = 0; n < 3; n++) pair.sample();
      pair.run();
      return delivered(pair).length;
    };
    expect(deliveriesWith({})).toBe(3);
    expect(deliveriesWith({ retransmit: false, parity: { data: 8, parity: 1 } })).toBeLessThan(3);
    expect(deliveriesWith({ retransmit: false, parity: { data: 4, parity: 8 } })).toBe(3);
  });

  it("reach a restarted gateway through a new session", () => {
    for (const seal of [false, true]) {
      const pair = new Pair(protocolOf({ seal }));
      pair.sample();
      pair.run(6);
      pair.restart(GATEWAY, FROM_SCRATCH);
      pair.run();
      expect(delivered(pair)).toEqual(sent(pair));
      expect(pair.hosts[GATEWAY].count("no-session")).toBeGreaterThan(0);
      expect(pair.hosts[SENSOR].count("agreed")).toBe(2);
    }
  });

  it("are queued until a session exists, and dropped when the queue is full", () => {
    const unreachable = new Pair(protocolOf(), Array(100).fill(LOST));
    unreachable.sample();
    unreachable.run(40);
    const sensor = unreachable.hosts[SENSOR];
    expect(sensor.sent.length).toBeGreaterThan(6);
    expect(sensor.sent.filter(({ frame }) => isData(frame))).toEqual([]);
    for (let n = 0; n < 30; n++) unreachable.sample();
    // 31 states were offered, and the queue holds 16.
    expect(sensor.count("crowded-out")).toBe(31 - 16);
  });

  it("are dropped after the last attempt", () => {
    const handshake = Array(3).fill(INTACT);
    const pair = new Pair(protocolOf({ attempts: 2 }), [...handshake, ...Array(60).fill(LOST)]);
    pair.sample();
    pair.run();
    expect(pair.hosts[SENSOR].count("incomplete")).toBe(1);
  });
});

describe("a receiver that never answers", () => {
  it("is probed after 1, 2, 4 … s, until the stream is abandoned after 127 s", () => {
    const pair = new Pair(protocolOf());
    pair.loses = isData;
    pair.sample();
    const fromUs = pair.hosts[SENSOR].nowUs;
    while (pair.hosts[SENSOR].count("incomplete") === 0) pair.run(1);
    expect((pair.hosts[SENSOR].nowUs - fromUs) / 1e6).toBeGreaterThan(127);
    expect((pair.hosts[SENSOR].nowUs - fromUs) / 1e6).toBeLessThan(129);
  });
});

describe("a frame that is always lost", () => {
  it("is not retransmitted forever: the stream is abandoned if feedback shows no progress", () => {
    const pair = new Pair(protocolOf({ attempts: 3 }));
    pair.loses = (frame) => isData(frame) && readHeader(frame).type === THINK;
    pair.sample();
    pair.run();
    expect(delivered(pair)).toEqual([]);
    expect(pair.hosts[SENSOR].count("incomplete")).toBe(1);
    expect(pair.transmitted.length).toBeLessThan(60);
    pair.loses = () => false;
    pair.sample();
    pair.run();
    expect(delivered(pair)).toEqual(sent(pair).slice(1));
  });

  it("makes the sender back off if a full queue drops it", () => {
    const pair = new Pair(protocolOf());
    pair.isDropping = true;
    pair.sample();
    pair.run(6);
    const before = pair.transmitted.length;
    for (let n = 0; n < 10; n++) pair.pass(50_000);
    expect(pair.transmitted.length - before).toBeGreaterThan(2);
    expect(pair.transmitted.length - before).toBeLessThan(12);
    pair.isDropping = false;
    pair.run();
    expect(delivered(pair)).toEqual(sent(pair));
  });
});

describe("a session", () => {
  const exchange = (settings: Partial<Settings> = {}) => {
    const pair = new Pair(protocolOf(settings));
    pair.sample();
    pair.run();
    return pair;
  };

  it("must be established before any data is accepted", () => {
    const original = exchange();
    const { transmitted } = original;
    expect(transmitted.slice(0, 3).map(({ frame }) => isData(frame))).toEqual([false, false, false]);
    const data = transmitted.filter(({ to, frame }) => to === GATEWAY && isData(frame));
    expect(data.length).toBeGreaterThan(5);
    const fresh = new Pair(protocolOf());
    for (const { frame } of data) fresh.inject(GATEWAY, frame);
    expect(fresh.hosts[GATEWAY].deliveries).toEqual([]);
    expect(fresh.hosts[GATEWAY].count("no-session")).toBe(data.length);
    // After the handshake the same frames are accepted.
    for (const { to, frame } of transmitted) if (to === GATEWAY) fresh.inject(GATEWAY, frame);
    expect(delivered(fresh)).toEqual(sent(original));
    expect(delivered(fresh)).toHaveLength(1);
    expect(fresh.hosts[GATEWAY].count("no-session")).toBe(data.length);
  });

  it("delivers no duplicates when replayed, with or without encryption", () => {
    for (const seal of [false, true]) {
      const pair = exchange({ seal });
      expect(delivered(pair).length).toBe(1);
      for (const { to, frame } of [...pair.transmitted]) pair.inject(to, frame);
      pair.run();
      expect(delivered(pair).length).toBe(1);
      pair.sample();
      pair.run();
      expect(delivered(pair).length).toBe(2);
    }
  });

  it("with encryption cannot be replayed to a restarted gateway, whose salt differs", () => {
    const pair = exchange({ seal: true });
    const fresh = new Pair(protocolOf({ seal: true }));
    // Advance the RNG, so that this gateway draws another salt.
    fresh.hosts[GATEWAY].random();
    for (const { to, frame } of pair.transmitted) if (to === GATEWAY) fresh.inject(GATEWAY, frame);
    expect(fresh.hosts[GATEWAY].deliveries).toEqual([]);
  });

  it("rejects frames of another embedding space, and plaintext once encryption is agreed", () => {
    const pair = exchange();
    const data = pair.transmitted.filter(
      ({ to, frame }) => to === GATEWAY && isData(frame) && readHeader(frame).type === THINK,
    );
    // This byte belongs to the header's hash of the embedding space.
    pair.inject(GATEWAY, withByte(data[0].frame, readHeader(data[0].frame).bodyStart - 5, 99));
    expect(pair.hosts[GATEWAY].count("malformed")).toBe(1);
    const sealed = exchange({ seal: true });
    for (const { frame } of data) sealed.inject(GATEWAY, frame);
    expect(sealed.hosts[GATEWAY].count("malformed")).toBe(data.length);
    expect(sealed.hosts[GATEWAY].deliveries.length).toBe(1);
    // Plaintext acknowledgements are rejected too.
    const answers = pair.transmitted.filter(({ to, frame }) => to === SENSOR && isData(frame));
    for (const { frame } of answers) sealed.inject(SENSOR, frame);
    expect(sealed.hosts[SENSOR].count("malformed")).toBe(answers.length);
  });

  it("never encrypts two different frames with the same nonce", async () => {
    await fc.assert(
      fc.property(impairmentLists, anySettings, fc.nat(80), (impairments, settings, eventsBeforeRestart) => {
        const pair = new Pair(protocolOf({ ...settings, transport: "udp", seal: true, attempts: 16 }), impairments);
        for (let n = 0; n < 3; n++) pair.sample();
        pair.run(eventsBeforeRestart);
        pair.restart(eventsBeforeRestart % 2 === 0 ? GATEWAY : SENSOR, FROM_SNAPSHOT);
        pair.run();
        const seen = new Map<string, string>();
        for (const { to, frame } of pair.transmitted) {
          const { flags, streamId, frameSeq, bodyStart } = readHeader(frame);
          if ((flags & ENCRYPTED_FLAG) === 0) continue;
          const bytes = Buffer.from(frame.subarray(bodyStart)).toString("hex");
          const nonce = `${to}/${streamId}/${frameSeq}`;
          expect(seen.get(nonce) ?? bytes).toBe(bytes);
          seen.set(nonce, bytes);
        }
        expect(seen.size).toBeGreaterThan(0);
      }),
      { numRuns: 20 },
    );
  });

  it("survives corrupted and truncated frames without duplicate deliveries", async () => {
    const [frameIndex, offset, byteValue, receiver] = [fc.nat(60), fc.nat(300), fc.nat(255), fc.nat(1)];
    const corruption = fc
      .tuple(frameIndex, offset, byteValue, receiver)
      .map(([index, at, value, to]) => ({ index, at, value, to: to as 0 | 1 }));
    await fc.assert(
      fc.property(fc.array(corruption, { maxLength: 30 }), (corruptions) => {
        const pair = exchange();
        const frames = [...pair.transmitted];
        for (const { index, at, value, to } of corruptions) {
          const { frame } = frames[index % frames.length];
          pair.inject(to, withByte(frame, at % (frame.length - 4), value));
          pair.inject(to, frame.subarray(0, at));
        }
        pair.run();
        expect(new Set(delivered(pair)).size).toBe(delivered(pair).length);
      }),
      { numRuns: 40 },
    );
  });
});

it("the protocol rejects subscribers other than the gateway, and a code of more than 256 shards", () => {
  const context = { encoder: undefined, epochMs: 0, audience: "all" } as const;
  expect(() => latentStream.build(SETTINGS, context)).toThrow(expect.objectContaining({ path: ["route"] }));
  expect(() => protocolOf({ parity: { data: 200, parity: 100 } })).toThrow(
    expect.objectContaining({ path: ["parity"], message: expect.stringMatching(/200 .*100 .*256/) }),
  );
});
