/** Entry point of a page's worker: handles requests one at a time. */
import "../../platform/browser/node/globals.ts";
import type { UploadRequest } from "../messages.ts";
import { handleSimulationRequest, type SimulationRequest } from "./run-requests.ts";
import { SeedTracker } from "./seed-runner.ts";
import { handleUploadRequest, isUploadRequest } from "./upload-requests.ts";
import type { WorkerRequest, WorkerResponse } from "./worker-messages.ts";

/** Work between checks for messages, which bounds the delay of a cancellation. Our choice. */
const TIME_SLICE_MS = 40;

const port = globalThis as unknown as {
  onmessage: (event: { readonly data: WorkerRequest }) => void;
  postMessage(answer: WorkerResponse, transfer: readonly ArrayBufferLike[]): void;
};
const queue: (SimulationRequest | UploadRequest)[] = [];
/** Unfinished requests by id, with their helpers' progress. */
const pending = new Map<number, SeedTracker>();
/** Finishes advice early. */
let adviceAbort = new AbortController();
let isBusy = false;

port.onmessage = ({ data }) => {
  if (data.kind === "help") pending.get(data.id)?.note(data.place, data.told);
  else if (data.kind === "stop") pending.delete(data.id);
  else if (data.kind === "conclude") adviceAbort.abort();
  else {
    queue.push(data);
    pending.set(data.id, new SeedTracker());
    if (!isBusy) void drainQueue();
  }
};

async function drainQueue(): Promise<void> {
  isBusy = true;
  for (let task = queue.shift(); task !== undefined; task = queue.shift()) {
    await answer(task);
    pending.delete(task.id);
  }
  isBusy = false;
}

async function answer(task: SimulationRequest | UploadRequest): Promise<void> {
  if (isUploadRequest(task)) {
    adviceAbort = new AbortController();
    const respond = (one: WorkerResponse) => {
      if (pending.has(task.id)) port.postMessage(one, []);
    };
    return await handleUploadRequest(task, respond, adviceAbort);
  }
  let sinceMs = performance.now();
  for (const one of handleSimulationRequest(task, pending.get(task.id))) {
    if (!pending.has(task.id)) {
      port.postMessage({ id: task.id, kind: "done" }, []);
      return;
    }
    const isTime = one === undefined || performance.now() - sinceMs >= TIME_SLICE_MS;
    // Progress is throttled to once per time slice.
    if (one !== undefined && (isTime || one.kind !== "progress")) port.postMessage(one, transferables(one));
    if (!isTime) continue;
    await new Promise((resolve) => setTimeout(resolve, one === undefined ? TIME_SLICE_MS : 0));
    sinceMs = performance.now();
  }
}

/** Typed arrays are transferred, not copied. */
function transferables(answer: WorkerResponse): readonly ArrayBufferLike[] {
  return Object.values(answer).flatMap((value) => (ArrayBuffer.isView(value) ? [value.buffer] : []));
}
