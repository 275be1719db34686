/**
 * 6LoWPAN header compression (RFC 6282) and fragmentation (RFC 4944). The calls are `compress(packet, MAC source, MAC destination)`,
 * `fragment(packet, frame size, tag)` and `accept(sender, frame, time in µs)`.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ADDRESS_MAX, ALL_NODES } from "../../../../sim/net/sixlowpan/address-and-checksum.ts";
import {
  DATAGRAM_BYTES_MAX,
  fragment,
  HOST_REASSEMBLY,
  MTU_BYTES,
  parseFragment,
  Reassembler,
} from "../../../../sim/net/sixlowpan/fragmentation.ts";
import {
  compress,
  decompress,
  decompressWithoutAddresses,
  type Packet,
  SixlowpanError,
} from "../../../../sim/net/sixlowpan/iphc.ts";
import { MAX_PAYLOAD_BYTES } from "../../../../sim/radio/ieee802154/standard.ts";
import { damagedOrGarbage } from "../../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../../support/properties.ts";

const UDP = {
  kind: "udp",
  source: 1,
  destination: 0,
  hopLimit: 64,
  sourcePort: 0xf0b1,
  destinationPort: 0xf0b0,
  payload: Uint8Array.of(0x68, 0x69),
} as const;
/** The bytes 0, 1, 2 and so on. */
const counting = (length: number) => Uint8Array.from({ length }, (_, i) => i);
/** The first bytes of a compressed packet. */
const head = (bytes: Uint8Array, length: number) => [...bytes.subarray(0, length)];
const SENDER = 9;

const base = {
  source: fc.integer({ min: 0, max: ADDRESS_MAX }),
  destination: fc.integer({ min: 0, max: ALL_NODES }),
  hopLimit: fc.integer({ min: 1, max: 255 }),
  payload: fc.uint8Array({ maxLength: 1200 }),
};
const port = fc.oneof(
  fc.integer({ min: 0xf0a0, max: 0xf0cf }),
  fc.integer({ min: 0xf0b0, max: 0xf0bf }),
  fc.nat(0xffff),
);
const packets: fc.Arbitrary<Packet> = fc.oneof(
  fc.record({ kind: fc.constant("udp" as const), ...base, sourcePort: port, destinationPort: port }),
  fc.record({ kind: fc.constant("tcp" as const), ...base }),
);

