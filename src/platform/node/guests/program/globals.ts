/** The globals of a realm: virtual clocks, seeded randomness, and nothing that depends on the machine. */
import { cos, exp, ln, log10, pow, sin } from "../../../../../models/base/maths.ts";
import { US_PER_MS } from "../../../../../models/base/units.ts";
import { type Callback, current, host, timers } from "./process.ts";
import type { Realm } from "./realm.ts";
import { mapFrames } from "./stacks.ts";

/** A program's frame may be below many of its packages. Our choice. */
const STACK_DEPTH = 30;
const LOCALE = "en-US";
/** Dates that ECMAScript reads as UTC, and those that name their zone. */
const ZONED_DATE = /^[+-]?\d+(?:-\d\d){0,2}$|\dZ$|\b(?:GMT|UTC?|[ECMP][SD]T)\b|:\d\d(?:\.\d+)? ?[+-]\d\d:?\d\d$/i;
const realTimeStamp = Object.getOwnPropertyDescriptor(Event.prototype, "timeStamp")!.get!;
const timeStampsMs = new WeakMap<Event, number>();

/** The time of day in a node's messages, ms since the Unix epoch. */
export function timeOfDayMs(clockUs = host().clockUs()): number {
  return Math.floor((host().timeOfDayUs?.(clockUs) ?? clockUs) / US_PER_MS);
}

/** Time since the program started. */
export function uptimeUs(): number {
  return host().clockUs() - current.bootUs;
}

/** Passes the arguments of a function or constructor through `change`. */
function mapArguments(owner: object, name: string, change: (args: unknown[]) => unknown[]): void {
  const proxy = new Proxy(Reflect.get(owner, name), {
    apply: (target, self, args) => Reflect.apply(target, self, change(args)),
    construct: (target, args, type) => Reflect.construct(target, change(args), type),
  });
  Reflect.set(owner, name, proxy);
}

/** Gives the arguments of a method such as `toLocaleString` the nodes' locale and time zone as defaults. */
function localise([locale = LOCALE, options]: unknown[]): unknown[] {
  return [locale, { timeZone: "UTC", ...(options as object) }];
}

/** Every node has the time zone UTC and the same locale. */
function installCalendar(global: typeof globalThis): void {
  const { prototype } = global.Date;
  const parse = (text: unknown) =>
    Date.parse(ZONED_DATE.test(`${text}`) ? `${text}` : `${text}${/T\d/.test(`${text}`) ? "Z" : " UTC"}`);
  Object.assign(global.Date, { now: () => timeOfDayMs(), parse });
  mapArguments(global, "Date", (args) => {
    if (args.length > 1) return [Date.UTC(...(args as [number]))];
    return args.length === 0 ? [timeOfDayMs()] : [typeof args[0] === "string" ? parse(args[0]) : args[0]];
  });
  global.Date = prototype.constructor = new Proxy(global.Date, { apply: (Own) => `${new Own()}` });
  for (const name of Object.getOwnPropertyNames(prototype))
    if (/^.etUTC/.test(name)) Reflect.set(prototype, name.replace("UTC", ""), Reflect.get(prototype, name));
  const texts = { toString: "$1 $3 $2 $4 $5", toDateString: "$1 $3 $2 $4", toTimeString: "$5" };
  for (const [name, text] of Object.entries(texts))
    Reflect.set(prototype, name, function (this: Date) {
      return `${this.toUTCString()}`.replace(/(\w+), (\d+) (\w+) (\S+) (.*)/, text.replace("$5", "$5+0000"));
    });
  prototype.getTimezoneOffset = () => 0;
  for (const owner of [prototype, global.Number.prototype, global.BigInt.prototype, global.Intl])
    for (const name of Object.getOwnPropertyNames(owner))
      if (/^toLocale|Format$|Rules$|^Collator/.test(name)) mapArguments(owner, name, localise);
  mapArguments(global.String.prototype, "localeCompare", ([other, ...rest]) => [other, ...localise(rest)]);
  const formats = global.Intl.DateTimeFormat.prototype;
  const { get } = Object.getOwnPropertyDescriptor(formats, "format")!;
  mapArguments(formats, "formatToParts", ([date = timeOfDayMs()]) => [date]);
  Object.defineProperty(formats, "format", {
    get() {
      return (date = timeOfDayMs()) => get!.call(this)(date);
    },
  });
}

