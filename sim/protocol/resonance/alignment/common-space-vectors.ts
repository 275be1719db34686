/** State codec of a node with its own rotation into the common space; rotates on send and on receive. */
import type { Codeword } from "../../../base/encoder.ts";
import type { Host } from "../../../host.ts";
import type { ResonanceNetwork } from "../resonance-node.ts";
import type { SemanticEvent } from "../semantic-event.ts";
import type { StateCodec, DecodedState } from "../state-vectors.ts";
import { VectorError } from "../vector/packing.ts";
import { type AlignmentNetwork, BACKGROUND_WORK } from "./alignment-network.ts";
import { rotationWork } from "./alignment-work.ts";
import { type Alignment, applyAlignment } from "./procrustes.ts";
import { rotateVectorBack } from "./random-rotation.ts";

export class CommonSpaceCodec implements StateCodec {
  readonly #host: Host;
  readonly #resonance: ResonanceNetwork;
  readonly #network: AlignmentNetwork;
  readonly #alignment: () => Alignment | undefined;

  /**
   * @param resonance its `vectors` codec is that of the common space
   * @param alignment returns the node's rotation, if it has one
   */
  constructor(
    host: Host,
    resonance: ResonanceNetwork,
    network: AlignmentNetwork,
    alignment: () => Alignment | undefined,
  ) {
    this.#host = host;
    this.#resonance = resonance;
    this.#network = network;
    this.#alignment = alignment;
  }

  get spaceHash32(): number {
    return this.#resonance.vectors.spaceHash32;
  }

  get mustWait(): boolean {
    return this.#alignment() === undefined;
  }

  /** Quantises after rotating, so that the densest packings can carry the vector. */
  pack({ components }: Codeword): Uint8Array {
    const common = applyAlignment(this.#alignment()!, this.#network.spaceOf(this.#host).rotate(components));
    this.#host.work(rotationWork(1, components.length), BACKGROUND_WORK);
    return this.#resonance.vectors.pack({ components: quantiseLike(common, components) });
  }

  unpack(event: SemanticEvent): DecodedState | VectorError | undefined {
    const { vectors, encoder } = this.#resonance;
    const common = vectors.unpack(event);
    if (common === undefined || common instanceof VectorError) return common;
    if (!this.#network.settings.reads(this.#host.name)) return undefined;
    const alignment = this.#alignment();
    if (alignment === undefined) {
      this.#host.note("not-aligned");
      return undefined;
    }
    this.#host.work(rotationWork(1, encoder.dimensions), BACKGROUND_WORK);
    const received = this.#network.settings.packing.decode(event.vector, encoder.dimensions);
    const own = this.#network.spaceOf(this.#host).rotateBack(rotateVectorBack(received, alignment.rotation));
    const components = quantiseLike(own, received);
    return { state: encoder.recognise(components), value: encoder.decode(components) };
  }
}

/** Rounds to the alphabet of the vector before rotation: whole numbers up to its largest magnitude, trits for most encoders. */
function quantiseLike(vector: Float64Array, original: Int8Array | Float32Array): Int8Array {
  let largest = 0;
  for (const component of original) largest = Math.max(largest, Math.round(Math.abs(component)));
  return Int8Array.from(vector, (component) => Math.max(-largest, Math.min(largest, Math.round(component))));
}
