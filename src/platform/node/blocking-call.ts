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
  Atomics.wait(isDone, 0, 0);
  const reply = receiveMessageOnPort(replyPort)?.message as Reply<Answer> | undefined;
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
