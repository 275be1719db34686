/** Node's modules for programs. Those without I/O, clocks or promises are lent; the others are replaced. */
import { Console } from "node:console";
import type { EventEmitter } from "node:events";
import type * as Stream from "node:stream";
import { US_PER_MS, US_PER_S } from "../../../../../models/base/units.ts";
import { ipOf, resolveHost } from "./addresses.ts";
import { createDgram } from "./dgram.ts";
import { abortError } from "./errors.ts";
import { uptimeUs } from "./globals.ts";
import { createNet } from "./net.ts";
import { type Callback, current, host, type Members, nextTick, timers } from "./process.ts";
import type { Realm } from "./realm.ts";

type Abortable = { signal?: AbortSignal };

const PROMISIFY = Symbol.for("nodejs.util.promisify.custom");
/** Names that interoperation code looks for. */
const PROBED = ["__esModule", "then"];
/** The members that are lent, by module. */
const LENT: { readonly [module: string]: RegExp } = {
  buffer: /^(?!Blob|File|Buffer|SlowBuffer)/,
  crypto: /^(?:create(?:Hash|Hmac|Cipheriv|Decipheriv|SecretKey)|hash|timingSafeEqual|(?:pbkdf2|scrypt|hkdf)Sync)$/,
  path: /./,
  querystring: /./,
  string_decoder: /./,
  url: /./,
  util: /^(?:format|inherits|inspect|is[A-Z]|parseArgs|strip|Text|types)/,
  "util/types": /./,
};

/** Packages import much that they never use, so a stand-in can be imported and extended, and throws when it is called. */
export function refuse(name: string): object {
  const fail = () => {
    throw new Error(`${name} is not simulated`);
  };
  const stub: object = new Proxy(class {}, {
    get: (target, key) =>
      typeof key === "symbol" || key in target || PROBED.includes(key)
        ? Reflect.get(target, key)
        : refuse(`${name}.${key}`),
    getPrototypeOf: () => new Proxy({}, { get: (_, key) => Reflect.get(stub, key) }), // bundlers copy a module's prototype
    apply: fail,
    construct: fail,
  });
  return stub;
}

/** Completes a module: each other function of Node's is lent or refused. */
function complete(name: string, module: Members = {}): Members {
  // A guest's platform is Linux on every host.
  const real = process.getBuiltinModule(name === "path" ? "path/posix" : name) as Members;
  for (const [key, { value, get }] of Object.entries(Object.getOwnPropertyDescriptors(real)))
    if (key in module) continue;
    else if (LENT[name]?.test(key)) module[key] = real[key];
    else if (typeof value === "function" || (get && name === "crypto")) module[key] = refuse(`${name}.${key}`);
  return module;
}

function createCrypto(): Members {
  const fill = <View extends ArrayBufferView>(view: View, offset = 0, size = view.byteLength - offset) => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength).subarray(offset, offset + size);
    for (let i = 0; i < bytes.length; i++) bytes[i] = host().random() * 256;
    return view;
  };
  const withCallback =
    (draw: (...args: number[]) => unknown) =>
    (...args: unknown[]) => {
      const done = typeof args.at(-1) === "function" ? (args.pop() as Callback) : undefined;
      const value = draw(...(args as number[]));
      return done ? void timers.setImmediate(done, null, value) : value;
    };
  const randomUUID = () => {
    const bytes = fill(Buffer.alloc(16));
    [bytes[6], bytes[8]] = [(bytes[6] & 0x0f) | 0x40, (bytes[8] & 0x3f) | 0x80]; // version 4 (RFC 9562 §5.4)
    return bytes.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  };
  const web = { getRandomValues: fill, randomUUID, subtle: refuse("crypto.subtle") };
  const randomInt = withCallback(
    (min, max = 0) => Math.min(min, max) + Math.floor(host().random() * Math.abs(max - min)),
  );
  return {
    ...web,
    webcrypto: web,
    randomFillSync: fill,
    randomInt,
    randomBytes: withCallback((size) => fill(Buffer.alloc(size))),
  };
}

/** The `process` of the running program. */
export function createProcess(Emitter: typeof EventEmitter, env: Members, exit: (code: unknown) => void): EventEmitter {
  const hrtime = ([s, ns] = [0, 0]) => {
    const us = uptimeUs() - s * US_PER_S - ns / US_PER_MS;
    return [Math.floor(us / US_PER_S), (us % US_PER_S) * US_PER_MS];
  };
  const write = (text: unknown) => current.log(`${text}`) ?? true;
  return Object.assign(new Emitter(), {
    ...{ env: { ...env }, argv: ["node", `/${current.bundle.file}`], pid: 1, platform: "linux", cwd: () => "/" },
    ...{ version: process.version, versions: { node: process.versions.node } },
    ...{ stdout: { fd: 1, write }, stderr: { fd: 2, write } },
    ...{ nextTick, exit, emitWarning: write, uptime: () => uptimeUs() / US_PER_S },
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(uptimeUs()) * 1000n }),
  });
}

/** The `console` of the running program, which writes to its node's log. */
function createConsole(): Console {
  const stdout = { write: (text: string) => current.log(text) } as unknown as NodeJS.WritableStream;
  const own = new Console({ stdout, ignoreErrors: false, colorMode: false });
  const startsUs = new Map<unknown, number>();
  const timeLog = (label = "default") => own.log(`${label}: ${(uptimeUs() - startsUs.get(label)!) / US_PER_MS}ms`);
  return Object.assign(own, {
    time: (label = "default") => void startsUs.set(label, uptimeUs()),
    timeLog,
    timeEnd: timeLog,
  });
}

