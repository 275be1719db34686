/** Derives the settings of the radio that all rows must share. */

import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { sectionOf, withValue } from "../../scenario/shape.ts";
import { expandProtocols } from "../../scenario/short-forms.ts";
import type { Site } from "../site.ts";

/**
 * On Wi-Fi, messages along a tree would otherwise use another link than IP packets, such as MQTT's. A module that turns out to stay on
 * that other link then gets a warning.
 */
export function deriveLink(site: Site): void {
  const shared = findRadio(site.settings.radio.kind)?.advice.comparison?.settings ?? {};
  const routes = site.rows.map(({ route }) => route);
  if (!routes.includes("ip") || !(routes.includes("tree") || routes.includes("undeclared"))) return;
  for (const [key, value] of Object.entries(shared).filter(([key]) => site.isOpen(["radio", key]))) {
    site.derive(["radio", key], value, "all rows share one link");
    // Like a written one, it must reach the rows that have a radio of their own.
    site.draft.written = withValue(site.draft.written, ["radio", key], value);
  }
}

/** A radio that serves both meshes and network servers takes the mode that its rows need. This also expands the rows' short forms. */
export function deriveNetworkMode(site: Site): void {
  const { root, derived } = site.draft;
  const before = sectionOf(root.radio);
  site.rewrite(expandProtocols);
  for (const [key, value] of Object.entries(sectionOf(root.radio)))
    if (before[key] === undefined && value !== undefined)
      derived.push({ path: `radio.${key}`, value, reason: "all rows share one kind of network" });
}
