/**
 * Routing of alignment session frames: upward along the tree, and downward along the reverse path of the sensor's last frame, so that
 * routes heal with each upward frame.
 */

import { concatBytes } from "../../../../models/base/bytes.ts";
import { catchExpected } from "../../../../models/base/codec-errors.ts";
import type { Address, Host } from "../../../host.ts";
import { TOKEN } from "../../framework/send-tokens.ts";
import { TREE_HOPS_MAX } from "../../gossip/tree-route.ts";

// V-Frames carry no addresses, so session frames travel in an envelope: a marker byte, a byte with direction and remaining hops, a two-byte
// name length, the sensor's name, and the frame.

/** Invalid as the first byte of both protobuf (field 0) and a V-Frame (unknown version). */
const ENVELOPE_MARKER = 0x02;
const TO_GATEWAY = 0x80;
const HOPS_MASK = 0x7f;
const HEADER_BYTES = 4;
/** Our choice, to bound the memory used for names. */
const NAME_BYTES_MAX = 1024;

interface Envelope {
  readonly isToGateway: boolean;
  /** Remaining hops after this one, 0 … 127. */
  readonly hops: number;
  /** The sensor's name. */
  readonly name: string;
  readonly frame: Uint8Array;
}

const fromUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const toUtf8 = new TextEncoder();

/** Whether bytes start with the envelope marker. */
export function isEnvelope(bytes: Uint8Array): boolean {
  return bytes[0] === ENVELOPE_MARKER;
}

export function encodeEnvelope({ isToGateway, hops, name, frame }: Envelope): Uint8Array {
  const text = toUtf8.encode(name);
  const header = Uint8Array.of(ENVELOPE_MARKER, (isToGateway ? TO_GATEWAY : 0) | hops, text.length >>> 8, text.length);
  return concatBytes([header, text, frame]);
}

/** Decodes an envelope; `undefined` if malformed. The frame is a view of `bytes`. */
export function decodeEnvelope(bytes: Uint8Array): Envelope | undefined {
  if (!isEnvelope(bytes) || bytes.length < HEADER_BYTES) return undefined;
  const nameBytes = (bytes[2] << 8) | bytes[3];
  const end = HEADER_BYTES + nameBytes;
  if (nameBytes > NAME_BYTES_MAX || end > bytes.length) return undefined;
  const name = catchExpected([TypeError], () => fromUtf8.decode(bytes.subarray(HEADER_BYTES, end)));
  if (name === undefined) return undefined;
  return { isToGateway: (bytes[1] & TO_GATEWAY) !== 0, hops: bytes[1] & HOPS_MASK, name, frame: bytes.subarray(end) };
}

/** Our choice: downward routes per relay, evicted LRU. */
const ROUTES_MAX = 4096;

/** Next hop by sensor name, least recently heard first. */
export type DownwardRoutes = readonly (readonly [name: string, next: Address])[];

export class SessionRoutes {
  readonly #host: Host;
  readonly #nextHops: Map<string, Address>;

  /** @param state a saved {@link state} to restore */
  constructor(host: Host, state: DownwardRoutes = []) {
    this.#host = host;
    this.#nextHops = new Map(state);
  }

  get state(): DownwardRoutes {
    return [...this.#nextHops];
  }

  /**
   * Sends a frame of this sensor's session.
   * @returns whether there is a route
   */
  sendUp(frame: Uint8Array, token: number = TOKEN.none): boolean {
    return this.#send({ isToGateway: true, hops: TREE_HOPS_MAX - 1, name: this.#host.name, frame }, token);
  }

  /** Sends a frame to a sensor. */
  sendDown(name: string, frame: Uint8Array): void {
    this.#send({ isToGateway: false, hops: TREE_HOPS_MAX - 1, name, frame });
  }

  /** Returns an envelope addressed to this node; forwards or drops others. */
  receive(bytes: Uint8Array, from: Address): Envelope | undefined {
    const envelope = decodeEnvelope(bytes);
    if (envelope === undefined) {
      this.#host.note("malformed");
      return undefined;
    }
    const { isToGateway, hops, name } = envelope;
    if (isToGateway) this.#learn(name, from);
    if (isToGateway ? this.#host.isGateway : name === this.#host.name) return envelope;
    if (hops === 0) this.#host.note("ttl-expired");
    else this.#send(envelope, TOKEN.none, bytes.with(1, bytes[1] - 1));
    return undefined;
  }

  #learn(name: string, from: Address): void {
    this.#nextHops.delete(name);
    this.#nextHops.set(name, from);
    if (this.#nextHops.size > ROUTES_MAX) this.#nextHops.delete(this.#nextHops.keys().next().value!);
  }

  #send(envelope: Envelope, token: number = TOKEN.none, bytes = encodeEnvelope(envelope)): boolean {
    const next = envelope.isToGateway ? this.#host.nextHopToGateway() : this.#nextHops.get(envelope.name);
    if (next === undefined) this.#host.note("not-routed");
    else this.#host.send(next, bytes, token);
    return next !== undefined;
  }
}
