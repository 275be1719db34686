/** Reads hidden states from a file of `numpy.save` (numpy.lib.format, versions 1 to 3). */
import { BoundedCache } from "../../../../../models/base/bounded-cache.ts";
import { isNumpyFile, NUMPY_MAGIC } from "../../../../../models/base/numpy-file.ts";
import { ProtocolSettingError } from "../../../../../sim/protocol/framework/protocol-model.ts";
import { toFloat16Bits } from "../../../../../sim/protocol/resonance/vector/float16.ts";
import { FLOAT16_BYTES } from "./quantisation.ts";

/** Hidden states, with a row for each token. */
export interface Recording {
  readonly rows: number;
  readonly dimensions: number;
  /** Row by row, as little-endian float16. */
  readonly f16Bytes: Uint8Array;
}

/** Our choice, since every worker holds a copy: 4,096 tokens of 4,096 float32 values fit. */
export const RECORDING_LIMIT = { bytes: 70_000_000, remedy: "save fewer tokens, or save them as float16" } as const;
export const SAVE_RECORDING =
  "save one layer's output with numpy.save(FILE, numpy.ascontiguousarray(states, 'float32'))";

const ELEMENT_BYTES = new Map([
  ["<f2", FLOAT16_BYTES],
  ["<f4", Float32Array.BYTES_PER_ELEMENT],
]);
/** The default of `max_header_size` in numpy.load. */
const HEADER_BYTES_MAX = 10_000;
/** A float16's exponent bits, all set for infinity and NaN. */
const EXPONENT_BITS = 0x7c00;

/** Every protocol and seed asks for its file again. */
const recordings = new BoundedCache<Recording>(2);

/**
 * Parses a file, and rounds float32 to float16, which is a V-Frame's finest type.
 * @param content one character per byte
 * @throws ProtocolSettingError unless it holds the states of one sequence
 */
export function readRecording(content: string): Recording {
  // A page's files are not checked before they are read.
  if (content.length > RECORDING_LIMIT.bytes)
    throw refusal(`the file has more than ${RECORDING_LIMIT.bytes / 1e6} MB`, RECORDING_LIMIT.remedy);
  return recordings.get(content, () => {
    const { shape, elementBytes, dataAt } = readHeader(content);
    const [rows, dimensions] = matrixShape(shape);
    const found = content.length - dataAt;
    const needed = rows * dimensions * elementBytes;
    if (found !== needed) throw refusal(`the file has ${found} bytes of values, but its shape needs ${needed}`);
    return { rows, dimensions, f16Bytes: toFloat16(bytesOf(content.slice(dataAt)), elementBytes, dimensions) };
  });
}

function readHeader(content: string): { shape: readonly number[]; elementBytes: number; dataAt: number } {
  if (!isNumpyFile(content)) throw refusal("the file is not in NumPy's .npy format");
  // Two bytes of version precede the header's length, which has two bytes in version 1, and four since.
  const lengthAt = NUMPY_MAGIC.length + 2;
  const headerAt = lengthAt + (content.charCodeAt(NUMPY_MAGIC.length) === 1 ? 2 : 4);
  const length = bytesOf(content.slice(lengthAt, headerAt).padEnd(4, "\0")).getUint32(0, true);
  const header = content.slice(headerAt, headerAt + Math.min(length, HEADER_BYTES_MAX));
  const sizes = /'shape': *\(([\d, ]*)\)/.exec(header)?.[1];
  if (sizes === undefined || header.length !== length) throw refusal("the file's header is damaged");
  const type = /'descr': *'([<>|]\w{1,8})'/.exec(header)?.[1] ?? "unknown";
  const elementBytes = ELEMENT_BYTES.get(type);
  if (elementBytes === undefined) throw refusal(`the array's type is ${type}, not float16 (<f2) or float32 (<f4)`);
  if (!/'fortran_order': *False/.test(header)) throw refusal("the array is stored by columns (Fortran order)");
  return { shape: (sizes.match(/\d+/g) ?? []).map(Number), elementBytes, dataAt: headerAt + length };
}

/** Drops a batch axis of one. */
function matrixShape(shape: readonly number[]): readonly number[] {
  const matrix = shape.length === 3 && shape[0] === 1 ? shape.slice(1) : shape;
  if (matrix.length === 2 && !matrix.includes(0)) return matrix;
  if (shape.includes(0)) throw refusal("the array is empty");
  throw refusal(
    `the array's shape is (${shape.join(", ")}), not (tokens, dimensions) or (1, tokens, dimensions)`,
    "save states.reshape(-1, states.shape[-1]), which has a row for each token",
  );
}

function toFloat16(data: DataView, elementBytes: number, dimensions: number): Uint8Array {
  const elements = data.byteLength / elementBytes;
  const halves = new DataView(new ArrayBuffer(elements * FLOAT16_BYTES));
  let setBits = 0;
  for (let i = 0; i < elements; i++) {
    const at = i * elementBytes;
    const bits = elementBytes === FLOAT16_BYTES ? data.getUint16(at, true) : toFloat16Bits(data.getFloat32(at, true));
    if ((bits & EXPONENT_BITS) === EXPONENT_BITS)
      throw refusal(
        `the value at [${Math.floor(i / dimensions)}, ${i % dimensions}] is NaN or beyond float16's ±65504`,
        "run the model in float32; if its states are finite but too large, divide them by a constant",
      );
    setBits |= bits;
    halves.setUint16(i * FLOAT16_BYTES, bits, true);
  }
  if ((setBits & EXPONENT_BITS) === 0)
    throw refusal(
      "all values are below 6.1e-5, where float16 loses its precision",
      "multiply the states by a constant",
    );
  return new Uint8Array(halves.buffer);
}

function bytesOf(text: string): DataView {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return new DataView(bytes.buffer);
}

function refusal(cause: string, remedy: string = SAVE_RECORDING): ProtocolSettingError {
  return new ProtocolSettingError(cause, ["recording"], remedy);
}
