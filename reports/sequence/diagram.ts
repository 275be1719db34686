/** A sequence diagram as plain data, which each renderer in this folder can draw. */
import { printable } from "../terminal-text.ts";

/** An arrow from one participant to another; without `to`, a note about `from`; without both, a note about all. */
export interface SequenceStep {
  /** Simulation time; for an arrow, the start of the transmission. */
  readonly atUs: number;
  readonly from?: string;
  readonly to?: string | undefined;
  readonly label: string;
  /** Of an arrow: "received", or the cause of its loss, such as "collision"; absent if not known. */
  readonly outcome?: string | undefined;
  readonly isRetry?: boolean | undefined;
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

/** The steps as renderers need them: with their text, times of equal width, and participants by index (−1 for none). */
export function layOutSteps({ participants, steps }: SequenceDiagram) {
  const formatTime = (atUs: number) => `${(atUs / 1e6).toFixed(6)} s`;
  return steps.map(({ atUs, from, to, label, outcome, isRetry }) => {
    const isUnknown = to !== undefined && outcome === undefined;
    const isLost = (outcome ?? "received") !== "received";
    const text = printable(
      isLost ? `lost (${outcome}): ${label}` : label + (isUnknown ? " (outcome not recorded)" : ""),
    );
    const time = formatTime(atUs).padStart(formatTime(steps.at(-1)!.atUs).length);
    return { time, text, from: participants.indexOf(from!), to: participants.indexOf(to!), isLost, isUnknown, isRetry };
  });
}
