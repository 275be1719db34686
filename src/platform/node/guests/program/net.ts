/** `node:net` on the host's streams. */
import type { EventEmitter } from "node:events";
import { isIP, isIPv4, isIPv6 } from "node:net";
import type * as Stream from "node:stream";
import type { StreamClosure, StreamId } from "../../../../../sim/host.ts";
import { ipOf, parseEndpoint, portOf, resolveHost, systemError } from "./addresses.ts";
import { type Callback, current, host, ignoreCalls, type Members, nextTick, type Timer, timers } from "./process.ts";

const ERROR_CODES = { reset: "ECONNRESET", "timed-out": "ETIMEDOUT", refused: "ECONNREFUSED" };
type Options = { allowHalfOpen?: boolean; timeout?: number };

/** Creates the module from a realm's classes, and the handlers of the host's stream events. */
export function createNet(Emitter: typeof EventEmitter, { Duplex }: typeof Stream) {
  const tables = new WeakMap<object, { sockets: Map<StreamId, Socket>; servers: Map<number, Server> }>();
  const own = () =>
    tables.get(current) ?? tables.set(current, { sockets: new Map(), servers: new Map() }).get(current)!;

  class Socket extends Duplex {
    connecting = false;
    bytesRead = 0;
    bytesWritten = 0;
    /** The host's stream or, within one node, the other socket. */
    #link: StreamId | Socket | undefined;
    /** Continues the write or shutdown that waits for the connection or for buffer space. */
    #resume: (() => void) | undefined;
    #idle: Timer | undefined;
    #origin: { stack?: string; to?: string } = {};

    constructor(options?: Options) {
      super({ allowHalfOpen: options?.allowHalfOpen === true });
      if (options?.timeout) this.setTimeout(options.timeout);
    }

    connect(...args: unknown[]): this {
      const { port: given, host: name, done } = parseEndpoint(args);
      const [to, port] = [resolveHost(name), portOf(given)];
      if (this.destroyed) (this as unknown as { _undestroy(): void })._undestroy();
      if (done) this.once("connect", done);
      this.connecting = true;
      this.#origin = { to: `${ipOf(to)}:${port}` };
      current.realm.global.Error.captureStackTrace(this.#origin); // an unhandled error of the connection points here
      const isLocal = to === host().address;
      this.#link = isLocal ? undefined : host().connect(to, port);
      if (this.#link !== undefined) own().sockets.set(this.#link, this);
      else
        timers.setImmediate(() => {
          const server = isLocal ? own().servers.get(port) : undefined;
          if (server === undefined || this.destroyed) return this.fail(isLocal ? "ECONNREFUSED" : "EHOSTUNREACH");
          const other = server.accept(this, { peer: to, peerPort: portOf(0, own().servers), port });
          this.open(other, { peer: to, peerPort: port, port: portOf(0, own().servers) });
        });
      return this;
    }

    open(link: StreamId | Socket, { peer, peerPort, port } = host().endsOf(link as StreamId)!): void {
      const ends = {
        remoteAddress: ipOf(peer),
        remotePort: peerPort,
        localAddress: ipOf(host().address),
        localPort: port,
      };
      Object.assign(this, ends, { remoteFamily: "IPv4", address: () => addressInfo(port) });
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
      this.push(bytes && Buffer.from(bytes));
      if (bytes === null) this.read(0);
    }

    flush(): void {
      const resume = this.#resume;
      this.#resume = undefined;
      resume?.();
    }

    fail(code: string): void {
      const error = systemError(this.connecting ? "connect" : "read", code, this.#origin.to ?? "");
      this.#link = undefined;
      this.destroy(Object.assign(error, { stack: `${error}${this.#origin.stack?.replace(/.*/, "") ?? ""}` }));
    }

    setTimeout(ms: number, listener?: Callback): this {
      this.#idle?.close();
      this.#idle = ms > 0 ? timers.setTimeout(() => this.emit("timeout"), ms) : undefined;
      return listener ? this.once("timeout", listener) : this;
    }

    setKeepAlive(isEnabled?: boolean): this {
      if (isEnabled) current.log("TCP keep-alive is not simulated");
      return this;
    }

    resetAndDestroy(): this {
      const link = this.#link;
      if (typeof link === "number") host().resetStream(link);
      else timers.setImmediate(() => link?.fail("ECONNRESET"));
      return this.destroy();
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
      this.#idle?.close();
      if (typeof link === "object") timers.setImmediate(() => link.readableEnded || link.receive(null));
      else if (link !== undefined && own().sockets.delete(link)) host().closeStream(link);
      done(error);
    }

    /** Sends bytes, or a FIN for `null`. */
    #send(bytes: Uint8Array | null, done: (error?: Error) => void): void {
      const link = this.#link;
      let taken = 0;
      this.#idle?.refresh();
      if (!this.connecting) {
        taken = bytes?.length ?? 0;
        if (link === undefined) return void done(bytes ? systemError("write", "EPIPE", "") : undefined);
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
    #port = 0;
    #connections = 0;
    readonly #options: Options | undefined;

    constructor(options?: Options | Callback, listener = options) {
      super();
      this.#options = typeof options === "object" ? options : undefined;
      if (typeof listener === "function") this.on("connection", listener);
    }

    listen(...args: unknown[]): this {
      const { port: given, done } = parseEndpoint(args);
      const port = portOf(given, own().servers);
      if (done) this.once("listening", done);
      if (own().servers.has(port)) return this.#emitSoon("error", systemError("listen", "EADDRINUSE", port));
      own().servers.set(port, this);
      host().listen(port, true);
      [this.#port, this.listening] = [port, true];
      return this.#emitSoon("listening");
    }

    accept(...connection: Parameters<Socket["open"]>): Socket {
      const socket = new Socket(this.#options);
      socket.open(...connection);
      this.#connections++;
      socket.once("close", () => --this.#connections === 0 && !this.listening && this.#emitSoon("close"));
      this.emit("connection", socket);
      return socket;
    }

    address() {
      return this.listening ? addressInfo(this.#port) : null;
    }

    close(done?: Callback): this {
      if (done) this.once("close", done);
      if (this.listening && own().servers.delete(this.#port)) host().listen(this.#port, false);
      this.listening = false;
      return this.#connections === 0 ? this.#emitSoon("close") : this;
    }

    #emitSoon(event: string, ...args: unknown[]): this {
      nextTick(() => this.emit(event, ...args));
      return this;
    }
  }
  ignoreCalls(Socket, "ref unref setNoDelay");
  ignoreCalls(Server, "ref unref");

  const connect = (...args: unknown[]) => new Socket(Object(args[0])).connect(...args);
  const createServer = (options?: Options | Callback, listener?: Callback) => new Server(options, listener);
  const closed = (stream: StreamId, why: StreamClosure) => {
    const socket = own().sockets.get(stream);
    if (why === "closed") socket?.receive(null);
    else if (own().sockets.delete(stream)) socket!.fail(ERROR_CODES[why]);
  };
  return {
    module: { Socket, Server, connect, createConnection: connect, createServer, isIP, isIPv4, isIPv6 } as Members,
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

/** The result of a socket's `address()`. */
export function addressInfo(port: number, address = host().address) {
  return { address: ipOf(address), family: "IPv4", port };
}
