/** Warnings about one protocol, found during its run. */

import { type Diagnostic, type DiagnosticCode, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatRoundedDuration, formatWholeDuration } from "../../../models/base/durations.ts";
import { formatCountOf, formatShare } from "../../../models/base/number-format.ts";
import { meanOf, sumOf } from "../../../models/base/sums.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import { LINK_SECURITY_BYTES } from "../../../models/security/security-overhead.ts";
import { onlyDuplicatesFrames } from "../../../sim/faults/duplicate-monitor.ts";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import { MTU_BYTES } from "../../../sim/net/sixlowpan/fragmentation.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { nodeLifetimeDays, nodeSolarShortfall } from "../energy/battery-lifetime.ts";
import {
  type LifetimeBasis,
  lifetimeInput,
  MIN_UPTIME_SHARE,
  measuredUptimeUs,
  nodeEnergyByState,
  uptimeShareUnderFaults,
  type WarmupTotals,
} from "../energy/node-energy.ts";
import { samplesTaken } from "../metrics/missed-anomalies.ts";
import type { RunTotals } from "../metrics/run-totals.ts";
import { computeChannelLoad, loadWarnings } from "../recorders/channel-load.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { DIS_STORM, hasDisStorm } from "./dis-storm.ts";

/**
 * Returns the warnings for a finished run.
 * @param isProjected false if the life is followed, which needs no doubts about the projection
 * @param hasSensors false if every sensor is `none`
 */
export function collectRunWarnings(
  { world, record, steady }: Pick<RunTotals, "world" | "record" | "steady">,
  isProjected: boolean,
  hasSensors: boolean,
): Diagnostic[] {
  const loadCause = hasDisStorm(world, record.traffic) ? DIS_STORM : undefined;
  return [
    ...loadWarnings(world.spec, computeChannelLoad(world.spec, record.traffic), loadCause),
    ...unmeasuredWarning(world, record, hasSensors),
    ...ambiguityWarning(world),
    ...dutyCycleWarning(record),
    ...(isProjected ? randomCountWarning(steady.world, steady.record.baseline) : []),
    ...regionWarnings(world),
    ...refusalWarning(world),
    ...outageWarning(world),
    ...ineffectiveFaultsWarning(world),
    ...unnoticedFaultsWarning(world),
    ...(isProjected
      ? [...noLifetimeNote(steady.world, steady.record), ...briefUptimeWarning(steady.world, steady.record)]
      : []),
    ...shortfallWarning(steady.world, steady.record),
    ...tooLongWarning(world, record),
  ];
}

function tooLongWarning({ linkLayer, medium, spec }: World, record: RunRecord): Diagnostic[] {
  const count = record.counters.get("too-long") ?? 0;
  if (count === 0) return [];
  const frameBytes = linkLayer.mtuBytes - (spec.security === "link" ? LINK_SECURITY_BYTES : 0);
  const mtuBytes = Math.max(medium.ipMtuBytes ?? MTU_BYTES, medium.payloadBytes);
  const limit = linkLayer.isDriven ? `one frame of this radio (${frameBytes} B)` : `an IPv6 packet (${mtuBytes} B)`;
  const text = `${count} messages did not fit into ${limit} and were dropped.`;
  return [diagnose("too-long", text, { values: { count, limitBytes: linkLayer.isDriven ? frameBytes : mtuBytes } })];
}

/** From this share of the expected deliveries on, those still outstanding visibly lower the PDR. Our choice. */
const OUTSTANDING_SHARE = 0.01;

/** Warns if the raw PDR counts many messages as lost that may still be under way. */
export function inFlightWarnings({ inFlight, expectedDeliveries }: RunTotals): Diagnostic[] {
  const outstanding = inFlight.expected - inFlight.delivered;
  if (outstanding <= OUTSTANDING_SHARE * expectedDeliveries) return [];
  const text = `${outstanding} of ${expectedDeliveries} deliveries may still be under way when the run ends. The PDR leaves out the messages of the last ${formatRoundedDuration(inFlight.settlingUs)}, while the raw PDR counts them as lost. Lengthen duration.`;
  return [
    diagnose("in-flight", text, {
      path: "duration",
      values: { outstanding, expectedDeliveries, settlingUs: inFlight.settlingUs },
    }),
  ];
}

