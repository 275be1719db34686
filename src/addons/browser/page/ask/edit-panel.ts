/** The pane in which a page's scenario is edited as text. It keeps the text that was simulated last, and what has been typed since. */
import { joinList } from "../../../../../models/base/text-format.ts";
import { addStyleSheet, button, make } from "../dom.ts";
import { type DraftSource, type Edits, readDraft, writeDraft } from "../drafts.ts";
import type { ControlChange, Engine, MergedText, RunSpec } from "../messages.ts";
import type { OfferedAnswer } from "../offered-answers.ts";
import { type ProblemActions, renderProblems } from "../problem-list.ts";
import { checkScenario, fetchResponse } from "../requests.ts";
import { ScenarioEditor } from "./scenario-editor.ts";
import { baselineSpec, haveSameOverrides } from "./what-if-state.ts";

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

/** The rest of the page, which simulates. */
interface Simulation {
  /** Its scenario at this moment, with the changes of the controls. */
  readonly currentSpec: () => RunSpec;
  /** Replaces that by a valid scenario. */
  readonly restart: (spec: RunSpec) => void;
  /** Scrolls to its results, and gives them the focus. */
  readonly reveal: () => void;
}

export class EditPanel {
  readonly element: HTMLElement;
  readonly #engine: Engine;
  readonly #editing: Editing;
  readonly #simulation: Simulation;
  readonly #editor = new ScenarioEditor((text) => this.#keep(text));
  readonly #problems = make("div", { role: "alert" });
  readonly #simulate = button("Simulate this text", () => this.#submit(), { class: "edit-go" });
  readonly #discard = button("Discard the edits", () => this.#discardEdits());
  readonly #restore = button("Restore the edits", () => this.#restoreEdits());
  readonly #original = button("Show the original text", () => this.#keep(this.#shownText!));
  readonly #note = make("small", {}, "The page’s figures and saved files do not have these edits yet.");
  readonly #mergeNote = make("small", { role: "status", class: "edit-merged" });
  /** The scenario that the page shows, with the changes of the controls. */
  #shown: RunSpec;
  #shownText: string | undefined;
  /** The state of the controls that the editor's text has. */
  #base: RunSpec;
  /** The text that this panel had simulated last. After a reload there is none, and the page shows its own scenario again. */
  #submitted: string | undefined;
  /** Earlier changes of the controls that the text lacks, as from before a reload. */
  #unmerged: readonly ControlChange[];
  /** The page's scenario when each text was discarded. */
  readonly #shownAtDiscard = new WeakMap<Edits, RunSpec>();
  /** Whether a discard was the last edit, so that Ctrl+Z undoes it. */
  #isJustDiscarded = false;
  #submissions = 0;

