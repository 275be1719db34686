/** Worker thread that fits networks: answers each job with its progress, and then with its networks. */
import { parentPort } from "node:worker_threads";
import { onBackend } from "../../platform/node/tensorflow.ts";
import { setLoading } from "../../platform/node/thread.ts";
import { inputErrorLines } from "../../run/input-error.ts";
import { fitJob, type NetworkName } from "./fit-model.ts";
import type { FitAnswer, FitRequest } from "./train-threads.ts";

const REPORT_INTERVAL_MS = 100;
let reportedMs = 0;

async function report(network: NetworkName, done: number): Promise<void> {
  if (done > 0 && done < 1 && performance.now() - reportedMs < REPORT_INTERVAL_MS) return;
  reportedMs = performance.now();
  parentPort!.postMessage({ progress: { network, done } });
}

async function answerJob({ backend, set, job }: FitRequest): Promise<FitAnswer> {
  try {
    return await onBackend(backend === "wasm" ? "training-wasm" : backend, (tf) => {
      setLoading(false);
      return fitJob(tf, set, job, report);
    });
  } catch (error) {
    setLoading(false);
    const refusal = inputErrorLines(error);
    if (refusal === undefined) throw error;
    return { refusal };
  }
}

parentPort?.on("message", async (request: FitRequest) => parentPort!.postMessage(await answerJob(request)));
