// Attribution of bytes and airtime to protocol layers, for 6LoWPAN frames. `splitFrameByLayer(frame, bytesOnAir)` splits one frame;
// `LayerTally` sums over frames. `udp(n)` and `tcp(n)` are packets with n bytes of application data.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { compress, type Packet, UDP_PORT_BASE } from "../../../sim/net/sixlowpan/iphc.ts";
import { encodeSegment, FLAG } from "../../../sim/net/tcp/segment.ts";
import { LAYERS, LayerTally, splitFrameByLayer } from "../../../src/run/recorders/layer-breakdown.ts";
import type { ByLayer } from "../../../src/run/result/result.ts";
import { damagedOrGarbage } from "../../support/damaged-bytes.ts";
import { assertProperty, reach } from "../../support/properties.ts";

const NONE: ByLayer = {
  application: 0,
  transport: 0,
  network: 0,
  fragmentation: 0,
  link: 0,
  acknowledgements: 0,
  repetitions: 0,
  routing: 0,
};
/** What IEEE 802.15.4 adds to a frame: 6 of PHY, 9 of MAC header, 2 of checksum. */
const LINK = 17;
const addressed = { source: 2, destination: 1, hopLimit: 64 };

const udp = (bytes: number): Packet => ({
  kind: "udp",
  ...addressed,
  sourcePort: UDP_PORT_BASE,
  destinationPort: UDP_PORT_BASE,
  payload: new Uint8Array(bytes),
});

function tcp(bytes: number, { mss = 0, hopLimit = 64 } = {}): Packet {
  const ports = { sourcePort: 49152, destinationPort: 1883 };
  const segment = { ...ports, seq: 1, ack: 2, flags: FLAG.ack, window: 512, mss, payload: new Uint8Array(bytes) };
  return { kind: "tcp", ...addressed, hopLimit, payload: encodeSegment(segment, 2, 1) };
}

const sumOf = (layers: ByLayer) => LAYERS.reduce((sum, layer) => sum + layers[layer]!, 0);

describe("the split of a frame into layers", () => {
  it("gives a UDP datagram 10 bytes of compressed IPv6 and UDP", () => {
    expect(splitFrameByLayer(compress(udp(50)), 60 + LINK)).toEqual({
      ...NONE,
      application: 50,
      network: 10,
      link: LINK,
    });
  });

  it("gives a TCP segment 7 bytes of compressed IPv6 and 20 of TCP, or 24 with the MSS option", () => {
    expect(splitFrameByLayer(compress(tcp(50)), 77 + LINK)).toEqual({
      ...NONE,
      application: 50,
      transport: 20,
      network: 7,
      link: LINK,
    });
    expect(splitFrameByLayer(compress(tcp(0, { mss: 64 })), 31 + LINK)).toEqual({
      ...NONE,
      transport: 24,
      network: 7,
      link: LINK,
    });
    // IPHC cannot elide a hop limit of 63, which takes one more byte.
    expect(splitFrameByLayer(compress(tcp(0, { hopLimit: 63 })), 28 + LINK).network).toBe(8);
  });

  it("assigns a frame without a packet entirely to acknowledgements or to the link layer", () => {
    expect(splitFrameByLayer(new Uint8Array(0), 11)).toEqual({ ...NONE, acknowledgements: 11 });
    expect(splitFrameByLayer(Uint8Array.of(4), 18)).toEqual({ ...NONE, link: 18 });
  });

  it("assigns padding to the link layer", () => {
    expect(splitFrameByLayer(compress(udp(1)), 40)).toEqual({ ...NONE, application: 1, network: 10, link: 29 });
  });

  it("sums over the fragments to the packet's layers, plus 4 or 5 bytes per fragment", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 1200 }), fc.boolean(), (bytes, isTcp) => {
        const whole = isTcp ? { transport: 20, network: 7 } : { transport: 0, network: 10 };
        const [maxFrameBytes, datagramTag] = [116, 7];
        const frames = fragment(compress(isTcp ? tcp(bytes) : udp(bytes)), maxFrameBytes, datagramTag);
        const layers = frames.map((frame) => splitFrameByLayer(frame, frame.length + LINK));
        const total = Object.fromEntries(
          LAYERS.map((name) => [name, layers.reduce((sum, layer) => sum + layer[name], 0)]),
        );
        const fragmentation = frames.length === 1 ? 0 : 4 + 5 * (frames.length - 1);
        expect(total).toEqual({ ...NONE, ...whole, application: bytes, fragmentation, link: LINK * frames.length });
      }),
    );
  });

  it("sums to the bytes on air for arbitrary frames", async () => {
    const frames = fc
      .tuple(fc.constantFrom(udp, tcp), fc.nat(200))
      .chain(([packetOf, bytes]) => fc.constantFrom(...fragment(compress(packetOf(bytes)), 116, 1)));
    await assertProperty(
      ["the frame has a network header", "the whole frame counts as link layer"],
      fc.property(damagedOrGarbage(frames, 127), fc.nat(50), (frame, overhead) => {
        const layers = splitFrameByLayer(frame, frame.length + overhead);
        reach("the frame has a network header", layers.network > 0);
        reach("the whole frame counts as link layer", layers.link === frame.length + overhead);
        expect(sumOf(layers)).toBe(frame.length + overhead);
        for (const layer of LAYERS) expect(layers[layer]).toBeGreaterThanOrEqual(0);
      }),
    );
  });
});

