/** The TensorFlow.js back ends that can run a neural encoder. Only `wasm` gives the same bits on every machine. */
export const BACKENDS = ["wasm", "native"] as const;

export type Backend = (typeof BACKENDS)[number];
