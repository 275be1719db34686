/**
 * Makes a refusal the only one. The loader stops at the first stage that fails, so this sets the refused settings aside, answers one question
 * after the other, and loads again each time. It corrects no error, since any replacement would be a guess.
 */

import { pathKeys } from "../../../models/base/setting-error.ts";
import { shellCommand } from "../../../models/base/shell-command.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { MAXIMUM_PROBLEMS, type ParsedYaml, parseYaml } from "../../scenario/parse-yaml.ts";
import { formatSettingPath, inCell, type ScenarioProblem, sortProblems, withHint } from "../../scenario/problem.ts";
import { isSettings, valueAt } from "../../scenario/shape.ts";
import type { SettingPath } from "../../scenario/value-error.ts";
import { formatAnswers, withAnswers } from "../answers.ts";
import { ScenarioLoader } from "../load.ts";
import { parseRespelt } from "../respell.ts";
import { rewriteYaml, withCommentAbove } from "../rewrite-yaml.ts";
import { VARIANTS } from "../variants.ts";
import { YamlLocator } from "../yaml-locator.ts";
import { type Finding, type PlacedAnswer, placeAnswer, setAside, type Trial, without } from "./trial.ts";

export interface Refusal {
  /** In the order of the file. */
  readonly problems: readonly ScenarioProblem[];
  /** The file with the first answer to each question; present if nothing else keeps it from running. */
  readonly completed?: string;
}

/** Returns the problems of a scenario's text, and on request also those of setting up its network. */
export type CheckText = (text: string, set: readonly string[], setsUp: boolean) => readonly ScenarioProblem[];

/** Our choices: twice what a file with every kind of question needs, and fewer for a file of hundreds of lines. */
const MAX_CHECKS = 100;
const MAX_CHECKED_CHARACTERS = 1_000_000;

const READERS_OF_MESSAGES = "compare protocols encoder audience verdict expect show duration sensor traffic";
const READERS_OF_LAYOUT = "channel plannedChannel radio routing rpl compare";

/** By setting, the others whose problems may only follow from its absence. */
const DEPENDENTS: { readonly [setting: string]: string } = {
  "sensor.kind": READERS_OF_MESSAGES,
  "sensor.baseline": READERS_OF_MESSAGES,
  "traffic.kind": READERS_OF_MESSAGES,
  "nodes.groups": `${READERS_OF_MESSAGES} radio`,
  "topology.kind": `${READERS_OF_LAYOUT} nodes.placement`,
  "nodes.placement.kind": "topology nodes",
  "nodes.mains": "radio",
  "nodes.relays": "radio",
  "radio.kind": "compare routing rpl",
  "encoder.kind": "protocols",
  "compare.deadband": "protocols expect",
  "verdict.require": "tune find verdict.also",
  protocols: "expect references find",
  tune: "radio protocols",
};

const contains = (outer: string, path: string): boolean =>
  `${path}.`.replaceAll("[", ".").startsWith(`${outer.replaceAll("[", ".")}.`);
const areRelated = (a: string, b: string): boolean => contains(a, b) || contains(b, a);
const isQuestion = ({ problem }: Finding): boolean => problem.question !== undefined;
const identify = ({ file, line, path, cause }: ScenarioProblem): string => `${file}:${line} ${path} ${cause}`;

/** A question, with the answers that end it. The trial went on with the first. */
interface Step {
  readonly problem: ScenarioProblem;
  readonly answers: readonly PlacedAnswer[];
}

/**
 * Returns all errors and questions that the valid sections allow, each once.
 * @returns `undefined` if the input is no scenario in YAML, or a stored one, for which nothing is asked
 */
export function findWholeRefusal(
  input: string | Uint8Array,
  { file, set }: { readonly file: string; readonly set: readonly string[] },
  check: CheckText,
): Refusal | undefined {
  const yaml = parseRespelt(input, file);
  if (!yaml.ok || !isSettings(yaml.value) || yaml.value.resolved === true) return undefined;
  const trial = { settings: yaml.value, set: new ScenarioLoader(input, { file }).respell(set) };
  return new RefusalSearch(yaml, file, trial, check).run();
}

class RefusalSearch {
  readonly #yaml: ParsedYaml;
  readonly #file: string;
  readonly #written: FreeSettings;
  readonly #check: CheckText;
  #trial: Trial;
  #checksLeft: number;
  readonly #checked = new WeakMap<Trial, readonly Finding[]>();
  readonly #errors = new Map<string, ScenarioProblem>();
  readonly #steps: Step[] = [];
  /** The paths of the settings that were set aside. */
  readonly #removed: string[] = [];
  /** The paths of the questions that no answer ends. */
  readonly #unanswerable = new Set<string>();

