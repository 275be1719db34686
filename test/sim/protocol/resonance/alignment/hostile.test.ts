// Alignment with unknown senders, resource limits, and nodes that lose their state. A sensor sends its anchors (reference vectors) in
// chunks, so that the gateway can align their vector spaces; probes check for drift later. `Exchange` is a line of gateway, relay and
// sensor; `settle(forUs, stepUs)` runs it without loss. By hand, `deliver(0)` delivers the oldest frame in flight, and `completePending()`
// finishes CPU work and transmissions. `session` is the gateway's record of the sensor, and `count` reads a counter.
import { describe, expect, it } from "vitest";
import type { PlainData } from "../../../../../sim/host.ts";
import type { GatewayAlignedState } from "../../../../../sim/protocol/resonance/alignment/gateway-aligned-node.ts";
import {
  alignedDocument,
  anchorFrame,
  controlFrame,
  requestDocument,
} from "../../../../../sim/protocol/resonance/alignment/session-frames.ts";
import {
  decodeEnvelope,
  encodeEnvelope,
  isEnvelope,
} from "../../../../../sim/protocol/resonance/alignment/session-routes.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { TYPE } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";
import { deliveredValues, Exchange, GATEWAY, RELAY, SENSOR } from "./exchange.ts";

const SECOND_US = 1_000_000;
/** `restart` restores a node from its snapshot, which a test may edit. After a crash, its timers and pending work are lost. */
const [AFTER_CRASH, KEEPING_TIMERS] = [true, false];

const HOUR_US = 3_600 * SECOND_US;
const SESSIONS_MAX = 4096;

const envelopeFrom = (name: string, frame: Uint8Array) => encodeEnvelope({ isToGateway: true, hops: 5, name, frame });
const sessionNames = (exchange: Exchange) => exchange.stateOf(GATEWAY).gateway!.sessions.map(([name]) => name);
const receiveAtGateway = (exchange: Exchange, frame: Uint8Array) => exchange.nodes[GATEWAY].onFrame(frame, RELAY);

describe("a gateway", () => {
  it("opens no session for a malformed frame or an overlong name", () => {
    const exchange = new Exchange();
    exchange.settle(60 * SECOND_US);
    const before = sessionNames(exchange);
    receiveAtGateway(exchange, envelopeFrom("stranger", Uint8Array.of(1, 2, 3)));
    // A name may have 1,024 bytes.
    receiveAtGateway(exchange, envelopeFrom("s".repeat(1025), exchange.hosts[SENSOR].sent[0].frame));
    expect(sessionNames(exchange)).toEqual(before);
    expect(exchange.gateway.count("malformed")).toBe(2);
    expect(decodeEnvelope(envelopeFrom("s".repeat(1024), new Uint8Array()))?.name.length).toBe(1024);
  });

  it("limits its sessions, and evicts unaligned ones first", () => {
    const exchange = new Exchange();
    exchange.settle(60 * SECOND_US);
    const ping = decodeEnvelope(exchange.hosts[SENSOR].sent[0].frame)!.frame;
    for (let n = 0; n < SESSIONS_MAX + 10; n++) receiveAtGateway(exchange, envelopeFrom(`stranger-${n}`, ping));
    const names = sessionNames(exchange);
    expect(names.length).toBe(SESSIONS_MAX);
    expect(names).toEqual(expect.arrayContaining(["relay", "sensor", `stranger-${SESSIONS_MAX + 9}`]));
    expect(names).not.toContain("stranger-0");
    exchange.sample(20);
    exchange.settle(30 * SECOND_US);
    expect(deliveredValues(exchange)).toEqual([20]);
    // A sensor that starts a new session now can still align.
    exchange.restart(SENSOR, AFTER_CRASH, (state) => ({ ...(state as GatewayAlignedState), sensor: null }));
    exchange.settle(60 * SECOND_US);
    expect(exchange.isAligned).toBe(true);
  });

  it("queues at most 1,024 events for its processor", () => {
    const exchange = new Exchange();
    exchange.settle(60 * SECOND_US);
    exchange.sample(20);
    const event = exchange.inFlight.find(({ frame }) => !isEnvelope(frame))!.frame;
    for (let n = 0; n < 1030; n++) receiveAtGateway(exchange, event);
    expect(exchange.stateOf(GATEWAY).pending.length).toBe(1024);
    expect(exchange.gateway.count("overflow")).toBe(6);
    exchange.settle(30 * SECOND_US);
    expect(exchange.stateOf(GATEWAY).pending.length).toBe(0);
    expect(deliveredValues(exchange)).toEqual([20]);
  });

  it("times out one sensor's anchors so that others can align", () => {
    const exchange = new Exchange({ frame: 96 });
    const isRelayAnchors = (frame: Uint8Array) => {
      const envelope = decodeEnvelope(frame);
      return envelope?.name === "relay" && decodeFrame(envelope.frame).type === TYPE.think;
    };
    for (let step = 0; step < 90; step++) {
      while (exchange.inFlight.length > 0) {
        if (isRelayAnchors(exchange.inFlight[0].frame)) exchange.lose(0);
        else exchange.deliver(0);
        exchange.completePending();
      }
      exchange.advance(10 * SECOND_US);
    }
    const aligned = (node: number) => exchange.hosts[node].count("aligned");
    expect(aligned(RELAY)).toBe(0);
    expect(aligned(SENSOR)).toBe(1);
  });

  it("rejects anchors from a space other than the negotiated one", () => {
    const exchange = new Exchange({ frame: 96 });
    const active = () => exchange.stateOf(GATEWAY).gateway?.active;
    for (let n = 0; n < 1000 && active()?.name !== "sensor"; n++) {
      exchange.deliver(0);
      exchange.completePending();
    }
    const chunksHeld = () => exchange.session!.collecting!.anchors.held.reduce((sum, one) => sum + one, 0);
    const before = chunksHeld();
    const space = exchange.session!.responder.agreed!.peer.spaceHash32;
    // The last of the 20 chunks, first with a wrong space hash and then with the right one.
    const chunk = { kind: "set", number: 19 } as const;
    receiveAtGateway(exchange, envelopeFrom("sensor", anchorFrame(chunk, new Float64Array(16), (space ^ 1) >>> 0)));
    expect(chunksHeld()).toBe(before);
    expect(exchange.gateway.count("not-aligned")).toBe(1);
    receiveAtGateway(exchange, envelopeFrom("sensor", anchorFrame(chunk, new Float64Array(16), space)));
    expect(chunksHeld()).toBe(before + 1);
  });

  it("continues with the next sensor if the session being solved is lost", () => {
    const exchange = new Exchange();
    while (!exchange.stateOf(GATEWAY).gateway?.active?.isSolving) {
      exchange.deliver(0);
      if (!exchange.stateOf(GATEWAY).gateway?.active?.isSolving) exchange.completePending();
    }
    const { name } = exchange.stateOf(GATEWAY).gateway!.active!;
    exchange.restart(GATEWAY, KEEPING_TIMERS, (state) => {
      const { gateway, ...rest } = state as GatewayAlignedState;
      const sessions = gateway!.sessions.filter(([one]) => one !== name);
      return { ...rest, gateway: { ...gateway!, sessions } } as PlainData;
    });
    exchange.settle();
    expect(exchange.isAligned).toBe(true);
    expect(sessionNames(exchange).sort()).toEqual(["relay", "sensor"]);
  });
});

