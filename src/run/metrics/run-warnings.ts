/** Warnings about one protocol, found during its run. */

import { formatWholeDuration } from "../../../models/base/durations.ts";
import { LINK_SECURITY_BYTES } from "../../../models/security/security-overhead.ts";
import { DEFAULT_CLEARNESS_NOTE } from "../../../models/solar/panel.ts";
import { onlyDuplicatesFrames } from "../../../sim/faults/duplicate-monitor.ts";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import { MTU_BYTES } from "../../../sim/net/sixlowpan/fragmentation.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { meanOf, sumOf } from "../statistics/averages.ts";
import { nodeSolarShortfall } from "./battery-lifetime.ts";
import { computeChannelLoad, loadWarning } from "./channel-load.ts";
import { samplesTaken } from "./missed-anomalies.ts";
import { lifetimeInput, nodeEnergyByState, type WarmupTotals } from "./node-energy.ts";
import type { RunRecord } from "./run-record.ts";
import type { RunTotals } from "./run-totals.ts";

/** Returns the warnings for a finished run; each names the protocol. */
export function collectRunWarnings(protocol: string, world: World, record: RunRecord): string[] {
  const congestion = loadWarning(protocol, world.spec, computeChannelLoad(world.spec, record.traffic));
  return [
    ...(congestion === undefined ? [] : [congestion]),
    ...unmeasuredWarning(protocol, record),
    ...dutyCycleWarning(protocol, record),
    ...randomCountWarning(protocol, world, record.baseline),
    ...regionWarnings(protocol, world),
    ...refusalWarning(protocol, world),
    ...outageWarning(protocol, world),
    ...ineffectiveFaultsWarning(protocol, world),
    ...unnoticedFaultsWarning(protocol, world),
    ...shortfallWarning(protocol, world, record.baseline),
    ...tooLongWarning(protocol, world, record),
  ];
}

function tooLongWarning(protocol: string, { linkLayer, spec }: World, record: RunRecord): string[] {
  const count = record.counters.get("too-long") ?? 0;
  if (count === 0) return [];
  const frameBytes = linkLayer.mtuBytes - (spec.security === "link" ? LINK_SECURITY_BYTES : 0);
  const limit = linkLayer.isDriven ? `one frame of this radio (${frameBytes} B)` : `an IPv6 packet (${MTU_BYTES} B)`;
  return [`${protocol}: ${count} messages did not fit into ${limit} and were dropped.`];
}

/** From this share of the expected deliveries on, those still outstanding visibly lower the PDR. Our choice. */
const OUTSTANDING_SHARE = 0.01;

/** Warns if the PDR counts many messages as lost that may still be under way. */
export function inFlightWarnings(protocol: string, { inFlight, expectedDeliveries }: RunTotals): string[] {
  const outstanding = inFlight.expected - inFlight.delivered;
  if (outstanding <= OUTSTANDING_SHARE * expectedDeliveries) return [];
  return [
    `${protocol}: ${outstanding} of ${expectedDeliveries} deliveries may still be under way when the run ends. The PDR counts them as lost; the settled PDR and the reliability target leave out the messages of the last ${formatWholeDuration(inFlight.settlingUs)}. Lengthen duration.`,
  ];
}

/** From this excess of the busiest node's sample count over the mean on, it visibly shortens a projected lifetime. Our choice. */
const RANDOM_COUNT_EXCESS = 0.2;

/** The lifetime is projected from each node's mean current, which a short run with random gaps estimates poorly. */
function randomCountWarning(protocol: string, world: World, baseline: WarmupTotals): string[] {
  const random = world.spec.nodes.flatMap(({ sensor, battery }, node) =>
    sensor?.hasRandomGaps && battery ? node : [],
  );
  const excessOf = (values: readonly number[]) => values.reduce((a, b) => Math.max(a, b), 0) / meanOf(values) - 1;
  const excess = excessOf(random.map((node) => samplesTaken(world, node)));
  const energiesJ = random.map((node) => sumOf(Object.values(nodeEnergyByState(world, node, baseline))));
  // Where idle listening dominates, the count does not matter.
  if (!(Math.min(excess, excessOf(energiesJ)) > RANDOM_COUNT_EXCESS)) return [];
  return [
    `${protocol}: with random arrivals, the busiest node had ${Math.round(100 * excess)} % more messages than the mean. If all have the same rate, the projected lifetime is too short: lengthen duration.`,
  ];
}

