/** Shares texts among threads that each hold the network. A text's vector depends neither on its batch nor on its thread. */
import { once } from "node:events";
import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { EncodedText, TextNetwork } from "../../../../models/encoder/text-network.ts";
import { machineMemoryBytes } from "../../../platform/node/machine-memory.ts";
import { type Answer, fromAnswer } from "./encode-job.ts";

const WORKER = new URL(`./network-worker.${import.meta.url.endsWith(".ts") ? "ts" : "js"}`, import.meta.url);

/** An interrupt loses one batch in each thread, which is about a second of MiniLM's work. Our choice. */
const BATCH_TEXTS = 16;
/** Loading a network takes about as long as two batches, so a thread needs more to be worth starting. Our choice. */
const TEXTS_PER_THREAD = 4 * BATCH_TEXTS;
/** The machine's memory for each thread: about twice what a model of BERT-base's size takes. Our choice. */
const MEMORY_PER_THREAD_BYTES = 2e9;
/** This many texts take MiniLM about a minute of processor time. Our choice. */
const LONG_ENCODING_TEXTS = 1000;

/**
 * Encodes texts, and hands over each finished batch. The calls of `onBatch` do not overlap.
 * @param network a local one, or `use-lite`
 * @throws EncoderError
 */
export async function encodeInThreads(
  network: TextNetwork,
  texts: readonly string[],
  onBatch: (batch: ReadonlyMap<string, EncodedText>) => Promise<void>,
  threads: number = countThreads(network, texts.length),
): Promise<void> {
  const waiting = [...texts];
  let handover = Promise.resolve();
  const keepBusy = async (): Promise<void> => {
    const worker = new Worker(WORKER, { workerData: network });
    try {
      while (waiting.length > 0) {
        const batch = waiting.splice(0, BATCH_TEXTS);
        worker.postMessage(batch);
        const [answer] = (await once(worker, "message")) as [Answer<readonly EncodedText[]>];
        const encoded = new Map(fromAnswer(answer).map((encoded, at) => [batch[at], encoded]));
        handover = handover.then(() => onBatch(encoded));
        await handover;
      }
    } finally {
      // After a failure, the other threads end with their present batch.
      waiting.length = 0;
      await worker.terminate();
    }
  };
  for (const outcome of await Promise.allSettled(Array.from({ length: threads }, keepBusy)))
    if (outcome.status === "rejected") throw outcome.reason;
}

/** Tells of the native back end before a long encoding. Its gain was measured only for sentence models, in src/tools/bench/README.md. */
export function nativeBackendNotice({ format, backend }: TextNetwork, texts: number): string | undefined {
  if (format !== "sentence" || backend === "native" || texts < LONG_ENCODING_TEXTS) return undefined;
  return "With @tensorflow/tfjs-node, --backend native encodes about twice as fast on one core, but its bits can differ between machines (src/addons/text/README.md#the-native-back-end)";
}

function countThreads({ backend }: TextNetwork, texts: number): number {
  // The native back end has threads of its own.
  if (backend === "native") return 1;
  const most = Math.min(
    availableParallelism(),
    texts / TEXTS_PER_THREAD,
    machineMemoryBytes() / MEMORY_PER_THREAD_BYTES,
  );
  return Math.max(1, Math.floor(most));
}
