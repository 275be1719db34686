/** View of an uploaded mesh: answers from its graph, and fields for the gateway and positions. */
import { make } from "../dom.ts";
import type { Engine, MeshDescription, RunSpec, UploadedMesh, UploadedText } from "../messages.ts";
import { readUpload } from "./read-upload.ts";
import { createDropZone, type UploadedFile } from "./uploads.ts";

/** By option of `resonance advise`. */
const FIELD_LABELS = { gateway: "Gateway", places: "Positions" } as const;

/** Replaces only these two options, since messages also name those of other programs. */
function replaceMeshOptions(sentence: string): string {
  return sentence.replace(/--(gateway|places)\b/g, (_, name: keyof typeof FIELD_LABELS) => `“${FIELD_LABELS[name]}”`);
}

export type MeshResponse = MeshDescription | { readonly problems: readonly string[] };

/** Analyses files; `undefined` if they describe no mesh. */
export function requestMeshAnalysis(engine: Engine, mesh: UploadedMesh): Promise<MeshResponse | undefined> {
  return new Promise((resolve) => {
    engine.ask({ kind: "mesh", mesh }, (answer) => {
      if (answer.kind === "mesh" || answer.kind === "refused") resolve(answer);
      if (answer.kind === "done") resolve(undefined);
    });
  });
}

export class MeshView {
  readonly element: HTMLElement;
  readonly #engine: Engine;
  readonly #onAsked: (asked: RunSpec | undefined) => void;
  readonly #title = make("h2");
  readonly #taken = make("p", { role: "status", class: "log-gist" });
  readonly #trouble = make("p", { role: "alert", class: "log-trouble" });
  readonly #answers = make("dl", { class: "glossary" });
  readonly #gateway = make("select", { name: "gateway" });
  readonly #gatewayField = make("div", {}, make("label", {}, make("span", {}, FIELD_LABELS.gateway), this.#gateway));
  readonly #places = make(
    "div",
    {},
    createDropZone(`${FIELD_LABELS.places}: a file with them, such as the output of meshtastic --info`, (files) => {
      void this.#add(files);
    }),
  );
  #files: readonly UploadedText[];
  #isEnded = false;

  /** @param onAsked receives the mesh's scenario, or `undefined` if it cannot be simulated */
  constructor(engine: Engine, files: readonly UploadedText[], onAsked: (asked: RunSpec | undefined) => void) {
    this.#engine = engine;
    this.#files = files;
    this.#onAsked = onAsked;
    this.#gatewayField.hidden = true;
    this.#places.hidden = true;
    const open = make("div", { class: "log-fields" }, this.#gatewayField, this.#places);
    this.element = make("div", {}, this.#title, this.#taken, this.#trouble, this.#answers, open);
    this.#gateway.addEventListener("change", () => void this.#ask());
  }

  /** Ignores responses that are still pending. */
  end(): void {
    this.#isEnded = true;
  }

  show(found: MeshResponse): void {
    const isFirst = this.#title.textContent === "";
    this.#title.textContent = ("files" in found ? found.files : this.#files.map(({ name }) => name)).join(" and ");
    if ("problems" in found) this.#refuse(found.problems);
    else this.#tell(found);
    if (isFirst) this.element.scrollIntoView({ block: "start" });
  }

  #refuse(problems: readonly string[]): void {
    this.#trouble.textContent = problems.map(replaceMeshOptions).join(" ");
    this.#taken.textContent = "";
    this.#answers.replaceChildren();
    this.#gatewayField.hidden = this.#gateway.options.length === 0;
    this.#places.hidden = false;
    this.#onAsked(undefined);
  }

  #tell({ taken, answers, nodes, gateways, files, lacksPlaces, asked }: MeshDescription): void {
    const unused = this.#files.filter(({ name }) => !files.includes(name)).map(({ name }) => name);
    const left = unused.length === 0 ? "" : ` Not used: ${unused.join(", ")}.`;
    this.#taken.textContent = `${taken}${left}`;
    this.#trouble.textContent = typeof asked === "string" ? replaceMeshOptions(asked) : "";
    this.#answers.replaceChildren(
      ...answers.flatMap(({ question, answer }) => [make("dt", {}, question), make("dd", {}, answer)]),
    );
    if (this.#gateway.options.length === 0) this.#offer(nodes, gateways);
    this.#gatewayField.hidden = false;
    this.#places.hidden = !lacksPlaces;
    this.#onAsked(typeof asked === "string" ? undefined : asked);
  }

  /** The inferred gateway comes first and is selected. */
  #offer(nodes: readonly string[], gateways: readonly string[]): void {
    const others = nodes.filter((name) => gateways.length > 1 || name !== gateways[0]);
    this.#gateway.append(
      make("option", { value: "" }, gateways.join(" and ")),
      ...others.map((name) => make("option", { value: name }, name)),
    );
  }

  async #add(given: readonly UploadedFile[]): Promise<void> {
    try {
      const added = await Promise.all(given.map((file) => readUpload(this.#engine, this.element, file)));
      this.#files = [...this.#files, ...added];
    } catch (error) {
      this.#trouble.textContent = (error as Error).message;
      return;
    }
    this.#gateway.replaceChildren();
    await this.#ask();
  }

  async #ask(): Promise<void> {
    const { value } = this.#gateway;
    const found = await requestMeshAnalysis(this.#engine, {
      files: this.#files,
      ...(value !== "" && { gateway: value }),
    });
    if (!this.#isEnded && found !== undefined) this.show(found);
  }
}
