/** Describes the assumptions made about a mesh: its gateway and which links count. */
import { count } from "../../../reports/number-format.ts";
import { formatNameList } from "../../run/text/text-format.ts";
import type { LinkBasis, MeshAnalysis } from "./mesh-analysis.ts";
import type { GatewayReason } from "./mesh-plan.ts";

const GATEWAY_REASONS: { readonly [why in GatewayReason]: string } = {
  asked: "",
  named: "",
  own: ", whose radio wrote the file",
  middle: ", in the middle",
};

const NO_HILLS = "Hills and buildings are not modelled: neighbour tables would be surer.";
const LINK_BASIS_TEXTS: { readonly [basis in LinkBasis]: (links: string, preset: string) => string } = {
  good: (links, preset) => `${links} so good that most messages get through${preset}. Worse links are left out.`,
  all: () => "All links of the file count, however bad: over the good ones, most nodes are out of reach.",
  unrated: () => "All links of the file count, since it does not say how good they are.",
  town: () => `Links are estimated from the distances, as in a flat town. ${NO_HILLS}`,
  open: () => `Links are estimated from the distances, as if nothing stood in the way. ${NO_HILLS}`,
};

/** @param namesFlags whether to name the flag that chooses another gateway; pages have none */
export function formatMeshAssumptions({ plan, ways, basis }: MeshAnalysis, namesFlags = true): string {
  const { mesh, system, hasLinks, gateways, why } = plan;
  const links = ways.graph.neighbours.reduce((sum, one) => sum + one.length, 0) / 2;
  const unplaced = hasLinks ? 0 : mesh.nodes.length - plan.nodes.length;
  const preset = system === "meshtastic" ? " at LongFast, the preset of new devices" : "";
  const whose = LINK_BASIS_TEXTS[basis](`${count(links)} ${links === 1 ? "link is" : "links are"}`, preset);
  const flag = namesFlags && (why === "own" || why === "middle") ? " (--gateway names another)" : "";
  const left =
    unplaced === 0 ? "" : ` ${count(unplaced)} without a position ${unplaced === 1 ? "is" : "are"} left out.`;
  return `${mesh.kind.charAt(0).toUpperCase()}${mesh.kind.slice(1)}, with ${count(mesh.nodes.length)} nodes. Readings arrive at ${formatNameList(gateways)}${GATEWAY_REASONS[why]}${flag}. ${whose}${left}`;
}

/** Explains why a mesh has no scenario. */
export function whyNotSimulated({ basis }: MeshAnalysis): string {
  return basis === "all"
    ? "Nothing was simulated, since most nodes are out of reach. --gateway names another gateway."
    : "Nothing was simulated: that takes a file that says how good links are, by SNR, RSSI or loss.";
}
