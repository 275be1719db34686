/** Mounts an animation in a page. */
import { dress, make, say } from "../dom.ts";
import type { Asked, Engine, Scene, ShownNode } from "../messages.ts";
import type { OnStruck } from "./breaking.ts";
import { Film } from "./film.ts";
import { STYLE } from "./style.ts";

/** Handle of a mounted animation. Calling it unmounts the animation. */
export interface Showing {
  (): void;
  /**
   * Shows the scenario with other settings, keeping the viewer's choices. After {@link AnimationHandle.watch} the scene's seed stays in
   * effect, since a missed alarm recurs only with that seed.
   */
  readonly show: (asked: Asked) => void;
  /**
   * Shows a scene and jumps to the first alarm that its first protocol missed. Give the what-if panel `scene.asked` too, so that both
   * agree.
   */
  readonly watch: (scene: Scene) => void;
}

/**
 * Mounts an animation, initially of the first and last protocol.
 * @param onPlaced enables moving nodes and adding gateways; called with all nodes
 * @param onStruck enables fault injection; called with the new faults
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
  /** Seed of the most recent scene. */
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
      // Keep the height until the new maps are sized, or the page would scroll.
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
      // Keep the focus on the same button, for repeated moves.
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
