/** TensorFlow.js back ends for neural encoders. Only `wasm` is bit-identical on every machine. */
export const BACKENDS = ["wasm", "native"] as const;

export type Backend = (typeof BACKENDS)[number];
