/** The hop limit of each flood: derived where the site shows it, and asked for where the nodes move. */

import { EXAMPLE } from "../../scenario/value-error.ts";
import { answer, type Site } from "../site.ts";
import { cutsOffSpareGateway } from "./faults.ts";

export function settleHopLimits(site: Site): void {
  const { nodes, audience } = site.settings;
  const moves = [nodes, ...(nodes.groups ?? [])].some(({ mobility }) => mobility !== undefined);
  for (const row of site.rows.filter(({ floods }) => floods)) {
    const path = row.path("ttl");
    if (moves && site.isOpen(path)) {
      const text =
        "Over how many hops is a message flooded? The nodes move, so the site does not tell. More hops reach further, and cost more.";
      site.ask({ path, text, answers: [answer(path, 4, EXAMPLE)], untuned: "auto" });
    }
    // The hops themselves depend on each seed's links, so the set-up counts them.
    if (audience.who === "sink" && cutsOffSpareGateway(site))
      site.derive(
        path,
        "failover",
        "the hops to the second-nearest gateway plus one, since a fault cuts off a gateway",
      );
    else site.derive(path, "auto", "the most hops to a subscriber, plus one");
  }
}
