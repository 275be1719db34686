/** The interface that every MAC mode in `catalogue.ts` implements. */

import type { InactiveRule } from "../../../../models/base/inactive-rule.ts";
import type { Parameters, Values } from "../../../../models/base/parameters.ts";
import type { Board } from "../../../../models/board/board.ts";
import type { Protocol } from "../../../host.ts";
import type { StochasticLinkLayer } from "../../../net/link-layer.ts";
import type { LinkLayerParts } from "../../../net/medium.ts";
import type { RadioField } from "../../../net/reachability.ts";
import type { InfluentialSetting } from "../../radio-advice.ts";
import type { RadioProtocolHints, RadioUse } from "../../radio-model.ts";
import type { RadioSite } from "../../radio-site.ts";
import type { Ieee802154Spec, ModeSpec } from "../spec.ts";

/** The key under `radio` that selected the mode. */
export type ModeRole = "listening" | "leaves";

/** A kind of `radio.listening` and `radio.leaves`. Without `mac`, it is a mode of the built-in CSMA-CA MAC (`mac.ts`). */
export interface MacMode<
  Settings extends object = object,
  Spec extends ModeSpec = ModeSpec,
  Described extends Parameters = Parameters,
> {
  /** One sentence for `resonance list`. */
  readonly summary: string;
  readonly parameters: Described;
  /**
   * Builds the serialisable spec that all nodes with these settings and this board share. Its `kind` is the name in the catalogue.
   * @throws RadioError for inconsistent settings, with a path that starts with `role`
   */
  plan(settings: Settings, context: { readonly role: ModeRole; readonly board: Board; readonly site: RadioSite }): Spec;
  /** @throws RadioError if relays and leaves, both in this mode, cannot have these settings */
  checkRoles?(listening: Settings, leaves: Settings): void;
  /** Set if the receiver is on whenever the node does not transmit. */
  readonly isAlwaysOn?: true;
  /** Set if a sleeping node notices only frames above the CCA threshold, which limits the usable links. */
  readonly wakesOnCca?: true;
  /** Set if a node depends on a parent, hears no broadcasts and relays nothing. `name` is plural: "sleepy leaves". */
  readonly leaf?: { readonly name: string; readonly needsAwakeParent?: true };
  /** The default of `radio.retries`, if not OpenThread's. */
  readonly retries?: number;
  /** Charge above sleep to wake the radio for a frame. Default: 0. */
  wakeC?(spec: Spec, board: Board, meanBackoffUs: number): number;
  /** Mean current above sleep while the ledger has the radio in its sampling state. Default: 0. */
  checksA?(spec: Spec, board: Board, node: number): number;
  /** Modelling assumptions, as sentences. */
  assumptions?(spec: Spec): readonly string[];
  /** Rules for settings that have no effect in this mode. Paths are relative to `radio`. */
  inactiveSettings?(
    settings: Settings,
    role: ModeRole,
    radio: { readonly leaves: object | undefined; readonly minBackoffExponent: number },
    use: RadioUse,
  ): readonly InactiveRule[];
  /** Its settings that can reverse a close comparison. */
  readonly influentialSettings?: readonly InfluentialSetting[];
  /** Properties exposed to protocols, from the specs of its nodes. */
  protocolHints?(specs: readonly Spec[]): RadioProtocolHints;
  /** @throws RadioError if the protocol cannot run in this mode */
  checkProtocol?(protocol: Protocol): void;
  /** Replaces the built-in MAC. Every node then has this mode, also gateways and mains-powered nodes, and `radio.leaves` is refused. */
  readonly mac?: OwnMac<Spec>;
}

export interface OwnMac<Spec extends ModeSpec> {
  /** The channel access method, for the assumptions: "TDMA". */
  readonly access: string;
  /** Maximum network-layer payload of a frame, after this MAC's header. */
  readonly payloadBytes: number;
  linkLayer(network: Ieee802154Spec<Spec>, field: RadioField, parts: LinkLayerParts): StochasticLinkLayer;
  /** The least time between two frames to one neighbour, if a schedule sets it. */
  frameIntervalUs?(spec: Spec): number;
}

/** Identity function that infers a mode's exact type. */
export function defineMacMode<const G extends Parameters, Spec extends ModeSpec>(
  mode: MacMode<Values<G>, Spec, G>,
): MacMode<Values<G>, Spec, G> {
  return mode;
}
