/**
 * Robustness of a latent-stream session against unknown and faulty peers. In a `Pair`, a sensor node sends one hidden state of a model per
 * `sample()` to the gateway, as a stream of frames (HEAD, data, TAIL). `run(n)` processes n events, and `seal` turns on encryption.
 * `count(name)` reads a node's counter: "agreed" counts handshakes, and "incomplete" abandoned streams.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { PlainData } from "../../../../../sim/host.ts";
import { readHeader } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { MODALITY } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { sync } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import type { LatentNodeState } from "../../../../../src/addons/language-models/protocol/latent/latent-node.ts";
import { headExtensions, splitState } from "../../../../../src/addons/language-models/protocol/latent/latent-state.ts";
import { latentStream } from "../../../../../src/addons/language-models/protocol/latent/latent-stream.ts";
import { latentCapabilities } from "../../../../../src/addons/language-models/protocol/latent/session.ts";
import type { SessionReceiverState } from "../../../../../src/addons/language-models/protocol/latent/session-receiver.ts";
import { StreamSender } from "../../../../../src/addons/language-models/protocol/vstream/sender.ts";
import { FakeHost } from "../../../../support/fake-host.ts";
import { Pair, protocolOf, SETTINGS, type Settings } from "./pair.ts";

const [GATEWAY, SENSOR] = [0, 1] as const;
/** Whether a restarted node keeps its state. */
const [FROM_SNAPSHOT, FROM_SCRATCH] = [true, false];
const ENCRYPTED_FLAG = 2;

/** A pair that has completed its handshake and transferred one state. */
const exchange = (settings: Partial<Settings> = {}) => {
  const pair = new Pair(protocolOf(settings));
  pair.sample();
  pair.run();
  return pair;
};
const toGateway = ({ transmitted }: Pair) => transmitted.flatMap(({ to, frame }) => (to === GATEWAY ? [frame] : []));
const isData = (frame: Uint8Array) => readHeader(frame).streamId !== 0;
const controlFrame = (content: JsonObject) =>
  encodeFrame({ ...sync(content), streamId: 0, frameSeq: 0n, spaceHash32: 0, modality: MODALITY.mixed });

describe("a network with encryption", () => {
  /** An unknown peer pings like the reference programs, without cipher or salt, and then sends plaintext data. */
  const deliveriesFromStranger = ({ seal }: { seal: boolean }) => {
    const pair = new Pair(protocolOf({ seal }));
    pair.inject(GATEWAY, controlFrame({ method: "ping", ts: 1 }));
    for (const frame of toGateway(exchange()).filter(isData)) pair.inject(GATEWAY, frame);
    return pair.hosts[GATEWAY].deliveries.length;
  };

  it("accepts no plaintext data after a handshake without a cipher", () => {
    expect(deliveriesFromStranger({ seal: true })).toBe(0);
    // Without encryption, the same frames are accepted.
    expect(deliveriesFromStranger({ seal: false })).toBe(1);
  });

  it("sends no plaintext to a gateway that offers no cipher", () => {
    // A downgrade: the sensor node receives the replies of a gateway without encryption, and its own frames are lost.
    const replies = exchange({ seal: false }).transmitted.filter(({ to, frame }) => to === SENSOR && !isData(frame));
    const downgraded = ({ seal }: { seal: boolean }) => {
      const pair = new Pair(protocolOf({ seal }));
      pair.loses = () => true;
      pair.sample();
      for (const { frame } of replies) pair.inject(SENSOR, frame);
      pair.loses = () => false;
      return pair;
    };
    const encryptionFlags = (pair: Pair) => {
      const dataFrames = toGateway(pair).filter(isData);
      return new Set(dataFrames.map((frame) => readHeader(frame).flags & ENCRYPTED_FLAG));
    };
    // Without encryption, the same replies start a plaintext stream.
    expect(encryptionFlags(downgraded({ seal: false }))).toEqual(new Set([0]));
    const pair = downgraded({ seal: true });
    expect(encryptionFlags(pair)).toEqual(new Set());
    // The real gateway then answers.
    pair.run();
    expect(encryptionFlags(pair)).toEqual(new Set([ENCRYPTED_FLAG]));
    expect(pair.hosts[GATEWAY].deliveries.length).toBe(1);
  });
});

/** A node's snapshot with `change` applied to the state of each downlink. */
const withDownlink = (state: PlainData, change: Partial<SessionReceiverState>): PlainData => {
  const { downlinks, ...rest } = state as unknown as LatentNodeState;
  const changed = downlinks.map(([peer, downlink]) => [peer, { ...(downlink as SessionReceiverState), ...change }]);
  return { ...rest, downlinks: changed } as unknown as PlainData;
};

