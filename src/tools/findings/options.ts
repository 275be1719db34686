/** The command line of `npm run findings`. */
import { parseArgs } from "node:util";
import { read } from "../project.ts";
import { parseContent } from "./scenario-content.ts";
import { QUESTIONS } from "./studies.ts";
import { missingRecording, SUMMARY_NAMES } from "./summary.ts";
import { TOPICS, topicOf } from "./topics/index.ts";

const QUESTION_NAMES = Object.keys(QUESTIONS);
const TOPIC_NAMES = TOPICS.map(({ name }) => name);

export const USAGE = `Usage: npm run findings -- [NAME...] [--tune | --vary] [--row A,B] [--only A,B] [--stale] [--workers N]
Without options, it confirms the stored settings on fresh seeds.
  --tune    runs the grids, and stores and confirms each protocol's best setting
  --vary    runs the stored settings under other assumptions
  --row     only these rows
  --only    only these protocols
  --stale   keeps the stored results that are up to date
Questions: ${QUESTION_NAMES.join(", ")}.
Studies: ${SUMMARY_NAMES.join(", ")}.
The name of a page selects its studies: ${TOPIC_NAMES.join(", ")}.
"paper" only rewrites the pages from the stored summaries.`;

export const needsRecording = (name: string) =>
  `The study ${name} needs ${missingRecording(name)} in the folder that RESONANCE_DATA names; CONTRIBUTING.md describes the file.`;

function requireKnown(noun: string, given: readonly string[] | undefined, known: readonly string[]): void {
  const unknown = given?.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new Error(`There is no ${noun} "${unknown}". Choose from: ${[...new Set(known)].join(", ")}.`);
}

/** @throws if the arguments are invalid, or one of them would have no effect */
export function parseOptions(args: readonly string[]) {
  const [flag, list] = [{ type: "boolean" }, { type: "string", multiple: true }] as const;
  const { positionals, values } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { workers: { type: "string" }, tune: flag, vary: flag, stale: flag, row: list, only: list },
  });
  if (values.tune && values.vary) throw new Error("Run --tune first, and then --vary.");
  if (!/^[1-9]\d*$/.test(values.workers ?? "1")) throw new Error("--workers must be a whole number of at least 1.");
  const [rows, only] = [values.row, values.only].map((texts) => texts?.flatMap((text) => text.split(",")));
  const isForQuestions = values.tune || values.vary || rows !== undefined || only !== undefined;
  const available = isForQuestions ? QUESTION_NAMES : [...QUESTION_NAMES, ...SUMMARY_NAMES];
  if (isForQuestions) requireKnown("question", positionals, available);
  else requireKnown("study", positionals, [...available, ...TOPIC_NAMES, "paper"]);
  const lacking = positionals.find((name) => missingRecording(name));
  if (lacking !== undefined) throw new Error(needsRecording(lacking));

  const isNamed = (name: string) => positionals.some((one) => one === name || one === topicOf(name)?.name);
  const names = available.filter((name) => positionals.length === 0 || isNamed(name));
  const questions = names.flatMap((name) => QUESTIONS[name] ?? []);
  requireKnown(
    "row",
    rows,
    questions.flatMap((question) => Object.keys(question.rows)),
  );
  requireKnown(
    "protocol",
    only,
    questions.flatMap(({ file }) => Object.keys(parseContent(read(file)).protocols)),
  );
  const mode = values.tune ? "tune" : values.vary ? "vary" : "confirm";
  const workers = values.workers === undefined ? undefined : Number(values.workers);
  return { names, mode, rows, only, workers, isStaleOnly: values.stale } as const;
}
