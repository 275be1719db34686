/**
 * Routing of alignment session frames: upward along the tree, and downward along the reverse path of the sensor's last frame, so that
 * routes heal with each upward frame.
 */
import type { Address, Host } from "../../../host.ts";
import { TREE_HOPS_MAX } from "../../mesh/tree-route.ts";
import { decodeEnvelope, type Envelope, encodeEnvelope } from "./session-envelope.ts";

/** Our choice: downward routes per relay, evicted LRU. */
const ROUTES_MAX = 4096;
/** Token for frames whose outcome is ignored. */
const NO_TOKEN = 0;

/** Next hop by sensor name, least recently heard first. */
export type DownwardRoutes = readonly (readonly [name: string, next: Address])[];

export class SessionRoutes {
  readonly #host: Host;
  readonly #down: Map<string, Address>;

  /** @param state a saved {@link state} to restore */
  constructor(host: Host, state: DownwardRoutes = []) {
    this.#host = host;
    this.#down = new Map(state);
  }

  get state(): DownwardRoutes {
    return [...this.#down];
  }

  /**
   * Sends a frame of this sensor's session.
   * @returns whether there is a route
   */
  sendUp(frame: Uint8Array, token: number = NO_TOKEN): boolean {
    return this.#passUp({ isToGateway: true, hops: TREE_HOPS_MAX - 1, name: this.#host.name, frame }, token);
  }

  /** Sends a frame to a sensor. */
  sendDown(name: string, frame: Uint8Array): void {
    this.#passDown({ isToGateway: false, hops: TREE_HOPS_MAX - 1, name, frame });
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
    else if (isToGateway) this.#passUp({ ...envelope, hops: hops - 1 }, NO_TOKEN);
    else this.#passDown({ ...envelope, hops: hops - 1 });
    return undefined;
  }

  #learn(name: string, from: Address): void {
    this.#down.delete(name);
    this.#down.set(name, from);
    if (this.#down.size > ROUTES_MAX) this.#down.delete(this.#down.keys().next().value!);
  }

  #passUp(envelope: Envelope, token: number): boolean {
    return this.#send(this.#host.nextHopToGateway(), envelope, token);
  }

  #passDown(envelope: Envelope): void {
    this.#send(this.#down.get(envelope.name), envelope, NO_TOKEN);
  }

  #send(next: Address | undefined, envelope: Envelope, token: number): boolean {
    if (next === undefined) this.#host.note("not-routed");
    else this.#host.send(next, encodeEnvelope(envelope), token);
    return next !== undefined;
  }
}
