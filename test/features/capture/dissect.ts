/** Runs the Wireshark dissector on UDP payloads. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { decodeFrame } from "../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../sim/protocol/resonance/v-frames/encode.ts";
import { cache, heart, sync, think } from "../../../sim/protocol/resonance/v-frames/message.ts";
import { byteSlice, f16Slice } from "../../../sim/protocol/resonance/v-frames/tensor.ts";
import { interfaceBlock, packetBlock, sectionBlock } from "../../../src/features/capture/pcapng.ts";
import { root } from "../../../src/tools/project.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { readFields } from "../../support/tshark.ts";

export const DISSECTOR = "src/features/capture/resonance.lua";

export const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");
export const hexNumber = (value: number, digits: number) => `0x${value.toString(16).padStart(digits, "0")}`;

/** The values of some fields, named without "resonance.", in each UDP payload. */
export function dissect(payloads: readonly Uint8Array[], names: readonly string[]) {
  const packets = payloads.map((payload, atUs) => {
    const header = Buffer.from(`6000000000001140${"00".repeat(32)}f0b0f0b000000001`, "hex");
    for (const at of [4, 44]) header.writeUInt16BE(8 + payload.length, at);
    const data = Buffer.concat([header, payload]);
    return packetBlock(0, { linkType: 229, data, length: data.length, comments: [], atUs, direction: "none" });
  });
  const temporary = temporaryFolder();
  onTestFinished(() => temporary.remove());
  const file = join(temporary.folder, "payloads.pcapng");
  writeFileSync(file, Buffer.concat([sectionBlock("test", "test"), interfaceBlock(229, "a"), ...packets]));
  const fields = names.map((name) => `resonance.${name}`);
  const rows = readFields(file, [...fields, "_ws.lua.error"], ["-X", `lua_script:${join(root, DISSECTOR)}`]);
  expect(rows.map((row) => row["_ws.lua.error"])).toEqual(payloads.map(() => ""));
  return rows.map((row) => fields.map((field) => row[field]));
}

/** V-Frames of several types, and the values that the dissector must show for their fields. */
export function sampleVFrames() {
  const tensor = f16Slice([1, 2, 3, 4, 5, 6], [2, 3]);
  const messages = [think(tensor), cache(tensor, byteSlice(Uint8Array.of(9))), sync({ é: 1 }), heart()];
  const header = { streamId: 0xfffffff0, frameSeq: 2n ** 63n + 5n, spaceHash32: 0x87654321, modality: 2 } as const;
  const frames = [...messages, think(byteSlice(new Uint8Array()))].map((one) => encodeFrame({ ...one, ...header }));
  frames.push(encodeFrame({ ...messages[0], ...header }, { zstd: "always" }));
  const expected = frames.map((bytes) => {
    const { type, streamId, frameSeq, spaceHash32, modality, header, slices } = decodeFrame(bytes);
    const plain = header.flags === 0 ? slices : [];
    return [
      ...[`${type}`, hexNumber(header.flags, 4), `${streamId}`, `${frameSeq}`, hexNumber(spaceHash32, 8)],
      ...[`${modality}`, plain.map(({ dtype }) => dtype).join("|"), plain.flatMap(({ shape }) => shape).join("|")],
      plain.map(({ payload }) => hex(payload)).join("|"),
      type === 3 && slices.length > 0 ? '{"é":1}' : "",
      hexNumber(header.crc32, 8),
    ];
  });
  const names = "type flags stream_id frame_seq space_hash modality dtype shape payload document crc";
  return { frames, expected, fields: names.split(" ").map((name) => `vframe.${name}`) };
}