const [compresses, encrypts] = [false, false];
const { spaceHash32 } = latentCapabilities(SETTINGS.dimensions, compresses, encrypts);
/** All frames of a plaintext stream, whose state has travelled `hops` hops. */
const streamOf = (streamId: number, { hops = 1, tokens = SETTINGS.tokens } = {}) => {
  const f16Bytes = new Uint8Array(2 * SETTINGS.dimensions * tokens);
  const latent = { origin: "far", timestampMs: streamId, hops, f16Bytes };
  const common = { streamId, spaceHash32, modality: MODALITY.mixed, direction: "initiator" } as const;
  const sender = new StreamSender(splitState(latent, "think", 200), { ...common, extensions: headExtensions(latent) });
  const frames: Uint8Array[] = [];
  for (let wire = sender.next(); wire !== undefined; wire = sender.next()) frames.push(wire);
  return frames;
};
/** A relay between node 5 and the gateway. It has received a ping from node 5, which opens a session. */
const relay = (settings: Partial<Settings> = {}) => {
  const host = new FakeHost({ name: "relay", neighbours: [0, 5], nextHopToGateway: 0 });
  const node = protocolOf(settings).create(host);
  node.start();
  node.onFrame(controlFrame({ method: "ping", ts: 1 }), 5);
  const receive = (frames: readonly Uint8Array[], from = 5) => {
    for (const frame of frames) node.onFrame(frame, from);
  };
  return { host, node, receive, state: () => node.snapshot() as unknown as LatentNodeState };
};

describe("a relay", () => {
  it("forwards states up to the hop limit", () => {
    const { host, receive } = relay();
    receive(streamOf(1, { hops: 62 }));
    expect(host.notes).toEqual(["forwarded"]);
    receive(streamOf(2, { hops: 63 }));
    expect(host.notes).toEqual(["forwarded", "ttl-expired"]);
  });

  it("tracks at most 256 senders, and evicts the least recently heard", () => {
    const { node, state } = relay();
    for (let peer = 1000; peer < 1255; peer++) node.onFrame(controlFrame({ method: "ping", ts: 1 }), peer);
    node.onFrame(controlFrame({ method: "ping", ts: 1 }), 5);
    node.onFrame(controlFrame({ method: "ping", ts: 1 }), 9);
    const peers = state().downlinks.map(([peer]) => peer);
    expect(peers.length).toBe(256);
    expect(peers).not.toContain(1000);
    expect(peers.slice(-2)).toEqual([5, 9]);
  });

  it("drops a sender's oldest stream if it opens too many", () => {
    const { host, receive } = relay({ streams: 2 });
    const [first, second, third] = [1, 2, 3].map((id) => streamOf(id));
    for (const stream of [first, second, third]) receive(stream.slice(0, 2));
    expect(host.notes).toEqual(["incomplete"]);
    receive(second.slice(2));
    receive(third.slice(2));
    expect(host.count("forwarded")).toBe(2);
    receive(first);
    expect(host.count("forwarded")).toBe(2);
  });

  it("buffers no more per sender than the maximum size of its streams", () => {
    const { host, receive, state } = relay({ streams: 2 });
    for (const id of [1, 2]) receive(streamOf(id, { tokens: 40 }).slice(0, -1));
    const [[_peer, downlink]] = state().downlinks;
    const held = downlink.link.flatMap(([, { wires }]) => wires);
    const bytes = held.reduce((sum, { length }) => sum + length, 0);
    // A frame of 640 bytes has 43 of overhead and 2 per element; HEAD and TAIL add two frames.
    const frames = Math.ceil((SETTINGS.dimensions * SETTINGS.tokens) / ((640 - 43) >> 1)) + 2;
    expect(bytes).toBeLessThanOrEqual(2 * frames * 640);
    expect(bytes).toBeGreaterThan(2 * (frames - 2) * 640);
    // Streams of the regular length are still forwarded.
    receive(streamOf(3));
    receive(streamOf(4));
    expect(host.count("forwarded")).toBe(2);
  });
});

it("the protocol rejects states that exceed the receiver's buffer", () => {
  const context = { encoder: undefined, epochMs: 0, audience: "sink" } as const;
  expect(() => latentStream.build({ ...SETTINGS, tokens: 4096, dimensions: 4096 }, context)).toThrow(
    /a receiver holds/,
  );
  expect(() => latentStream.build({ ...SETTINGS, tokens: 512, dimensions: 4096, streams: 2 }, context)).not.toThrow();
});

