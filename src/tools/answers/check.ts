/**
 * Checks the claims of `advise` and `sweep` on synthetic logs and scenarios against fresh seeds,
 * and against a held-out continuation of each log.
 * Usage: npm run check:answers -- [--quick] [--only NAME,NAME] [--program FILE] [--time 180]
 * Prints a table; the exit code is 1 where a goal is missed.
 */
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { stringify } from "yaml";
import { choiceOf, numberOf, optionsOf } from "../bench/options.ts";
import { formatFalseClaim } from "./claim-text.ts";
import {
  type ClaimCheck,
  checkClaims,
  DIFFERENCE,
  goalsOf,
  isBetterNamed,
  isSlight,
  type Score,
  type Truth,
} from "./compare.ts";
import { contendersIn } from "./contenders.ts";
import { LOG_CASES, type LogCase } from "./log-cases.ts";
import { armsIn, type GroupAnswer, type ProgramOutput, runAdvise, runSweep } from "./run-cli.ts";
import { SWEEP_CASES, type SweepCase } from "./sweep-cases.ts";
import { generateLogs } from "./synthetic-log.ts";
import { simulateFreshSeeds } from "./truth.ts";

const OWN_PROGRAM = resolve(import.meta.dirname, "../../cli/resonance.mjs");

const values = optionsOf({
  quick: { type: "boolean", default: false },
  only: { type: "string", default: "" },
  program: { type: "string", default: OWN_PROGRAM },
  time: { type: "string", default: "180" },
});
const timeS = numberOf("time", values.time, { least: 1 });
const program = resolve(values.program);
const knownNames = [...LOG_CASES, ...SWEEP_CASES].map(({ name }) => name);
const names = values.only
  .split(",")
  .filter((name) => name !== "")
  .map((name) => choiceOf("only", name, knownNames));

const folder = resolve("out/answers");
/** Each program has its own output folder; the reference results are shared. */
const answersFolder = join(folder, createHash("sha256").update(program).digest("hex").slice(0, 8));
const truths = join(folder, "truth");

const score = { claims: 0, failed: 0, slight: 0, different: 0, named: 0 };
let answers = 0;

/** One answer, checked against fresh seeds. */
interface CheckedAnswer {
  readonly group: GroupAnswer;
  readonly claimCheck: ClaimCheck;
  readonly isNamed: boolean | undefined;
}

async function ofLog({ name, form = "columns", process, options }: LogCase): Promise<readonly CheckedAnswer[]> {
  const home = join(answersFolder, name);
  mkdirSync(home, { recursive: true });
  const files = generateLogs(process, form, name).map(({ text, alarms }, part) => {
    const file = join(home, part === 0 ? "log.csv" : "continuation.csv");
    writeFileSync(file, text);
    return { file, alarms };
  });
  const [log, continuation] = files;
  const output = await runAdvise(program, log!.file, { options, folder: join(home, "advice"), timeS });
  return await checkAnswers(output, [
    { name: "fresh seeds", log: log!.file },
    { name: "the continuation", log: continuation!.file, alarms: continuation!.alarms },
  ]);
}

async function ofSweep({ name, scenario, isTie }: SweepCase): Promise<readonly CheckedAnswer[]> {
  const home = join(answersFolder, name);
  mkdirSync(home, { recursive: true });
  const file = join(home, "scenario.yaml");
  // What is `undefined` is left out.
  writeFileSync(file, stringify({ title: name, ...JSON.parse(JSON.stringify(scenario)) }));
  const output = await runSweep(program, file, join(home, "sweep"));
  const checked = await checkAnswers(output, [{ name: "fresh seeds" }]);
  for (const { group, claimCheck } of checked) {
    if (claimCheck.checked === 0) throw new Error(`"${group.headline}" has no claim to check.`);
    if (isTie && group.answer.recommended.length !== group.arms.length)
      throw new Error(`"${group.headline}" does not recommend all of the identical protocols.`);
  }
  return checked;
}

