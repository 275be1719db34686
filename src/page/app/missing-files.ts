/** Asks the user for a scenario's input files that the page does not embed. */
import { make } from "../dom.ts";
import { createDropZone, decodeUpload, type ReadText, type UploadedFile } from "./uploads.ts";

type Texts = { readonly [name: string]: string };

export class MissingFilesPrompt {
  readonly #names: readonly string[];
  readonly #read: ReadText;
  readonly #found: { [name: string]: string } = {};
  readonly #said = make("p", { role: "status" });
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
  ask(place: HTMLElement): Promise<Texts> {
    const chooser = createDropZone("Choose the file, or drop it here:", (files) => this.offer(files));
    place.replaceChildren(this.#said, chooser);
    this.#tell();
    return this.#ready.promise;
  }

  /**
   * Accepts files that are missing.
   * @returns whether any matched
   */
  async offer(files: readonly UploadedFile[]): Promise<boolean> {
    const before = this.#left.length;
    let problem = "";
    for (const file of files) {
      const left = this.#left;
      // If one file is missing and one is offered, its name does not matter.
      const isOnly = files.length === 1 && left.length === 1;
      for (const name of isOnly ? left : left.filter((one) => one === file.name || one.startsWith(`${file.name}#`))) {
        try {
          this.#found[name] = await this.#read(file, partName(name, file));
        } catch (error) {
          problem = `${(error as Error).message} `;
        }
      }
    }
    this.#tell(problem);
    return this.#left.length < before || problem !== "";
  }

  get #left(): readonly string[] {
    return this.#names.filter((name) => !Object.hasOwn(this.#found, name));
  }

  #tell(problem = ""): void {
    if (this.#left.length === 0) this.#ready.resolve(this.#found);
    const names = this.#left.join(" and ");
    this.#said.textContent = `${problem}To simulate, this page needs ${names}, which it does not hold. The file stays on this machine.`;
  }
}

/** A table within a packed file is named after "#". */
function partName(required: string, file: UploadedFile): string | undefined {
  const at = required.indexOf("#");
  return at < 0 || required === file.name ? undefined : required.slice(at + 1);
}
