/** `node:dgram` on the host's datagrams. */
import type { EventEmitter } from "node:events";
import { UDP_BYTES_MAX } from "../../../../../sim/guest/guest-host.ts";
import type { Address } from "../../../../../sim/host.ts";
import { parseEndpoint, portOf, resolveHost, systemError } from "./addresses.ts";
import { addressInfo } from "./net.ts";
import { type Callback, current, host, ignoreCalls, type Members, nextTick, timers } from "./process.ts";

/** Broadcast and multicast addresses, which reach the neighbours. */
const GROUP = /^(?:(?:255|10)\.255\.255\.255$|2(?:2[4-9]|3\d)\.\d|ff[\da-f]{2}:)/i;

/** Creates the module from a realm's class, and the handler of the host's datagrams. */
export function createDgram(Emitter: typeof EventEmitter) {
  const tables = new WeakMap<object, Map<number, Socket>>();
  const bound = () => tables.get(current) ?? tables.set(current, new Map()).get(current)!;
  const receive = (bytes: Uint8Array, from: Address, sourcePort: number, destinationPort: number) =>
    bound()
      .get(destinationPort)
      ?.emit("message", Buffer.from(bytes), { ...addressInfo(sourcePort, from), size: bytes.length });

  class Socket extends Emitter {
    #port = 0;
    #isClosed = false;
    /** The port and host of `connect`. */
    #remote: unknown[] = [];

    constructor(_type: unknown, listener?: Callback) {
      super();
      if (listener) this.on("message", listener);
    }

    bind(...args: unknown[]): this {
      const { port: given, done } = parseEndpoint(args);
      const port = portOf(given, bound());
      const error = bound().has(port) && systemError("bind", "EADDRINUSE", port);
      if (done) this.once("listening", done);
      if (!error) this.#port = port;
      if (!error) bound().set(port, this);
      nextTick(() => (error ? this.emit("error", error) : this.emit("listening")));
      return this;
    }

    connect(...args: unknown[]): void {
      const { port, host: name, done } = parseEndpoint(args);
      this.#remote = [portOf(port), name];
      if (done) this.once("connect", done);
      nextTick(() => this.emit("connect"));
    }

    send(message: string | Uint8Array | (string | Uint8Array)[], ...args: unknown[]): void {
      if (this.#isClosed) throw systemError("send", "ERR_SOCKET_DGRAM_NOT_RUNNING", this.#port);
      const done = typeof args.at(-1) === "function" ? (args.pop() as Callback) : undefined;
      const [offset, length] = typeof args[1] === "number" ? (args.splice(0, 2) as number[]) : [0, Infinity];
      const [given, name] = (args.length > 0 ? args : this.#remote) as [unknown, string?];
      const bytes = Buffer.concat([message].flat().map((part) => Buffer.from(part))).subarray(offset, offset + length);
      const [to, port] = [GROUP.test(name ?? "") ? ("neighbours" as const) : resolveHost(name), portOf(given)];
      if (this.#port === 0) this.bind();
      let code = bytes.length > UDP_BYTES_MAX ? "EMSGSIZE" : undefined;
      if (to === host().address) code || timers.setImmediate(() => receive(bytes, to, this.#port, port));
      else if (!host().sendUdp(bytes, to, port, this.#port)) code ??= "EHOSTUNREACH";
      const error = code && systemError("send", code, `${name}:${port}`);
      if (done) nextTick(done, error ?? null, bytes.length);
      else if (error) current.log(error.message); // Node drops it silently
    }

    address() {
      return addressInfo(this.#port);
    }

    close(done?: Callback): this {
      if (!this.#isClosed) bound().delete(this.#port);
      this.#isClosed = true;
      if (done) this.once("close", done);
      nextTick(() => this.emit("close"));
      return this;
    }
  }
  ignoreCalls(Socket, "ref unref setBroadcast addMembership setMulticastTTL setMulticastLoopback");
  return {
    module: { Socket, createSocket: (type: unknown, listener?: Callback) => new Socket(type, listener) } as Members,
    receive,
  };
}
