/** Draws a map's static layer: links, nodes and battery gauges. */
import type { ShownNode, SiteShown } from "../messages.ts";
import { type Colours, phaseColour } from "./colours.ts";
import type { Places } from "./places.ts";
import type { Snapshot } from "./snapshots.ts";

const ROUND = 2 * Math.PI;
const TOP = -Math.PI / 2;
/** More links are unreadable. Our choice. */
const LINKS_MAX = 4000;
const GAUGE_PX = 4;
/** A gauge appears below `FULL_CHARGE` and takes the alarm colour below `NEARLY_EMPTY`. Our choices. */
export const FULL = 0.995;
const NEARLY_EMPTY = 0.2;
/** Smaller changes are invisible. */
const GAUGE_STEPS = 32;

export const GATEWAY_SCALE = 1.8;

/** A node's idle radio mode. */
export const listening = ({ listens = "always" }: ShownNode) => listens;

export function drawStill(
  context: CanvasRenderingContext2D,
  site: SiteShown,
  places: Places,
  colours: Colours,
  snapshot: Snapshot | undefined,
): void {
  drawLinks(context, site.links ?? [], places, colours);
  site.nodes.forEach((node, i) => {
    const spot = { x: places.x[i]!, y: places.y[i]!, radius: places.radius };
    if (node.role === "gateway") drawGateway(context, spot, colours);
    else drawNode(context, spot, colours, node, stateOf(snapshot, i, node));
  });
}

/** Hashes the visible state of a snapshot, to skip redrawing. */
export function looksOf(site: SiteShown, snapshot: Snapshot | undefined): number {
  let looks = 0;
  for (let i = 0; i < site.nodes.length; i++) {
    const { charge, phase } = stateOf(snapshot, i, site.nodes[i]!);
    const gauge = charge > FULL ? GAUGE_STEPS : Math.ceil(charge * GAUGE_STEPS);
    const hue = Number.isNaN(phase) ? 0 : 1 + Math.round(phase * GAUGE_STEPS);
    looks = (Math.imul(looks, 31) + gauge * 2 * GAUGE_STEPS + hue) | 0;
  }
  return looks;
}

interface Spot {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

interface State {
  /** 0 … 1; 1 if mains-powered. */
  readonly charge: number;
  /** NaN if the protocol has none. */
  readonly phase: number;
}

function stateOf(snapshot: Snapshot | undefined, i: number, { isOnMains }: ShownNode): State {
  return { charge: isOnMains ? 1 : (snapshot?.charge[i] ?? 1), phase: snapshot?.phase?.[i] ?? Number.NaN };
}

function drawNode(
  context: CanvasRenderingContext2D,
  { x, y, radius }: Spot,
  colours: Colours,
  node: ShownNode,
  { charge, phase }: State,
): void {
  const line = Math.max(1, radius / 4);
  context.lineWidth = line;
  context.strokeStyle = colours.soft;
  const isFull = listening(node) === "always";
  context.fillStyle = Number.isNaN(phase) ? (isFull ? colours.soft : colours.ground) : phaseColour(phase);
  context.beginPath();
  context.arc(x, y, radius - line / 2, 0, ROUND);
  context.fill();
  context.stroke();
  if (listening(node) === "now and then" && Number.isNaN(phase)) {
    context.fillStyle = colours.soft;
    context.beginPath();
    context.arc(x, y, radius - line / 2, 0, ROUND / 2);
    context.fill();
  }
  if (charge > FULL || radius < GAUGE_PX) return;
  // An arc for the remaining charge; a slash for an empty battery.
  context.strokeStyle = charge < NEARLY_EMPTY ? colours.alarm : colours.heard;
  context.beginPath();
  if (charge > 0) context.arc(x, y, radius + 2, TOP, TOP + charge * ROUND);
  else {
    context.moveTo(x - radius, y - radius);
    context.lineTo(x + radius, y + radius);
  }
  context.stroke();
}

function drawLinks(context: CanvasRenderingContext2D, links: readonly number[], { x, y }: Places, colours: Colours) {
  context.strokeStyle = colours.faint;
  context.lineWidth = 1;
  context.beginPath();
  for (let i = 0; i < Math.min(links.length, 2 * LINKS_MAX); i += 2) {
    context.moveTo(x[links[i]!]!, y[links[i]!]!);
    context.lineTo(x[links[i + 1]!]!, y[links[i + 1]!]!);
  }
  context.stroke();
}

function drawGateway(context: CanvasRenderingContext2D, { x, y, radius }: Spot, colours: Colours): void {
  const half = radius * GATEWAY_SCALE;
  context.fillStyle = colours.ink;
  context.beginPath();
  context.roundRect(x - half, y - half, 2 * half, 2 * half, half / 3);
  context.fill();
}
