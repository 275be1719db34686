/** The Lua dissector, read by tshark, against our own decoders. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { encodeEnvelope } from "../../../sim/protocol/resonance/alignment/session-routes.ts";
import { framings } from "../../../sim/protocol/resonance/event-framing.ts";
import { decodeBeacon, encodeBeacon } from "../../../sim/protocol/resonance/por/beacon.ts";
import { decodeEvent, encodeEvent } from "../../../sim/protocol/resonance/semantic-event.ts";
import { encodeOnStream } from "../../../sim/protocol/resonance/stream-ids.ts";
import { decodeFrame } from "../../../sim/protocol/resonance/vframe/decode.ts";
import { encodeFrame } from "../../../sim/protocol/resonance/vframe/encode.ts";
import { cache, heart, sync, think } from "../../../sim/protocol/resonance/vframe/message.ts";
import { byteSlice, f16Slice } from "../../../sim/protocol/resonance/vframe/tensor.ts";
import { encodePacket } from "../../../src/addons/language-models/protocol/vstream/packets/packet-codec.ts";
import { interfaceBlock, packetBlock, sectionBlock } from "../../../src/features/capture/pcapng.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { read, root } from "../../house/project.ts";
import { HAS_TSHARK, readFields } from "./tshark.ts";

const DISSECTOR = "src/features/capture/resonance.lua";
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");
const withLength = (text: string) => hex(Uint8Array.of(Buffer.byteLength(text), ...Buffer.from(text)));
const hexNumber = (value: number, digits: number) => `0x${value.toString(16).padStart(digits, "0")}`;

/** The values of some fields, named without "resonance.", in each UDP payload. */
function dissect(payloads: readonly Uint8Array[], names: readonly string[]) {
  const packets = payloads.map((payload, atUs) => {
    const header = Buffer.from(`6000000000001140${"00".repeat(32)}f0b0f0b000000001`, "hex");
    for (const at of [4, 44]) header.writeUInt16BE(8 + payload.length, at);
    const data = Buffer.concat([header, payload]);
    return packetBlock(0, { linkType: 229, data, length: data.length, comments: [], atUs, direction: "none" });
  });
  const file = join(temporary.folder, "payloads.pcapng");
  writeFileSync(file, Buffer.concat([sectionBlock("test", "test"), interfaceBlock(229, "a"), ...packets]));
  const fields = names.map((name) => `resonance.${name}`);
  const rows = readFields(file, [...fields, "_ws.lua.error"], ["-X", `lua_script:${join(root, DISSECTOR)}`]);
  expect(rows.map((row) => row["_ws.lua.error"])).toEqual(payloads.map(() => ""));
  return rows.map((row) => fields.map((field) => row[field]));
}

const text = fc.stringMatching(/^[a-zé温0-9 %-]{1,12}$/);
const events = fc
  .sample(
    fc.record({
      nodeId: text,
      timestampMs: fc.maxSafeInteger(),
      vector: fc.uint8Array({ maxLength: 300, size: "max" }),
      dimensions: fc.nat(0xffffffff),
      ttl: fc.nat(2),
      label: fc.oneof(fc.constant(""), text),
      meta: fc.uniqueArray(fc.tuple(text, fc.oneof(fc.constant(""), text)), { maxLength: 2, selector: ([key]) => key }),
    }),
    { seed: 1, numRuns: 40 },
  )
  .map(encodeEvent);

it("ships the dissector in the package", () => {
  expect(JSON.parse(read("package.json")).files).toContain(DISSECTOR);
});

describe.runIf(HAS_TSHARK)("the dissector", () => {
  it("reads semantic events, bare and in V-Frames", () => {
    const expected = events
      .map(decodeEvent)
      .map(({ nodeId, timestampMs, vector, dimensions, ttl, label, meta }) => [
        ...[nodeId, `${timestampMs || ""}`, hex(vector), `${dimensions || ""}`, `${ttl || ""}`, label],
        meta.map(([key, value]) => `0a${withLength(key)}12${withLength(value)}`).join("|"),
      ]);
    const names = ["node_id", "timestamp", "vector", "dimensions", "ttl", "label", "meta"].map((one) => `event.${one}`);
    const framed = events.map((event) => framings["v-frame"].wrap(event, 7));
    expect(dissect([...events, ...framed], names)).toEqual([...expected, ...expected]);
  });

  it("reads V-Frames, also in an envelope or a transport packet", () => {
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
    const payloads = [
      ...frames,
      ...frames.map((frame) => encodeEnvelope({ isToGateway: true, hops: 3, name: "node-1", frame })),
      ...frames.map((frame) => encodePacket({ connection: 1, number: 2, ordinal: 3, oldest: 3, frame })),
    ];
    const names = "type flags stream_id frame_seq space_hash modality dtype shape payload document crc";
    const found = dissect(
      payloads,
      names.split(" ").map((name) => `vframe.${name}`),
    );
    expect(found).toEqual([...expected, ...expected, ...expected]);
  });

  it("reads PoR beacons, and mistakes no other payload for a beacon or an event", () => {
    const beacons = [0, 0.25, 1352.047492, 4e9 + 0.5].map((cycles, ordinal) =>
      encodeBeacon(
        { cycles, wantsReply: ordinal % 2 === 1, ordinal, ...(ordinal > 1 && { clock: { us: 7, rate: 1e-5 } }) },
        5,
      ),
    );
    const others = [
      ...[1, 3].map((stream) => encodeOnStream(think(byteSlice(new Uint8Array(13))), stream, 0, 5)),
      ...[[], [0], [1], [2], [10], [10, 200], [2, 0, 255, 255, 0]].map((bytes) => Uint8Array.from(bytes)),
      beacons[1].subarray(0, 40),
      events[0].subarray(0, 2),
    ];
    const found = dissect([...beacons, ...others], ["por.cycles", "por.wants_reply", "event.node_id"]);
    for (const [i, { cycles, wantsReply }] of beacons.map((bytes) => decodeBeacon(bytes, 5)).entries()) {
      expect(Number.parseFloat(found[i][0]!)).toBeCloseTo(cycles, 9);
      expect(["1", "True"].includes(found[i][1]!)).toBe(wantsReply);
    }
    expect(found.slice(beacons.length)).toEqual(others.map(() => ["", "", ""]));
  });
});
