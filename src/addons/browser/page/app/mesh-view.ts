/** View of an uploaded mesh: answers from its graph, and fields for the gateway and positions. */
import { make } from "../dom.ts";
import type { Engine, MeshDescription, RunSpec, UploadedMesh, UploadedText } from "../messages.ts";
import { fetchResponse } from "../requests.ts";
import { readUpload } from "./read-upload.ts";
import { createDropZone, type UploadedFile } from "./uploads.ts";

/** By option of `resonance advise`. */
const FIELD_LABELS = { gateway: "Gateway", places: "Positions" } as const;

/** Replaces only these two options, since messages also name those of other programs. */
function replaceMeshOptions(sentence: string): string {
  return sentence.replace(/--(gateway|places)\b/g, (_, name: keyof typeof FIELD_LABELS) => `“${FIELD_LABELS[name]}”`);
}

export type MeshResponse = MeshDescription | Error;

/** Analyses files; `undefined` if they describe no mesh. */
export function requestMeshAnalysis(engine: Engine, mesh: UploadedMesh): Promise<MeshResponse | undefined> {
  return fetchResponse(engine, { kind: "mesh", mesh }, "mesh").catch((error: Error) => error);
}

export class MeshView {
  readonly element: HTMLElement;
  readonly #engine: Engine;
  readonly #onSpec: (spec: RunSpec | undefined) => void;
  readonly #title = make("h2");
  readonly #assumptions = make("p", { role: "status", class: "log-gist" });
  readonly #errorLine = make("p", { role: "alert", class: "log-trouble" });
  readonly #answers = make("dl", { class: "glossary" });
  readonly #gateway = make("select", { name: "gateway" });
  readonly #gatewayField = make("div", {}, make("label", {}, make("span", {}, FIELD_LABELS.gateway), this.#gateway));
  readonly #positionsField = make(
    "div",
    {},
    createDropZone(`${FIELD_LABELS.places}: a file listing them, such as the output of meshtastic --info`, (files) => {
      void this.#add(files);
    }),
  );
  #files: readonly UploadedText[];
  #isEnded = false;

  /** @param onSpec receives the mesh's scenario, or `undefined` if it cannot be simulated */
  constructor(engine: Engine, files: readonly UploadedText[], onSpec: (spec: RunSpec | undefined) => void) {
    this.#engine = engine;
    this.#files = files;
    this.#onSpec = onSpec;
    this.#gatewayField.hidden = true;
    this.#positionsField.hidden = true;
    const open = make("div", { class: "log-fields" }, this.#gatewayField, this.#positionsField);
    this.element = make("div", {}, this.#title, this.#assumptions, this.#errorLine, this.#answers, open);
    this.#gateway.addEventListener("change", () => void this.#analyse());
  }

  /** Ignores responses that are still pending. */
  end(): void {
    this.#isEnded = true;
  }

  show(response: MeshResponse): void {
    const isFirst = this.#title.textContent === "";
    const names = response instanceof Error ? this.#files.map(({ name }) => name) : response.files;
    this.#title.textContent = names.join(" and ");
    if (response instanceof Error) this.#showError(response);
    else this.#showDescription(response);
    if (isFirst) this.element.scrollIntoView({ block: "start" });
  }

  #showError({ message }: Error): void {
    this.#errorLine.textContent = replaceMeshOptions(message);
    this.#assumptions.textContent = "";
    this.#answers.replaceChildren();
    this.#gatewayField.hidden = this.#gateway.options.length === 0;
    this.#positionsField.hidden = false;
    this.#onSpec(undefined);
  }

  #showDescription({
    assumptions,
    answers,
    nodes,
    gateways,
    files,
    lacksPositions,
    asked: spec,
  }: MeshDescription): void {
    const unused = this.#files.filter(({ name }) => !files.includes(name)).map(({ name }) => name);
    const unusedNote = unused.length === 0 ? "" : ` Not used: ${unused.join(", ")}.`;
    this.#assumptions.textContent = `${assumptions}${unusedNote}`;
    this.#errorLine.textContent = typeof spec === "string" ? replaceMeshOptions(spec) : "";
    this.#answers.replaceChildren(
      ...answers.flatMap(({ question, answer }) => [make("dt", {}, question), make("dd", {}, answer)]),
    );
    if (this.#gateway.options.length === 0) this.#listGateways(nodes, gateways);
    this.#gatewayField.hidden = false;
    this.#positionsField.hidden = !lacksPositions;
    this.#onSpec(typeof spec === "string" ? undefined : spec);
  }

  /** The inferred gateway comes first and is selected. */
  #listGateways(nodes: readonly string[], gateways: readonly string[]): void {
    const others = nodes.filter((name) => gateways.length > 1 || name !== gateways[0]);
    this.#gateway.append(
      make("option", { value: "" }, gateways.join(" and ")),
      ...others.map((name) => make("option", { value: name }, name)),
    );
  }

  async #add(uploads: readonly UploadedFile[]): Promise<void> {
    try {
      const added = await Promise.all(uploads.map((file) => readUpload(this.#engine, this.element, file)));
      this.#files = [...this.#files, ...added];
    } catch (error) {
      this.#errorLine.textContent = (error as Error).message;
      return;
    }
    this.#gateway.replaceChildren();
    await this.#analyse();
  }

  async #analyse(): Promise<void> {
    const gateway = this.#gateway.value || undefined;
    const response = await requestMeshAnalysis(this.#engine, { files: this.#files, gateway });
    if (!this.#isEnded && response !== undefined) this.show(response);
  }
}
