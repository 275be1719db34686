/**
 * Estimates a run's memory, which grows with its nodes, links, messages and deliveries, and compares it with the machine's. The caller supplies that, and
 * no result depends on it. The record lies in typed arrays, outside V8's heap and its limits.
 */

import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatCountOf } from "../../../models/base/number-format.ts";
import type { SensorSeries } from "../../../models/sensor/sensor.ts";
import { FEWER_LINKS } from "../../../sim/net/air/rows-from-positions.ts";
import type { Heartbeat } from "../../../sim/protocol/framework/protocol-model.ts";
import { SetupError } from "../base/setup-error.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import { countReceivers } from "../site/nearby-subscriptions.ts";
import { undisturbedUs } from "../site/node-sources.ts";
import { subscribedSlots } from "../truth/evaluated-subscribers.ts";
import { type BuiltScenario, networkOf } from "./build.ts";

/**
 * Peak resident memory, fitted to runs of up to 20,000 nodes, 4 million messages and 5 million deliveries, without tables.
 * An update is a delivery to an evaluated subscriber. A radio link takes most while its table is built.
 */
const PEAK_BYTES = { process: 400e6, node: 30e3, link: 20, message: 130, delivery: 60, update: 60 };
/** The columns of `RunRecord` that every message fills, whether or not it arrives. */
const LEAST_MESSAGE_BYTES = 96;
/** A run gets a warning from this much memory on, or from this share of the machine's. Our choices. */
const MUCH_BYTES = 2e9;
const MUCH_SHARE = 0.5;
/** Below this, a shorter run would save little. Our choice. */
const LITTLE_BYTES = 2 * PEAK_BYTES.process;

/** The memory of one protocol's run. */
export interface MemoryNeed {
  readonly protocol: string;
  readonly nodes: number;
  /** The radio links, counted in each direction. */
  readonly links: number;
  /** Messages that are due at fixed intervals (samples without a filter, generated traffic, heartbeats), if all nodes last. */
  readonly messages: number;
  /** The peak if all of them arrive. */
  readonly bytes: number;
  /** The peak if every sample is sent too. */
  readonly mostBytes: number;
  /** The record of those that are due before a battery can be empty or a fault begins, if none arrives. */
  readonly leastBytes: number;
}

/** Estimates the memory of each protocol's run. */
export function estimateMemory(built: BuiltScenario): MemoryNeed[] {
  return built.protocols.map((protocol) => estimateProtocol(networkOf(built, protocol.name), protocol));
}

function estimateProtocol(
  { world, members, audience }: BuiltScenario,
  { name, heartbeats }: BuiltProtocol,
): MemoryNeed {
  const receivers = countReceivers(members, audience.rules.nearby, world.nodes);
  const nodes = world.nodes.length;
  const links = world.medium.kind === "links" ? 0 : world.medium.rows.power.length;
  const idleBytes = PEAK_BYTES.process + nodes * PEAK_BYTES.node + links * PEAK_BYTES.link;
  const need = { protocol: name, nodes, links, messages: 0, bytes: idleBytes, mostBytes: idleBytes, leastBytes: 0 };
  world.nodes.forEach(({ sensor, bootUs }, node) => {
    if (sensor === undefined) return;
    const updates = sensor.traffic === undefined ? subscribedSlots(audience.evaluated, node).length : 0;
    const bytes = PEAK_BYTES.message + receivers[node] * PEAK_BYTES.delivery + updates * PEAK_BYTES.update;
    const messages = countDue(sensor, heartbeats, bootUs, world.durationUs);
    need.messages += messages;
    need.bytes += messages * bytes;
    need.mostBytes += Math.max(messages, sensor.count) * bytes;
    need.leastBytes += countDue(sensor, heartbeats, bootUs, bootUs + undisturbedUs(world, node)) * LEAST_MESSAGE_BYTES;
  });
  return need;
}

