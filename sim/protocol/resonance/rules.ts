/** The setting `rules`: the decisions of Resonance that a user's module can replace. `../custom/define-rules.ts` implements such modules. */

import type { Address, Host, PlainData, Protocol } from "../../host.ts";
import type { ProtocolContext } from "../framework/protocol-model.ts";
import type { EventContent } from "./semantic-event.ts";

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

/** One event on one hop. It is plain data, so a rule may keep it in `node.state`, and pass on a changed copy. */
export interface RuleFrame extends Omit<EventContent, "nodeId"> {
  /** The name of the node that published it. With `timestampMs`, it identifies the event. */
  readonly origin: string;
  /** The rule's own bytes, at first none. They count on air, and relays keep them. */
  readonly data: Uint8Array;
  /** The neighbour that an outgoing frame goes to; `undefined` for a broadcast. */
  readonly to?: Address | undefined;
  /** The neighbour that an incoming frame or a forwarded broadcast came from. */
  readonly from?: Address | undefined;
  /** The V-Frame's embedding space. */
  readonly spaceHash32?: number | undefined;
}

/** Converts rules' frames to bytes and back. */
export interface RuleCodec {
  /** `undefined` if the bytes are no event. */
  decode(bytes: Uint8Array, ends: Pick<RuleFrame, "to" | "from">): RuleFrame | undefined;
  /** @throws EventError if the frame is too long, or a text is ill-formed */
  encode(frame: RuleFrame): Uint8Array;
  /** Joins encoded events into one frame. A single one stays as it is. */
  joinBatch(events: readonly Uint8Array[]): Uint8Array;
  /** The events of a batch, or else the bytes themselves. */
  splitBatch(bytes: Uint8Array): readonly Uint8Array[];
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
  withHooks(protocol: Protocol, codec: RuleCodec): Protocol;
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
