/** A pool of Web Workers that run the engine. Each starts on demand and handles one request at a time. */
import type { EngineRequest, EngineResponse, RequestBody } from "../messages.ts";

/** Enough for two comparisons and two animations at once, even on few cores. Our choice. */
export const MAX_WORKERS = 4;
/** Time a worker gets to stop before it is terminated. Our choice: the first step of a large world takes as long. */
const STOP_GRACE_MS = 500;

export type WorkerRequest =
  | EngineRequest
  /** Finishes the `advise` request with this id, using the results so far. */
  | { readonly id: number; readonly kind: "conclude" }
  /** The first message: what the worker needs to start others. */
  | { readonly kind: "start"; readonly script: string; readonly workers: number };

export interface RequestHandle {
  /** Cancels the request. Its only further response is `done`, which follows shortly. */
  readonly stop: () => void;
  /** Finishes advice early with the results so far. */
  readonly conclude: () => void;
}

interface Task {
  readonly request: EngineRequest;
  readonly onResponse: (response: EngineResponse) => void;
  isStopped?: true;
}

interface Slot {
  worker?: Worker | undefined;
  task?: Task | undefined;
}

export class WorkerPool {
  readonly workers: number;
  readonly #script: Promise<{ readonly text: string; readonly url: string }>;
  readonly #slots: readonly Slot[];
  readonly #waiting: Task[] = [];
  #lastId = 0;

  /** @param script source text of the bundled engine */
  constructor(script: string | Promise<string>, workers: number) {
    this.workers = workers;
    this.#script = Promise.resolve(script).then((text) => ({
      text,
      url: URL.createObjectURL(new Blob([text], { type: "text/javascript" })),
    }));
    this.#slots = Array.from({ length: workers }, () => ({}));
  }

  /** Queues a request. The last response is `done` or `refused`. */
  add(body: RequestBody, onResponse: Task["onResponse"]): RequestHandle {
    const task: Task = { request: { ...body, id: ++this.#lastId }, onResponse };
    this.#waiting.push(task);
    this.#startNext();
    return { stop: () => this.#stop(task), conclude: () => void this.#notify(task, "conclude") };
  }

  /** Terminates all workers. */
  end(): void {
    for (const { worker } of this.#slots) worker?.terminate();
    void this.#script.then(({ url }) => URL.revokeObjectURL(url));
  }

  #stop(task: Task): void {
    const done = { id: task.request.id, kind: "done" } as const;
    task.isStopped = true;
    if (this.#waiting.includes(task)) {
      this.#waiting.splice(this.#waiting.indexOf(task), 1);
      task.onResponse(done);
      return;
    }
    const slot = this.#notify(task, "stop");
    setTimeout(() => {
      if (slot?.task === task) this.#terminate(slot, done);
    }, STOP_GRACE_MS);
  }

  /** Sends a message about a running task. @returns its slot */
  #notify(task: Task, kind: "stop" | "conclude"): Slot | undefined {
    const slot = this.#slots.find((slot) => slot.task === task);
    slot?.worker?.postMessage({ id: task.request.id, kind } satisfies WorkerRequest);
    return slot;
  }

  #startNext(): void {
    const slot = this.#slots.find(({ task }) => task === undefined);
    const task = slot && this.#waiting.shift();
    if (slot !== undefined && task !== undefined) void this.#start(slot, task);
  }

  async #start(slot: Slot, task: Task): Promise<void> {
    const fail = (reason: string) =>
      this.#terminate(slot, { id: task.request.id, kind: "refused", problems: [reason] });
    slot.task = task;
    try {
      const { text, url } = await this.#script;
      if (slot.task !== task) return;
      if (slot.worker === undefined) {
        slot.worker = new Worker(url);
        slot.worker.postMessage({ kind: "start", script: text, workers: this.workers } satisfies WorkerRequest);
      }
    } catch (error) {
      return fail(`The simulator failed to start in this browser: ${error}`);
    }
    slot.worker.onmessage = ({ data }: MessageEvent<EngineResponse>) => this.#receive(slot, data);
    slot.worker.onerror = ({ message }) => fail(`The simulator stopped: ${message || "out of memory?"}.`);
    slot.worker.postMessage(task.request);
  }

  /** Terminates a worker and gives its task this final response. */
  #terminate(slot: Slot, response: EngineResponse): void {
    slot.worker?.terminate();
    slot.worker = undefined;
    this.#receive(slot, response);
  }

  #receive(slot: Slot, response: EngineResponse): void {
    const { task } = slot;
    if (task?.request.id !== response.id) return;
    const isLast = response.kind === "done" || response.kind === "refused";
    if (isLast) slot.task = undefined;
    // A worker sees a stop only between steps, and a late result would appear in the view that has replaced its own.
    if (!task.isStopped) task.onResponse(response);
    else if (isLast) task.onResponse({ id: response.id, kind: "done" });
    if (isLast) this.#startNext();
  }
}
