/** Writes a table as RFC 4180 CSV, in UTF-8 chunks. */
import { quoteCsvCell } from "../../../../reports/csv.ts";
import type { SizeLimit } from "./size-limit.ts";

/** In characters. */
const CHUNK_LENGTH = 2 ** 20;

export class CsvWriter {
  readonly pieces: Uint8Array<ArrayBuffer>[] = [];
  readonly #limit: SizeLimit;
  readonly #encoder = new TextEncoder();
  #text = "";

  constructor(limit: SizeLimit) {
    this.#limit = limit;
  }

  /** @throws LogError if the size limit is exceeded */
  row(cells: readonly string[]): void {
    let line = "";
    for (const [at, cell] of cells.entries()) line += at === 0 ? quoteCsvCell(cell) : `,${quoteCsvCell(cell)}`;
    this.#text += `${line}\n`;
    if (this.#text.length >= CHUNK_LENGTH) this.end();
  }

  end(): void {
    const piece = this.#encoder.encode(this.#text);
    this.#limit.add(piece.length);
    this.pieces.push(piece);
    this.#text = "";
  }
}
