/** The pane in which a page's scenario is edited as text. Typed text is kept until the user discards it. */
import { addStyleSheet, button, make } from "../dom.ts";
import { type DraftSource, readDraft, writeDraft } from "../drafts.ts";
import type { Engine, RunSpec } from "../messages.ts";
import type { OfferedAnswer } from "../offered-answers.ts";
import { type ProblemActions, renderProblems } from "../problem-list.ts";
import { checkScenario, fetchResponse } from "../requests.ts";
import { ScenarioEditor } from "./scenario-editor.ts";

/** How the edited texts of one scenario are kept and simulated. */
export interface Editing {
  readonly source: DraftSource;
  /**
   * Joins a text to its input files.
   * @param shown the scenario that it is to replace
   */
  readonly complete: (text: string, shown: RunSpec) => Promise<RunSpec>;
  /** Receives the title of a valid text, before it is simulated. */
  readonly onAccepted: (title: string) => void;
}

export class EditPanel {
  readonly element: HTMLElement;
  readonly #engine: Engine;
  readonly #editing: Editing;
  readonly #onEdited: (spec: RunSpec) => void;
  readonly #editor = new ScenarioEditor((text) => this.#keep(text));
  readonly #problems = make("div", { role: "alert" });
  readonly #simulate = button("Simulate this text", () => this.#submit(), { class: "edit-go" });
  readonly #discard = button("Discard the edits", () => this.#discardDraft());
  readonly #note = make("small", {}, "The page’s figures and saved files do not have these edits yet.");
  /** The scenario that the page shows, with the changes of the controls. */
  #shown: RunSpec;
  #shownText: string | undefined;
  #submissions = 0;

  /** @param onEdited receives a valid scenario that replaces the shown one */
  constructor(engine: Engine, shown: RunSpec, editing: Editing, onEdited: (spec: RunSpec) => void) {
    addStyleSheet(STYLE);
    this.#engine = engine;
    this.#shown = shown;
    this.#editing = editing;
    this.#onEdited = onEdited;
    const actions = make("p", { class: "edit-actions" }, this.#simulate, this.#discard, this.#note);
    this.element = make("div", {}, this.#problems, this.#editor.element, actions);
  }

  /** Follows the page's scenario, unless the user has typed a text that it lacks. */
  async show(spec: RunSpec): Promise<void> {
    this.#shown = spec;
    this.#shownText = undefined;
    this.#showEdits();
    const text = spec.set?.length ? await this.#writeOverrides(spec) : spec.scenario;
    if (spec !== this.#shown) return;
    this.#shownText = text;
    if (this.#showEdits() === undefined) this.#setText(text);
  }

  showProblems(problems: readonly string[]): void {
    const actions: ProblemActions = {
      onLine: (line) => this.#editor.selectLine(line),
      onAnswer: (answer) => this.#apply(answer),
    };
    this.#problems.replaceChildren(renderProblems(problems, actions));
    if (problems.length > 0) this.#problems.scrollIntoView({ block: "nearest" });
  }

  /** Simulates the editor's text, or else shows its errors. */
  async #submit(): Promise<void> {
    const { source, complete, onAccepted } = this.#editing;
    const { text } = this.#editor;
    const submission = ++this.#submissions;
    this.#simulate.disabled = true;
    const spec = await complete(text, this.#shown);
    const { title, problems } = await checkScenario(this.#engine, spec);
    if (submission !== this.#submissions || !this.element.isConnected) return;
    this.#simulate.disabled = false;
    this.showProblems(problems);
    if (text !== this.#editor.text) this.#withdrawAnswers();
    if (title === undefined) return;
    // Its paths may have become the bare names of its input files.
    if (readDraft(source) === text) writeDraft(source, spec.scenario);
    onAccepted(title);
    this.#onEdited(spec);
  }

  /** Writes an answer into the text, and tries that. */
  async #apply({ text, set }: OfferedAnswer): Promise<void> {
    const scenario = this.#editor.text;
    this.#withdrawAnswers();
    const answered = set === undefined ? text : await this.#writeOverrides({ scenario, set });
    if (this.#editor.text !== scenario) return;
    this.#keep(answered);
    await this.#submit();
  }

  async #writeOverrides(asked: RunSpec): Promise<string> {
    return (await fetchResponse(this.#engine, { kind: "text", asked }, "text"))!.scenario;
  }

  /** An answer repeats the rest of its section, so it would undo later edits. */
  #withdrawAnswers(): void {
    for (const use of this.#problems.querySelectorAll<HTMLButtonElement>(".problem-answer button")) use.disabled = true;
  }

  #keep(text: string): void {
    // An earlier text may wait for an input file that this one does not read.
    this.#simulate.disabled = false;
    this.#withdrawAnswers();
    writeDraft(this.#editing.source, text);
    this.#showEdits();
  }

  #discardDraft(): void {
    writeDraft(this.#editing.source, undefined);
    void this.show(this.#shown);
  }

  /** Shows and returns the typed text, if the page's scenario lacks it. */
  #showEdits(): string | undefined {
    const draft = readDraft(this.#editing.source);
    const edits = draft === this.#shown.scenario || draft === this.#shownText ? undefined : draft;
    this.#discard.hidden = this.#note.hidden = edits === undefined;
    if (edits !== undefined) this.#setText(edits);
    return edits;
  }

  #setText(text: string): void {
    if (text.replaceAll("\r\n", "\n") === this.#editor.text) return;
    this.#editor.text = text;
    this.showProblems([]);
  }
}

const STYLE = `
.edit-actions{display:flex;flex-wrap:wrap;gap:.6rem;align-items:center;max-width:none;margin:.6rem 0 0}
.edit-actions button{max-width:none;min-height:2.4rem;padding-inline:.8rem;font-size:.95rem;color:var(--ink)}
.edit-actions .edit-go{background:var(--c0);border-color:var(--c0);color:var(--background);font-weight:600}
.edit-go:disabled{opacity:.6}
`;
