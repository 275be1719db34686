/** Gives each IEEE 802.15.4 node its MAC mode. Modes and links depend on each other, since only some modes need a signal that wakes them. */

import type { Values } from "../../../models/base/parameters.ts";
import type { Board } from "../../../models/board/board.ts";
import { etxTree, NO_PARENT } from "../../net/etx-tree.ts";
import { type Reachability, radioNeighbours, withWeakLinks } from "../../net/reachability.ts";
import { RadioError, type RadioSite, type SiteRoles } from "../radio-site.ts";
import { ieee802154Reachability, radioField } from "./medium.ts";
import { ALWAYS_ON } from "./modes/always-on/mode.ts";
import { modeOf } from "./modes/catalogue.ts";
import type { ModeRole } from "./modes/mac-mode.ts";
import type { parameters } from "./settings.ts";
import type { Ieee802154Spec, ModeSpec } from "./spec.ts";

type RadioSettings = Values<typeof parameters>;

/** A network with its nodes' modes, and the links that those modes can use. */
interface Connected {
  readonly spec: Ieee802154Spec<ModeSpec>;
  readonly reachability: Reachability;
  /** The nodes that only weak links connect. */
  readonly weakNodes: readonly number[];
}

function connect(draft: Ieee802154Spec<ModeSpec>, site: RadioSite): Connected {
  let weakNodes: readonly number[] = [];
  const warnOfWeakLinks = (nodes: readonly number[]) => {
    weakNodes = nodes;
  };
  const [spec, reachability] = withWeakLinks(draft, { ...site, warnOfWeakLinks }, ieee802154Reachability);
  return { spec, reachability, weakNodes };
}

const gatewaysOf = ({ vertices }: RadioSite): number[] =>
  vertices.flatMap(({ isGateway }, vertex) => (isGateway ? [vertex] : []));

/**
 * With the built-in MAC, gateways and mains-powered nodes are always on, relays follow `listening`, and the others `leaves`.
 * @param draft the network in which every battery node wakes on a CCA, if any mode does
 */
export function assignModes(
  radio: RadioSettings,
  site: RadioSite,
  draft: Ieee802154Spec<ModeSpec>,
): Connected & { readonly roles: SiteRoles | undefined } {
  const { vertices, boards } = site;
  const roles = site.rolesIn(() => connect(draft, site).reachability);
  const specs = { listening: new Map<Board, ModeSpec>(), leaves: new Map<Board, ModeSpec>() };
  const sharedSpec = (role: ModeRole, board: Board): ModeSpec => {
    const spec = specs[role].get(board) ?? modeOf(radio[role]!).plan(radio[role]!, { role, board, site });
    specs[role].set(board, spec);
    return spec;
  };
  const relayMode = modeOf(radio.listening);
  const withRelays = (isRelay: (vertex: number) => boolean): Ieee802154Spec<ModeSpec> => {
    const listening = vertices.map(({ isGateway }, vertex) => {
      if (relayMode.mac === undefined && (isGateway || roles?.isOnMains[vertex] === 1)) return ALWAYS_ON;
      return sharedSpec(radio.leaves === undefined || isRelay(vertex) ? "listening" : "leaves", boards[vertex]);
    });
    return { ...draft, listening };
  };
  if (roles !== undefined || radio.leaves === undefined || relayMode.leaf !== undefined)
    return {
      ...connect(
        withRelays((vertex) => roles?.isLeaf[vertex] === 0),
        site,
      ),
      roles,
    };
  if (modeOf(radio.leaves).leaf !== undefined) return { ...surveyRelays(withRelays, site), roles };
  // These leaves can relay too, so the best routes decide.
  const { graph, meanLoss } = connect(draft, site).reachability;
  const parents = new Set(etxTree(graph, gatewaysOf(site), meanLoss));
  return {
    ...connect(
      withRelays((vertex) => parents.has(vertex)),
      site,
    ),
    roles,
  };
}

