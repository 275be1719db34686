/** The spaces that events are sent in, where nodes align with their neighbours, and what a kind of encoder must offer for that. */
import type { Codeword, Encoder } from "../../../../models/base/encoder.ts";
import type { Host, Work } from "../../../host.ts";
import { type DecodedState, SharedSpaceCodec } from "../state-codec.ts";
import { spaceHash32 } from "../v-frames/space-hash.ts";
import type { Packing } from "../vector/packing.ts";
import { AnchorCollection, type AnchorCollectionState, type AnchorPlan } from "./anchor-chunks.ts";
import type { SpaceId } from "./space-election.ts";

/** A node's map between its own space and a common one. Nodes with the same encoder share it. */
export interface NodeAlignment {
  /** At the anchors: 0 is perfect, about 1.4 is random. */
  readonly residual: number;
  /** The larger dimension of the two spaces. */
  readonly dimensions: number;
  toCommon(host: Host, state: Codeword): Codeword;
  /** @param packed the same vector as it arrived */
  toLocal(host: Host, common: Codeword, packed: Uint8Array): DecodedState;
  /** How far the node's encoder has moved from the first anchor, as a residual. */
  probeResidual(host: Host): number;
  /** For metrics only. */
  recordTrueError(host: Host): void;
}

/** What differs between rotated and trained encoders. An introducer that is `undefined` stands for the gateways. */
export interface EncoderSpaces {
  /** The encoder whose codewords events in this space carry. */
  encoderOf(introducer: string | undefined): Encoder;
  /** Bytes that travel with each anchor's vector: its input, unless nodes can draw that from a shared seed. */
  readonly inputBytes: number;
  /** Tells anchor sets of other networks apart. */
  readonly signature: string;
  /** The anchors as they are sent. */
  anchorBytes(introducer: string | undefined): Uint8Array;
  /** A node's cost of encoding anchors. */
  encodingWork(node: string, anchors: number): Work;
  /** Number of times a sensor's encoder has been replaced so far. */
  generationOf(host: Host): number;
  /** Identifies the encoder that a node has in a generation. */
  localSpace(node: string, generation: number): object;
  /** `undefined` if the anchors are unusable or the residual is too high. */
  solve(node: string, generation: number, space: CommonSpace, anchorBytes: Uint8Array): NodeAlignment | undefined;
}

export interface CommonSpaceSettings {
  readonly encoders: EncoderSpaces;
  /** Plans the chunks for anchors of this many bytes each. */
  readonly planFor: (anchorBytes: number) => AnchorPlan;
  readonly packing: Packing;
  /** The hash in events of the gateways' space. */
  readonly gatewayHash: number;
  /** Whether nodes agree on a space, instead of using the gateways'. */
  readonly isElected: boolean;
  /** Whether nodes have the gateways' anchors in flash from the start. */
  readonly isPreloaded: boolean;
  /** How long a node with steered channel checks leaves to phase locking before it requests a burst of anchors. */
  readonly lockingUs: number;
  /** Whether events need a field for their space, because their framing has none. */
  readonly marksEvents: boolean;
  /** Residual above which a probe finds drift. */
  readonly residualMax: number;
  /** Interval between a sensor's drift probes, µs; `undefined` for none. */
  readonly probeEveryUs: number | undefined;
  /** Whether a sensor uses other nodes' states, and so pays for mapping them. */
  readonly isConsumer: (node: string) => boolean;
}

/** One space with its anchors. It is a pure function of its ID, and shared by all nodes to save memory and repeated solving. */
export class CommonSpace {
  /** `undefined` for the gateways' space. */
  readonly id: SpaceId | undefined;
  readonly encoder: Encoder;
  readonly plan: AnchorPlan;
  /** In frames of the anchor exchange; it covers the chunking. */
  readonly anchorHash: number;
  /** Packs its vectors, and has the hash in its events. */
  readonly codec: SharedSpaceCodec;
  /** The frames of the anchors by chunk, so that each is encoded and decoded once. */
  readonly chunkFrames: { readonly broadcast: Uint8Array[]; readonly unicast: Uint8Array[] } = {
    broadcast: [],
    unicast: [],
  };
  readonly #encoders: EncoderSpaces;
  #anchors: AnchorCollection | undefined;
  /** By anchors, then by encoder. Each node is still charged the simulated work. */
  readonly #solutions = new WeakMap<AnchorCollection, Map<object, NodeAlignment | undefined>>();

  constructor({ encoders, planFor, packing, gatewayHash }: CommonSpaceSettings, id: SpaceId | undefined) {
    this.id = id;
    this.#encoders = encoders;
    this.encoder = encoders.encoderOf(id?.introducer);
    this.plan = planFor(this.encoder.dimensions + encoders.inputBytes);
    const arch = `${this.encoder.dimensions}`;
    const origin = id === undefined ? "" : `/${spaceKey(id)}`;
    const dataSig = `${this.plan.count}/${this.plan.chunkComponents}/${encoders.signature}${origin}`;
    this.anchorHash = spaceHash32({ spaceId: "anchors", arch, dataSig });
    const eventHash = id === undefined ? gatewayHash : spaceHash32({ spaceId: "common", arch, dataSig });
    this.codec = new SharedSpaceCodec(this.encoder, packing, eventHash);
  }

  /** The complete set. */
  get anchors(): AnchorCollection {
    this.#anchors ??= new AnchorCollection(this.plan, {
      bytes: this.#encoders.anchorBytes(this.id?.introducer),
      held: new Uint8Array(this.plan.chunks).fill(1),
    });
    return this.#anchors;
  }

  /** Whether a saved collection has this space's plan, which a fork may have changed. */
  fits({ bytes, held }: AnchorCollectionState): boolean {
    return bytes.length === this.plan.count * this.plan.dimensions && held.length === this.plan.chunks;
  }

  /** A node's collection of the anchors, empty or restored. */
  collect(state?: AnchorCollectionState): AnchorCollection {
    return this.intern(new AnchorCollection(this.plan, state, this.anchors.bytes));
  }

  /** Shares one object among all complete and intact copies. */
  intern(anchors: AnchorCollection): AnchorCollection {
    return anchors.isComplete && anchors.bytes === this.anchors.bytes ? this.anchors : anchors;
  }

  /** A node's alignment from the anchors that it received; `undefined` if none fits. */
  solve(node: string, generation: number, received: AnchorCollection): NodeAlignment | undefined {
    const cache = this.#solutions.get(received) ?? new Map<object, NodeAlignment | undefined>();
    const local = this.#encoders.localSpace(node, generation);
    if (cache.has(local)) return cache.get(local);
    this.#solutions.set(received, cache);
    return cache.getOrInsert(local, this.#encoders.solve(node, generation, this, received.bytes));
  }
}

function spaceKey({ introducedMs, introducer }: SpaceId): string {
  return `${introducedMs}/${introducer}`;
}

/** All common spaces of a network, created on demand. */
export class CommonSpaces {
  readonly settings: CommonSpaceSettings;
  readonly #spaces = new Map<string, CommonSpace>();

  constructor(settings: CommonSpaceSettings) {
    this.settings = settings;
  }

  /** @param id by default, the gateways' space */
  get(id?: SpaceId): CommonSpace {
    const key = id === undefined ? "" : spaceKey(id);
    return this.#spaces.get(key) ?? this.#spaces.getOrInsert(key, new CommonSpace(this.settings, id));
  }
}