/** The messages that a node has to send in [fromUs, toUs), whatever it measures. */
function countDue(sensor: SensorSeries, heartbeats: readonly Heartbeat[], fromUs: number, toUs: number): number {
  if (toUs <= fromUs || sensor.count === 0) return 0;
  const samples = sensor.countBefore(toUs) - sensor.countBefore(fromUs);
  const counts = heartbeats.map(({ everyUs, carriedBy, isBatched }) => {
    if (carriedBy !== "messages") return 0;
    return everyUs === "sample" || isBatched ? samples : Math.floor((toUs - fromUs) / everyUs);
  });
  return Math.max(sensor.traffic === undefined ? 0 : samples, ...counts);
}

const REMEDY = "shorten duration, send less often, or use fewer nodes or subscribers";

/** @throws SetupError if a run cannot fit in the machine's memory, whatever happens in it */
export function checkMemory(needs: readonly MemoryNeed[], machineBytes: number): void {
  const need = needs.find(({ leastBytes }) => leastBytes > machineBytes);
  if (need === undefined) return;
  throw new SetupError(
    ["duration"],
    `a run of ${need.protocol} that needs at least ${gigabytes(need.leastBytes)} for its record of ${millions(need.messages)} messages`,
    `one that fits in this machine's ${gigabytes(machineBytes)}`,
    `${REMEDY}; lifetimes are projected from a short run`,
  );
}

/**
 * Warns of the run that needs most memory, if that is much; else of one that would not fit if its filter passed every sample.
 * @param workers runs at a time
 */
export function memoryWarnings(needs: readonly MemoryNeed[], machineBytes: number, workers = 1): Diagnostic[] {
  const largest = (key: "bytes" | "mostBytes") => needs.reduce((a, b) => (b[key] > a[key] ? b : a));
  if (needs.length === 0) return [];
  const mostDue = largest("bytes");
  const isMuch =
    mostDue.bytes > LITTLE_BYTES && workers * mostDue.bytes > Math.min(workers * MUCH_BYTES, MUCH_SHARE * machineBytes);
  const { protocol, nodes, links, messages, bytes, mostBytes } = isMuch ? mostDue : largest("mostBytes");
  const mayNotFit = mostBytes > LITTLE_BYTES && workers * mostBytes > machineBytes;
  if (!isMuch && !mayNotFit) return [];
  const amount = (amountBytes: number) =>
    gigabytes(amountBytes) + (workers > 1 ? ` (${gigabytes(workers * amountBytes)} with ${workers} workers)` : "");
  const isDense = links * PEAK_BYTES.link > bytes / 2;
  const cost = isDense ? `${millions(links)} links` : `${millions(messages)} messages, if all nodes last`;
  const parts = [
    isMuch && `about ${amount(bytes)} for its ${formatCountOf(nodes, "node")} and ${cost}`,
    mayNotFit && mostBytes > bytes && `up to ${amount(mostBytes)} if every sample is sent`,
  ].filter(Boolean);
  const fitting = Math.floor(machineBytes / (isMuch ? bytes : mostBytes));
  const saving = isDense ? FEWER_LINKS : REMEDY;
  const remedy = fitting >= 1 && fitting < workers ? `use --workers ${fitting}, or ${saving}` : saving;
  const risk = workers * bytes > machineBytes ? ", so it will probably run out of memory" : "";
  const text = `a run needs ${parts.join(", and ")}. This machine has ${gigabytes(machineBytes)} of memory${risk}. To need less, ${remedy}.`;
  const values = { messages, memoryBytes: bytes, mostMemoryBytes: mostBytes, machineBytes, workers };
  return aboutProtocol(protocol, [
    diagnose("heavy-workload", text, { path: isDense ? "nodes.placement" : "duration", values }),
  ]);
}

const twoDigits = (value: number) => Number(value.toPrecision(2)).toLocaleString("en-US");
const gigabytes = (bytes: number) => `${twoDigits(bytes / 1e9)} GB`;
const millions = (count: number) => `${twoDigits(count / 1e6)} million`;
