import { crc32 as original } from "node:zlib";
import { expect, it } from "vitest";
import { crc32 } from "../../../../src/addons/browser/platform/node/zlib.ts";

it.each([
  ["no data", ""],
  ["text beyond ASCII", "Kühlraum 🌡"],
  ["part of a buffer", Uint8Array.from({ length: 300 }, (_, at) => at * 7).subarray(5, 290)],
  ["16-bit words", Uint16Array.of(1, 40_000)],
])("the page's CRC-32 of %s is Node's, also when it continues another", (_, data) => {
  for (const before of [undefined, 0xfedc_ba98]) expect(crc32(data, before)).toBe(original(data, before));
});
