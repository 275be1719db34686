/** Runs asynchronous work for a caller that cannot await: a worker thread does it while the caller blocks. */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker, workerData } from "node:worker_threads";
import { threadDeathError } from "./thread-death.ts";

interface BlockingCall<Job> {
  readonly job: Job;
  readonly port: MessagePort;
  /** Becomes 1 once the answer is on the port, or the thread has died. */
  readonly isDone: Int32Array<SharedArrayBuffer>;
}

type Reply<Answer> = { readonly answer: Answer } | { readonly stack: string };

/** A long step of a call, such as "Downloading a model (91 MB)", with the fraction done if that is known. */
export interface TaskProgress {
  readonly task: string;
  readonly done?: number;
}

/** Shows what a blocked thread waits for. */
export interface CallObserver {
  onProgress(progress: TaskProgress): void;
  /** Surrounds each wait, during which the thread handles no event. */
  around?(wait: () => void): void;
}

/** Progress is passed on at this interval, which is frequent enough to look live. */
const POLL_MS = 100;

let observer: CallObserver | undefined;

/** Sets the observer of this thread's calls, which are made deep in the set-up of a run. */
export function observeBlockingCalls(next: CallObserver | undefined): void {
  observer = next;
}

/** Worker side: reports progress to the caller's observer. */
export function reportTask(progress: TaskProgress): void {
  (workerData as BlockingCall<unknown>).port.postMessage(progress);
}

/**
 * A blocked caller receives no events, so it would wait for ever for a thread that has died. This small thread in between starts the
 * worker, and reports its end.
 */
const SUPERVISOR = `
const threads = process.getBuiltinModule("worker_threads");
const { program, call, deathPort } = threads.workerData;
const report = (cause) => {
  deathPort.postMessage(cause);
  Atomics.store(call.isDone, 0, 1);
  Atomics.notify(call.isDone, 0);
};
const reportError = (error) => report({ code: error?.code, message: String(error?.stack ?? error) });
try {
  new threads.Worker(new URL(program), { workerData: call, transferList: [call.port] }).on("error", reportError).on("exit", report);
} catch (error) {
  reportError(error);
}`;

/**
 * Runs a job in a new thread and blocks until it is done.
 * @throws Error with the stack of an exception in the thread, or if the thread dies
 */
export function callBlocking<Job, Answer>(program: URL, job: Job): Answer {
  const { port1: replyPort, port2: port } = new MessageChannel();
  const isDone = new Int32Array(new SharedArrayBuffer(4));
  const call: BlockingCall<Job> = { job, port, isDone };
  const { port1: deaths, port2: deathPort } = new MessageChannel();
  const data = { program: program.href, call, deathPort };
  new Worker(SUPERVISOR, { eval: true, workerData: data, transferList: [port, deathPort] }).unref();
  let reply = undefined as Reply<Answer> | undefined;
  const wait = (): void => {
    for (let hasEnded = false; !hasEnded;) {
      hasEnded = Atomics.wait(isDone, 0, 0, POLL_MS) !== "timed-out";
      for (let next = receiveMessageOnPort(replyPort); next !== undefined; next = receiveMessageOnPort(replyPort)) {
        if ("task" in next.message) observer?.onProgress(next.message);
        else reply = next.message;
      }
    }
  };
  if (observer?.around) observer.around(wait);
  else wait();
  const death = receiveMessageOnPort(deaths)?.message;
  replyPort.close();
  deaths.close();
  if (reply === undefined)
    throw threadDeathError(typeof death === "number" ? death : Object.assign(new Error(), death));
  if ("stack" in reply) throw new Error(reply.stack);
  return reply.answer;
}

/**
 * Worker side: runs the job and wakes the caller.
 * @param transferablesOf buffers of the answer to transfer instead of copying
 */
export async function serveBlockingCall<Job, Answer>(
  work: (job: Job) => Promise<Answer>,
  transferablesOf: (answer: Answer) => ArrayBuffer[] = () => [],
): Promise<void> {
  const { job, port, isDone } = workerData as BlockingCall<Job>;
  try {
    const answer = await work(job);
    port.postMessage({ answer }, transferablesOf(answer));
  } catch (error) {
    port.postMessage({ stack: String(error instanceof Error ? error.stack : error) });
  }
  Atomics.store(isDone, 0, 1);
  Atomics.notify(isDone, 0);
  port.close();
}
