/** Names the causes of many lost messages. */
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { RunRecord } from "../metrics/run-record.ts";

/** Below this PDR, full queues are reported as a cause. Our choice. */
const LOW_PDR = 0.5;

/** Diagnoses a low PDR with full queues: a message with more frames than the queue holds is lost entirely. */
export function diagnoseLosses({ transmissions, deliveries, traffic }: RunRecord): Diagnostic[] {
  const dropped = traffic.losses.get("queue-full") ?? 0;
  if (dropped === 0 || deliveries >= LOW_PDR * transmissions) return [];
  const arrived = deliveries === 0 ? "none" : `only ${deliveries}`;
  const text = `${arrived} of its ${transmissions} messages arrived, and ${dropped} frames found their node's queue full. A message that needs more frames than the queue holds is lost entirely: send less at once (a shorter batch or vector), or raise radio.queue.`;
  return [diagnose("queue-full", text, { path: "radio.queue", values: { transmissions, deliveries, dropped } })];
}
