/** Extracts the text from gzip, zip, .xlsx and Parquet files, which may be nested. Each format's libraries load on demand. */

import { concatBytes } from "../../../../models/base/bytes.ts";
import { LogError, wrapAsLogError } from "../../../input/log/log-error.ts";
import { packedKind } from "../../../input/packed-signatures.ts";
import { selectPart } from "./select-part.ts";
import { SizeLimit } from "./size-limit.ts";

type Bytes = Uint8Array<ArrayBuffer>;

/** By Parquet codec. Not the type of hyparquet, which the published declarations cannot import. */
type Compressors = { readonly [codec: string]: (input: Uint8Array, outputLength: number) => Uint8Array };

/** Platform-specific decompressors. */
export interface Unpackers {
  /**
   * Streams chunks, so that it can be aborted.
   * @throws Error for corrupt input
   */
  readonly gunzip: (bytes: Bytes) => AsyncIterable<Bytes>;
  /** Codecs for Parquet pages. */
  readonly compressors: () => Promise<Compressors>;
}

/** A packed file and the part to extract. */
export interface PackedFile {
  readonly bytes: Bytes;
  /** For messages. */
  readonly name: string;
  /** Selects a file in an archive or a sheet; `book.xlsx#Sheet2` for a sheet in an archive. */
  readonly part?: string | undefined;
  /** Maximum unpacked size in bytes. */
  readonly most?: number | undefined;
}

/** Nesting limit; allows a workbook in a zip archive in gzip. */
const MAX_DEPTH = 3;

/**
 * Unpacks a file to chunks of text in its original encoding; binary tables become UTF-8 CSV.
 * @throws LogError if the file is corrupt or too large, or the table is ambiguous
 */
export async function unpackFile(file: PackedFile, unpackers: Unpackers): Promise<readonly Bytes[]> {
  let pieces: readonly Bytes[] = [file.bytes];
  let { part } = file;
  const limit = new SizeLimit(file.name, file.most);
  for (let depth = 0; depth < MAX_DEPTH && packedKind(pieces[0] ?? new Uint8Array()) !== undefined; depth++) {
    const bytes = pieces.length === 1 ? pieces[0] : (concatBytes(pieces) as Bytes);
    const layer = await unpackLayer({ ...file, bytes, part }, limit.fresh(), unpackers);
    ({ pieces, part } = layer);
  }
  if (part === undefined) return pieces;
  throw new LogError({ path: "file", cause: `${file.name} has no part "${part}"`, cure: "Omit the part after #" });
}

/** Returns the pieces, and the part selector for the next layer. */
async function unpackLayer({ bytes, name, part }: PackedFile, limit: SizeLimit, unpackers: Unpackers) {
  const kind = packedKind(bytes);
  if (kind === "gzip") return { pieces: await gunzipAll(bytes, name, limit, unpackers), part };
  if (kind === "parquet") {
    const { parquetToCsv } = await import("./parquet.ts");
    return { pieces: await parquetToCsv(bytes, { name, limit, compressors: await unpackers.compressors() }), part };
  }
  const { extractZip, listZip } = await import("./zip.ts");
  const entries = listZip(bytes, name, limit.fresh());
  const names = entries.map(({ path }) => path);
  if (names.includes("xl/workbook.xml")) {
    const { workbookToCsv } = await import("./workbook.ts");
    return { pieces: workbookToCsv(entries, { name, part, limit }), part: undefined };
  }
  if (names.includes("[Content_Types].xml") || names.includes("mimetype"))
    throw new LogError({
      path: "file",
      cause: `${name} is an office document, but not an .xlsx workbook`,
      cure: "Open it in the program that created it, and save the table as .xlsx or CSV",
    });
  const { name: memberName, content } = selectPart(extractZip(entries), { name, part, kind: "file" });
  const innerPart = part?.split("#").slice(memberName.split("#").length).join("#");
  return { pieces: [content], part: innerPart || undefined };
}

async function gunzipAll(bytes: Bytes, name: string, limit: SizeLimit, { gunzip }: Unpackers): Promise<Bytes[]> {
  const pieces: Bytes[] = [];
  try {
    for await (const piece of gunzip(bytes)) {
      limit.add(piece.length);
      pieces.push(piece);
    }
  } catch (error) {
    const remedy = "Copy it again from its source";
    throw wrapAsLogError(error, `${name} cannot be unpacked: it is truncated or corrupt`, remedy);
  }
  return pieces;
}
