/** Derives the parts of a row that stands for Resonance with all that its site can use. docs/resonance.md has the reasons. */

import { US_PER_S } from "../../../models/base/units.ts";
import { ROUND_INTERVALS } from "../../../sim/protocol/resonance/phase-locking/settings.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { surveySources } from "../../scenario/describe-traffic.ts";
import { profileOf } from "../../scenario/protocol-profile.ts";
import { parseQuantity, printQuantity } from "../../scenario/quantity.ts";
import { isSettings, sectionOf, valueAt, withValue } from "../../scenario/shape.ts";
import { kindOf } from "../../scenario/short-forms.ts";
import { encoderOf } from "./deadband-threshold.ts";
import { steerableRoles } from "./derive.ts";
import { encodesLevels, hasPart, type Row, type Site } from "./site.ts";

/** Our choices: quick searches would crowd out the anchors, and clocks of ±20 ppm with a learnt rate hold the lock for this long. */
const PHASE_ROUNDS_US = { search: 30 * US_PER_S, beacon: 300 * US_PER_S };
/** The filter, gossip, V-Frames, alignment and phase locking. */
const PARTS = 5;
/** Our choice: a site has a few makes of device. */
const ENCODERS = 3;

export function deriveFullStacks(site: Site): void {
  const current = ({ name }: Row): Row => site.rows.find((row) => row.name === name)!;
  for (const row of site.rows.filter(({ kind }) => profileOf(kind).takesAllParts)) {
    // A row that is only its kind's name gets a mapping.
    if (row.entry.kind === undefined) setSilently(site, row, "kind", row.kind);
    for (const derive of [deriveFlood, deriveEncoders, deriveAnchors, deriveLock, deriveTitle])
      derive(site, current(row));
  }
}

function setSilently(site: Site, { name }: Row, key: string, value: unknown): void {
  Object.assign(site.root, withValue(site.root, ["protocols", name, key], value));
}

/** Whether nodes hear their neighbours. Wi-Fi stations and LoRaWAN devices do not. */
function isMesh({ settings: { radio } }: Site): boolean {
  const { comparison } = findRadio(radio.kind)?.advice ?? {};
  return comparison === undefined || comparison.isMesh === true;
}

function deriveFlood(site: Site, row: Row): void {
  const path = ["protocols", row.name];
  if (isMesh(site)) site.fill([...path, "route"], "flood", "gossip is one of the five parts");
  const entry = sectionOf(valueAt(site.root, path));
  if (!site.floods({ ...row, entry }) || kindOf("counter", entry.forward) !== "counter") return;
  if (typeof entry.forward === "string") setSilently(site, row, "forward", { kind: entry.forward });
  site.fill([...path, "forward", "kind"], "counter", "a node that has heard enough copies withholds its own");
  const { nodes } = site.settings;
  if (site.audience.who === "sink" && nodes.gateways !== 0 && !surveySources(site.settings).hasDestinations)
    site.fill([...path, "forward", "gatewayEcho"], true, "only gateways subscribe, so their echo can end the flood");
}

/** Only encoders of levels are known here to be rotated copies. Trained ones differ by themselves. */
function deriveEncoders(site: Site, { name, entry }: Row): void {
  const encoder = encoderOf(entry, site.root);
  if (isSettings(entry.alignment ?? {}) && (encoder === undefined || encodesLevels(sectionOf(encoder))))
    site.fill(["protocols", name, "alignment", "encoders"], ENCODERS, "different encoders are what alignment is for");
}

function deriveAnchors(site: Site, { name, entry }: Row): void {
  if (!isMesh(site) && isSettings(entry.alignment ?? {}))
    site.fill(["protocols", name, "alignment", "preloaded"], true, "nodes would sleep through a neighbour's anchors");
}

/** A phase lock pays only if it can steer the channel checks of low-power listening. */
function deriveLock(site: Site, row: Row): void {
  if (!isSettings(row.entry.phase ?? {}) || steerableRoles(site, row).length === 0) return;
  const interval = parseQuantity("time", String(site.modeOf(row, "listening").interval));
  for (const key of ["search", "beacon"] as const) {
    const leastUs = interval.ok ? Math.ceil(ROUND_INTERVALS[key].usual * interval.value) : 0;
    const round = printQuantity("time", Math.max(PHASE_ROUNDS_US[key], leastUs));
    site.fill(["protocols", row.name, "phase", key], round, "the phase lock leaves the channel to the anchors");
  }
}

/** A row that has no name of its own says how many of the parts it has. */
function deriveTitle(site: Site, row: Row): void {
  if (row.name !== row.kind || row.entry.title !== undefined) return;
  const hasFrames = (row.entry.framing ?? "v-frame") === "v-frame";
  const parts =
    1 + [site.floods(row), hasFrames, hasPart(row, "alignment"), hasPart(row, "phase")].filter(Boolean).length;
  setSilently(
    site,
    row,
    "title",
    `Resonance (${parts === PARTS ? "full" : `${parts} ${parts === 1 ? "part" : "parts"}`})`,
  );
}
