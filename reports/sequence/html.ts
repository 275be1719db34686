/** Draws a sequence diagram as SVG within HTML. It uses attributes, since the pages' security policy forbids inline styles. */
import { type Html, html, renderBulletList } from "../page/html.ts";
import { layOutSteps, type SequenceDiagram } from "./diagram.ts";

/** A character of an 11 px monospaced font is under 7 px wide, so no text has to be measured. */
const CHARACTER_PX = 7;
const ROW_PX = 28;

/** The diagram and its notes, in a region that scrolls sideways. Lost frames end in a cross, and retransmissions are dashed. */
export function sequenceHtml(diagram: SequenceDiagram): Html {
  const { title, participants, notes } = diagram;
  const steps = layOutSteps(diagram);
  const textPx = (text = "") => CHARACTER_PX * (text.length + 1);
  const timePx = textPx(steps[0]?.time);
  const lanePx = Math.max(...participants.map(textPx), 2 * ROW_PX);
  const laneX = (participant: number) => timePx + lanePx * (Math.max(0, participant) + 0.5);
  let width = timePx + lanePx * participants.length;
  const height = ROW_PX * (steps.length + 2);
  const lifelines = participants.map(
    (name, i) =>
      html`<g transform="${`translate(${laneX(i)})`}"><text y="16">${name}</text><text y="${`${height - 6}`}">${name}</text><path d="${`M0 22V${height - 20}`}" stroke="currentColor" opacity=".2"/></g>`,
  );
  const rows = steps.map(({ time, text, from, to, isLost, isUnknown, isRetry }, i) => {
    const textX = laneX(to < 0 ? from : Math.min(from, to)) + CHARACTER_PX;
    const side = Math.sign(to - from);
    width = Math.max(width, textX + textPx(text));
    const endX = laneX(to) - (isLost ? 12 * side : 0);
    const tip = isUnknown ? "" : isLost ? "m-4 -4l8 8m0 -8l-8 8" : `m${-7 * side} -4l${7 * side} 4l${-7 * side} 4`;
    const arrow = html`<g fill="none" stroke="currentColor" stroke-width="1.4"><path d="${`M${laneX(from)} 7H${endX}`}" stroke-dasharray="${isRetry ? "4 3" : "none"}"/><path d="${`M${endX} 7${tip}`}"/></g>`;
    const mark = to >= 0 ? arrow : from >= 0 ? html`<circle cx="${`${laneX(from)}`}" cy="-4" r="3"/>` : "";
    return html`<g transform="${`translate(0 ${ROW_PX * (i + 1.5)})`}" color="${isLost ? "var(--c1,#d55e00)" : "inherit"}"><text x="${`${timePx}`}" text-anchor="end">${time}</text><text x="${`${textX}`}">${text}</text>${mark}</g>`;
  });
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${title}"><svg width="${`${width}`}" height="${`${height}`}" font-family="ui-monospace,monospace" font-size="11" fill="currentColor"><g text-anchor="middle" font-weight="bold">${lifelines}</g>${rows}</svg></div>${renderBulletList(notes)}`;
}
