/**
 * A gateway decodes a sensor's vectors (states) only after aligning their spaces from anchors: reference vectors that both encode.
 * Probes repeat that check later. `Exchange` is a line of gateway, relay and sensor; `settle(forUs, stepUs)` runs it without loss.
 */
import { describe, expect, it } from "vitest";
import type { GatewayAlignedState } from "../../../../../sim/protocol/resonance/alignment/gateway-aligned-node.ts";
import { isEnvelope } from "../../../../../sim/protocol/resonance/alignment/session-routes.ts";
import { decodeEvent, encodeEvent } from "../../../../../sim/protocol/resonance/semantic-event.ts";
import { deliveredValues, Exchange, expectedAnchorBytes, GATEWAY, RELAY, SENSOR } from "./exchange.ts";

describe("a gateway", () => {
  it("delivers nothing before the sensor is aligned, and its latest state afterwards", () => {
    const exchange = new Exchange();
    exchange.sample(20);
    while (!exchange.isAligned) {
      expect(deliveredValues(exchange)).toEqual([]);
      if (exchange.inFlight.length > 0) exchange.deliver(0);
      exchange.completePending();
      exchange.advance(1000);
    }
    expect(exchange.gateway.count("not-aligned")).toBeGreaterThan(0);
    exchange.settle(30_000_000);
    expect(deliveredValues(exchange)).toEqual([20]);
  });

  it("rejects a state whose space is missing or not the negotiated one", () => {
    const exchange = new Exchange();
    exchange.settle(60_000_000);
    exchange.sample(20);
    const event = decodeEvent(exchange.inFlight.find(({ frame }) => !isEnvelope(frame))!.frame);
    exchange.settle(30_000_000);
    const before = { delivered: deliveredValues(exchange).length, refused: exchange.gateway.count("not-aligned") };
    for (const meta of [[["space", "0"]], [], [["other", event.meta[0][1]]]] as const) {
      exchange.nodes[GATEWAY].onFrame(encodeEvent({ ...event, timestampMs: event.timestampMs + 1, meta }), RELAY);
      exchange.settle(30_000_000);
    }
    expect(deliveredValues(exchange).length).toBe(before.delivered);
    expect(exchange.gateway.count("not-aligned")).toBe(before.refused + 3);
    // Control: the same vector is delivered with the correct space.
    exchange.nodes[GATEWAY].onFrame(encodeEvent({ ...event, timestampMs: event.timestampMs + 1 }), RELAY);
    exchange.settle(30_000_000);
    expect(deliveredValues(exchange).length).toBe(before.delivered + 1);
  });

  it.each([
    ["is marked complete but has gaps", withHoles],
    ["has its anchors in another order", inPairsSwapped],
  ])("does not align with an anchor set that %s", (_, corrupt) => {
    const exchange = new Exchange();
    while (exchange.stateOf(GATEWAY).gateway?.active == null) {
      exchange.deliver(0);
      exchange.completePending();
    }
    // Restore the gateway as if it had all 40 chunks of the corrupt set and were solving. `false`: it keeps its timers.
    exchange.restart(GATEWAY, false, (state) => {
      const { gateway, ...rest } = state as GatewayAlignedState;
      const active = { ...gateway!.active!, isSolving: true };
      const sessions = gateway!.sessions.map(([name, one]) => {
        const anchors = { bytes: corrupt(expectedAnchorBytes()), held: new Uint8Array(40).fill(1) };
        return [name, { ...one, collecting: { session: active.session, anchors } }] as const;
      });
      return { ...rest, gateway: { ...gateway!, active, sessions } };
    });
    // 13 is the token of the solver's work.
    exchange.nodes[GATEWAY].onWorkDone(13);
    expect(exchange.gateway.count("drifted")).toBe(1);
    expect(exchange.session?.aligned).toBeNull();
    // The exchange then restarts.
    exchange.settle();
    expect(exchange.isAligned).toBe(true);
  });
});

/** Every third anchor (32 bytes each) reads 0: too few are left. */
function withHoles(f16Bytes: Uint8Array): Uint8Array {
  return f16Bytes.map((byte, i) => (i % 96 < 32 ? 0 : byte));
}

