/** View of an uploaded log: a form about the deployment, the advice, and how the log was parsed. */
import { make } from "../dom.ts";
import type { PageEngine } from "../engine/client.ts";
import type { Answer, GivenLog, LogShown } from "../messages.ts";
import { AdviceCourse, type Follow } from "./advising.ts";
import type { ShownExample } from "./example.ts";
import { type Answers, FieldSet } from "./fields.ts";
import { EACH_A_NODE, inFields, MORE, NODES, WRITTEN } from "./log-fields.ts";

export interface LogOptions {
  /** Set if the log is one of the page's examples. */
  readonly example: ShownExample | undefined;
  /** The engine's script. */
  readonly script: string;
  readonly follow: Follow;
}

/**
 * Mounts the view.
 * @returns a function that unmounts it
 */
export function mountLog(
  place: HTMLElement,
  engine: PageEngine,
  log: Pick<GivenLog, "name" | "text">,
  { example, script, follow }: LogOptions,
): () => void {
  const known = example?.known ?? {};
  const gist = make("p", { role: "status", class: "log-gist" }, "Reading the log …");
  const trouble = make("p", { role: "alert", class: "log-trouble" });
  const { form, button, nodes, more } = formFor(known);
  const written = new FieldSet(WRITTEN, known);
  const refuse = (problems: readonly string[]): void => {
    trouble.textContent = problems.map(inFields).join(" ");
    if (problems.length > 0) trouble.scrollIntoView({ block: "nearest" });
  };
  const advice = new AdviceCourse(engine, {
    follow,
    refuse,
    onBusy: (isBusy) => {
      button.disabled = isBusy;
    },
  });
  let stopReading = (): void => {};
  const given = (): GivenLog => ({ ...log, wishes: wishesIn(written.answers) });
  const reading = new ReadingView(written);
  const readAll = make("button", { type: "button" }, "Each column is a sensor");
  readAll.addEventListener("click", () => {
    written.set("value", "all");
    inspect();
  });
  const understood = ({ gist: line = "", sensors, notes }: LogShown): void => {
    const isPart = notes.some((note) => note.includes(EACH_A_NODE));
    gist.replaceChildren(line, ...(isPart ? [" Other columns like it are left out. ", readAll] : []));
    nodes.hint("nodes", sensors === undefined ? "such as 8" : `${sensors}, as in the log`);
    if (!form.hidden) return;
    form.hidden = false;
    place.scrollIntoView({ block: "start" });
  };
  const inspect = (): void => {
    stopReading();
    advice.stop();
    refuse([]);
    stopReading = engine.ask({ kind: "inspect", log: given() }, (answer) => {
      if (answer.kind === "inspected") understood(answer);
      if (answer.kind === "refused") {
        gist.textContent = "";
        form.hidden = true;
        refuse(answer.problems);
      }
      reading.take(answer);
    });
  };
  written.element.addEventListener("change", inspect);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const { unit } = written.answers;
    advice.ask({ log: given(), said: saidIn({ ...nodes.answers, ...more.answers }), unit, script });
  });
  const title = make("h2", {}, example?.title ?? log.name);
  place.replaceChildren(title, gist, form, trouble, reading.element, advice.element);
  inspect();
  return () => {
    stopReading();
    advice.stop();
    place.replaceChildren();
  };
}

/** The deployment form, hidden until the log has been parsed. */
function formFor(known: Answers) {
  const [nodes, more] = [new FieldSet(NODES, known), new FieldSet(MORE, known)];
  const button = make("button", { type: "submit", class: "log-go" }, "What suits them?");
  const isKnown = Object.keys(known).length > 0;
  const form = make(
    "form",
    { class: "log-form", hidden: "" },
    ...(isKnown ? [make("p", {}, "Filled in is what is known of this example. Change it as you like.")] : []),
    nodes.element,
    make("p", {}, button),
    make("details", {}, make("summary", {}, "More about the sensors"), more.element),
  );
  return { form, button, nodes, more };
}

function wishesIn(answers: Answers): GivenLog["wishes"] {
  const { timestamp, value, node, event, metric, timezone, decimal } = answers;
  const wishes = { timestamp, value, node, event, metric, timezone, decimal, dateOrder: answers["date-order"] };
  return wishes as GivenLog["wishes"];
}

function saidIn(answers: Answers) {
  const { alarm, area, battery, time, nodes, mains, sockets } = answers;
  const number = (text: string | undefined) => (text === undefined ? undefined : Number(text));
  const said = { alarm, area, battery, time, mayMiss: answers["may-miss"] };
  return { ...said, nodes: number(nodes), mains: number(mains), sockets: sockets as "yes" | "no" | undefined };
}

/** Collapsed details of how the log was parsed, with format fields. Opens if parsing needs them. */
class ReadingView {
  readonly element: HTMLDetailsElement;
  readonly #words = make("summary");
  readonly #facts = make("pre", { tabindex: "0", "aria-label": "How the log is understood" });
  readonly #notes = make("ul");

  constructor(written: FieldSet) {
    const wrong = make("p", {}, "Is it read wrongly? Say how it is written:");
    const content = [this.#facts, this.#notes, wrong, written.element];
    this.element = make("details", { class: "log-reading", hidden: "" }, this.#words, ...content);
  }

  take(answer: Answer): void {
    if (answer.kind === "inspected") this.#show(answer.text, answer.notes);
    if (answer.kind === "refused") this.#askFor(answer.problems);
  }

  #show(text: string, notes: readonly string[]): void {
    const count = notes.length === 0 ? "" : `, with ${notes.length} ${notes.length === 1 ? "note" : "notes"}`;
    this.#words.textContent = `How the log was read${count}`;
    this.#facts.textContent = inFields(text.trimEnd());
    this.#notes.replaceChildren(...notes.map((note) => make("li", {}, inFields(note))));
    this.#facts.hidden = false;
    this.element.hidden = false;
  }

  /** Shows the fields only if an error mentions one of them. */
  #askFor(problems: readonly string[]): void {
    this.#words.textContent = "Say how the log is written";
    this.#facts.hidden = true;
    this.#notes.replaceChildren();
    const isCurable = problems.some((problem) => inFields(problem) !== problem);
    this.element.hidden = !isCurable;
    this.element.open = isCurable;
  }
}
