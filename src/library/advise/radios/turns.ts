/** A condition under which another radio wins: another seed, board or setting, or a longer distance. */
import { compareLifetimes, type Lifetime, NO_LIFETIME } from "./life.ts";
import type { RadioTrial } from "./tried.ts";

export interface Reversal {
  /** "on Heltec V3 boards". */
  readonly words: string;
  /** The radio that the change applies to; `undefined` for all. */
  readonly of: string | undefined;
  /** The radio that then wins. */
  readonly better: string;
}

/** One run cannot resolve small differences. Our choice. */
const CLEAR_MARGIN = 0.1;

export function findReversals(ways: readonly RadioTrial[], taken: readonly RadioTrial[]): readonly Reversal[] {
  const [first] = taken;
  if (first === undefined) return [];
  const rivals = ways.filter((one) => !taken.includes(one));
  return [...bySeed(first, rivals), ...byRadioChange(taken, rivals), ...byCommonChange(ways, taken)];
}

function bySeed({ lives }: RadioTrial, rivals: readonly RadioTrial[]): readonly Reversal[] {
  return rivals.flatMap(({ way, lives: others }) => {
    const better = lives.filter((life, world) => compareLifetimes(others[world] ?? NO_LIFETIME, life) < 0).length;
    return better === 0
      ? []
      : [{ words: `in ${better} of ${lives.length} simulations`, of: undefined, better: way.name }];
  });
}

/** Variations that drop the winner below another radio, or lift another above it. */
function byRadioChange(taken: readonly RadioTrial[], rivals: readonly RadioTrial[]): readonly Reversal[] {
  const [first, ...alike] = taken as readonly [RadioTrial, ...RadioTrial[]];
  const [second] = [...alike, ...rivals];
  const worse = first.changed.flatMap(({ change, life }) =>
    change.isOfAll || second === undefined || compareLifetimes(second.asIs, life, CLEAR_MARGIN) >= 0
      ? []
      : [{ words: change.words, of: first.way.name, better: second.way.name }],
  );
  const better = rivals.flatMap(({ way, changed }) =>
    changed.flatMap(({ change, life }) =>
      change.isOfAll || compareLifetimes(life, first.asIs, CLEAR_MARGIN) >= 0
        ? []
        : [{ words: change.words, of: way.name, better: way.name }],
    ),
  );
  return [...worse, ...better];
}

function byCommonChange(ways: readonly RadioTrial[], [first]: readonly RadioTrial[]): readonly Reversal[] {
  const words = [
    ...new Set(ways.flatMap(({ changed }) => changed.flatMap(({ change }) => (change.isOfAll ? [change.words] : [])))),
  ];
  return words.flatMap((one) => {
    const changedIn = ({ changed }: RadioTrial) => changed.find(({ change }) => change.words === one);
    const lifeOf = (way: RadioTrial): Lifetime => changedIn(way)?.life ?? NO_LIFETIME;
    const [best] = ways.toSorted((a, b) => compareLifetimes(lifeOf(a), lifeOf(b), 0));
    return best === undefined || compareLifetimes(lifeOf(best), lifeOf(first!), CLEAR_MARGIN) >= 0
      ? []
      : [{ words: `${one}${changedIn(best)?.change.proviso ?? ""}`, of: undefined, better: best.way.name }];
  });
}
