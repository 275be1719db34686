/** Byte streams over the operating system's TCP, opened to the gateway or accepted as the gateway. */
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import type { ProtocolNode, StreamClosure, StreamId } from "../../../../../sim/host.ts";
import { formatEndpoint } from "../endpoint.ts";
import { waitUntilListening } from "../links.ts";

/** The gateway's host, and its port if it differs from the protocol's. */
export interface StreamTarget {
  readonly hostname: string;
  readonly port?: number;
}

export type StreamCallbacks = Pick<
  ProtocolNode,
  "onStreamOpen" | "onStreamData" | "onStreamWritable" | "onStreamClosed"
>;

/** Send buffer limit per socket. */
const SOCKET_BUFFER_BYTES = 65_536;

export class TcpStreams {
  /** Totals over all streams. */
  bytesSent = 0;
  bytesReceived = 0;
  readonly #callbacks: StreamCallbacks;
  readonly #target: StreamTarget;
  readonly #onConnectError: (at: string) => void;
  readonly #sockets = new Map<StreamId, Socket>();
  #servers: Server[] = [];
  /** Connections accepted before the node booted; `undefined` afterwards. */
  #backlog: Socket[] | undefined = [];
  #lastStream = 0;

  /** @param onConnectError called with the gateway's address when a connection attempt fails */
  constructor(
    callbacks: StreamCallbacks,
    target: StreamTarget = { hostname: "127.0.0.1" },
    onConnectError: (at: string) => void = () => {},
  ) {
    this.#callbacks = callbacks;
    this.#target = target;
    this.#onConnectError = onConnectError;
  }

  /** Passes waiting and future connections to the node. */
  serve(): void {
    const backlog = this.#backlog ?? [];
    this.#backlog = undefined;
    for (const socket of backlog) if (!socket.destroyed) this.#accept(socket);
  }

  /**
   * Listens as a gateway. Connections wait until {@link serve}.
   * @returns the actual port
   * @throws ListenError
   */
  async listen(port: number, hostname: string): Promise<number> {
    const server = createServer({ pauseOnConnect: true }, (socket) => {
      if (this.#backlog === undefined) this.#accept(socket);
      // Without a listener, a reset would crash the process.
      else this.#backlog.push(socket.on("error", () => {}));
    });
    this.#servers.push(server);
    // After a failed accept, the caller retries.
    server.on("error", () => {});
    await waitUntilListening(server.listen(port, hostname), { transport: "tcp", ip: hostname, port });
    return (server.address() as AddressInfo).port;
  }

  open(port: number): StreamId {
    const target = { host: this.#target.hostname, port: this.#target.port ?? port };
    const socket = connect(target);
    const onConnectError = () =>
      this.#onConnectError(formatEndpoint({ transport: "tcp", ip: target.host, port: target.port }));
    socket.once("error", onConnectError);
    const stream = this.#adopt(socket);
    socket.once("connect", () => {
      socket.off("error", onConnectError);
      if (this.#sockets.has(stream)) this.#callbacks.onStreamOpen(stream, false);
    });
    return stream;
  }

  /** @returns the number of bytes accepted */
  write(stream: StreamId, bytes: Uint8Array): number {
    const socket = this.#sockets.get(stream);
    if (socket === undefined || !socket.writable) return 0;
    const accepted = Math.min(bytes.length, Math.max(0, SOCKET_BUFFER_BYTES - socket.writableLength));
    // Copy, since the caller may reuse its buffer.
    if (accepted > 0) socket.write(bytes.slice(0, accepted));
    this.bytesSent += accepted;
    return accepted;
  }

  close(stream: StreamId): void {
    const socket = this.#sockets.get(stream);
    this.#sockets.delete(stream);
    socket?.end();
  }

  /** Closes all streams and servers; no callbacks follow. */
  async stop(): Promise<void> {
    for (const socket of [...this.#sockets.values(), ...(this.#backlog ?? [])]) socket.destroy();
    this.#sockets.clear();
    const servers = this.#servers;
    this.#servers = [];
    await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  }

  #accept(socket: Socket): void {
    this.#callbacks.onStreamOpen(this.#adopt(socket), true);
    socket.resume();
  }

  #adopt(socket: Socket): StreamId {
    this.#lastStream += 1;
    const stream = this.#lastStream;
    this.#sockets.set(stream, socket);
    let reason: StreamClosure = "closed";
    socket.setNoDelay(true);
    socket.on("data", (bytes: Buffer) => {
      if (!this.#sockets.has(stream)) return;
      this.bytesReceived += bytes.length;
      this.#callbacks.onStreamData(stream, bytes);
    });
    socket.on("drain", () => {
      if (this.#sockets.has(stream)) this.#callbacks.onStreamWritable(stream);
    });
    socket.on("error", (error: NodeJS.ErrnoException) => {
      reason = closeReason(error.code);
    });
    socket.on("close", () => {
      if (this.#sockets.delete(stream)) this.#callbacks.onStreamClosed(stream, reason);
    });
    return stream;
  }
}

function closeReason(code: string | undefined): StreamClosure {
  if (code === "ECONNREFUSED") return "refused";
  return code === "ETIMEDOUT" ? "timed-out" : "reset";
}