/** From this excess of the busiest node's sample count over the mean on, it visibly shortens a projected lifetime. Our choice. */
const RANDOM_COUNT_EXCESS = 0.2;

/** The lifetime is projected from each node's mean current, which a short run with random gaps estimates poorly. */
function randomCountWarning(world: World, baseline: WarmupTotals): Diagnostic[] {
  const random = world.spec.nodes.flatMap(({ sensor, battery }, node) =>
    sensor?.hasRandomGaps && sensor.log === undefined && battery ? node : [],
  );
  const excessOf = (values: readonly number[]) => values.reduce((a, b) => Math.max(a, b), 0) / meanOf(values) - 1;
  const excess = excessOf(random.map((node) => samplesTaken(world, node)));
  const energiesJ = random.map((node) => sumOf(Object.values(nodeEnergyByState(world, node, baseline))));
  // Where idle listening dominates, the count does not matter.
  if (!(Math.min(excess, excessOf(energiesJ)) > RANDOM_COUNT_EXCESS)) return [];
  const text = `with random arrivals, the busiest node had ${formatShare(excess)} more messages than the mean. If all have the same rate, the projected lifetime is too short: lengthen duration.`;
  return [diagnose("uneven-arrivals", text, { path: "duration", values: { excessShare: excess } })];
}

function ambiguityWarning({ observers }: World): Diagnostic[] {
  const text =
    "equal values without a timestamp could not be told apart, so latency is not known, and ages and the times of single messages can be too long. Send a timestamp.";
  return observers.publishedValues.isAmbiguous ? [diagnose("latency-not-known", text)] : [];
}

/** Warns if the sources were up in the measured time, but had nothing to send. A longer run helps neither a dead link nor a dead node. */
function unmeasuredWarning(world: World, record: RunRecord, hasSensors: boolean): Diagnostic[] {
  const { warmupMessages, transmissions, droppedAtSource, baseline, origin } = record;
  if (transmissions > 0 || droppedAtSource.some((count) => count > 0)) return [];
  const origins = new Set(origin.values());
  const living = world.spec.nodes.flatMap(({ sensor }, node) =>
    ((hasSensors && sensor !== undefined) || origins.has(node)) && measuredUptimeUs(world, node, baseline) > 0
      ? node
      : [],
  );
  if (living.length === 0 || (warmupMessages === 0 && living.some((node) => samplesTaken(world, node) > 0))) return [];
  const text =
    "no node had anything to send in the measured time, so delivery ratio and latency are not known. Lengthen duration.";
  return [diagnose("nothing-measured", text, { path: "duration", values: { warmupMessages } })];
}

/** Warns of faults without effect: the node was already down, or the link carried no frame. */
function ineffectiveFaultsWarning({ spec, effectiveFaults }: World): Diagnostic[] {
  const ineffective = (spec.faults ?? []).filter((fault) => fault.kind !== "up" && !effectiveFaults.has(fault));
  const reason = ineffective[0]?.kind === "down" ? ", when it was down already or had not booted yet" : "";
  return diagnoseFaults("ineffective-faults", spec, ineffective, "changed nothing", reason);
}

/** Warns of duplication faults whose frames the protocol all discarded as duplicates. */
function unnoticedFaultsWarning({ spec, effectiveFaults, duplicateFaults }: World): Diagnostic[] {
  if (duplicateFaults === undefined) return [];
  const isUnnoticed = (fault: WorldFault) => effectiveFaults.has(fault) && !duplicateFaults.effectiveFaults.has(fault);
  const unnoticed = (spec.faults ?? []).filter((fault) => onlyDuplicatesFrames(fault) && isUnnoticed(fault));
  return diagnoseFaults(
    "unnoticed-faults",
    spec,
    unnoticed,
    "went unnoticed: the replayed frames were dropped as duplicates",
  );
}

