/** Serialisable description of an IEEE 802.15.4 network. */
import type { LossModel } from "../../../models/link/loss-model.ts";
import type { RadioRows } from "../../net/air/power-rows.ts";
import type { CsmaAttributes } from "./standard.ts";
import type { ListeningPolicy } from "./wake-schedule.ts";

/** A node's MAC mode. Only the mode of that name (`modes/`) reads its other fields. */
export interface ModeSpec {
  readonly kind: string;
}

/** A mode of the built-in MAC, without the parent, which is later taken from the route to the gateway. */
export type ListeningSpec = WithoutParent<ListeningPolicy>;
type WithoutParent<Policy> = Policy extends { readonly parent: number } ? Omit<Policy, "parent"> : Policy;
export type BuiltInSpec<Kind> = Extract<ListeningSpec, { readonly kind: Kind }>;

/** Connectivity follows from received powers, computed from positions and path loss. */
export interface Ieee802154Spec<Mode extends ModeSpec = ListeningSpec> {
  readonly kind: "ieee802154";
  readonly rows: RadioRows;
  readonly listening: readonly Mode[];
  /** Of single-channel MACs, and of a bare radio at boot: 11 to 26. */
  readonly channel: number;
  /** Whether the scenario sets it, in which case the built-in MAC's captures and traces show it. */
  readonly isChannelSet?: boolean;
  /** Set if the protocol brings its own MAC. */
  readonly isBare?: true;
  readonly transmitPowerDbm: number;
  /** SINR above which a receiver locks on to a frame. */
  readonly lockThresholdDb: number;
  /** A frame is lost unless it exceeds the sum of overlapping frames by this much. Default: they only count as noise. */
  readonly captureDb?: number;
  /** CCA threshold, relative to the noise floor. A list has one for each node. */
  readonly ccaAboveNoiseDb: number | readonly number[];
  /** The lowest CCA threshold above the sensitivity that all boards can be set to. */
  readonly lowestCcaDb?: number;
  /** Frame loss in addition to noise and interference (a neighbouring network, doors …). */
  readonly loss: LossModel;
  readonly errorRule: "physical" | "ns3";
  readonly access: "csma-ca" | "aloha";
  /** Default: the standard's. */
  readonly csma?: CsmaAttributes;
  /** Retransmission limit. Default: the standard's. */
  readonly retries?: number;
  /** Transmit queue capacity. */
  readonly queueFrames: number;
  /** See {@link Medium.queuePackets}. */
  readonly queuePackets?: number;
  /** Per-node capacity, for gateways with larger queues. Default: `queueFrames`. */
  readonly queueFramesOf?: readonly number[];
  /** The IPv6 MTU. Default: the standard's. */
  readonly ipMtuBytes?: number;
}
