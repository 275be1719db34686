/** Takes the gateways, mains-powered nodes and relays from a site's files, where the scenario does not state them. */

import { SettingError } from "../../../models/base/setting-error.ts";
import { readPlacedNodeNames } from "../../../models/placement/file-placement.ts";
import { readTopologyNodeNames } from "../../../models/topology/file-topology.ts";
import { SetupError } from "../../run/base/setup-error.ts";
import type { FileTexts } from "../../run/site/file-texts.ts";
import { buildNodeSources } from "../../run/site/node-sources.ts";
import { readSiteHeaders } from "../../run/site/site-names.ts";
import { type StatedRoles, statedRoles } from "../../run/site/stated-roles.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { Scenario } from "../../scenario/resolved.ts";

/**
 * Returns the settings under `nodes` that the files supply; `undefined` if they change nothing, or are invalid, which set-up reports.
 * @param withLogFormat returns the scenario in a form whose log can be read
 */
export function rolesFromFiles(
  { settings, written }: Scenario,
  text: FileTexts,
  withLogFormat: () => Scenario,
): FreeSettings | undefined {
  const { topology, nodes } = settings;
  const files = [topology, nodes.placement].flatMap((source) => (source?.kind === "file" ? source : []));
  const own = (written.nodes ?? {}) as FreeSettings;
  const statesGateways =
    own.gateways !== undefined ||
    files.some(({ gatewayNodes }) => gatewayNodes !== undefined) ||
    (topology?.kind === "file" && topology.gateway === "first");
  const statesRoles = (own.mains ?? own.relays ?? own.count) !== undefined;
  if (files.length === 0 || (statesGateways && statesRoles)) return undefined;
  try {
    const headers = readSiteHeaders(settings, text);
    const { path } = files[0];
    const names = new Set((topology?.kind === "file" ? readTopologyNodeNames : readPlacedNodeNames)(text(path), path));
    const gateways = headers.gateways.filter((name) => names.has(name)).length;
    const stated = statedRoles([headers.links, headers.positions], settings);
    const hasRoles = !statesRoles && stated.mains.length + stated.leaves.length > 0;
    // A log that names its nodes may use only some of the positions.
    const logged = hasRoles && !topology ? buildNodeSources(withLogFormat().settings, text).main.nodeNames : undefined;
    const others = [...(logged ?? names)].filter((name) => !headers.gateways.includes(name));
    const supplied = {
      ...(!statesGateways && gateways > nodes.gateways && { gateways }),
      ...(hasRoles && roleSettings(stated, others)),
    };
    return Object.keys(supplied).length > 0 ? supplied : undefined;
  } catch (error) {
    if (error instanceof SettingError || error instanceof SetupError) return undefined;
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
