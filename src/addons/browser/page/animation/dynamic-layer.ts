/** Draws a map's moving marks: frames in flight, losses, alarms, faults and labels. */

import { formatShare } from "../../../../../models/base/number-format.ts";
import type { SiteLayout } from "../messages.ts";
import type { AnimationColours } from "./colours.ts";
import { activeFaultsAt } from "./fault-text.ts";
import type { MapProjection } from "./map-projection.ts";
import { GATEWAY_SCALE, listeningMode } from "./static-layer.ts";
import type { Marks, VisibleMarks } from "./visible-marks.ts";

const FULL_CIRCLE = 2 * Math.PI;
/** Lines of similar age share one stroke call, which is ten times faster than one each. */
const AGE_BUCKETS = 4;
/** Initial opacity of readings and of other traffic. Our choices. */
const READING_ALPHA = 0.8;
const OTHER_ALPHA = 0.4;
/** Fraction of a message's visible time that it takes to arrive. Our choice: slow enough to follow. */
const TRAVEL_FRACTION = 0.45;
/** Growth of the ring around a broadcasting node. */
const RING_PX = 26;
/** Only the newest are drawn. Our choice. */
const MAX_RINGS = 400;
const MAX_ALARM_LABELS = 6;
/** Up to this many machines are always labelled. Our choice: more do not fit. */
const MAX_MACHINE_LABELS = 12;
/** Below this, a machine is shown as idle. */
const MIN_BUSY_SHARE = 0.005;
const LABEL_HEIGHT_PX = 12;

export interface DrawContext {
  readonly context: CanvasRenderingContext2D;
  readonly site: SiteLayout;
  readonly projection: MapProjection;
  readonly colours: AnimationColours;
  /** Messages are then drawn as fading lines. */
  readonly reducesMotion: boolean;
  readonly cutOff: readonly number[];
  /** Fraction of time that a node computes for a language model. */
  readonly cpuLoad: (node: number) => number;
}

export function drawDynamicLayer(
  draw: DrawContext,
  visible: VisibleMarks,
  atUs: number,
  selected: number | undefined,
): void {
  const { soft, message } = draw.colours;
  drawAlarms(draw, visible, atUs);
  drawComputing(draw);
  drawLines({ ...draw, reducesMotion: true }, visible.others, soft, OTHER_ALPHA);
  drawRings({ ...draw, reducesMotion: true }, visible.others, soft, OTHER_ALPHA);
  drawAwake(draw, visible.others, soft);
  drawLines(draw, visible.readings, message, READING_ALPHA);
  drawRings(draw, visible.readings, message, READING_ALPHA);
  drawAwake(draw, visible.readings, message);
  drawDeliveries(draw, visible.deliveries);
  if (!draw.reducesMotion) drawHeads(draw, visible.readings);
  drawLosses(draw, visible.losses);
  drawFaults(draw, atUs);
  drawNames(draw, visible, selected);
}

/** Unicast frames: lines that fade with age. */
function drawLines(draw: DrawContext, marks: Marks, colour: string, alpha: number): void {
  const { context, reducesMotion } = draw;
  const { x, y, radius } = draw.projection;
  const { count, node, to, age } = marks;
  context.strokeStyle = colour;
  context.lineWidth = alpha === READING_ALPHA ? Math.max(1, radius / 3) : 1;
  for (let step = AGE_BUCKETS - 1; step >= 0; step--) {
    context.globalAlpha = alpha * (1 - step / AGE_BUCKETS);
    context.beginPath();
    for (let i = 0; i < count; i++) {
      if (to[i] < 0 || Math.floor(age[i] * AGE_BUCKETS) !== step) continue;
      const source = node[i];
      const target = to[i];
      const progress = reducesMotion ? 1 : Math.min(1, age[i] / TRAVEL_FRACTION);
      context.moveTo(x[source], y[source]);
      context.lineTo(x[source] + (x[target] - x[source]) * progress, y[source] + (y[target] - y[source]) * progress);
    }
    context.stroke();
  }
  context.globalAlpha = 1;
}

