/** Describes what-if changes and their effect in one sentence. */
import type { Judged, JudgedRow } from "../messages.ts";
import { type Broken, lostLife } from "./course.ts";
import type { Change } from "./state.ts";

/** Formats changes: "Listening every 125 ms instead of 250 ms"; "" for none. */
export function changeWords(changes: readonly Change[]): string {
  const words = changes.map(({ doing, label, before }, i) => {
    const start =
      i === 0 ? doing.charAt(0).toUpperCase() + doing.slice(1) : doing.charAt(0).toLowerCase() + doing.slice(1);
    return `${start} ${label}${before === undefined ? "" : ` instead of ${withoutStart(before, label)}`}`;
  });
  return words.join(", ");
}

/** Drops the leading words that `before` shares with `label`: "every 125 ms instead of 250 ms". */
export function withoutStart(before: string, label: string): string {
  const [own, other] = [before, label].map((text) => /^(\D*) (\d.*)$/.exec(text));
  return own && other && own[1] === other[1] ? own[2]! : before;
}

/**
 * Formats the effect on the best protocol that is affected, or else on the best one. Both results must use the same seeds.
 * @param faults set if the faults were changed
 */
export function differenceWords(now: Judged, before: Judged, broken?: Broken): string {
  const pairs = before.rows.flatMap((old): readonly Pair[] => {
    const row = now.rows.find(({ protocol }) => protocol === old.protocol);
    return row === undefined ? [] : [[row, old]];
  });
  const differs = (pair: Pair) => (broken ? isHarmed(pair) : !isSameCost(pair) || !mayBeChance(pair));
  const pair = pairs.find(differs) ?? pairs[0];
  if (pair === undefined) return "what it changes is not known.";
  const who = now.rows.length === 1 ? "" : `with ${pair[0].label}, `;
  const cost = broken ? [] : [costWords(pair, now.metric)];
  const lost = broken === "passing" ? [`it costs ${lostLife(...pair, now)} of battery life`] : [];
  return `${who}${[...cost, ...missedWords(pair, broken), ...unheardWords(pair), ...lost].join("; ")}.`;
}

type Pair = readonly [now: JudgedRow, before: JudgedRow];

/** Whether missed alarms changed or more nodes became unreachable. */
function isHarmed([now, before]: Pair): boolean {
  return now.alarms?.share !== before.alarms?.share || now.unheard > before.unheard;
}

function unheardWords([{ unheard }, before]: Pair): readonly string[] {
  if (unheard <= before.unheard) return [];
  return [unheard === 1 ? "1 node is not heard again" : `${unheard} nodes are not heard again`];
}

/** Lifetimes within this margin count as equal, as in conclusions: boards vary by as much. */
const MARGIN = 0.05;

function isSameCost([now, before]: Pair): boolean {
  if (now.amount === before.amount) return true;
  return isAlike(now.firstBatteryDays, before.firstBatteryDays) && isAlike(now.leastDays, before.leastDays);
}

const SUBJECTS: { readonly [metric in Judged["metric"]]: string } = {
  life: "the network lifetime is",
  energy: "the energy is",
  power: "the power is",
  bytes: "the traffic is",
  speed: "tokens per second are",
};

function costWords(pair: Pair, metric: Judged["metric"]): string {
  const [now, before] = [pair[0].amount, pair[1].amount];
  const change = isSameCost(pair) ? `, ${now === before ? "" : "about "}as before` : ` instead of ${before}`;
  return `${SUBJECTS[metric]} ${now}${change}`;
}

function isAlike(a: number | null, b: number | null): boolean {
  return a !== null && b !== null && Math.abs(a - b) <= MARGIN * Math.max(a, b);
}

/** Missed alarms; nothing where they are not known of both. An injected fault is the only difference, so its effect is no chance. */
function missedWords(pair: Pair, broken: Broken | undefined): readonly string[] {
  const [now, before] = pair.map(({ alarms }) => alarms);
  if (now === null || before === null) return [];
  const count = (amount: number) => (amount === 0 ? "none" : amount.toLocaleString("en"));
  const [own, old] = [now, before].map(({ missed, of }) => `${count(missed)} of ${count(of)}`);
  if (now.missed === before.missed && now.of === before.of) return [`alarms missed: ${own}, as before`];
  const chance = !broken && mayBeChance(pair) ? ", which is not significant" : "";
  return [`alarms missed: ${now.of === before.of ? count(now.missed) : own} instead of ${old}${chance}`];
}

/** Two-sided sign test: six seeds agree by chance with probability 1/32. */
const SURE_WORLDS = 6;

/** Whether the change in missed alarms is unknown or may be random. Runs are paired by seed. */
function mayBeChance([now, before]: Pair): boolean {
  const [range, rangeBefore] = [now.missedRange, before.missedRange];
  if (range === null || rangeBefore === null) return true;
  const changed = now.missedIn.flatMap((missed, world) => {
    const old = before.missedIn[world] ?? null;
    return missed === null || old === null || missed === old ? [] : [Math.sign(missed - old)];
  });
  if (changed.length >= SURE_WORLDS && new Set(changed).size === 1) return false;
  return range[0] <= rangeBefore[1] && rangeBefore[0] <= range[1];
}
