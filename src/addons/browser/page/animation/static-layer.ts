/** Draws a map's static layer: floors, links, nodes and battery gauges. */
import type { SiteLayout, SiteNode } from "../messages.ts";
import { type AnimationColours, phaseColour } from "./colours.ts";
import type { MapProjection } from "./map-projection.ts";
import type { Snapshot } from "./snapshots.ts";

const FULL_CIRCLE = 2 * Math.PI;
const TOP = -Math.PI / 2;
/** More links are unreadable. Our choice. */
const MAX_LINKS = 4000;
const MIN_GAUGE_RADIUS_PX = 4;
/** A gauge appears below `FULL_CHARGE` and takes the alarm colour below `NEARLY_EMPTY`. Our choices. */
export const FULL_CHARGE = 0.995;
const NEARLY_EMPTY = 0.2;
/** Smaller changes are invisible. */
const GAUGE_STEPS = 32;

export const GATEWAY_SCALE = 1.8;

/** A node's idle radio mode. */
export const listeningMode = ({ listens = "always" }: SiteNode) => listens;

export function drawStaticLayer(
  context: CanvasRenderingContext2D,
  site: SiteLayout,
  projection: MapProjection,
  colours: AnimationColours,
  snapshot: Snapshot | undefined,
): void {
  const { links = [] } = site;
  const { x, y, radius, floors = [] } = projection;
  context.strokeStyle = colours.faint;
  context.lineWidth = 1;
  context.fillStyle = colours.soft;
  context.font = "11px system-ui, sans-serif";
  for (const { floor, box } of floors) {
    context.strokeRect(...box);
    context.fillText(`floor ${floor}`, box[0] + 4, box[1] + 12);
  }
  context.beginPath();
  for (let i = 0; i < Math.min(links.length, 2 * MAX_LINKS); i += 2) {
    context.moveTo(x[links[i]], y[links[i]]);
    context.lineTo(x[links[i + 1]], y[links[i + 1]]);
  }
  context.stroke();
  site.nodes.forEach((node, i) => {
    const circle = { x: x[i], y: y[i], radius };
    if (node.role === "gateway") drawGateway(context, circle, colours);
    else drawNode(context, circle, colours, node, nodeState(snapshot, i, node));
  });
}

/** Hashes the visible state of a snapshot, to skip redrawing. */
export function appearanceHash(site: SiteLayout, snapshot: Snapshot | undefined): number {
  let hash = 0;
  for (let i = 0; i < site.nodes.length; i++) {
    const { charge, phase } = nodeState(snapshot, i, site.nodes[i]);
    const gauge = charge > FULL_CHARGE ? GAUGE_STEPS : Math.ceil(charge * GAUGE_STEPS);
    const hue = Number.isNaN(phase) ? 0 : 1 + Math.round(phase * GAUGE_STEPS);
    hash = (Math.imul(hash, 31) + gauge * 2 * GAUGE_STEPS + hue) | 0;
  }
  return hash;
}

interface Circle {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

/** The charge is 0 … 1, and 1 if mains-powered; the phase is NaN if the protocol has none. */
function nodeState(snapshot: Snapshot | undefined, i: number, { isOnMains }: SiteNode) {
  return { charge: isOnMains ? 1 : (snapshot?.charge[i] ?? 1), phase: snapshot?.phase?.[i] ?? Number.NaN };
}

function drawNode(
  context: CanvasRenderingContext2D,
  { x, y, radius }: Circle,
  colours: AnimationColours,
  node: SiteNode,
  { charge, phase }: ReturnType<typeof nodeState>,
): void {
  const line = Math.max(1, radius / 4);
  context.lineWidth = line;
  context.strokeStyle = colours.soft;
  const isFilled = listeningMode(node) === "always";
  context.fillStyle = Number.isNaN(phase) ? (isFilled ? colours.soft : colours.ground) : phaseColour(phase);
  context.beginPath();
  context.arc(x, y, radius - line / 2, 0, FULL_CIRCLE);
  context.fill();
  context.stroke();
  if (listeningMode(node) === "now and then" && Number.isNaN(phase)) {
    context.fillStyle = colours.soft;
    context.beginPath();
    context.arc(x, y, radius - line / 2, 0, FULL_CIRCLE / 2);
    context.fill();
  }
  if (charge > FULL_CHARGE || radius < MIN_GAUGE_RADIUS_PX) return;
  // An arc for the remaining charge; a slash for an empty battery.
  context.strokeStyle = charge < NEARLY_EMPTY ? colours.alarm : colours.heard;
  context.beginPath();
  if (charge > 0) context.arc(x, y, radius + 2, TOP, TOP + charge * FULL_CIRCLE);
  else {
    context.moveTo(x - radius, y - radius);
    context.lineTo(x + radius, y + radius);
  }
  context.stroke();
}

function drawGateway(context: CanvasRenderingContext2D, { x, y, radius }: Circle, colours: AnimationColours): void {
  const half = radius * GATEWAY_SCALE;
  context.fillStyle = colours.ink;
  context.beginPath();
  context.roundRect(x - half, y - half, 2 * half, 2 * half, half / 3);
  context.fill();
}
