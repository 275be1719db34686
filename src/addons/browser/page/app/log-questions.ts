/** The form that asks what an uploaded log's columns mean. */

import {
  type ColumnChoice,
  type ColumnQuestion,
  remainingChoices,
  toAnswer,
} from "../../../../input/log/column-question.ts";
import { make } from "../dom.ts";
import type { FormValues } from "./log-form.ts";

/**
 * A list for each question, with what the answers above it leave open. Those that get no answer are asked again.
 * @param onAnswers receives the values of the format's fields
 */
export function createQuestionForm(
  questions: readonly ColumnQuestion[],
  onAnswers: (answers: FormValues) => void,
): HTMLFormElement {
  const fields = questions.map(createQuestionField);
  // Later answers can wait, but without the first one nothing would happen.
  fields[0].element.querySelector("select")!.required = true;
  const form = make(
    "form",
    { class: "log-questions" },
    make("p", {}, "This log can be read in several ways."),
    ...fields.map(({ element }) => element),
    make("p", {}, make("button", { type: "submit", class: "log-go" }, "Read the log")),
  );
  const readAnswers = (): FormValues => {
    const answers = fields.map(({ answer }, at) => [questions[at].flag, answer()]);
    return Object.fromEntries(answers.filter(([, answer]) => answer !== undefined));
  };
  const narrowAll = (): void => {
    const earlier: ColumnChoice[] = [];
    for (const [at, { narrow, chosen }] of fields.entries()) {
      narrow(remainingChoices(questions[at], earlier, readAnswers()));
      earlier.push(...[chosen() ?? []].flat());
    }
  };
  narrowAll();
  form.addEventListener("change", narrowAll);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    onAnswers(readAnswers());
  });
  return form;
}

function createQuestionField({ flag, text, choices }: ColumnQuestion) {
  const options = choices.map(({ name, about }) => make("option", { value: name }, `${name}: ${about}`));
  const columns = make("select", { name: `ask-${flag}` }, make("option", { value: "" }, "choose …"), ...options);
  const values = make("div");
  const chosen = (): ColumnChoice | undefined => choices[columns.selectedIndex - 1];
  columns.addEventListener("change", () => {
    const attributes = { type: flag === "metric" ? "radio" : "checkbox", name: `ask-${flag}-values` };
    const boxes = (chosen()?.values ?? []).map((value) =>
      make("label", {}, make("input", { ...attributes, value }), ` ${value} `),
    );
    values.replaceChildren(...boxes);
  });
  const answer = (): string | undefined => {
    const choice = chosen();
    const picked = Array.from(values.querySelectorAll<HTMLInputElement>("input:checked"), ({ value }) => value);
    if (choice?.values === undefined) return choice?.name;
    return picked.length === 0 ? undefined : toAnswer(flag, choice, picked);
  };
  const list = make("div", { class: "log-fields" }, make("label", {}, make("span", {}, text), columns));
  const element = make("div", {}, list, values);
  const narrow = (left: readonly ColumnChoice[]): void => {
    element.hidden = left.length === 0;
    for (const [at, option] of options.entries()) option.hidden = option.disabled = !left.includes(choices[at]);
    if (left.some((choice) => choice === chosen())) return;
    columns.selectedIndex = 0;
    values.replaceChildren();
  };
  return { element, answer, chosen, narrow };
}
