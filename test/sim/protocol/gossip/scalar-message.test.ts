/** The raw UDP message of the scalar baselines. `perSample` is an optional trend, and `earlier` holds the other readings of a batch. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  decodeScalar,
  encodeScalar,
  ScalarMessageError,
  scalarCodec,
} from "../../../../sim/protocol/gossip/scalar-message.ts";
import { damagedOrGarbage } from "../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

const message = fc.record({
  nodeId: fc.string({ unit: "binary", minLength: 1, maxLength: 60 }),
  timestampMs: fc.nat(2 ** 48 - 1),
  ttl: fc.nat(255),
  value: fc.float({ noNaN: true, noDefaultInfinity: true }),
  earlier: fc
    .uniqueArray(fc.integer({ min: 1, max: 2 ** 32 - 1 }), { maxLength: 4 })
    .map((ages) => ages.sort((a, b) => b - a).map((agoMs) => ({ agoMs, value: agoMs % 7 }))),
  perSample: fc.oneof(
    fc.constant(0),
    fc.float({ noNaN: true, noDefaultInfinity: true }).filter((one) => one !== 0),
  ),
});

test("encodes to hand-computed bytes", () => {
  const bytes = encodeScalar({ nodeId: "n1", timestampMs: 1_767_225_600_000, ttl: 2, value: -2.5 });
  // Name length 2, "n1", timestamp 0x019b76daa800, TTL 2, float32 0xc0200000.
  expect(Buffer.from(bytes).toString("hex")).toBe("026e31019b76daa80002c0200000");
});

test("round-trips in 12 bytes plus the name, 4 for a trend, and 8 per earlier reading", async () => {
  await assertProperty(
    ["a trend", "a batch"],
    fc.property(message, (content) => {
      reach("a trend", content.perSample !== 0);
      reach("a batch", content.earlier.length > 0);
      const bytes = encodeScalar(content);
      expect(bytes.length).toBe(
        (content.perSample === 0 ? 12 : 16) +
          8 * content.earlier.length +
          new TextEncoder().encode(content.nodeId).length,
      );
      expect(decodeScalar(bytes)).toEqual({ ...content, identity: `${content.timestampMs}/${content.nodeId}` });
    }),
  );
});

test("a forwarded copy has a decremented TTL and is cached", async () => {
  await assertProperty(
    ["a batch"],
    fc.property(
      message.filter(({ ttl }) => ttl > 0),
      (content) => {
        reach("a batch", content.earlier.length > 0);
        const received = scalarCodec.decode(encodeScalar(content))!;
        const copy = scalarCodec.forwardedCopy(received);
        expect(scalarCodec.forwardedCopy(received)).toBe(copy);
        expect(scalarCodec.decode(copy)).toEqual({ ...received, ttl: received.ttl - 1 });
        expect(decodeScalar(copy.slice())).toEqual(scalarCodec.decode(copy));
      },
    ),
  );
  const last = scalarCodec.decode(encodeScalar({ nodeId: "n", timestampMs: 0, ttl: 0, value: 0 }))!;
  expect(() => scalarCodec.forwardedCopy(last)).toThrow(RangeError);
});

test("arbitrary and damaged bytes decode to a canonical message or throw a ScalarMessageError", async () => {
  await assertProperty(
    ["the bytes decode", "the bytes are refused"],
    fc.property(
      damagedOrGarbage(
        message.map((content) => encodeScalar(content)),
        20,
      ),
      (bytes) => {
        const code = errorCodeOf(() => expect(encodeScalar(decodeScalar(bytes))).toEqual(bytes));
        reach(code !== undefined ? "the bytes are refused" : "the bytes decode");
        expect([undefined, "wrong-length", "bad-name", "out-of-range"]).toContain(code);
        expect(scalarCodec.decode(bytes) === undefined).toBe(code !== undefined);
      },
    ),
    { numRuns: 500 },
  );
});

test("rejects invalid names and out-of-range fields", () => {
  const good = { nodeId: "n", timestampMs: 0, ttl: 0, value: 0 };
  expect(errorCodeOf(() => encodeScalar({ ...good, nodeId: "" }))).toBe("bad-name");
  // 256 bytes of UTF-8, one more than the length byte can state.
  expect(errorCodeOf(() => encodeScalar({ ...good, nodeId: "ä".repeat(128) }))).toBe("bad-name");
  expect(errorCodeOf(() => encodeScalar({ ...good, nodeId: "\ud800" }))).toBe("bad-name");
  expect(errorCodeOf(() => encodeScalar({ ...good, timestampMs: 2 ** 48 }))).toBe("out-of-range");
  expect(errorCodeOf(() => encodeScalar({ ...good, ttl: 256 }))).toBe("out-of-range");
  expect(errorCodeOf(() => encodeScalar({ ...good, value: Number.NaN }))).toBe("out-of-range");
  expect(errorCodeOf(() => encodeScalar({ ...good, value: 1e39 }))).toBe("out-of-range");
});

/** The code of the ScalarMessageError that `run` throws; other errors propagate. */
function errorCodeOf(run: () => unknown): string | undefined {
  try {
    run();
  } catch (error) {
    if (error instanceof ScalarMessageError) return error.fault;
    throw error;
  }
  return undefined;
}
