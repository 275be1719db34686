/**
 * SentencePiece's table of replacements, which multilingual models apply before they split a text. `@huggingface/tokenizers` ignores the
 * table and uses NFKC, which differs on stacked accents and decomposed Japanese or Korean, for example.
 * Source: the `Precompiled` normaliser of Python's tokenizers, and its double-array trie in the crate spm_precompiled.
 */

/** Python replaces a grapheme of up to this size as a whole, and any other by its characters. */
const MAX_GRAPHEME_BYTES = 5;
/** The rules of Unicode's annex 29 that matter at that size: a control stands alone, and another character keeps its marks. */
const GRAPHEME =
  /\r\n|(?!\p{Join_Control})[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]|.[\p{Grapheme_Extend}\p{Mc}\p{Join_Control}\p{Emoji_Modifier}\u0E33\u0EB3]*/gu;

/** The fields of a trie's 32-bit unit. */
const LABEL = 0x800000ff;
const HAS_LEAF = 0x100;
const HAS_FAR_OFFSET = 0x200;
const VALUE = 0x7fffffff;
const offsetOf = (unit: number): number => (unit >>> 10) << (unit & HAS_FAR_OFFSET ? 8 : 0);

/** @param base64 the trie's size in bytes, the trie, and the replacements, each of which ends with a zero */
export function characterMap(base64: string): (text: string) => string {
  const bytes = Uint8Array.fromBase64(base64);
  const trie = new Uint32Array(bytes.buffer, 4, new DataView(bytes.buffer).getUint32(0, true) / 4);
  const replacements = bytes.subarray(trie.byteOffset + trie.byteLength);
  const encoder = new TextEncoder();
  const decoder = new TextDecoder();

  /** As in Python, the shortest prefix that has a replacement stands for the whole grapheme. */
  function lookUp(grapheme: string): string | undefined {
    const key = encoder.encode(grapheme);
    if (key.length > MAX_GRAPHEME_BYTES) return undefined;
    let children = offsetOf(trie[0]);
    for (const byte of key) {
      const unit = trie[children ^ byte];
      if (byte === 0 || (unit & LABEL) !== byte) break;
      children ^= byte ^ offsetOf(unit);
      if (unit & HAS_LEAF) {
        const start = trie[children] & VALUE;
        return decoder.decode(replacements.subarray(start, replacements.indexOf(0, start)));
      }
    }
    return undefined;
  }

  return (text) =>
    text.replace(
      GRAPHEME,
      (whole) => lookUp(whole) ?? [...whole].map((character) => lookUp(character) ?? character).join(""),
    );
}
