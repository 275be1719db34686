/** Lets the user move nodes and add gateways on the animation's map. */
import { button } from "../dom.ts";
import type { Point, SiteLayout, SiteNode } from "../messages.ts";

type Metres = readonly [x: number, y: number];

/** Distance per button press, as a fraction of the field's width. Our choice. */
const NUDGE_FRACTION = 1 / 40;
const DIRECTIONS = [
  ["←", "left", -1, 0],
  ["↑", "up", 0, 1],
  ["↓", "down", 0, -1],
  ["→", "right", 1, 0],
] as const;

export interface LayoutButtons {
  /** Buttons for the selected node. */
  readonly nodeButtons: readonly HTMLElement[];
  readonly siteButtons: readonly HTMLElement[];
}

export class LayoutEditor {
  /** The site with the current positions. */
  readonly site: SiteLayout;
  readonly #nodes: { -readonly [key in keyof SiteNode]: SiteNode[key] }[];
  readonly #onPlaced: ((nodes: readonly SiteNode[]) => void) | undefined;

  constructor(site: SiteLayout, onPlaced: ((nodes: readonly SiteNode[]) => void) | undefined) {
    this.#nodes = site.nodes.map((node) => ({ ...node }));
    this.site = { ...site, nodes: this.#nodes };
    this.#onPlaced = onPlaced;
  }

  /** Positions have no effect in a topology defined by links, and a new placement would change the tracks of moving nodes. */
  get isEditable(): boolean {
    return this.#onPlaced !== undefined && this.site.links === undefined && this.site.movement === undefined;
  }

  move(node: number, [byX, byY]: Metres): void {
    this.#nodes[node].x += byX;
    this.#nodes[node].y += byY;
  }

  /** Reports the new positions, which starts a new simulation. */
  commit(): void {
    this.#onPlaced?.(this.#nodes);
  }

  /**
   * Creates buttons as an alternative to dragging.
   * @param move also moves the node on the maps
   */
  createButtons(getSelected: () => number | undefined, move: (node: number, byMetres: Metres) => void): LayoutButtons {
    if (!this.isEditable) return { nodeButtons: [], siteButtons: [] };
    const xs = this.#nodes.map(({ x }) => x);
    const stepM = Math.max(1, (Math.max(...xs) - Math.min(...xs)) * NUDGE_FRACTION);
    const arrows = DIRECTIONS.map(([arrow, name, x, y]) =>
      labelledButton(arrow, `Move the node ${name}`, () => {
        const node = getSelected();
        if (node === undefined) return;
        move(node, [x * stepM, y * stepM]);
        this.commit();
      }),
    );
    const addButton = button("Add a gateway", () => this.#onPlaced?.(withGateway(this.#nodes)));
    return { nodeButtons: arrows, siteButtons: [addButton] };
  }
}

/** Adds a gateway next to the node that is farthest from any gateway, at that node's height. */
export function withGateway(nodes: readonly SiteNode[]): readonly SiteNode[] {
  const gateways = nodes.filter(({ role }) => role === "gateway");
  const gatewayDistance = (node: SiteNode) =>
    Math.min(...gateways.map(({ x, y, z = 0 }) => Math.hypot(node.x - x, node.y - y, (node.z ?? 0) - z)));
  const farthest = nodes.reduce((best, node) => (gatewayDistance(node) > gatewayDistance(best) ? node : best));
  const gateway = { name: "gateway", role: "gateway", isOnMains: true, listens: "always" } as const;
  const { z, floor, floorHeightM } = farthest;
  return [...nodes, { ...gateway, z, floor, floorHeightM, ...freePositionNear(farthest, nodes) }];
}

const distanceToNearest = ({ x, y }: Point, others: readonly Point[]) =>
  Math.min(...others.map((other) => Math.hypot(other.x - x, other.y - y)));

/** At half the distance to the nearest neighbour, inside the field, in the emptiest direction. */
function freePositionNear(node: SiteNode, nodes: readonly SiteNode[]): Point {
  const others = nodes.filter(({ x, y }) => x !== node.x || y !== node.y);
  const offset = others.length === 0 ? 1 : distanceToNearest(node, others) / 2;
  const candidates = DIRECTIONS.map(([, , x, y]) => ({ x: node.x + x * offset, y: node.y + y * offset }));
  const isWithin = ({ x, y }: Point) =>
    nodes.some((node) => node.x <= x) &&
    nodes.some((node) => node.x >= x) &&
    nodes.some((node) => node.y <= y) &&
    nodes.some((node) => node.y >= y);
  const inside = candidates.filter(isWithin);
  return (inside.length > 0 ? inside : candidates).reduce((best, place) =>
    distanceToNearest(place, others) > distanceToNearest(best, others) ? place : best,
  );
}

const labelledButton = (text: string, name: string, onClick: () => void) =>
  button(text, onClick, { "aria-label": name, title: name });
