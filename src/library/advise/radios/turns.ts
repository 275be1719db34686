/** A condition under which another radio wins: another seed, board or setting, or a longer distance. */
import { compareLives, type Life, NO_LIFE } from "./life.ts";
import type { TriedWay } from "./tried.ts";

export interface Turn {
  /** "on Heltec V3 boards". */
  readonly words: string;
  /** The radio that the change applies to; `undefined` for all. */
  readonly of: string | undefined;
  /** The radio that then wins. */
  readonly better: string;
}

/** One run cannot resolve small differences. Our choice. */
const CLEARLY = 0.1;

export function turnsOf(ways: readonly TriedWay[], taken: readonly TriedWay[]): readonly Turn[] {
  const [first] = taken;
  if (first === undefined) return [];
  const rivals = ways.filter((one) => !taken.includes(one));
  return [...byChance(first, rivals), ...byOwnChange(taken, rivals), ...byCommonChange(ways, taken)];
}

function byChance({ lives }: TriedWay, rivals: readonly TriedWay[]): readonly Turn[] {
  return rivals.flatMap(({ way, lives: others }) => {
    const better = lives.filter((life, world) => compareLives(others[world] ?? NO_LIFE, life) < 0).length;
    return better === 0
      ? []
      : [{ words: `in ${better} of ${lives.length} simulations`, of: undefined, better: way.name }];
  });
}

/** Variations that drop the winner below another radio, or lift another above it. */
function byOwnChange(taken: readonly TriedWay[], rivals: readonly TriedWay[]): readonly Turn[] {
  const [first, ...alike] = taken as readonly [TriedWay, ...TriedWay[]];
  const [second] = [...alike, ...rivals];
  const worse = first.changed.flatMap(({ change, life }) =>
    change.isOfAll || second === undefined || compareLives(second.asIs, life, CLEARLY) >= 0
      ? []
      : [{ words: change.words, of: first.way.name, better: second.way.name }],
  );
  const better = rivals.flatMap(({ way, changed }) =>
    changed.flatMap(({ change, life }) =>
      change.isOfAll || compareLives(life, first.asIs, CLEARLY) >= 0
        ? []
        : [{ words: change.words, of: way.name, better: way.name }],
    ),
  );
  return [...worse, ...better];
}

function byCommonChange(ways: readonly TriedWay[], [first]: readonly TriedWay[]): readonly Turn[] {
  const words = [
    ...new Set(ways.flatMap(({ changed }) => changed.flatMap(({ change }) => (change.isOfAll ? [change.words] : [])))),
  ];
  return words.flatMap((one) => {
    const changedIn = ({ changed }: TriedWay) => changed.find(({ change }) => change.words === one);
    const lifeOf = (way: TriedWay): Life => changedIn(way)?.life ?? NO_LIFE;
    const [best] = ways.toSorted((a, b) => compareLives(lifeOf(a), lifeOf(b), 0));
    return best === undefined || compareLives(lifeOf(best), lifeOf(first!), CLEARLY) >= 0
      ? []
      : [{ words: `${one}${changedIn(best)?.change.proviso ?? ""}`, of: undefined, better: best.way.name }];
  });
}