function diagnoseFaults(
  code: DiagnosticCode,
  { nodes, faults = [] }: WorldSpec,
  selected: readonly WorldFault[],
  outcome: string,
  reason = "",
): Diagnostic[] {
  const [first] = selected;
  if (first === undefined) return [];
  const total = faults.filter(({ kind }) => kind !== "up").length;
  const targets = "nodes" in first ? first.nodes : [first.node];
  const subject = targets.length === 1 ? nodes[targets[0]].name : `${targets.length} nodes`;
  const count = `${selected.length} of ${formatCountOf(total, "fault")}`;
  const text = `${count} ${outcome}. The first affected ${subject} after ${formatWholeDuration(first.atUs)}${reason}.`;
  return [diagnose(code, text, { path: "faults", values: { count: selected.length, total, firstAtUs: first.atUs } })];
}

/** Names the nodes that the lifetimes leave out. */
function noLifetimeNote(world: World, basis: LifetimeBasis): Diagnostic[] {
  const nodes = world.spec.nodes.flatMap(({ name, battery }, node) =>
    battery && !lifetimeInput(world, node, true, basis) ? name : [],
  );
  if (nodes.length === 0) return [];
  const text = `the lifetimes leave out ${shortList(nodes, 5)}, which faults destroyed, or kept down for over ${formatShare(1 - MIN_UPTIME_SHARE)} of the measured time.`;
  return [diagnose("lifetime-not-known", text, { path: "faults", values: { nodes } })];
}

/** Below this share of the measured time, a node's start-up weighs noticeably more than in a run without faults. Our choice. */
const BRIEF_UPTIME_SHARE = 0.75;

/** Warns if the network lifetime is that of a node which faults kept down for much of the measured time. */
function briefUptimeWarning(world: World, basis: LifetimeBasis): Diagnostic[] {
  const shares = world.spec.nodes.map((_, node) => uptimeShareUnderFaults(world, node, basis.baseline));
  if (shares.every((share) => share >= BRIEF_UPTIME_SHARE)) return [];
  const days = shares.map((_, node) => {
    const source = lifetimeInput(world, node, true, basis);
    return source === undefined ? Number.POSITIVE_INFINITY : nodeLifetimeDays(source);
  });
  const shortest = days.reduce((least, nodeDays) => Math.min(least, nodeDays));
  const setters = [...days.keys()].filter((node) => days[node] === shortest);
  if (!Number.isFinite(shortest) || setters.some((node) => shares[node] >= BRIEF_UPTIME_SHARE)) return [];
  const { name } = world.spec.nodes[setters[0]];
  const share = shares[setters[0]];
  const text = `${name} sets the network lifetime, but faults left it up for only ${formatShare(share)} of the measured time, so any start-up in that time is projected as if it recurred. Lengthen duration, or set lifetime: followed.`;
  return [diagnose("brief-uptime", text, { path: "faults", values: { node: name, share } })];
}

/** Warns if the batteries of solar nodes ran empty. */
function outageWarning({ spec, power }: World): Diagnostic[] {
  const solarNodes = spec.nodes.flatMap(({ panel }, node) => (panel === undefined ? [] : [node]));
  const down = solarNodes.filter((node) => power.firstEmptyUs(node) < Infinity);
  if (down.length === 0) return [];
  const { durationUs, warmupUs = 0 } = spec;
  const emptyUs = (node: number) =>
    power.downtimeUs(node, durationUs, "empty") - power.downtimeUs(node, warmupUs, "empty");
  const measuredUs = (node: number) => durationUs - Math.max(warmupUs, spec.nodes[node].bootUs);
  const downShare = sumOf(down.map(emptyUs)) / sumOf(down.map(measuredUs));
  const effect =
    downShare === 0
      ? "in the warm-up"
      : `and were down for ${formatShare(downShare)} of the time; the PDR leaves that time out, and any events in it count as missed`;
  const text = `${down.length} of ${solarNodes.length} nodes ran out of solar energy ${effect}.`;
  return [
    diagnose("solar-outage", text, {
      path: "battery.solar",
      values: { count: down.length, downShare },
    }),
  ];
}

