/** Base85 codec for embedding bytes in a script element; denser than base64. */

/** Z85's alphabet (https://rfc.zeromq.org/spec/32/) with `<` and `&` replaced, so that the text contains no markup. */
const ALPHABET = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?_~>()[]{}@%$#";
const GROUP_BYTES = 4;
const GROUP_CHARACTERS = 5;

/** Encodes bytes. A final group of n bytes takes n + 1 characters. */
export function encodeBase85(bytes: Uint8Array): string {
  const pieces: string[] = [];
  for (let from = 0; from < bytes.length; from += GROUP_BYTES) {
    const length = Math.min(GROUP_BYTES, bytes.length - from);
    let number = 0;
    for (let i = 0; i < GROUP_BYTES; i++) number = number * 256 + (bytes[from + i] ?? 0);
    let group = "";
    for (let i = 0; i < GROUP_CHARACTERS; i++) {
      group = ALPHABET[number % 85] + group;
      number = Math.floor(number / 85);
    }
    pieces.push(group.slice(0, length + 1));
  }
  return pieces.join("");
}

/** Decodes the output of {@link encodeBase85}. */
export function decodeBase85(text: string): Uint8Array<ArrayBuffer> {
  const values = new Uint8Array(128);
  for (let i = 0; i < ALPHABET.length; i++) values[ALPHABET.charCodeAt(i)] = i;
  const bytes = new Uint8Array(Math.floor((text.length * GROUP_BYTES) / GROUP_CHARACTERS));
  for (let from = 0, to = 0; from < text.length; from += GROUP_CHARACTERS, to += GROUP_BYTES) {
    let number = 0;
    // Padding with the highest digit keeps the remaining bytes intact.
    for (let i = 0; i < GROUP_CHARACTERS; i++) {
      const code = text.charCodeAt(from + i);
      number = number * 85 + (Number.isNaN(code) ? 84 : values[code]);
    }
    for (let i = GROUP_BYTES - 1; i >= 0; i--) {
      if (to + i < bytes.length) bytes[to + i] = number % 256;
      number = Math.floor(number / 256);
    }
  }
  return bytes;
}
