/** Draws a map's moving marks: frames in flight, losses, alarms, faults and labels. */
import type { SiteShown } from "../messages.ts";
import type { Colours } from "./colours.ts";
import { strikesAt } from "./fault-words.ts";
import type { Places } from "./places.ts";
import type { Marks, Scene } from "./scene.ts";
import { GATEWAY_SCALE, listening } from "./still.ts";
import { percent } from "./words.ts";

const ROUND = 2 * Math.PI;
/** Lines of similar age share one stroke call, which is ten times faster than one each. */
const AGES = 4;
/** Initial opacity of readings and of other traffic. Our choices. */
const STRONG = 0.8;
const FAINT = 0.4;
/** Fraction of a message's visible time that it takes to arrive. Our choice: slow enough to follow. */
const UNDER_WAY = 0.45;
/** Growth of the ring around a broadcasting node. */
const RING_PX = 26;
/** Only the newest are drawn. Our choice. */
const RINGS_MAX = 400;
const NAMES_MAX = 6;
/** Up to this many machines are always labelled. Our choice: more do not fit. */
const MACHINES_MAX = 12;
/** Below this, a machine is shown as idle. */
const LEAST_TOLD = 0.005;
const NAME_PX = 12;

export interface Drawn {
  readonly context: CanvasRenderingContext2D;
  readonly site: SiteShown;
  readonly places: Places;
  readonly colours: Colours;
  /** Reduced motion: messages are drawn as fading lines. */
  readonly isCalm: boolean;
  readonly cutOff: readonly number[];
  /** Fraction of time that a node computes for a language model. */
  readonly computing: (node: number) => number;
}

export function drawMoving(drawn: Drawn, scene: Scene, atUs: number, chosen: number | undefined): void {
  const { soft, message } = drawn.colours;
  drawAlarms(drawn, scene, atUs);
  drawComputing(drawn);
  drawLines({ ...drawn, isCalm: true }, scene.others, soft, FAINT);
  drawRings({ ...drawn, isCalm: true }, scene.others, soft, FAINT);
  drawAwake(drawn, scene.others, soft);
  drawLines(drawn, scene.readings, message, STRONG);
  drawRings(drawn, scene.readings, message, STRONG);
  drawAwake(drawn, scene.readings, message);
  drawLearnt(drawn, scene.learnt);
  if (!drawn.isCalm) drawHeads(drawn, scene.readings);
  drawLosses(drawn, scene.losses);
  drawStruck(drawn, atUs);
  drawNames(drawn, scene, chosen);
}

/** Unicast frames: lines that fade with age. */
function drawLines(drawn: Drawn, marks: Marks, colour: string, strength: number): void {
  const { context, places, isCalm } = drawn;
  const { x, y, radius } = places;
  const { count, node, to, age } = marks;
  context.strokeStyle = colour;
  context.lineWidth = strength === STRONG ? Math.max(1, radius / 3) : 1;
  for (let step = AGES - 1; step >= 0; step--) {
    context.globalAlpha = strength * (1 - step / AGES);
    context.beginPath();
    for (let i = 0; i < count; i++) {
      if (to[i]! < 0 || Math.floor(age[i]! * AGES) !== step) continue;
      const [a, b, gone] = [node[i]!, to[i]!, isCalm ? 1 : Math.min(1, age[i]! / UNDER_WAY)];
      context.moveTo(x[a]!, y[a]!);
      context.lineTo(x[a]! + (x[b]! - x[a]!) * gone, y[a]! + (y[b]! - y[a]!) * gone);
    }
    context.stroke();
  }
  context.globalAlpha = 1;
}

/** Broadcasts: expanding rings. */
function drawRings(
  { context, places: { x, y, radius }, isCalm }: Drawn,
  { count, node, to, age }: Marks,
  colour: string,
  strength: number,
): void {
  context.strokeStyle = colour;
  context.lineWidth = Math.max(1, radius / 4);
  for (let step = AGES - 1; step >= 0; step--) {
    context.globalAlpha = strength * (1 - step / AGES);
    context.beginPath();
    for (let i = 0; i < Math.min(count, RINGS_MAX); i++) {
      if (to[i]! >= 0 || Math.floor(age[i]! * AGES) !== step) continue;
      const ring = radius + (isCalm ? 0.5 : age[i]!) * Math.min(RING_PX, radius * 5);
      context.moveTo(x[node[i]!]! + ring, y[node[i]!]!);
      context.arc(x[node[i]!]!, y[node[i]!]!, ring, 0, ROUND);
    }
    context.stroke();
  }
  context.globalAlpha = 1;
}

/** A disc whose opacity shows the machine's load. */
function drawComputing({ context, site, places: { x, y, radius }, colours, computing }: Drawn): void {
  if (!site.writes) return;
  context.fillStyle = colours.heard;
  site.nodes.forEach((_, node) => {
    context.globalAlpha = Math.min(1, computing(node));
    fillCircle(context, x[node]!, y[node]!, radius * 1.7);
  });
  context.globalAlpha = 1;
}

/** Duty-cycled nodes are filled while they send or are addressed. */
function drawAwake({ context, site, places }: Drawn, { count, node, to }: Marks, colour: string): void {
  const { x, y, radius } = places;
  const half = Math.max(1, radius * 0.55);
  context.fillStyle = colour;
  for (let i = 0; i < 2 * count; i++) {
    const one = i < count ? node[i]! : to[i - count]!;
    if (one < 0 || listening(site.nodes[one]!) === "always") continue;
    // Thousands of squares are much faster than thousands of circles.
    if (half < 2) context.fillRect(x[one]! - half, y[one]! - half, 2 * half, 2 * half);
    else fillCircle(context, x[one]!, y[one]!, half);
  }
}

