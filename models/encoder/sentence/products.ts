/**
 * Matrix products in TensorFlow.js, which are nearly all of a transformer's work. Matrices are stored by rows.
 * Its WebAssembly is fast only for two plain matrices: a batch dimension or a `transpose` flag makes it ten times slower. It adds each
 * result's terms in their order, so a row's bits depend neither on the other rows nor on SIMD.
 */
import type * as Tf from "@tensorflow/tfjs-core";

export type TensorOps = Pick<typeof Tf, "fused" | "matMul" | "tensor" | "tidy" | "transpose">;

/** Up to about this size, a loop takes less time than a call of the back end; measured on MiniLM's attention. */
const MAX_TERMS_IN_LOOP = 20_000;

/** Returns the function from rows `x` to `x · weightsᵀ + biases`. The weights stay in the back end's memory. */
export function linearMap(
  tf: TensorOps,
  weights: Float32Array,
  biases: Float32Array,
): (rows: Float32Array) => Float32Array {
  const inputs = weights.length / biases.length;
  const b = tf.tidy(() => tf.transpose(tf.tensor(weights, [biases.length, inputs])));
  const bias = tf.tensor(biases);
  return (rows) => valuesOf(tf, () => tf.fused.matMul({ a: tf.tensor(rows, [rows.length / inputs, inputs]), b, bias }));
}

/** Returns `a · b`, where `a` has `inner` columns. */
export function multiply(tf: TensorOps, a: Float32Array, b: Float32Array, inner: number): Float32Array {
  if ((a.length / inner) * b.length <= MAX_TERMS_IN_LOOP) return multiplyInLoop(a, b, inner);
  return valuesOf(tf, () =>
    tf.matMul(tf.tensor(a, [a.length / inner, inner]), tf.tensor(b, [inner, b.length / inner])),
  );
}

function multiplyInLoop(a: Float32Array, b: Float32Array, inner: number): Float32Array {
  const rows = a.length / inner;
  const columns = b.length / inner;
  const product = new Float32Array(rows * columns);
  for (let row = 0; row < rows; row++) {
    for (let column = 0; column < columns; column++) {
      let sum = 0;
      for (let at = 0; at < inner; at++) sum += a[row * inner + at] * b[at * columns + column];
      product[row * columns + column] = sum;
    }
  }
  return product;
}

function valuesOf(tf: TensorOps, compute: () => Tf.Tensor): Float32Array {
  // `tidy` must not return the array: it would search each element for tensors, which takes longer than the product.
  const result = tf.tidy(compute);
  const values = result.dataSync<"float32">();
  result.dispose();
  return values;
}
