/** The CoAP message format (RFC 7252 §3), checked against the independent library coap-packet. */
import { generate, parse } from "coap-packet";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  CODE,
  decodeMessage,
  emptyMessage,
  encodeMessage,
  OPTION,
  readUintOption,
  uintOption,
} from "../../../../../sim/protocol/baseline/coap/message.ts";
import { damagedOrGarbage } from "../../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const bytes = (maxLength: number) => fc.uint8Array({ maxLength });
const option = fc.record({
  number: fc.oneof(fc.integer({ min: 1, max: 40 }), fc.integer({ min: 1, max: 65_535 })),
  value: fc.oneof(
    { arbitrary: bytes(14), weight: 9 },
    // From 269 bytes on, an option's length takes two extension bytes.
    { arbitrary: fc.uint8Array({ minLength: 268, maxLength: 300 }), weight: 1 },
  ),
});
const message = fc.record({
  type: fc.constantFrom("con", "non", "ack", "rst"),
  code: fc.constantFrom(CODE.get, CODE.post, CODE.created, CODE.content, CODE.notFound, CODE.serviceUnavailable),
  id: fc.integer({ min: 0, max: 65_535 }),
  token: bytes(8),
  options: fc.array(option, { maxLength: 5 }).map((all) => all.toSorted((a, b) => a.number - b.number)),
  payload: bytes(40),
});

/** The library's names of options that have one, by number. */
const NAMES = new Map(
  Array.from({ length: 3000 }, (_, number) => {
    const sent = generate({ options: [{ name: `${number}`, value: Buffer.alloc(0) }] });
    return [parse(sent).options[0].name, number];
  }),
);
const codeText = (code) => `${code >> 5}.${String(code & 31).padStart(2, "0")}`;
/** A message with plain arrays, so that a Buffer and a Uint8Array compare equal. */
const comparable = ({ type, code, id, token, options, payload }) => ({
  type,
  code: codeText(code),
  id,
  token: [...token],
  options: options.map(({ number, value }) => [number, ...value]),
  payload: [...payload],
});
const typeOf = ({ confirmable, ack, reset }) => (confirmable ? "con" : ack ? "ack" : reset ? "rst" : "non");

describe("a CoAP message", () => {
  it("is decoded correctly by coap-packet", async () => {
    await fc.assert(
      fc.property(message, (original) => {
        const { messageId, token, payload, code, options, ...flags } = parse(Buffer.from(encodeMessage(original)));
        const read = options.map(({ name, value }) => ({ number: NAMES.get(name) ?? Number(name), value }));
        expect({
          ...comparable({ ...original, token, payload, options: read }),
          code,
          type: typeOf(flags),
          id: messageId,
        }).toEqual(comparable(original));
      }),
    );
  });

  it("is encoded to the same bytes by coap-packet, and round-trips", async () => {
    await fc.assert(
      fc.property(message, (original) => {
        const written = generate(
          {
            confirmable: original.type === "con",
            ack: original.type === "ack",
            reset: original.type === "rst",
            code: codeText(original.code),
            messageId: original.id,
            token: Buffer.from(original.token),
            options: original.options.map(({ number, value }) => ({ name: `${number}`, value: Buffer.from(value) })),
            payload: Buffer.from(original.payload),
          },
          10_000,
        );
        expect(Buffer.from(encodeMessage(original)).equals(written)).toBe(true);
        expect(comparable(decodeMessage(written))).toEqual(comparable(original));
      }),
    );
  });

  it("has four bytes if it is Empty", () => {
    // The first byte holds version 1, the type (0x70: RST, 0x60: ACK) and a token length of 0.
    expect([...encodeMessage(emptyMessage("rst", 0x1234))]).toEqual([0x70, 0, 0x12, 0x34]);
    expect(decodeMessage(Uint8Array.of(0x60, 0, 0, 7))).toMatchObject({ type: "ack", code: 0, id: 7 });
  });

  it("encodes uint options in the fewest bytes", () => {
    const lengths = [0, 1, 255, 256, 65_536, 4_294_967_295].map((value) => {
      const options = [uintOption(OPTION.maxAge, value)];
      expect(readUintOption({ ...emptyMessage("ack", 1), options }, OPTION.maxAge)).toBe(value);
      return options[0].value.length;
    });
    expect(lengths).toEqual([0, 1, 1, 2, 3, 4]);
  });
});

describe("a malformed datagram", () => {
  it("never throws, and any decoded message round-trips", async () => {
    await assertProperty(
      ["the bytes decode", "the bytes are refused"],
      fc.property(damagedOrGarbage(message.map(encodeMessage), 60), (datagram) => {
        const read = decodeMessage(datagram);
        reach(read === undefined ? "the bytes are refused" : "the bytes decode");
        // Integers have several encodings, so compare decoded messages, not bytes.
        if (read !== undefined) expect(comparable(decodeMessage(encodeMessage(read)))).toEqual(comparable(read));
      }),
      { numRuns: 1000 },
    );
  });

  it.each([
    ["of another version", [0x80, 1, 0, 0]],
    ["with a token of nine bytes", [0x49, 1, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9]],
    ["that ends within its token", [0x42, 1, 0, 0, 1]],
    ["with a code of a reserved class", [0x40, 0x20, 0, 0]],
    ["without a code, but with more than a header", [0x40, 0, 0, 0, 0x60]],
    ["with a marker and no payload", [0x40, 1, 0, 0, 0xff]],
    ["that ends within an option", [0x40, 1, 0, 0, 0x62, 1]],
    ["that ends within a length", [0x40, 1, 0, 0, 0x6d]],
    ["with an option of length 15", [0x40, 1, 0, 0, 0x6f, 1, 1]],
  ])("%s is rejected", (_, datagram) => {
    expect(decodeMessage(Uint8Array.from(datagram))).toBeUndefined();
  });
});