describe("an acknowledgement", () => {
  it("is accepted only from the next hop", () => {
    const pair = new Pair(protocolOf());
    pair.sample();
    pair.run();
    const ack = pair.transmitted.find(({ to, frame }) => to === SENSOR && isData(frame))!.frame;
    const other = new Pair(protocolOf());
    other.loses = (frame) => isData(frame);
    other.sample();
    other.run(8);
    const openStreams = () =>
      (other.nodes[SENSOR].snapshot() as unknown as LatentNodeState).uplink.outgoing.streams.length;
    const stranger = 7;
    other.nodes[SENSOR].onFrame(ack, stranger);
    expect(openStreams()).toBe(1);
    expect(other.hosts[SENSOR].count("malformed")).toBe(1);
    other.nodes[SENSOR].onFrame(ack, GATEWAY);
    expect(openStreams()).toBe(0);
    expect(other.hosts[SENSOR].count("malformed")).toBe(1);
  });

  it("from an earlier session does not close a stream of the current one", () => {
    const pair = new Pair(protocolOf({ streams: 1 }));
    pair.sample();
    pair.run();
    const ack = pair.transmitted.find(({ to, frame }) => to === SENSOR && isData(frame))!;
    pair.restart(GATEWAY, FROM_SCRATCH);
    // A frame of the next stream needs a retransmission, which accepting the old acknowledgement would prevent.
    pair.loses = (frame) => isData(frame) && readHeader(frame).frameSeq === 2n;
    pair.sample();
    while (pair.hosts[SENSOR].count("agreed") < 2) pair.run(1);
    pair.inject(SENSOR, ack.frame);
    pair.loses = () => false;
    pair.run();
    expect(pair.hosts[GATEWAY].deliveries.length).toBe(2);
  });

  it("that cannot be encrypted because the nonce table is full fails only its stream", () => {
    const pair = new Pair(protocolOf({ seal: true }));
    pair.sample();
    pair.run();
    const fullNonceTable = Array.from({ length: 4096 }, (_, id) => [`${id + 5000}:3`, `${3n << 62n}`] as const);
    pair.restart(GATEWAY, FROM_SNAPSHOT, (state) => withDownlink(state, { sealer: fullNonceTable }));
    let data = 0;
    // The HEAD of the next state is lost, so that a NACK is due when the timer fires.
    pair.loses = (frame) => isData(frame) && data++ === 0;
    pair.sample();
    expect(() => pair.run()).not.toThrow();
    expect(pair.hosts[GATEWAY].count("malformed")).toBeGreaterThan(0);
    expect(pair.hosts[SENSOR].count("incomplete")).toBe(1);
  });
});

describe("a session", () => {
  it("is renewed at its stream limit without losing a state", () => {
    const pair = new Pair(protocolOf({ dimensions: 8, tokens: 1, seal: true, retransmit: false }));
    // An encrypted session carries at most 1000 streams.
    for (let n = 0; n < 1003; n++) {
      pair.sample();
      pair.run();
    }
    expect(pair.hosts[SENSOR].count("agreed")).toBe(2);
    expect(pair.hosts[GATEWAY].deliveries.length).toBe(1003);
  });

  it("causes no duplicate delivery when it is lost", () => {
    const pair = new Pair(protocolOf());
    // All acknowledgements are lost; then the gateway loses its sessions, but not its duplicate filter.
    const isFeedback = (frame: Uint8Array) => readHeader(frame).frameSeq >> 62n === 3n;
    pair.loses = isFeedback;
    pair.sample();
    while (pair.hosts[GATEWAY].deliveries.length === 0) pair.run(1);
    pair.restart(GATEWAY, FROM_SNAPSHOT, (state) => {
      return withDownlink(state, { responder: { offered: null, agreed: null, suspended: null } });
    });
    pair.loses = () => false;
    pair.run();
    expect(pair.hosts[SENSOR].count("agreed")).toBe(2);
    expect(pair.hosts[GATEWAY].deliveries.length).toBe(1);
    expect(pair.hosts[GATEWAY].count("duplicate")).toBeGreaterThan(0);
  });

  it("continues after a restore from a snapshot, including its nonces", async () => {
    await fc.assert(
      fc.property(fc.nat(60), fc.constantFrom(GATEWAY, SENSOR), (eventsBeforeRestart, restarted) => {
        const protocol = protocolOf({ seal: true });
        const pair = new Pair(protocol);
        for (let n = 0; n < 3; n++) pair.sample();
        pair.run(eventsBeforeRestart);
        const state = structuredClone(pair.nodes[restarted].snapshot());
        expect(protocol.restore(pair.hosts[restarted], state).snapshot()).toEqual(state);
        pair.restart(restarted, FROM_SNAPSHOT);
        pair.run();
        expect(pair.hosts.map((host) => host.count("malformed"))).toEqual([0, 0]);
        expect(pair.hosts[GATEWAY].deliveries.length).toBe(3);
      }),
      { numRuns: 20 },
    );
  });
});
