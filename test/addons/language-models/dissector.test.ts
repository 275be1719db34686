/** The Wireshark dissector, run by tshark. `sampleVFrames` gives binary frames, the fields to read from them, and their expected values. */
import { expect, it } from "vitest";
import { encodePacket } from "../../../src/addons/language-models/protocol/vstream/packets/packet-codec.ts";
import { dissect, sampleVFrames } from "../../features/capture/dissect.ts";
import { HAS_TSHARK } from "../../support/tshark.ts";

it.runIf(HAS_TSHARK)("the dissector reads V-Frames in a transport packet", () => {
  const { frames, expected, fields } = sampleVFrames();
  const packets = frames.map((frame) => encodePacket({ connection: 1, number: 2, ordinal: 3, oldest: 3, frame }));
  expect(dissect(packets, fields)).toEqual(expected);
});
