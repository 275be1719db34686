/** View of an uploaded log: a form about the deployment, the advice, and how the log was parsed. */

import { formatCountOf } from "../../../../../models/base/number-format.ts";
import { make } from "../dom.ts";
import { readFields, writeFields } from "../drafts.ts";
import type { PageEngine } from "../engine/client.ts";
import type { EngineResponse, LogDescription, UploadedLog } from "../messages.ts";
import { type AdviceFollowUp, AdviceSession } from "./advice-session.ts";
import type { PageExample } from "./example.ts";
import {
  ADVANCED_FIELDS,
  DEPLOYMENT_FIELDS,
  FieldSet,
  type FormValues,
  LOG_FORMAT_FIELDS,
  optionsToFieldNames,
} from "./log-form.ts";
import { createQuestionForm } from "./log-questions.ts";

/**
 * Mounts the view.
 * @param example set if the log is one of the page's examples
 * @returns a function that unmounts it
 */
export function mountLogView(
  container: HTMLElement,
  engine: PageEngine,
  log: Pick<UploadedLog, "name" | "text">,
  example: PageExample | undefined,
  follow: AdviceFollowUp,
): () => void {
  const presets = example?.presets ?? {};
  const summary = make("p", { role: "status", class: "log-gist" }, "Reading the log …");
  const errorLine = make("p", { role: "alert", class: "log-trouble" });
  const stored = readFields(log);
  const { form, submit, deployment, advanced } = createForm(presets, stored);
  const typedValues = (): FormValues => ({ ...deployment.values, ...advanced.values });
  /** The quantity that was read last, for which the alarm is meant. */
  let alarmed = stored?.quantity;
  const keepFields = (): void => writeFields(log, { ...typedValues(), quantity: alarmed });
  const formatFields = new FieldSet(LOG_FORMAT_FIELDS, presets);
  const showErrors = (problems: readonly string[]): void => {
    errorLine.textContent = problems.map(optionsToFieldNames).join(" ");
    if (problems.length > 0) errorLine.scrollIntoView({ block: "nearest" });
  };
  const advice = new AdviceSession(engine, {
    follow,
    showErrors,
    onBusy: (isBusy) => {
      submit.disabled = isBusy;
    },
  });
  let stopReading = (): void => {};
  const currentLog = (): UploadedLog => ({ ...log, hints: toParseOptions(formatFields.values) });
  const parseDetails = new ParseDetailsView(formatFields);
  const questions = make("div");
  const onAnswers = (answers: FormValues): void => {
    for (const [name, value = ""] of Object.entries(answers)) formatFields.set(name, value);
    inspect();
  };
  const showSummary = ({ gist = "", sensors, quantity }: LogDescription): void => {
    summary.textContent = gist;
    const { alarm } = deployment.values;
    const isOfAnother = alarm !== undefined && alarmed !== undefined && alarmed !== quantity;
    if (isOfAnother) {
      summary.append(` The alarm ${alarm} was for “${alarmed}”, and has been cleared.`);
      deployment.set("alarm", "");
    }
    alarmed = quantity;
    keepFields();
    deployment.setPlaceholder("nodes", sensors === undefined ? "such as 8" : `${sensors}, as in the log`);
    if (!form.hidden) return;
    form.hidden = false;
    container.scrollIntoView({ block: "start" });
  };
  const inspect = (): void => {
    stopReading();
    advice.stop();
    showErrors([]);
    questions.replaceChildren();
    stopReading = engine.ask({ kind: "inspect", log: currentLog() }, (answer) => {
      if (answer.kind === "inspected") showSummary(answer);
      if (answer.kind === "refused") {
        summary.textContent = "";
        form.hidden = true;
        if (answer.questions === undefined) showErrors(answer.problems);
        else questions.append(createQuestionForm(answer.questions, onAnswers));
        container.scrollIntoView({ block: "start" });
      }
      parseDetails.handleResponse(answer);
    });
  };
  formatFields.element.addEventListener("change", inspect);
  form.addEventListener("input", () => {
    advice.stop();
    keepFields();
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const { unit } = formatFields.values;
    advice.ask({ log: currentLog(), input: toAdviceOptions(typedValues()), unit });
  });
  const title = make("h2", {}, example?.title ?? log.name);
  container.replaceChildren(title, summary, questions, form, errorLine, parseDetails.element, advice.element);
  inspect();
  return () => {
    stopReading();
    advice.stop();
    container.replaceChildren();
  };
}

