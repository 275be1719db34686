/** Writes a table as RFC 4180 CSV, in UTF-8 chunks. */
import type { Limit } from "./limit.ts";

/** In characters. */
const PIECE = 2 ** 20;
const NEEDS_QUOTES = /[",\r\n]|^\s|\s$/;

export class CsvWriter {
  readonly pieces: Uint8Array<ArrayBuffer>[] = [];
  readonly #limit: Limit;
  readonly #encoder = new TextEncoder();
  #text = "";

  constructor(limit: Limit) {
    this.#limit = limit;
  }

  /** @throws LogError if the size limit is exceeded */
  row(cells: readonly string[]): void {
    let line = "";
    for (const [at, cell] of cells.entries()) line += at === 0 ? quoted(cell) : `,${quoted(cell)}`;
    this.#text += `${line}\n`;
    if (this.#text.length >= PIECE) this.end();
  }

  end(): void {
    const piece = this.#encoder.encode(this.#text);
    this.#limit.add(piece.length);
    this.pieces.push(piece);
    this.#text = "";
  }
}

function quoted(cell: string): string {
  return NEEDS_QUOTES.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}
