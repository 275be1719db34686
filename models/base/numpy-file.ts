/** Recognises the files of `numpy.save`. Inputs reach models as text, which for these has one character per byte. */

/** From numpy.lib.format. */
export const NUMPY_MAGIC = "\x93NUMPY";

/** Whether a file's bytes, or its text, are those of a `.npy` file. */
export function isNumpyFile(content: Uint8Array | string): boolean {
  const start = typeof content === "string" ? content : String.fromCharCode(...content.subarray(0, NUMPY_MAGIC.length));
  return start.startsWith(NUMPY_MAGIC);
}
