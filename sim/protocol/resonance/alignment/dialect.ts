/**
 * A node's own embedding space. Encoders that were trained apart mean the same things by vectors that lie elsewhere; here
 * each sensor's space is the network encoder's, turned by a rotation of its own. Gateways share one.
 */

import { deriveKey, type Key, normals } from "../../../base/chance.ts";
import type { Encoder } from "../../../base/encoder.ts";
import { hashOfName } from "../../../base/name-index.ts";
import { stored } from "../../../base/stored.ts";
import { spaceHash32 } from "../vframe/space-hash.ts";
import { randomRotation, rotated, rotatedBack } from "./random-rotation.ts";

/** What a network's dialects have in common. */
export interface DialectSettings {
  readonly encoder: Encoder;
  readonly networkKey: Key;
  /** Standard deviation of the noise with which a node's encoder sees anchors, by that of a component of the anchor. */
  readonly noise: number;
  /** How many different encoders the sensors have; left out: each its own. */
  readonly encoders?: number | undefined;
  /** Whether the gateways' space is the network encoder's own, in which codewords are trits. */
  readonly isGatewayUnrotated?: boolean;
}

/** Components of what is read are steps of this many to the largest: those of a signed byte. */
const STEPS = 127;
/** Anchors that are kept, the others being drawn each time: those of an alignment as published. */
const ANCHORS_KEPT = 1000;

const GATEWAYS = "gateways";

/** All dialects of a network, each worked out once. */
export class Dialects {
  readonly settings: DialectSettings;
  readonly #dialects = new Map<string, Dialect>();
  readonly #anchors: Float64Array[] = [];

  constructor(settings: DialectSettings) {
    this.settings = settings;
  }

  /** That of the gateways. */
  ofGateways(): Dialect {
    return this.#of(GATEWAYS, GATEWAYS);
  }

  /** @param generation counts up each time that this node's encoder is replaced; its space keeps its name */
  ofSensor(node: string, generation: number): Dialect {
    const { encoders } = this.settings;
    const spaceId = encoders === undefined ? `sensor/${node}` : `encoder/${encoderOf(node, encoders)}`;
    return this.#of(spaceId, `${spaceId}/${generation}`);
  }

  /** Anchor number `row`, as everybody draws it. */
  drawn(row: number): Float64Array {
    const { networkKey, encoder } = this.settings;
    const kept = this.#anchors[row];
    if (kept !== undefined) return kept;
    const one = anchor(networkKey, row, encoder.dimensions);
    if (row < ANCHORS_KEPT) this.#anchors[row] = one;
    return one;
  }

  #of(spaceId: string, name: string): Dialect {
    return this.#dialects.get(name) ?? stored(this.#dialects, name, new Dialect(this, spaceId, name));
  }
}

/** Nodes that are numbered take the encoders in turn, so that all are used; others by a hash of their name. */
function encoderOf(node: string, encoders: number): number {
  const [number] = /\d{1,9}$/.exec(node) ?? [hashOfName(node) >>> 0];
  return Number(number) % encoders;
}

/** One encoder, as it is now. */
export class Dialect {
  readonly spaceId: string;
  readonly spaceHash32: number;
  readonly #network: Dialects;
  readonly #rotation: Float64Array;
  readonly #noiseKey: Key;

  /** @param spaceId what it calls its space @param name of this generation of it */
  constructor(network: Dialects, spaceId: string, name: string) {
    const { networkKey, encoder, isGatewayUnrotated } = network.settings;
    const { dimensions } = encoder;
    this.spaceId = spaceId;
    this.spaceHash32 = spaceHash32({ spaceId, arch: "rotated", dataSig: "" });
    this.#network = network;
    this.#rotation =
      isGatewayUnrotated === true && spaceId === GATEWAYS
        ? Float64Array.from({ length: dimensions * dimensions }, (_, i) => (i % (dimensions + 1) === 0 ? 1 : 0))
        : randomRotation(deriveKey(networkKey, `dialect/${name}`), dimensions);
    this.#noiseKey = deriveKey(networkKey, `noise/${name}`);
  }

  /** A state in this space. */
  speak(components: ArrayLike<number>): Float64Array {
    return rotated(components, this.#rotation);
  }

  /** The inverse of {@link speak}. */
  unrotated(vector: ArrayLike<number>): Float64Array {
    return rotatedBack(vector, this.#rotation);
  }

  /**
   * The true error of a rotation from this space into another: the mean cosine distance between what it makes of a unit vector
   * and that vector in the other space, over all directions.
   */
  errorOf(rotation: Float64Array, other: Dialect): number {
    const { dimensions } = this.#network.settings.encoder;
    let trace = 0;
    for (let at = 0; at < dimensions * dimensions; at += dimensions) {
      const axis = rotated(this.#rotation.subarray(at, at + dimensions), rotation);
      for (let i = 0; i < dimensions; i++) trace += axis[i] * other.#rotation[at + i];
    }
    return Math.max(0, 1 - trace / dimensions);
  }

  /** What a vector of this space says, in the steps of a codeword. */
  understand(vector: ArrayLike<number>): Int8Array {
    const back = this.unrotated(vector);
    const largest = back.reduce((most, component) => Math.max(most, Math.abs(component)), 0);
    return Int8Array.from(back, (component) => (largest === 0 ? 0 : Math.round((component / largest) * STEPS)));
  }

  /** Anchor number `row`, passed through this encoder. */
  anchor(row: number): Float64Array {
    const { noise, encoder } = this.#network.settings;
    const seen = rotated(this.#network.drawn(row), this.#rotation);
    if (noise === 0) return seen;
    const error = normals(this.#noiseKey, row * encoder.dimensions, encoder.dimensions);
    return seen.map((component, i) => component + noise * error[i]);
  }
}

/** Anchor number `row`: isotropic, of unit variance a component. @param key the network's, so that all draw the same */
export function anchor(key: Key, row: number, dimensions: number): Float64Array {
  return normals(deriveKey(key, "anchors"), row * dimensions, dimensions);
}
