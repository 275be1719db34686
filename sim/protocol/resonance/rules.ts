/** The setting `rules`: the decisions of Resonance that a user's module can replace. `../custom/define-rules.ts` implements such modules. */

import type { Address, Host, PlainData, Protocol } from "../../host.ts";
import type { ProtocolContext } from "../mesh/protocol-model.ts";
import type { EventFraming } from "./event-framing.ts";

export type RuleName = "shouldSend" | "shouldForward" | "phaseShift" | "outgoing" | "incoming" | "onTimer";

/** The first copy of another node's event, which this node could forward. */
export interface RuleCopy {
  /** The name of the node that published it. */
  readonly origin: string;
  /** Hops so far: 1 if it comes straight from the origin. */
  readonly hops: number;
  /** The neighbour that it came from. */
  readonly from: Address;
}

/** A round of phase locking that has ended. */
export interface RuleRound {
  /** How far each beacon within the guard time was ahead of this node, in cycles. It may be empty. */
  readonly leads: readonly number[];
  /** The setting `phase.strength`. */
  readonly strength: number;
}

/** One node's rules, with their state. Call only those that {@link Rules.replaces} names. */
export interface NodeRules {
  shouldSend(value: number, distance: number, threshold: number): boolean;
  /** Reports that the latest sample has passed both the filter and the rate limit. */
  markSent(): void;
  shouldForward(copy: RuleCopy): boolean;
  snapshot(): PlainData;
}

/** A module's rules, with its settings. */
export interface Rules {
  readonly replaces: { readonly [name in RuleName]?: boolean };
  /** Creates a node's rules, or restores a snapshot of them. */
  attach(host: Host, saved: PlainData | undefined): NodeRules;
  /** @param host must have been attached, since a node's rules share their state */
  phaseShift(round: RuleRound, host: Host): number;
  /** Puts the rules for frames and the timer, if any, between the nodes and their link layer. */
  withHooks(protocol: Protocol, framing: EventFraming): Protocol;
}

/** The settings of Resonance that decide which rules are called. */
export interface RuleStack {
  /** Whether an event has any hops left when it first arrives. */
  readonly forwards: boolean;
  /** `undefined` without phase locking. */
  readonly coupling: string | undefined;
  readonly usesPlumtree: boolean;
  readonly isAlignedAtGateway: boolean;
}

export interface RulesModel extends Pick<Rules, "replaces"> {
  /** @throws ProtocolSettingError if a rule would never be called, or cannot work */
  build(settings: object, stack: RuleStack, context: ProtocolContext): Rules | undefined;
  notes(name: string): readonly string[];
}

/** Users' modules are added when they are loaded. */
export const rulesCatalogue = {
  stock: { summary: "The built-in rules.", parameters: {}, replaces: {}, build: () => undefined, notes: () => [] },
};

/** The rules that the settings of a Resonance protocol select. */
export function rulesModelOf({ rules }: { readonly rules?: { readonly kind: "stock" } | undefined }): RulesModel {
  return rulesCatalogue[rules?.kind ?? "stock"];
}
