/** Decides which of a setting's ladders applies, both for the search and for the note on untuned settings. */

import type { Ladder, LadderScale, SiteTrait } from "../../../../models/base/ladder.ts";
import type { Parameter } from "../../../../models/base/parameters.ts";
import {
  holds,
  ladderConditions,
  type ProtocolSetting,
  type ProtocolSettings,
} from "../../../loader/tune/protocol-settings.ts";

/** The facts about a site that decide whether a ladder applies. */
export interface LadderFacts {
  /** A ladder that depends on an absent trait does not apply. */
  readonly traits: { readonly [trait in SiteTrait]?: boolean };
  /** Whether a shorter range has a cost, so that the settings that decide it may be tuned. */
  readonly mayTuneRange: boolean;
  /** Whether links keep their given strength at any transmit power. */
  readonly ignoresPower: boolean;
  hasScale(scale: LadderScale): boolean;
}

/** Whether a setting is a transmit power that cannot change the site's links. Its lowest value would always win. */
export function isPowerIgnored(parameter: Parameter, { ignoresPower }: LadderFacts): boolean {
  const setsRange = typeof parameter.tuning === "object" && parameter.tuning.setsRange === true;
  return ignoresPower && setsRange && parameter.type === "quantity" && parameter.dimension === "power";
}

/** Returns the ladder that applies, following `otherwise`. The caller checks the last one's `when`, which another parameter may yet meet. */
export function selectLadder(
  { path, parameter }: ProtocolSetting,
  view: ProtocolSettings,
  facts: LadderFacts,
): Ladder | undefined {
  const applies = (ladder: Ladder): boolean =>
    Object.entries(ladder.site ?? {}).every(([trait, is]) => facts.traits[trait as SiteTrait] === is) &&
    (ladder.otherwise === undefined || ladderConditions(ladder, path).every((condition) => holds(condition, {}, view)));
  let ladder = typeof parameter.tuning === "object" ? parameter.tuning : undefined;
  while (ladder !== undefined && !applies(ladder)) ladder = ladder.otherwise;
  if (ladder === undefined || (ladder.values ?? ladder.from ?? ladder.presets) === undefined) return undefined;
  if ((ladder.setsRange && !facts.mayTuneRange) || isPowerIgnored(parameter, facts)) return undefined;
  return ladder.times === undefined || facts.hasScale(ladder.times) ? ladder : undefined;
}