/** Broadcasts: expanding rings. */
function drawRings(
  { context, projection: { x, y, radius }, reducesMotion }: DrawContext,
  { count, node, to, age }: Marks,
  colour: string,
  alpha: number,
): void {
  context.strokeStyle = colour;
  context.lineWidth = Math.max(1, radius / 4);
  for (let step = AGE_BUCKETS - 1; step >= 0; step--) {
    context.globalAlpha = alpha * (1 - step / AGE_BUCKETS);
    context.beginPath();
    for (let i = 0; i < Math.min(count, MAX_RINGS); i++) {
      if (to[i] >= 0 || Math.floor(age[i] * AGE_BUCKETS) !== step) continue;
      const ring = radius + (reducesMotion ? 0.5 : age[i]) * Math.min(RING_PX, radius * 5);
      context.moveTo(x[node[i]] + ring, y[node[i]]);
      context.arc(x[node[i]], y[node[i]], ring, 0, FULL_CIRCLE);
    }
    context.stroke();
  }
  context.globalAlpha = 1;
}

/** A disc whose opacity shows the machine's load. */
function drawComputing({ context, site, projection: { x, y, radius }, colours, cpuLoad }: DrawContext): void {
  if (!site.writes) return;
  context.fillStyle = colours.heard;
  site.nodes.forEach((_, node) => {
    context.globalAlpha = Math.min(1, cpuLoad(node));
    fillCircle(context, x[node], y[node], radius * 1.7);
  });
  context.globalAlpha = 1;
}

/** Duty-cycled nodes are filled while they send or are addressed. */
function drawAwake({ context, site, projection }: DrawContext, { count, node, to }: Marks, colour: string): void {
  const { x, y, radius } = projection;
  const half = Math.max(1, radius * 0.55);
  context.fillStyle = colour;
  for (let i = 0; i < 2 * count; i++) {
    const drawn = i < count ? node[i] : to[i - count];
    if (drawn < 0 || listeningMode(site.nodes[drawn]) === "always") continue;
    // Thousands of squares are much faster than thousands of circles.
    if (half < 2) context.fillRect(x[drawn] - half, y[drawn] - half, 2 * half, 2 * half);
    else fillCircle(context, x[drawn], y[drawn], half);
  }
}

function fillCircle(context: CanvasRenderingContext2D, x: number, y: number, radius: number): void {
  context.beginPath();
  context.arc(x, y, radius, 0, FULL_CIRCLE);
  context.fill();
}

/** Rings around nodes that have just received a reading. */
function drawDeliveries({ context, site, projection, colours }: DrawContext, { count, node, age }: Marks): void {
  context.strokeStyle = colours.heard;
  context.lineWidth = Math.max(1, projection.radius / 3);
  context.beginPath();
  for (let i = 0; i < Math.min(count, MAX_RINGS); i++) {
    if (age[i] < TRAVEL_FRACTION / 2) continue; // still drawn in flight
    const scale = site.nodes[node[i]].role === "gateway" ? GATEWAY_SCALE * 1.4 : 1;
    const ring = projection.radius * scale + 3;
    context.moveTo(projection.x[node[i]] + ring, projection.y[node[i]]);
    context.arc(projection.x[node[i]], projection.y[node[i]], ring, 0, FULL_CIRCLE);
  }
  context.stroke();
}

function drawHeads(
  { context, projection: { x, y, radius }, colours }: DrawContext,
  { count, node, to, age }: Marks,
): void {
  const half = Math.max(1, radius / 3);
  context.fillStyle = colours.message;
  for (let i = 0; i < count; i++) {
    if (to[i] < 0 || age[i] >= TRAVEL_FRACTION) continue;
    const source = node[i];
    const target = to[i];
    const progress = age[i] / TRAVEL_FRACTION;
    const atX = x[source] + (x[target] - x[source]) * progress;
    const atY = y[source] + (y[target] - y[source]) * progress;
    context.fillRect(atX - half, atY - half, 2 * half, 2 * half);
  }
}

/** Crosses; small ones for a broadcast lost at one receiver. */
function drawLosses({ context, projection: { x, y, radius }, colours }: DrawContext, { count, node, to }: Marks): void {
  context.strokeStyle = colours.alarm;
  context.lineWidth = Math.max(1.2, radius / 3);
  context.beginPath();
  for (let i = 0; i < count; i++) {
    const half = Math.max(2.5, radius * 0.8) * (to[i] < 0 ? 0.5 : 1);
    const atX = x[node[i]] + radius * 1.6;
    const atY = y[node[i]] - radius * 1.6;
    context.moveTo(atX - half, atY - half);
    context.lineTo(atX + half, atY + half);
    context.moveTo(atX + half, atY - half);
    context.lineTo(atX - half, atY + half);
  }
  context.stroke();
}

