/** A TCP connection to a neighbour or a reference program: length-prefixed messages, starting with an introduction. */

import type { Socket } from "node:net";
import { catchExpected } from "../../../sim/base/errors.ts";
import { EventError } from "../../../sim/protocol/mesh/event-error.ts";
import { withLengthPrefix, StreamParser } from "../../../sim/protocol/resonance/stream-framing.ts";
import type { SendResult, RejectReason } from "../links.ts";
import type { InteropMessage } from "../published/heard.ts";
import { parsePointState } from "../published/point-events.ts";
import { type PeerIdentity, parseIntroduction } from "./introduction.ts";

/** Frames are dropped beyond this. Our choice: sixteen maximum-size frames. */
const MAX_BUFFERED_BYTES = 1_048_576;
/** Our choice. */
const INTRODUCTION_TIMEOUT_MS = 10_000;

export interface ConnectionListener {
  /** The peer has identified itself. Returns whether to accept it. */
  introduced(other: PeerIdentity): boolean;
  frame(frame: Uint8Array): void;
  /** A reference sender's message arrived. Returns whether to accept it. */
  published(heard: InteropMessage, bytes: number): boolean;
  refused(reason: RejectReason): void;
  /** Called once, whichever side closed. */
  closed(): void;
}

/** The peer: an unidentified incoming caller, a neighbour that we dialled, or a reference receiver. */
export type PeerRole = "caller" | "called" | { readonly publishedReceiver: string };

export class PeerConnection {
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
  constructor(socket: Socket, introduction: Uint8Array, peerRole: PeerRole, listener: ConnectionListener) {
    this.#socket = socket;
    this.#introduction = introduction;
    this.#listener = listener;
    this.#isCalled = peerRole === "caller";
    this.#patience = setTimeout(() => this.#refuse("stranger"), INTRODUCTION_TIMEOUT_MS);
    socket.setNoDelay(true);
    socket.setKeepAlive(true);
    socket.on("data", (bytes) => this.#take(bytes));
    // Handled by the "close" event that follows.
    socket.on("error", () => {});
    socket.on("close", () => {
      clearTimeout(this.#patience);
      listener.closed();
    });
    if (peerRole === "called") this.#introduce();
    else if (peerRole !== "caller") {
      // A reference receiver never sends.
      const { publishedReceiver } = peerRole;
      socket.once("connect", () => this.#know({ name: publishedReceiver, space: undefined }));
    }
  }

  /** Whether the handshake is complete and frames can be sent. */
  get isOpen(): boolean {
    return this.#speaker === "neighbour" && this.#socket.writable;
  }

  send(frame: Uint8Array): SendResult {
    if (!this.isOpen) return "unlinked";
    if (this.#socket.writableLength > MAX_BUFFERED_BYTES) return "overflow";
    const bytes = catchExpected([EventError], () => withLengthPrefix(frame));
    if (bytes === undefined) return "too-long";
    this.#socket.write(bytes);
    return "sent";
  }

  close(): void {
    this.#socket.destroy();
  }

  #take(bytes: Uint8Array): void {
    const messages = catchExpected([EventError], () => this.#parser.push(bytes));
    if (messages === undefined) this.#refuse("too-long");
    for (const message of messages ?? []) {
      if (this.#socket.destroyed) return;
      if (this.#speaker === "neighbour") this.#listener.frame(message);
      else this.#meet(message);
    }
  }

  /** Neighbours start with an introduction, reference senders with a state. */
  #meet(message: Uint8Array): void {
    const other = this.#speaker === "unknown" ? parseIntroduction(message) : undefined;
    const heard = other === undefined && this.#isCalled ? parsePointState(message) : undefined;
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

  #know(other: PeerIdentity): void {
    this.#speaker = "neighbour";
    if (this.#listener.introduced(other)) clearTimeout(this.#patience);
    else this.#refuse("stranger");
  }

  #introduce(): void {
    this.#socket.write(withLengthPrefix(this.#introduction));
  }

  #refuse(reason: RejectReason): void {
    this.close();
    this.#listener.refused(reason);
  }
}