describe("a sensor that has lost its probe counter", () => {
  it("still has its drift detected by the next probe", () => {
    const exchange = new Exchange({ probe: HOUR_US, replaced: HOUR_US * 6.5 });
    exchange.settle(HOUR_US * 5.2, 60 * SECOND_US);
    expect(exchange.session!.probing!.probe).toBeGreaterThan(3);
    exchange.restart(SENSOR, AFTER_CRASH, (state) => ({ ...(state as GatewayAlignedState), sensor: null }));
    exchange.settle(HOUR_US, 60 * SECOND_US);
    expect(exchange.isAligned).toBe(true);
    exchange.settle(HOUR_US * 1.5, 60 * SECOND_US);
    // At the start, after the restart, and after the encoder was replaced at 6.5 h.
    expect(exchange.hosts[SENSOR].count("aligned")).toBe(3);
    exchange.sample(70);
    exchange.settle(60 * SECOND_US);
    expect(deliveredValues(exchange).at(-1)).toBe(70);
  });
});

describe("a sensor whose queue drops a chunk", () => {
  it("waits one second before the next chunk, and still aligns", () => {
    const exchange = new Exchange({ frame: 96 });
    const sensor = exchange.hosts[SENSOR];
    const chunksEncoded = () => sensor.worked.length;
    for (let n = 0; n < 1000 && chunksEncoded() === 0; n++) {
      exchange.deliver(0);
      if (chunksEncoded() === 0) exchange.completePending();
    }
    // One token stands for both encoding a chunk and sending it.
    const chunkToken = 11;
    exchange.nodes[SENSOR].onWorkDone(chunkToken);
    exchange.nodes[SENSOR].onSendOutcome(chunkToken, "dropped");
    expect(chunksEncoded()).toBe(1);
    exchange.advance(999_999);
    expect(chunksEncoded()).toBe(1);
    exchange.advance(1);
    expect(chunksEncoded()).toBe(2);
    exchange.settle(120 * SECOND_US);
    expect(exchange.isAligned).toBe(true);
  });
});

describe("a sensor", () => {
  it("ignores control messages for another session", () => {
    const exchange = new Exchange({ frame: 96 });
    while (exchange.stateOf(SENSOR).sensor!.session === null) {
      exchange.deliver(0);
      exchange.completePending();
    }
    const { session } = exchange.stateOf(SENSOR).sensor!;
    const plan = { count: 20, chunkComponents: 16, missing: [[0, 1]] } as const;
    const receiveControl = (document: JsonObject) => {
      const frame = controlFrame(document, 0);
      const bytes = encodeEnvelope({ isToGateway: false, hops: 5, name: "sensor", frame });
      exchange.nodes[SENSOR].onFrame(bytes, RELAY);
      return exchange.stateOf(SENSOR).sensor!;
    };
    const other = "0".repeat(24);
    const before = exchange.stateOf(SENSOR).sensor!.queue;
    expect(receiveControl(requestDocument({ ...plan, session: other })).queue).toEqual(before);
    expect(receiveControl(alignedDocument({ session: other, residual: 0 })).isAligned).toBe(false);
    expect(receiveControl(requestDocument({ ...plan, session: session! })).queue).not.toEqual(before);
    expect(receiveControl(alignedDocument({ session: session!, residual: 0 })).isAligned).toBe(true);
  });
});