/** The right number of anchors, swapped in pairs. */
function inPairsSwapped(f16Bytes: Uint8Array): Uint8Array {
  return f16Bytes.map((_, i) => f16Bytes[i % 64 < 32 ? i + 32 : i - 32]);
}

describe("a gateway that has lost its state", () => {
  it("rejects states until the next probe triggers a new alignment", () => {
    const exchange = new Exchange({ probe: 600_000_000 });
    exchange.settle(60_000_000);
    exchange.sample(20);
    exchange.settle(30_000_000);
    expect(deliveredValues(exchange)).toEqual([20]);
    exchange.restart(GATEWAY, true, (state) => ({ ...(state as GatewayAlignedState), gateway: null, routes: [] }));
    exchange.sample(60);
    exchange.settle(30_000_000);
    expect(exchange.gateway.count("not-aligned")).toBe(1);
    expect(deliveredValues(exchange)).not.toContain(60);
    exchange.settle(1_200_000_000);
    expect(exchange.isAligned).toBe(true);
    expect(deliveredValues(exchange).at(-1)).toBe(60);
  });
});

describe("a sensor that has lost its state", () => {
  it("has no state delivered until its new session is aligned", () => {
    const exchange = new Exchange();
    exchange.settle(60_000_000);
    exchange.restart(SENSOR, true, (state) => ({ ...(state as GatewayAlignedState), sensor: null }));
    const before = exchange.session!.aligned!.session;
    while (exchange.hosts[SENSOR].count("aligned") < 2) {
      const session = exchange.session!;
      const agreed = session.responder.agreed?.session;
      if (agreed !== undefined && agreed !== before && session.aligned?.session !== agreed) exchange.sample(20);
      expect(deliveredValues(exchange)).toEqual([]);
      if (exchange.inFlight.length > 0) exchange.deliver(0);
      exchange.completePending();
      exchange.advance(1000);
    }
    expect(exchange.session!.aligned!.session).not.toBe(before);
    expect(exchange.gateway.count("not-aligned")).toBeGreaterThan(0);
  });
});

describe("an encoder that is replaced", () => {
  const HOUR_US = 3_600_000_000;
  // Runs until just after the encoder is replaced at 1.5 h; the next hourly probe is still to come.
  const drifting = (residual: number) => {
    const exchange = new Exchange({ replaced: HOUR_US * 1.5, residual, probe: HOUR_US });
    exchange.settle(HOUR_US * 1.4, 60_000_000);
    expect(exchange.isAligned).toBe(true);
    exchange.settle(HOUR_US * 0.2, 60_000_000);
    return exchange;
  };

  it("is detected by the next probe and realigned; states sent before then are decoded wrongly", () => {
    const exchange = drifting(0.1);
    exchange.sample(70);
    exchange.settle(60_000_000);
    expect(deliveredValues(exchange).at(-1)).not.toBe(70);
    expect(exchange.gateway.count("drifted")).toBe(0);
    exchange.settle(HOUR_US, 60_000_000);
    // One for the sensor, and one for the relay, which is also a sensor.
    expect(exchange.gateway.count("drifted")).toBe(2);
    expect(exchange.isAligned).toBe(true);
    expect(deliveredValues(exchange).at(-1)).toBe(70);
    expect(exchange.hosts[SENSOR].count("aligned")).toBe(2);
    exchange.settle(3 * HOUR_US, 60_000_000);
    expect(exchange.gateway.count("drifted")).toBe(2);
  });

  it("loses its alignment as soon as the drift is detected", () => {
    const exchange = drifting(0.1);
    while (exchange.session!.aligned !== null) {
      if (exchange.inFlight.length > 0) exchange.deliver(0);
      else exchange.advance(60_000_000);
      exchange.completePending();
      expect(exchange.hosts[SENSOR].count("aligned")).toBe(1);
    }
    expect(exchange.gateway.count("drifted")).toBeGreaterThan(0);
  });

  it("is not detected if the residual threshold is too high", () => {
    const exchange = drifting(2);
    exchange.sample(70);
    exchange.settle(3 * HOUR_US, 60_000_000);
    expect(exchange.gateway.count("drifted")).toBe(0);
    expect(deliveredValues(exchange).at(-1)).not.toBe(70);
  });
});
