import * as fc from "fast-check";
import { expect, test } from "vitest";
import { EventError } from "../../../../sim/protocol/framework/event-error.ts";
import { StreamParser, withLengthPrefix } from "../../../../src/addons/sockets/protocol/length-prefix-framing.ts";
import { damaged } from "../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

const events = fc.array(fc.uint8Array({ maxLength: 30 }), { maxLength: 6 });

test("events are recovered however the byte stream is split", async () => {
  await fc.assert(
    fc.property(events, fc.array(fc.nat(9)), (sent, cuts) => {
      const bytes = Uint8Array.from(sent.flatMap((event) => [...withLengthPrefix(event)]));
      const parser = new StreamParser();
      const received: Uint8Array[] = [];
      let at = 0;
      for (const cut of [...cuts, bytes.length]) {
        received.push(...parser.push(bytes.subarray(at, at + cut)));
        at = Math.min(bytes.length, at + cut);
      }
      expect(received).toEqual(sent);
      expect(parser.push(withLengthPrefix(Uint8Array.of(1)))).toEqual([Uint8Array.of(1)]);
    }),
  );
});

test("a damaged stream gives events that fit into it, or an EventError", async () => {
  const streams = events.map((sent) => Uint8Array.from(sent.flatMap((event) => [...withLengthPrefix(event)])));
  await assertProperty(
    ["events are read", "the stream is refused"],
    fc.property(damaged(streams), (bytes) => {
      let received: readonly Uint8Array[] = [];
      try {
        received = new StreamParser().push(bytes);
      } catch (error) {
        expect(error).toBeInstanceOf(EventError);
        reach("the stream is refused");
      }
      reach("events are read", received.length > 0);
      const framed = received.flatMap((event) => [...withLengthPrefix(event)]);
      expect(framed).toEqual([...bytes.subarray(0, framed.length)]);
    }),
  );
});

test("the length is four bytes, big-endian", () => {
  expect([...withLengthPrefix(new Uint8Array(258)).subarray(0, 4)]).toEqual([0, 0, 1, 2]);
});

test("64 KiB is the limit", () => {
  const longest = new Uint8Array(65_536);
  expect(new StreamParser().push(withLengthPrefix(longest))).toEqual([longest]);
  expect(() => withLengthPrefix(new Uint8Array(65_537))).toThrow(EventError);
  // A prefix that announces 65,537 bytes.
  expect(() => new StreamParser().push(Uint8Array.of(0, 1, 0, 1))).toThrow(EventError);
});

test("later input does not modify events that were already returned", () => {
  const parser = new StreamParser();
  const [first] = parser.push(withLengthPrefix(Uint8Array.of(1, 2)));
  parser.push(withLengthPrefix(Uint8Array.of(3, 4)));
  expect(first).toEqual(Uint8Array.of(1, 2));
});
