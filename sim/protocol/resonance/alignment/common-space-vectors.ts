/** State codec of a node with its own rotation into the common space; rotates on send and on receive. */
import type { Codeword } from "../../../base/encoder.ts";
import type { Host } from "../../../host.ts";
import type { ResonanceNetwork } from "../resonance-node.ts";
import type { SemanticEvent } from "../semantic-event.ts";
import type { StateCodec, Understood } from "../state-vectors.ts";
import { VectorError } from "../vector/packing.ts";
import { type AlignmentNetwork, UNAWAITED_WORK } from "./alignment-network.ts";
import { translatingWork } from "./alignment-work.ts";
import { type Alignment, aligned } from "./procrustes.ts";
import { rotatedBack } from "./random-rotation.ts";

export class CommonSpaceVectors implements StateCodec {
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
    const common = aligned(this.#alignment()!, this.#network.dialectOf(this.#host).speak(components));
    this.#host.work(translatingWork(1, components.length), UNAWAITED_WORK);
    return this.#resonance.vectors.pack({ components: quantised(common, components) });
  }

  understand(event: SemanticEvent): Understood | VectorError | undefined {
    const { vectors, encoder } = this.#resonance;
    const common = vectors.understand(event);
    if (common === undefined || common instanceof VectorError) return common;
    if (!this.#network.settings.reads(this.#host.name)) return undefined;
    const alignment = this.#alignment();
    if (alignment === undefined) {
      this.#host.note("not-aligned");
      return undefined;
    }
    this.#host.work(translatingWork(1, encoder.dimensions), UNAWAITED_WORK);
    const received = this.#network.settings.packing.decode(event.vector, encoder.dimensions);
    const own = this.#network.dialectOf(this.#host).unrotated(rotatedBack(received, alignment.rotation));
    const components = quantised(own, received);
    return { state: encoder.recognise(components), value: encoder.decode(components) };
  }
}

/** Rounds to the alphabet of the vector before rotation: whole numbers up to its largest magnitude, trits for most encoders. */
function quantised(vector: Float64Array, original: Int8Array | Float32Array): Int8Array {
  let largest = 0;
  for (const component of original) largest = Math.max(largest, Math.round(Math.abs(component)));
  return Int8Array.from(vector, (component) => Math.max(-largest, Math.min(largest, Math.round(component))));
}
