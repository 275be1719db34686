import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { streamKey } from "../../../models/base/random.ts";
import { CORRELATION_DISTANCE_M } from "../../../models/channel/spatial-shadowing.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import type { LossModel } from "../../../models/link/loss-model.ts";
import { createCursors, type Movement } from "../../../models/mobility/track.ts";
import type { MeasuredGraph } from "../../../models/topology/topology.ts";
import { buildMovingRows } from "../../../sim/net/air/moving-rows.ts";
import type { RadioRows } from "../../../sim/net/air/power-rows.ts";
import type { PositionedField } from "../../../sim/net/air/rows-from-positions.ts";
import { createMedium, findRadio, planRadio, type RadioChoice } from "../../../sim/radio/medium-factory.ts";
import type { RadioSite, SiteRoles } from "../../../sim/radio/radio-site.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import { type BoardSettings, createBoardLookup } from "./board.ts";
import { buildLoss, type NetworkPlan } from "./link-network.ts";
import {
  type EdgePowers,
  measuredPowers,
  powersAtSite,
  type SitePowers,
  unmeasuredChannelWarnings,
  withMeasuredChannels,
  withResidualLoss,
} from "./measured-powers.ts";
import { buildMovement, findMobility, type MovementSettings, movementAssumptions } from "./movement.ts";
import { assignGroups, findRelays, groupPowerDbm, hasRoleGroups, ownPowersDbm } from "./node-groups.ts";
import {
  checkReachability,
  floorDiagnostics,
  type PlacementOptions,
  placementAdvice,
  placeNodes,
  type UnreachableAdvice,
} from "./node-placement.ts";
import { assignRoles, type RoleSettings, withRelayAdvice, withRoles } from "./node-roles.ts";
import { RecentRows } from "./recent-rows.ts";
import { adjustPathLoss, buildFading, type ChannelOptions, nodeGainsDb, readChannelLinks } from "./site-channel.ts";

/** Above this many nodes, links far below the noise floor are pruned and counted as mean noise. */
const EVERY_LINK_NODES = 2000;
/** The same where each of sixteen channels has rows of its own, which together then take as much memory. */
const EVERY_LINK_NODES_BY_CHANNEL = 500;
/** The same with moving nodes, whose links are recomputed during the run. Own choice. */
const EVERY_LINK_NODES_MOVING = 200;

const recentRows = new RecentRows();

/** Radio settings that do not depend on positions. */
export interface SiteRadioSettings extends BoardSettings, RoleSettings, ChannelOptions {
  /** A radio's kind together with its settings. */
  readonly radio: RadioChoice;
  readonly clockTolerancePpm: number;
  readonly durationUs?: number;
}

/** A site's nodes and the links between them. */
interface SiteLinks extends Pick<NetworkPlan, "vertices" | "positions"> {
  /** Creates the function behind the `rowsOf` of each {@link RadioSite}. */
  readonly rowsOfSite: () => (radios: SitePowers) => RadioRows;
  /** Frame loss in addition to noise and interference. */
  readonly loss: LossModel;
  readonly unreachable: UnreachableAdvice;
}

/**
 * Builds a network of placed radios.
 * @throws SetupError if placement fails, too many nodes reach no gateway, or the radio's settings conflict
 */
export function buildRadioNetwork(settings: PlacedSettings & { readonly durationUs: number }): NetworkPlan {
  const placed = placeNodes(settings);
  if (findMobility(settings) === undefined) return planPlaced(settings, placed);
  const { vertices, ...roles } = rolesAtPlacement(settings, placed);
  const diagnostics: Diagnostic[] = [];
  const context = {
    area: placed.area,
    durationUs: settings.durationUs,
    tracksIn: (path: string) => settings.trackFiles!.find(({ file }) => file.path === path)!.tracks,
    warn: (diagnostic: Diagnostic) => diagnostics.push(diagnostic),
  };
  const movement = buildMovement(settings, vertices, placed.positions, context);
  const cursors = movement && createCursors(movement);
  const positions = placed.positions.map((position, node) => {
    const { x, y } = cursors?.[node]?.seek(0) ?? position;
    return { ...position, x, y };
  });
  if (movement === undefined || movement.speedMaxMps === 0) {
    // Tracks that stand still are only positions, but like any tracks they may lie out of range.
    const plan = planPlaced({ ...settings, ...(movement && { simulatesOutOfRange: true }) }, { ...placed, positions });
    return { ...plan, diagnostics: [...diagnostics, ...plan.diagnostics] };
  }
  const plan = planPlaced({ ...settings, ...roles, simulatesOutOfRange: true }, { ...placed, positions }, movement);
  const assumptions = [...(plan.assumptions ?? []), ...movementAssumptions(movement, settings, vertices)];
  return { ...plan, movement, diagnostics: [...diagnostics, ...plan.diagnostics], assumptions };
}

