/** A scenario's text for editing, with its errors by line. */
import { addStyleSheet, button, make, saveButton } from "../dom.ts";
import { renderProblems } from "../problem-list.ts";

/** Simulates a text, or else returns its errors. */
export type SubmitScenario = (text: string) => Promise<readonly string[]>;

export class ScenarioEditor {
  readonly element: HTMLElement;
  readonly #text = make("textarea", {
    "aria-label": "The scenario’s text",
    rows: "16",
    spellcheck: "false",
    autocapitalize: "off",
  });
  readonly #problems = make("div", { role: "alert" });
  /** The text that was last offered. The user has edited any other. */
  #offered = "";

  /** @param name of the scenario's file */
  constructor(name: string, submit: SubmitScenario) {
    addStyleSheet(STYLE);
    const simulate = button("Simulate this text", async () => {
      simulate.disabled = true;
      this.showProblems(await submit(this.#text.value));
      simulate.disabled = false;
    });
    const save = saveButton(name, () => this.#text.value, "Save this text");
    this.element = make("div", { class: "editor" }, this.#problems, this.#text, make("p", {}, simulate, " ", save));
  }

  get isEdited(): boolean {
    return this.#text.value !== this.#offered;
  }

  set text(text: string) {
    this.#text.value = text;
    this.#offered = this.#text.value;
    this.showProblems([]);
  }

  showProblems(problems: readonly string[]): void {
    this.#problems.replaceChildren(renderProblems(problems, (line) => this.#selectLine(line)));
  }

  #selectLine(line: number): void {
    const lines = this.#text.value.split("\n");
    const start = lines.slice(0, line - 1).reduce((length, text) => length + text.length + 1, 0);
    this.#text.focus();
    this.#text.setSelectionRange(start, start + (lines[line - 1] ?? "").length);
    this.#text.scrollTop = ((line - 1) / lines.length) * this.#text.scrollHeight - this.#text.clientHeight / 2;
  }
}

const STYLE = `
.editor textarea{display:block;box-sizing:border-box;width:100%;resize:vertical;padding:.6rem;font:.85rem/1.45 ui-monospace,monospace;color:inherit;background:var(--background);border:1px solid var(--soft-ink);border-radius:.4rem}
.editor button{max-width:none}
`;
