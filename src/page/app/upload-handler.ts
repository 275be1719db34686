/** Opens files given to the standalone page: a log, a mesh, or a scenario with its input files. */
import { make } from "../dom.ts";
import type { RunSpec, UploadedText } from "../messages.ts";
import type { AdviceFollowUp } from "./advice-session.ts";
import { findExample } from "./example.ts";
import { mountLogView } from "./log-view.ts";
import { MeshView, requestMeshAnalysis } from "./mesh-view.ts";
import { MissingFilesPrompt } from "./missing-files.ts";
import { readUpload } from "./read-upload.ts";
import { clearShareLink, type ScenarioStage } from "./scenario-stage.ts";
import { decodeUpload, type UploadedFile } from "./uploads.ts";

interface Containers {
  /** For the file's view. */
  readonly place: HTMLElement;
  /** For the animation and what-if panel. */
  readonly partsPlace: HTMLElement;
}

const SCENARIO_EXTENSION = /\.ya?ml$/i;

export class UploadHandler {
  readonly #stage: ScenarioStage;
  /** Set while a scenario waits for input files. */
  #missing: MissingFilesPrompt | undefined;
  #endShown = (): void => {};

  constructor(stage: ScenarioStage) {
    this.#stage = stage;
  }

  readonly take = async (
    files: readonly UploadedFile[],
    place: HTMLElement,
    partsPlace: HTMLElement,
  ): Promise<string> => {
    const scenario = files.find(({ name }) => SCENARIO_EXTENSION.test(name));
    if (scenario === undefined && (await this.#missing?.offer(files))) return "";
    this.#missing = undefined;
    clearShareLink();
    this.#endShown();
    this.#endShown = () => {};
    const isCurrent = this.#stage.clear();
    if (scenario === undefined) return await this.#takeData(files, { place, partsPlace }, isCurrent);
    await this.#takeScenario(scenario, files, { place, partsPlace }, isCurrent);
    return "";
  };

  async #takeData(
    files: readonly UploadedFile[],
    { place, partsPlace }: Containers,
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
      const view = new MeshView(engine, texts, (asked) => this.#showMesh(partsPlace, asked));
      place.replaceChildren(view.element);
      view.show(mesh);
      this.#endShown = () => {
        view.end();
        place.replaceChildren();
      };
      return "";
    }
    this.#endShown = mountLogView(place, engine, log, { example, follow: this.#followIn(partsPlace) });
    return files.length === 1 ? "" : `One log at a time: this is ${log.name}.`;
  }

  /** Opens the animation without scrolling away from the answers. */
  #showMesh(place: HTMLElement, asked: RunSpec | undefined): void {
    this.#stage.end();
    if (asked === undefined) return;
    const parts = this.#stage.begin(place, asked);
    parts.addOpenButtons();
    parts.open("watch");
  }

  #followIn(place: HTMLElement): AdviceFollowUp {
    const stage = this.#stage;
    return {
      restart: () => stage.end(),
      advised: (asked) => {
        if (stage.view === undefined) stage.begin(place, asked).addOpenButtons();
        else stage.view.asked = asked;
      },
      watch: (scene) => {
        if (scene === undefined) stage.view?.show("watch");
        else stage.view?.watch(scene);
      },
    };
  }

  /** Shows a scenario once all its input files are available. */
  async #takeScenario(
    { name, content }: UploadedFile,
    files: readonly UploadedFile[],
    { place, partsPlace }: Containers,
    isCurrent: () => boolean,
  ): Promise<void> {
    const waiting = make("div");
    const text = await decodeUpload({ content });
    const example = await findExample({ name, text });
    if (!isCurrent()) return;
    place.replaceChildren(make("h2", {}, example?.title ?? name), waiting);
    const { scenario, names } = await this.#filesIn(text);
    if (!isCurrent()) return;
    let texts = {};
    if (names.length > 0) {
      const asked = new MissingFilesPrompt(names, async (file, part) => {
        return (await readUpload(this.#stage.engine, waiting, file, part)).text;
      });
      this.#missing = asked;
      await asked.offer(files.filter((file) => file.name !== name));
      texts = await asked.ask(waiting);
      this.#missing = undefined;
    }
    waiting.remove();
    const parts = this.#stage.begin(partsPlace, { scenario, files: texts });
    parts.addOpenButtons();
    parts.show("watch");
  }

  #filesIn(scenario: string): Promise<{ readonly scenario: string; readonly names: readonly string[] }> {
    return new Promise((resolve) => {
      this.#stage.engine.ask({ kind: "files", scenario }, (answer) => {
        if (answer.kind === "files") resolve(answer);
        if (answer.kind === "refused") resolve({ scenario, names: [] });
      });
    });
  }
}
