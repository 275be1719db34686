/** A TCP connection to a neighbour or a reference program: length-prefixed messages, starting with an introduction. */

import type { Socket } from "node:net";
import { unless } from "../../../sim/base/errors.ts";
import { EventError } from "../../../sim/protocol/mesh/event-error.ts";
import { framed, StreamParser } from "../../../sim/protocol/resonance/stream-framing.ts";
import type { Handover, LinkFault } from "../links.ts";
import type { Heard } from "../published/heard.ts";
import { pointStateIn } from "../published/point-events.ts";
import { type Introduced, introducedIn } from "./introduction.ts";

/** Frames are dropped beyond this. Our choice: sixteen maximum-size frames. */
const WAITING_BYTES_MAX = 1_048_576;
/** Our choice. */
const INTRODUCTION_MS = 10_000;

export interface ConnectionListener {
  /** The peer has identified itself. Returns whether to accept it. */
  introduced(other: Introduced): boolean;
  frame(frame: Uint8Array): void;
  /** A reference sender's message arrived. Returns whether to accept it. */
  published(heard: Heard, bytes: number): boolean;
  refused(fault: LinkFault): void;
  /** Called once, whichever side closed. */
  closed(): void;
}

/** The peer: an unidentified incoming caller, a neighbour that we dialled, or a reference receiver. */
export type OtherEnd = "caller" | "called" | { readonly publishedReceiver: string };

export class Connection {
  readonly #socket: Socket;
  readonly #introduction: Uint8Array;
  readonly #listener: ConnectionListener;
  readonly #parser = new StreamParser();
  readonly #patience: NodeJS.Timeout;
  /** An accepting node introduces itself only after the caller has, since a reference sender never reads. */
  readonly #isCalled: boolean;
  #speaker: "unknown" | "neighbour" | "published" = "unknown";

  /**
   * @param socket connected or connecting
   * @param introduction this node's
   */
  constructor(socket: Socket, introduction: Uint8Array, otherEnd: OtherEnd, listener: ConnectionListener) {
    this.#socket = socket;
    this.#introduction = introduction;
    this.#listener = listener;
    this.#isCalled = otherEnd === "caller";
    this.#patience = setTimeout(() => this.#refuse("stranger"), INTRODUCTION_MS);
    socket.setNoDelay(true);
    socket.setKeepAlive(true);
    socket.on("data", (bytes) => this.#take(bytes));
    // Handled by the "close" event that follows.
    socket.on("error", () => {});
    socket.on("close", () => {
      clearTimeout(this.#patience);
      listener.closed();
    });
    if (otherEnd === "called") this.#introduce();
    else if (otherEnd !== "caller") {
      // A reference receiver never sends.
      const { publishedReceiver } = otherEnd;
      socket.once("connect", () => this.#know({ name: publishedReceiver, space: undefined }));
    }
  }

  /** Whether the handshake is complete and frames can be sent. */
  get isOpen(): boolean {
    return this.#speaker === "neighbour" && this.#socket.writable;
  }

  send(frame: Uint8Array): Handover {
    if (!this.isOpen) return "unlinked";
    if (this.#socket.writableLength > WAITING_BYTES_MAX) return "overflow";
    const bytes = unless([EventError], () => framed(frame));
    if (bytes === undefined) return "too-long";
    this.#socket.write(bytes);
    return "sent";
  }

  close(): void {
    this.#socket.destroy();
  }

  #take(bytes: Uint8Array): void {
    const messages = unless([EventError], () => this.#parser.push(bytes));
    if (messages === undefined) this.#refuse("too-long");
    for (const message of messages ?? []) {
      if (this.#socket.destroyed) return;
      if (this.#speaker === "neighbour") this.#listener.frame(message);
      else this.#meet(message);
    }
  }

  /** Neighbours start with an introduction, reference senders with a state. */
  #meet(message: Uint8Array): void {
    const other = this.#speaker === "unknown" ? introducedIn(message) : undefined;
    const heard = other === undefined && this.#isCalled ? pointStateIn(message) : undefined;
    if (other !== undefined) {
      if (this.#isCalled) this.#introduce();
      this.#know(other);
    } else if (heard === undefined) this.#refuse("malformed");
    else if (!this.#listener.published(heard, message.length)) this.#refuse("stranger");
    else {
      this.#speaker = "published";
      clearTimeout(this.#patience);
    }
  }

  #know(other: Introduced): void {
    this.#speaker = "neighbour";
    if (this.#listener.introduced(other)) clearTimeout(this.#patience);
    else this.#refuse("stranger");
  }

  #introduce(): void {
    this.#socket.write(framed(this.#introduction));
  }

  #refuse(fault: LinkFault): void {
    this.close();
    this.#listener.refused(fault);
  }
}
