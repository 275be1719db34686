/** Plumtree's control messages: IHAVE announces a message, GRAFT requests it, and PRUNE removes a link from the tree. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EventError } from "../../../../sim/protocol/framework/event-error.ts";
import {
  decodeControlOrError,
  encodeControl,
  type GossipControl,
  isControl,
} from "../../../../sim/protocol/gossip/plumtree.ts";
import { encodeEvent } from "../../../../sim/protocol/resonance/semantic-event.ts";
import { damaged, damagedOrGarbage } from "../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

const message = fc.record({
  nodeId: fc.string({ minLength: 1, maxLength: 20 }).filter((name) => name.isWellFormed()),
  timestampMs: fc.maxSafeInteger(),
});
const ihaveOrGraft = fc.record({ kind: fc.constantFrom("ihave" as const, "graft" as const), message });
const control: fc.Arbitrary<GossipControl> = fc.oneof(
  { weight: 3, arbitrary: ihaveOrGraft },
  fc.constant({ kind: "prune" } as const),
);

describe("a gossip control message", () => {
  it("round-trips, and has the documented byte layout", async () => {
    await assertProperty(
      ["the message is a PRUNE", "the timestamp needs more than 32 bits"],
      fc.property(control, (original) => {
        const frame = encodeControl(original);
        expect(isControl(frame)).toBe(true);
        expect(decodeControlOrError(frame)).toEqual(original);
        if (original.kind === "prune") reach("the message is a PRUNE");
        else reach("the timestamp needs more than 32 bits", Math.abs(original.message.timestampMs) >= 2 ** 32);
      }),
    );
    // A marker byte 0, then protobuf fields: 0x08 kind (1 IHAVE, 3 PRUNE), 0x12 node ID, 0x18 timestamp (300 as a varint).
    expect([...encodeControl({ kind: "prune" })]).toEqual([0, 0x08, 3]);
    const ihave = encodeControl({ kind: "ihave", message: { nodeId: "ab", timestampMs: 300 } });
    expect([...ihave]).toEqual([0, 0x08, 1, 0x12, 2, 0x61, 0x62, 0x18, 0xac, 2]);
  });

  it("is distinguishable from an event", () => {
    const event = encodeEvent({ nodeId: "a", timestampMs: 1, vector: Uint8Array.of(1), dimensions: 4, ttl: 2 });
    expect(isControl(event)).toBe(false);
    expect(isControl(new Uint8Array(0))).toBe(false);
    expect(decodeControlOrError(event)).toBeInstanceOf(EventError);
  });

  it("decodes from corrupted bytes to a control message or an EventError", async () => {
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(
        fc.oneof(damagedOrGarbage(control.map(encodeControl), 40), damaged(ihaveOrGraft.map(encodeControl))),
        (bytes) => {
          const decoded = decodeControlOrError(bytes);
          reach(decoded instanceof EventError ? "the bytes are refused" : "the bytes decode");
          if (!(decoded instanceof EventError)) expect(["ihave", "graft", "prune"]).toContain(decoded.kind);
        },
      ),
      { numRuns: 1000 },
    );
  });

  it("cannot be encoded with an invalid node ID or an unsafe integer timestamp", () => {
    const naming = (nodeId: string, timestampMs: number) => () =>
      encodeControl({ kind: "graft", message: { nodeId, timestampMs } });
    expect(naming("", 1)).toThrow(EventError);
    expect(naming("a", 2 ** 53)).toThrow(EventError);
    expect(naming("\ud800", 1)).toThrow(EventError);
    expect(naming("a", 1)).not.toThrow();
  });
});
