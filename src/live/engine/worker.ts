/** Entry point of a page's worker: handles requests one at a time. */
import "./node/globals.ts";
import type { OnLog } from "../messages.ts";
import { answerOnLog, isOnLog } from "./advise.ts";
import { answersTo, type Task } from "./answers.ts";
import type { WorkerAnswer, WorkerRequest } from "./port.ts";
import { Help } from "./worlds.ts";

/** Work between checks for messages, which bounds the delay of a cancellation. Our choice. */
const AT_A_TIME_MS = 40;

const port = globalThis as unknown as {
  onmessage: (event: { readonly data: WorkerRequest }) => void;
  postMessage(answer: WorkerAnswer, transfer: readonly ArrayBufferLike[]): void;
};
const open: (Task | OnLog)[] = [];
/** Unfinished requests by id, with their helpers' progress. */
const wanted = new Map<number, Help>();
/** Finishes advice early. */
let ending = new AbortController();
let isAtWork = false;

port.onmessage = ({ data }) => {
  if (data.kind === "help") wanted.get(data.id)?.note(data.place, data.told);
  else if (data.kind === "stop") wanted.delete(data.id);
  else if (data.kind === "conclude") ending.abort();
  else {
    open.push(data);
    wanted.set(data.id, new Help());
    if (!isAtWork) void work();
  }
};

async function work(): Promise<void> {
  isAtWork = true;
  for (let task = open.shift(); task !== undefined; task = open.shift()) {
    await answer(task);
    wanted.delete(task.id);
  }
  isAtWork = false;
}

async function answer(task: Task | OnLog): Promise<void> {
  if (isOnLog(task)) {
    ending = new AbortController();
    const tell = (one: WorkerAnswer) => {
      if (wanted.has(task.id)) port.postMessage(one, []);
    };
    return await answerOnLog(task, tell, ending);
  }
  let sinceMs = performance.now();
  for (const one of answersTo(task, wanted.get(task.id))) {
    if (!wanted.has(task.id)) {
      port.postMessage({ id: task.id, kind: "done" }, []);
      return;
    }
    const isTime = one === undefined || performance.now() - sinceMs >= AT_A_TIME_MS;
    // Progress is throttled to once per time slice.
    if (one !== undefined && (isTime || one.kind !== "progress")) port.postMessage(one, buffersOf(one));
    if (!isTime) continue;
    await new Promise((resolve) => setTimeout(resolve, one === undefined ? AT_A_TIME_MS : 0));
    sinceMs = performance.now();
  }
}

/** Typed arrays are transferred, not copied. */
function buffersOf(answer: WorkerAnswer): readonly ArrayBufferLike[] {
  return Object.values(answer).flatMap((value) => (ArrayBuffer.isView(value) ? [value.buffer] : []));
}
