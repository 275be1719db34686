/**
 * Measures how often a study's conclusion is wrong when it is checked after every seed, and how many seeds it needs to settle.
 * It uses real differences between protocols, shifted so that the true value is known.
 * Usage: npm run bench -- errors [--studies 2000] [--worlds 40]
 * Prints Markdown tables; exits with code 1 if a conclusion about the median is wrong in more than 5 % of the studies.
 */

import { formatShare } from "../../../models/base/number-format.ts";
import {
  ALPHA,
  errorRate,
  judge,
  judgeWithDrops,
  LIMIT,
  ordinaryTInterval,
  REAL_PAIRS,
  recentred,
  tSequenceAlone,
  withStorms,
  worldsToSettle,
} from "./error-rates.ts";
import { numberOf, optionsOf } from "./options.ts";

const values = optionsOf({
  studies: { type: "string", default: "2000" },
  worlds: { type: "string", default: "40" },
});
const studies = numberOf("studies", values.studies, { least: 1, isWhole: true });
const worlds = numberOf("worlds", values.worlds, { least: 1, isWhole: true });
const LEADS = [0.4, 0.2, 0.1, 0];

const percent = (share: number) => formatShare(share, 1);
const row = (cells: readonly string[]) => console.log(`| ${cells.join(" | ")} |`);
let worst = 0;

console.log(`Wrong verdicts in ${studies} studies, looked at after each of ${worlds} worlds\n`);
row(["differences", "truth", "typical world", "with drops", "average", "t-sequence alone", "ordinary t-interval"]);
row(["---", "---", "---:", "---:", "---:", "---:", "---:"]);
for (const { name, logRatios } of REAL_PAIRS) {
  for (const [weather, population] of [
    ["", logRatios],
    [", storms", withStorms(logRatios)],
  ] as const) {
    for (const truth of [0, LIMIT]) {
      const trial = { truth, worlds, studies };
      const typical = recentred(population, truth);
      const wrong = errorRate({ ...trial, population: typical, judge });
      const withDrops = errorRate({ ...trial, population: typical, judge: judgeWithDrops });
      worst = Math.max(worst, wrong, withDrops);
      row([
        name + weather,
        truth === 0 ? "equal" : "the margin",
        percent(wrong),
        percent(withDrops),
        percent(errorRate({ ...trial, population: recentred(population, truth, "mean"), judge })),
        percent(errorRate({ ...trial, population: typical, judge: tSequenceAlone })),
        percent(errorRate({ ...trial, population: typical, judge: ordinaryTInterval })),
      ]);
    }
  }
}

console.log("\nWorlds until a verdict is settled: median (nine of ten studies)\n");
row(["differences", ...LEADS.map((lead) => (lead === 0 ? "equal" : `${100 * lead} % less`))]);
row(["---", ...LEADS.map(() => "---:")]);
for (const { name, logRatios } of REAL_PAIRS) {
  const cells = LEADS.map((lead) => {
    const population = recentred(logRatios, Math.log(1 - lead));
    const settled = worldsToSettle({ population, worlds, studies, judge });
    const at = (part: number) => {
      const count = settled[Math.ceil(part * studies) - 1];
      return Number.isFinite(count) ? String(count) : `> ${worlds}`;
    };
    return `${at(0.5)} (${at(0.9)})`;
  });
  row([name, ...cells]);
}
process.exitCode = worst > ALPHA ? 1 : 0;