/** `Temporal` reads the same clock as `Date`, in the same time zone and locale. */
function installTemporal({ Temporal }: typeof globalThis): void {
  const instant = () => Temporal.Instant.fromEpochMilliseconds(timeOfDayMs());
  const zoned = (zone: Temporal.TimeZoneLike = "UTC") => instant().toZonedDateTimeISO(zone);
  Object.assign(Temporal.Now, {
    instant,
    timeZoneId: () => "UTC",
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone) => zoned(zone).toPlainTime(),
  } satisfies typeof Temporal.Now);
  const { Duration, Instant, PlainDate, PlainDateTime, PlainMonthDay, PlainTime, PlainYearMonth } = Temporal;
  for (const { prototype } of [Duration, Instant, PlainDate, PlainDateTime, PlainMonthDay, PlainTime, PlainYearMonth])
    mapArguments(prototype, "toLocaleString", localise);
  // It has a time zone of its own, and refuses another.
  mapArguments(Temporal.ZonedDateTime.prototype, "toLocaleString", ([locale = LOCALE, options]) => [locale, options]);
}

/** Node's `Buffer` without uninitialised memory. */
function createBuffer(): unknown {
  // biome-ignore lint/complexity/useArrowFunction: old packages call it with `new`
  const Own = function (value: string, encoding?: BufferEncoding) {
    return typeof value === "number" ? Buffer.alloc(value) : Buffer.from(value, encoding);
  };
  const allocUnsafe = (size: number) => Buffer.allocUnsafe(size).fill(0);
  return Object.assign(Own, Buffer, { prototype: Buffer.prototype, allocUnsafe, allocUnsafeSlow: Buffer.alloc });
}

/** Node's version has a real timer. */
function abortAfter(ms: number): AbortSignal {
  const controller = new AbortController();
  timers.setTimeout(() => controller.abort(new DOMException("The operation timed out", "TimeoutError")), ms);
  return controller.signal;
}

/** Node's `Event` on virtual time. The events that Node creates itself, such as `abort`, are stamped when first read. */
function createEvent(): typeof Event {
  const stampMs = (event: Event) => timeStampsMs.getOrInsertComputed(event, () => uptimeUs() / US_PER_MS);
  Object.defineProperty(Event.prototype, "timeStamp", {
    get() {
      return current === undefined ? realTimeStamp.call(this) : stampMs(this);
    },
  });
  return new Proxy(Event, {
    construct(real, args, type) {
      const event = Reflect.construct(real, args, type);
      stampMs(event);
      return event;
    },
  });
}

/** Sets up the globals that are the same for all nodes, and makes all others private to the node that assigns them. */
export function installGlobals({ global }: Realm): void {
  const later = (work: () => unknown) => global.Promise.resolve().then(work);
  const { WebAssembly: wasm } = global as unknown as {
    [name: string]: { [name: string]: new (...args: unknown[]) => object };
  };
  installCalendar(global);
  installTemporal(global);
  Object.assign(global.Math, { random: () => host().random(), sin, cos, exp, log: ln, log10, pow });
  Object.assign(global.Error, {
    stackTraceLimit: STACK_DEPTH,
    prepareStackTrace: (error: Error, frames: unknown[]) =>
      mapFrames([Error.prototype.toString.call(error), ...frames].join("\n    at "), current.bundle),
  });
  // These would finish on other threads, at a time that differs from run to run.
  const instantiate = (module: object, imports: unknown) => new wasm.Instance(module, imports);
  const compile = (bytes: unknown) => later(() => new wasm.Module(bytes));
  Object.assign(wasm, {
    compile,
    instantiate: (code: object, imports: unknown) =>
      code instanceof wasm.Module
        ? later(() => instantiate(code, imports))
        : compile(code).then((module) => ({ module, instance: instantiate(module!, imports) })),
  });
  for (const name of ["wait", "waitAsync"]) Reflect.deleteProperty(global.Atomics, name);
  Object.assign(global, timers, { TextEncoder, TextDecoder, URL, URLSearchParams, structuredClone, atob, btoa });
  Object.assign(global, { AbortController, DOMException, EventTarget, global, Buffer: createBuffer() });
  Object.assign(global, {
    Event: createEvent(),
    AbortSignal: new Proxy(AbortSignal, {
      get: (real, name) => (name === "timeout" ? abortAfter : Reflect.get(real, name)),
    }),
    performance: {
      now: () => uptimeUs() / US_PER_MS,
      get timeOrigin() {
        return timeOfDayMs(current.bootUs);
      },
    },
    queueMicrotask: (callback: Callback) => void later(() => current.attempt(callback)),
    // The garbage collector's timing must not show.
    WeakRef: class {
      deref: () => object;
      constructor(target: object) {
        this.deref = () => target;
      }
    },
    FinalizationRegistry: class {
      register() {}
      unregister() {}
    },
  });
  const inherited = new Proxy(Object.getPrototypeOf(global), {
    has: (target, name) => name in target || name in (current?.globals ?? target),
    get: (target, name) => current?.globals[name] ?? target[name],
    set: (_, name, value) => Reflect.set(current.globals, name, value),
  });
  Object.setPrototypeOf(global, inherited);
}
