/** Specification of abstract links along a graph's edges. */
import type { Parameters } from "../../models/base/parameters.ts";
import type { LossModel } from "../../models/link/loss-model.ts";
import type { Graph } from "../../models/topology/topology.ts";
import type { LinkLayerParts, Medium } from "./medium.ts";

/** Point-to-point links or a shared medium over given edges; no collisions. */
export interface LinkMediumSpec {
  readonly kind: "links";
  readonly graph: Graph;
  /** Whether one transmission reaches all neighbours. */
  readonly shared: boolean;
  /** Minimum and maximum delay from the end of a transmission to its arrival; drawn per frame and link. */
  readonly latencyUs: readonly [number, number];
  /** Bit/s; with `Infinity`, transmissions take no time and no energy. */
  readonly bitRate: number;
  /** Link-layer overhead per frame. */
  readonly headerBytes: number;
  readonly loss: LossModel;
  /** Additional loss probability per link, parallel to the graph's `neighbours`. */
  readonly linkLoss?: readonly (readonly number[])[] | undefined;
  /** Maximum retransmissions of a unicast frame. */
  readonly retries: number;
  /** Transmit queue capacity: for each link, or for each node if the medium is shared. */
  readonly queueFrames: number;
  readonly transmitPowerDbm: number;
  /** By node, the powers that differ from it. */
  readonly ownPowersDbm?: ReadonlyMap<number, number> | undefined;
  /** If omitted, links carry plain frames. */
  readonly transport?: LinkTransport | undefined;
}

/** A message-level model that replaces frames on the links, such as TCP. Its sending costs no energy. */
export interface LinkTransport {
  carrier(spec: LinkMediumSpec, parts: LinkLayerParts): ReturnType<Medium["carrier"]>;
  assumptions(spec: LinkMediumSpec): string[];
}

/** A kind of link that an add-on defines. */
export interface LinkKind {
  readonly summary: string;
  readonly parameters: Parameters;
  /** Links of such a kind are point-to-point. */
  build(settings: never): Omit<LinkMediumSpec, "graph" | "transmitPowerDbm">;
}
