/** Turns the bytes of a chosen file into the text that a page works with, and back. */
import { REPLACEMENT } from "../../../../models/data/table/invalid-bytes.ts";
import { decodeText, toFileContent } from "../../../platform/node/file-text.ts";

/** The files that are not UTF-8, by their text, which lacks some of their characters. */
const originals = new Map<string, Uint8Array<ArrayBuffer>>();

/** Decodes a file as the command line does. */
export async function decodeUpload({ content }: { readonly content: Blob }): Promise<string> {
  const bytes = new Uint8Array(await content.arrayBuffer());
  const text = decodeText(bytes);
  if (text.includes(REPLACEMENT)) originals.set(text, bytes);
  return text;
}

/** What to save under an input file's name. It may replace the user's file, so it must lose nothing. */
export function contentToSave(text: string): BlobPart {
  return originals.get(text) ?? toFileContent(text);
}