type PlacedSettings = PlacementOptions & SiteRadioSettings & MovementSettings;
type PlacedNodes = ReturnType<typeof placeNodes>;

/** Roles decide which nodes move, so those that depend on connectivity are fixed first, as lists of names. */
function rolesAtPlacement(
  settings: PlacedSettings,
  placed: PlacedNodes,
): Pick<NetworkPlan, "vertices"> & Partial<RoleSettings> {
  const { mains } = settings;
  if (mains !== "relays" && !hasRoleGroups(settings)) {
    const groups = assignGroups(settings, placed.vertices);
    const onMains = new Set(typeof mains === "object" ? mains : []);
    return {
      vertices: placed.vertices.map((vertex, at) => ({
        ...vertex,
        groups: groups[at],
        isOnMains: onMains.has(vertex.name),
      })),
    };
  }
  const { vertices, medium } = planPlaced(settings, placed);
  const leaves = Uint8Array.from(vertices, ({ isLeaf }) => Number(isLeaf === true));
  const isRelay = findRelays(leaves, vertices, createMedium(medium).reachability());
  const relays = vertices.filter(({ isGateway, isOnMains }, at) => isRelay[at] === 1 && !isGateway && !isOnMains);
  return {
    vertices,
    mains: vertices.flatMap(({ name, isOnMains }) => (isOnMains ? [name] : [])),
    relays: settings.relays === "all" ? "all" : relays.map(({ name }) => name),
  };
}

/** @throws SetupError if links were measured by channel, or for a node that moves */
function checkLinksStand(graph: MeasuredGraph, { vertices }: PlacedNodes, { tracks }: Movement): void {
  const moving = vertices.find((_, node) => tracks[node] !== undefined && graph.neighbours[node].length > 0);
  if (moving === undefined && graph.measured?.byChannel === undefined) return;
  throw new SetupError(
    ["channel", "links"],
    moving === undefined ? "links by channel, while nodes move" : `a measured link of ${moving.name}, which moves`,
    "links between standing nodes, over all channels",
    `remove ${moving === undefined ? "the column channel" : "its rows"} from the file, or omit channel.links`,
  );
}

function planPlaced(settings: PlacedSettings, placed: PlacedNodes, movement?: Movement): NetworkPlan {
  const { vertices, positions, pathLoss, floors, floorHeightM } = placed;
  const { radio, channel, text } = settings;
  const links = channel?.links && { ...channel.links, ...readChannelLinks(channel.links.file, text, vertices) };
  const fading = buildFading(settings, vertices, links?.graph);
  const gainsDb = nodeGainsDb(settings, vertices);
  if (links && movement) checkLinksStand(links.graph, placed, movement);
  const names = vertices.map(({ name }) => name);
  const moving = movement && {
    movement,
    gainsDb,
    names,
    key: streamKey(settings.seed, "shadowing"),
    shadowingDb: channel!.pathLoss.shadowing,
    asymmetryDb: channel!.pathLoss.asymmetry,
    floors: floors && { ofNode: floors, lossDb: channel!.pathLoss.floorLoss },
    correlationM: channel!.correlationDistance ?? CORRELATION_DISTANCE_M,
  };
  const powersIn = (graph: MeasuredGraph) =>
    measuredPowers(graph, radio, fading, { path: ["channel", "links"], snrBandwidth: links?.snrBandwidth });
  const powers = links && powersIn(links.graph);
  const rowsFrom = (edges: EdgePowers | undefined, everyLinkNodes: number) => {
    const powersOf = edges && powersAtSite(edges);
    return (radios: SitePowers) => {
      const { noiseDbm, faint, transmitPowerDbm, ownPowersDbm, lockThresholdDb } = radios;
      const measuredDb = new Map<number, number>();
      for (const [from, row] of powersOf?.(radios).entries() ?? [])
        for (const [i, to] of links!.graph.neighbours[from].entries())
          measuredDb.set(from * vertices.length + to, (ownPowersDbm?.get(from) ?? transmitPowerDbm) - row[i]);
      const field: PositionedField = {
        ...{ positions, transmitPowerDbm, ownPowersDbm, lockThresholdDb, fading },
        pathLoss: adjustPathLoss(pathLoss, positions, gainsDb, measuredDb),
        noiseDbm: vertices.map((_, vertex) => noiseDbm(vertex)),
        culling: vertices.length <= everyLinkNodes ? { kind: "none" } : { kind: "cut-off", ...faint },
      };
      // Links of moving nodes also depend on their tracks, and each run recomputes them anyway.
      const rows = moving
        ? buildMovingRows(field, moving)
        : withSetupErrors([], () =>
            recentRows.get(field, [settings.seed, settings.pathLoss, names, gainsDb, measuredDb, floors]),
          );
      return withResidualLoss(rows, edges, radios);
    };
  };
  const rowsOnOne = (own: MeasuredGraph) => rowsFrom(powersIn(own), EVERY_LINK_NODES_BY_CHANNEL);
  const rowsOfSite = () =>
    withMeasuredChannels(
      rowsFrom(powers, moving ? EVERY_LINK_NODES_MOVING : EVERY_LINK_NODES),
      links?.graph,
      rowsOnOne,
    );
  const loss = buildLoss(channel?.loss ?? { kind: "none" }, ["channel", "loss"]);
  const unreachable = { ...placementAdvice(radio), hasObstacles: (channel?.pathLoss.shadowing ?? 0) > 0 };
  const site = planSite(settings, { vertices, positions, loss, unreachable, rowsOfSite });
  // The reach at time 0 says little about nodes that move.
  const ofSite = moving ? site.diagnostics.filter((diagnostic) => !isAboutReach(diagnostic)) : site.diagnostics;
  const ofFloors = channel === undefined ? [] : floorDiagnostics(placed, channel.pathLoss.floorLoss);
  const diagnostics = [...ofFloors, ...ofSite];
  const plan = { ...site, floorHeightM, diagnostics };
  if (links === undefined || powers === undefined) return plan;
  const asMeasured = `The links in channel.links have their measured strength${powers.followsPower ? "" : ", regardless of radio.txPower"}; path loss serves the others.`;
  return {
    ...plan,
    givenLinks: links.graph.measured?.kind,
    isFullyMeasured: links.graph.neighbours.every(({ length }) => length === vertices.length - 1),
    diagnostics: [...links.diagnostics, ...unmeasuredChannelWarnings(links.graph, radio), ...plan.diagnostics],
    assumptions: [asMeasured, ...powers.assumptions],
  };
}