/** A disc that changes colour when the alarm is detected. */
function drawAlarms(
  { context, projection: { x, y, radius }, colours }: DrawContext,
  { alarms }: VisibleMarks,
  atUs: number,
): void {
  const size = Math.max(4, radius * 1.7);
  for (const { node, heardUs } of alarms) {
    context.fillStyle = heardUs <= atUs ? colours.heard : colours.alarm;
    fillCircle(context, x[node], y[node], size);
  }
}

/** Down: a cross. Cut off: a slashed ring. Jammed: a dashed ring. */
function drawFaults({ context, site, projection: { x, y, radius }, colours, cutOff }: DrawContext, atUs: number): void {
  const crosses = new Path2D();
  context.save();
  context.strokeStyle = colours.alarm;
  context.lineWidth = Math.max(1.2, radius / 4);
  context.setLineDash([4, 3]);
  for (const { node, what } of activeFaultsAt(site, atUs)) {
    const half = Math.max(4, radius * 1.3) * (site.nodes[node].role === "gateway" ? GATEWAY_SCALE : 1);
    const atX = x[node];
    const atY = y[node];
    if (what === "jammed") {
      context.beginPath();
      context.arc(atX, atY, half * 1.5, 0, FULL_CIRCLE);
      context.stroke();
      continue;
    }
    crosses.moveTo(atX - half, atY - half);
    crosses.lineTo(atX + half, atY + half);
    crosses.moveTo(atX + half, atY - half);
    crosses.lineTo(atX - half, atY + half);
  }
  context.restore();
  for (const node of cutOff) {
    const atX = x[node];
    const atY = y[node];
    const ring = Math.max(6, radius * 1.6);
    const side = ring * Math.SQRT1_2;
    crosses.moveTo(atX + ring, atY);
    crosses.arc(atX, atY, ring, 0, FULL_CIRCLE);
    crosses.moveTo(atX - side, atY + side);
    crosses.lineTo(atX + side, atY - side);
  }
  // An outline keeps the cross visible on any background.
  for (const [colour, width] of [
    [colours.ground, 5],
    [colours.ink, 2.2],
  ] as const) {
    context.strokeStyle = colour;
    context.lineWidth = width;
    context.stroke(crosses);
  }
}

function drawNames(draw: DrawContext, { alarms }: VisibleMarks, selected: number | undefined): void {
  const { context, site, projection, colours, cutOff, cpuLoad } = draw;
  const labelled = new Set([...cutOff, ...alarms.map(({ node }) => node)].slice(-MAX_ALARM_LABELS));
  const machines = site.writes && site.nodes.length <= MAX_MACHINE_LABELS ? site.nodes.keys() : [];
  if (selected !== undefined) {
    labelled.add(selected);
    context.strokeStyle = colours.ink;
    context.lineWidth = 2;
    context.beginPath();
    context.arc(projection.x[selected], projection.y[selected], Math.max(8, projection.radius * 2.4), 0, FULL_CIRCLE);
    context.stroke();
  }
  context.font = "600 12px system-ui, sans-serif";
  context.textAlign = "center";
  context.lineWidth = 3;
  context.strokeStyle = colours.ground;
  context.fillStyle = colours.ink;
  for (const node of machines) {
    labelled.add(node);
    const load = cpuLoad(node);
    if (load >= MIN_BUSY_SHARE) drawLabel(draw, node, `computes ${formatShare(load)}`, true);
  }
  for (const node of labelled) {
    const { name, machine = name } = site.nodes[node];
    drawLabel(draw, node, machine);
  }
}

/** Above the node, or below if there is no room. */
function drawLabel(
  { context, projection: { x, y, radius, width } }: DrawContext,
  node: number,
  name: string,
  isBelow = false,
): void {
  const half = context.measureText(name).width / 2 + 2;
  const offset = Math.max(10, radius * 2.4);
  const atX = Math.max(half, Math.min(width - half, x[node]));
  const atY =
    !isBelow && y[node] - offset > LABEL_HEIGHT_PX ? y[node] - offset - 3 : y[node] + offset + LABEL_HEIGHT_PX;
  context.strokeText(name, atX, atY);
  context.fillText(name, atX, atY);
}