/** The deployment form, hidden until the log has been parsed. */
function createForm(presets: FormValues, values = presets) {
  const deployment = new FieldSet(DEPLOYMENT_FIELDS, values);
  const advanced = new FieldSet(ADVANCED_FIELDS, values);
  const submit = make("button", { type: "submit", class: "log-go" }, "Recommend a protocol");
  const hasPresets = Object.keys(presets).length > 0;
  const form = make(
    "form",
    { class: "log-form", hidden: "" },
    ...(hasPresets ? [make("p", {}, "The fields are filled in for this example; you can change them.")] : []),
    deployment.element,
    make("p", {}, submit),
    make("details", {}, make("summary", {}, "More about the sensors"), advanced.element),
  );
  return { form, submit, deployment, advanced };
}

function toParseOptions(values: FormValues): UploadedLog["hints"] {
  const { timestamp, value, node, event, metric, timezone, decimal } = values;
  const hints = { timestamp, value, node, event, metric, timezone, decimal };
  const {
    "end-time": endTime,
    "date-order": dateOrder,
    "far-readings": farReadings,
    "between-rows": betweenRows,
  } = values;
  return { ...hints, endTime, dateOrder, farReadings, betweenRows } as UploadedLog["hints"];
}

function toAdviceOptions(values: FormValues) {
  const { alarm, area, battery, time, nodes, mains, sockets } = values;
  const number = (text: string | undefined) => (text === undefined ? undefined : Number(text));
  const input = { alarm, area, battery, time, mayMiss: values["may-miss"] };
  return { ...input, nodes: number(nodes), mains: number(mains), sockets: sockets as "yes" | "no" | undefined };
}

/** Collapsed details of how the log was parsed, with format fields. Opens if parsing needs them. */
class ParseDetailsView {
  readonly element: HTMLDetailsElement;
  readonly #summary = make("summary");
  readonly #details = make("pre", { tabindex: "0", "aria-label": "How the log was parsed" });
  readonly #notes = make("ul");

  constructor(formatFields: FieldSet) {
    const prompt = make("p", {}, "If the log is misread, specify its format:");
    const content = [this.#details, this.#notes, prompt, formatFields.element];
    this.element = make("details", { class: "log-reading", hidden: "" }, this.#summary, ...content);
  }

  handleResponse(answer: EngineResponse): void {
    if (answer.kind === "inspected") this.#show(answer.text, answer.notes);
    if (answer.kind === "refused") this.#promptForFormat(answer.questions ? [] : answer.problems);
  }

  #show(text: string, notes: readonly string[]): void {
    const count = notes.length === 0 ? "" : `, with ${formatCountOf(notes.length, "note")}`;
    this.#summary.textContent = `How the log was read${count}`;
    this.#details.textContent = optionsToFieldNames(text.trimEnd());
    this.#notes.replaceChildren(...notes.map((note) => make("li", {}, optionsToFieldNames(note))));
    this.#details.hidden = false;
    this.element.hidden = false;
  }

  /** Shows the fields only if an error mentions one of them. */
  #promptForFormat(problems: readonly string[]): void {
    this.#summary.textContent = "Specify the log’s format";
    this.#details.hidden = true;
    this.#notes.replaceChildren();
    const isFixable = problems.some((problem) => optionsToFieldNames(problem) !== problem);
    this.element.hidden = !isFixable;
    this.element.open = isFixable;
  }
}