/** Creates a realm's modules, and the handlers of the host's network events. */
export function createModules(realm: Realm) {
  const { global } = realm;
  const buffer = complete("buffer", { Buffer: global.Buffer });
  const Emitter = realm.load("events/", {}) as typeof EventEmitter;
  const provided = { buffer, events: Emitter, "process/": { nextTick }, "string_decoder/": complete("string_decoder") };
  const stream = realm.load("readable-stream/lib/ours/browser.js", provided) as typeof Stream;
  const net = createNet(Emitter, stream);
  const dgram = createDgram(Emitter);
  const crypto = complete("crypto", createCrypto());

  const promisify = (call: Callback & { [PROMISIFY]?: Callback }) =>
    call[PROMISIFY] ??
    Object.entries(timerPromises).find(([name]) => Reflect.get(timers, name) === call)?.[1] ??
    function (this: unknown, ...args: unknown[]) {
      return new global.Promise((resolve, reject) =>
        call.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value))),
      );
    };
  const iterate = (subscribe: (push: Callback) => () => unknown, { signal }: Abortable = {}) => {
    const values = new stream.Readable({ objectMode: true, read() {}, ...(signal && { signal }) });
    const stop = subscribe((value) => values.push({ value }));
    return values
      .once("close", stop)
      .map(({ value }) => value)
      [Symbol.asyncIterator]();
  };
  const wait = (schedule: (fire: Callback) => unknown, value: unknown, { signal }: Abortable = {}) =>
    new global.Promise((resolve, reject) => {
      const abort = () => reject(abortError(signal!));
      if (signal?.aborted) abort();
      signal?.addEventListener("abort", abort);
      schedule(() => resolve(signal?.removeEventListener("abort", abort) ?? value));
    });
  const sleep = (ms: number, value?: unknown, options?: Abortable) =>
    wait((fire) => timers.setTimeout(fire, ms), value, options);
  const immediate = (value?: unknown, options?: Abortable) => wait(timers.setImmediate, value, options);
  const timerPromises = {
    setTimeout: sleep,
    setImmediate: immediate,
    scheduler: { wait: (ms: number, options?: Abortable) => sleep(ms, undefined, options), yield: () => immediate() },
    setInterval: (ms: number, value: unknown, options?: Abortable) =>
      iterate((push) => timers.clearInterval.bind(null, timers.setInterval(push, ms, value)), options),
  };
  Reflect.set(Emitter, "on", (emitter: EventEmitter, event: string, options?: Abortable) =>
    iterate((push) => {
      const listener = (...args: unknown[]) => push(args);
      return emitter.on(event, listener).off.bind(emitter, event, listener);
    }, options),
  );
  const lookUp = (name: string, options?: { all?: boolean }) => {
    const found = { address: ipOf(resolveHost(name)), family: 4 };
    return options?.all ? [found] : found;
  };
  const dnsPromises = complete("dns/promises", {
    lookup: (name: string, options: object) => global.Promise.resolve(lookUp(name, options)),
  });
  const lookup = (name: string, options: object, done = options as Callback) => {
    const found = lookUp(name, options);
    timers.setImmediate(done, null, ...(Array.isArray(found) ? [found] : [found.address, found.family]));
  };
  const channel = () => ({ hasSubscribers: false, publish() {} });
  const replaced: { [name: string]: Members } = {
    dgram: dgram.module,
    diagnostics_channel: { channel, tracingChannel: channel },
    dns: { lookup: Object.assign(lookup, { [PROMISIFY]: dnsPromises.lookup }), promises: dnsPromises },
    net: net.module,
    os: { EOL: "\n", hostname: () => host().name, platform: () => "linux", networkInterfaces: () => ({}) },
    perf_hooks: { performance: global.performance },
    timers: { ...timers, promises: timerPromises },
    tty: { isatty: () => false },
    util: {
      promisify: Object.assign(promisify, { custom: PROMISIFY }),
      deprecate: (call: Callback) => call,
      debuglog: () => () => {},
    },
  };
  const modules: Members = {
    buffer,
    crypto,
    events: Emitter,
    stream,
    "stream/promises": stream.promises,
    "dns/promises": dnsPromises,
    "timers/promises": timerPromises,
  };
  for (const name of ["assert/strict", "assert"]) {
    const own: Members = { rejects: refuse("assert.rejects"), doesNotReject: refuse("assert.doesNotReject") };
    const get = (real: object, key: string) => (Object.hasOwn(own, key) ? own[key] : Reflect.get(real, key));
    modules[name] = new Proxy(process.getBuiltinModule(name)!, { get });
    own.strict = modules["assert/strict"];
  }
  for (const name of Object.keys({ ...LENT, ...replaced })) modules[name] ??= complete(name, replaced[name]);
  Object.defineProperty(global, "crypto", { value: crypto.webcrypto, writable: true });
  Object.defineProperty(global, "fetch", { value: refuse("fetch"), writable: true });
  Object.defineProperty(global, "process", { get: () => current.globals.process });
  Object.defineProperty(global, "console", { get: () => (current.globals.console ??= createConsole()) });
  return { modules, Emitter, net, dgram };
}