describe("header compression", () => {
  it("gives a multi-hop UDP packet a header of 10 bytes", () => {
    // 011 TF=11 NH=1 HLIM=10 | CID=0 SAC=1 SAM=10 M=0 DAC=1 DAM=10 | 0001 | 0000 | 11110 C=0 P=11 | ports 1, 0 | checksum.
    // Checksum: addresses 0x12cb9 + 0x12cb8, length 10, next header 17, ports 0xf0b1 + 0xf0b0, length 10, data 0x6869;
    // the sum 0x4a360 folds to 0xa364, whose complement is 0x5c9b.
    const expected = [0x7e, 0x66, 0x00, 0x01, 0x00, 0x00, 0xf3, 0x10, 0x5c, 0x9b, 0x68, 0x69];
    expect([...compress(UDP)]).toEqual(expected);
  });

  it("carries both ports inline unless both fit in four bits", () => {
    // 11110 C=0 P=00 | source port | destination port | checksum, with 0x1633 in place of 0xf0b0.
    const expected = [0x7e, 0x77, 0xf0, 0xf0, 0xb1, 0x16, 0x33, 0x37, 0x19, 0x68, 0x69];
    expect([...compress({ ...UDP, destinationPort: 5683 }, 1, 0)]).toEqual(expected);
  });

  it("takes 7 bytes before TCP, 9 for multicast UDP, and one more for an inline hop limit", () => {
    const tcp = { ...UDP, kind: "tcp", destination: 0x1234, source: 0xabcd } as const;
    expect(head(compress(tcp), 7)).toEqual([0x7a, 0x66, 6, 0xab, 0xcd, 0x12, 0x34]);
    expect(head(compress({ ...UDP, destination: ALL_NODES }), 7)).toEqual([0x7e, 0x6b, 0, 1, 1, 0xf3, 0x10]);
    expect(head(compress({ ...UDP, hopLimit: 63 }), 3)).toEqual([0x7c, 0x66, 63]);
    const headerBytes = (packet: Packet) => compress(packet).length - packet.payload.length;
    expect(headerBytes(UDP)).toBe(10);
    expect(headerBytes(tcp)).toBe(7);
    expect(headerBytes({ ...UDP, destination: ALL_NODES })).toBe(9);
    expect(headerBytes({ ...UDP, hopLimit: 63 })).toBe(11);
  });

  it("elides addresses that the MAC header implies: over one hop, 6 bytes before UDP and 3 before TCP", () => {
    // SAM = 11, DAM = 11: 0x77. The checksum covers the addresses all the same.
    expect([...compress(UDP, 1, 0)]).toEqual([0x7e, 0x77, 0xf3, 0x10, 0x5c, 0x9b, 0x68, 0x69]);
    const tcp = { ...UDP, kind: "tcp" } as const;
    expect([...compress(tcp, 1, 0)]).toEqual([0x7a, 0x77, 6, 0x68, 0x69]);
    expect(head(compress({ ...UDP, destination: ALL_NODES }, 1), 4)).toEqual([0x7e, 0x7b, 1, 0xf3]);
    // On a multi-hop path: first hop, between relays, last hop.
    expect(head(compress(tcp, 1, 5), 5)).toEqual([0x7a, 0x76, 6, 0, 0]);
    expect(head(compress(tcp, 5, 6), 7)).toEqual([0x7a, 0x66, 6, 0, 1, 0, 0]);
    expect(head(compress(tcp, 6, 0), 5)).toEqual([0x7a, 0x67, 6, 0, 1]);
  });

  it("round-trips whether or not the MAC addresses match those of the packet", async () => {
    const isEnd = fc.tuple(fc.boolean(), fc.boolean());
    await fc.assert(
      fc.property(packets, isEnd, (packet, [isFirst, isLast]) => {
        const from = isFirst ? packet.source : (packet.source + 1) % ADDRESS_MAX;
        const to = isLast ? packet.destination : (packet.destination + 1) % ADDRESS_MAX;
        expect(decompress(compress(packet, from, to), from, to)).toEqual(packet);
        expect(decompress(compress(packet))).toEqual(packet);
        const { source: _, destination: _to, hopLimit: _hops, ...rest } = packet;
        expect(decompressWithoutAddresses(compress(packet, from, to))).toEqual(rest);
      }),
    );
  });

  it("fails to decompress with missing or wrong MAC addresses", () => {
    const bytes = compress(UDP, 1, 0);
    expect(() => decompress(bytes)).toThrow(SixlowpanError);
    expect(() => decompress(bytes, 1, 3)).toThrow(expect.objectContaining({ fault: "bad-checksum" }));
  });

  it("detects a flipped bit in a UDP packet", async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 0, max: 7 }), (at, bit) => {
        const bytes = compress({ ...UDP, payload: counting(40) });
        bytes[at % bytes.length] ^= 1 << bit;
        // Hop limit code, and UDP read as TCP, are not covered by the checksum.
        fc.pre(at % bytes.length > 1);
        expect(() => decompress(bytes)).toThrow(SixlowpanError);
      }),
    );
  });

  it("throws only SixlowpanError for damaged bytes", async () => {
    // With a short payload, most damage is to the header.
    const compressed = packets.map((packet) => compress({ ...packet, payload: packet.payload.subarray(0, 8) }));
    await assertProperty(
      ["the bytes decode", "the checksum is wrong", "the header is refused"],
      fc.property(damagedOrGarbage(compressed, 30), (bytes) => {
        try {
          decompress(bytes);
          reach("the bytes decode");
        } catch (error) {
          expect(error).toBeInstanceOf(SixlowpanError);
          reach(error.fault === "bad-checksum" ? "the checksum is wrong" : "the header is refused");
        }
      }),
      { numRuns: 500 },
    );
  });
});

