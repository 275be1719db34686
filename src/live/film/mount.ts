/** Puts a film into a page. */
import { dress, make, say } from "../dom.ts";
import type { Asked, Engine, Scene, ShownNode } from "../messages.ts";
import type { OnStruck } from "./breaking.ts";
import { Film } from "./film.ts";
import { STYLE } from "./style.ts";

/** A film in a page: called, it ends, and leaves its place empty. */
export interface Showing {
  (): void;
  /**
   * Shows the scenario with other settings; what the viewer has chosen stays. The settings are those of `asked`. The seed is not, once
   * {@link Showing.watch} was called: the scene decides it until the next one, since a missed alarm is found again in its own world only.
   */
  readonly show: (asked: Asked) => void;
  /**
   * Shows the world of a scene, and goes to the first alarm that its first protocol missed there. Questions beside the film are best
   * asked about `scene.asked`: sliders then begin where the film does.
   */
  readonly watch: (scene: Scene) => void;
}

/**
 * Shows a film of a scenario: at first its first and its last protocol, side by side.
 * @param onPlaced hears of all nodes when somebody has moved one, or added a gateway, and may {@link Showing.show} that world; left out:
 * nodes cannot be moved
 * @param onStruck hears what goes wrong once somebody has broken something, and may show that world, too; left out: nothing can be broken
 */
export function mountFilm(
  place: HTMLElement,
  engine: Engine,
  asked: Asked,
  onPlaced?: (nodes: readonly ShownNode[]) => void,
  onStruck?: OnStruck,
): Showing {
  dress(STYLE);
  place.classList.add("film");
  const said = make("p", { role: "status" }, "Preparing the animation …");
  const unlike = make("p", { class: "film-note" });
  const stage = make("div");
  place.append(said, unlike, stage);
  let film: Film | undefined;
  let stop = () => {};
  /** The world that was last asked for by a scene. */
  let seed: Pick<Asked, "seed"> = {};

  const open = (next: Asked, scene?: Scene) => {
    stop();
    stop = engine.ask({ kind: "open", asked: next }, (answer) => {
      if (answer.kind === "refused") say(said, answer.problems.join(" "));
      if (answer.kind !== "site") return;
      say(said, "");
      say(unlike, next.unlike ?? "");
      const focused = controlsIn(stage).indexOf(document.activeElement as HTMLElement);
      const first = next.protocols && { protocols: next.protocols };
      const chosen = scene === undefined ? (film?.chosen ?? first) : { protocols: scene.protocols };
      const goal = scene === undefined ? film?.goal : "missed";
      film?.end();
      // An empty stage would let the page scroll up, until the new maps have their heights.
      stage.style.minHeight = `${stage.offsetHeight}px`;
      stage.replaceChildren();
      film = new Film(stage, {
        engine,
        asked: next,
        site: answer,
        chosen,
        onPlaced,
        onStruck,
        goal,
      });
      requestAnimationFrame(() =>
        requestAnimationFrame(() => {
          stage.style.minHeight = "";
        }),
      );
      // Somebody who moves a node by buttons finds them under the same finger.
      controlsIn(stage)[focused]?.focus({ preventScroll: true });
    });
  };
  const end = () => {
    stop();
    film?.end();
    place.classList.remove("film");
    place.replaceChildren();
  };
  const show = (next: Asked) => open({ ...next, ...seed });
  const watch = (scene: Scene) => {
    seed = scene.asked.seed === undefined ? {} : { seed: scene.asked.seed };
    open(scene.asked, scene);
  };
  show(asked);
  return Object.assign(end, { show, watch });
}

const controlsIn = (element: HTMLElement) => [...element.querySelectorAll<HTMLElement>("button,select,input")];
