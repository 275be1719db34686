/** A sequence diagram as plain data, which each renderer in this folder can draw. */
import { US_PER_S } from "../../models/base/units.ts";
import { printable } from "../terminal-text.ts";

/** An arrow between two participants, or a note. */
export interface SequenceStep {
  /** Simulation time; for an arrow, the start of the transmission. */
  readonly atUs: number;
  /** Index of the sender, or of the participant that a note is about; absent for a note about all. */
  readonly from?: number;
  /** Index of the receiver; absent for a note. */
  readonly to?: number;
  readonly label: string;
  /** Of an arrow: "received", or the cause of its loss, such as "collision"; absent if not known. */
  readonly outcome?: string;
  /** The frame is a retransmission. */
  readonly isRetry?: boolean;
}

export interface SequenceDiagram {
  readonly title: string;
  /** Node names, from left to right. */
  readonly participants: readonly string[];
  /** In time order. */
  readonly steps: readonly SequenceStep[];
  /** What the diagram omits, one sentence each. */
  readonly notes: readonly string[];
}

/** Whether a step is an arrow that is known not to have arrived. */
export function isLost({ outcome = "received" }: SequenceStep): boolean {
  return outcome !== "received";
}

/** A step's time, as in traces, and its text: "12.345678 s", "TCP SYN: lost (collision)". */
export function describeStep(step: SequenceStep): { readonly time: string; readonly text: string } {
  const { atUs, to, label, outcome } = step;
  const unknown = to !== undefined && outcome === undefined ? " (outcome not recorded)" : "";
  const text = printable(isLost(step) ? `${label}: lost (${outcome})` : label + unknown);
  return { time: `${(atUs / US_PER_S).toFixed(6)} s`, text };
}
