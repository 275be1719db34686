/**
 * Alignment with unknown senders, resource limits, and nodes that lose their state. `Exchange` is a line of gateway, relay and sensor;
 * `settle(forUs)` runs it without loss. Anchors are the reference vectors that a sensor sends in chunks; probes check for drift later.
 */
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
import { decodeFrame } from "../../../../../sim/protocol/resonance/vframe/decode.ts";
import { TYPE } from "../../../../../sim/protocol/resonance/vframe/frame-format.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/vframe/json-slice.ts";
import { deliveredValues, Exchange, GATEWAY, RELAY, SENSOR } from "./exchange.ts";

const HOUR_US = 3_600_000_000;
const SESSIONS_MAX = 4096;

const up = (name: string, frame: Uint8Array) => encodeEnvelope({ isToGateway: true, hops: 5, name, frame });
const namesOf = (exchange: Exchange) => exchange.stateOf(GATEWAY).gateway!.sessions.map(([name]) => name);
const receive = (exchange: Exchange, frame: Uint8Array) => exchange.nodes[GATEWAY].onFrame(frame, RELAY);

describe("a gateway", () => {
  it("opens no session for a malformed frame or an overlong name", () => {
    const exchange = new Exchange();
    exchange.settle(60_000_000);
    const before = namesOf(exchange);
    receive(exchange, up("stranger", Uint8Array.of(1, 2, 3)));
    // A name may have 1,024 bytes.
    receive(exchange, up("s".repeat(1025), exchange.hosts[SENSOR].sent[0].frame));
    expect(namesOf(exchange)).toEqual(before);
    expect(exchange.gateway.count("malformed")).toBe(2);
    expect(decodeEnvelope(up("s".repeat(1024), new Uint8Array()))?.name.length).toBe(1024);
  });

  it("limits its sessions, and evicts unaligned ones first", () => {
    const exchange = new Exchange();
    exchange.settle(60_000_000);
    const ping = decodeEnvelope(exchange.hosts[SENSOR].sent[0].frame)!.frame;
    for (let n = 0; n < SESSIONS_MAX + 10; n++) receive(exchange, up(`stranger-${n}`, ping));
    const names = namesOf(exchange);
    expect(names.length).toBe(SESSIONS_MAX);
    expect(names).toEqual(expect.arrayContaining(["relay", "sensor", `stranger-${SESSIONS_MAX + 9}`]));
    expect(names).not.toContain("stranger-0");
    exchange.sample(20);
    exchange.settle(30_000_000);
    expect(deliveredValues(exchange)).toEqual([20]);
    // A sensor that starts a new session now can still align.
    exchange.restart(SENSOR, true, (state) => ({ ...(state as GatewayAlignedState), sensor: null }));
    exchange.settle(60_000_000);
    expect(exchange.isAligned).toBe(true);
  });

  it("queues at most 1,024 events for its processor", () => {
    const exchange = new Exchange();
    exchange.settle(60_000_000);
    exchange.sample(20);
    const event = exchange.inFlight.find(({ frame }) => !isEnvelope(frame))!.frame;
    for (let n = 0; n < 1030; n++) receive(exchange, event);
    expect(exchange.stateOf(GATEWAY).pending.length).toBe(1024);
    expect(exchange.gateway.count("overflow")).toBe(6);
    exchange.settle(30_000_000);
    expect(exchange.stateOf(GATEWAY).pending.length).toBe(0);
    expect(deliveredValues(exchange)).toEqual([20]);
  });

  it("times out one sensor's anchors so that others can align", () => {
    const exchange = new Exchange({ frame: 96 });
    const isRelayAnchors = (frame: Uint8Array) => {
      const envelope = decodeEnvelope(frame);
      return envelope?.name === "relay" && decodeFrame(envelope.frame).type === TYPE.think;
    };
    for (let tens = 0; tens < 90; tens++) {
      while (exchange.inFlight.length > 0) {
        if (isRelayAnchors(exchange.inFlight[0].frame)) exchange.lose(0);
        else exchange.deliver(0);
        exchange.completePending();
      }
      exchange.advance(10_000_000);
    }
    const aligned = (node: number) => exchange.hosts[node].count("aligned");
    expect([aligned(RELAY), aligned(SENSOR)]).toEqual([0, 1]);
  });

  it("rejects anchors from a space other than the negotiated one", () => {
    const exchange = new Exchange({ frame: 96 });
    const active = () => exchange.stateOf(GATEWAY).gateway?.active;
    for (let n = 0; n < 1000 && active()?.name !== "sensor"; n++) {
      exchange.deliver(0);
      exchange.completePending();
    }
    const held = () => exchange.session!.collecting!.anchors.held.reduce((sum, one) => sum + one, 0);
    const before = held();
    const space = exchange.session!.responder.agreed!.peer.spaceHash32;
    // The last of the 20 chunks, first with a wrong space hash and then with the right one.
    const chunk = { kind: "set", number: 19 } as const;
    receive(exchange, up("sensor", anchorFrame(chunk, new Float64Array(16), (space ^ 1) >>> 0)));
    expect([held(), exchange.gateway.count("not-aligned")]).toEqual([before, 1]);
    receive(exchange, up("sensor", anchorFrame(chunk, new Float64Array(16), space)));
    expect(held()).toBe(before + 1);
  });

  it("continues with the next sensor if the session being solved is lost", () => {
    const exchange = new Exchange();
    while (!exchange.stateOf(GATEWAY).gateway?.active?.isSolving) {
      exchange.deliver(0);
      if (!exchange.stateOf(GATEWAY).gateway?.active?.isSolving) exchange.completePending();
    }
    const { name } = exchange.stateOf(GATEWAY).gateway!.active!;
    exchange.restart(GATEWAY, false, (state) => {
      const { gateway, ...rest } = state as GatewayAlignedState;
      const sessions = gateway!.sessions.filter(([one]) => one !== name);
      return { ...rest, gateway: { ...gateway!, sessions } } as PlainData;
    });
    exchange.settle();
    expect(exchange.isAligned).toBe(true);
    expect(namesOf(exchange).sort()).toEqual(["relay", "sensor"]);
  });
});

