/** `resonance frame` encodes, decodes and dumps V-Frames, a binary format of a header, tensors ("slices") and a CRC-32. */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { decodeFrame } from "../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../sim/protocol/resonance/v-frames/encode.ts";
import { Opener, Sealer } from "../../../../sim/protocol/resonance/v-frames/encryption.ts";
import { parseFrameDescription, parseSession } from "../../../../src/addons/sockets/frame/frame-input.ts";
import { decodedDocument, dumpFrame } from "../../../../src/addons/sockets/frame/frame-output.ts";
import { called } from "../../../cli/call.ts";
import { resonance } from "../../../cli/launch.ts";
import { type Temporary, temporaryFolder } from "../../../cli/temporary.ts";

let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
});
afterAll(() => temporary.remove());

const DESCRIPTION = {
  type: "Think",
  streamId: 4660,
  frameSeq: "18446744073709551615",
  spaceHash32: 2451163210,
  slices: [{ dtype: "F16", shape: [1, 2], values: [1, -2] }],
};
/** DESCRIPTION as a frame, without its CRC. */
const HEX = "0100000034120000ffffffffffffffff0100000000000000040000004ac81992000102010000000200000000" + "3c00c0";
const key = "11".repeat(32);
const salt = "22".repeat(12);

const described = (fields: object, { hasKey = false } = {}) =>
  parseFrameDescription(JSON.stringify({ ...DESCRIPTION, ...fields }), hasKey);
const bytesOf = (fields: object) => encodeFrame(described(fields).frame);
/** 1 and −2 as little-endian float16. */
const PAYLOAD = Uint8Array.of(0, 0x3c, 0, 0xc0);

describe("resonance frame", () => {
  it("encodes an encrypted and compressed frame to a file, and decodes it", async () => {
    const path = join(temporary.folder, "frame.bin");
    const file = temporary.write("f.json", JSON.stringify({ ...DESCRIPTION, flags: ["ZSTD", "XCHACHA"] }));
    const session = ["--key", key, "--salt", salt];
    const written = await called("frame", "encode", file, "--out", path, ...session);
    expect(written).toEqual({ code: 0, stdout: "", stderr: `${readFileSync(path).length} bytes are in ${path}.\n` });
    const { code, stdout } = await called("frame", "decode", path, "--json", ...session);
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toEqual({
      version: 1,
      type: 0,
      typeName: "Think",
      flags: 3,
      flagNames: ["ZSTD", "XCHACHA"],
      streamId: 4660,
      frameSeq: "18446744073709551615",
      numSlices: "1",
      sliceLen: [4],
      spaceHash32: 2451163210,
      modality: 0,
      modalityName: "text",
      slices: [
        {
          dtype: 1,
          dtypeName: "F16",
          shape: [1, 2],
          bytes: 4,
          sha256: createHash("sha256").update(PAYLOAD).digest("hex"),
        },
      ],
      crc32: readFileSync(path).readUInt32LE(readFileSync(path).length - 4),
      warnings: [],
    });
  });

  it("reports the error in an invalid frame, and exits with code 2", async () => {
    const bytes = Buffer.from(bytesOf({}));
    expect(bytes.toString("hex").slice(0, -8)).toBe(HEX);
    bytes[40] ^= 1;
    const storedCrc = bytes.readUInt32LE(bytes.length - 4);
    const crc = `0x${storedCrc.toString(16).padStart(8, "0")}`;
    const { code, stdout, stderr } = resonance(["frame", "decode", "-", "--hex"], {
      input: ` ${bytes.toString("hex")}\n`,
    });
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    const problem = `bad-crc at offset 47: found ${crc}, expected 0x`;
    expect(stderr).toContain(problem);
    const bad = join(temporary.folder, "bad.bin");
    writeFileSync(bad, bytes);
    const inspected = await called("frame", "inspect", bad);
    expect(inspected.code).toBe(2);
    expect(inspected.stdout).toMatch(/^ {3}24 {2}04 00 00 00 +slice_len\[0\] +4 bytes$/m);
    expect(await called("frame", "decode", join(temporary.folder, "none.bin"))).toMatchObject({ code: 2, stdout: "" });
  });
});

