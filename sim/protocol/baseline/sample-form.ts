/** Codecs for texts and multi-quantity samples. */
import { roundForText } from "../../base/digits.ts";
import type { PackedQuantities } from "../../base/quantities.ts";
import type { TextTable } from "../../base/texts.ts";

/** Decoders return `undefined` for malformed input and never throw. */
export interface SampleCodec {
  /** JSON key that replaces `value` and `unit`, such as "text". */
  readonly member: string;
  /** @param isShort omit names */
  json(value: number, isShort: boolean): unknown;
  fromJson(encoded: unknown): number | undefined;
  /** Self-delimiting binary form. */
  bytes(value: number): Uint8Array;
  fromBytes(bytes: Uint8Array): { readonly value: number | undefined; readonly length: number } | undefined;
  /**
   * Encodes the sample as the whole payload.
   * @param isText human-readable rather than binary
   */
  alone(value: number, isText: boolean): Uint8Array;
  fromAlone(bytes: Uint8Array, isText: boolean): number | undefined;
  /** How much two samples differ, for a deadband. */
  change(a: number, b: number): number;
}

const utf8 = new TextEncoder();
/** Preserves a byte order mark. */
const exactUtf8 = new TextDecoder("utf-8", { ignoreBOM: true });
const LENGTH_BYTES = 2;
const FLOAT32_BYTES = 4;

/** UTF-8 text, with a 2-byte length prefix where more may follow. */
export class TextCodec implements SampleCodec {
  readonly member = "text";
  readonly #texts: TextTable;

  constructor(texts: TextTable) {
    this.#texts = texts;
  }

  json(value: number): string {
    return this.#texts.textOf(value);
  }
  fromJson(encoded: unknown): number | undefined {
    return typeof encoded === "string" ? this.#texts.numberOf(encoded) : undefined;
  }
  bytes(value: number): Uint8Array {
    const text = this.alone(value);
    const bytes = new Uint8Array(LENGTH_BYTES + text.length);
    new DataView(bytes.buffer).setUint16(0, text.length);
    bytes.set(text, LENGTH_BYTES);
    return bytes;
  }
  fromBytes(bytes: Uint8Array): { readonly value: number | undefined; readonly length: number } | undefined {
    if (bytes.length < LENGTH_BYTES) return undefined;
    const length = LENGTH_BYTES + new DataView(bytes.buffer, bytes.byteOffset).getUint16(0);
    return length > bytes.length ? undefined : { value: this.fromAlone(bytes.subarray(LENGTH_BYTES, length)), length };
  }
  alone(value: number): Uint8Array {
    return utf8.encode(this.#texts.textOf(value));
  }
  fromAlone(bytes: Uint8Array): number | undefined {
    return this.#texts.numberOf(exactUtf8.decode(bytes));
  }
  change(a: number, b: number): number {
    return a === b ? 0 : 1;
  }
}

/** Largest table with one-byte indices. */
const BYTE_CODES = 256;

/** A text as its index in a table shared by nodes and gateway, like a hand-written status code. */
export class TextIndexCodec extends TextCodec {
  readonly #count: number;

  constructor(texts: TextTable) {
    super(texts);
    this.#count = texts.texts.length;
  }

  override bytes(value: number): Uint8Array {
    return Uint8Array.from(this.#isShort ? [value] : [value >>> 8, value & 0xff]);
  }
  override fromBytes(bytes: Uint8Array) {
    const length = this.#isShort ? 1 : 2;
    if (bytes.length < length) return undefined;
    const value = this.#isShort ? bytes[0]! : bytes[0]! * BYTE_CODES + bytes[1]!;
    return { value: value < this.#count ? value : undefined, length };
  }

  get #isShort(): boolean {
    return this.#count <= BYTE_CODES;
  }
}

/** Quantities as numbers: by name, in their order, or as single-precision floats. */
export class QuantitiesCodec implements SampleCodec {
  readonly member = "values";
  readonly #quantities: PackedQuantities;
  readonly #decimals: number | undefined;

  /** @param decimals decimal places in text forms; for the default see {@link roundForText} */
  constructor(quantities: PackedQuantities, decimals?: number) {
    this.#quantities = quantities;
    this.#decimals = decimals;
  }

  json(value: number, isShort: boolean): unknown {
    const encoded = this.#rounded(value);
    return isShort ? encoded : Object.fromEntries(this.#quantities.all.map(({ name }, i) => [name, encoded[i]]));
  }
  fromJson(encoded: unknown): number | undefined {
    if (typeof encoded !== "object" || encoded === null) return undefined;
    const members = encoded as { readonly [name: string]: unknown };
    return this.#numberOf(this.#quantities.all.map(({ name }, i) => members[Array.isArray(encoded) ? i : name]));
  }
  bytes(value: number): Uint8Array {
    const readings = this.#quantities.readingsOf(value);
    const view = new DataView(new ArrayBuffer(FLOAT32_BYTES * readings.length));
    for (const [i, reading] of readings.entries()) view.setFloat32(FLOAT32_BYTES * i, reading);
    return new Uint8Array(view.buffer);
  }
  fromBytes(bytes: Uint8Array) {
    const length = FLOAT32_BYTES * this.#quantities.all.length;
    if (bytes.length < length) return undefined;
    const view = new DataView(bytes.buffer, bytes.byteOffset);
    return { value: this.#numberOf(this.#quantities.all.map((_, i) => view.getFloat32(FLOAT32_BYTES * i))), length };
  }
  alone(value: number, isText: boolean): Uint8Array {
    return isText ? utf8.encode(this.#rounded(value).join()) : this.bytes(value);
  }
  fromAlone(bytes: Uint8Array, isText: boolean): number | undefined {
    if (isText)
      return this.#numberOf(
        exactUtf8
          .decode(bytes)
          .split(",")
          .map((part) => (part === "" ? undefined : Number(part))),
      );
    const read = this.fromBytes(bytes);
    return read?.length === bytes.length ? read.value : undefined;
  }

  /** The largest change of any quantity, as a fraction of its range. */
  change(a: number, b: number): number {
    return this.#quantities.largestChange(a, b);
  }

  #rounded(value: number): readonly number[] {
    return Array.from(this.#quantities.readingsOf(value), (one) => roundForText(one, this.#decimals));
  }

  #numberOf(readings: readonly unknown[]): number | undefined {
    const isComplete = readings.length === this.#quantities.all.length && readings.every(Number.isFinite);
    return isComplete ? this.#quantities.numberOf(readings as readonly number[]) : undefined;
  }
}
