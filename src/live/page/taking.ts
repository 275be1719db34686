/** Opens files given to the standalone page: a log, a mesh, or a scenario with its input files. */
import { make } from "../dom.ts";
import type { Asked, GivenText } from "../messages.ts";
import type { Follow } from "./advising.ts";
import { exampleOf } from "./example.ts";
import { type GivenFile, textOf } from "./given-files.ts";
import { mountLog } from "./log-view.ts";
import { MeshView, meshIn } from "./mesh-view.ts";
import { MissingFiles } from "./missing-files.ts";
import { givenText } from "./packed-file.ts";
import { forgetLink, type Stage } from "./stage.ts";

interface Places {
  /** For the file's view. */
  readonly place: HTMLElement;
  /** For the animation and what-if panel. */
  readonly partsPlace: HTMLElement;
}

const SCENARIO = /\.ya?ml$/i;

export class Taking {
  readonly #stage: Stage;
  readonly #script: Promise<string>;
  /** Set while a scenario waits for input files. */
  #missing: MissingFiles | undefined;
  #endShown = (): void => {};

  /** @param script the engine's script */
  constructor(stage: Stage, script: Promise<string>) {
    this.#stage = stage;
    this.#script = script;
  }

  readonly take = async (files: readonly GivenFile[], place: HTMLElement, partsPlace: HTMLElement): Promise<string> => {
    const scenario = files.find(({ name }) => SCENARIO.test(name));
    if (scenario === undefined && (await this.#missing?.offer(files))) return "";
    this.#missing = undefined;
    forgetLink();
    this.#endShown();
    this.#endShown = () => {};
    const isLast = this.#stage.clear();
    if (scenario === undefined) return await this.#takeData(files, { place, partsPlace }, isLast);
    await this.#takeScenario(scenario, files, { place, partsPlace }, isLast);
    return "";
  };

  async #takeData(files: readonly GivenFile[], { place, partsPlace }: Places, isLast: () => boolean): Promise<string> {
    const reading = make("div", {}, make("p", { role: "status" }, "Reading …"));
    place.replaceChildren(make("h2", {}, files.map(({ name }) => name).join(" and ")), reading);
    const { engine } = this.#stage;
    const texts: GivenText[] = [];
    try {
      for (const file of files) texts.push(await givenText(engine, reading, file));
    } catch (error) {
      if (isLast()) reading.replaceWith(make("p", { role: "alert", class: "log-trouble" }, (error as Error).message));
      return "";
    }
    const [log] = texts as [GivenText];
    const [example, mesh, script] = await Promise.all([exampleOf(log), meshIn(engine, { files: texts }), this.#script]);
    if (!isLast()) return "";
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
    this.#endShown = mountLog(place, engine, log, { example, script, follow: this.#followIn(partsPlace) });
    return files.length === 1 ? "" : `One log at a time: this is ${log.name}.`;
  }

  /** Opens the animation without scrolling away from the answers. */
  #showMesh(place: HTMLElement, asked: Asked | undefined): void {
    this.#stage.end();
    if (asked === undefined) return;
    const parts = this.#stage.begin(place, asked);
    parts.offer();
    parts.open("watch");
  }

  #followIn(place: HTMLElement): Follow {
    const stage = this.#stage;
    return {
      restart: () => stage.end(),
      advised: (asked) => {
        if (stage.parts === undefined) stage.begin(place, asked).offer();
        else stage.parts.asked = asked;
      },
      watch: (scene) => {
        if (scene === undefined) stage.parts?.show("watch");
        else stage.parts?.watch(scene);
      },
    };
  }

  /** Shows a scenario once all its input files are available. */
  async #takeScenario(
    { name, content }: GivenFile,
    files: readonly GivenFile[],
    { place, partsPlace }: Places,
    isLast: () => boolean,
  ): Promise<void> {
    const waiting = make("div");
    const text = await textOf({ content });
    const example = await exampleOf({ name, text });
    if (!isLast()) return;
    place.replaceChildren(make("h2", {}, example?.title ?? name), waiting);
    const { scenario, names } = await this.#filesIn(text);
    if (!isLast()) return;
    let texts = {};
    if (names.length > 0) {
      const asked = new MissingFiles(names, async (file, part) => {
        return (await givenText(this.#stage.engine, waiting, file, part)).text;
      });
      this.#missing = asked;
      await asked.offer(files.filter((file) => file.name !== name));
      texts = await asked.ask(waiting);
      this.#missing = undefined;
    }
    waiting.remove();
    const parts = this.#stage.begin(partsPlace, { scenario, files: texts });
    parts.offer();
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
