import { expect, it } from "vitest";
import { countDatagramFrames } from "../../../sim/net/fragment-count.ts";
import { fragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { compress, SERVICE_PORT } from "../../../sim/net/sixlowpan/iphc.ts";
import { MAX_PAYLOAD_BYTES } from "../../../sim/radio/ieee802154/standard.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

it("the predicted frame count of a datagram matches 6LoWPAN fragmentation", () => {
  const ports = { sourcePort: SERVICE_PORT, destinationPort: SERVICE_PORT };
  for (let bytes = 0; bytes <= 1200; bytes++) {
    const payload = new Uint8Array(bytes);
    const packet = compress({ kind: "udp", source: 1, destination: 2, hopLimit: 63, ...ports, payload });
    const frames = fragment(packet, MAX_PAYLOAD_BYTES, 0).length;
    expect(countDatagramFrames(bytes, { payloadBytes: MAX_PAYLOAD_BYTES }), `${bytes} bytes`).toBe(frames);
  }
});

it("a datagram takes one frame over abstract links, which have no frame size limit", () => {
  expect(countDatagramFrames(1200, createMedium(worldOf(PLAIN).medium))).toBe(1);
});
