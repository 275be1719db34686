/**
 * Per-node embedding spaces, modelling separately trained encoders. Each sensor's space is a random rotation of the network encoder's;
 * gateways share one.
 */

import { deriveKey, type Key, normals } from "../../../base/chance.ts";
import type { Encoder } from "../../../base/encoder.ts";
import { hashOfName } from "../../../base/name-index.ts";
import { stored } from "../../../base/stored.ts";
import { spaceHash32 } from "../vframe/space-hash.ts";
import { randomRotation, rotated, rotatedBack } from "./random-rotation.ts";

export interface DialectSettings {
  readonly encoder: Encoder;
  readonly networkKey: Key;
  /** Standard deviation of an encoder's noise on anchors, relative to that of a component. */
  readonly noise: number;
  /** Number of distinct sensor encoders; by default one per sensor. */
  readonly encoders?: number | undefined;
  /** Whether gateways use the network encoder's own space, in which codewords are ternary. */
  readonly isGatewayUnrotated?: boolean;
}

/** Decoded vectors are scaled to the int8 range. */
const STEPS = 127;
/** Covers an alignment of the published size; further anchors are regenerated on demand. */
const ANCHORS_KEPT = 1000;

const GATEWAYS = "gateways";

/** All embedding spaces of a network, created on demand. */
export class Dialects {
  readonly settings: DialectSettings;
  readonly #dialects = new Map<string, Dialect>();
  readonly #anchors: Float64Array[] = [];

  constructor(settings: DialectSettings) {
    this.settings = settings;
  }

  ofGateways(): Dialect {
    return this.#of(GATEWAYS, GATEWAYS);
  }

  /** @param generation number of encoder replacements; the space ID stays the same */
  ofSensor(node: string, generation: number): Dialect {
    const { encoders } = this.settings;
    const spaceId = encoders === undefined ? `sensor/${node}` : `encoder/${encoderOf(node, encoders)}`;
    return this.#of(spaceId, `${spaceId}/${generation}`);
  }

  /** Anchor `row` before any rotation, equal for all nodes. */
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

/** Assigns encoders round-robin to numbered nodes, so that all are used, and by name hash to others. */
function encoderOf(node: string, encoders: number): number {
  const [number] = /\d{1,9}$/.exec(node) ?? [hashOfName(node) >>> 0];
  return Number(number) % encoders;
}

/** One generation of one encoder's space. */
export class Dialect {
  readonly spaceId: string;
  readonly spaceHash32: number;
  readonly #network: Dialects;
  readonly #rotation: Float64Array;
  readonly #noiseKey: Key;

  /** @param name identifies this generation of the space */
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

  /** Rotates a state into this space. */
  speak(components: ArrayLike<number>): Float64Array {
    return rotated(components, this.#rotation);
  }

  /** The inverse of {@link speak}. */
  unrotated(vector: ArrayLike<number>): Float64Array {
    return rotatedBack(vector, this.#rotation);
  }

  /** True error of an estimated rotation into another space: the mean cosine distance over all directions. */
  errorOf(rotation: Float64Array, other: Dialect): number {
    const { dimensions } = this.#network.settings.encoder;
    let trace = 0;
    for (let at = 0; at < dimensions * dimensions; at += dimensions) {
      const axis = rotated(this.#rotation.subarray(at, at + dimensions), rotation);
      for (let i = 0; i < dimensions; i++) trace += axis[i] * other.#rotation[at + i];
    }
    return Math.max(0, 1 - trace / dimensions);
  }

  /** Rotates a vector back and quantises it to int8. */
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

/**
 * Generates anchor `row`: isotropic, with unit variance per component.
 * @param key shared by the network, so that all nodes get the same
 */
export function anchor(key: Key, row: number, dimensions: number): Float64Array {
  return normals(deriveKey(key, "anchors"), row * dimensions, dimensions);
}
