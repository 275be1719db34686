/** The two protobuf event formats: sep.SemanticEvent for the mesh, and resonance.SemanticEvent (a point event) between two nodes. */
import * as fc from "fast-check";
import protobuf from "protobufjs";
import { describe, expect, test } from "vitest";
import { EventError } from "../../../../sim/protocol/framework/event-error.ts";
import { decodePointEvent, encodePointEvent } from "../../../../sim/protocol/resonance/point-event.ts";
import {
  decodeEvent,
  decodeEventOrError,
  type EventContent,
  encodeEvent,
  forwardedCopy,
} from "../../../../sim/protocol/resonance/semantic-event.ts";
import { damagedOrGarbage } from "../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

/** The published schemas, read by protobufjs's own reflection: an implementation to compare with. */
const schema = protobuf.parse(`syntax = "proto3";
  package p;
  message Sep { string node_id = 1; int64 timestamp = 2; bytes hdc_vector = 3; uint32 dimensions = 4; uint32 ttl = 5;
                string label = 6; map<string, string> meta = 7; }
  message Point { string source_id = 1; int64 created_at = 2; repeated float embedding = 3; string debug_label = 4; }
  message PointUnpacked { string source_id = 1; int64 created_at = 2; repeated float embedding = 3 [packed = false];
                          string debug_label = 4; }`).root;
const Sep = schema.lookupType("p.Sep");

const text = fc.string({ unit: "binary" });
const uint32 = fc.nat(4_294_967_295);
const event: fc.Arbitrary<Required<EventContent>> = fc.record({
  nodeId: fc.string({ unit: "binary", minLength: 1 }),
  timestampMs: fc.maxSafeInteger(),
  vector: fc.uint8Array({ maxLength: 100 }),
  dimensions: uint32,
  ttl: uint32,
  label: text,
  meta: fc.uniqueArray(fc.tuple(text, text), { selector: ([key]) => key, maxLength: 4 }),
});
const point = fc.record({
  sourceId: fc.string({ unit: "binary", minLength: 1 }),
  createdAtS: fc.maxSafeInteger(),
  embedding: fc.array(fc.float({ noNaN: true })).map((values) => Float32Array.from(values)),
  debugLabel: text,
});
const byKey = (a: readonly [string, string], b: readonly [string, string]) => (a[0] < b[0] ? -1 : 1);
const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");

