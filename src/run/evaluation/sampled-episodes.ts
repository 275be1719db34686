/** Lists the episodes and incidents that a node shares with others. */
import type { SharedEpisode } from "../../../models/sensor/sensor.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { TruthInput } from "../truth/evaluation-rules.ts";
import { reportsIncidents, reportsOf } from "./incidents.ts";

/** Whether a node's events may also be those of other nodes. */
export function sharesEvents(node: NodeSpec): boolean {
  return node.sensor?.sharedEpisodes !== undefined || reportsIncidents(node);
}

/** The shared episodes or incidents of which a node takes a sample, each from the node's boot on. */
export function episodesOf(input: TruthInput, node: number): SharedEpisode[] {
  const { sensor, bootUs, destroyedUs = Infinity } = input.nodes[node];
  if (sensor === undefined) return [];
  const episodes = reportsIncidents({ sensor }) ? reportsOf(input, node).reports : (sensor.sharedEpisodes ?? []);
  const lastUs = Math.min(input.durationUs, destroyedUs);
  return episodes
    .map((episode) => ({ ...episode, startUs: Math.max(episode.startUs, bootUs) }))
    .filter(({ startUs, endUs }) => sensor.countBefore(Math.min(endUs, lastUs)) > sensor.countBefore(startUs));
}
