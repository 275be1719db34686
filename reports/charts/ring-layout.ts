/** Radial layout for nodes without positions: one ring per hop count around the gateways, one sector per branch of the routing tree. */

/** Coordinates in hops from the centre. */
export interface RingPosition {
  readonly x: number;
  readonly y: number;
}

export interface LayoutNode {
  readonly name: string;
  /** Hops to its gateway; NaN without a route. */
  readonly hops: number;
}

/**
 * Returns positions by node name. A node is centred in the sector of its leaves; nodes without a route get an extra outer ring.
 * @param routes edges of the routing tree
 */
export function ringLayout(nodes: readonly LayoutNode[], routes: readonly (readonly [string, string])[]) {
  const hops = new Map(nodes.map((node) => [node.name, node.hops]));
  const children = new Map<string, string[]>(nodes.map(({ name }) => [name, []]));
  const hasParent = new Set<string>();
  for (const [a, b] of routes) {
    const [parent, child] = (hops.get(a) ?? 0) < (hops.get(b) ?? 0) ? [a, b] : [b, a];
    const isStep = hops.get(child) === (hops.get(parent) ?? Number.NaN) + 1;
    if (!isStep || hasParent.has(child)) continue;
    hasParent.add(child);
    children.get(parent)!.push(child);
  }
  const roots = nodes.filter(({ name }) => !hasParent.has(name));
  const maxHops = Math.max(0, ...nodes.map((node) => node.hops).filter(Number.isFinite));
  const leaves = assignLeafRanges(
    roots.map(({ name }) => name),
    children,
  );
  const hasSingleGateway = roots.filter(({ hops: from }) => from === 0).length === 1;
  const ring = (name: string) => (hops.get(name) ?? Number.NaN) + (hasSingleGateway ? 0 : 1);
  const positions = new Map<string, RingPosition>();
  for (const { name } of nodes) {
    const { first, last } = leaves.sectors.get(name)!;
    const angle = (Math.PI * (first + last)) / Math.max(1, leaves.total) - Math.PI / 2;
    const radius = Number.isFinite(ring(name)) ? ring(name) : maxHops + 2;
    positions.set(name, { x: radius * Math.cos(angle), y: radius * Math.sin(angle) });
  }
  return positions as ReadonlyMap<string, RingPosition>;
}

/** Each node's range of leaves, numbered depth-first. */
function assignLeafRanges(roots: readonly string[], children: ReadonlyMap<string, readonly string[]>) {
  const sectors = new Map<string, { first: number; last: number }>();
  let total = 0;
  const stack: { readonly name: string; isDone: boolean; first: number }[] = [];
  for (const name of [...roots].reverse()) stack.push({ name, isDone: false, first: 0 });
  while (stack.length > 0) {
    const top = stack.at(-1)!;
    const childNames = children.get(top.name)!;
    if (top.isDone || childNames.length === 0) {
      if (childNames.length === 0) top.first = total++;
      sectors.set(top.name, { first: top.first, last: total });
      stack.pop();
      continue;
    }
    top.isDone = true;
    top.first = total;
    for (const name of [...childNames].reverse()) stack.push({ name, isDone: false, first: 0 });
  }
  return { sectors, total };
}
