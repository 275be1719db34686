/** Specification of abstract links along a graph's edges. */
import type { LossModel } from "../../models/link/loss-model.ts";
import type { Graph } from "../../models/topology/topology.ts";

/** Extra parameters of a switched LAN that carries TCP. */
export interface SwitchedSpec {
  /** Output buffer of a switch port. */
  readonly bufferBytes: number;
  /** TCP retransmission timeout, for losses not detected otherwise. */
  readonly timeoutUs: number;
  /** Whether all machines share one channel, which each message crosses twice. */
  readonly sharesChannel: boolean;
}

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
  /** Transmit queue capacity. */
  readonly queueFrames: number;
  readonly transmitPowerDbm: number;
  /** If omitted, links carry plain frames and do not model TCP. */
  readonly switched?: SwitchedSpec | undefined;
}
