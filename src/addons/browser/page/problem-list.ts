/** Shows the errors and the open questions of a scenario. */
import { addStyleSheet, button, make } from "./dom.ts";

/** The start of a message: "site.yaml:3:1 " before a setting, and else "site.yaml:3:1: ". */
const POSITION = /^(.+?):(\d+):\d+:? /;

/**
 * Lists the messages of the engine. The further lines of a message are answers to paste, or after an empty one, a whole file.
 * @param onLine makes each message's line a button
 */
export function renderProblems(problems: readonly string[], onLine?: (line: number) => void): HTMLElement {
  addStyleSheet(STYLE);
  const items = problems.map((problem) => {
    const [message, ...answers] = problem.split("\n");
    const [start = "", file, line] = POSITION.exec(message) ?? [];
    const label = `${file}, line ${line}`;
    const position = line === undefined ? [] : [onLine ? button(label, () => onLine(Number(line))) : `${label}:`, " "];
    const blocks = answers[0] === "" ? [answers.slice(1).join("\n")] : answers.map((answer) => answer.trim());
    const lines = blocks.map((block) => make("pre", {}, make("code", {}, block)));
    return make("li", {}, ...position, message.slice(start.length), ...lines);
  });
  return make("ul", { class: "problems" }, ...items);
}

const STYLE = `
.problems{list-style:none;margin:.6rem 0;padding:0;overflow-wrap:anywhere}
.problems li{margin:.6rem 0;padding-left:.8rem;border-left:.25rem solid var(--c1,currentColor);max-width:none}
.problems pre{margin:.3rem 0;padding:.4rem .6rem;white-space:pre-wrap;user-select:all}
`;
