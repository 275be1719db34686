/** File input of a page: drop zone and text decoding. Files stay in the browser. */
import { isNumpyFile } from "../../../../../models/base/numpy-file.ts";
import { detectUtf16 } from "../../../../scenario/utf16.ts";
import { make } from "../dom.ts";

/**
 * Reads a file's text.
 * @param part one of several tables
 * @throws Error with a message for the user
 */
export type ReadText = (file: UploadedFile, part?: string) => Promise<string>;

/** Decodes UTF-16 or UTF-8 without its byte order mark, falling back to ISO 8859-1. A NumPy file keeps one character per byte. */
export async function decodeUpload({ content }: Pick<UploadedFile, "content">): Promise<string> {
  const bytes = new Uint8Array(await content.arrayBuffer());
  if (isNumpyFile(bytes)) return decodeLatin1(bytes);
  const utf16 = detectUtf16(bytes);
  if (utf16 !== undefined) return new TextDecoder(utf16 === "utf16le" ? "utf-16le" : "utf-16be").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return decodeLatin1(bytes);
  }
}

/** Within every browser's limit on the number of arguments. */
const CHUNK_CHARS = 32_768;

/** TextDecoder's "latin1" is really windows-1252. */
function decodeLatin1(bytes: Uint8Array): string {
  const pieces: string[] = [];
  for (let from = 0; from < bytes.length; from += CHUNK_CHARS) {
    pieces.push(String.fromCharCode(...bytes.subarray(from, from + CHUNK_CHARS)));
  }
  return pieces.join("");
}

export interface UploadedFile {
  readonly name: string;
  readonly content: Blob;
}

/** Converts a `FileList`. */
export function toUploadedFiles(files: FileList | null | undefined): readonly UploadedFile[] {
  return [...(files ?? [])].map((file) => ({ name: file.name, content: file }));
}

/**
 * Creates a file chooser that also accepts drops.
 * @param onFiles called with at least one file
 */
export function createDropZone(label: string, onFiles: (files: readonly UploadedFile[]) => void): HTMLElement {
  const input = make("input", { type: "file", multiple: "" });
  const zone = make("label", { class: "log-place" }, make("span", {}, label), input);
  const take = (files: FileList | undefined | null): void => {
    if (files && files.length > 0) onFiles(toUploadedFiles(files));
  };
  input.addEventListener("change", () => take(input.files));
  zone.addEventListener("dragover", (event) => event.preventDefault());
  zone.addEventListener("drop", (event) => {
    event.preventDefault();
    event.stopPropagation(); // the page has its own drop handler
    take(event.dataTransfer?.files);
  });
  return zone;
}
