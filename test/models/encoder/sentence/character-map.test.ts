import { expect, it } from "vitest";
import { characterMap } from "../../../../models/encoder/sentence/character-map.ts";

/** Writes SentencePiece's table, wastefully: each prefix has a block of 256 units for its children. */
function compile(rules: { [key: string]: string }): string {
  const trie = new Uint32Array(256 * 32);
  trie[0] = (1 << 10) | 0x200; // the far form of the offset 256
  let [blocks, replacements] = [2, ""];
  for (const [key, replacement] of Object.entries(rules)) {
    let [unit, children] = [0, 256];
    for (const byte of Buffer.from(key)) {
      unit = children ^ byte;
      trie[unit] ||= ((unit ^ (256 * blocks++)) << 10) | byte;
      children = unit ^ (trie[unit] >>> 10);
    }
    trie[unit] |= 0x100;
    trie[children] = 0x80000000 | Buffer.byteLength(replacements);
    replacements += `${replacement}\0`;
  }
  return Buffer.concat([
    Buffer.from(Uint32Array.of(trie.byteLength, ...trie).buffer),
    Buffer.from(replacements),
  ]).toString("base64");
}

const TABLE = compile({ ﬂ: "fl", "\x07": "", "e\u0323": "ẹ", "e\u0323\u0302": "ệ", "ハ\u3099": "バ" });

/** The results are those of Python's tokenizers 0.23 with this table. */
const CASES = [
  ["replaces and deletes characters", "ﬂow\x07 e ½\0", "flow e ½\0"],
  ["drops the second of two accents", "e\u0323\u0302", "ẹ"],
  ["takes a long grapheme by its characters", "ハ\u3099 ﬂ\u0323\u0302", "ハ\u3099 fl\u0323\u0302"],
  ["keeps an accent after a control", "\x07\u0302", "\u0302"],
];

it.each(CASES)("%s", (_, text, expected) => {
  expect(characterMap(TABLE)(text)).toBe(expected);
});
