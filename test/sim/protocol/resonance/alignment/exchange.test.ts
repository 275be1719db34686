// A sensor sends its anchors (reference vectors) in chunks, so that the gateway can align their vector spaces. `Exchange` is a line of
// gateway, relay and sensor. `deliver(index, keeps, damagedByte)` delivers a frame in flight; with `keeps`, it arrives again later.
// `completePending()` finishes CPU work and transmissions, and `settle(forUs)` runs without loss, by default past every timeout.
// `session` is the gateway's record of the sensor. Sample values that the sensor sends are called states.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { anchorPlan, planBytes } from "../../../../../sim/protocol/resonance/alignment/anchor-chunks.ts";
import type { GatewayAlignedState } from "../../../../../sim/protocol/resonance/alignment/gateway-aligned-node.ts";
import { decodeEnvelope } from "../../../../../sim/protocol/resonance/alignment/session-routes.ts";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { TYPE } from "../../../../../sim/protocol/resonance/v-frames/frame-format.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { deliveredValues, Exchange, encoder, expectedAnchorBytes, GATEWAY, SENSOR } from "./exchange.ts";

const SECOND_US = 1_000_000;
/** `restart` restores a node from its snapshot; its second argument is whether the node crashes and loses its timers. */
const KEEPING_TIMERS = false;

type Step =
  | { readonly kind: "deliver"; readonly index: number; readonly keeps: boolean }
  | { readonly kind: "damage"; readonly index: number; readonly byte: number }
  | { readonly kind: "lose"; readonly index: number }
  | { readonly kind: "complete" }
  | { readonly kind: "proceed"; readonly frames: number }
  | { readonly kind: "wait"; readonly us: number }
  | { readonly kind: "sample"; readonly value: number }
  | { readonly kind: "restart"; readonly node: number; readonly crashes: boolean };

const index = fc.nat(5);
const value = fc.constantFrom(0, 10, 20, 30, 40, 50, 60, 70, 80);
const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 12, arbitrary: fc.record({ kind: fc.constant("deliver" as const), index, keeps: fc.boolean() }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("damage" as const), index, byte: fc.nat(400) }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant("lose" as const), index }) },
  { weight: 8, arbitrary: fc.record({ kind: fc.constant("complete" as const) }) },
  // The first chunk reaches the gateway after about 90 deliveries, which single steps do not add up to.
  { weight: 3, arbitrary: fc.record({ kind: fc.constant("proceed" as const), frames: fc.nat(50) }) },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constant("wait" as const), us: fc.integer({ min: 1, max: 20 * SECOND_US }) }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant("sample" as const), value }) },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant("restart" as const), node: fc.nat(2), crashes: fc.boolean() }),
  },
);
const steps = fc.array(step, { minLength: 20, maxLength: 150 });

/** Delivers the next frames in order and without faults. */
function proceed(exchange: Exchange, frames: number): void {
  for (let i = 0; i < frames; i++) {
    exchange.deliver(0);
    exchange.completePending();
  }
}

function act(exchange: Exchange, one: Step): void {
  const inFlight = Math.max(1, exchange.inFlight.length);
  if (one.kind === "deliver") exchange.deliver(one.index % inFlight, one.keeps);
  else if (one.kind === "damage") exchange.deliver(one.index % inFlight, false, one.byte);
  else if (one.kind === "lose") exchange.lose(one.index % inFlight);
  else if (one.kind === "complete") exchange.completePending();
  else if (one.kind === "proceed") proceed(exchange, one.frames);
  else if (one.kind === "wait") exchange.advance(one.us);
  else if (one.kind === "sample") exchange.sample(one.value);
  else exchange.restart(one.node, one.crashes);
}

/** Whether a frame carries anchors. */
function isAnchors(frame: Uint8Array): boolean {
  const envelope = decodeEnvelope(frame);
  return envelope !== undefined && decodeFrame(envelope.frame).type === TYPE.think;
}

/** Whether the gateway has received some of the anchors, and waits for the others. */
const holdsSomeAnchors = ({ session }: Exchange) => session?.collecting?.anchors.held.includes(1) === true;

