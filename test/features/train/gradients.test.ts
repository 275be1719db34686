/** The arithmetic of training: gradients, and the conversion to integers. */
import { describe, expect, it } from "vitest";
import { setupStream } from "../../../models/base/random.ts";
import { createInference } from "../../../models/encoder/trained/network.ts";
import { denseLayers } from "../../../models/encoder/trained/settings.ts";
import { lossAndGradients } from "../../../src/features/train/gradients.ts";
import { quantiseWeights, toNetwork } from "../../../src/features/train/quantise.ts";
import { onBackend } from "../../../src/platform/node/tensorflow.ts";

const random = setupStream("fit", "encoder");
const randomValues = (length) => Float32Array.from({ length }, () => 2 * random() - 1);
const input = { length: 12, channels: 2 };
/** Two convolutions, a dense layer and a head, each with its fan-in. */
const layers = [
  [{ kernel: 3, stride: 2, outputs: 3, pool: 1 }, 6],
  [{ kernel: 2, stride: 1, outputs: 5, pool: 4 }, 6],
  ...denseLayers([4, 4, 3]).map((shape, at) => [shape, at === 0 ? 5 : 4]),
].map(([shape, fanIn]) => ({
  ...shape,
  weights: randomValues(shape.outputs * fanIn),
  biases: randomValues(shape.outputs).map((one) => one / 4),
}));

describe("backpropagation", () => {
  it.each(["softmax", "huber"])("matches the numerical gradient of the %s loss", (loss) =>
    onBackend("js", async (tf) => {
      // Two examples of 12 samples × 2 channels with one-hot targets. `kept: 3` makes the fourth layer the head.
      const batch = { size: 2, inputs: randomValues(48), targets: Float32Array.of(0, 1, 0, 0, 0, 1) };
      const compute = () => lossAndGradients(tf, { input, layers, kept: 3, loss }, batch);
      const { gradients } = compute();
      for (const [at, layer] of layers.entries())
        for (const part of ["weights", "biases"]) {
          expect(gradients[at][part].some((one) => Math.abs(one) > 0.003)).toBe(true);
          for (const [i, value] of [...layer[part].entries()]) {
            // A central difference; the step of 0 restores the value.
            const [up, down] = [1e-3, -1e-3, 0].map((step) => {
              layer[part][i] = value + step;
              return compute().loss;
            });
            expect(gradients[at][part][i]).toBeCloseTo((up - down) / 2e-3, 3);
          }
        }
    }),
  );
});

describe("an integer network", () => {
  it.each(["ternary", "int8"])("with %s weights matches the trained network within activation rounding", (format) => {
    const kept = layers.slice(0, 3);
    const asTrained = kept.map((layer) => {
      const { integers, scales } = quantiseWeights(layer, format);
      return {
        ...layer,
        weights: Float32Array.from(
          integers,
          (one, i) => one * scales[Math.floor((i * layer.outputs) / integers.length)],
        ),
      };
    });
    const examples = Array.from({ length: 50 }, () => Int8Array.from(randomValues(24), (one) => 100 * one));
    const inputScale = 32;
    const integer = createInference(toNetwork(kept, input, format, inputScale, examples));
    const real = createInference(toNetwork(asTrained, input, "float", inputScale, []));
    const largest = Math.max(...examples.flatMap((example) => [...real(example)].map(Math.abs)));
    for (const example of examples)
      for (const [i, one] of integer(example).entries())
        expect(Math.abs(one - real(example)[i])).toBeLessThan(0.03 * largest);
  });
});
