/** A program on one node, from boot to crash: its event loop and timers. */
import type { EventEmitter } from "node:events";
import { inspect } from "node:util";
import { US_PER_MS } from "../../../../../models/base/units.ts";
import type { GuestHost } from "../../../../../sim/guest/guest-host.ts";
import { watchCall } from "../../user-modules/watchdog.ts";
import type { ProgramBundle } from "./bundle-format.ts";
import type { Realm } from "./realm.ts";
import { describeCrash, mapFrames } from "./stacks.ts";

export type Callback = (...args: unknown[]) => unknown;
/** The exports of a module. */
export type Members = { [name: string]: unknown };

/** Our choice, as for the timers of protocol modules. */
const IMMEDIATE_ROUNDS_MAX = 100_000;
/** Node treats longer delays as 1 ms. */
const DELAY_MAX_MS = 2 ** 31 - 1;

/** What Node lends calls these of the real `process`: EventTarget to throw, `url.parse` to warn, and `path.resolve`. */
const SIMULATED_CALLS = { nextTick, emitWarning() {}, cwd: () => "/" };
const REAL_CALLS = { nextTick: process.nextTick, emitWarning: process.emitWarning, cwd: process.cwd };

// All queues are empty when an event ends, so one variable tells whose code is running.
export let current: Process;
let ticks: (() => unknown)[] = [];
let immediates: Timer[] = [];

/** The host of the running program. After a crash it throws, so that promise jobs that were already queued have no effect. */
export function host(): GuestHost {
  if (current.hasEnded) throw new Error("The program has ended");
  return current.host;
}

/** `process.nextTick` */
export function nextTick(callback: Callback, ...args: unknown[]): void {
  ticks.push(args.length === 0 ? callback : () => callback(...args));
}

export class Process {
  readonly host: GuestHost;
  readonly realm: Realm;
  readonly bundle: ProgramBundle;
  readonly bootUs: number;
  readonly timers = new Map<number, Timer>();
  /** Its `process` and `console`, and what it has assigned to `globalThis`. */
  readonly globals: { process?: EventEmitter; [name: PropertyKey]: unknown } = Object.create(null);
  lastTimer = 0;
  hasEnded = false;

  constructor(host: GuestHost, realm: Realm, bundle: ProgramBundle) {
    this.host = host;
    this.realm = realm;
    this.bundle = bundle;
    this.bootUs = host.clockUs();
  }

  /** Handles an event, and then ticks, promise jobs and immediates in Node's order until none is left. */
  turn(callback: () => unknown): void {
    if (this.hasEnded) return;
    Object.assign(process, SIMULATED_CALLS);
    current = this;
    try {
      watchCall(this.bundle.file, "the program", this.host.name, () => {
        this.settle(callback);
        for (let round = 1; immediates.length > 0 && !this.hasEnded; round++) {
          for (const immediate of immediates.splice(0)) this.settle(() => immediate.fire());
          if (round === IMMEDIATE_ROUNDS_MAX) this.crash(new Error("setImmediate() in a loop never lets time pass"));
        }
      });
    } finally {
      Object.assign(process, REAL_CALLS);
      current = undefined!;
      immediates = [];
    }
  }

  /** Calls the program. An exception goes to its `uncaughtException` listeners, or crashes it. */
  attempt(callback: () => unknown, isLastResort = false): void {
    try {
      if (!this.hasEnded) callback();
    } catch (error) {
      if (isLastResort) this.crash(error);
      else this.attempt(() => this.globals.process?.emit("uncaughtException", error) || this.crash(error), true);
    }
  }

  /** Ends the program and reboots its node. */
  crash(error: unknown): void {
    if (this.hasEnded) return;
    const { reason, place } = describeCrash(error, this.bundle);
    this.log(inspect(error));
    this.hasEnded = true;
    this.host.crash(reason, place);
  }

  log(text: string): void {
    if (!this.hasEnded) this.host.log(mapFrames(text, this.bundle).replace(/\n$/, ""));
  }

  private settle(callback: () => unknown): void {
    ticks = [callback];
    while (ticks.length > 0) {
      const reasons = this.realm.rejectionsOf(() => {
        while (ticks.length > 0) {
          const due = ticks;
          ticks = [];
          for (const tick of due) this.attempt(tick);
          if (ticks.length === 0) this.realm.drain();
        }
      });
      for (const reason of reasons)
        ticks.push(() => {
          if (!this.globals.process?.emit("unhandledRejection", reason)) throw reason;
        });
    }
  }
}

/** A timeout, an interval or, without a delay, an immediate. A node runs until it fails, so `unref` changes nothing. */
export class Timer {
  readonly #id = ++current.lastTimer;
  readonly #delayMs: number | undefined;
  readonly #repeats: boolean;
  #callback: (() => unknown) | undefined;

  constructor(callback: Callback, args: unknown[], delayMs?: number, repeats = false) {
    if (typeof callback !== "function") throw new TypeError("The callback of a timer must be a function");
    this.#callback = () => callback.apply(this, args);
    this.#delayMs = delayMs === undefined || (delayMs >= 1 && delayMs <= DELAY_MAX_MS) ? delayMs : 1;
    this.#repeats = repeats;
    if (delayMs === undefined) immediates.push(this);
    else this.refresh();
  }

  refresh(): this {
    if (this.#callback === undefined) return this;
    host().setTimer(this.#id, Math.trunc(this.#delayMs!) * US_PER_MS);
    current.timers.set(this.#id, this);
    return this;
  }

  fire(): void {
    if (this.#repeats) this.refresh();
    else current.timers.delete(this.#id);
    this.#callback?.();
  }

  close(): void {
    this.#callback = undefined;
    if (current.timers.delete(this.#id)) current.host.cancelTimer(this.#id);
  }

  [Symbol.toPrimitive](): number {
    return this.#id;
  }
}
ignoreCalls(Timer, "ref unref hasRef");

/** Adds chainable methods for what has no counterpart in the simulation. */
export function ignoreCalls(type: { prototype: object }, names: string): void {
  for (const name of names.split(" "))
    Reflect.set(type.prototype, name, function (this: unknown) {
      return this;
    });
}

const clear = (timer?: Timer | number) => (timer instanceof Timer ? timer : current.timers.get(Number(timer)))?.close();

/** `node:timers` */
export const timers = {
  setTimeout: (callback: Callback, ms?: number, ...args: unknown[]) => new Timer(callback, args, Number(ms)),
  setInterval: (callback: Callback, ms?: number, ...args: unknown[]) => new Timer(callback, args, Number(ms), true),
  setImmediate: (callback: Callback, ...args: unknown[]) => new Timer(callback, args),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};
