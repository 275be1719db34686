/** What a conclusion must know of a search, whether the study made it, or its scenario is a search's result. */

import type { Parameters, Study } from "../study.ts";
import type { ProtocolSearch, TunedProtocol } from "./summary.ts";

const MODES = /^radio\.(listening|leaves)$/u;

/** Returns an entry for each protocol that had something to choose, over all of its searches. */
export function listTunedProtocols(searches: readonly ProtocolSearch[]): readonly TunedProtocol[] {
  const choosing = searches.filter(({ settings }) => Object.keys(settings).length > 0);
  return Array.from(
    Map.groupBy(choosing, ({ protocol }) => protocol),
    ([protocol, own]) => ({
      protocol,
      radio: [...new Set(own.flatMap(listChosenRadio))],
      ...(own.some(({ isBudgetSpent }) => isBudgetSpent) && { cutShort: true }),
    }),
  );
}

function listChosenRadio({ settings, listening }: ProtocolSearch): readonly string[] {
  const groups = Object.keys(settings).flatMap((path) => /^radio\.[^.]+/u.exec(path) ?? []);
  return groups.filter((path) => !(listening?.isWritten && MODES.test(path)));
}

/** Returns `undefined` if no search chose settings for the protocol with these factors. */
export function findTuned(
  { search, tuned }: Pick<Study, "search" | "tuned">,
  protocol: string,
  factors: Parameters,
): TunedProtocol | undefined {
  const own = search?.searches.filter((other) => hasFactors(other, factors));
  return (own ? listTunedProtocols(own) : tuned)?.find((entry) => entry.protocol === protocol && !entry.isEdited);
}

/** Whether a search was made at these factors. It can have more, on which its protocol does not depend. */
export function hasFactors(search: ProtocolSearch, factors: Parameters): boolean {
  return Object.entries(factors).every(([path, value]) => search.factors[path] === value);
}
