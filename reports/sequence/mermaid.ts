/** Writes a sequence diagram in Mermaid's syntax. */
import { printable } from "../terminal-text.ts";
import { describeStep, isLost, type SequenceDiagram } from "./diagram.ts";

/** Writes all that Mermaid might read as syntax, markup or its `wrap:` option as entity codes. */
function escapeMermaid(text: string): string {
  return printable(text).replace(/[^\p{L}\p{N} ,.()/:-]|(?<=wrap):/giu, (one) => `#${one.codePointAt(0)};`);
}

/** The source, line by line. Lost frames end in a cross, and retransmissions are dotted. */
export function sequenceMermaid({ title, participants, steps, notes }: SequenceDiagram): readonly string[] {
  // Mermaid cannot draw a note without a participant.
  const names = participants.length === 0 ? ["all nodes"] : participants;
  const all = `p0,p${names.length - 1}`;
  const lines = steps.map((step) => {
    const { from, to, outcome, isRetry } = step;
    const { time, text } = describeStep(step);
    const arrow = `${isRetry ? "--" : "-"}${isLost(step) ? "x" : outcome === undefined ? ")" : ">>"}`;
    const place = to === undefined ? `Note over ${from === undefined ? all : `p${from}`}` : `p${from}${arrow}p${to}`;
    return `${place}: ${time} ${escapeMermaid(text)}`;
  });
  const body = [
    `title ${escapeMermaid(title)}`,
    ...names.map((name, i) => `participant p${i} as ${escapeMermaid(name)}`),
    ...lines,
    ...notes.map((note) => `Note over ${all}:wrap: ${escapeMermaid(note)}`),
  ];
  return ["sequenceDiagram", ...body.map((line) => `  ${line}`)];
}