/** A relay dies long before a sleeping leaf, so only the routes of nodes that cannot poll a gateway get relays. */
function surveyRelays(
  withRelays: (isRelay: (vertex: number) => boolean) => Ieee802154Spec<ModeSpec>,
  site: RadioSite,
): Connected {
  const gateways = gatewaysOf(site);
  const amongLeaves = radioField(withRelays(() => false));
  const near = new Set(gateways.flatMap((gateway) => [gateway, ...radioNeighbours(amongLeaves, gateway)]));
  const far = [...site.vertices.keys()].filter((vertex) => !near.has(vertex));
  // Each round keeps the relays that those routes use. A node that becomes a leaf gains links, which can free another relay.
  for (let relays = new Set(far.length === 0 ? [] : site.vertices.keys()); ;) {
    const connected = connect(
      withRelays((vertex) => relays.has(vertex)),
      site,
    );
    const { graph, meanLoss } = connected.reachability;
    const parents = etxTree(graph, gateways, meanLoss);
    const used = new Set<number>();
    for (const vertex of far)
      for (let at = parents[vertex]; at !== NO_PARENT && !used.has(at); at = parents[at]) used.add(at);
    if ([...relays].every((vertex) => used.has(vertex) || site.vertices[vertex].isGateway)) return connected;
    relays = used;
  }
}

/** @throws RadioError if a node's mode does not suit its role or its parent */
export function checkParents(
  radio: RadioSettings,
  site: RadioSite,
  listening: readonly ModeSpec[],
  { graph, meanLoss }: Reachability,
  roles: SiteRoles | undefined,
): void {
  const { vertices } = site;
  const relayMode = modeOf(radio.listening);
  if (relayMode.mac !== undefined) return;
  const areAllOnMains = roles?.isLeaf.every((isLeaf, vertex) => isLeaf !== roles.isOnMains[vertex]);
  const hasMainsRelay = vertices.some(({ isGateway }, vertex) => !isGateway && roles?.isOnMains[vertex] === 1);
  if (hasMainsRelay && areAllOnMains && !relayMode.isAlwaysOn && relayMode.leaf === undefined)
    throw sleepingOnMainsError(radio);
  if (meanLoss.isPolling === undefined) return;
  const gateways = gatewaysOf(site);
  const parents = etxTree(graph, gateways, meanLoss, roles?.isLeaf);
  const mayBeOrphan = site.simulatesOutOfRange === true && gateways.length > 0;
  for (const [vertex, { name }] of vertices.entries()) {
    const { kind } = listening[vertex];
    const { leaf } = modeOf(listening[vertex]);
    if (leaf === undefined) continue;
    const relaying = `write \`listening: ${leaf.needsAwakeParent ? "always-on" : "lpl"}, leaves: ${kind}\``;
    const expected = "relays that listen, and a parent in range of every leaf";
    if (roles?.isLeaf[vertex] === 0)
      throw new RadioError(["listening"], `${leaf.name}, while nodes.relays includes ${name}`, expected, relaying);
    const parent = parents[vertex];
    if (parent === NO_PARENT && !mayBeOrphan) {
      const mayRelay = relayMode.leaf !== undefined && roles === undefined && gateways.length > 0;
      throw new RadioError(
        [radio.leaves === undefined ? "listening" : "leaves"],
        `${leaf.name}, while ${name} has no parent in range to poll`,
        expected,
        `parents lead to a gateway: ${mayRelay ? `${relaying} to let some nodes relay, ` : ""}add a gateway (nodes.gateways), make more nodes mains-powered (nodes.mains), or place the nodes closer`,
      );
    }
    if (leaf.needsAwakeParent && parent !== NO_PARENT && !modeOf(listening[parent]).isAlwaysOn)
      throw sleepingParentError(name, vertices[parent].name, listening[vertex], radio);
  }
}

/** A sleeping relay keeps its neighbours waiting, which drains their batteries only to save mains power. */
function sleepingOnMainsError({ listening, leaves }: RadioSettings): RadioError {
  return new RadioError(
    ["listening"],
    `${listening.kind}, while the nodes that relay are mains-powered (nodes.mains)`,
    "always-on, the default in that case",
    `write \`listening: always-on, leaves: ${leaves?.kind ?? "sleepy-leaf"}\`, which sets the MAC mode of all others`,
  );
}

/** A sleeping parent would miss most of its leaves' unscheduled frames. */
function sleepingParentError(
  leaf: string,
  parent: string,
  { kind }: ModeSpec,
  { listening }: RadioSettings,
): RadioError {
  return new RadioError(
    ["leaves"],
    `${kind}, but ${parent}, the parent of ${leaf}, uses ${listening.kind}`,
    "parents that are always on, as Thread's routers are",
    "write `listening: always-on`, or `leaves: sleepy-leaf`, whose parents may sleep",
  );
}
