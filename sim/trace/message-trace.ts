/** Records boots, deaths, messages and counter events in a trace. */
import type { Fact, RuleStep } from "../host.ts";
import type { Observer } from "../observer.ts";
import { NOBODY, type Trace } from "./trace.ts";

/** Row kinds for nodes and messages; each counter is a further kind. */
export const NODE_KINDS = { booted: "booted", died: "died", published: "published", delivered: "delivered" } as const;

/** Row kinds for a message's steps through a user's rules. */
export const RULE_KINDS = {
  outgoing: "rule outgoing",
  incoming: "rule incoming",
  send: "rule send",
  accept: "rule accept",
} as const;

/** Rows hold integers, so counter amounts are stored in millionths. */
export const MILLIONTHS = 1e6;

export class MessageTrace implements Observer {
  private readonly trace: Trace;
  private readonly nodes: readonly { readonly name: string }[];
  private readonly bootedKind: number;
  private readonly diedKind: number;
  private readonly publishedKind: number;
  private readonly deliveredKind: number;

  constructor(trace: Trace, nodes: MessageTrace["nodes"]) {
    this.trace = trace;
    this.nodes = nodes;
    this.bootedKind = trace.kind(NODE_KINDS.booted, "node");
    this.diedKind = trace.kind(NODE_KINDS.died, "node");
    this.publishedKind = trace.kind(NODE_KINDS.published, "message");
    this.deliveredKind = trace.kind(NODE_KINDS.delivered, "message");
  }

  booted(node: number, atUs: number): void {
    this.trace.add(atUs, node, this.bootedKind, this.trace.current, NOBODY, 0, 0);
  }

  died(node: number, atUs: number): void {
    this.trace.add(atUs, node, this.diedKind, this.trace.current, NOBODY, 0, 0);
  }

  /** The rest of this event, in particular sending, is attributed to the publication. */
  published(node: number, ordinal: number, timestampMs: number, _takenAtUs: number, atUs: number): void {
    const { trace } = this;
    const message = trace.message(this.nodes[node].name, timestampMs);
    trace.current = trace.add(atUs, node, this.publishedKind, trace.current, message, ordinal, 0);
  }

  delivered(node: number, origin: string, timestampMs: number, _value: number, hops: number, atUs: number): void {
    const { trace } = this;
    trace.add(atUs, node, this.deliveredKind, trace.current, trace.message(origin, timestampMs), hops, 0);
  }

  /** The rest of this event is attributed to the step, since a rule may pass a message on during another one's event. */
  ruleStep(node: number, step: RuleStep, origin: string, timestampMs: number, position: number, atUs: number): void {
    const { trace } = this;
    const kind = trace.kind(RULE_KINDS[step], "message");
    trace.current = trace.add(atUs, node, kind, trace.current, trace.message(origin, timestampMs), position, 0);
  }

  noted(node: number, counter: Fact, atUs: number, amount = 0, limit = 0): void {
    const a = Math.round(amount * MILLIONTHS);
    const b = Math.round(limit * MILLIONTHS);
    this.trace.add(atUs, node, this.trace.kind(counter, "node"), this.trace.current, NOBODY, a, b);
  }
}