function unmeasuredWarning(protocol: string, { warmupMessages, transmissions }: RunRecord): string[] {
  if (warmupMessages === 0 || transmissions > 0) return [];
  return [
    `${protocol}: all messages were published during the warm-up, so delivery ratio and latency are not known. Lengthen duration.`,
  ];
}

/** Warns of faults without effect: the node was already down, or the link carried no frame. */
function ineffectiveFaultsWarning(protocol: string, { spec, failures }: World): string[] {
  const ineffective = (spec.faults ?? []).filter(
    (fault) => fault.kind !== "up" && !failures.effectiveFaults.has(fault),
  );
  const reason = ineffective[0]?.kind === "down" ? ", when it was down already or had not booted yet" : "";
  return faultsSentence(protocol, spec, ineffective, "changed nothing", reason);
}

/** Warns of duplication faults whose frames the protocol all discarded as duplicates. */
function unnoticedFaultsWarning(protocol: string, { spec, failures, copies }: World): string[] {
  if (copies === undefined) return [];
  const isUnnoticed = (fault: WorldFault) => failures.effectiveFaults.has(fault) && !copies.effectiveFaults.has(fault);
  const unnoticed = (spec.faults ?? []).filter((fault) => onlyDuplicatesFrames(fault) && isUnnoticed(fault));
  return faultsSentence(protocol, spec, unnoticed, "went unnoticed: the replayed frames were dropped as duplicates");
}

function faultsSentence(
  protocol: string,
  { nodes, faults = [] }: WorldSpec,
  selected: readonly WorldFault[],
  outcome: string,
  reason = "",
): string[] {
  const [first] = selected;
  if (first === undefined) return [];
  const total = faults.filter(({ kind }) => kind !== "up").length;
  const targets = "nodes" in first ? first.nodes : [first.node];
  const subject = targets.length === 1 ? nodes[targets[0]!]!.name : `${targets.length} nodes`;
  const count = `${selected.length} of ${total} fault${total === 1 ? "" : "s"}`;
  return [
    `${protocol}: ${count} ${outcome}. The first affected ${subject} after ${formatWholeDuration(first.atUs)}${reason}.`,
  ];
}

/** Warns if solar nodes had outages. */
function outageWarning(protocol: string, { spec, depletion }: World): string[] {
  const solarNodes = spec.nodes.flatMap(({ panel }, node) => (panel === undefined ? [] : [node]));
  const down = solarNodes.filter((node) => depletion.outages.of(node).length > 0);
  if (down.length === 0) return [];
  const share =
    down.reduce((sum, node) => sum + depletion.outages.downtimeUs(node, spec.durationUs), 0) / spec.durationUs;
  const percent = Number(((100 * share) / down.length).toPrecision(2));
  return [
    `${protocol}: ${down.length} of ${solarNodes.length} nodes ran out of solar energy and were down for ${percent} % of the time; their events during that time count as missed (battery.solar, battery.capacity).`,
  ];
}

