/**
 * Per-node embedding spaces, modelling separately trained encoders. Each sensor's space is a random rotation of the network encoder's;
 * gateways share one.
 */

import type { Encoder } from "../../../../models/base/encoder.ts";
import { hashName } from "../../../../models/base/name-index.ts";
import { deriveKey, normals, type RngKey } from "../../../../models/base/random.ts";
import { spaceHash32 } from "../v-frames/space-hash.ts";
import { identity, multiply } from "./linear-algebra.ts";
import { randomRotation, randomSignedPermutation, rotateVector, rotateVectorBack } from "./rotation.ts";

export interface EmbeddingSpaceSettings {
  readonly encoder: Encoder;
  readonly networkKey: RngKey;
  /** Standard deviation of an encoder's noise on anchors, relative to that of a component. */
  readonly noise: number;
  /** Number of distinct sensor encoders; by default one per sensor. */
  readonly encoders?: number | undefined;
  /** Whether gateways use the network encoder's own space, in which codewords are ternary. */
  readonly isGatewayUnrotated?: boolean;
}

/** Decoded vectors are scaled to the int8 range. */
const INT8_MAX = 127;

const GATEWAYS = "gateways";
const INTRODUCED = "introduced";

/** All embedding spaces of a network, created on demand. */
export class NodeEmbeddingSpaces {
  readonly settings: EmbeddingSpaceSettings;
  readonly #spaces = new Map<string, NodeEmbeddingSpace>();
  /** By generation, then by node; saves building a name for every frame. */
  readonly #sensorSpaces: Map<string, NodeEmbeddingSpace>[] = [];
  #baseAnchors: Float64Array = new Float64Array(0);

  constructor(settings: EmbeddingSpaceSettings) {
    this.settings = settings;
  }

  gatewaySpace(): NodeEmbeddingSpace {
    return this.#getOrCreate(GATEWAYS, GATEWAYS);
  }

  /** The space that a node introduces where there is no gateway: the basis in which its codewords are ternary, in its own order and signs. */
  introducedSpace(node: string): NodeEmbeddingSpace {
    return this.#getOrCreate(INTRODUCED, `${INTRODUCED}/${node}`);
  }

  /** @param generation number of encoder replacements; the space ID stays the same */
  sensorSpace(node: string, generation: number): NodeEmbeddingSpace {
    this.#sensorSpaces[generation] ??= new Map();
    const byNode = this.#sensorSpaces[generation];
    const known = byNode.get(node);
    if (known !== undefined) return known;
    const { encoders } = this.settings;
    const spaceId = encoders === undefined ? `sensor/${node}` : `encoder/${encoderIndex(node, encoders)}`;
    return byNode.getOrInsert(node, this.#getOrCreate(spaceId, `${spaceId}/${generation}`));
  }

  /** The first `count` anchors before any rotation, equal for all nodes. */
  baseAnchors(count: number): Float64Array {
    const { networkKey, encoder } = this.settings;
    const length = count * encoder.dimensions;
    if (this.#baseAnchors.length < length) this.#baseAnchors = normals(anchorKey(networkKey), 0, length);
    return this.#baseAnchors.subarray(0, length);
  }

  #getOrCreate(spaceId: string, name: string): NodeEmbeddingSpace {
    return this.#spaces.get(name) ?? this.#spaces.getOrInsert(name, new NodeEmbeddingSpace(this, spaceId, name));
  }
}

/** Assigns encoders round-robin to numbered nodes, so that all are used, and by name hash to others. */
function encoderIndex(node: string, encoders: number): number {
  const [number] = /\d{1,9}$/.exec(node) ?? [hashName(node) >>> 0];
  return Number(number) % encoders;
}

/** One generation of one encoder's space. */
export class NodeEmbeddingSpace {
  readonly spaceId: string;
  readonly spaceHash32: number;
  readonly #network: NodeEmbeddingSpaces;
  readonly #rotation: Float64Array;
  readonly #noiseKey: RngKey;
  #anchorSet: Float64Array | undefined;

  /** @param name identifies this generation of the space */
  constructor(network: NodeEmbeddingSpaces, spaceId: string, name: string) {
    const { networkKey, encoder, isGatewayUnrotated } = network.settings;
    const { dimensions } = encoder;
    this.spaceId = spaceId;
    this.spaceHash32 = spaceHash32({ spaceId, arch: "rotated", dataSig: "" });
    this.#network = network;
    const draw = spaceId === INTRODUCED ? randomSignedPermutation : randomRotation;
    this.#rotation =
      isGatewayUnrotated === true && spaceId === GATEWAYS
        ? identity(dimensions)
        : draw(deriveKey(networkKey, `dialect/${name}`), dimensions);
    this.#noiseKey = deriveKey(networkKey, `noise/${name}`);
  }

  /** Rotates a state into this space. */
  rotate(components: ArrayLike<number>): Float64Array {
    return rotateVector(components, this.#rotation);
  }

  /** The inverse of {@link rotate}. */
  rotateBack(vector: ArrayLike<number>): Float64Array {
    return rotateVectorBack(vector, this.#rotation);
  }

  /** True error of an estimated rotation into another space: the mean cosine distance over all directions. */
  trueError(rotation: Float64Array, other: NodeEmbeddingSpace): number {
    const { dimensions } = this.#network.settings.encoder;
    const axes = multiply(this.#rotation, rotation, dimensions);
    let trace = 0;
    for (let i = 0; i < axes.length; i++) trace += axes[i] * other.#rotation[i];
    return Math.max(0, 1 - trace / dimensions);
  }

  /** Anchor number `row`, passed through this encoder. */
  anchor(row: number): Float64Array {
    const { networkKey, encoder } = this.#network.settings;
    return this.#addNoise(this.rotate(anchor(networkKey, row, encoder.dimensions)), row * encoder.dimensions);
  }

  /** The first `count` anchors, passed through this encoder. They stay cached until {@link releaseAnchorSet}. */
  anchorSet(count: number): Float64Array {
    const { dimensions } = this.#network.settings.encoder;
    if (this.#anchorSet?.length !== count * dimensions)
      this.#anchorSet = this.#addNoise(multiply(this.#network.baseAnchors(count), this.#rotation, dimensions), 0);
    return this.#anchorSet;
  }

  /** Frees the cache of {@link anchorSet}. */
  releaseAnchorSet(): void {
    this.#anchorSet = undefined;
  }

  /** @param first index of the first component among those of all anchors */
  #addNoise(components: Float64Array, first: number): Float64Array {
    const { noise } = this.#network.settings;
    if (noise === 0) return components;
    const errors = normals(this.#noiseKey, first, components.length);
    for (let i = 0; i < components.length; i++) components[i] += noise * errors[i];
    return components;
  }
}

/**
 * Generates anchor `row`: isotropic, with unit variance per component.
 * @param key shared by the network, so that all nodes get the same
 */
export function anchor(key: RngKey, row: number, dimensions: number): Float64Array {
  return normals(anchorKey(key), row * dimensions, dimensions);
}

function anchorKey(networkKey: RngKey): RngKey {
  return deriveKey(networkKey, "anchors");
}

/** Quantises a vector to int8. */
export function toCodewordComponents(vector: Float64Array): Int8Array {
  const largest = vector.reduce((max, component) => Math.max(max, Math.abs(component)), 0);
  return Int8Array.from(vector, (component) => (largest === 0 ? 0 : Math.round((component / largest) * INT8_MAX)));
}
