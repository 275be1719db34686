/** Warns of track files that do not fit their scenario. */
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import { boundingBox } from "../../../models/placement/placement.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { NetworkPlan } from "../site/link-network.ts";
import type { AssignedTracks } from "../site/track-site.ts";

/** Tracks end early before this share of the run. Own choice: leaves room for a last pause. */
const END_SHARE_MIN = 0.75;
/** Range is sampled this often, and some track must be within it at this share of the samples. Own choices. */
const RANGE_SAMPLES = 100;
const IN_RANGE_SHARE_MIN = 0.25;

/** The readers' diagnostics, and those that need the network. */
export function trackWarnings(
  files: readonly AssignedTracks[],
  plan: NetworkPlan,
  { groups = [], placement }: Settings["nodes"],
  durationUs: number,
): Diagnostic[] {
  if (files.length === 0) return [];
  const gateways = plan.vertices.filter(
    (vertex) => vertex.isGateway && !vertex.groups?.some((group) => groups[group].mobility),
  );
  for (const assigned of files) {
    checkTimes(assigned, durationUs);
    const { file, tracks, setting } = assigned;
    const nodes = gateways
      .map(({ name }) => name)
      .filter((name) => tracks.has(name) && !file.rows.some(({ node }) => node === name));
    if (nodes.length === 0 || setting.includes("groups")) continue;
    const [order, remedy, path] =
      placement?.kind === "file"
        ? [`in the order of ${placement.path}`, "remove or renumber that track", "nodes.mobility"]
        : ["and then the gateways", "raise nodes.count, or omit it and nodes.placement", "nodes.count"];
    const text = `${shortList(nodes)} follows a track, since numbers count the nodes from 0 ${order}. If that is not intended, ${remedy}.`;
    file.warn(diagnose("gateway-moves", text, { path, values: { nodes } }));
  }
  return [...files.flatMap(({ file }) => file.diagnostics), ...rangeWarnings(files, plan, durationUs)];
}

function checkTimes({ file, tracks }: AssignedTracks, durationUs: number): void {
  const late = [...tracks].filter(([, { points }]) => points[0].atUs >= durationUs);
  if (late.length > 0) {
    const nodes = late.map(([name]) => name);
    const startS = late.reduce((first, [, { points }]) => Math.min(first, points[0].atUs), Infinity) / US_PER_S;
    const text = `the tracks of ${shortList(nodes, 5)} begin after the run, from ${startS} s, so these nodes stand still. Count times from its start, or lengthen duration.`;
    file.warn(diagnose("tracks-after-run", text, { values: { startS, nodes } }));
  }
  const endS = file.rows.reduce((last, { atUs }) => Math.max(last, atUs), -Infinity) / US_PER_S;
  if ([...tracks.values()].every(({ speedMaxMps }) => speedMaxMps === 0))
    file.warn(diagnose("no-movement", "no node changes its position. Give a node two different waypoints."));
  else if (endS * US_PER_S < END_SHARE_MIN * durationUs) {
    const text = `the tracks end at ${Math.round(endS)} s of ${durationUs / US_PER_S} s, and their nodes then stand still. Shorten duration, or use longer tracks.`;
    file.warn(diagnose("tracks-end-early", text, { path: "duration", values: { endS } }));
  }
}

/** Standing nodes count as well as gateways, since they may relay. */
function rangeWarnings(
  files: readonly AssignedTracks[],
  { vertices, positions, medium, movement }: NetworkPlan,
  durationUs: number,
): Diagnostic[] {
  const standing = [...vertices.keys()].filter((node) => !movement?.tracks[node]);
  const gateway = standing.find((node) => vertices[node].isGateway);
  if (movement === undefined || medium.kind === "links" || gateway === undefined) return [];
  const clock = { nowUs: 0 };
  const { noise, lockRatio } = medium.rows;
  const links = medium.rows.follow!(clock);
  const reachesTrack = (node: number) => {
    links.refresh(node);
    for (let link = links.start[node]; link < links.split[node]; link++) {
      const receiver = links.receiver[link];
      if (movement.tracks[receiver] && links.power[link] >= lockRatio * noise[receiver]) return true;
    }
    return false;
  };
  let inRange = 0;
  for (let sample = 0; sample < RANGE_SAMPLES; sample++) {
    clock.nowUs = Math.floor((sample * durationUs) / RANGE_SAMPLES);
    if (standing.some(reachesTrack) && ++inRange >= IN_RANGE_SHARE_MIN * RANGE_SAMPLES) return [];
  }
  const { left, right, bottom, top } = boundingBox(files.flatMap(({ file }) => file.rows));
  const { x, y } = positions![gateway];
  const share = 1 - inRange / RANGE_SAMPLES;
  const text = `For ${formatShare(share)} of the run, no track is in range of a gateway: ${vertices[gateway].name} stands at ${formatPoint(x, y)}, and the tracks span ${formatPoint(left, bottom)} to ${formatPoint(right, top)}.`;
  return [diagnose("gateway-far", text, { path: "nodes.placement", values: { share, xM: x, yM: y } })];
}

const formatPoint = (x: number, y: number) => `(${Math.round(x)} m, ${Math.round(y)} m)`;