/** Warns if nodes draw more than they harvest; reports the one that empties first. */
function shortfallWarning(protocol: string, world: World, baseline: WarmupTotals): string[] {
  const shortfalls = world.spec.nodes.flatMap(({ board, panel }, node) => {
    const source = lifetimeInput(world, node, true, baseline);
    const shortfall = source && nodeSolarShortfall(source);
    return shortfall === undefined ? [] : [{ ...shortfall, supplyV: board.supplyV, panel }];
  });
  if (shortfalls.length === 0) return clearnessWarning(protocol, world, baseline);
  const { days, loadC, harvestC, lastsS, supplyV, panel } = shortfalls.reduce((a, b) => (b.lastsS < a.lastsS ? b : a));
  const kJ = (chargeC: number) => `${Number(((chargeC * supplyV) / 1000).toPrecision(3))} kJ`;
  const clearnessNote = panel?.hasDefaultClearness === true ? ` ${DEFAULT_CLEARNESS_NOTE}` : "";
  const lastsDays = Number((lastsS / 86_400).toPrecision(2));
  return [
    `${protocol}: solar panels supply less than ${shortfalls.length === 1 ? "a node consumes" : `${shortfalls.length} nodes consume`}: in ${days} days a panel can supply ${kJ(harvestC)}, and its node consumes ${kJ(loadC)}. At that rate a full battery is empty after ${lastsDays} days, unless sunnier weeks come first (battery.solar, battery.capacity).${clearnessNote}`,
  ];
}

/** Warns if the harvest suffices at the default clearness but not at half of it (a dark winter month). */
function clearnessWarning(protocol: string, world: World, baseline: WarmupTotals): string[] {
  const isMarginal = world.spec.nodes.some(({ panel }, node) => {
    const source = panel?.hasDefaultClearness === true ? lifetimeInput(world, node, true, baseline) : undefined;
    return source !== undefined && nodeSolarShortfall(source, 0.5) !== undefined;
  });
  if (!isMarginal) return [];
  return [
    `${protocol}: solar panels cover the nodes' consumption, but would not with half the light. ${DEFAULT_CLEARNESS_NOTE} Set battery.solar.clearness for your site and month.`,
  ];
}

/** From this share of blocked frames on, the duty-cycle limit dominates the result. Our choice. */
const DUTY_CYCLE_DROP_SHARE = 0.01;

/** Warns if the regional duty-cycle limit blocked many frames. */
function dutyCycleWarning(protocol: string, { traffic }: RunRecord): string[] {
  const dropped = traffic.losses.get("duty-cycle") ?? 0;
  if (dropped < DUTY_CYCLE_DROP_SHARE * traffic.frames || dropped === 0) return [];
  return [
    `${protocol}: ${dropped} frames were not sent (${traffic.frames} were) because of the duty-cycle limit (radio.region). Send fewer or shorter frames, including acknowledgements.`,
  ];
}

const BREACHES = {
  "duty-cycle": ["exceeded the hourly duty-cycle limit of their sub-band", "Send fewer or shorter frames"],
  power: ["exceeded the power limit of their sub-band", "Lower their power"],
  band: ["did not fit into any sub-band", "Change their frequency or bandwidth"],
} as const;

/** Warns of the regional limits that a protocol's own MAC broke. */
function regionWarnings(protocol: string, { spec, linkLayer }: World): string[] {
  return [...(linkLayer.breaches ?? [])].map(([limit, { frames, node, atUs }]) => {
    const [breach, remedy] = BREACHES[limit];
    return `${protocol}: frames ${breach} (${frames} in all, first from ${spec.nodes[node].name} after ${formatWholeDuration(atUs)}), and were sent all the same. ${remedy}, or set radio.region: none.`;
  });
}

/** Warns of the calls that the transceiver refused to a protocol's own MAC. */
function refusalWarning(protocol: string, { spec, linkLayer }: World): string[] {
  const sentences = (linkLayer.refusals ?? []).flatMap(({ call, reason, remedy, count, node, atUs }) => {
    if (remedy === undefined) return [];
    const first = `first at ${spec.nodes[node].name} after ${formatWholeDuration(atUs)}`;
    return [`It refused ${call} because of the ${reason} (${count} in all, ${first}). ${remedy}.`];
  });
  return sentences.length === 0 ? [] : [`${protocol}: calls of the radio had no effect. ${sentences.join(" ")}`];
}
