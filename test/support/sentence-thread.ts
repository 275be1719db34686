/** Runs sentence models in a thread of their own, since a test's thread may hold the copy of TensorFlow.js that `use-lite` has. */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { EncoderError } from "../../models/encoder/encoder-model.ts";

export class SentenceThread {
  readonly #worker: Worker;

  constructor({ hasSimd = true } = {}) {
    this.#worker = new Worker(new URL("./sentence-worker.ts", import.meta.url), { workerData: { hasSimd } });
  }

  /** @param calls the texts of each call of `encode` */
  async encode(
    folder: string,
    calls: readonly (readonly string[])[],
    prompt?: string,
  ): Promise<{ vector: Float32Array; operations: number }[]> {
    this.#worker.postMessage({ folder, calls, prompt });
    const [{ encoded, refusal }] = await once(this.#worker, "message");
    if (refusal !== undefined) throw new EncoderError(refusal, [], "");
    return encoded;
  }

  async close(): Promise<void> {
    await this.#worker.terminate();
  }
}
