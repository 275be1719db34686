/** A text field with numbered lines. */
import { addStyleSheet, make } from "../dom.ts";

export class ScenarioEditor {
  readonly element: HTMLElement;
  readonly #text = make("textarea", {
    "aria-label": "The scenario’s text",
    spellcheck: "false",
    autocapitalize: "off",
  });
  /** An invisible copy behind the field. It wraps alike, and so sets the field's height and the places of the numbers. */
  readonly #lines = make("div", { class: "editor-lines", "aria-hidden": "true" });

  /** @param onTyped receives the text after each change by the user */
  constructor(onTyped: (text: string) => void) {
    addStyleSheet(STYLE);
    this.element = make("div", { class: "editor" }, make("div", {}, this.#lines, this.#text));
    this.#text.addEventListener("input", () => {
      this.#numberLines();
      onTyped(this.text);
    });
  }

  get text(): string {
    return this.#text.value;
  }

  set text(text: string) {
    this.#text.value = text;
    this.#numberLines();
  }

  /** @param line counted from 1; beyond the end, the last */
  selectLine(line: number): void {
    const lines = this.text.split("\n");
    const index = Math.min(line, lines.length) - 1;
    const start = lines.slice(0, index).reduce((length, text) => length + text.length + 1, 0);
    this.#text.focus({ preventScroll: true });
    this.#text.setSelectionRange(start, start + lines[index].length);
    this.#lines.children[index].scrollIntoView({ block: "center" });
  }

  #numberLines(): void {
    const lines = this.text.split("\n");
    this.#lines.replaceChildren(...lines.map((line, i) => make("div", { "data-line": String(i + 1) }, line || " ")));
  }
}

const STYLE = `
.editor{max-height:65vh;overflow-y:auto;margin-top:.6rem;background:var(--background);border:1px solid var(--soft-ink);border-radius:.4rem}
.editor:focus-within{outline:2px solid var(--c0)}
.editor>div{position:relative}
.editor textarea,.editor-lines{box-sizing:border-box;margin:0;padding:.6rem .6rem .6rem 2.8rem;font:.85rem/1.45 ui-monospace,monospace;white-space:pre-wrap;overflow-wrap:break-word}
.editor textarea{position:absolute;inset:0;width:100%;height:100%;overflow:hidden;resize:none;color:inherit;background:none;border:0;outline:0}
.editor-lines{min-height:12rem}
.editor-lines div{visibility:hidden}
.editor-lines div::before{content:attr(data-line);visibility:visible;position:absolute;left:0;width:2.1rem;text-align:right;white-space:nowrap;color:var(--soft-ink)}
`;