const isAboutReach = ({ code }: Diagnostic): boolean => code === "unreachable-nodes" || code === "weak-links";

/**
 * Plans the network at a site. Relays depend on connectivity, connectivity on boards and powers, and these may depend on roles, so relays
 * are added until nothing changes.
 * @throws SetupError as {@link buildRadioNetwork}
 */
export function planSite(settings: SiteRadioSettings, links: SiteLinks): NetworkPlan {
  const { vertices, positions, rowsOfSite, loss, unreachable } = links;
  const boardOf = createBoardLookup(settings);
  let relays: Uint8Array | undefined;
  let groups = assignGroups(settings, vertices);
  for (;;) {
    const planned = groups;
    const boards = groups.map(boardOf);
    const rowsOf = rowsOfSite();
    const diagnostics: Diagnostic[] = [];
    let roles: SiteRoles | undefined;
    const rolesIn: RadioSite["rolesIn"] = (reachability) => {
      roles ??= assignRoles(settings, vertices, reachability, relays);
      return roles;
    };
    const site: RadioSite = {
      vertices,
      boards,
      clockTolerancePpm: settings.clockTolerancePpm,
      durationUs: settings.durationUs,
      loss,
      rowsOf: (radios) => {
        const own = ownPowersDbm(settings, planned, radios.maxPowerDbm);
        return own === undefined ? rowsOf(radios) : { ...rowsOf({ ...radios, ownPowersDbm: own }), ownPowersDbm: own };
      },
      mayBePartitioned: unreachable.isIntended,
      simulatesOutOfRange: settings.simulatesOutOfRange,
      warnOfWeakLinks: (nodes) => {
        const names = nodes.map((node) => vertices[node].name);
        diagnostics.push(
          diagnose(
            "weak-links",
            `Only weak links, on which most single attempts with a long frame fail, connect ${shortList(names, 5)} to the network.`,
            { path: unreachable.path.join("."), values: { nodes: names } },
          ),
        );
      },
      rolesIn,
      checkReach: (reachability) => {
        const advice = { ...withRelayAdvice(settings, unreachable), simulatesOutOfRange: settings.simulatesOutOfRange };
        // Where such a site is refused, the radio names the leaf without a parent, and a better remedy.
        const polling = settings.simulatesOutOfRange ? reachability.meanLoss.isPolling : undefined;
        const leaves = rolesIn(() => reachability)?.isLeaf ?? polling;
        diagnostics.push(...checkReachability(reachability.graph, vertices, advice, leaves));
      },
    };
    const medium = withSetupErrors(["radio"], () => planRadio(settings.radio, site));
    diagnostics.push(...(findRadio(settings.radio.kind)!.boardWarnings?.(settings.radio, boards) ?? []));
    if (hasRoleGroups(settings)) {
      const now = findRelays(roles?.isLeaf, vertices, createMedium(medium).reachability());
      relays = now.map((is, vertex) => is | (relays?.[vertex] ?? 0));
      groups = assignGroups(settings, vertices, relays);
    }
    const isAsPlanned = (own: readonly number[], vertex: number) =>
      boardOf(own) === boards[vertex] && groupPowerDbm(settings, own) === groupPowerDbm(settings, planned[vertex]);
    if (groups.every(isAsPlanned))
      return { vertices: withRoles(vertices, roles, groups), positions, diagnostics, medium };
  }
}
