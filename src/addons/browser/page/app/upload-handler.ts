/** Opens files given to the standalone page: a log, a mesh, or a scenario with its input files. */

import { encodingWarnings } from "../../../../../models/data/table/invalid-bytes.ts";
import { make } from "../dom.ts";
import { type DraftSource, readDraft, writeOpenFiles } from "../drafts.ts";
import { decodeUpload } from "../input-bytes.ts";
import type { RunSpec, UploadedText } from "../messages.ts";
import { readPageFile } from "../page-files.ts";
import { checkScenario, fetchResponse } from "../requests.ts";
import { createFileButtons } from "../result-files.ts";
import type { AdviceFollowUp } from "./advice-session.ts";
import { findExample } from "./example.ts";
import { mountLogView } from "./log-view.ts";
import { MeshView, requestMeshAnalysis } from "./mesh-view.ts";
import { MissingFilesPrompt } from "./missing-files.ts";
import { readUpload } from "./read-upload.ts";
import { clearShareLink, type ScenarioStage } from "./scenario-stage.ts";
import type { SplitView } from "./split-view.ts";
import type { UploadedFile } from "./uploads.ts";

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
    writeOpenFiles([]);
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
    const isCurrent = this.#takePlace(place);
    writeOpenFiles(files.map(({ name }) => name));
    if (scenario === undefined) return await this.#openData(files, place, stagePlace, isCurrent);
    await this.#openScenario(scenario, files, place, stagePlace, isCurrent);
    return "";
  };

  readonly edit = async (source: DraftSource, place: HTMLElement, stagePlace: HTMLElement): Promise<void> => {
    const isCurrent = this.#takePlace(place);
    const { name, scenario, pageFiles = [] } = source;
    const offered = await Promise.all(
      pageFiles.map(async (file) => ({ name: file, content: new Blob([(await readPageFile(file))!]) })),
    );
    if (!isCurrent()) return;
    const head = renderHead(place, name);
    const complete = (text: string) => this.#withFiles(name, text, offered, head.waiting, isCurrent);
    this.#begin(stagePlace, { name, scenario }, source, head.title, complete).show("edit");
    place.scrollIntoView({ block: "start" });
    const { typed, simulated } = readDraft(source);
    const { title } = await checkScenario(this.#stage.engine, { name, scenario: typed ?? simulated ?? scenario });
    if (title && head.title.textContent === name) head.title.textContent = title;
  };

  /**
   * Clears the page for another file.
   * @returns a check that nothing newer has cleared it since
   */
  #takePlace(place: HTMLElement): () => boolean {
    clearShareLink();
    this.close();
    this.#place = place;
    return this.#stage.clear();
  }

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
    // The user has not got an example's log.
    if (example !== undefined)
      place
        .querySelector("h2")!
        .after(make("p", { class: "log-saves" }, ...createFileButtons({ [log.name]: log.text })));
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
    if (!isCurrent()) return;
    const warnings = encodingWarnings(text, name).map((warning) => warning.text);
    const { title, waiting } = renderHead(place, name, warnings);
    const offered = files.filter((file) => file.name !== name);
    const pageFiles = example === undefined ? [] : offered.map((file) => file.name);
    const complete = (scenario: string) => this.#withFiles(name, scenario, offered, waiting, isCurrent);
    const spec = await complete(text);
    const checked = await checkScenario(this.#stage.engine, spec);
    if (!isCurrent()) return;
    const view = this.#begin(stagePlace, spec, { name, scenario: spec.scenario, pageFiles }, title, complete);
    if (checked.title === undefined) return view.showProblems(checked.problems);
    title.textContent = checked.title || name;
    view.addOpenButtons();
    view.show("watch");
  }

  /** Shows a scenario whose edited text may name other input files, and sets the heading. */
  #begin(
    place: HTMLElement,
    spec: RunSpec,
    source: DraftSource,
    heading: HTMLElement,
    complete: (text: string) => Promise<RunSpec>,
  ): SplitView {
    const onAccepted = (title: string): void => {
      heading.textContent = title || source.name;
      view.addOpenButtons();
    };
    const view = this.#stage.begin(place, spec, { source, complete, onAccepted });
    return view;
  }

  /**
   * Resolves once all input files of a scenario are available. An invalid scenario needs none.
   * @param offered the files given so far, to which those that are asked for are added
   */
  async #withFiles(
    name: string,
    text: string,
    offered: UploadedFile[],
    place: HTMLElement,
    isCurrent: () => boolean,
  ): Promise<RunSpec> {
    const { engine } = this.#stage;
    this.#prompt = undefined;
    place.replaceChildren();
    const listed = await fetchResponse(engine, { kind: "files", scenario: text }, "files").catch(() => {});
    const { scenario, names } = listed ?? { scenario: text, names: [] };
    if (names.length === 0 || !isCurrent()) return { name, scenario };
    const prompt = new MissingFilesPrompt(names, async (file, part) => {
      if (!offered.includes(file)) offered.push(file);
      return (await readUpload(engine, place, file, part)).text;
    });
    this.#prompt = prompt;
    await prompt.offer([...offered]);
    const pendingFiles = prompt.ask(place);
    place.scrollIntoView({ block: "nearest" });
    const files = await pendingFiles;
    this.#prompt = undefined;
    place.replaceChildren();
    return { name, scenario, files };
  }
}

/** Shows a scenario's heading, with room to ask for its input files. */
function renderHead(place: HTMLElement, name: string, warnings: readonly string[] = []) {
  const title = make("h2", {}, name);
  const waiting = make("div");
  place.replaceChildren(title, ...warnings.map((warning) => make("p", {}, warning)), waiting);
  return { title, waiting };
}
