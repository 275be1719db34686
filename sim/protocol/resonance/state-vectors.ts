/** Converts between codewords and the packed vectors in events. */
import type { Codeword, Encoder } from "../../base/encoder.ts";
import type { SemanticEvent } from "./semantic-event.ts";
import { type Packing, VectorError } from "./vector/packing.ts";

/** An event's vector as decoded by the network's encoder. */
export interface Understood {
  readonly state: Codeword;
  /** The sensor value, or NaN if the encoder cannot recover it. */
  readonly value: number;
}

/** Packs states into events and unpacks them. */
export interface StateCodec {
  /** Metadata to attach to each event, if any. */
  readonly meta?: SemanticEvent["meta"];
  /** The embedding space of {@link pack}'s output. V-Frames of other spaces are rejected unless `acceptsAnySpace`. */
  readonly spaceHash32: number;
  readonly acceptsAnySpace?: true;
  /** True while packing is impossible, i.e. before alignment. */
  readonly mustWait?: boolean;
  /** @throws VectorError where the packing cannot carry the state */
  pack(state: Codeword): Uint8Array;
  /** Decodes an event's vector; `undefined` if it is only to be forwarded. */
  understand(event: SemanticEvent): Understood | VectorError | undefined;
}

/** Keys under which the decoding is cached on the immutable vector. */
const BY = Symbol("understood by");
const ANSWER = Symbol("understood as");
type Understandable = Uint8Array & { [BY]?: StateVectors; [ANSWER]?: Understood | VectorError };

/** The largest magnitude that a component of a codeword can have. */
const COMPONENT_MAX = 127;

/**
 * The codec for a network with one embedding space. Each codeword is packed once and each received vector decoded once, however many nodes
 * receive it.
 */
export class StateVectors implements StateCodec {
  readonly spaceHash32: number;
  readonly #encoder: Encoder;
  readonly #packing: Packing;
  readonly #packed = new WeakMap<Codeword, Uint8Array>();

  constructor(encoder: Encoder, packing: Packing, spaceHash32: number) {
    this.spaceHash32 = spaceHash32;
    this.#encoder = encoder;
    this.#packing = packing;
  }

  /** @throws VectorError where the packing cannot carry the codeword */
  pack(state: Codeword): Uint8Array {
    const before = this.#packed.get(state);
    if (before !== undefined) return before;
    const packed = this.#packing.encode(state.components);
    this.#packed.set(state, packed);
    return packed;
  }

  understand(event: SemanticEvent): Understood | VectorError {
    const vector: Understandable = event.vector;
    if (vector[BY] === this) return vector[ANSWER]!;
    const answer = this.#recognise(event);
    vector[BY] = this;
    vector[ANSWER] = answer;
    return answer;
  }

  #recognise(event: SemanticEvent): Understood | VectorError {
    const { dimensions } = this.#encoder;
    if (event.dimensions !== dimensions)
      return new VectorError("wrong-length", `The network uses ${dimensions} dimensions, not ${event.dimensions}.`);
    try {
      const components = asBytes(this.#packing.decode(event.vector, dimensions));
      return { state: this.#encoder.recognise(components), value: this.#encoder.decode(components) };
    } catch (error) {
      if (error instanceof VectorError) return error;
      throw error;
    }
  }
}

/** Rounds real-valued packings back to a codeword's small integers. */
function asBytes(components: Int8Array | Float32Array): Int8Array {
  if (components instanceof Int8Array) return components;
  return Int8Array.from(components, (component, i) => {
    const nearest = Math.round(component);
    if (Math.abs(nearest) <= COMPONENT_MAX) return nearest;
    throw new VectorError("bad-code", `Component ${i} is ${component}; a codeword holds at most ±${COMPONENT_MAX}.`);
  });
}
