/** Opens files given to the standalone page: a log, a mesh, or a scenario with its input files. */

import { encodingWarnings } from "../../../../../models/data/table/invalid-bytes.ts";
import { ScenarioEditor, type SubmitScenario } from "../ask/scenario-editor.ts";
import { make, saveButton } from "../dom.ts";
import type { RunSpec, UploadedText } from "../messages.ts";
import { fetchResponse, findProblems } from "../requests.ts";
import type { AdviceFollowUp } from "./advice-session.ts";
import { findExample } from "./example.ts";
import { mountLogView } from "./log-view.ts";
import { MeshView, requestMeshAnalysis } from "./mesh-view.ts";
import { MissingFilesPrompt } from "./missing-files.ts";
import { readUpload } from "./read-upload.ts";
import { clearShareLink, type ScenarioStage } from "./scenario-stage.ts";
import { decodeUpload, type UploadedFile } from "./uploads.ts";

const SCENARIO_EXTENSION = /\.ya?ml$/i;

export class UploadHandler {
  readonly #stage: ScenarioStage;
  /** Set while a scenario waits for input files. */
  #prompt: MissingFilesPrompt | undefined;
  #closeView = (): void => {};
  /** Holds the view of the open file. */
  #place: HTMLElement | undefined;

  constructor(stage: ScenarioStage) {
    this.#stage = stage;
  }

  /** Removes the view of the open file. */
  close(): void {
    this.#prompt = undefined;
    this.#closeView();
    this.#closeView = () => {};
    this.#place?.replaceChildren();
  }

  readonly openFiles = async (
    files: readonly UploadedFile[],
    place: HTMLElement,
    stagePlace: HTMLElement,
  ): Promise<string> => {
    const scenario = files.find(({ name }) => SCENARIO_EXTENSION.test(name));
    if (scenario === undefined && (await this.#prompt?.offer(files))) return "";
    clearShareLink();
    this.close();
    this.#place = place;
    const isCurrent = this.#stage.clear();
    if (scenario === undefined) return await this.#openData(files, place, stagePlace, isCurrent);
    await this.#openScenario(scenario, files, place, stagePlace, isCurrent);
    return "";
  };

  async #openData(
    files: readonly UploadedFile[],
    place: HTMLElement,
    stagePlace: HTMLElement,
    isCurrent: () => boolean,
  ): Promise<string> {
    const reading = make("div", {}, make("p", { role: "status" }, "Reading …"));
    place.replaceChildren(make("h2", {}, files.map(({ name }) => name).join(" and ")), reading);
    const { engine } = this.#stage;
    const texts: UploadedText[] = [];
    try {
      for (const file of files) texts.push(await readUpload(engine, reading, file));
    } catch (error) {
      if (isCurrent())
        reading.replaceWith(make("p", { role: "alert", class: "log-trouble" }, (error as Error).message));
      return "";
    }
    const [log] = texts as [UploadedText];
    const [example, mesh] = await Promise.all([findExample(log), requestMeshAnalysis(engine, { files: texts })]);
    if (!isCurrent()) return "";
    if (mesh !== undefined) {
      const view = new MeshView(engine, texts, (spec) => this.#showMesh(stagePlace, spec));
      place.replaceChildren(view.element);
      view.show(mesh);
      this.#closeView = () => view.end();
      return "";
    }
    this.#closeView = mountLogView(place, engine, log, example, this.#createFollowUp(stagePlace));
    if (example !== undefined) place.querySelector("h2")!.after(renderSaveButtons([log]));
    return files.length === 1 ? "" : `One log at a time: using ${log.name}.`;
  }

  /** Opens the animation without scrolling away from the answers. */
  #showMesh(place: HTMLElement, spec: RunSpec | undefined): void {
    this.#stage.end();
    if (spec === undefined) return;
    const splitView = this.#stage.begin(place, spec);
    splitView.addOpenButtons();
    splitView.open("watch");
  }

  #createFollowUp(place: HTMLElement): AdviceFollowUp {
    const stage = this.#stage;
    return {
      restart: () => stage.end(),
      onAdvice: (spec) => {
        if (stage.view === undefined) stage.begin(place, spec).addOpenButtons();
        else stage.view.defaultSpec = spec;
      },
      watch: (scene) => {
        if (scene === undefined) stage.view?.show("watch");
        else stage.view?.watch(scene);
      },
    };
  }

  /** Shows a scenario, or else its text with its errors. */
  async #openScenario(
    { name, content }: UploadedFile,
    files: readonly UploadedFile[],
    place: HTMLElement,
    stagePlace: HTMLElement,
    isCurrent: () => boolean,
  ): Promise<void> {
    const text = await decodeUpload({ content });
    const example = await findExample({ name, text });
    const texts =
      example && (await Promise.all(files.map(async (file) => ({ ...file, text: await decodeUpload(file) }))));
    if (!isCurrent()) return;
    const warnings = encodingWarnings(text, name).map((warning) => make("p", {}, warning.text));
    const waiting = make("div");
    const editing = make("div");
    const title = make("h2", {}, example?.title ?? name);
    place.replaceChildren(title, texts ? renderSaveButtons(texts) : "", ...warnings, waiting, editing);
    const offered = files.filter((file) => file.name !== name);
    const submit: SubmitScenario = async (scenario) => {
      const spec = { name, ...(await this.#withFiles(scenario, offered, waiting, isCurrent)) };
      const problems = await findProblems(this.#stage.engine, spec);
      if (!isCurrent()) return [];
      if (problems.length > 0) {
        editor.text = spec.scenario;
        editing.replaceChildren(editor.element);
        return problems;
      }
      editing.replaceChildren();
      const splitView = this.#stage.begin(stagePlace, spec);
      splitView.addOpenButtons();
      splitView.show("watch");
      return [];
    };
    const editor = new ScenarioEditor(name, submit);
    editor.showProblems(await submit(text));
  }

  /**
   * Resolves once all input files of a scenario are available. An invalid scenario needs none.
   * @param offered the files given so far, to which those that are asked for are added
   */
  async #withFiles(
    text: string,
    offered: UploadedFile[],
    place: HTMLElement,
    isCurrent: () => boolean,
  ): Promise<RunSpec> {
    const { engine } = this.#stage;
    const listed = await fetchResponse(engine, { kind: "files", scenario: text }, "files").catch(() => {});
    const { scenario, names } = listed ?? { scenario: text, names: [] };
    if (names.length === 0 || !isCurrent()) return { scenario };
    const prompt = new MissingFilesPrompt(names, async (file, part) => {
      if (!offered.includes(file)) offered.push(file);
      return (await readUpload(engine, place, file, part)).text;
    });
    this.#prompt = prompt;
    await prompt.offer([...offered]);
    const files = await prompt.ask(place);
    this.#prompt = undefined;
    place.replaceChildren();
    return { scenario, files };
  }
}

/** Offers the files of an example, which the user has not got. */
function renderSaveButtons(files: readonly UploadedText[]): HTMLElement {
  return make("p", { class: "log-saves" }, ...files.map(({ name, text }) => saveButton(name, () => text)));
}
