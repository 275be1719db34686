/** Writes a sequence diagram in Mermaid's syntax. */
import { printable } from "../terminal-text.ts";
import { layOutSteps, type SequenceDiagram } from "./diagram.ts";

/** All that Mermaid might read as syntax, markup or `wrap:`; and two words after which it drops a line's last semicolon. */
const SPECIAL = /[^\p{L}\p{N} ,.()/:-]|(?<=wrap):|s(?=tyle)|c(?=lassDef)/giu;
const escapeMermaid = (text: string) =>
  printable(text).replace(SPECIAL, (character) => `#${character.codePointAt(0)};`);

/** The source, line by line. Lost frames end in a cross, and retransmissions are dotted. */
export function sequenceMermaid(diagram: SequenceDiagram): readonly string[] {
  // Mermaid cannot draw a note without a participant.
  const names = diagram.participants.length === 0 ? ["all nodes"] : diagram.participants;
  const noteOver = (participant: number) =>
    `  Note over ${participant < 0 ? `p0,p${names.length - 1}` : `p${participant}`}`;
  const steps = layOutSteps(diagram).map(({ time, text, from, to, isLost, isUnknown, isRetry }) => {
    const arrow = `  p${from}${isRetry ? "--" : "-"}${isLost ? "x" : isUnknown ? ")" : ">>"}p${to}`;
    return `${to < 0 ? noteOver(from) : arrow}: ${escapeMermaid(`${time} ${text}`)}`;
  });
  const participants = names.map((name, i) => `  participant p${i} as ${escapeMermaid(name)}`);
  const notes = diagram.notes.map((note) => `${noteOver(-1)}: ${escapeMermaid(note)}`);
  return ["sequenceDiagram", `  title ${escapeMermaid(diagram.title)}`, ...participants, ...steps, ...notes];
}
