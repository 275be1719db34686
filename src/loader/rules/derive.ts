/** Derives the left-out settings that follow from the rest of the file. Those of Resonance's vectors are in `vectors.ts`. */

import { US_PER_S } from "../../../models/base/units.ts";
import { hysteresisFor } from "../../../models/sensor/reading-summary.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { FreeSettings, MutableSettings } from "../../scenario/description.ts";
import { usesBroker } from "../../scenario/protocol-profile.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { AudienceSettings, DerivedSetting } from "../../scenario/resolved.ts";
import { isSettings, sectionOf, valueAt, withValue } from "../../scenario/shape.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import { cutsOffSpareGateway } from "./faults.ts";
import { hasPart, levelLimitsOf, type Row, rowsOf, type Site } from "./site.ts";

/** Until a heartbeat has replaced the first readings, which the full stack loses while it starts. */
const WARMUP_US = 70 * 60 * US_PER_S;
/** LoRaWAN's data rates settle within 20 uplinks, and a node with a filter may send only its hourly heartbeat. */
const ADAPTIVE_WARMUP_US = 24 * 60 * 60 * US_PER_S;
/** Logged messages come in bursts, so the gaps between them are no deadline. Our choice. */
export const MESSAGE_GRACE_US = 60 * US_PER_S;

/** A broker or server needs a gateway, even if only other nodes subscribe. It runs before the site is decoded. */
export function deriveGateways(root: MutableSettings, derived: DerivedSetting[]): void {
  const nodes = root.nodes ?? {};
  if (!isSettings(nodes) || (nodes.gateways ?? undefined) !== undefined) return;
  const named = [root.topology, nodes.placement].map((source) => sectionOf(source).gatewayNodes).find(Array.isArray);
  if (named !== undefined) {
    root.nodes = { ...nodes, gateways: named.length };
    return;
  }
  const who = isSettings(root.audience) ? root.audience.who : root.audience;
  const isServed = root.compare !== undefined || rowsOf(root).some(({ kind }) => usesBroker(kind));
  if (!isServed || (who ?? "sink") === "sink") return;
  root.nodes = { ...nodes, gateways: 1 };
  derived.push({ path: "nodes.gateways", value: 1, reason: "a broker or server needs a gateway" });
}

export function deriveSettings(site: Site): void {
  deriveGrace(site);
  deriveHystereses(site);
  deriveLink(site);
  for (const row of site.rows) {
    deriveSteering(site, row);
    deriveHopLimit(site, row);
  }
}

/** A warm-up would hide the start of a recording, so a recording gets one only for a stack that loses readings while it starts. */
export function deriveWarmup(site: Site): void {
  const { duration, faults = [], traffic, nodes } = site.settings;
  const hasTraffic = [{ traffic }, ...(nodes.groups ?? [])].some((source) => source.traffic !== undefined);
  // Without messages, the start-up is what a run is about.
  if (site.sensors.length === 0 && !hasTraffic) return;
  const recordedUs = site.facts?.flatMap(({ durationUs }) => durationUs ?? []) ?? [];
  const isRecorded = recordedUs.length > 0 || site.sensors.some(({ sensor }) => sensor.file ?? sensor.questions);
  if (isRecorded && !site.rows.some((row) => hasPart(row, "alignment") || hasPart(row, "phase"))) return;
  const runUs = duration ?? Math.max(0, ...recordedUs);
  if (runUs === 0) return;
  const firstFaultUs = faults.reduce((us, { at }) => (typeof at === "number" && at > 0 ? Math.min(us, at) : us), runUs);
  const [warmupUs, reason] = (
    [
      [valueAt(site.root, ["radio", "adaptive"]) ? ADAPTIVE_WARMUP_US : WARMUP_US, "the start-up is not measured"],
      [Math.floor(runUs / 2), "the start-up is not measured, but half of the run is"],
      [firstFaultUs, "the start-up is not measured, but the first fault is"],
    ] as const
  ).reduce((shortest, other) => (other[0] < shortest[0] ? other : shortest));
  site.fill(["warmup"], printQuantity("time", warmupUs), reason);
}

