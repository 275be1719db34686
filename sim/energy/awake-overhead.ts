/**
 * Charge drawn while a processor stays awake around the messages it originates (operating system, network stack and waits). It is booked in
 * full when the message is sent.
 */

import { US_PER_S } from "../../models/base/units.ts";
import type { SampleDraw } from "../../models/part/peripheral.ts";

/** A node's draw per message, if any. */
type AwakeNode = { readonly awake?: SampleDraw | undefined };

export class AwakeOverhead {
  private readonly nodes: readonly AwakeNode[];
  private readonly untilUs: Float64Array;
  private readonly bookedC: Float64Array;

  constructor(nodes: readonly AwakeNode[]) {
    this.nodes = nodes;
    this.untilUs = new Float64Array(nodes.length);
    this.bookedC = new Float64Array(nodes.length);
  }

  /** Returns `undefined` if no node has this overhead, so that batteries can skip it. */
  static of(nodes: readonly AwakeNode[]): AwakeOverhead | undefined {
    return nodes.some(({ awake }) => awake !== undefined) ? new AwakeOverhead(nodes) : undefined;
  }

  /** Keeps a node awake for a message sent now. Overlapping awake periods are charged once. */
  extend(node: number, nowUs: number): void {
    const { awake } = this.nodes[node];
    if (awake === undefined) return;
    const untilUs = nowUs + awake.lastsUs;
    this.bookedC[node] += ((untilUs - Math.max(nowUs, this.untilUs[node])) * awake.currentA) / US_PER_S;
    this.untilUs[node] = untilUs;
  }

  /** Total charge booked. */
  drawnC(node: number): number {
    return this.bookedC[node];
  }

  largestCurrentA(node: number): number {
    return this.nodes[node].awake?.currentA ?? 0;
  }
}
