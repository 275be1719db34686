/** The paper's tables of headlines. */
import { TIE_FACTOR } from "./contest.ts";
import { limitName, limitValue, ratio, table } from "./format.ts";
import { CONDITIONS, type Condition, type Headline, nameOf } from "./headlines.ts";
import { type Contest, type Entrant, isEligible, missedLimits, type Winner } from "./standings.ts";

const listAny = (texts: readonly string[]) => new Intl.ListFormat("en-GB", { type: "disjunction" }).format(texts);

/** Names the limits that either side's mean is beyond; empty if there are none. */
export function describeMisses(condition: Condition, entrants: readonly Entrant[]): string {
  const texts = entrants.flatMap((entrant) => {
    const beyond = entrant.limits.filter(({ isMetByMean }) => !isMetByMean);
    const values = beyond.map(
      (one) => `${limitName(one)} ${limitValue(one)}${missedLimits(entrant).includes(one) ? "" : " (borderline)"}`,
    );
    return values.length === 0 ? [] : `${nameOf(condition, entrant.protocol)}: ${values.join(", ")}`;
  });
  return texts.join("; ");
}

/** The winner's name, or why there is none. */
export function winnerName(condition: Condition, contest: Contest): string {
  const { winner } = contest;
  return winner === "own" || winner === "rival" ? nameOf(condition, contest[winner].protocol) : winner;
}

/** Whether an undecided variation's estimate favours the headline's loser. */
function leansToLoser(winner: Winner, { winner: varied, ratio: { mean } }: Contest): boolean {
  return varied === "undecided" && (winner === "own" ? mean < 1 / TIE_FACTOR : winner === "rival" && mean > TIE_FACTOR);
}

/** Whether a variation gives another result. A wider or narrower interval alone does not. */
export function isFragile({ winner, variations }: Headline): boolean {
  const compatible = [winner, "undecided", ...(winner === "undecided" ? ["tie"] : [])];
  return variations.some((one) => !compatible.includes(one.winner) || leansToLoser(winner, one));
}

const isBeyondLimit = ({ limits }: Entrant) => limits.some(({ isMetByMean }) => !isMetByMean);

function describeRobustness(headline: Headline): string {
  const { condition, winner, variations } = headline;
  if (variations.length === 0) return "Not varied.";
  const hasLapsed = (one: Contest) => one.winner === "undecided" && isEligible(one.own) !== isEligible(one.rival);
  const nameIn = ({ protocol }: Entrant) =>
    nameOf(condition, protocol).replace(/^(full stack|tree|plain flood)$/, "the $1");
  const changed = variations.filter((one) => one.winner !== winner || hasLapsed(one));
  if (changed.length === 0) return winner === "undecided" ? "Stays undecided." : "Holds.";
  const outcomeOf = (one: Contest) => {
    if (hasLapsed(one) && [one.own, one.rival].every(isBeyondLimit)) return "Both miss a limit";
    if (hasLapsed(one)) return `A missed limit for ${nameIn(isEligible(one.own) ? one.rival : one.own)}`;
    if (leansToLoser(winner, one)) return `An uncertain lead for ${nameIn(winner === "own" ? one.rival : one.own)}`;
    if (one.winner === "undecided") return "Undecided";
    if (one.winner === "tie") return "A tie";
    if (one.winner === "neither") return "Both miss a limit";
    const name = nameIn(one[one.winner]);
    return isEligible(one.own) && isEligible(one.rival) ? `A win for ${name}` : `Only ${name} qualifies`;
  };
  const sentences = Array.from(
    Map.groupBy(changed, outcomeOf),
    ([outcome, all]) => `${outcome} with ${listAny(all.map(({ label }) => label))}.`,
  );
  return [...(isFragile(headline) ? ["**Fragile.**"] : []), ...sentences].join(" ");
}

/** A table of headlines with the same own protocol, and a note on the limits that were missed. */
export function headlineTable(headlines: readonly Headline[]): string {
  const sides = (
    [
      ["free", "÷ rival with free routes"],
      ["flood", "÷ plain flood"],
    ] as const
  ).filter(([key]) => headlines.some((one) => one[key]));
  const mark = (contest: Contest) => ([contest.own, contest.rival].some(isBeyondLimit) ? " †" : "");
  const rows = headlines.map((one) => [
    CONDITIONS[one.condition],
    nameOf(one.condition, one.rival.protocol),
    ratio(one.ratio) + mark(one),
    ...sides.map(([key]) => (one[key] ? ratio(one[key].ratio) + mark(one[key]) : "n/a")),
    `**${winnerName(one.condition, one)}**`,
    describeRobustness(one),
  ]);
  const notes = headlines.flatMap(({ condition, own, rival, free, flood }) => {
    const misses = describeMisses(
      condition,
      [own, rival, free?.rival, flood?.rival].filter((one) => one !== undefined),
    );
    return misses === "" ? [] : `† ${CONDITIONS[condition]}, ${misses}.`;
  });
  const own = nameOf(headlines[0].condition, headlines[0].own.protocol);
  const head = [
    "Condition",
    "Rival",
    `Lifetime, ${own} ÷ rival`,
    ...sides.map(([, title]) => title),
    "Winner",
    "Under other assumptions",
  ];
  return [table(head, rows), ...notes].join("\n\n");
}
