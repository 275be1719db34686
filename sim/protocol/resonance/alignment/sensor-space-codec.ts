/** State codec for gateway alignment: sensors send vectors in their own spaces, and the gateway rotates them into its own. */
import { type Codeword, type Encoder, exactVector } from "../../../../models/base/encoder.ts";
import type { Host } from "../../../host.ts";
import { resultOrError } from "../../framework/decode-cache.ts";
import type { SemanticEvent } from "../semantic-event.ts";
import { type DecodedState, decodeVector, type StateCodec } from "../state-codec.ts";
import { type Packing, VectorError } from "../vector/packing.ts";
import type { AlignmentNetwork } from "./alignment-network.ts";
import { type NodeEmbeddingSpace, toCodewordComponents } from "./embedding-space.ts";
import { type Alignment, applyAlignment } from "./procrustes.ts";

/** The `meta` key for an event's space hash, in hexadecimal. */
export const SPACE_KEY = "space";

/** Formats a space hash for an event's `meta`. */
export function formatSpaceHash(spaceHash32: number): string {
  return spaceHash32.toString(16);
}

export class SensorSpaceCodec implements StateCodec {
  /** Relays accept any space; the gateway checks it against its sessions. */
  readonly acceptsAnySpace = true;
  readonly #encoder: Encoder;
  readonly #packing: Packing;
  readonly #space: () => NodeEmbeddingSpace;
  readonly #alignmentFor: ((event: SemanticEvent) => Alignment | undefined) | undefined;

  /** @param alignmentFor looks up an event's alignment; omitted on non-gateways */
  constructor(host: Host, network: AlignmentNetwork, alignmentFor?: (event: SemanticEvent) => Alignment | undefined) {
    this.#encoder = network.settings.spaces.settings.encoder;
    this.#packing = network.settings.packing;
    this.#space = () => network.spaceOf(host);
    this.#alignmentFor = alignmentFor;
  }

  get spaceHash32(): number {
    return this.#space().spaceHash32;
  }

  get meta(): SemanticEvent["meta"] {
    return [[SPACE_KEY, formatSpaceHash(this.spaceHash32)]];
  }

  pack(state: Codeword): Uint8Array {
    return this.#packing.encode(this.#space().rotate(exactVector(state)));
  }

  unpack(event: SemanticEvent): DecodedState | VectorError | undefined {
    const { dimensions } = this.#encoder;
    if (event.dimensions !== dimensions)
      return new VectorError("wrong-length", `The network uses ${dimensions} dimensions, not ${event.dimensions}.`);
    const alignment = this.#alignmentFor?.(event);
    if (alignment === undefined) return undefined;
    const vector = resultOrError(VectorError, (bytes) => this.#packing.decode(bytes, dimensions), event.vector);
    if (vector instanceof VectorError) return vector;
    return decodeVector(
      this.#encoder,
      this.#space().rotateBack(applyAlignment(alignment, vector)),
      toCodewordComponents,
    );
  }
}