  constructor(engine: Engine, shown: RunSpec, editing: Editing, simulation: Simulation) {
    addStyleSheet(STYLE);
    this.#engine = engine;
    this.#shown = this.#base = shown;
    this.#editing = editing;
    this.#simulation = simulation;
    this.#unmerged = readDraft(editing.source).unmerged ?? [];
    const buttons = [this.#simulate, this.#discard, this.#restore, this.#original];
    const actions = make("p", { class: "edit-actions" }, ...buttons, this.#note, this.#mergeNote);
    this.element = make("div", {}, this.#problems, this.#editor.element, actions);
    this.element.addEventListener("keydown", (event) => {
      if (!this.#isJustDiscarded || event.key !== "z" || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      this.#restoreEdits();
    });
  }

  /** Whether the user has a text of their own, which must outlast a reload with the changes of the controls. */
  get hasDraft(): boolean {
    const { typed, simulated } = readDraft(this.#editing.source);
    return (typed ?? simulated) !== undefined;
  }

  /** Follows the page's scenario, unless the user has a text that it lacks. */
  async show(spec: RunSpec): Promise<void> {
    if (spec.scenario !== this.#shown.scenario) this.#base = spec;
    this.#shown = spec;
    this.#shownText = undefined;
    this.#render();
    const text = spec.set?.length ? await this.#writeOverrides(spec) : spec.scenario;
    if (spec !== this.#shown) return;
    this.#shownText = text;
    if (spec.scenario === this.#submitted) writeDraft(this.#editing.source, { simulated: text });
    this.#render();
    if (this.#unmerged.length > 0) await this.#mergeControls();
  }

  showProblems(problems: readonly string[]): void {
    const actions: ProblemActions = {
      onLine: (line) => this.#editor.selectLine(line),
      onAnswer: (answer) => this.#apply(answer),
    };
    this.#problems.replaceChildren(renderProblems(problems, actions));
    if (problems.length > 0) this.#problems.scrollIntoView({ block: "nearest" });
  }

  /** Simulates the editor's text with the changes of the controls, or else shows its errors. */
  async #submit(): Promise<void> {
    const { source, complete, onAccepted } = this.#editing;
    const submission = ++this.#submissions;
    this.#simulate.disabled = true;
    const shown = this.#simulation.currentSpec();
    await this.#mergeControls(shown);
    if (submission !== this.#submissions) return;
    this.#simulate.disabled = true;
    const { text } = this.#editor;
    const spec = await complete(text, shown);
    const { title, problems } = await checkScenario(this.#engine, spec);
    if (submission !== this.#submissions || !this.element.isConnected) return;
    if (!haveSameOverrides(shown, this.#simulation.currentSpec())) return this.#submit();
    this.#simulate.disabled = false;
    this.showProblems(problems);
    if (text !== this.#editor.text) this.#withdrawAnswers();
    if (title === undefined) return;
    // Its paths may have become the bare names of its input files.
    this.#submitted = spec.scenario;
    writeDraft(source, { simulated: spec.scenario, ...(text === this.#editor.text && { typed: undefined }) });
    this.#base = spec;
    // The user may have gone on typing, or to another control.
    const isWaiting = [document.body, this.#simulate].some((element) => element === document.activeElement);
    onAccepted(title);
    this.#simulation.restart(spec);
    if (isWaiting) this.#simulation.reveal();
  }

  /**
   * Writes into the text what the controls have changed since it last followed them, and names that.
   * @param target by default, it gets only the earlier changes
   */
  async #mergeControls(target?: RunSpec): Promise<void> {
    const base = this.#base;
    const asked = target ?? base;
    const changes = this.#listUnmerged(asked);
    const { text } = this.#editor;
    if (changes.length === 0) return;
    const typed = { ...asked, scenario: text, set: [] };
    const merged = (await fetchResponse(this.#engine, { kind: "merge", asked: typed, changes }, "merged"))!;
    if (text !== this.#editor.text || base !== this.#base) return this.#mergeControls(target);
    if (!merged.isParsed) return;
    this.#base = asked;
    this.#unmerged = [];
    this.#keep(merged.scenario);
    this.#mergeNote.textContent = describeMerge(merged);
  }

  /** The changes that lead from the text's state of the controls to this one. They omit the input files, which may be too large to keep. */
  #listUnmerged(asked: RunSpec): readonly ControlChange[] {
    if (haveSameOverrides(this.#base, asked)) return this.#unmerged;
    const [before, after] = [this.#base, asked].map(({ scenario, set = [] }) => ({ scenario, set }));
    return [...this.#unmerged, { before, after }];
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

  #keep(typed: string | undefined): void {
    // An earlier text may wait for an input file that this one does not read.
    this.#simulate.disabled = false;
    this.#withdrawAnswers();
    this.#isJustDiscarded = false;
    this.#mergeNote.textContent = "";
    writeDraft(this.#editing.source, { typed });
    this.#render();
  }

  /** Returns to the text that was simulated last. */
  #discardEdits(): void {
    const { source } = this.#editing;
    const edits = this.#setAside();
    writeDraft(source, { discarded: [...(readDraft(source).discarded ?? []), ...edits] });
    this.#unmerged = [];
    this.#keep(undefined);
    this.#isJustDiscarded = edits.length > 0;
    (this.#restore.hidden ? this.#simulate : this.#restore).focus();
  }

  /** Brings back the text that was discarded last. What it replaces goes to the far end of the list, so that repeating this reaches every text. */
  #restoreEdits(): void {
    const { source } = this.#editing;
    const discarded = readDraft(source).discarded!;
    const restored = discarded.at(-1)!;
    writeDraft(source, { discarded: [...this.#setAside(), ...discarded.slice(0, -1)] });
    const then = this.#shownAtDiscard.get(restored);
    this.#base = then?.scenario === this.#shown.scenario ? then : baselineSpec(this.#shown);
    this.#unmerged = restored.unmerged;
    this.#keep(restored.typed);
    if (this.#restore.hidden) (this.#discard.hidden ? this.#simulate : this.#discard).focus();
  }

  /** The typed text, if there is one that the page does not have anyway. */
  #setAside(): readonly Edits[] {
    const { typed } = readDraft(this.#editing.source);
    if (typed === undefined || typed === this.#shownText) return [];
    const edits = { typed, unmerged: this.#listUnmerged(this.#shown) };
    this.#shownAtDiscard.set(edits, this.#shown);
    return [edits];
  }

  /** Shows the typed text, or else the one that was simulated last, and the buttons that apply to it. */
  #render(): void {
    const { source } = this.#editing;
    const { simulated, typed, discarded = [] } = readDraft(source);
    const isShown = simulated === undefined || this.#shown.scenario === this.#submitted;
    const unedited = isShown ? this.#shownText : simulated;
    const hasEdits = typed !== undefined && typed !== unedited;
    if (!hasEdits && typed !== undefined) writeDraft(source, { typed: undefined });
    const text = typed ?? unedited;
    if (text !== undefined) this.#setText(text);
    if (text !== undefined && text === this.#shownText) this.#base = this.#shown;
    writeDraft(source, { unmerged: this.#listUnmerged(this.#shown) });
    this.#discard.hidden = !hasEdits;
    this.#restore.hidden = discarded.length === 0;
    this.#original.hidden = isShown || hasEdits || this.#shownText === undefined;
    this.#note.hidden = isShown ? !hasEdits : text === this.#shownText;
  }

  #setText(text: string): void {
    if (text.replaceAll("\r\n", "\n") === this.#editor.text) return;
    this.#editor.text = text;
    this.showProblems([]);
  }
}

function describeMerge({ taken, dropped }: MergedText): string {
  return [
    ...(taken.length > 0 ? [`The text now has the controls’ changes of ${joinList(taken)}.`] : []),
    ...(dropped.length > 0
      ? [`The controls’ changes of ${joinList(dropped)} conflict with what you typed, so the text replaces them.`]
      : []),
  ].join(" ");
}

const STYLE = `
.edit-actions{display:flex;flex-wrap:wrap;gap:.6rem;align-items:center;max-width:none;margin:.6rem 0 0}
.edit-actions button{max-width:none;min-height:2.4rem;padding-inline:.8rem;font-size:.95rem;color:var(--ink)}
.edit-actions .edit-go{background:var(--c0);border-color:var(--c0);color:var(--background);font-weight:600}
.edit-go:disabled{opacity:.6}
`;
