/** Estimates a scenario's work from its settings alone, so that a mistyped interval shows before anything is built or run. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatRoundedDuration } from "../../../models/base/durations.ts";
import { US_PER_DAY, US_PER_S } from "../../../models/base/units.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { unmeasurableWarnings } from "../expect/unmeasurable.ts";
import { findDirectSpan } from "../plan/life-plan.ts";

/** Samples are the cheapest work, at some ten million a second, so this many take minutes. Our choice. */
const MANY_EVENTS = 1e9;

/** The paths of the intervals at which every node acts. */
const INTERVAL_PATH =
  /^sensor\.(.+\.)?every$|^reporting\.silence$|\.(pollInterval|poll|heartbeat|keepAlive|beacon|report\.interval|messages\.every)$/;

/** The most frequent activity of a scenario's nodes. */
export interface Workload {
  /** Dotted path of its interval. */
  readonly setting: string;
  /** Occurrences in one protocol's run. Nodes that only a file names count as one. */
  readonly events: number;
}

/** Returns `undefined` if nothing is periodic, or if a log determines the duration and so bounds the work. */
export function estimateWorkload({ duration, nodes, sensor, reporting, radio, protocols }: Settings) {
  let most: Workload | undefined;
  const visit = (value: unknown, setting: string): void => {
    if (typeof value === "object" && value !== null)
      for (const [key, inner] of Object.entries(value)) visit(inner, setting === "" ? key : `${setting}.${key}`);
    if (typeof value !== "number" || value <= 0 || !INTERVAL_PATH.test(setting)) return;
    const events = ((nodes.count ?? 1) * (duration ?? 0)) / value;
    if (events > (most?.events ?? 0)) most = { setting, events };
  };
  visit({ sensor, reporting, radio, protocols }, "");
  return most;
}

/** Warns, before any simulation, of work that may be wasted: a very large workload, a life without skips, or an unmeasurable `verdict`. */
export function workloadWarnings(...scenarios: readonly { readonly settings: Settings }[]): Diagnostic[] {
  return [
    ...eventWarnings(scenarios),
    ...scenarios.flatMap(({ settings }) => directLifeWarnings(settings)).slice(0, 1),
    ...unmeasurableWarnings(scenarios),
  ];
}

/** A quiet network of 500 nodes, in src/tools/bench/README.md. */
const NODE_DAYS_PER_S = 200;

function directLifeWarnings(settings: Settings): Diagnostic[] {
  const direct = findDirectSpan(settings);
  if (direct === undefined) return [];
  const { cause, path, spanUs } = direct;
  const spanDays = spanUs / US_PER_DAY;
  const cpuS = Math.ceil(((settings.nodes.count ?? 1) * spanDays) / NODE_DAYS_PER_S);
  const each = settings.nodes.count === undefined ? "node, protocol and seed" : "protocol and seed";
  const text = `with ${cause}, the life is simulated without skips until the batteries or the data end, for at most ${Number(spanDays.toPrecision(4))} days (lifetime.horizon). All of those would take a quiet network about ${formatRoundedDuration(cpuS * US_PER_S)} for each ${each}.`;
  return [diagnose("life-without-skips", text, { path, values: { spanDays, cpuS } })];
}

function eventWarnings(scenarios: readonly { readonly settings: Settings }[]): Diagnostic[] {
  const workloads = scenarios.flatMap(({ settings }) => estimateWorkload(settings) ?? []);
  const [most] = workloads.sort((a, b) => b.events - a.events);
  if (most === undefined || most.events < MANY_EVENTS) return [];
  const amount = `${most.events.toExponential(1).replace("+", "")} ${most.setting.startsWith("sensor") ? "samples" : "events"}`;
  const text = `${most.setting} asks for about ${amount} per protocol and seed, which can take from minutes to days. Check its unit, or reduce duration or nodes.count.`;
  return [diagnose("heavy-workload", text, { path: most.setting, values: { events: most.events } })];
}