describe("sep.SemanticEvent", () => {
  test("encodes to hand-computed bytes", () => {
    // 1: "n1"; 2: 1767225600000 = 0x19b76daa800 as a varint; 3: 8c 00; 4: 6; 5: 2; 6: "a"; 7: {"k": "v"}
    const bytes = encodeEvent({
      nodeId: "n1",
      timestampMs: 1_767_225_600_000,
      vector: Uint8Array.of(0x8c, 0),
      dimensions: 6,
      ttl: 2,
      label: "a",
      meta: [["k", "v"]],
    });
    expect(hex(bytes)).toBe("0a026e311080d0eab6b7331a028c00200628023201613a060a016b120176");
  });

  test("round-trips to a frozen event with its identity and its meta sorted by key", async () => {
    await assertProperty(
      ["the meta entries are out of order"],
      fc.property(event, (content) => {
        const decoded = decodeEvent(encodeEvent(content));
        reach(
          "the meta entries are out of order",
          content.meta.some(([key], i) => key !== decoded.meta[i]?.[0]),
        );
        const { identity, ...rest } = decoded;
        expect(rest).toEqual({ ...content, meta: content.meta.toSorted(byKey) });
        expect(identity).toBe(`${content.timestampMs}/${content.nodeId}`);
        expect(Object.isFrozen(decoded) && Object.isFrozen(decoded.meta)).toBe(true);
      }),
    );
  });

  test("interoperates with protobufjs's reflection", async () => {
    await assertProperty(
      ["the timestamp is negative and needs over 32 bits", "the event has meta entries"],
      fc.property(event, (content) => {
        reach("the timestamp is negative and needs over 32 bits", content.timestampMs < -(2 ** 32));
        reach("the event has meta entries", content.meta.length > 0);
        const bytes = encodeEvent(content);
        const meta = Object.fromEntries(content.meta.toSorted(byKey).filter(([key]) => key !== "__proto__"));
        const message = {
          nodeId: content.nodeId,
          timestamp: String(content.timestampMs),
          hdcVector: content.vector,
          dimensions: content.dimensions,
          ttl: content.ttl,
          label: content.label,
          meta,
        };
        const theirs = new Uint8Array(Sep.encode(Sep.fromObject(message)).finish());
        expect(decodeEvent(theirs).timestampMs).toBe(content.timestampMs);
        expect(decodeEvent(theirs).vector).toEqual(content.vector);
        const read = Sep.toObject(Sep.decode(bytes), { longs: String, defaults: true });
        expect([read.nodeId, read.timestamp, read.ttl, read.label]).toEqual([
          message.nodeId,
          message.timestamp,
          message.ttl,
          message.label,
        ]);
      }),
    );
  });

  test("the encoding does not depend on the order of meta entries", () => {
    const content = { nodeId: "n", timestampMs: 1, vector: new Uint8Array(0), dimensions: 0, ttl: 0 };
    const a = encodeEvent({
      ...content,
      meta: [
        ["b", "1"],
        ["a", "2"],
      ],
    });
    const b = encodeEvent({
      ...content,
      meta: [
        ["a", "2"],
        ["b", "1"],
      ],
    });
    expect(a).toEqual(b);
  });

  test("unknown fields are skipped, later values of a field win", () => {
    const known = encodeEvent({ nodeId: "n", timestampMs: 1, vector: new Uint8Array(0), dimensions: 0, ttl: 1 });
    // Field 15 as a varint, field 16 as a fixed 64, then ttl 7.
    const bytes = Uint8Array.from([...known, 0x78, 5, 0x81, 1, 1, 2, 3, 4, 5, 6, 7, 8, 0x28, 7]);
    expect(decodeEvent(bytes)).toMatchObject({ nodeId: "n", ttl: 7 });
  });

  test("the same bytes object is decoded once, and gives the same error again", () => {
    const bytes = encodeEvent({ nodeId: "n", timestampMs: 1, vector: new Uint8Array(3), dimensions: 0, ttl: 1 });
    const first = decodeEvent(bytes);
    expect(decodeEventOrError(Uint8Array.of(1))).toBeInstanceOf(EventError);
    expect(decodeEvent(bytes)).toBe(first);
    expect(decodeEvent(bytes.slice())).not.toBe(first);
    const broken = Uint8Array.of(0xff);
    expect(decodeEventOrError(broken)).toBe(decodeEventOrError(broken));
  });

  test("a forwarded copy has a decremented TTL, is cached, and matches its bytes", async () => {
    // A TTL of 0 is omitted, and a varint holds seven bits in a byte.
    const SHORTENING_TTLS = [1, 2 ** 7, 2 ** 14, 2 ** 21, 2 ** 28];
    const ttls = fc.oneof(fc.integer({ min: 1, max: 4_294_967_295 }), fc.constantFrom(...SHORTENING_TTLS));
    await assertProperty(
      ["the decrement shortens the encoded TTL", "fields follow the TTL"],
      fc.property(event, ttls, (fields, ttl) => {
        const content = { ...fields, ttl };
        reach("the decrement shortens the encoded TTL", SHORTENING_TTLS.includes(content.ttl));
        reach("fields follow the TTL", content.label !== "" || content.meta.length > 0);
        const bytes = encodeEvent(content);
        const before = bytes.slice();
        const received = decodeEvent(bytes);
        const copy = forwardedCopy(received);
        expect(forwardedCopy(received)).toBe(copy);
        expect(bytes).toEqual(before);
        expect(decodeEvent(copy)).toEqual({ ...received, ttl: received.ttl - 1 });
        // A copy of the bytes bypasses the decode cache.
        expect(decodeEvent(copy.slice())).toEqual(decodeEvent(copy));
      }),
    );
    const last = decodeEvent(
      encodeEvent({ nodeId: "n", timestampMs: 1, vector: new Uint8Array(0), dimensions: 0, ttl: 0 }),
    );
    expect(() => forwardedCopy(last)).toThrow(RangeError);
  });

  test("encoding rejects invalid fields", () => {
    const good = { nodeId: "n", timestampMs: 1, vector: new Uint8Array(0), dimensions: 0, ttl: 0 };
    expect(errorCodeOf(() => encodeEvent({ ...good, nodeId: "" }))).toBe("no-identity");
    expect(errorCodeOf(() => encodeEvent({ ...good, timestampMs: 2 ** 53 }))).toBe("out-of-range");
    expect(errorCodeOf(() => encodeEvent({ ...good, ttl: -1 }))).toBe("out-of-range");
    expect(errorCodeOf(() => encodeEvent({ ...good, label: "\ud800" }))).toBe("malformed");
    expect(
      errorCodeOf(() =>
        encodeEvent({
          ...good,
          meta: [
            ["k", "1"],
            ["k", "2"],
          ],
        }),
      ),
    ).toBe("malformed");
    expect(errorCodeOf(() => encodeEvent({ ...good, vector: new Uint8Array(65_536) }))).toBe("too-long");
  });

  test("a failed encoding does not affect the next one", () => {
    const good = { nodeId: "n", timestampMs: 1, vector: Uint8Array.of(1, 2), dimensions: 5, ttl: 3 };
    const bytes = encodeEvent(good);
    // Fails inside a map entry, which is a nested message.
    expect(errorCodeOf(() => encodeEvent({ ...good, meta: [["key", "\ud800"]] }))).toBe("malformed");
    expect(encodeEvent(good)).toEqual(bytes);
    expect(errorCodeOf(() => encodeEvent({ ...good, vector: new Uint8Array(65_536) }))).toBe("too-long");
    expect(encodeEvent(good)).toEqual(bytes);
  });

  test("decoding rejects an unsafe timestamp, a missing name, invalid UTF-8 and oversized input", () => {
    const far = Sep.encode(Sep.fromObject({ nodeId: "n", timestamp: "9007199254740993" })).finish();
    expect(errorCodeOf(() => decodeEvent(far))).toBe("out-of-range");
    expect(errorCodeOf(() => decodeEvent(new Uint8Array(0)))).toBe("no-identity");
    expect(errorCodeOf(() => decodeEvent(Uint8Array.of(0x0a, 1, 0xff)))).toBe("malformed");
    expect(errorCodeOf(() => decodeEvent(new Uint8Array(65_537)))).toBe("too-long");
  });

  test("arbitrary, truncated and corrupted bytes decode to an event or throw an EventError", async () => {
    // Damage to text mostly breaks its UTF-8, so half of the events have little.
    const valid = fc.oneof(
      event.map(encodeEvent),
      point.map(encodePointEvent),
      event.map((content) => encodeEvent({ ...content, nodeId: "n", label: "", meta: [] })),
      point.map((content) => encodePointEvent({ ...content, sourceId: "n", debugLabel: "" })),
    );
    await assertProperty(
      ["the bytes decode to an event", "the bytes decode to a point event", "both decoders reject the bytes"],
      fc.property(damagedOrGarbage(valid, 60), (bytes) => {
        const [asEvent, asPoint] = [decodeEvent, decodePointEvent].map((decode) => errorCodeOf(() => decode(bytes)));
        reach("the bytes decode to an event", asEvent === undefined);
        reach("the bytes decode to a point event", asPoint === undefined);
        reach("both decoders reject the bytes", asEvent !== undefined && asPoint !== undefined);
      }),
      { numRuns: 1000 },
    );
  });

  test("deeply nested groups do not overflow the stack", () => {
    // 0x7b opens a protobuf group (field 15).
    expect(errorCodeOf(() => decodeEvent(new Uint8Array(60_000).fill(0x7b)))).toBe("malformed");
  });
});

