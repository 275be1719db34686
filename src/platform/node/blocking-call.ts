/** Runs asynchronous work for a caller that cannot await: a worker thread does it while the caller blocks. */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker, workerData } from "node:worker_threads";

interface BlockingCall<Job> {
  readonly job: Job;
  readonly port: MessagePort;
  /** Becomes 1 once the answer is on the port. */
  readonly isDone: Int32Array<SharedArrayBuffer>;
}

type Reply<Answer> = { readonly answer: Answer } | { readonly stack: string };

/**
 * Runs a job in a new thread and blocks until it is done.
 * @throws Error with the stack of an exception in the thread
 */
export function callBlocking<Job, Answer>(program: URL, job: Job): Answer {
  const { port1: replyPort, port2: port } = new MessageChannel();
  const isDone = new Int32Array(new SharedArrayBuffer(4));
  const call: BlockingCall<Job> = { job, port, isDone };
  new Worker(program, { workerData: call, transferList: [port] }).unref();
  Atomics.wait(isDone, 0, 0);
  const reply = receiveMessageOnPort(replyPort)?.message as Reply<Answer>;
  replyPort.close();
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
