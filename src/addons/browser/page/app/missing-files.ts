/** Asks the user for a scenario's input files that the page does not embed. */
import { make } from "../dom.ts";
import { decodeUpload } from "../input-bytes.ts";
import { createDropZone, type ReadText, type UploadedFile } from "./uploads.ts";

type Texts = { readonly [name: string]: string };

export class MissingFilesPrompt {
  readonly #names: readonly string[];
  readonly #read: ReadText;
  readonly #texts: { [name: string]: string } = {};
  readonly #status = make("p", { role: "status" });
  readonly #ready = Promise.withResolvers<Texts>();

  /** @param names as written in the scenario; at least one */
  constructor(names: readonly string[], read: ReadText = decodeUpload) {
    this.#names = names;
    this.#read = read;
  }

  /**
   * Shows the prompt.
   * @returns the files' contents by the requested names
   */
  ask(container: HTMLElement): Promise<Texts> {
    const chooser = createDropZone("Choose the file, or drop it here:", (files) => this.offer(files));
    container.replaceChildren(this.#status, chooser);
    this.#updateStatus();
    return this.#ready.promise;
  }

  /**
   * Accepts files that are missing.
   * @returns whether any matched
   */
  async offer(files: readonly UploadedFile[]): Promise<boolean> {
    const before = this.#remaining.length;
    let problem = "";
    for (const file of files) {
      const remaining = this.#remaining;
      // If one file is missing and one is offered, its name does not matter.
      const isOnly = files.length === 1 && remaining.length === 1;
      for (const name of isOnly
        ? remaining
        : remaining.filter((path) => path.split("/").at(-1) === file.name || path.startsWith(`${file.name}#`))) {
        try {
          this.#texts[name] = await this.#read(file, partName(name, file));
        } catch (error) {
          problem = `${(error as Error).message} `;
        }
      }
    }
    this.#updateStatus(problem);
    return this.#remaining.length < before || problem !== "";
  }

  get #remaining(): readonly string[] {
    return this.#names.filter((name) => !Object.hasOwn(this.#texts, name));
  }

  #updateStatus(problem = ""): void {
    if (this.#remaining.length === 0) this.#ready.resolve(this.#texts);
    const names = this.#remaining.join(" and ");
    this.#status.textContent = `${problem}The simulation needs ${names}, which this page does not include. The file stays on this machine.`;
  }
}

/** A table within a packed file is named after "#". */
function partName(required: string, file: UploadedFile): string | undefined {
  const at = required.indexOf("#");
  return at < 0 || required === file.name ? undefined : required.slice(at + 1);
}