describe("a sensor that has lost its probe counter", () => {
  it("still has its drift detected by the next probe", () => {
    const exchange = new Exchange({ probe: HOUR_US, replaced: HOUR_US * 6.5 });
    exchange.settle(HOUR_US * 5.2, 60_000_000);
    expect(exchange.session!.probing!.probe).toBeGreaterThan(3);
    exchange.restart(SENSOR, true, (state) => ({ ...(state as GatewayAlignedState), sensor: null }));
    exchange.settle(HOUR_US, 60_000_000);
    expect(exchange.isAligned).toBe(true);
    exchange.settle(HOUR_US * 1.5, 60_000_000);
    // At the start, after the restart, and after the encoder was replaced at 6.5 h.
    expect(exchange.hosts[SENSOR].count("aligned")).toBe(3);
    exchange.sample(70);
    exchange.settle(60_000_000);
    expect(deliveredValues(exchange).at(-1)).toBe(70);
  });
});

describe("a sensor whose queue drops a chunk", () => {
  it("waits one second before the next chunk, and still aligns", () => {
    const exchange = new Exchange({ frame: 96 });
    const sensor = exchange.hosts[SENSOR];
    const encoded = () => sensor.worked.length;
    for (let n = 0; n < 1000 && encoded() === 0; n++) {
      exchange.deliver(0);
      if (encoded() === 0) exchange.completePending();
    }
    // 11 is the token both of encoding a chunk and of sending it.
    exchange.nodes[SENSOR].onWorkDone(11);
    exchange.nodes[SENSOR].onSendOutcome(11, "dropped");
    expect(encoded()).toBe(1);
    exchange.advance(999_999);
    expect(encoded()).toBe(1);
    exchange.advance(1);
    expect(encoded()).toBe(2);
    exchange.settle(120_000_000);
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
