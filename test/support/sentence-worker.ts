/** The thread of `SentenceThread`. */
import { parentPort, workerData } from "node:worker_threads";
import { EncoderError } from "../../models/encoder/encoder-model.ts";
import { openSentenceNetwork } from "../../src/addons/text/neural/sentence/sentence-network.ts";
import { onBackend } from "../../src/platform/node/tensorflow.ts";

// TensorFlow.js detects SIMD by validating a module that uses it.
if (!workerData.hasSimd) WebAssembly.validate = () => false;

await onBackend("training-wasm", async (tf) => {
  if (tf.env().get("WASM_HAS_SIMD_SUPPORT") !== workerData.hasSimd)
    throw new Error("The wrong WebAssembly was loaded.");
  parentPort!.on("message", ({ folder, calls, prompt }) => {
    try {
      const network = openSentenceNetwork(tf, folder, prompt);
      const tensors = tf.memory().numTensors;
      const encoded = calls.flatMap((texts: string[]) => network.encode(texts));
      if (tf.memory().numTensors !== tensors) throw new Error("Encoding leaks tensors.");
      parentPort!.postMessage({ encoded });
    } catch (error) {
      if (!(error instanceof EncoderError)) throw error;
      parentPort!.postMessage({ refusal: error.message });
    }
  });
});
