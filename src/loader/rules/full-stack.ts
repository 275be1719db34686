/** Derives the parts of a row that stands for Resonance with all that its site can use. docs/resonance.md has the reasons. */

import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { kindOf } from "../../scenario/short-forms.ts";
import { encodesLevels } from "../deadband-threshold.ts";
import type { Row } from "../row.ts";
import type { Site } from "../site.ts";
import { steerableRoles } from "./phase-lock.ts";

/** The filter, gossip, V-Frames, alignment and phase locking. */
const PARTS = 5;
/** Our choice: a site has a few makes of device. */
const ENCODERS = 3;

export function deriveFullStacks(site: Site): void {
  for (const row of site.rows.filter(({ profile }) => profile.takesAllParts)) {
    deriveFlood(site, row);
    if (row.has("alignment")) deriveAlignment(site, row);
    // A phase lock pays only if it can steer the channel checks of low-power listening.
    if (site.isOpen(row.path("phase")) && steerableRoles(row).length > 0) site.set(row.path("phase"), {});
    deriveTitle(site, row);
  }
}

/** Whether nodes hear their neighbours. Wi-Fi stations and LoRaWAN devices do not. */
function isMesh({ settings: { radio } }: Site): boolean {
  const { comparison } = findRadio(radio.kind)?.advice ?? {};
  return comparison === undefined || comparison.isMesh === true;
}

function deriveFlood(site: Site, row: Row): void {
  if (isMesh(site)) site.derive(row.path("route"), "flood", "gossip is one of the five parts");
  if (!row.floods || kindOf("counter", row.entry.forward) !== "counter") return;
  if (typeof row.entry.forward !== "string")
    site.derive(row.path("forward", "kind"), "counter", "a node that has heard enough copies withholds its own");
  const { nodes, audience } = site.settings;
  if (audience.who === "sink" && nodes.gateways !== 0)
    site.derive(row.path("forward", "gatewayEcho"), true, "only gateways subscribe, so their echo can end the flood");
}

function deriveAlignment(site: Site, row: Row): void {
  // Only encoders of levels are known here to be rotated copies. Trained ones differ by themselves.
  if (row.encoder === undefined || encodesLevels(row.encoder))
    site.derive(row.path("alignment", "encoders"), ENCODERS, "different encoders are what alignment is for");
  if (!isMesh(site))
    site.derive(row.path("alignment", "preloaded"), true, "nodes would sleep through a neighbour's anchors");
}

/** A row that has no name of its own says how many of the parts it has. */
function deriveTitle(site: Site, row: Row): void {
  if (row.name !== row.kind || !site.isOpen(row.path("title"))) return;
  const further = [row.floods, row.settings.framing === "v-frame", row.has("alignment"), row.has("phase")];
  const parts = 1 + further.filter(Boolean).length;
  site.set(row.path("title"), `Resonance (${parts === PARTS ? "full" : `${parts} ${parts === 1 ? "part" : "parts"}`})`);
}
