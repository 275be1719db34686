/** Draws a sequence diagram as SVG within HTML. It uses attributes, since the pages' security policy forbids inline styles. */
import { type Html, html, renderBulletList } from "../page/html.ts";
import { displayWidth } from "../terminal-text.ts";
import { describeStep, isLost, type SequenceDiagram } from "./diagram.ts";

/** Sizes in px. A monospaced character is about 0.6 em wide, so no text has to be measured. */
const FONT_PX = 11;
const CHARACTER_PX = 0.62 * FONT_PX;
const ROW_PX = 28;
const LANE_MIN_PX = 56;
const LOSS_COLOUR = "var(--c1,#d55e00)";

/** The diagram and its notes, in a region that scrolls sideways. Lost frames end in a cross, and retransmissions are dashed. */
export function sequenceHtml({ title, participants, steps, notes }: SequenceDiagram): Html {
  const textPx = (text: string) => Math.ceil(CHARACTER_PX * (displayWidth(text) + 2));
  const lanePx = Math.max(LANE_MIN_PX, ...participants.map(textPx));
  const timePx = Math.max(0, ...steps.map((step) => textPx(describeStep(step).time)));
  const laneX = (participant: number) => timePx + lanePx * (participant + 0.5);
  const height = ROW_PX * (steps.length + 2);
  let width = timePx + lanePx * participants.length;
  const lifelines = participants.map((name, i) => {
    const heads = [16, height - 6].map((y) => html`<text x="${`${laneX(i)}`}" y="${`${y}`}">${name}</text>`);
    return html`${heads}<path d="${`M${laneX(i)} 22V${height - 20}`}" stroke="currentColor" opacity=".2"/>`;
  });
  const rows = steps.map((step, i) => {
    const { time, text } = describeStep(step);
    const [fromX, toX] = [laneX(step.from ?? 0), laneX(step.to ?? step.from ?? 0)];
    const [textX, side] = [Math.min(fromX, toX) + 7, Math.sign(toX - fromX)];
    width = Math.max(width, textX + textPx(text));
    const endX = isLost(step) ? toX - 12 * side : toX;
    const tip = isLost(step) ? "m-4 -4l8 8m0 -8l-8 8" : `m${-7 * side} -4l${7 * side} 4l${-7 * side} 4`;
    const arrow = html`<g fill="none" stroke="currentColor" stroke-width="1.4"><path d="${`M${fromX} 7H${endX}`}" stroke-dasharray="${step.isRetry ? "4 3" : "none"}"/><path d="${`M${endX} 7${step.outcome === undefined ? "" : tip}`}"/></g>`;
    const dot = step.from === undefined ? "" : html`<circle cx="${`${fromX}`}" cy="-4" r="3"/>`;
    const label = html`<text x="${`${textX}`}">${text}</text>${step.to === undefined ? dot : arrow}`;
    return html`<g transform="${`translate(0 ${ROW_PX * (i + 1.5)})`}" color="${isLost(step) ? LOSS_COLOUR : "inherit"}"><text x="${`${timePx}`}" text-anchor="end">${time}</text>${label}</g>`;
  });
  const svg = html`<svg width="${`${width}`}" height="${`${height}`}" font-family="ui-monospace,monospace" font-size="${`${FONT_PX}`}" fill="currentColor"><g text-anchor="middle" font-weight="bold">${lifelines}</g>${rows}</svg>`;
  return html`${steps.length === 0 ? "" : html`<div class="scroll" tabindex="0" role="region" aria-label="${title}">${svg}</div>`}${renderBulletList(notes)}`;
}
