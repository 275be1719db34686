/** A JavaScript realm with a promise queue of its own, which the simulator empties after each event. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { promiseHooks } from "node:v8";
import vm from "node:vm";

/** Running any script empties the realm's promise queue. */
const EMPTY = new vm.Script("");
/** Node lends objects of its own realm, such as buffers and errors; `instanceof` has to accept them. */
const LENT_TYPES = "Object Array Function Map Set Error TypeError RangeError Uint8Array ArrayBuffer".split(" ");
/** Bounds the memory of an endless loop of promises until the watchdog ends it. Our choice. */
const SETTLED_MAX = 1 << 20;

const scripts = new Map<string, vm.Script>();
/** Promises settled in the current event; `undefined` between events. */
let settled: Promise<unknown>[] | undefined;
const handled = new WeakSet<object>();
let isHooked = false;

/** Watches the promises of this thread from now on. */
function installHooks(): void {
  let latestChild: unknown;
  isHooked = true;
  promiseHooks.createHook({
    settled: (promise) => settled && settled.length < SETTLED_MAX && settled.push(promise),
    // `await` wraps a foreign thenable in a child of the function's promise, and at once derives another from that.
    init(promise, parent) {
      if (parent !== undefined && parent === latestChild) handled.add(parent);
      latestChild = settled !== undefined && parent !== undefined ? promise : undefined;
    },
  });
}

export class Realm {
  readonly global = vm.createContext(vm.constants.DONT_CONTEXTIFY, {
    microtaskMode: "afterEvaluate",
  }) as typeof globalThis;
  /** Makes a function of this realm. A promise job is queued in the realm of its handler, so Node's would run after the simulation. */
  readonly adopt = vm.runInContext("(f) => function (...args) { return f.apply(this, args); }", this.global) as <F>(
    f: F,
  ) => F;
  private readonly files = new Map<string, { exports: unknown }>();

  constructor() {
    const { global, adopt } = this;
    // V8 creates `Temporal` in the realm that first reads it. Read from outside, it would be our own, and lose its clock to the program's.
    vm.runInContext("Temporal", global);
    const { prototype, resolve } = global.Promise;
    const { then } = prototype;
    if (!isHooked) installHooks();
    // biome-ignore lint/suspicious/noThenProperty: this is the realm's Promise
    prototype.then = adopt(function (this: object, ...handlers: unknown[]) {
      handled.add(this);
      return Reflect.apply(
        then,
        this,
        handlers.map((handler) => (typeof handler === "function" ? adopt(handler) : handler)),
      );
    });
    // `await` bypasses `then`, but reads `constructor`. So does `Promise.resolve`, which handles nothing.
    const { Promise: Own } = global;
    Object.defineProperty(prototype, "constructor", {
      get() {
        handled.add(this);
        return Own;
      },
      set(value) {
        Object.defineProperty(this, "constructor", { value, writable: true, configurable: true });
      },
    });
    Own.resolve = function (this: PromiseConstructor, value?: unknown) {
      return value && Object.getPrototypeOf(value) === this.prototype ? value : Reflect.apply(resolve, this, [value]);
    } as typeof resolve;
    for (const name of LENT_TYPES) {
      const own = Reflect.get(global, name);
      const lent = Reflect.get(globalThis, name);
      Object.defineProperty(own, Symbol.hasInstance, {
        value(value: unknown) {
          return Function.prototype[Symbol.hasInstance].call(this, value) || (this === own && value instanceof lent);
        },
      });
    }
  }

  /** Runs promise jobs until none is left. */
  drain(): void {
    EMPTY.runInContext(this.global);
  }

  /**
   * Runs `work`, which must leave no promise jobs, and returns the reasons of the rejections that it left unhandled. Node would report
   * them only after the simulation, and end the process; so each settled promise gets a handler here.
   */
  rejectionsOf(work: () => void): unknown[] {
    const promises: Promise<unknown>[] = [];
    const reasons: unknown[] = [];
    settled = promises;
    try {
      work();
    } finally {
      settled = undefined;
    }
    for (const promise of promises) {
      const isHandled = handled.has(promise);
      promise.then(undefined, (reason) => void (isHandled || reasons.push(reason)));
    }
    if (promises.length > 0) this.drain();
    return reasons;
  }

  /** Loads a CommonJS file of our own dependencies into the realm. It gets other packages from `provided`. */
  load(name: string, provided: { readonly [name: string]: unknown }, parent = import.meta.url): unknown {
    const path = createRequire(parent).resolve(name);
    if (!this.files.has(path)) {
      const source = () => `(function (module, exports, require) {${readFileSync(path, "utf8")}\n})`;
      if (!scripts.has(path)) scripts.set(path, new vm.Script(source(), { filename: path }));
      const module = { exports: {} };
      this.files.set(path, module);
      const requireFile = (next: string) => provided[next] ?? this.load(next, provided, path);
      scripts.get(path)!.runInContext(this.global)(module, module.exports, requireFile);
    }
    return this.files.get(path)!.exports;
  }
}