describe("resonance.SemanticEvent", () => {
  test("round-trips", async () => {
    await assertProperty(
      ["the embedding has several components"],
      fc.property(point, (content) => {
        reach("the embedding has several components", content.embedding.length > 1);
        expect(decodePointEvent(encodePointEvent(content))).toEqual(content);
      }),
    );
  });

  test.each(["p.Point", "p.PointUnpacked"])("decodes the protobufjs encoding of %s", async (name) => {
    const Point = schema.lookupType(name);
    await assertProperty(
      ["the embedding has several components"],
      fc.property(point, ({ sourceId, createdAtS, embedding, debugLabel }) => {
        reach("the embedding has several components", embedding.length > 1);
        const message = { sourceId, createdAt: String(createdAtS), embedding: [...embedding], debugLabel };
        const bytes = new Uint8Array(Point.encode(Point.fromObject(message)).finish());
        expect(decodePointEvent(bytes)).toEqual({ sourceId, createdAtS, embedding, debugLabel });
      }),
    );
  });

  test("requires a source ID", () => {
    const bad = { sourceId: "", createdAtS: 0, embedding: new Float32Array(0), debugLabel: "" };
    expect(errorCodeOf(() => encodePointEvent(bad))).toBe("no-identity");
    expect(errorCodeOf(() => decodePointEvent(new Uint8Array(0)))).toBe("no-identity");
  });
});

/** The code of the EventError that `run` throws; other errors propagate. */
function errorCodeOf(run: () => unknown): string | undefined {
  try {
    run();
  } catch (error) {
    if (error instanceof EventError) return error.fault;
    throw error;
  }
  return undefined;
}
