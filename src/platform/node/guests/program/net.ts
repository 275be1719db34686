/** `node:net` on the host's streams. */
import type { EventEmitter } from "node:events";
import {
  BlockList,
  isIP,
  isIPv4,
  isIPv6,
  type ListenOptions,
  type ServerOpts,
  SocketAddress,
  type TcpNetConnectOpts,
} from "node:net";
import type * as Stream from "node:stream";
import type { Address, StreamClosure, StreamId } from "../../../../../sim/host.ts";
import { canBind, ipOf, parseEndpoint, portOf, reaches, resolveHost } from "./addresses.ts";
import {
  abortError,
  addRefCalls,
  codedError,
  noteOptions,
  noteUnsimulated,
  onAbort,
  refuseCalls,
  systemError,
} from "./errors.ts";
import { type Callback, current, host, type Members, nextTick, type Timer, timers } from "./process.ts";

const LENT = { BlockList, SocketAddress, isIP, isIPv4, isIPv6 };
const ERROR_CODES = { reset: "ECONNRESET", "timed-out": "ETIMEDOUT", refused: "ECONNREFUSED" };
/** The options that a socket passes to its stream, and those that a server passes to its sockets. */
const STREAM_OPTIONS =
  "readable writable highWaterMark readableHighWaterMark writableHighWaterMark encoding defaultEncoding";
const INHERITED_OPTIONS = "allowHalfOpen highWaterMark keepAlive noDelay";
type Options = Partial<TcpNetConnectOpts> & ServerOpts;
type Ends = { readonly peer: Address; readonly peerPort: number; readonly port: number };