describe("an anchor exchange", () => {
  const expectedBytes = expectedAnchorBytes();

  it("completes with the correct anchors despite loss, duplication, corruption, reordering and restarts", async () => {
    await assertProperty(
      [
        "the gateway aligns during the faults",
        "a node restarts amid the anchors",
        "a fault strikes a frame amid the anchors",
      ],
      fc.property(steps, value, (schedule, lastValue) => {
        const exchange = new Exchange();
        let wasAligned = false;
        for (const one of schedule) {
          if (one.kind === "restart") reach("a node restarts amid the anchors", holdsSomeAnchors(exchange));
          if (one.kind === "lose" || one.kind === "damage")
            reach(
              "a fault strikes a frame amid the anchors",
              exchange.inFlight.length > 0 && holdsSomeAnchors(exchange),
            );
          act(exchange, one);
          const aligned = exchange.session?.aligned;
          wasAligned ||= Boolean(aligned);
          if (aligned) expect(aligned.f16Bytes).toEqual(expectedBytes);
        }
        reach("the gateway aligns during the faults", wasAligned);
        exchange.settle();
        // Faults after the alignment can lose a state, which is not sent again. Another state keeps the filter from suppressing the last.
        if (wasAligned) exchange.sample((lastValue + 40) % 80);
        exchange.sample(lastValue);
        exchange.settle(30 * SECOND_US);
        expect(exchange.isAligned).toBe(true);
        expect(exchange.session!.aligned!.f16Bytes).toEqual(expectedBytes);
        // The last sample was delivered, as a new state or as a repeat of the previous one.
        const delivered = deliveredValues(exchange);
        expect(delivered[delivered.length - 1]).toBeCloseTo(encoder.decode(encoder.encode(lastValue).components), 6);
      }),
      { numRuns: 60 },
    );
  });

  it("is unaffected by restoring a node from its snapshot midway", async () => {
    const observed = ({ hosts }: Exchange) =>
      hosts.map(({ sent, deliveries, notes, timers }) => {
        const due = [...timers].sort(([a], [b]) => a - b);
        return { sent, deliveries, notes, due };
      });
    await assertProperty(
      ["the node is restored amid the anchors"],
      fc.property(steps, fc.integer({ min: 1, max: 20 }), fc.nat(2), (schedule, period, node) => {
        const [reference, restored] = [new Exchange(), new Exchange()];
        schedule.forEach((one, i) => {
          if ((i + 1) % period === 0) {
            reach("the node is restored amid the anchors", holdsSomeAnchors(restored));
            restored.restart(node, KEEPING_TIMERS);
          }
          act(reference, one);
          act(restored, one);
        });
        expect(observed(restored)).toEqual(observed(reference));
        expect([0, 1, 2].map((i) => restored.stateOf(i))).toEqual([0, 1, 2].map((i) => reference.stateOf(i)));
      }),
      { numRuns: 40 },
    );
  });

  it("differs if a snapshot omits the collected anchors", () => {
    const [reference, restored] = [new Exchange(), new Exchange()];
    for (const exchange of [reference, restored]) {
      while (!holdsSomeAnchors(exchange)) proceed(exchange, 1);
    }
    restored.restart(GATEWAY, KEEPING_TIMERS, (state) => {
      const { gateway, ...rest } = state as GatewayAlignedState;
      const sessions = gateway!.sessions.map(([name, one]) => [name, { ...one, collecting: null }] as const);
      return { ...rest, gateway: { ...gateway!, sessions } };
    });
    expect(restored.session).not.toEqual(reference.session);
  });
});

describe("without faults", () => {
  it.each([
    // 20 anchors of 16 float16 components (32 bytes). After 43 bytes of overhead, a frame holds half an anchor, one, or three.
    [64, 40],
    [96, 20],
    [160, 7],
  ])("with %i-byte frames, each of the %i chunks is sent once, and the bytes match the plan", (frame, chunks) => {
    const exchange = new Exchange({ frame });
    exchange.settle(600 * SECOND_US);
    expect(exchange.isAligned).toBe(true);
    const sent = exchange.hosts[SENSOR].sent.map((one) => decodeEnvelope(one.frame)!.frame);
    const anchors = sent.filter((bytes) => decodeFrame(bytes).type === TYPE.think);
    expect(anchors.length).toBe(chunks);
    const bytes = anchors.reduce((sum, one) => sum + one.length, 0);
    const [anchorCount, dimensions] = [20, 16];
    expect(bytes).toBe(planBytes(anchorPlan(anchorCount, dimensions, frame)));
    expect(bytes).toBe(anchorCount * dimensions * 2 + chunks * 43);
    // Ping and ready, without retransmissions.
    expect(sent.length - anchors.length).toBe(2);
  });
});

describe("retransmission", () => {
  it("is requested as soon as the last requested chunk arrives, without a timeout", () => {
    const exchange = new Exchange();
    let lost = 0;
    // The clock is never advanced, so no timeout can fire.
    for (let i = 0; i < 10_000 && !exchange.isAligned; i++) {
      const frame = exchange.inFlight[0]?.frame;
      if (frame !== undefined && isAnchors(frame) && lost < 3) {
        exchange.lose(0);
        lost++;
      } else exchange.deliver(0);
      exchange.completePending();
    }
    expect(lost).toBe(3);
    expect(exchange.isAligned).toBe(true);
  });

  it("of control frames is idempotent: the sensor repeats its state once per alignment", () => {
    const exchange = new Exchange();
    exchange.sample(20);
    for (let i = 0; i < 10_000 && !exchange.isAligned; i++) {
      const isToSensor = exchange.inFlight[0]?.to === SENSOR;
      exchange.deliver(0, isToSensor);
      if (isToSensor) exchange.deliver(0);
      exchange.completePending();
    }
    exchange.settle(60 * SECOND_US);
    expect(exchange.hosts[SENSOR].count("aligned")).toBe(1);
    expect(deliveredValues(exchange)).toEqual([20]);
  });
});
