/** Holds answers against fresh worlds: which claims are false, and whether the better protocol is named. */
import type { Answer, Claim } from "../../../../src/study/conclusion/claims.ts";
import { type Asked, type Estimate, estimateOf, type Need, type Worlds } from "./fresh.ts";

/** Fresh worlds of one kind, by the id of the arm. */
export interface Truth {
  /** "fresh worlds", "what followed". */
  readonly name: string;
  readonly arms: ReadonlyMap<string, Worlds>;
  /** See {@link Asked}. */
  readonly alarms?: number;
}

/** A claim that fresh worlds contradict. */
export interface False {
  readonly claim: Claim;
  readonly truth: Truth;
  readonly found: Estimate;
}

/** Verdicts call what is no further apart than this practically equal. */
const ALIKE = 0.05;

/** Whether a false claim of a life or a need is off by so little that no verdict would tell the two apart. */
export function isSlight({ claim, found }: Pick<False, "claim" | "found">): boolean {
  if (claim.quantity === "missed") return false;
  const { low, high } = claim.range;
  const nearest = found.value > high ? high : low;
  return Math.abs(found.value - nearest) <= ALIKE * Math.max(found.value, nearest);
}

/** Rounding of the numbers that both sides computed. */
const ROUNDING = 1e-9;

/** Whether worlds say with 95 % that a claimed range is wrong: their own interval lies wholly outside. */
export function isContradicted({ range }: Pick<Claim, "range">, { low, high }: Estimate): boolean {
  // In JSON, `null` is a bound without end.
  const [least, most] = [range.low as number | null, range.high as number | null];
  return (least !== null && high < least - ROUNDING) || (most !== null && low > most + ROUNDING);
}

/** What became of an answer's claims. */
export interface Held {
  /** Claims of which fresh worlds can tell whether they are true. */
  readonly checked: number;
  /** Of these, the false ones: each once, with the first worlds that contradict it. */
  readonly wrong: readonly False[];
}

/**
 * Holds an answer's claims against all of these worlds.
 * @param needs what the arms were compared by, where a claim does not say it; of several, a claim is false if it is for all of them
 */
export function heldAgainst({ claims }: Answer, truths: readonly Truth[], needs: readonly Need[]): Held {
  const wrong: False[] = [];
  let checked = 0;
  for (const claim of claims) {
    const told = truths.flatMap((truth) => {
      const found = (claim.kind === undefined ? needs : [claim.kind]).flatMap(
        (need) => estimateOf(askedOf(claim, truth, need)) ?? [],
      );
      return found.length === 0 ? [] : [{ truth, found }];
    });
    if (told.length > 0) checked++;
    const against = told.find(({ found }) => found.every((one) => isContradicted(claim, one)));
    if (against !== undefined) wrong.push({ claim, truth: against.truth, found: against.found[0]! });
  }
  return { checked, wrong };
}

function askedOf({ arm, against, quantity }: Claim, { arms, alarms }: Truth, need: Need): Asked {
  return {
    quantity,
    worlds: worldsIn(arms, arm),
    need,
    ...(against !== undefined && { against: worldsIn(arms, against) }),
    ...(alarms !== undefined && { alarms }),
  };
}

function worldsIn(arms: Truth["arms"], id: string): Worlds {
  const worlds = arms.get(id);
  if (worlds === undefined) throw new Error(`The answer speaks of an arm ${id} that its study does not have.`);
  return worlds;
}

/** By how much protocols have to differ so that an answer should name the better one. */
export const DIFFERENCE = 0.1;
/** Where nobody says how much may be missed: so much more than the most attentive one misses. */
const MISSED_MORE = 0.02;

/** One of those that an answer chose from. */
export interface Contender {
  readonly id: string;
  readonly protocol: string;
}

/**
 * Whether the better one is named: one is recommended, and none that is 10 % worse than the best or misses too much.
 * `undefined` where no protocol is 10 % worse than another, so that there is none to name.
 * @param mayMiss share of the alarms
 */
export function isBetterNamed(
  { recommended }: Answer,
  contenders: readonly Contender[],
  { truth, needs, mayMiss }: { truth: Truth; needs: readonly Need[]; mayMiss: number | undefined },
): boolean | undefined {
  const missed = new Map(contenders.map(({ id }) => [id, missedBy(id, truth)]));
  const least = Math.min(...[...missed.values()].map(({ value }) => value));
  const limit = mayMiss ?? least + MISSED_MORE;
  // Who may or may not miss too much, by chance, is no yardstick for others, nor is it wrong to name it.
  const able = contenders.filter(({ id }) => missed.get(id)!.value <= limit);
  const [first] = able;
  if (first === undefined) return undefined;
  const worse = (a: string, b: string) => quotientOf(a, b, truth, needs) - 1;
  const best = able.reduce((one, other) => (worse(other.id, one.id) < 0 ? other : one), first);
  const isDifferent = able.some(
    ({ protocol }) =>
      protocol !== best.protocol &&
      able.every((one) => one.protocol !== protocol || worse(one.id, best.id) >= DIFFERENCE),
  );
  if (!isDifferent) return undefined;
  const isWrong = (id: string) => worse(id, best.id) >= DIFFERENCE || missedBy(id, truth).low > limit;
  return recommended.length > 0 && !recommended.some(isWrong);
}

/** What `a` needs divided by what `b` needs; where that is alike, by the next measure. */
function quotientOf(a: string, b: string, { arms }: Truth, needs: readonly Need[]): number {
  const [worlds, against] = [worldsIn(arms, a), worldsIn(arms, b)];
  let found = 1;
  for (const need of needs) {
    found = estimateOf({ quantity: "need", worlds, against, need })?.value ?? 1;
    // First batteries that last alike leave it to half of all batteries.
    if (Math.abs(found - 1) > ALIKE) break;
  }
  return found;
}

function missedBy(id: string, { arms, alarms }: Truth): Estimate {
  const worlds = worldsIn(arms, id);
  const asked = { quantity: "missed", worlds, need: "energy", ...(alarms !== undefined && { alarms }) } as const;
  return estimateOf(asked) ?? { value: 0, low: 0, high: 0 };
}

/** What all answers came to. */
export interface Score {
  readonly claims: number;
  readonly failed: number;
  /** Of these, the ones that are off by too little to matter: see {@link isSlight}. */
  readonly slight: number;
  /** Answers where protocols differ by 10 % or more, and how many of them name the better one. */
  readonly different: number;
  readonly named: number;
}

/** At most this share of the claims may be false … */
export const FALSE_MAX = 0.05;
/** … and at least this share of the answers has to name the better one. */
export const NAMED_MIN = 0.9;

/** Whether each goal is met. */
export function goalsOf({ claims, failed, different, named }: Omit<Score, "slight">): {
  isTrue: boolean;
  isUseful: boolean;
} {
  return { isTrue: failed <= FALSE_MAX * claims, isUseful: named >= NAMED_MIN * different };
}
