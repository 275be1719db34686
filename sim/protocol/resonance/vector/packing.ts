/** The interface of vector packings. The packing is fixed network-wide and not identified on the wire. */
import { CodedError } from "../../../../models/base/codec-errors.ts";

export type VectorErrorCode =
  | "wrong-length" // wrong number of bytes or components
  | "bad-code" // bytes that encode no valid component
  | "not-representable"; // a component that this packing cannot carry

/** The only error that packings throw. */
export class VectorError extends CodedError<VectorErrorCode> {
  override readonly name = "VectorError";
}

/** A packing of vectors into bytes. All functions are pure; bytes that come in are neither kept nor changed. */
export interface Packing {
  /** One-line description. */
  readonly summary: string;
  /** Packed size; only `sparse` depends on `nonZeros`. */
  byteLength(dimensions: number, nonZeros: number): number;
  /** @throws VectorError `not-representable` */
  encode(components: ArrayLike<number>): Uint8Array;
  /**
   * @param dimensions expected number of components
   * @throws VectorError `wrong-length` or `bad-code`, and nothing else
   */
  decode(bytes: Uint8Array, dimensions: number): Int8Array | Float32Array;
}

/** @throws VectorError `wrong-length` unless `dimensions` is valid and the length is as expected */
export function requireLength(bytes: Uint8Array, expected: number, dimensions: number): void {
  if (!Number.isInteger(dimensions) || dimensions < 0)
    throw new VectorError("wrong-length", `A vector cannot have ${dimensions} components.`);
  if (bytes.length !== expected)
    throw new VectorError(
      "wrong-length",
      `A vector of ${dimensions} components takes ${expected} bytes; found ${bytes.length}.`,
    );
}

/** @throws VectorError `not-representable` unless the component is −1, 0 or 1 */
export function requireTrit(component: number, index: number): void {
  if (component !== 0 && component !== 1 && component !== -1)
    throw new VectorError("not-representable", `Component ${index} is ${component}; a trit is -1, 0 or 1.`);
}
