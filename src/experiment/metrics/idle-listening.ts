/** The warning that idle listening hides what protocols do to lifetimes. */
import { canonical } from "../sweep/canonical.ts";
import type { Measures, Study } from "../sweep/study.ts";

/** Above this share of the energy, the rest is within the 5 % that count as no difference (`src/verdict/need.ts`). */
const IDLE_SHARE_MAX = 0.95;

type Energy = Pick<Measures, "energyJ" | "energyWithoutIdleListeningJ" | "airtimeS">;

/** The least share of idle listening among results; 0 where links take no time, since bytes are compared there. */
function leastIdleShare(results: readonly Energy[]): number {
  if (!results.some(({ airtimeS }) => airtimeS > 0)) return 0;
  const shares = results.map((one) => (one.energyJ > 0 ? 1 - one.energyWithoutIdleListeningJ / one.energyJ : 0));
  return shares.reduce((least, share) => Math.min(least, share));
}

/**
 * A warning where idle listening takes nearly all the energy of every protocol that is compared.
 * @param groups the results that are compared with each other: those of a run, or of each combination of a sweep's factors
 */
export function idleListeningWarnings(groups: readonly (readonly Energy[])[]): readonly string[] {
  const shares = groups.map(leastIdleShare).filter((share) => share > IDLE_SHARE_MAX);
  if (shares.length === 0) return [];
  const percent = Math.floor(100 * shares.reduce((least, share) => Math.min(least, share)));
  const where = shares.length < groups.length ? ` in ${shares.length} of ${groups.length} combinations of factors` : "";
  return [
    `Idle listening takes at least ${percent} % of every protocol's energy${where}, so lifetimes cannot differ by what is sent. Duty-cycle the receivers: add radio: { kind: ieee802154 } to a topology, or let the radio listen less often (radio.listening).`,
  ];
}

/** A study with that warning, where its results call for it. */
export function withIdleListeningWarning(study: Study): Study {
  const groups = Map.groupBy(study.arms, ({ circumstances }) => canonical(circumstances));
  const results = [...groups.values()].map((group) =>
    group.flatMap(({ worlds }) => worlds.flatMap((one) => one ?? [])),
  );
  const found = idleListeningWarnings(results.filter(({ length }) => length > 0));
  return found.length === 0 ? study : { ...study, warnings: [...study.warnings, ...found] };
}
