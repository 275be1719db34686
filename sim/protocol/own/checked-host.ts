/** A `Host` wrapper that validates the calls of user-defined protocols. Built-in protocols skip the checks for speed. */
import type { Host, Work } from "../../host.ts";

/** Our choice: timers that a node may set without time advancing; far more than any protocol needs. */
const TIMERS_AT_ONCE_MAX = 100_000;

/** Valid ranges of arguments. */
export interface HostBounds {
  /** Addresses are below this. */
  readonly nodes: number;
  /** The ordinal of the node's latest sample. */
  lastOrdinal: number;
}

/** Wraps a host with argument checks. Frames are copied, so the caller may reuse its buffers. */
export function createCheckedHost(host: Host, bounds: HostBounds): Host {
  const calls: { [name: PropertyKey]: unknown } = {
    ...checkedSendCalls(host, bounds),
    ...checkedTimerCalls(host),
    ...checkedRecordCalls(host, bounds),
  };
  return new Proxy(host, {
    get(_, name) {
      const value: unknown = calls[name] ?? host[name as keyof Host];
      if (typeof value !== "function") return value;
      calls[name] ??= value.bind(host);
      return calls[name];
    },
  });
}

function checkedSendCalls(host: Host, { nodes }: HostBounds): Pick<Host, "send" | "broadcast" | "neighbours"> {
  const copyOf = (call: string, frame: Uint8Array) => {
    requireArgument(frame instanceof Uint8Array && frame.length > 0, call, "a frame of one or more bytes in a Uint8Array", frame);
    return new Uint8Array(frame);
  };
  return {
    neighbours: () => [...host.neighbours()], // copied, since the list is shared
    send(to, frame, token = 0) {
      requireArgument(isCount(to) && to < nodes, "send", "the address of a neighbour", to);
      host.send(to, copyOf("send", frame), token);
    },
    broadcast: (frame, token = 0, except) => host.broadcast(copyOf("broadcast", frame), token, except),
  };
}

function checkedTimerCalls(host: Host): Pick<Host, "setTimer" | "work"> {
  let lastUs = -1;
  let atOnce = 0;
  return {
    setTimer(timer, delayUs) {
      requireArgument(isCount(timer) && timer === (timer | 0), "setTimer", "a timer's number, a whole one from 0 on", timer);
      requireArgument(Number.isFinite(delayUs) && delayUs >= 0, "setTimer", "a delay in µs, 0 or more", delayUs);
      const nowUs = host.clockUs();
      atOnce = nowUs === lastUs ? atOnce + 1 : 1;
      lastUs = nowUs;
      requireArgument(atOnce <= TIMERS_AT_ONCE_MAX, "setTimer", "a delay that lets time pass in a loop of timers", delayUs);
      host.setTimer(timer, delayUs);
    },
    work(work, token = 0) {
      requireArgument(isWork(work), "work", "{ operations, bytes }, each 0 or more", work);
      host.work(work, token);
    },
  };
}

function checkedRecordCalls(host: Host, bounds: HostBounds): Pick<Host, "published" | "deliver"> {
  const STAMP = "a time stamp in whole ms";
  return {
    published(ordinal, timestampMs, said) {
      const isTaken = isCount(ordinal) && ordinal <= bounds.lastOrdinal;
      requireArgument(isTaken, "published", "the sample's ordinal, block.firstOrdinal + index", ordinal);
      requireArgument(isCount(timestampMs), "published", STAMP, timestampMs);
      host.published(ordinal, timestampMs, said);
    },
    deliver(origin, timestampMs, value, hops = 0, perSample) {
      requireArgument(typeof origin === "string", "deliver", "the name of the node that measured", origin);
      requireArgument(isCount(timestampMs), "deliver", STAMP, timestampMs);
      requireArgument(typeof value === "number", "deliver", "a number as the value", value);
      requireArgument(isCount(hops), "deliver", "a whole number of hops, 0 if not known", hops);
      host.deliver(origin, timestampMs, value, hops, perSample);
    },
  };
}

/** Whether a value is a valid {@link Work}. */
export function isWork(work: Work | undefined): boolean {
  return [work?.operations, work?.bytes].every((amount) => Number.isFinite(amount) && amount! >= 0);
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}

function requireArgument(holds: boolean, call: string, expected: string, found: unknown): void {
  if (holds) return;
  const description = typeof found === "object" && found !== null ? `this ${found.constructor?.name}` : String(found);
  throw new Error(`host.${call}() takes ${expected}, not ${typeof found === "string" ? "a text" : description}`);
}
