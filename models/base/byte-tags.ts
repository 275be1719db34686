/**
 * Byte tags, as in ns-3: a number that follows one byte through the simulated network, and takes no space in a frame. It identifies a
 * payload without a timestamp. Views share tags, and the copies made here keep them; any other copy loses them.
 */

const TAGS = Symbol("tags");

/** The tags are stored by offset. */
type TaggedBuffer = ArrayBufferLike & { [TAGS]?: Map<number, number> };

/** Most processes tag nothing, and their copies need no look-up. */
let isUsed = false;

/** Tags the byte at an index. */
export function setTag(bytes: Uint8Array, tag: number, at = 0): void {
  const buffer: TaggedBuffer = bytes.buffer;
  buffer[TAGS] ??= new Map();
  buffer[TAGS].set(bytes.byteOffset + at, tag);
  isUsed = true;
}

/** The tag of the first byte, if it has one. */
export function readTag(bytes: Uint8Array): number | undefined {
  return bytes.length === 0 ? undefined : (bytes.buffer as TaggedBuffer)[TAGS]?.get(bytes.byteOffset);
}

/** Like `target.set(source, at)`, with tags. Those of a reused buffer's overwritten bytes are removed. */
export function writeBytes(target: Uint8Array, source: Uint8Array, at = 0): void {
  target.set(source, at);
  if (!isUsed) return;
  const tags = (source.buffer as TaggedBuffer)[TAGS];
  const old = (target.buffer as TaggedBuffer)[TAGS];
  if (tags === undefined && old === undefined) return;
  for (let i = 0, from = source.byteOffset, to = target.byteOffset + at; i < source.length; i++) {
    const tag = tags?.get(from + i);
    if (tag === undefined) old?.delete(to + i);
    else setTag(target, tag, at + i);
  }
}

/** Like `bytes.slice()`, with tags. */
export function copyBytes(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const copy = new Uint8Array(bytes.length);
  writeBytes(copy, bytes);
  return copy;
}
