/** Draws a sequence diagram as text: one line per step, with its time on the left and its label on the right. */
import { displayWidth, padEnd, printable } from "../terminal-text.ts";
import { layOutSteps, type SequenceDiagram } from "./diagram.ts";

/** The lifelines share these columns, which leaves half of a terminal for labels. Our choice. */
const LANES_WIDTH = 40;
/** The shortest legible arrow. Our choice. */
const LANE_WIDTH_MIN = 4;

/** The diagram without its title. Lost frames end in a cross, and retransmissions are double lines. */
export function sequenceText(diagram: SequenceDiagram): readonly string[] {
  const names = diagram.participants.map(printable);
  const steps = layOutSteps(diagram);
  const nameWidth = Math.max(0, ...names.map(displayWidth)) + 1;
  const lane = Math.max(LANE_WIDTH_MIN, Math.min(nameWidth + 1, Math.floor(LANES_WIDTH / names.length)));
  // Names wider than a lane take turns on several lines.
  const head = new Array<string>(Math.min(names.length, Math.ceil(nameWidth / lane))).fill("");
  const margin = (steps[0]?.time.length ?? 0) + 2;
  for (const [i, name] of names.entries())
    head[i % head.length] = padEnd(head[i % head.length], margin + i * lane) + name;
  const rows = steps.map(({ time, text, from, to, isLost, isUnknown, isRetry }) => {
    const cells = [...names.map(() => (from < 0 ? ":" : "│")).join(" ".repeat(lane - 1))];
    if (to >= 0) {
      cells.fill(isRetry ? "═" : "─", Math.min(from, to) * lane + 1, Math.max(from, to) * lane);
      cells[to * lane + Math.sign(from - to)] = isLost ? "x" : isUnknown ? "?" : to > from ? ">" : "<";
    } else if (from >= 0) cells[from * lane] = "*";
    return `${time}  ${cells.join("")}  ${text}`;
  });
  return [...head, ...rows, ...diagram.notes];
}