function fillCircle(context: CanvasRenderingContext2D, x: number, y: number, radius: number): void {
  context.beginPath();
  context.arc(x, y, radius, 0, ROUND);
  context.fill();
}

/** Rings around nodes that have just received a reading. */
function drawLearnt({ context, site, places, colours }: Drawn, { count, node, age }: Marks): void {
  context.strokeStyle = colours.heard;
  context.lineWidth = Math.max(1, places.radius / 3);
  context.beginPath();
  for (let i = 0; i < Math.min(count, RINGS_MAX); i++) {
    if (age[i]! < UNDER_WAY / 2) continue; // still drawn in flight
    const scale = site.nodes[node[i]!]!.role === "gateway" ? GATEWAY_SCALE * 1.4 : 1;
    const ring = places.radius * scale + 3;
    context.moveTo(places.x[node[i]!]! + ring, places.y[node[i]!]!);
    context.arc(places.x[node[i]!]!, places.y[node[i]!]!, ring, 0, ROUND);
  }
  context.stroke();
}

function drawHeads({ context, places: { x, y, radius }, colours }: Drawn, { count, node, to, age }: Marks): void {
  const half = Math.max(1, radius / 3);
  context.fillStyle = colours.message;
  for (let i = 0; i < count; i++) {
    if (to[i]! < 0 || age[i]! >= UNDER_WAY) continue;
    const [a, b, gone] = [node[i]!, to[i]!, age[i]! / UNDER_WAY];
    const [atX, atY] = [x[a]! + (x[b]! - x[a]!) * gone, y[a]! + (y[b]! - y[a]!) * gone];
    context.fillRect(atX - half, atY - half, 2 * half, 2 * half);
  }
}

/** Crosses; small ones for a broadcast lost at one receiver. */
function drawLosses({ context, places: { x, y, radius }, colours }: Drawn, { count, node, to }: Marks): void {
  context.strokeStyle = colours.alarm;
  context.lineWidth = Math.max(1.2, radius / 3);
  context.beginPath();
  for (let i = 0; i < count; i++) {
    const half = Math.max(2.5, radius * 0.8) * (to[i]! < 0 ? 0.5 : 1);
    const [atX, atY] = [x[node[i]!]! + radius * 1.6, y[node[i]!]! - radius * 1.6];
    context.moveTo(atX - half, atY - half);
    context.lineTo(atX + half, atY + half);
    context.moveTo(atX + half, atY - half);
    context.lineTo(atX - half, atY + half);
  }
  context.stroke();
}

/** A disc that changes colour when the alarm is detected. */
function drawAlarms({ context, places: { x, y, radius }, colours }: Drawn, { alarms }: Scene, atUs: number): void {
  const size = Math.max(4, radius * 1.7);
  for (const { node, heardUs } of alarms) {
    context.fillStyle = heardUs <= atUs ? colours.heard : colours.alarm;
    fillCircle(context, x[node]!, y[node]!, size);
  }
}

/** Down: a cross. Cut off: a slashed ring. Jammed: a dashed ring. */
function drawStruck({ context, site, places: { x, y, radius }, colours, cutOff }: Drawn, atUs: number): void {
  const crosses = new Path2D();
  context.save();
  context.strokeStyle = colours.alarm;
  context.lineWidth = Math.max(1.2, radius / 4);
  context.setLineDash([4, 3]);
  for (const { node, what } of strikesAt(site, atUs)) {
    const half = Math.max(4, radius * 1.3) * (site.nodes[node]!.role === "gateway" ? GATEWAY_SCALE : 1);
    const [atX, atY] = [x[node]!, y[node]!];
    if (what === "jammed") {
      context.beginPath();
      context.arc(atX, atY, half * 1.5, 0, ROUND);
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
    const [atX, atY, ring] = [x[node]!, y[node]!, Math.max(6, radius * 1.6)];
    const side = ring * Math.SQRT1_2;
    crosses.moveTo(atX + ring, atY);
    crosses.arc(atX, atY, ring, 0, ROUND);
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

function drawNames(drawn: Drawn, { alarms }: Scene, chosen: number | undefined): void {
  const { context, site, places, colours, cutOff, computing } = drawn;
  const named = new Set([...cutOff, ...alarms.map(({ node }) => node)].slice(-NAMES_MAX));
  const machines = site.writes && site.nodes.length <= MACHINES_MAX ? site.nodes.keys() : [];
  if (chosen !== undefined) {
    named.add(chosen);
    context.strokeStyle = colours.ink;
    context.lineWidth = 2;
    context.beginPath();
    context.arc(places.x[chosen]!, places.y[chosen]!, Math.max(8, places.radius * 2.4), 0, ROUND);
    context.stroke();
  }
  context.font = "600 12px system-ui, sans-serif";
  context.textAlign = "center";
  context.lineWidth = 3;
  context.strokeStyle = colours.ground;
  context.fillStyle = colours.ink;
  for (const node of machines) {
    named.add(node);
    const share = computing(node);
    if (share >= LEAST_TOLD) drawWords(drawn, node, `computes ${percent(share)}`, true);
  }
  for (const node of named) {
    const { name, machine = name } = site.nodes[node]!;
    drawWords(drawn, node, machine);
  }
}

/** Above the node, or below if there is no room. */
function drawWords(
  { context, places: { x, y, radius, width } }: Drawn,
  node: number,
  name: string,
  isBelow = false,
): void {
  const half = context.measureText(name).width / 2 + 2;
  const apart = Math.max(10, radius * 2.4);
  const atX = Math.max(half, Math.min(width - half, x[node]!));
  const atY = !isBelow && y[node]! - apart > NAME_PX ? y[node]! - apart - 3 : y[node]! + apart + NAME_PX;
  context.strokeText(name, atX, atY);
  context.fillText(name, atX, atY);
}
