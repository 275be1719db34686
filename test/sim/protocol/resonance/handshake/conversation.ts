/** The two sides of a handshake, on a channel that can lose, duplicate and reorder messages. */
import type { Agreement } from "../../../../../sim/protocol/resonance/handshake/agreement.ts";
import type { Capabilities } from "../../../../../sim/protocol/resonance/handshake/capabilities.ts";
import { HandshakeInitiator } from "../../../../../sim/protocol/resonance/handshake/initiator.ts";
import { readHandshake } from "../../../../../sim/protocol/resonance/handshake/messages.ts";
import { HandshakeResponder } from "../../../../../sim/protocol/resonance/handshake/responder.ts";
import type { JsonObject } from "../../../../../sim/protocol/resonance/v-frames/json-slice.ts";

export const CAPABILITIES: Capabilities = {
  protocols: [1],
  dModel: 384,
  spaceId: "space",
  spaceHash32: 7,
  compress: ["zstd"],
  crypto: ["xchacha20poly1305"],
  critique: true,
  dtypes: ["f16", "i8"],
  align: false,
};

export type Side = "initiator" | "responder";
/** A document, or data. */
type Transmission = { readonly to: Side; readonly document: JsonObject | "data" };

export class Conversation {
  readonly inFlight: Transmission[] = [];
  /** Accepted data: the receiving side, and its agreement at the time. */
  readonly taken: { readonly by: Side; readonly agreement: Agreement | undefined }[] = [];
  /** The space mismatches reported to each side. */
  readonly differences: { readonly side: Side; readonly theirs: string; readonly own: string }[] = [];
  initiator: HandshakeInitiator;
  responder: HandshakeResponder;
  nowUs = 1_767_225_600_000_000;
  timerUs: number | undefined;
  readonly #draw: () => number;
  readonly #own: readonly [Capabilities, Capabilities];
  readonly #makeResponder: typeof defaultResponder;

  constructor(
    draw: () => number,
    own: readonly [initiator: Capabilities, responder: Capabilities] = [CAPABILITIES, CAPABILITIES],
    makeResponder = defaultResponder,
  ) {
    this.#draw = draw;
    this.#own = own;
    this.#makeResponder = makeResponder;
    this.initiator = this.#newInitiator();
    this.responder = this.#newResponder();
  }

  /** Restores a side from its JSON state, or restarts it without state. */
  restart(side: Side, remembers: boolean): void {
    const state = (of: object) => (remembers ? JSON.parse(JSON.stringify(of)) : undefined);
    if (side === "responder") this.responder = this.#newResponder(state(this.responder.state));
    else {
      this.timerUs = undefined;
      this.initiator = this.#newInitiator(state(this.initiator.state));
      this.initiator.resume();
    }
  }

  agreementOf(side: Side): Agreement | undefined {
    return side === "initiator" ? this.initiator.agreement : this.responder.agreement;
  }

  /** Sends data if this side has an agreement. */
  sendData(from: Side): void {
    if (this.agreementOf(from) !== undefined) this.inFlight.push({ to: other(from), document: "data" });
  }

  /** @param keeps the message stays in flight, to arrive again */
  deliver(index: number, keeps = false): void {
    const transmission = this.inFlight[index];
    if (transmission === undefined) return;
    if (!keeps) this.inFlight.splice(index, 1);
    const side = transmission.to === "initiator" ? this.initiator : this.responder;
    if (transmission.document !== "data") {
      const message = readHandshake(transmission.document);
      if (message !== undefined) side.receive(message);
    } else if (side.agreement !== undefined || side.onDataWithoutSession() === true)
      this.taken.push({ by: transmission.to, agreement: this.agreementOf(transmission.to) });
  }

  /** Fires the initiator's timer. */
  wait(): void {
    if (this.timerUs === undefined) return;
    this.nowUs = Math.max(this.nowUs, this.timerUs);
    this.timerUs = undefined;
    this.initiator.onTimer();
  }

  /** Runs 20 rounds without loss, in which both sides send data if they can. */
  settle(): void {
    for (let round = 0; round < 20; round++) {
      while (this.inFlight.length > 0) this.deliver(0);
      this.wait();
      this.sendData("initiator");
      this.sendData("responder");
    }
    while (this.inFlight.length > 0) this.deliver(0);
  }

  #newInitiator(state?: HandshakeInitiator["state"]): HandshakeInitiator {
    const port = {
      ...this.#port("responder"),
      setTimer: (delayUs: number) => {
        this.timerUs = this.nowUs + delayUs;
      },
      cancelTimer: () => {
        this.timerUs = undefined;
      },
    };
    return new HandshakeInitiator(port, this.#own[0], state);
  }

  #newResponder(state?: HandshakeResponder["state"]): HandshakeResponder {
    return this.#makeResponder(this.#port("initiator"), this.#own[1], state);
  }

  #port(to: Side) {
    return {
      clockUs: () => this.nowUs,
      random: () => this.#draw(),
      spacesDiffer: (theirs: string, own: string) => {
        this.differences.push({ side: other(to), theirs, own });
      },
      send: (document: JsonObject) => {
        this.inFlight.push({ to, document: JSON.parse(JSON.stringify(document)) });
      },
    };
  }
}

export function defaultResponder(...parts: ConstructorParameters<typeof HandshakeResponder>): HandshakeResponder {
  return new HandshakeResponder(...parts);
}

function other(side: Side): Side {
  return side === "initiator" ? "responder" : "initiator";
}