/** Creates the module from a realm's classes, and the handlers of the host's stream events. */
export function createNet(Emitter: typeof EventEmitter, { Duplex }: typeof Stream) {
  const tables = new WeakMap<object, { sockets: Map<StreamId, Socket>; servers: Map<number, Server> }>();
  const own = () =>
    tables.get(current) ?? tables.set(current, { sockets: new Map(), servers: new Map() }).get(current)!;

  class Socket extends Duplex {
    connecting = false;
    bytesRead = 0;
    bytesWritten = 0;
    declare localPort?: number;
    declare timeout?: number;
    #hadError = false;
    /** The host's stream or, within one node, the other socket. */
    #link: StreamId | Socket | undefined;
    /** Continues the write or shutdown that waits for the connection or for buffer space. */
    #resume: (() => void) | undefined;
    #idle: Timer | undefined;
    #origin: { stack?: string; to?: { address: string; port: number } } = {};
    readonly #blockList: BlockList | undefined;

    constructor(options?: Options) {
      const { allowHalfOpen, timeout, signal, keepAlive, noDelay, blockList } = options ?? {};
      super({ allowHalfOpen: allowHalfOpen === true, ...pickOptions(options, STREAM_OPTIONS) });
      this.#blockList = blockList;
      if (timeout) this.setTimeout(timeout);
      this.setKeepAlive(keepAlive);
      this.setNoDelay(noDelay ?? false);
      noteOptions(options ?? {}, "fd handle onread typeOfService");
      onAbort(this, signal, () => this.destroy(abortError(signal!)));
    }

    get pending(): boolean {
      return this.connecting || this.#link === undefined;
    }

    get readyState(): string {
      if (this.connecting) return "opening";
      if (this.readable) return this.writable ? "open" : "readOnly";
      return this.writable ? "writeOnly" : "closed";
    }

    get bufferSize(): number {
      return this.writableLength;
    }

    address(): object {
      return this.pending ? {} : addressInfo(this.localPort!);
    }

    connect(...args: unknown[]): this {
      const options: Options = Object(args[0]);
      const { port: given, host: name, done } = parseEndpoint(args);
      const to = resolveHost(name);
      const port = portOf(given);
      if (this.destroyed) (this as unknown as { _undestroy(): void })._undestroy();
      if (done) this.once("connect", done);
      this.connecting = true;
      const address = ipOf(to);
      const localPort = options.localPort ? portOf(options.localPort) : undefined;
      this.#origin = { to: { address, port } };
      current.realm.global.Error.captureStackTrace(this.#origin); // an unhandled error of the connection points here
      const isLocal = to === host().address;
      noteOptions(options, "lookup hints path autoSelectFamily autoSelectFamilyAttemptTimeout");
      if (/^(?:IPv)?6$/.test(`${options.family}`) || isIPv6(name ?? "")) noteUnsimulated("The address family IPv6");
      const refusal = this.#refusal(address, options.localAddress, localPort);
      nextTick(() => {
        if (this.connecting && !isIP(name ?? "")) this.emit("lookup", null, address, 4, name ?? "localhost");
        if (refusal) this.destroy(refusal);
        else if (this.connecting) this.emit("connectionAttempt", address, port, 4);
      });
      if (refusal) return this;
      this.#link = isLocal ? undefined : host().connect(to, port, localPort);
      if (this.#link !== undefined) own().sockets.set(this.#link, this);
      else
        timers.setImmediate(() => {
          const server = isLocal ? own().servers.get(port) : undefined;
          // With a port of its own, the likely cause is an earlier connection between the same ports.
          const remoteCode = localPort && host().nameOf(to) ? "EADDRNOTAVAIL" : "EHOSTUNREACH";
          if (server === undefined || this.destroyed) return this.fail(isLocal ? "ECONNREFUSED" : remoteCode);
          const from = localPort ?? portOf(0, own().servers);
          const other = server.accept(this, { peer: to, peerPort: from, port });
          this.open(other, { peer: to, peerPort: port, port: from });
        });
      return this;
    }

    open(link: StreamId | Socket, ends: Ends = host().endsOf(link as StreamId)!): void {
      Object.assign(this, describeEnds(ends));
      this.#link = link;
      if (typeof link === "number") own().sockets.set(link, this);
      if (!this.connecting) return;
      this.connecting = false;
      this.flush();
      this.emit("connect");
      this.emit("ready");
    }

    /** Takes bytes from the peer, or `null` for its FIN. */
    receive(bytes: Uint8Array | null): void {
      this.#idle?.refresh();
      this.bytesRead += bytes?.length ?? 0;
      if (bytes && this.readableLength > this.readableHighWaterMark) noteUnsimulated("Receive back-pressure");
      this.push(bytes && Buffer.from(bytes));
      if (bytes === null) this.read(0);
    }

    flush(): void {
      const resume = this.#resume;
      this.#resume = undefined;
      resume?.();
    }

    fail(code: string): void {
      const error = systemError(this.connecting ? "connect" : "read", code, this.#origin.to);
      if (this.connecting)
        this.emit("connectionAttemptFailed", this.#origin.to!.address, this.#origin.to!.port, 4, error);
      this.#link = undefined;
      this.destroy(Object.assign(error, { stack: `${error}${this.#origin.stack?.replace(/.*/, "") ?? ""}` }));
    }

    setTimeout(ms: number, listener?: Callback): this {
      this.timeout = ms;
      this.#idle?.close();
      this.#idle = ms > 0 ? timers.setTimeout(() => this.emit("timeout"), ms) : undefined;
      return listener ? this[ms > 0 ? "once" : "removeListener"]("timeout", listener) : this;
    }

    setKeepAlive(setting?: boolean | { enable?: boolean }): this {
      if (typeof setting === "object" ? setting?.enable : setting) noteUnsimulated("TCP keep-alive");
      return this;
    }

    /** The simulated TCP has one segment in flight, so writes wait for an ACK as under Nagle's algorithm. */
    setNoDelay(isEnabled = true): this {
      if (isEnabled) noteUnsimulated("TCP_NODELAY");
      return this;
    }

    destroySoon(): void {
      if (this.writable) this.end();
      if (this.writableFinished) this.destroy();
      else this.once("finish", () => this.destroy());
    }

    resetAndDestroy(): this {
      const link = this.#link;
      if (typeof link === "number") host().resetStream(link);
      else timers.setImmediate(() => link?.fail("ECONNRESET"));
      return this.destroy();
    }

    override emit(event: string | symbol, ...args: unknown[]): boolean {
      return event === "close" ? super.emit(event, this.#hadError) : super.emit(event, ...args);
    }

    override _read(): void {}

    override _writev(chunks: { chunk: Buffer }[], done: (error?: Error) => void): void {
      this.#send(new Uint8Array(Buffer.concat(chunks.map(({ chunk }) => chunk))), done);
    }

    override _final(done: () => void): void {
      this.#send(null, done);
    }

    override _destroy(error: Error | null, done: (error: Error | null) => void): void {
      const link = this.#link;
      this.#link = undefined;
      this.connecting = false;
      this.#hadError = Boolean(error);
      this.#idle?.close();
      if (typeof link === "object") timers.setImmediate(() => link.readableEnded || link.receive(null));
      else if (link !== undefined && own().sockets.delete(link)) host().closeStream(link);
      done(error);
    }

    /** Why a connection cannot be attempted, if it cannot. */
    #refusal(address: string, local: string | undefined, port = 0): Error | undefined {
      if (this.#blockList?.check(address)) return codedError("ERR_IP_BLOCKED", `IP(${address}) is blocked`);
      const code = canBind(local) ? own().servers.has(port) && "EADDRINUSE" : "EADDRNOTAVAIL";
      return code ? systemError("bind", code, { address: local ?? "0.0.0.0", port }) : undefined;
    }

    /** Sends bytes, or a FIN for `null`. */
    #send(bytes: Uint8Array | null, done: (error?: Error) => void): void {
      const link = this.#link;
      let taken = 0;
      this.#idle?.refresh();
      if (!this.connecting) {
        taken = bytes?.length ?? 0;
        if (link === undefined) return void done(bytes ? systemError("write", "EPIPE") : undefined);
        if (typeof link === "object") timers.setImmediate(() => link.destroyed || link.receive(bytes));
        else if (bytes === null) host().endStream(link);
        else taken = host().writeStream(link, bytes);
        this.bytesWritten += taken;
      }
      if (this.connecting || taken < (bytes?.length ?? 0))
        this.#resume = () => this.#send(bytes?.subarray(taken) ?? null, done);
      else done();
    }
  }

  class Server extends Emitter {
    listening = false;
    declare maxConnections?: number;
    #port = 0;
    #local: string | undefined;
    #connections = 0;
    readonly #options: Options | undefined;

    constructor(options?: Options | Callback, listener = options) {
      super();
      this.#options = typeof options === "object" ? options : undefined;
      if (typeof listener === "function") this.on("connection", listener);
    }

    listen(...args: unknown[]): this {
      if (this.listening) throw codedError("ERR_SERVER_ALREADY_LISTEN", "The server is already listening");
      const options: ListenOptions = Object(args[0]);
      const { port: given, host: local, done } = parseEndpoint(args);
      const port = portOf(given, own().servers);
      const backlog = args.slice(1).find((arg) => typeof arg === "number");
      const handle = options instanceof Server || options instanceof Socket;
      noteOptions({ backlog, handle, ...options }, "backlog fd handle ipv6Only reusePort readableAll writableAll");
      if (done) this.once("listening", done);
      const code = canBind(local) ? own().servers.has(port) && "EADDRINUSE" : "EADDRNOTAVAIL";
      if (code) return this.#emitSoon("error", systemError("listen", code, { address: local ?? "0.0.0.0", port }));
      onAbort(this, options.signal, () => this.close());
      own().servers.set(port, this);
      host().listen(port, true);
      [this.#port, this.#local, this.listening] = [port, local, true];
      return this.#emitSoon("listening");
    }

    accept(link: StreamId | Socket, ends: Ends = host().endsOf(link as StreamId)!): Socket {
      const socket = Object.assign(new Socket(pickOptions(this.#options, INHERITED_OPTIONS)), { server: this });
      socket.open(link, ends);
      if (!reaches(ends.peer, this.#local)) return socket.resetAndDestroy();
      if (this.#options?.blockList?.check(ipOf(ends.peer))) return socket.destroy();
      if (this.#connections >= (this.maxConnections ?? Infinity)) {
        this.emit("drop", describeEnds(ends));
        return socket.destroy();
      }
      if (this.#options?.pauseOnConnect) socket.pause();
      this.#connections++;
      socket.once("close", () => --this.#connections === 0 && !this.listening && this.#emitSoon("close"));
      this.emit("connection", socket);
      return socket;
    }

    address() {
      return this.listening ? addressInfo(this.#port) : null;
    }

    getConnections(done: Callback): this {
      nextTick(done, null, this.#connections);
      return this;
    }

    [Symbol.asyncDispose](): Promise<unknown> {
      return new current.realm.global.Promise((resolve) => (this.listening ? this.close(resolve) : resolve(undefined)));
    }

    close(done?: Callback): this {
      const errors = this.listening ? [] : [codedError("ERR_SERVER_NOT_RUNNING", "Server is not running")];
      if (done) this.once("close", () => done(...errors));
      if (this.listening && own().servers.delete(this.#port)) host().listen(this.#port, false);
      this.listening = false;
      return this.#connections === 0 ? this.#emitSoon("close") : this;
    }

    #emitSoon(event: string, ...args: unknown[]): this {
      nextTick(() => this.emit(event, ...args));
      return this;
    }
  }
  addRefCalls(Socket);
  refuseCalls(Socket, "setTypeOfService getTypeOfService");
  addRefCalls(Server);

  const connect = (...args: unknown[]) => new Socket(Object(args[0])).connect(...args);
  const createServer = (options?: Options | Callback, listener?: Callback) => new Server(options, listener);
  const closed = (stream: StreamId, why: StreamClosure) => {
    const socket = own().sockets.get(stream);
    if (why === "closed") socket?.receive(null);
    else if (own().sockets.delete(stream)) socket!.fail(ERROR_CODES[why]);
  };
  return {
    module: { Socket, Server, connect, createConnection: connect, createServer, ...LENT } as Members,
    closed,
    opened(stream: StreamId, isIncoming: boolean): void {
      const server = isIncoming ? own().servers.get(host().endsOf(stream)!.port) : undefined;
      if (!isIncoming) own().sockets.get(stream)?.open(stream);
      else if (server === undefined) host().resetStream(stream);
      else server.accept(stream);
    },
    data: (stream: StreamId, bytes: Uint8Array) => own().sockets.get(stream)?.receive(bytes),
    writable: (stream: StreamId) => own().sockets.get(stream)?.flush(),
    /** Releases the streams and ports of a program that exits. */
    closeAll(): void {
      for (const stream of own().sockets.keys()) host().closeStream(stream);
      for (const port of own().servers.keys()) host().listen(port, false);
    },
    /** After an outage that kept the memory, the host has forgotten all streams and ports. */
    wake(): void {
      for (const stream of [...own().sockets.keys()]) closed(stream, "reset");
      for (const port of own().servers.keys()) host().listen(port, true);
    },
  };
}

function pickOptions(options: Options | undefined, names: string): Options {
  return Object.fromEntries(names.split(" ").map((name) => [name, Reflect.get(options ?? {}, name)]));
}

/** The ends of a connection, under the names that a socket has for them. */
function describeEnds({ peer, peerPort, port }: Ends) {
  const local = { localAddress: ipOf(host().address), localPort: port, localFamily: "IPv4" };
  return { ...local, remoteAddress: ipOf(peer), remotePort: peerPort, remoteFamily: "IPv4" };
}

/** The result of a socket's `address()`. */
export function addressInfo(port: number, address = host().address) {
  return { address: ipOf(address), family: "IPv4", port };
}
