/** Decides which nodes move, and builds their tracks. */

import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatInUnit } from "../../../models/base/durations.ts";
import { deriveKey, streamKey, uniform } from "../../../models/base/random.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import { mobilityCatalogue } from "../../../models/mobility/catalogue.ts";
import type { MobilityContext, Movement, Track } from "../../../models/mobility/track.ts";
import type { Position } from "../../../models/placement/placement.ts";
import { MOVING_NODES_MAX } from "../../../sim/net/air/moving-rows.ts";
import { NEIGHBOUR_TIMEOUT_US } from "../../../sim/net/heard-neighbours.ts";
import { POSITION_ERROR_M } from "../../scenario/describe-channel.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import type { NetworkPlan } from "./link-network.ts";
import { mobilityPath } from "./track-site.ts";

export interface MovementSettings extends Partial<Pick<Settings["nodes"], "mobility" | "groups">> {
  readonly seed: string;
  readonly channel: Settings["channel"];
}

/** The path of the first mobility setting that may move a node, if there is one. */
export function findMobility({
  mobility,
  groups = [],
}: Pick<MovementSettings, "mobility" | "groups">): readonly (string | number)[] | undefined {
  const index = [mobility, ...groups.map((group) => group.mobility)].findIndex(
    (mobility) => mobility !== undefined && mobility.kind !== "none",
  );
  return index < 0 ? undefined : mobilityPath(index - 1);
}

/**
 * Builds the tracks; `undefined` if no node has one. Gateways and mains-powered nodes move only where a group or a file names them.
 * @param vertices with their roles and groups
 * @throws SetupError for invalid tracks, or too many nodes
 */
export function buildMovement(
  settings: MovementSettings,
  vertices: NetworkPlan["vertices"],
  positions: readonly Position[],
  context: Omit<MobilityContext, "nodes">,
): Movement | undefined {
  const { mobility, groups = [], seed, channel } = settings;
  const key = streamKey(seed, "mobility");
  const nodes = vertices.map(({ name }, node) => ({ name, position: positions[node], key: deriveKey(key, name) }));
  const ranks = nodes.map((node) => uniform(deriveKey(node.key, "share"), 0));
  const groupOf = (node: number) => vertices[node].groups?.findLast((group) => groups[group].mobility) ?? -1;
  const tracks = new Array<Track | undefined>(nodes.length).fill(undefined);
  for (const [group, members] of Map.groupBy(nodes.keys(), groupOf)) {
    const own = group < 0 ? mobility : groups[group].mobility;
    if (own === undefined || own.kind === "none") continue;
    const { share } = own as { readonly share?: number };
    if (share === 0) continue;
    const free = members.filter((node) => group >= 0 || !(vertices[node].isGateway || vertices[node].isOnMains));
    const chosen =
      share === undefined
        ? members
        : free.sort((a, b) => ranks[a] - ranks[b]).slice(0, Math.round(share * free.length));
    if (chosen.length > 0 && vertices.length > MOVING_NODES_MAX)
      throw new SetupError(
        mobilityPath(group),
        `mobility among ${vertices.length} nodes`,
        `at most ${MOVING_NODES_MAX}, with gateways`,
        "lower nodes.count",
      );
    withSetupErrors(mobilityPath(group), () => {
      const trackOf = mobilityCatalogue[own.kind].build(own as never, { ...context, nodes });
      for (const node of chosen) tracks[node] = trackOf(nodes[node]);
      if (own.kind !== "file") return;
      const unused = nodes.flatMap((vertex, node) => (groupOf(node) !== group && trackOf(vertex) ? [vertex.name] : []));
      if (unused.length > 0)
        context.warn(
          diagnose(
            "tracks-unused",
            `${mobilityPath(group).join(".")} does not apply to ${shortList(unused)}, whose tracks are not used (nodes.groups).`,
            { path: mobilityPath(group).join("."), values: { nodes: unused } },
          ),
        );
    });
    if (!chosen.some((node) => tracks[node]))
      context.warn(
        diagnose(
          "no-movement",
          `${mobilityPath(group).join(".")} moves none of its ${free.length} nodes. Check its settings, or remove it.`,
          { path: mobilityPath(group).join("."), values: { count: free.length } },
        ),
      );
  }
  if (!tracks.some(Boolean)) return undefined;
  const speedMaxMps = tracks.reduce((most, track) => Math.max(most, track?.speedMaxMps ?? 0), 0);
  // A frame starts at most half a step from the time of its positions.
  const stepUs = Math.floor((2 * US_PER_S * (channel?.positionError ?? POSITION_ERROR_M)) / speedMaxMps);
  return { tracks, speedMaxMps, stepUs: Math.min(stepUs, context.durationUs) };
}

/** States what moves, and how closely the channel follows. */
export function movementAssumptions(
  { tracks, stepUs }: Movement,
  { channel }: MovementSettings,
  vertices: NetworkPlan["vertices"],
): string[] {
  const gateways = vertices.flatMap(({ name, isGateway }, node) => (isGateway && tracks[node] ? [name] : []));
  return [
    `${tracks.filter(Boolean).length} of ${tracks.length} nodes and gateways move${gateways.length > 0 ? `, including ${shortList(gateways)}` : ""}. Links follow in steps of ${formatInUnit(stepUs, 2, ["s"])}, with positions within ${channel?.positionError ?? POSITION_ERROR_M} m (channel.positionError). Doppler shift is not modelled.`,
    "What a scenario selects by distance or hops (faults, shared episodes, subscriptions) follows the positions at time 0.",
    `A node's neighbours are the senders that it has received in the last ${NEIGHBOUR_TIMEOUT_US / US_PER_S} s.`,
  ];
}
