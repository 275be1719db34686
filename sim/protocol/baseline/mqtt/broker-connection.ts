/** One client's connection to the broker. */
import type { PlainData } from "../../../host.ts";
import { WriteBacklog, type SocketWrite } from "./backlog.ts";
import { PacketDecoder } from "./decoder.ts";
import type { Message } from "./packet.ts";

interface ConnectionState {
  readonly clientId: string | null;
  readonly lastHeardUs: number;
  readonly allowanceUs: number;
  readonly pending: Uint8Array;
  readonly backlog: Uint8Array;
  readonly will: Message | null;
}

export class BrokerConnection {
  readonly decoder: PacketDecoder;
  readonly #backlog: WriteBacklog;
  /** `undefined` until CONNECT was accepted. */
  clientId: string | undefined;
  lastHeardUs: number;
  /** Idle timeout; `Infinity` for none. */
  allowanceUs: number;
  /** Last will; `undefined` if there is none or after DISCONNECT. */
  will: Message | undefined;

  constructor(nowUs: number, allowanceUs: number, pending?: Uint8Array, backlog?: Uint8Array) {
    this.decoder = pending === undefined ? new PacketDecoder() : PacketDecoder.resume(pending);
    this.#backlog = new WriteBacklog(backlog);
    this.lastHeardUs = nowUs;
    this.allowanceUs = allowanceUs;
  }

  static restore(state: PlainData): BrokerConnection {
    const saved = state as unknown as ConnectionState;
    // JSON has no Infinity, so it is stored as −1.
    const allowanceUs = saved.allowanceUs < 0 ? Number.POSITIVE_INFINITY : saved.allowanceUs;
    const connection = new BrokerConnection(saved.lastHeardUs, allowanceUs, saved.pending, saved.backlog);
    connection.clientId = saved.clientId ?? undefined;
    connection.will = saved.will ?? undefined;
    return connection;
  }

  /** When the idle timeout expires. */
  get deadlineUs(): number {
    return this.lastHeardUs + this.allowanceUs;
  }

  /** Whether the socket has accepted everything sent. */
  get isWritable(): boolean {
    return this.#backlog.isEmpty;
  }

  get waitingBytes(): number {
    return this.#backlog.bytes.length;
  }

  send(bytes: Uint8Array, write: SocketWrite): void {
    this.#backlog.send(bytes, write);
  }

  drain(write: SocketWrite): void {
    this.#backlog.drain(write);
  }

  snapshot(): PlainData {
    const state: ConnectionState = {
      clientId: this.clientId ?? null,
      lastHeardUs: this.lastHeardUs,
      allowanceUs: this.allowanceUs === Number.POSITIVE_INFINITY ? -1 : this.allowanceUs,
      pending: this.decoder.pending,
      backlog: this.#backlog.bytes,
      will: this.will ?? null,
    };
    return state as unknown as PlainData;
  }
}