describe("a frame description", () => {
  it("can be the decoder's JSON output with payloads, and encodes to the same bytes", () => {
    const slices = [
      { dtype: 2, values: [-1, 2] },
      { dtype: "Q4", values: [1, 2, 3] },
      { dtype: 16, values: [0, 1] },
      { text: "é" },
      { json: { a: [1] } },
      { dtype: "I8", hex: "0x 01 02" },
    ];
    const bytes = bytesOf({ type: 4, flags: 4, modality: "audio", slices });
    const document = decodedDocument(decodeFrame(bytes), true);
    const again = parseFrameDescription(JSON.stringify(document), false);
    expect(encodeFrame(again.frame)).toEqual(bytes);
  });

  it.each([
    ["{", /not JSON/],
    ["[]", /The description is \[\]; expected an object/],
    [{ type: "Thnk" }, /type is "Thnk"; expected Think \(0\), Cache \(1\)/],
    [{ streamID: 1 }, /unknown field "streamID"; did you mean streamId\?/],
    [{ streamId: 2 ** 32 }, /streamId is 4294967296; expected a whole number of 32 bits/],
    [{ frameSeq: -1 }, /frameSeq is -1/],
    [{ frameSeq: 2 ** 53 }, /^frameSeq .*string.*2\^53/],
    [{ version: 2 }, /version is 2; expected 1/],
    [{ flags: 8 }, /flags is 8/],
    [{ flags: ["XCHACHA"] }, /give --key and --salt/],
    [{ slices: {} }, /slices is \{\}; expected a list/],
    [{ slices: [{ dtype: "F16" }] }, /slices\[0\] needs exactly one of values, json, text, hex, base64; it has 0/],
    [{ slices: [{ dtype: "F32", values: [] }] }, /slices\[0\]\.dtype is "F32"/],
    [{ slices: [{ dtype: 2, hex: "123" }] }, /3 hexadecimal digits/],
    [{ slices: [{ dtype: 2, hex: "xy" }] }, /contains "x"/],
    [{ slices: [{ dtype: 2, base64: "??" }] }, /expected base64/],
    [{ slices: [{ dtype: 2, values: ["1"] }] }, /expected a list of numbers/],
    [{ slices: [{ values: [1], shape: [-1] }] }, /slices\[0\]\.shape\[0\] is -1/],
    [{ slices: [{ values: [1e6] }] }, /out-of-range: found element 0 of 1000000/],
  ])("is rejected if invalid: %j", (given, message) => {
    const text = typeof given === "string" ? given : JSON.stringify({ ...DESCRIPTION, ...given });
    expect(() => parseFrameDescription(text, false)).toThrow(message);
  });
});

describe("a dump", () => {
  it("shows every byte of a plaintext frame exactly once, at any truncation", () => {
    const whole = bytesOf({});
    for (let length = 0; length <= whole.length; length++) {
      const { fields, problem } = dumpFrame(whole.subarray(0, length), undefined);
      expect(fields.map(({ hex }) => hex).join("")).toBe(Buffer.from(whole.subarray(0, length)).toString("hex"));
      expect(problem === null).toBe(length === whole.length);
    }
  });

  it("shows the content of an encrypted body if the key and direction are right", () => {
    const opener = (direction: string | undefined) => new Opener(parseSession({ key, salt, direction })!);
    const sealer = new Sealer({
      key: new Uint8Array(32).fill(0x11),
      salt: new Uint8Array(12).fill(0x22),
      direction: "initiator",
    });
    const bytes = encodeFrame(described({ flags: ["XCHACHA"] }, { hasKey: true }).frame, { sealer });
    const withoutKey = dumpFrame(bytes, undefined);
    expect(withoutKey.problem).toBeNull();
    expect(withoutKey.notes).toEqual([expect.stringMatching(/--key.*--salt/)]);
    expect(dumpFrame(bytes, opener(undefined))).toMatchObject({
      notes: expect.arrayContaining([expect.stringContaining("F16 [1, 2], 4 bytes: 00 3c 00 c0")]),
      problem: null,
    });
    expect(dumpFrame(bytes, opener("responder")).problem).toContain("bad-seal");
  });
});