/** A set of reference runs to simulate. */
type Source = Omit<Truth, "arms"> & { readonly log?: string };

async function checkAnswers(
  { groups, study, scenario }: ProgramOutput,
  sources: readonly Source[],
): Promise<readonly CheckedAnswer[]> {
  const found: CheckedAnswer[] = [];
  for (const one of groups) {
    const { answer, arms, needs } = one;
    // Without a number, the limit is relative to the best arm.
    const mayMiss = study.verdict?.mayMiss === "as-the-best" ? undefined : study.verdict?.mayMiss;
    const named = new Set(armsIn(answer));
    const contenders = contendersIn(arms, { need: needs[0]!, mayMiss, named });
    const all: Truth[] = [];
    for (const { log, ...source } of sources) {
      const options = { scenario, folder: truths, ...(log !== undefined && { log }) };
      all.push({ ...source, arms: await simulateFreshSeeds(contenders, options) });
    }
    found.push({
      group: one,
      claimCheck: checkClaims(answer, all, needs),
      isNamed: isBetterNamed(answer, contenders, { truth: all[0]!, needs, mayMiss }),
    });
  }
  return found;
}

function printAnswer(name: string, { group, claimCheck, isNamed }: CheckedAnswer): void {
  const { headline, arms } = group;
  const { checked, wrong } = claimCheck;
  answers++;
  score.claims += checked;
  score.failed += wrong.length;
  score.slight += wrong.filter(isSlight).length;
  if (isNamed !== undefined) score.different++;
  if (isNamed) score.named++;
  const better = isNamed === undefined ? "–" : isNamed ? "yes" : "NO";
  console.log(`| ${name} | ${headline} | ${checked} | ${wrong.length} | ${better} |`);
  for (const one of wrong) console.log(`|  | ↳ ${formatFalseClaim(one, arms)} | | | |`);
}

function summary({ claims, failed, slight, different, named }: Score): void {
  const { isTrue, isUseful } = goalsOf(score);
  const share = (part: number, of: number) => (of === 0 ? "–" : `${((100 * part) / of).toFixed(1)} %`);
  console.log(`\n${claims} claims in ${answers} answers, ${(claims / Math.max(1, answers)).toFixed(1)} each.`);
  console.log(`False: ${failed} (${share(failed, claims)}; at most 5 %): ${isTrue ? "met" : "MISSED"}.`);
  if (slight > 0)
    console.log(`  ${slight} of these are off by less than 5 %, the equivalence margin; they count as false.`);
  console.log(
    `The better one named where protocols differ by ${100 * DIFFERENCE} % or more: ${named} of ${different} (${share(named, different)}; at least 90 %): ${isUseful ? "met" : "MISSED"}.`,
  );
  process.exitCode = isTrue && isUseful ? 0 : 1;
}

const isSelected = ({ name, isQuick }: { name: string; isQuick?: true }) =>
  (names.length === 0 || names.includes(name)) && (!values.quick || isQuick === true);
const cases = [
  ...SWEEP_CASES.filter(isSelected).map((one) => ({ name: one.name, answered: () => ofSweep(one) })),
  ...LOG_CASES.filter(isSelected).map((one) => ({ name: one.name, answered: () => ofLog(one) })),
];

console.log("| case | answer | claims | false | better one named |\n| --- | --- | ---: | ---: | --- |");
let broken = 0;
for (const { name, answered } of cases) {
  try {
    for (const answer of await answered()) printAnswer(name, answer);
  } catch (error) {
    broken++;
    console.log(`| ${name} | no answer: ${(error as Error).message.replaceAll("\n", " ")} | | | |`);
  }
}
summary(score);
if (broken > 0) console.log(`${broken} cases have no answer: fix these first.`);
if (broken > 0 || cases.length === 0) process.exitCode = 1;
