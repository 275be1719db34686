/** Draws a sequence diagram as text: one line per step, with its time on the left and its label on the right. */
import { displayWidth, padEnd, padStart, printable, proseLines } from "../terminal-text.ts";
import { describeStep, isLost, type SequenceDiagram, type SequenceStep } from "./diagram.ts";

/** Columns shared by the lifelines, which leaves half of a terminal for labels; and the shortest legible arrow. Our choices. */
const LANES_WIDTH = 40;
const LANE_WIDTH_MIN = 4;

/** The diagram without its title. Only the notes are wrapped to `width`. */
export function sequenceText({ participants, steps, notes }: SequenceDiagram, width?: number): readonly string[] {
  const names = participants.map(printable);
  const nameWidth = Math.max(0, ...names.map(displayWidth)) + 1;
  const lane = Math.max(LANE_WIDTH_MIN, Math.min(nameWidth + 1, Math.floor(LANES_WIDTH / names.length)));
  // Names wider than a lane take turns on several lines.
  const turns = Math.ceil(nameWidth / lane);
  const head = Array.from({ length: Math.min(turns, names.length) }, (_, line) =>
    names.reduce((text, name, i) => (i % turns === line ? padEnd(text, i * lane) + name : text), ""),
  );
  const timeWidth = Math.max(0, ...steps.map((step) => describeStep(step).time.length));
  const rows = steps.map((step) => {
    const { time, text } = describeStep(step);
    return `${padStart(time, timeWidth)}  ${drawLanes(step, names.length, lane)}  ${text}`;
  });
  const footnotes = notes.flatMap((note) => proseLines(note, "", width));
  return [...head.map((line) => " ".repeat(timeWidth + 2) + line), ...rows, ...footnotes];
}

function drawLanes(step: SequenceStep, count: number, lane: number): string {
  const { from, to, outcome, isRetry } = step;
  const cells = [...Array.from({ length: count }, () => (from === undefined ? ":" : "│")).join(" ".repeat(lane - 1))];
  if (from !== undefined && to === undefined) cells[from * lane] = "*";
  if (from !== undefined && to !== undefined) {
    const isRightward = to > from;
    cells.fill(isRetry ? "═" : "─", Math.min(from, to) * lane, Math.max(from, to) * lane);
    cells[from * lane] = isRightward ? "├" : "┤";
    cells[to * lane] = "│";
    const tip = isLost(step) ? "x" : isRightward ? ">" : "<";
    cells[to * lane + (isRightward ? -1 : 1)] = outcome === undefined ? "?" : tip;
  }
  return cells.join("");
}
