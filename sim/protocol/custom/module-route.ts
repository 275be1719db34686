/** The route of a user's protocol, which follows from its `needs`. */

import type { Protocol } from "../../host.ts";
import type { ProtocolContext } from "../framework/protocol-model.ts";
import type { MessageRoute, RouteSite } from "../framework/protocol-profile.ts";

type Traits = Partial<Pick<Protocol, "needs" | "usesDatagrams" | "streamPort" | "usesPhy" | "drivesRadio">>;

/**
 * @param declared the `needs` of its definition
 * @param traitsIn calls its `traits`, which may replace them
 */
export function moduleRoute(
  declared: Protocol["needs"],
  traitsIn: (context: ProtocolContext) => Traits | undefined,
  site: RouteSite,
): MessageRoute | undefined {
  const { needs = declared, usesDatagrams, streamPort, usesPhy, drivesRadio } = earlyTraits(traitsIn, site);
  if (usesPhy || (drivesRadio && site.isRadioDrivable)) return undefined;
  if (usesDatagrams || streamPort !== undefined || needs?.streams) return "ip";
  if (!needs) return "undeclared";
  if (needs.routes) return "tree";
  return needs.broadcast ? "flood" : undefined;
}

/** The traits before the network is built; none if they depend on it. The build reports any error of the module's own. */
function earlyTraits(traitsIn: (context: ProtocolContext) => Traits | undefined, site: RouteSite): Traits {
  const known = { gateways: site.gateways, ...(site.audience !== "some" && { audience: site.audience }) };
  const context = new Proxy(known, {
    get(_, name) {
      if (name in known) return known[name as keyof typeof known];
      throw new RangeError(`${String(name)} is not known yet`);
    },
  });
  try {
    return traitsIn(context as ProtocolContext) ?? {};
  } catch {
    return {};
  }
}
