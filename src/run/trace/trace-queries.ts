/** Queries on a stored trace: cause chains, and the rows of a node or message. */
import { NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import type { StoredTrace } from "./read-trace.ts";

/** Returns the rows from the root cause to this row. */
export function causeChain(trace: StoredTrace, row: number): readonly number[] {
  const chain: number[] = [];
  for (let at = row; at >= 0; at = trace.cause[at]) chain.push(at);
  return chain.reverse();
}

/** Returns a node's last row at or before `atUs`, if any. */
export function findLastRow(trace: StoredTrace, node: string, atUs: number): number | undefined {
  for (let row = trace.length - 1; row >= 0; row--) {
    if (trace.node[row] === node && trace.timeUs[row] <= atUs) return row;
  }
  return undefined;
}

export interface MessageRows {
  /** Publication row; `undefined` if the trace ends earlier. */
  readonly published: number | undefined;
  /** First delivery at each node, in order. */
  readonly delivered: readonly number[];
}

/** Finds a message's publication and deliveries. */
export function findMessageRows(trace: StoredTrace, origin: string, timestampMs: number): MessageRows {
  let published: number | undefined;
  const delivered = new Map<string, number>();
  for (let row = 0; row < trace.length; row++) {
    if (trace.timestampMs[row] !== timestampMs || trace.origin[row] !== origin) continue;
    const { [row]: node } = trace.node;
    if (trace.kind[row] === NODE_KINDS.published) published ??= row;
    else if (!delivered.has(node)) delivered.set(node, row);
  }
  return { published, delivered: [...delivered.values()] };
}
