/**
 * Detects user code that never returns. A worker thread records its current call of user code in shared memory, and its parent measures
 * the CPU time of that one call. So neither the length of a run nor the load of the machine matters.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type Worker, workerData } from "node:worker_threads";
import { US_PER_S } from "../../../../models/base/units.ts";
import { InputError } from "../../../run/input-error.ts";

const LIMIT_VARIABLE = "RESONANCE_CALLBACK_LIMIT_S";
/** CPU time of one callback of a protocol, which usually takes microseconds. Our choice. */
const DEFAULT_LIMIT_S = 10;
/** Other calls may load a library or place a whole network, and get this multiple of the limit. Our choice. */
const OTHER_CALL_FACTOR = 6;
const POLL_MS = 500;

/** Layout of the record: the number of calls begun and ended (odd during a call), then three zero-terminated texts. */
const TEXT_LENGTH = 256;
const COUNT = 0;
const MODULE = 1;
const CALL = 1 + TEXT_LENGTH;
const NODE = 1 + 2 * TEXT_LENGTH;

/** Creates a thread's record, to be passed as `workerData.userCall`. */
export function createCallRecord(): Int32Array {
  return new Int32Array(new SharedArrayBuffer((NODE + TEXT_LENGTH) * Int32Array.BYTES_PER_ELEMENT));
}

// The worker's side.

const ownRecord = (workerData as { readonly userCall?: Int32Array } | null)?.userCall;
/** The texts in the record, by offset. */
const written: string[] = [];
const watchedFunctions = new WeakSet<object>();

function writeText(record: Int32Array, at: number, text: string): void {
  if (written[at] === text) return;
  written[at] = text;
  const length = Math.min(text.length, TEXT_LENGTH - 1);
  for (let i = 0; i < length; i++) record[at + i] = text.charCodeAt(i);
  record[at + length] = 0;
}

/** Runs user code and records the call. A nested call counts as part of the outer one. */
export function watchCall<A>(module: string, call: string, node: string, work: () => A): A {
  if (ownRecord === undefined || ownRecord[COUNT] & 1) return work();
  writeText(ownRecord, MODULE, module);
  writeText(ownRecord, CALL, call);
  writeText(ownRecord, NODE, node);
  ownRecord[COUNT]++;
  try {
    return work();
  } finally {
    ownRecord[COUNT]++;
  }
}

/**
 * Records all calls of a model's methods, and of the methods of the plain objects that they return. Changes the objects in place.
 * @param levels three reach a protocol's callbacks (`build`, `create`, `onFrame`) and a sensor's samples (`build`, `series`, `read`)
 */
export function watchMethods(owner: unknown, module: string, node = "", levels = 3): void {
  if (ownRecord === undefined || !owner || Object.getPrototypeOf(owner) !== Object.prototype) return;
  for (const [name, { value: method }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
    if (typeof method !== "function" || watchedFunctions.has(method)) continue;
    const createsNode = levels === 2 && (name === "create" || name === "restore");
    const call = `${createsNode ? "node" : name}()`;
    const watched = function (this: unknown, ...args: { readonly name?: string }[]): unknown {
      const caller = createsNode ? (args[0]?.name ?? "") : node;
      const result = watchCall(module, call, caller, () => method.apply(this, args));
      if (levels > 1) watchMethods(result, module, caller, levels - 1);
      return result;
    };
    watchedFunctions.add(watched);
    Reflect.set(owner, name, watched);
  }
}

// The parent's side.

/** User code has exceeded its CPU time. */
export class EndlessLoopError extends InputError {}

function readText(record: Int32Array, at: number): string {
  return String.fromCharCode(...record.subarray(at, record.indexOf(0, at)));
}

/** Names a thread's current call of user code, if any: "loop.ts: start() of node-3". */
export function describeCall(record: Int32Array): string | undefined {
  if ((Atomics.load(record, COUNT) & 1) === 0) return undefined;
  const [module, call, node] = [MODULE, CALL, NODE].map((at) => readText(record, at));
  return `${module}: ${call}${node && ` of ${node}`}`;
}

/**
 * The CPU time that a callback may take.
 * @throws InputError if the environment sets an invalid one
 */
export function callbackLimitS(): number {
  const text = process.env[LIMIT_VARIABLE] || DEFAULT_LIMIT_S;
  if (Number(text) > 0) return Number(text);
  throw new InputError(`${LIMIT_VARIABLE}: found "${text}", expected a number of seconds above 0.`);
}

/**
 * Watches a thread for as long as it runs. Its timers do not keep the process alive.
 * @throws EndlessLoopError once a call of user code exceeds its limit
 */
export async function watchThread(
  worker: Pick<Worker, "threadId" | "cpuUsage">,
  record: Int32Array,
  pollMs = POLL_MS,
): Promise<void> {
  let call = { count: 0, sinceS: 0 };
  while (worker.threadId > 0) {
    await sleep(pollMs, undefined, { ref: false });
    const count = Atomics.load(record, COUNT);
    const name = describeCall(record);
    const isCallback = readText(record, NODE) !== "";
    if (name === undefined) continue;
    const usage = await worker.cpuUsage().catch(() => undefined); // rejected if the thread has ended
    if (usage === undefined || Atomics.load(record, COUNT) !== count) continue;
    const cpuS = (usage.user + usage.system) / US_PER_S;
    if (call.count !== count) call = { count, sinceS: cpuS };
    const limitS = callbackLimitS() * (isCallback ? 1 : OTHER_CALL_FACTOR);
    if (cpuS - call.sinceS > limitS)
      throw new EndlessLoopError(
        `${name} has not returned after ${Number(limitS.toPrecision(6))} s of CPU time. Look for an endless loop: simulated time stands still during a call. If it needs longer, raise ${LIMIT_VARIABLE} (now ${callbackLimitS()}).`,
      );
  }
}
