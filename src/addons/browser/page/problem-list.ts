/** Shows the errors and the open questions of a scenario. */
import { addStyleSheet, button, make } from "./dom.ts";
import { type OfferedAnswer, splitProblem } from "./offered-answers.ts";

/** What a list can do beside an editor. */
export interface ProblemActions {
  readonly onLine: (line: number) => void;
  readonly onAnswer: (answer: OfferedAnswer) => void;
}

/**
 * Lists the messages of the engine, with the answers that they offer.
 * @param actions adds a button to each line number and each answer
 */
export function renderProblems(problems: readonly string[], actions?: ProblemActions): HTMLElement {
  addStyleSheet(STYLE);
  const code = (text: string) => make("pre", {}, make("code", {}, text));
  const renderAnswer = (answer: OfferedAnswer): HTMLElement => {
    const label = answer.set === undefined ? "Use this file" : "Use this answer";
    const use = actions ? button(label, () => actions.onAnswer(answer)) : "";
    return make("div", { class: "problem-answer" }, use, code(answer.text));
  };
  const items = problems.map(splitProblem).map(({ position, text, answers, others }) => {
    const label = `${position?.file}, line ${position?.line}`;
    const start = position ? [actions ? button(label, () => actions.onLine(position.line)) : `${label}:`, " "] : [];
    return make("li", {}, ...start, text, ...answers.map(renderAnswer), ...others.map(code));
  });
  return make("ul", { class: "problems" }, ...items);
}

const STYLE = `
.problems{list-style:none;margin:.6rem 0;padding:0;overflow-wrap:anywhere}
.problems li{margin:.6rem 0;padding-left:.8rem;border-left:.25rem solid var(--c1,currentColor);max-width:none}
.problems pre{margin:.3rem 0;padding:.4rem .6rem;max-height:12rem;white-space:pre-wrap;user-select:all}
.problems button{color:var(--c0);border-color:var(--c0)}
.problems button:disabled{opacity:.5;cursor:default}
.problem-answer{display:flex;flex-wrap:wrap-reverse;gap:0 .6rem;align-items:end;margin-bottom:.4rem}
.problem-answer button{margin-top:.3rem;min-height:2.2rem}
.problem-answer pre{flex:1 1 18rem}
`;
