/** Accepted rows that together contain every pair of levels, except pairs that are refused even in the plainest setting. */
import { FACTOR_NAMES, FACTORS, type Factor, isAccepted, labelOf, PLAIN, type Row, scenarioOf } from "./scenarios.ts";

const LEVELS: Partial<Row>[] = FACTOR_NAMES.flatMap((factor) => FACTORS[factor].map((level) => ({ [factor]: level })));

/** Changes that lift most refusals of a pair which have a third factor as their cause. */
const REMEDIES: Partial<Row>[] = [
  {},
  { routing: "rpl" },
  { subscribers: "all" },
  { radio: "lorawan" },
  { radio: "links", workload: "none" },
  { workload: "bearing" },
  { workload: "questions" },
  { protocol: "module" },
  { protocol: "mqtt-sn" },
].filter((remedy) => Object.entries(remedy).every(([factor, level]) => FACTORS[factor].includes(level)));

/** These factors have so few pairs that they fit into the rows of the others. */
const OVERLAID: Factor[] = ["silent", "battery"];
const MAIN = FACTOR_NAMES.filter((factor) => !OVERLAID.includes(factor));

function pairsOf(row: Partial<Row>, factors = FACTOR_NAMES): string[] {
  const levels = factors.flatMap((factor) => (factor in row ? [`${factor}=${row[factor]}`] : []));
  return levels.flatMap((one, at) => levels.slice(at + 1).map((other) => `${one} ${other}`));
}

/** Starts a row from each pair that is not covered yet, and greedily gives its other factors the levels that cover the most. */
export function coverPairs(): { rows: Row[]; covered: number; refused: string[] } {
  const answers = new Map<string, boolean>();
  const accepts = (row: Row) => {
    if (!answers.has(labelOf(row))) answers.set(labelOf(row), isAccepted(scenarioOf(row)));
    return answers.get(labelOf(row))!;
  };
  const covered = new Set<string>();
  const gain = (row: Partial<Row>, factors: Factor[]) =>
    pairsOf(row, factors).filter((pair) => !covered.has(pair)).length;
  const pairs = LEVELS.flatMap((one, at) => LEVELS.slice(at + 1).map((other) => ({ ...one, ...other })));
  const settings = REMEDIES.flatMap((one, at) => REMEDIES.slice(at).map((other) => ({ ...PLAIN, ...one, ...other })));
  const rows: Row[] = [];
  for (const counted of [MAIN, FACTOR_NAMES])
    for (const pair of pairs) {
      const start = gain(pair, counted) > 0 && settings.map((setting) => ({ ...setting, ...pair })).find(accepts);
      if (!start) continue;
      let row = start;
      for (const factor of FACTOR_NAMES.filter((one) => !(one in pair))) {
        const factors = OVERLAID.includes(factor) ? FACTOR_NAMES : counted;
        const candidates = [row, ...FACTORS[factor].map((level) => ({ ...row, [factor]: level }))];
        row = candidates.sort((a, b) => gain(b, factors) - gain(a, factors)).find(accepts)!;
      }
      for (const one of pairsOf(row)) covered.add(one);
      rows.push(row);
    }
  return {
    rows,
    covered: covered.size,
    refused: pairs.flatMap((pair) => pairsOf(pair)).filter((pair) => !covered.has(pair)),
  };
}
