/** Asks whether routes are repaired, where something can break them. */

import { BATTERY_TIMERS } from "../../scenario/describe-rpl.ts";
import { sectionOf } from "../../scenario/shape.ts";
import { offersRpl } from "../../scenario/tune/tune-defaults.ts";
import type { Answer } from "../../scenario/value-error.ts";
import type { Row } from "../row.ts";
import { answer, type Site } from "../site.ts";
import { conditionFaults, stopsRelay, stopsSpareGateway } from "./faults.ts";

export function askRouting(site: Site): void {
  const { nodes } = site.settings;
  const needsRoutes = (row: Row): boolean => (row.route ?? "flood") !== "flood";
  const routed = site.rows.filter((row) => site.isOpen(row.path("routing")) && needsRoutes(row));
  // A row that needs no routes can still make the network a star, as `lorawan` does.
  const canRoute = [routed, site.rows].every((rows) =>
    offersRpl(
      site.draft.root,
      rows.map(({ kind }) => kind),
    ),
  );
  if (!site.isOpen(["routing"]) || routed.length === 0 || !canRoute) return;
  const hasRelays = routed.some((row) => row.radio.listening?.kind !== "sleepy-leaf");
  const stock = answer(
    ["routing"],
    "rpl",
    "nodes find other routes, with Contiki-NG's timers, whose messages can halve a lifetime",
  );
  // RPL is the only answer, so code that may use no routes gets a warning instead.
  const usesRoutes = routed.some((row) => row.route !== "undeclared");
  if (usesRoutes && hasRelays && nodes.mobility !== undefined && (nodes.mains ?? nodes.relays) === undefined) {
    site.ask({ path: ["routing"], text: "How do the moving relays find routes?", answers: [stock], untuned: "rpl" });
    return;
  }
  const causes = [
    ["A fault", site.settings.faults],
    ["A condition of verdict.also", conditionFaults(site)],
  ] as const;
  const cause = causes.find(([, faults]) => (hasRelays && stopsRelay(site, faults)) || stopsSpareGateway(site, faults));
  if (cause === undefined) return;
  const text = `${cause[0]} stops a relay or a gateway. Are the routes then repaired?`;
  const slow: Answer = {
    values: [...stock.values, [["rpl"], { ...BATTERY_TIMERS, ...sectionOf(site.draft.root.rpl) }]],
    comment: "nodes find other routes, with the next line's timers for batteries",
  };
  const kept = answer(["routing"], "known", "routes are free, but stay as they are");
  site.ask({ path: ["routing"], text, answers: [slow, stock, kept], untuned: "rpl" });
}
