/** Opens files given to the standalone page: a log, a mesh, or a scenario with its input files. */

import { encodingWarnings } from "../../../../../models/data/table/invalid-bytes.ts";
import { make } from "../dom.ts";
import { fetchResponse } from "../engine/client.ts";
import type { RunSpec, UploadedText } from "../messages.ts";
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

  constructor(stage: ScenarioStage) {
    this.#stage = stage;
  }

  readonly openFiles = async (
    files: readonly UploadedFile[],
    place: HTMLElement,
    stagePlace: HTMLElement,
  ): Promise<string> => {
    const scenario = files.find(({ name }) => SCENARIO_EXTENSION.test(name));
    if (scenario === undefined && (await this.#prompt?.offer(files))) return "";
    this.#prompt = undefined;
    clearShareLink();
    this.#closeView();
    this.#closeView = () => {};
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
      this.#closeView = () => {
        view.end();
        place.replaceChildren();
      };
      return "";
    }
    this.#closeView = mountLogView(place, engine, log, example, this.#createFollowUp(stagePlace));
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

  /** Shows a scenario once all its input files are available. */
  async #openScenario(
    { name, content }: UploadedFile,
    files: readonly UploadedFile[],
    place: HTMLElement,
    stagePlace: HTMLElement,
    isCurrent: () => boolean,
  ): Promise<void> {
    const waiting = make("div");
    const text = await decodeUpload({ content });
    const example = await findExample({ name, text });
    if (!isCurrent()) return;
    const warnings = encodingWarnings(text, name).map((warning) => make("p", {}, warning.text));
    place.replaceChildren(make("h2", {}, example?.title ?? name), ...warnings, waiting);
    // The errors of an invalid scenario are reported when it is simulated.
    const listed = await fetchResponse(this.#stage.engine, { kind: "files", scenario: text }, "files").catch(() => {});
    const { scenario, names } = listed ?? { scenario: text, names: [] };
    if (!isCurrent()) return;
    let texts = {};
    if (names.length > 0) {
      const prompt = new MissingFilesPrompt(names, async (file, part) => {
        return (await readUpload(this.#stage.engine, waiting, file, part)).text;
      });
      this.#prompt = prompt;
      await prompt.offer(files.filter((file) => file.name !== name));
      texts = await prompt.ask(waiting);
      this.#prompt = undefined;
    }
    waiting.remove();
    const splitView = this.#stage.begin(stagePlace, { scenario, files: texts });
    splitView.addOpenButtons();
    splitView.show("watch");
  }
}