/** Warns if nodes draw more than they harvest; reports the one that empties first. */
function shortfallWarning(world: World, basis: LifetimeBasis): Diagnostic[] {
  const shortfalls = world.spec.nodes.flatMap(({ board }, node) => {
    const source = lifetimeInput(world, node, true, basis);
    const shortfall = source && nodeSolarShortfall(source);
    return shortfall === undefined ? [] : [{ ...shortfall, supplyV: board.supplyV }];
  });
  if (shortfalls.length === 0) return [];
  const { days, loadC, harvestC, lastsS, supplyV } = shortfalls.reduce((a, b) => (b.lastsS < a.lastsS ? b : a));
  const kJ = (chargeC: number) => `${Number(((chargeC * supplyV) / 1000).toPrecision(3))} kJ`;
  const lastsDays = Number((lastsS / 86_400).toPrecision(2));
  const text = `solar panels supply less than ${shortfalls.length === 1 ? "a node consumes" : `${shortfalls.length} nodes consume`}: in ${days} days a panel can supply ${kJ(harvestC)}, and its node consumes ${kJ(loadC)}.`;
  return [
    diagnose("solar-shortfall", text, {
      path: "battery.solar",
      values: { count: shortfalls.length, harvestC, loadC, lastsDays },
    }),
  ];
}

/** From this share of blocked frames on, the duty-cycle limit dominates the result. Our choice. */
const DUTY_CYCLE_DROP_SHARE = 0.01;

/** Warns if the regional duty-cycle limit blocked many frames. */
function dutyCycleWarning({ traffic }: RunRecord): Diagnostic[] {
  const dropped = traffic.losses.get("duty-cycle") ?? 0;
  if (dropped < DUTY_CYCLE_DROP_SHARE * traffic.frames || dropped === 0) return [];
  const text = `${dropped} frames were not sent (${traffic.frames} were) because of the duty-cycle limit (radio.region).`;
  return [diagnose("duty-cycle-drops", text, { path: "radio.region", values: { dropped, sent: traffic.frames } })];
}

const BREACHES = {
  "duty-cycle": ["exceeded the hourly duty-cycle limit of their sub-band", "Send fewer or shorter frames"],
  power: ["exceeded the power limit of their sub-band", "Lower their power"],
  band: ["did not fit into any sub-band", "Change their frequency or bandwidth"],
} as const;

/** Warns of the regional limits that a protocol's own MAC broke. */
function regionWarnings({ spec, linkLayer }: World): Diagnostic[] {
  return [...(linkLayer.breaches ?? [])].map(([limit, { frames, node, atUs }]) => {
    const [breach, remedy] = BREACHES[limit];
    return diagnose(
      "region-breach",
      `frames ${breach} (${frames} in all, first from ${spec.nodes[node].name} after ${formatWholeDuration(atUs)}), and were sent all the same. ${remedy}, or set radio.region: none.`,
      { path: "radio.region", values: { limit, frames, node: spec.nodes[node].name, atUs } },
    );
  });
}

/** Warns of the calls that the transceiver refused to a protocol's own MAC. */
function refusalWarning({ spec, linkLayer }: World): Diagnostic[] {
  const refusals = (linkLayer.refusals ?? []).filter(({ remedy }) => remedy !== undefined);
  const sentences = refusals.map(({ call, reason, remedy, count, node, atUs }) => {
    const first = `first at ${spec.nodes[node].name} after ${formatWholeDuration(atUs)}`;
    return `It refused ${call} because of the ${reason} (${count} in all, ${first}). ${remedy}.`;
  });
  return sentences.length === 0
    ? []
    : [
        diagnose("radio-refusals", `calls of the radio had no effect. ${sentences.join(" ")}`, {
          values: { calls: refusals.map(({ call }) => call) },
        }),
      ];
}