describe("LayerTally", () => {
  const add = (tally: LayerTally, frame: Uint8Array, { startUs = 0, bytesOnAir, airtimeUs = 0 }) =>
    tally.add(frame, startUs, bytesOnAir, airtimeUs);
  const frames = fc.array(
    fc.record({ bytes: fc.integer({ min: 1, max: 200 }), isTcp: fc.boolean(), airtimeUs: fc.nat(10_000_000) }),
    { maxLength: 20 },
  );

  it("conserves bytes and airtime, and gives each layer its share to within 1 µs per frame", async () => {
    await fc.assert(
      fc.property(frames, (list) => {
        const tally = new LayerTally();
        let bytes = 0;
        let us = 0;
        let applicationUs = 0;
        for (const { bytes: payload, isTcp, airtimeUs } of list) {
          const frame = compress(isTcp ? tcp(payload) : udp(payload));
          add(tally, frame, { bytesOnAir: frame.length + LINK, airtimeUs });
          bytes += frame.length + LINK;
          us += airtimeUs;
          applicationUs += (airtimeUs * payload) / (frame.length + LINK);
        }
        const repeated = { bytes: 100, us: 3201 };
        tally.addRepetitions(repeated.bytes, repeated.us);
        expect(sumOf(tally.bytesByLayer())).toBe(bytes + repeated.bytes);
        const airtimeS = Object.entries(tally.airtimeByLayerS());
        const airtimeUs = Object.fromEntries(airtimeS.map(([layer, s]) => [layer, Math.round(s * 1e6)]));
        expect(sumOf(airtimeUs)).toBe(us + repeated.us);
        expect(airtimeUs.repetitions).toBe(repeated.us);
        expect(Math.abs(airtimeUs.application - applicationUs)).toBeLessThanOrEqual(list.length);
      }),
    );
  });

  it("reads the current content of a frame buffer that is reused", () => {
    const [first, second] = [compress(udp(50)), compress(tcp(33))];
    expect(first.length).toBe(second.length);
    const apart = new LayerTally();
    add(apart, first.slice(), { startUs: 1, bytesOnAir: 100 });
    add(apart, second, { startUs: 2, bytesOnAir: 100 });
    const inPlace = new LayerTally();
    add(inPlace, first, { startUs: 1, bytesOnAir: 100 });
    first.set(second);
    add(inPlace, first, { startUs: 2, bytesOnAir: 100 });
    expect(inPlace.bytesByLayer()).toEqual(apart.bytesByLayer());
  });

  it("keeps the airtime that rounding each layer's share separately would lose", () => {
    const frame = compress(udp(50));
    // 1000 µs of airtime over 77 bytes on air.
    const rounded = LAYERS.reduce(
      (sum, layer) => sum + Math.floor((1000 * splitFrameByLayer(frame, 77)[layer]) / 77),
      0,
    );
    expect(rounded).toBeLessThan(1000);
    const tally = new LayerTally();
    add(tally, frame, { bytesOnAir: 77, airtimeUs: 1000 });
    expect(sumOf(tally.airtimeByLayerS()) * 1e6).toBeCloseTo(1000, 6);
  });
});
