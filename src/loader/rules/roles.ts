/** Takes the gateways, mains-powered nodes and relays from a site's files, where the scenario does not state them. */

import { SettingError } from "../../../models/base/setting-error.ts";
import { readPlacedNodeNames } from "../../../models/placement/file-placement.ts";
import { readTopologyNodeNames } from "../../../models/topology/file-topology.ts";
import { readSiteHeaders } from "../../run/site/site-names.ts";
import { type StatedRoles, statedRoles } from "../../run/site/stated-roles.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { sectionOf } from "../../scenario/shape.ts";
import { expandSite } from "../../scenario/short-forms.ts";
import type { Site } from "../site.ts";

/** The roles count as written, and decide the listening modes. */
export function takeRoles(site: Site): void {
  const roles = readRoles(site);
  if (Object.keys(roles).length === 0) return;
  const { draft } = site;
  draft.written = { ...draft.written, nodes: { ...sectionOf(draft.written.nodes), ...roles } };
  if (roles.gateways !== undefined) draft.derived = draft.derived.filter(({ path }) => path !== "nodes.gateways");
  site.rewrite((root) => {
    root.nodes = { ...sectionOf(root.nodes), ...roles };
    expandSite(root);
  });
}

/** The settings under `nodes` that the files supply; none if they are invalid, which the set-up reports. */
function readRoles(site: Site): FreeSettings {
  const { settings } = site;
  const { text } = site.inputs;
  const { topology, nodes } = settings;
  const files = [topology, nodes.placement].flatMap((source) => (source?.kind === "file" ? source : []));
  const own = sectionOf(site.draft.written.nodes);
  const statesGateways =
    own.gateways !== undefined ||
    files.some(({ gatewayNodes }) => gatewayNodes !== undefined) ||
    (topology?.kind === "file" && topology.gateway === "first");
  const statesRoles = (own.mains ?? own.relays ?? own.count) !== undefined;
  if (files.length === 0 || site.inputs.errors.length > 0 || (statesGateways && statesRoles)) return {};
  try {
    const headers = readSiteHeaders(settings, text);
    const { path } = files[0];
    const names = new Set((topology?.kind === "file" ? readTopologyNodeNames : readPlacedNodeNames)(text(path), path));
    const gateways = headers.gateways.filter((name) => names.has(name)).length;
    const stated = statedRoles([headers.links, headers.positions], settings);
    const hasRoles = !statesRoles && stated.mains.length + stated.leaves.length > 0;
    // A log that names its nodes may use only some of the positions.
    const logged = hasRoles && !topology ? site.buildSensor(settings.sensor).nodeNames : undefined;
    const others = [...(logged ?? names)].filter((name) => !headers.gateways.includes(name));
    return {
      ...(!statesGateways && gateways > nodes.gateways && { gateways }),
      ...(hasRoles && roleSettings(stated, others)),
    };
  } catch (error) {
    if (error instanceof SettingError) return {};
    throw error;
  }
}

/** Beside routers, nodes without a role are end devices. Other radios leave forwarding to their protocols' settings. */
function roleSettings(stated: StatedRoles, names: readonly string[]): FreeSettings {
  const [known, onMains, leaves] = [names, stated.mains, stated.leaves].map((some) => new Set(some));
  const mains = stated.mains.filter((name) => known.has(name));
  if (!stated.hasChildren) return mains.length > 0 ? { mains, relays: "all" } : {};
  if (mains.length === 0)
    return names.some((name) => leaves.has(name)) ? { relays: names.filter((name) => !leaves.has(name)) } : {};
  const relays = stated.relays.filter((name) => known.has(name) && !onMains.has(name));
  return { mains, ...(relays.length > 0 && { relays }) };
}
