/** Lists and extracts the files of a zip archive. */
import { unzipSync } from "fflate";
import { SEPARATORS, type SeparatorName } from "../../../models/data/table/format.ts";
import { sampleLog, toLogText } from "../../../models/data/table/sample.ts";
import { detectTable } from "../../../models/data/table/table-layout.ts";
import { wrapAsLogError } from "../log/log-error.ts";
import type { Part } from "./select-part.ts";
import { packedKind } from "./signatures.ts";
import type { SizeLimit } from "./size-limit.ts";

/** Leading bytes examined to detect a table. */
const SAMPLE_BYTES = 16_384;
/** System files and directories. */
const HIDDEN = /^__MACOSX\/|(?:^|\/)\.|\/$/;

/**
 * Lists all file names without extracting.
 * @throws LogError if the archive is corrupt or too large
 */
export function listZip(bytes: Uint8Array, name: string, limit: SizeLimit): readonly string[] {
  const names: string[] = [];
  unzip(bytes, name, ({ name: path, originalSize }) => {
    limit.add(originalSize);
    names.push(path);
    return false;
  });
  return names;
}

/**
 * Extracts all non-hidden files, each up to its declared size.
 * @throws LogError if the archive is corrupt
 */
export function extractZip(bytes: Uint8Array, name: string): readonly Part<Uint8Array<ArrayBuffer>>[] {
  const files = unzip(bytes, name, ({ name: path }) => !HIDDEN.test(path));
  return Object.entries(files).map(([path, content]) => ({ name: path, content, isTable: holdsTable(content) }));
}

type FileFilter = (file: { readonly name: string; readonly originalSize: number }) => boolean;

function unzip(bytes: Uint8Array, name: string, filter: FileFilter) {
  try {
    return unzipSync(bytes, { filter });
  } catch (error) {
    const remedy = "Copy it again, or unpack it yourself and use the extracted file";
    throw wrapAsLogError(error, `${name} cannot be unpacked: it is truncated, corrupt or password-protected`, remedy);
  }
}

/** Accepts text tables, JSON, maps and nested packed files. */
function holdsTable(content: Uint8Array): boolean {
  if (packedKind(content) !== undefined) return true;
  const head = new TextDecoder().decode(content.subarray(0, SAMPLE_BYTES)).replaceAll("\0", "");
  if (/^\s*(?:[[{]|<(?:\?xml|kml|gpx))/i.test(head)) return true;
  const sample = sampleLog(toLogText(head));
  return (Object.keys(SEPARATORS) as SeparatorName[]).some((separator) =>
    detectTable(sample, separator)?.columns.some(({ kind }) => kind === "number" || kind === "date"),
  );
}