describe("fragmentation", () => {
  it("does not fragment a packet that fits: 106 bytes of UDP payload fill a frame of 116", () => {
    const packet = compress({ ...UDP, payload: counting(106) });
    expect(fragment(packet, MAX_PAYLOAD_BYTES, 7)).toEqual([packet]);
    expect(fragment(compress({ ...UDP, payload: counting(107) }), MAX_PAYLOAD_BYTES, 7)).toHaveLength(2);
  });

  it("splits 250 bytes of UDP payload into three fragments", () => {
    // Uncompressed: 40 + 8 + 250 = 298 = 0x12a bytes. First frame: 4 + 10 + 96 (of at most 102, in units of 8) = 110 bytes,
    // standing for 144 = 18 · 8. Then 5 + 104 = 109, standing for bytes to 248 = 31 · 8, then 5 + 50 = 55.
    const packet = compress({ ...UDP, payload: counting(250) });
    const frames = fragment(packet, MAX_PAYLOAD_BYTES, 0xbeef);
    expect(frames.map((f) => f.length)).toEqual([110, 109, 55]);
    // Dispatch and size (2 bytes), tag (2), and in later fragments the offset in units of 8; then the data.
    expect(head(frames[0], 8)).toEqual([0xc1, 0x2a, 0xbe, 0xef, 0x7e, 0x66, 0x00, 0x01]);
    expect([...frames[0].subarray(14)]).toEqual([...counting(96)]);
    expect(head(frames[1], 6)).toEqual([0xe1, 0x2a, 0xbe, 0xef, 18, 96]);
    expect(head(frames[2], 6)).toEqual([0xe1, 0x2a, 0xbe, 0xef, 31, 200]);
  });

  it("fragments what its header can describe, and reassembles what the MTU allows", () => {
    // The uncompressed IPv6 and UDP headers take 48 bytes of the MTU.
    const fragmentsOf = (payloadBytes: number) =>
      fragment(compress({ ...UDP, payload: counting(payloadBytes) }), MAX_PAYLOAD_BYTES, 0);
    expect(() => fragmentsOf(DATAGRAM_BYTES_MAX - 47)).toThrow(SixlowpanError);
    expect(() => new Reassembler().accept(1, fragmentsOf(MTU_BYTES - 47)[0], 0)).toThrow(SixlowpanError);
    const reassembler = new Reassembler(undefined, DATAGRAM_BYTES_MAX);
    const results = fragmentsOf(DATAGRAM_BYTES_MAX - 48).map((frame) => reassembler.accept(1, frame.slice(), 0));
    expect([...results.at(-1)!]).toEqual([...compress({ ...UDP, payload: counting(DATAGRAM_BYTES_MAX - 48) })]);
    expect(fragmentsOf(MTU_BYTES - 48)).toHaveLength(12);
  });

  it("respects any frame size, and the fragments reassemble", async () => {
    await fc.assert(
      fc.property(packets, fc.integer({ min: 30, max: 300 }), (packet, maxBytes) => {
        const bytes = compress(packet);
        const frames = fragment(bytes, maxBytes, 3);
        expect(Math.max(...frames.map((f) => f.length))).toBeLessThanOrEqual(maxBytes);
        const reassembler = new Reassembler();
        const out = frames.map((frame) => reassembler.accept(SENDER, frame, 0));
        expect(out.at(-1)).toEqual(bytes);
        expect(out.slice(0, -1).every((o) => o === undefined)).toBe(true);
        expect(reassembler.pending).toBe(0);
      }),
    );
  });
});