  constructor(yaml: ParsedYaml, file: string, trial: Trial, check: CheckText) {
    this.#yaml = yaml;
    this.#file = file;
    this.#written = trial.settings;
    this.#trial = trial;
    this.#check = check;
    this.#checksLeft = Math.min(MAX_CHECKS, Math.ceil(MAX_CHECKED_CHARACTERS / yaml.text.length));
  }

  run(): Refusal {
    let findings: readonly Finding[];
    do {
      findings = this.#findingsOf(this.#trial);
    } while (this.#checksLeft > 0 && this.#advance(findings));
    for (const finding of findings) if (!isQuestion(finding)) this.#report(finding.problem);
    const isOnlyAsked = findings.length === 0 && this.#errors.size === 0 && this.#steps.length > 0;
    if (isOnlyAsked) for (const { problem } of this.#findingsOf(this.#trial, true)) this.#report(problem);
    // Questions beyond the last check keep the loader's lines.
    const unchecked = findings
      .filter(isQuestion)
      .map(({ problem }) => problem)
      .filter((problem) => !this.#unanswerable.has(problem.path) && !this.#followsFromRemoved(problem));
    const all = [...this.#errors.values(), ...this.#steps.map((step) => this.#withLines(step)), ...unchecked];
    const problems = sortProblems(all.map(({ question, firstCell, ...problem }) => problem)).slice(0, MAXIMUM_PROBLEMS);
    const isComplete =
      isOnlyAsked && this.#errors.size === 0 && this.#steps.every(({ answers }) => !answers[0].overrides);
    return { problems, ...(isComplete && { completed: this.#completedText() }) };
  }

  /** Questions come first, since an error may only follow from one that is open. */
  #advance(findings: readonly Finding[]): boolean {
    // A swept value hides no question of the other cells, and its list must keep its order while it takes answers.
    const unswept = findings.filter(({ keys }) => keys[0] !== "sweep");
    return this.#answerNext(findings) || this.#setErrorsAside(unswept) || this.#setErrorsAside(findings);
  }

  /** Checks a trial, and locates its problems in the file as it was typed. */
  #findingsOf(trial: Trial, setsUp = false): readonly Finding[] {
    const known = setsUp ? undefined : this.#checked.get(trial);
    if (known !== undefined) return known;
    this.#checksLeft--;
    const text = rewriteYaml(this.#yaml.text, trial.settings);
    const [inTrial, inFile] = [parseYaml(text, this.#file) as ParsedYaml, this.#yaml].map(
      (yaml) => new YamlLocator(yaml),
    );
    const findings = this.#check(text, trial.set, setsUp).map((problem): Finding => {
      if (problem.file !== this.#file || problem.line === undefined) return { problem, keys: [] };
      const { path, about } = inTrial.findAt(problem.line, problem.column!);
      // A block begins at its first key, and a missing section is located at the start of the file.
      const named = pathKeys(problem.path.replaceAll(/\[(\d+)\]/gu, ".$1"));
      const isBlock = named.length < path.length && named.every((key, i) => key === path[i]);
      const isMissing = path.length === 1 && about === "key" && path[0] !== named[0] && path[0] !== problem.path;
      const { line, column } = isMissing ? { line: 1, column: 1 } : inFile.locate(path, about);
      return {
        problem: { ...problem, line, column },
        keys: isMissing ? [] : isBlock ? path.slice(0, named.length) : path,
      };
    });
    this.#checked.set(trial, findings);
    return findings;
  }

  #report(problem: ScenarioProblem): void {
    const key = identify(problem);
    if (!this.#errors.has(key) && !this.#followsFromRemoved(problem)) this.#errors.set(key, problem);
  }

  /** Whether a problem may be one of the trial alone. */
  #followsFromRemoved({ path, found }: ScenarioProblem): boolean {
    // A row's own radio or encoder is merged over the scenario's.
    const inherited = path.replace(/^protocols\.[^.]+\.(?=radio|rpl|encoder)/u, "");
    const dependsOn = (removed: string): boolean =>
      Object.entries(DEPENDENTS).some(
        ([setting, dependents]) =>
          contains(removed, setting) && dependents.split(" ").some((dependent) => contains(dependent, path)),
      );
    // A swept or overridden setting may have a wrong value in the file too.
    const others = this.#removed.filter((removed) => removed !== path || found === "nothing");
    return others.some((removed) => areRelated(removed, path) || areRelated(removed, inherited) || dependsOn(removed));
  }

  /** @returns whether the trial has changed */
  #setErrorsAside(findings: readonly Finding[]): boolean {
    const before = this.#trial;
    const errors = findings.filter((each) => !isQuestion(each));
    for (const { problem } of errors) this.#report(problem);
    // From the end, so that the earlier entries of a list keep their places.
    for (const finding of errors.toReversed()) {
      const { trial = this.#trial, path } = setAside(this.#trial, finding) ?? {};
      this.#trial = trial;
      if (path !== undefined) this.#removed.push(path);
    }
    return this.#trial !== before;
  }

  /** Answers the question that the loader asked first, so that the later ones are computed from that answer. @returns whether there was one */
  #answerNext(findings: readonly Finding[]): boolean {
    const [problem] = findings
      .map((finding) => finding.problem)
      .filter(({ question, path }) => question !== undefined && !this.#unanswerable.has(path))
      .toSorted((a, b) => a.question!.rank - b.question!.rank);
    if (problem === undefined) return false;
    const isShown = !this.#followsFromRemoved(problem);
    const answers = this.#findWorkingAnswers(problem);
    if (answers.length === 0) this.#unanswerable.add(problem.path);
    else this.#trial = answers[0].trial;
    if (isShown) this.#steps.push({ problem, answers });
    return true;
  }

  /** The answers that end a question, each at the first place where it does. One that adds an error is left out. */
  #findWorkingAnswers(asked: ScenarioProblem): readonly PlacedAnswer[] {
    const known = new Set(this.#findingsOf(this.#trial).map(({ problem }) => identify(problem)));
    const addedErrors = ({ trial }: PlacedAnswer): readonly ScenarioProblem[] =>
      this.#findingsOf(trial)
        .map(({ problem }) => problem)
        .filter((problem) => problem.question === undefined && !known.has(identify(problem)));
    const isAskedAgain = ({ problem }: Finding): boolean =>
      problem.question !== undefined &&
      problem.path === asked.path &&
      problem.firstCell?.index === asked.firstCell?.index;
    const working = asked.question!.answers.flatMap((answer) => {
      const isAnswered = ({ path }: ScenarioProblem) =>
        answer.values.some(([at]) => areRelated(formatSettingPath(at), path));
      const works = (placed: PlacedAnswer): boolean =>
        !this.#findingsOf(placed.trial).some(isAskedAgain) && !addedErrors(placed).some(isAnswered);
      return placeAnswer(answer, asked, this.#trial).find(works) ?? [];
    });
    // An error that follows every answer was only hidden by the question.
    const fewest = Math.min(...working.map((placed) => addedErrors(placed).length));
    return working.filter((placed) => addedErrors(placed).length === fewest);
  }

  /** The first answers that stand in the file. */
  #firstAnswers(steps: readonly Step[]) {
    return steps.flatMap(({ answers: [first] }) => (first === undefined || first.overrides ? [] : first.answer));
  }

  /** The file's settings, without a refused key whose value an answer puts under the right one. Any other would be lost in silence. */
  #withoutMovedKeys(): FreeSettings {
    const answered = this.#firstAnswers(this.#steps).flatMap(({ values }) => values);
    const isMoved = (keys: SettingPath): boolean =>
      answered.some(([at, value]) => at[0] === keys[0] && value === valueAt(this.#written, keys));
    return this.#removed.map(pathKeys).filter(isMoved).reduce(without, this.#written) as FreeSettings;
  }

  #withLines(step: Step): ScenarioProblem {
    const { problem, answers } = step;
    const { cell, firstCell, ...anywhere } = problem;
    if (answers.length === 0) return withHint(problem, NO_ANSWER);
    const inFile = answers.filter(({ overrides }) => overrides === undefined).map(({ answer }) => answer);
    if (inFile.length === 0) {
      const flags = answers.map(({ answer, overrides }) => {
        const options = overrides!.map((text) => shellCommand("--set", text));
        return `${options.join(" ")} # ${answer.comment}`;
      });
      return withHint(
        anywhere,
        ["An override replaces the file's section, so add one of these:", ...flags].join("\n  "),
      );
    }
    const own = withAnswers(
      this.#withoutMovedKeys(),
      this.#firstAnswers(this.#steps.filter((other) => other !== step)),
    );
    const asked = withHint(anywhere, formatAnswers(inFile, own));
    return inFile[0].values[0][0][1] === VARIANTS ? inCell(asked, firstCell!) : asked;
  }

  #completedText(): string {
    return this.#steps.reduce(
      (text, { problem, answers: [{ answer }] }) =>
        withCommentAbove(text, String(answer.values[0][0][0]), `${problem.path}: ${answer.comment}`),
      rewriteYaml(this.#yaml.text, this.#trial.settings),
    );
  }
}

const NO_ANSWER =
  "none of the usual answers suits all other settings and swept values, so write your own, or one in each variant";
