/** Splits a refusal's message into its parts. The engine sends it as the command line prints it. */

/** What a user may paste into the scenario. */
export interface OfferedAnswer {
  /** As YAML. */
  readonly text: string;
  /** The same as overrides, each of which replaces a section. Absent if the text is the whole file. */
  readonly set?: readonly string[];
}

export interface ProblemMessage {
  readonly position: { readonly file: string; readonly line: number } | undefined;
  readonly text: string;
  readonly answers: readonly OfferedAnswer[];
  /** Further lines that are no YAML, such as a command. */
  readonly others: readonly string[];
}

/** The start of a message: "site.yaml:3:1 " before a setting, and else "site.yaml:3:1: ". */
const POSITION = /^(.+?):(\d+):\d+:? /;
const SECTION = /^(\w+): /;
/** Only the first line of an answer has a comment, but a quoted text may hold the same sign. */
const QUOTED = /"(?:[^"\\]|\\.)*"/g;

export function splitProblem(problem: string): ProblemMessage {
  const [message, ...further] = problem.split("\n");
  const [start = "", file, line] = POSITION.exec(message) ?? [];
  const head = {
    position: line === undefined ? undefined : { file, line: Number(line) },
    text: message.slice(start.length),
  };
  if (further[0] === "") return { ...head, answers: [{ text: `${further.slice(1).join("\n")}\n` }], others: [] };
  const groups: string[][] = [];
  const others: string[] = [];
  for (const text of further.map((text) => text.trim())) {
    if (!SECTION.test(text)) others.push(text);
    else if (groups.length === 0 || text.replace(QUOTED, "").includes(" # ")) groups.push([text]);
    else groups.at(-1)!.push(text);
  }
  const answers = groups.map((lines) => ({
    text: lines.join("\n"),
    set: lines.map((text) => text.replace(SECTION, "$1=")),
  }));
  return { ...head, answers, others };
}