function deriveGrace(site: Site): void {
  const path = ["audience", "grace"];
  const periodsUs = [
    ...(site.facts ?? []).map(({ periodUs }) => periodUs),
    ...site.sensors.map(({ sensor }) => sensor.every ?? valueAt(sensor, ["machine", "every"])),
  ].filter((periodUs) => typeof periodUs === "number");
  if (periodsUs.length > 0)
    site.fill(path, printQuantity("time", Math.max(...periodsUs)), "a sample holds until the next one");
  else if (site.sensors.some(({ sensor }) => sensor.kind === "text" && sensor.file !== undefined))
    site.fill(path, printQuantity("time", MESSAGE_GRACE_US), "a log's messages come in bursts");
}

function deriveHystereses(site: Site): void {
  const { alarm, perNode = [] } = site.audience;
  const derive = (rule: AudienceSettings["alarm"], path: SettingPath, node?: string): void => {
    const summaries = site.facts?.flatMap((facts) => facts.summarise?.(node) ?? []) ?? [];
    const limits = levelLimitsOf(rule);
    if (limits === undefined || summaries.length === 0) return;
    const hysteresis = Math.min(...summaries.map((summary) => hysteresisFor(summary, limits)));
    if (hysteresis > 0)
      site.fill([...path, "hysteresis"], site.reading(hysteresis), "noise at the limit must not split an alarm");
  };
  derive(alarm, ["audience", "alarm"]);
  for (const [i, own] of perNode.entries()) derive(own.alarm, ["audience", "perNode", i, "alarm"], own.node);
}

/**
 * Each episode counts as an alarm, so one that moved away from a single limit would be missed by every protocol.
 * @returns whether it derived a direction
 */
export function deriveDirection(site: Site): boolean {
  const { alarm, perNode = [] } = site.audience;
  const direction = alarm?.above !== undefined ? "up" : alarm?.below !== undefined ? "down" : undefined;
  if (direction === undefined || perNode.some((own) => own.alarm !== undefined)) return false;
  const before = site.derived.length;
  for (const { path, sensor } of site.sensors)
    if (sensor.kind === "episodes")
      site.fill([...path, "episode", "direction"], direction, "episodes move towards the alarm's only limit");
  return site.derived.length > before;
}

/**
 * On Wi-Fi, messages along a tree would otherwise use another link than IP packets, such as MQTT's. A module that turns out to stay on
 * that other link then gets a warning.
 */
function deriveLink(site: Site): void {
  const shared = findRadio(site.settings.radio.kind)?.advice.comparison?.settings ?? {};
  const routes = site.rows.map((row) => site.routeOf(row));
  if (routes.includes("ip") && (routes.includes("tree") || routes.includes("undeclared")))
    for (const [key, value] of Object.entries(shared)) site.fill(["radio", key], value, "all rows share one link");
}

/** The roles whose channel checks a row's phase lock can steer. Steered leaves must check when their relays do. */
export function steerableRoles(site: Site, row: Pick<Row, "entry">): readonly ("listening" | "leaves")[] {
  const modes = { listening: site.modeOf(row, "listening"), leaves: site.modeOf(row, "leaves") };
  const { listening, leaves } = modes;
  const roles = (["listening", "leaves"] as const).filter((role) => modes[role].kind === "lpl");
  const isSteerable = (mode: FreeSettings): boolean => (mode.phase ?? "steered") === "steered";
  const hasOtherInterval = leaves.kind === "lpl" && (leaves.interval ?? listening.interval) !== listening.interval;
  return listening.kind === "lpl" && !hasOtherInterval && roles.every((role) => isSteerable(modes[role])) ? roles : [];
}

/** A phase lock shortens strobes only if the radio checks the channel at the locked phase. */
function deriveSteering(site: Site, row: Row): void {
  if (!hasPart(row, "phase")) return;
  for (const role of steerableRoles(site, row)) {
    if (site.modeOf(row, role).phase !== undefined) continue;
    const path = ["protocols", row.name, "radio", role];
    Object.assign(site.root, withValue(site.root, [...path, "kind"], "lpl"));
    site.fill([...path, "phase"], "steered", "the channel checks follow the phase lock");
  }
}

/** The hops themselves depend on each seed's links, so the set-up counts them. */
function deriveHopLimit(site: Site, row: Row): void {
  if (!site.floods(row)) return;
  const path = ["protocols", row.name, "ttl"];
  if (site.audience.who === "sink" && cutsOffSpareGateway(site))
    site.fill(path, "failover", "the hops to the second-nearest gateway plus one, since a fault cuts off a gateway");
  else site.fill(path, "auto", "the most hops to a subscriber, plus one");
}
