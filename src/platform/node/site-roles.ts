/** Takes the gateways and the mains-powered nodes from a site's files, where the scenario does not state them. */

import { SettingError } from "../../../models/base/setting-error.ts";
import { readPlacedNodeNames } from "../../../models/placement/file-placement.ts";
import { readTopologyNodeNames } from "../../../models/topology/file-topology.ts";
import { SetupError } from "../../run/setup/setup-error.ts";
import { poweredByFiles, readSiteHeaders } from "../../run/setup/site-names.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { Scenario } from "../../scenario/resolved.ts";

/** Returns the settings under `nodes` that the files supply; `undefined` if they change nothing, or are invalid, which set-up reports. */
export function rolesFromFiles(
  { settings, written }: Scenario,
  text: (path: string) => string,
): FreeSettings | undefined {
  const { topology, nodes } = settings;
  const files = [topology, nodes.placement].flatMap((one) => (one?.kind === "file" ? one : []));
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
    const powered = poweredByFiles(headers, settings);
    const mains = statesRoles ? [] : powered.mains.filter((name) => names.has(name));
    const supplied = {
      ...(!statesGateways && gateways > nodes.gateways && { gateways }),
      ...(mains.length > 0 && { mains, ...(powered.othersRelay && { relays: "all" }) }),
    };
    return Object.keys(supplied).length > 0 ? supplied : undefined;
  } catch (error) {
    if (error instanceof SettingError || error instanceof SetupError) return undefined;
    throw error;
  }
}
