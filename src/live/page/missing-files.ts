/** Asks the user for a scenario's input files that the page does not embed. */
import { make } from "../dom.ts";
import { filePlace, type GivenFile, type ReadText, textOf } from "./given-files.ts";

type Texts = { readonly [name: string]: string };

export class MissingFiles {
  readonly #names: readonly string[];
  readonly #read: ReadText;
  readonly #found: { [name: string]: string } = {};
  readonly #said = make("p", { role: "status" });
  readonly #ready = Promise.withResolvers<Texts>();

  /** @param names as written in the scenario; at least one */
  constructor(names: readonly string[], read: ReadText = textOf) {
    this.#names = names;
    this.#read = read;
  }

  /**
   * Shows the prompt.
   * @returns the files' contents by the requested names
   */
  ask(place: HTMLElement): Promise<Texts> {
    const chooser = filePlace("Choose the file, or drop it here:", (files) => this.offer(files));
    place.replaceChildren(this.#said, chooser);
    this.#tell();
    return this.#ready.promise;
  }

  /**
   * Accepts files that are missing.
   * @returns whether any matched
   */
  async offer(files: readonly GivenFile[]): Promise<boolean> {
    const before = this.#left.length;
    let trouble = "";
    for (const file of files) {
      const left = this.#left;
      // If one file is missing and one is offered, its name does not matter.
      const isOnly = files.length === 1 && left.length === 1;
      for (const name of isOnly ? left : left.filter((one) => one === file.name || one.startsWith(`${file.name}#`))) {
        try {
          this.#found[name] = await this.#read(file, partIn(name, file));
        } catch (error) {
          trouble = `${(error as Error).message} `;
        }
      }
    }
    this.#tell(trouble);
    return this.#left.length < before || trouble !== "";
  }

  get #left(): readonly string[] {
    return this.#names.filter((name) => !Object.hasOwn(this.#found, name));
  }

  #tell(trouble = ""): void {
    if (this.#left.length === 0) this.#ready.resolve(this.#found);
    const names = this.#left.join(" and ");
    this.#said.textContent = `${trouble}To simulate, this page needs ${names}, which it does not hold. The file stays on this machine.`;
  }
}

/** A table within a packed file is named after "#". */
function partIn(wanted: string, file: GivenFile): string | undefined {
  const at = wanted.indexOf("#");
  return at < 0 || wanted === file.name ? undefined : wanted.slice(at + 1);
}
