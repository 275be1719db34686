/** A page's worker pool. Each worker handles one request at a time; idle workers simulate seeds for a running comparison. */
import type { EngineRequest, EngineResponse } from "../messages.ts";
import type { SeedResults, WorkerRequest, WorkerResponse } from "./worker-messages.ts";

/** Time a worker gets to stop before it is terminated. Our choice: the first step of a large world takes as long. */
const STOP_GRACE_MS = 500;

/** A pending request. */
export interface PoolTask {
  readonly request: WorkerRequest;
  readonly onAnswer: (answer: WorkerResponse) => void;
  /** Helper tasks are preempted by user requests. */
  readonly isHelp?: true;
}

interface Slot {
  worker: Worker | undefined;
  task: PoolTask | undefined;
}

type ComparisonRequest = Extract<EngineRequest, { readonly kind: "judge" }>;

/** A comparison, with the seeds already started and its helper tasks. */
interface RunningComparison {
  readonly place: Slot;
  readonly request: ComparisonRequest;
  readonly begun: Set<number>;
  readonly helpers: Set<PoolTask>;
}

export class PageWorkerPool {
  readonly #script: Promise<string>;
  readonly #places: readonly Slot[];
  readonly #waiting: PoolTask[] = [];
  readonly #studies = new Map<number, RunningComparison>();
  readonly #cores: number;
  #last = 0;

  /**
   * @param script URL of the worker script
   * @param cores no helpers start once this many workers are busy
   */
  constructor(script: Promise<string>, workers: number, cores: number) {
    this.#script = script;
    this.#cores = cores;
    this.#places = Array.from({ length: workers }, (): Slot => ({ worker: undefined, task: undefined }));
  }

  nextId(): number {
    return ++this.#last;
  }

  add(task: PoolTask): void {
    this.#waiting.push(task);
    this.#next();
  }

  end(): void {
    for (const { worker } of this.#places) worker?.terminate();
  }

  /** Cancels a task; its final response follows shortly. */
  stop(task: PoolTask): void {
    const { id } = task.request;
    const at = this.#waiting.indexOf(task);
    if (at >= 0) {
      this.#waiting.splice(at, 1);
      task.onAnswer({ id, kind: "done" });
      return;
    }
    const place = this.#places.find((one) => one.task === task);
    if (place === undefined) return;
    place.worker?.postMessage({ id, kind: "stop" } satisfies WorkerRequest);
    setTimeout(() => {
      if (place.task === task) this.#replace(place, { id, kind: "done" });
    }, STOP_GRACE_MS);
  }

  /** Finishes an advice task with the results so far. */
  conclude({ request: { id } }: PoolTask): void {
    const place = this.#places.find(({ task }) => task?.request.id === id);
    place?.worker?.postMessage({ id, kind: "conclude" } satisfies WorkerRequest);
  }

  #next(): void {
    const free = this.#places.find(({ task }) => task === undefined);
    if (free === undefined) {
      const helper = this.#places.find(({ task }) => task?.isHelp);
      if (this.#waiting.length > 0 && helper !== undefined) this.stop(helper.task!);
      return;
    }
    const busy = this.#places.filter(({ task }) => task !== undefined).length;
    const task = this.#waiting.shift() ?? (busy < this.#cores ? this.#help() : undefined);
    if (task === undefined) return;
    free.task = task;
    void this.#begin(free, task);
    this.#next();
  }

  async #begin(place: Slot, task: PoolTask): Promise<void> {
    const fail = (reason: string) => this.#replace(place, { id: task.request.id, kind: "refused", problems: [reason] });
    try {
      const script = await this.#script;
      if (place.task !== task) return;
      place.worker ??= new Worker(script);
    } catch (error) {
      return fail(`This browser does not start the simulator here: ${error}`);
    }
    const { worker } = place;
    worker.onmessage = ({ data }: MessageEvent<WorkerResponse>) => this.#take(place, data);
    worker.onerror = ({ message }) => this.#fail(place, message);
    worker.postMessage(task.request);
    if (task.request.kind === "judge") {
      this.#studies.set(task.request.id, { place, request: task.request, begun: new Set(), helpers: new Set() });
    }
  }

  #fail(place: Slot, message: string): void {
    const id = place.task?.request.id ?? 0;
    this.#replace(place, { id, kind: "refused", problems: [`The simulator stopped: ${message || "out of memory?"}.`] });
  }

  /** Terminates a worker and gives its task this final response. */
  #replace(place: Slot, answer: EngineResponse): void {
    place.worker?.terminate();
    place.worker = undefined;
    this.#take(place, answer);
  }

  #take(place: Slot, answer: WorkerResponse): void {
    const { task } = place;
    if (task?.request.id !== answer.id) return;
    if (answer.kind === "takes") {
      this.#studies.get(answer.id)?.begun.add(answer.place);
      this.#next();
      return;
    }
    const isLast = answer.kind === "done" || answer.kind === "refused";
    if (isLast) {
      place.task = undefined;
      for (const helper of this.#studies.get(answer.id)?.helpers ?? []) this.stop(helper);
      this.#studies.delete(answer.id);
    }
    task.onAnswer(answer);
    if (isLast) this.#next();
  }

  /** A helper task for a seed that nobody has started, if any. */
  #help(): PoolTask | undefined {
    for (const study of this.#studies.values()) {
      const { request, begun } = study;
      const seedIndex = Array.from({ length: request.worlds }, (_, i) => i).find((one) => !begun.has(one));
      // The comparing worker takes the first seed itself.
      if (seedIndex !== undefined && begun.size > 0) return this.#helpWith(study, seedIndex);
    }
    return undefined;
  }

  #helpWith({ place, request, begun, helpers }: RunningComparison, seedIndex: number): PoolTask {
    const { id, asked, worlds } = request;
    const { worker } = place;
    const send = (more: { readonly told?: SeedResults | null }) =>
      worker?.postMessage({ id, kind: "help", place: seedIndex, ...more } satisfies WorkerRequest);
    // `null` hands the seed back to the comparing worker.
    let told: SeedResults | null = null;
    const task: PoolTask = {
      request: { id: this.nextId(), kind: "world", asked, worlds, place: seedIndex },
      isHelp: true,
      onAnswer: (answer) => {
        if (answer.kind === "world") told = answer.told;
        if (answer.kind !== "done" && answer.kind !== "refused") return;
        helpers.delete(task);
        send({ told });
      },
    };
    begun.add(seedIndex);
    helpers.add(task);
    send({});
    return task;
  }
}
