/**
 * Whether answers say no more than is true: `advise` and `sweep` on logs and scenarios of known making, held against worlds that
 * they never saw and against what the logs' sensors measured afterwards.
 * Usage: npm run check:answers -- [--quick] [--only NAME,NAME] [--program FILE] [--time 180]
 * Prints a table; the exit code is 1 where a goal is missed.
 */
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { stringify } from "yaml";
import { numberOf, optionsOf } from "../../../bench/options.ts";
import { advised, armsIn, type Said, swept, type Told } from "./ask.ts";
import {
  DIFFERENCE,
  goalsOf,
  type Held,
  heldAgainst,
  isBetterNamed,
  isSlight,
  type Score,
  type Truth,
} from "./compare.ts";
import { contendersIn } from "./contenders.ts";
import { LOG_CASES, type LogCase } from "./log-cases.ts";
import { madeLogs } from "./made-log.ts";
import { SWEEP_CASES, type SweepCase } from "./sweep-cases.ts";
import { freshWorlds } from "./truth.ts";
import { falseWords } from "./words.ts";

const OWN_PROGRAM = resolve(import.meta.dirname, "../../../../src/cli/resonance.mjs");

const values = optionsOf({
  quick: { type: "boolean", default: false },
  only: { type: "string", default: "" },
  program: { type: "string", default: OWN_PROGRAM },
  time: { type: "string", default: "180" },
});
const timeS = numberOf("time", values.time, { least: 1 });
const program = resolve(values.program);
const names = values.only.split(",").filter((name) => name !== "");

const folder = resolve("out/answers");
/** Answers of different programs lie apart; truths are the same for all. */
const asked = join(folder, createHash("sha256").update(program).digest("hex").slice(0, 8));
const truths = join(folder, "truth");

const score = { claims: 0, failed: 0, slight: 0, different: 0, named: 0 };
let answers = 0;

/** One answer with what fresh worlds say of it. */
interface Judged {
  readonly said: Said;
  readonly held: Held;
  readonly isNamed: boolean | undefined;
}

async function ofLog({ name, form = "columns", process, options }: LogCase): Promise<readonly Judged[]> {
  const home = join(asked, name);
  mkdirSync(home, { recursive: true });
  const files = madeLogs(process, form, name).map(({ text, alarms }, part) => {
    const file = join(home, part === 0 ? "log.csv" : "continuation.csv");
    writeFileSync(file, text);
    return { file, alarms };
  });
  const [log, continuation] = files;
  const told = await advised(program, log!.file, { options, folder: join(home, "advice"), timeS });
  return await judged(told, [
    { name: "fresh worlds", log: log!.file },
    { name: "what followed", log: continuation!.file, alarms: continuation!.alarms },
  ]);
}

async function ofSweep({ name, scenario }: SweepCase): Promise<readonly Judged[]> {
  const home = join(asked, name);
  mkdirSync(home, { recursive: true });
  const file = join(home, "scenario.yaml");
  // What is `undefined` is left out.
  writeFileSync(file, stringify({ title: name, ...JSON.parse(JSON.stringify(scenario)) }));
  return await judged(await swept(program, file, join(home, "sweep")), [{ name: "fresh worlds" }]);
}

/** Fresh worlds to simulate. */
type Source = Omit<Truth, "arms"> & { readonly log?: string };

async function judged({ said, study, scenario }: Told, sources: readonly Source[]): Promise<readonly Judged[]> {
  const found: Judged[] = [];
  for (const one of said) {
    const { answer, arms, needs } = one;
    const mayMiss = study.verdict?.mayMiss;
    const named = new Set(armsIn(answer));
    const contenders = contendersIn(arms, { need: needs[0]!, mayMiss, named });
    const all: Truth[] = [];
    for (const { log, ...source } of sources) {
      const options = { scenario, folder: truths, ...(log !== undefined && { log }) };
      all.push({ ...source, arms: await freshWorlds(contenders, options) });
    }
    found.push({
      said: one,
      held: heldAgainst(answer, all, needs),
      isNamed: isBetterNamed(answer, contenders, { truth: all[0]!, needs, mayMiss }),
    });
  }
  return found;
}

function tell(name: string, { said, held, isNamed }: Judged): void {
  const { headline, arms } = said;
  const { checked, wrong } = held;
  answers++;
  score.claims += checked;
  score.failed += wrong.length;
  score.slight += wrong.filter(isSlight).length;
  if (isNamed !== undefined) score.different++;
  if (isNamed) score.named++;
  const better = isNamed === undefined ? "–" : isNamed ? "yes" : "NO";
  console.log(`| ${name} | ${headline} | ${checked} | ${wrong.length} | ${better} |`);
  for (const one of wrong) console.log(`|  | ↳ ${falseWords(one, arms)} | | | |`);
}

function summary({ claims, failed, slight, different, named }: Score): void {
  const { isTrue, isUseful } = goalsOf(score);
  const share = (part: number, of: number) => (of === 0 ? "–" : `${((100 * part) / of).toFixed(1)} %`);
  console.log(`\n${claims} claims in ${answers} answers, ${(claims / Math.max(1, answers)).toFixed(1)} each.`);
  console.log(`False: ${failed} (${share(failed, claims)}; at most 5 %): ${isTrue ? "met" : "MISSED"}.`);
  if (slight > 0)
    console.log(`  ${slight} of these are off by less than 5 %, which verdicts call equal; they count as false.`);
  console.log(
    `The better one named where protocols differ by ${100 * DIFFERENCE} % or more: ${named} of ${different} (${share(named, different)}; at least 90 %): ${isUseful ? "met" : "MISSED"}.`,
  );
  process.exitCode = isTrue && isUseful ? 0 : 1;
}

const isAsked = ({ name, isQuick }: { name: string; isQuick?: true }) =>
  (names.length === 0 || names.includes(name)) && (!values.quick || isQuick === true);
const cases = [
  ...SWEEP_CASES.filter(isAsked).map((one) => ({ name: one.name, answered: () => ofSweep(one) })),
  ...LOG_CASES.filter(isAsked).map((one) => ({ name: one.name, answered: () => ofLog(one) })),
];

console.log("| case | answer | claims | false | better one named |\n| --- | --- | ---: | ---: | --- |");
let broken = 0;
for (const { name, answered } of cases) {
  try {
    for (const answer of await answered()) tell(name, answer);
  } catch (error) {
    broken++;
    console.log(`| ${name} | no answer: ${(error as Error).message.replaceAll("\n", " ")} | | | |`);
  }
}
summary(score);
if (broken > 0) console.log(`${broken} cases have no answer: mend these first.`);
if (broken > 0 || cases.length === 0) process.exitCode = 1;
