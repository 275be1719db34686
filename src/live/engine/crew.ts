/** A page's worker pool. Each worker handles one request at a time; idle workers simulate seeds for a running comparison. */
import type { Answer, Request } from "../messages.ts";
import type { Told, WorkerAnswer, WorkerRequest } from "./port.ts";

/** Time a worker gets to stop before it is terminated. Our choice: the first step of a large world takes as long. */
const PATIENCE_MS = 500;

/** A pending request. */
export interface Task {
  readonly request: WorkerRequest;
  readonly onAnswer: (answer: WorkerAnswer) => void;
  /** Helper tasks are preempted by user requests. */
  readonly isHelp?: true;
}

interface Place {
  worker: Worker | undefined;
  task: Task | undefined;
}

type Judge = Extract<Request, { readonly kind: "judge" }>;

/** A comparison, with the seeds already started and its helper tasks. */
interface Study {
  readonly place: Place;
  readonly request: Judge;
  readonly begun: Set<number>;
  readonly helpers: Set<Task>;
}

export class Crew {
  readonly #script: Promise<string>;
  readonly #places: readonly Place[];
  readonly #waiting: Task[] = [];
  readonly #studies = new Map<number, Study>();
  readonly #cores: number;
  #last = 0;

  /**
   * @param script URL of the worker script
   * @param cores no helpers start once this many workers are busy
   */
  constructor(script: Promise<string>, workers: number, cores: number) {
    this.#script = script;
    this.#cores = cores;
    this.#places = Array.from({ length: workers }, (): Place => ({ worker: undefined, task: undefined }));
  }

  number(): number {
    return ++this.#last;
  }

  add(task: Task): void {
    this.#waiting.push(task);
    this.#next();
  }

  end(): void {
    for (const { worker } of this.#places) worker?.terminate();
  }

  /** Cancels a task; its final response follows shortly. */
  stop(task: Task): void {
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
    }, PATIENCE_MS);
  }

  /** Finishes an advice task with the results so far. */
  conclude({ request: { id } }: Task): void {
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

  async #begin(place: Place, task: Task): Promise<void> {
    const fail = (reason: string) => this.#replace(place, { id: task.request.id, kind: "refused", problems: [reason] });
    try {
      const script = await this.#script;
      if (place.task !== task) return;
      place.worker ??= new Worker(script);
    } catch (error) {
      return fail(`This browser does not start the simulator here: ${error}`);
    }
    const { worker } = place;
    worker.onmessage = ({ data }: MessageEvent<WorkerAnswer>) => this.#take(place, data);
    worker.onerror = ({ message }) => this.#fail(place, message);
    worker.postMessage(task.request);
    if (task.request.kind === "judge") {
      this.#studies.set(task.request.id, { place, request: task.request, begun: new Set(), helpers: new Set() });
    }
  }

  #fail(place: Place, message: string): void {
    const id = place.task?.request.id ?? 0;
    this.#replace(place, { id, kind: "refused", problems: [`The simulator stopped: ${message || "out of memory?"}.`] });
  }

  /** Terminates a worker and gives its task this final response. */
  #replace(place: Place, answer: Answer): void {
    place.worker?.terminate();
    place.worker = undefined;
    this.#take(place, answer);
  }

  #take(place: Place, answer: WorkerAnswer): void {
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
  #help(): Task | undefined {
    for (const study of this.#studies.values()) {
      const { request, begun } = study;
      const world = Array.from({ length: request.worlds }, (_, i) => i).find((one) => !begun.has(one));
      // The comparing worker takes the first seed itself.
      if (world !== undefined && begun.size > 0) return this.#helpWith(study, world);
    }
    return undefined;
  }

  #helpWith({ place, request, begun, helpers }: Study, world: number): Task {
    const { id, asked, worlds } = request;
    const { worker } = place;
    const tell = (more: { readonly told?: Told | null }) =>
      worker?.postMessage({ id, kind: "help", place: world, ...more } satisfies WorkerRequest);
    // `null` hands the seed back to the comparing worker.
    let told: Told | null = null;
    const task: Task = {
      request: { id: this.number(), kind: "world", asked, worlds, place: world },
      isHelp: true,
      onAnswer: (answer) => {
        if (answer.kind === "world") told = answer.told;
        if (answer.kind !== "done" && answer.kind !== "refused") return;
        helpers.delete(task);
        tell({ told });
      },
    };
    begun.add(world);
    helpers.add(task);
    tell({});
    return task;
  }
}
