/** Describes what-if changes and their effect in one sentence. */

import { compare, POLICIES } from "../../../../study/comparison-policies.ts";
import type { ComparisonTableRow, ComparisonUpdate } from "../messages.ts";
import { type FaultDuration, formatLostLifetime } from "./comparison-progress.ts";
import type { WhatIfChange } from "./what-if-state.ts";

/** Formats changes: "Listening every 125 ms instead of 250 ms"; "" for none. */
export function formatChanges(changes: readonly WhatIfChange[]): string {
  const words = changes.map(({ doing, label, before }, i) => {
    const start =
      i === 0 ? doing.charAt(0).toUpperCase() + doing.slice(1) : doing.charAt(0).toLowerCase() + doing.slice(1);
    return `${start} ${label}${before === undefined ? "" : ` instead of ${dropCommonPrefix(before, label)}`}`;
  });
  return words.join(", ");
}

/** Drops the leading words that `before` shares with `label`: "every 125 ms instead of 250 ms". */
export function dropCommonPrefix(before: string, label: string): string {
  const [current, other] = [before, label].map((text) => /^(\D*) (\d.*)$/.exec(text));
  return current && other && current[1] === other[1] ? current[2]! : before;
}

/**
 * Formats the effect on the best protocol that is affected, or else on the best one. Both results must use the same seeds.
 * @param faults set if the faults were changed
 */
export function formatChangeEffect(now: ComparisonUpdate, before: ComparisonUpdate, faults?: FaultDuration): string {
  const pairs = before.rows.flatMap((old): readonly Pair[] => {
    const row = now.rows.find(({ protocol }) => protocol === old.protocol);
    return row === undefined ? [] : [[row, old]];
  });
  const differs = (pair: Pair) => (faults ? isHarmed(pair) : !isSameCost(pair) || !isMissChangeUncertain(pair));
  const pair = pairs.find(differs) ?? pairs[0];
  if (pair === undefined) return "its effect is not known.";
  const prefix = now.rows.length === 1 ? "" : `with ${pair[0].label}, `;
  const cost = faults ? [] : [formatCost(pair, now.metric)];
  const lost = faults === "passing" ? [`it costs ${formatLostLifetime(...pair, now)} of lifetime`] : [];
  return `${prefix}${[...cost, ...formatMisses(pair, faults), ...formatUnreachable(pair), ...lost].join("; ")}.`;
}

type Pair = readonly [now: ComparisonTableRow, before: ComparisonTableRow];

/** Whether missed alarms changed or more nodes became unreachable. */
function isHarmed([now, before]: Pair): boolean {
  return now.alarms?.share !== before.alarms?.share || now.unheard > before.unheard;
}

function formatUnreachable([{ unheard }, before]: Pair): readonly string[] {
  if (unheard <= before.unheard) return [];
  return [unheard === 1 ? "1 node is not heard from again" : `${unheard} nodes are not heard from again`];
}

function isSameCost([now, before]: Pair): boolean {
  if (now.amount === before.amount) return true;
  return (
    isWithinMargin(now.firstBatteryDays, before.firstBatteryDays) && isWithinMargin(now.leastDays, before.leastDays)
  );
}

const SUBJECTS: { readonly [metric in ComparisonUpdate["metric"]]: string } = {
  life: "the network lifetime is",
  energy: "the energy is",
  power: "the power is",
  bytes: "the traffic is",
  speed: "tokens per second are",
};

function formatCost(pair: Pair, metric: ComparisonUpdate["metric"]): string {
  const [now, before] = [pair[0].amount, pair[1].amount];
  const change = isSameCost(pair) ? `, ${now === before ? "" : "about "}as before` : ` instead of ${before}`;
  return `${SUBJECTS[metric]} ${now}${change}`;
}

function isWithinMargin(a: number | null, b: number | null): boolean {
  return a !== null && b !== null && compare(a, b, POLICIES.pageLifetime) === 0;
}

/** Formats missed alarms if both results have them. An injected fault is the only difference, so its effect is not random. */
function formatMisses(pair: Pair, faults: FaultDuration | undefined): readonly string[] {
  const [now, before] = pair.map(({ alarms }) => alarms);
  if (now === null || before === null) return [];
  const count = (amount: number) => (amount === 0 ? "none" : amount.toLocaleString("en"));
  const [current, old] = [now, before].map(({ missed, of }) => `${count(missed)} of ${count(of)}`);
  if (now.missed === before.missed && now.of === before.of) return [`alarms missed: ${current}, as before`];
  const significanceNote = !faults && isMissChangeUncertain(pair) ? ", which is not significant" : "";
  return [`alarms missed: ${now.of === before.of ? count(now.missed) : current} instead of ${old}${significanceNote}`];
}

/** Whether the change in missed alarms is unknown or may be random. Runs are paired by seed. */
function isMissChangeUncertain([now, before]: Pair): boolean {
  const [range, rangeBefore] = [now.missedRange, before.missedRange];
  if (range === null || rangeBefore === null) return true;
  const bySeed = ({ missedIn }: ComparisonTableRow) => missedIn.map((missed) => missed ?? undefined);
  if (compare(bySeed(now), bySeed(before), POLICIES.pageMisses) !== 0) return false;
  return range[0] <= rangeBefore[1] && rangeBefore[0] <= range[1];
}