describe("reassembly", () => {
  /** Fragments of two packets of one sender, some of them copies, in any order and any number of times each. */
  const traffic = fc.tuple(packets, packets).chain(([a, b]) => {
    const frames = [a, b].flatMap((packet, tag) => fragment(compress(packet), MAX_PAYLOAD_BYTES, tag));
    return fc.record({
      sent: fc.constant([compress(a), compress(b)]),
      frames: fc.tuple(...frames.map((frame) => fc.constantFrom(frame, frame.slice()))),
      order: fc.array(fc.nat({ max: frames.length - 1 }), { maxLength: 60 }),
    });
  });

  it("returns only packets that were sent, exactly when their last missing fragment arrives", async () => {
    let completed = 0;
    await fc.assert(
      fc.property(traffic, ({ sent, frames, order }) => {
        const reassembler = new Reassembler({ packets: 2, timeoutUs: 1_000 });
        const missing = new Map<number, Set<number>>();
        const partsOf = (tag: number) => frames.flatMap((f, i) => (parseFragment(f)?.tag === tag ? [i] : []));
        for (const i of order) {
          const tag = parseFragment(frames[i])?.tag;
          const packet = reassembler.accept(SENDER, frames[i], 0);
          if (tag === undefined) {
            expect(sent).toContainEqual(packet);
            continue;
          }
          const left = missing.get(tag) ?? new Set(partsOf(tag));
          left.delete(i);
          if (left.size === 0) expect(packet).toEqual(sent[tag]);
          else expect(packet).toBeUndefined();
          if (left.size === 0) missing.delete(tag);
          else missing.set(tag, left);
          if (packet !== undefined) completed++;
        }
      }),
    );
    expect(completed).toBeGreaterThan(10);
  });

  it("loses a packet if any fragment is missing, and discards the rest after the timeout", () => {
    const frames = fragment(compress({ ...UDP, payload: counting(500) }), MAX_PAYLOAD_BYTES, 1);
    frames.forEach((_, lost) => {
      const reassembler = new Reassembler({ packets: 2, timeoutUs: 1_000 });
      for (const frame of frames.filter((_f, i) => i !== lost)) {
        expect(reassembler.accept(SENDER, frame, 0)).toBeUndefined();
      }
      reassembler.expire(999);
      expect(reassembler.pending).toBe(1);
      reassembler.expire(1_000);
      expect(reassembler.pending).toBe(0);
    });
  });

  it("on a node, discards a timed-out packet only when a new one starts", () => {
    const frames = fragment(compress({ ...UDP, payload: counting(200) }), MAX_PAYLOAD_BYTES, 1);
    // The default timeout is 500 ms.
    const completeLate = ({ isDisturbed }: { isDisturbed: boolean }) => {
      const reassembler = new Reassembler();
      reassembler.accept(1, frames[0], 0);
      if (isDisturbed) reassembler.accept(2, frames[0], 500_000);
      return reassembler.accept(1, frames[1], 600_000);
    };
    expect(completeLate({ isDisturbed: false })).toEqual(compress({ ...UDP, payload: counting(200) }));
    expect(completeLate({ isDisturbed: true })).toBeUndefined();
  });

  it.each([
    { lastUs: 59_999_999, isComplete: true, dropped: 0 },
    { lastUs: 60_000_000, isComplete: false, dropped: 1 },
  ])("on a gateway, gives a packet 60 s: its last fragment comes after $lastUs µs", ({ lastUs, ...expected }) => {
    const frames = fragment(compress({ ...UDP, payload: counting(200) }), MAX_PAYLOAD_BYTES, 1);
    let dropped = 0;
    const reassembler = new Reassembler(HOST_REASSEMBLY, MTU_BYTES, () => dropped++);
    reassembler.accept(1, frames[0], 0);
    const isComplete = reassembler.accept(1, frames[1], lastUs) !== undefined;
    expect({ isComplete, dropped }).toEqual(expected);
  });

  it("limits the number of pending packets, and keeps senders apart", () => {
    const frames = fragment(compress({ ...UDP, payload: counting(200) }), MAX_PAYLOAD_BYTES, 1);
    const reassembler = new Reassembler({ packets: 2, timeoutUs: 1_000 });
    for (const from of [1, 2, 3]) reassembler.accept(from, frames[0], 0);
    expect(reassembler.pending).toBe(2);
    expect(reassembler.accept(4, frames[1], 0)).toBeUndefined();
    expect(reassembler.accept(2, frames[1], 0)).toEqual(compress({ ...UDP, payload: counting(200) }));
  });

  it("reports a packet whose fragments all arrive without a buffer, but none that its link cut short", () => {
    const frames = fragment(compress({ ...UDP, payload: counting(200) }), MAX_PAYLOAD_BYTES, 1);
    let dropped = 0;
    const reassembler = new Reassembler({ packets: 1, timeoutUs: 1_000 }, undefined, () => dropped++);
    for (const from of [1, 2, 3]) reassembler.accept(from, frames[0], 0);
    expect([reassembler.accept(2, frames[1], 0), dropped]).toEqual([undefined, 1]);
    // A new packet evicts that of sender 1, which has timed out.
    reassembler.accept(4, frames[0], 1_000);
    expect([reassembler.accept(1, frames[1], 1_000), dropped]).toEqual([undefined, 2]);
  });

  it("handles garbage and corrupted fragments in bounded memory", async () => {
    const firstFragments = packets.map((packet) => fragment(compress(packet), MAX_PAYLOAD_BYTES, 0)[0]);
    const frame = fc.oneof(
      damagedOrGarbage(firstFragments, 30),
      // A valid fragment with one of its first six bytes corrupted.
      fc.tuple(packets, fc.nat(), fc.integer({ min: 0, max: 255 }), fc.nat()).map(([packet, at, mask, which]) => {
        const frames = fragment(compress(packet), MAX_PAYLOAD_BYTES, which % 3).map((f) => f.slice());
        const chosen = frames[which % frames.length];
        chosen[at % Math.min(chosen.length, 6)] ^= mask;
        return chosen;
      }),
    );
    await assertProperty(
      ["a frame is refused", "all buffers are in use"],
      fc.property(fc.array(frame, { maxLength: 30 }), (frames) => {
        const reassembler = new Reassembler({ packets: 3, timeoutUs: 20 });
        frames.forEach((bytes, nowUs) => {
          try {
            reassembler.accept(1, bytes, nowUs);
          } catch (error) {
            expect(error).toBeInstanceOf(SixlowpanError);
            reach("a frame is refused");
          }
          expect(reassembler.pending).toBeLessThanOrEqual(3);
          reach("all buffers are in use", reassembler.pending === 3);
        });
      }),
    );
  });
});
