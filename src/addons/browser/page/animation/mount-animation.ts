/** Mounts an animation in a page. */

import { addStyleSheet, make, setText } from "../dom.ts";
import type { Engine, RunSpec, Scene, SiteNode } from "../messages.ts";
import { renderProblems } from "../problem-list.ts";
import type { OnFaultsChanged } from "./fault-menu.ts";
import { AnimationPlayer } from "./player.ts";
import { ANIMATION_STYLE } from "./style.ts";

/** Handle of a mounted animation. Calling it unmounts the animation. */
export interface AnimationHandle {
  (): void;
  /**
   * Shows the scenario with other settings, keeping the viewer's choices. After {@link AnimationHandle.watch} the scene's seed stays in
   * effect, since a missed alarm recurs only with that seed.
   */
  readonly show: (spec: RunSpec) => void;
  /**
   * Shows a scene and jumps to the first alarm that its first protocol missed. Give the what-if panel the scene's settings too, so that both
   * agree.
   */
  readonly watch: (scene: Scene) => void;
}

/**
 * Mounts an animation, initially of the protocols that `spec` names, or else of the first and last.
 * @param onPlaced enables moving nodes and adding gateways; called with all nodes
 * @param onFaultsChanged enables fault injection; called with the new faults
 */
export function mountAnimation(
  container: HTMLElement,
  engine: Engine,
  spec: RunSpec,
  onPlaced?: (nodes: readonly SiteNode[]) => void,
  onFaultsChanged?: OnFaultsChanged,
): AnimationHandle {
  addStyleSheet(ANIMATION_STYLE);
  container.classList.add("film");
  const status = make("div", { role: "status" }, "Preparing the animation … ", make("progress"));
  const differenceNote = make("p", { class: "film-note" });
  const stage = make("div");
  container.append(status, differenceNote, stage);
  let player: AnimationPlayer | undefined;
  let stop = () => {};
  /** Seed of the most recent scene. */
  let seed: Pick<RunSpec, "seed"> = {};

  const open = (next: RunSpec, scene?: Scene) => {
    stop();
    stop = engine.ask({ kind: "open", asked: next }, (answer) => {
      if (answer.kind === "refused") status.replaceChildren(renderProblems(answer.problems));
      if (answer.kind !== "site") return;
      status.replaceChildren();
      setText(differenceNote, next.unlike ?? "");
      const focused = focusableControls(stage).indexOf(document.activeElement as HTMLElement);
      const first = next.protocols && { protocols: next.protocols };
      const state = scene === undefined ? (player?.state ?? first) : { protocols: scene.protocols };
      const goal = scene === undefined ? player?.goal : "missed";
      player?.end();
      // Keep the height until the new maps are sized, or the page would scroll.
      stage.style.minHeight = `${stage.offsetHeight}px`;
      stage.replaceChildren();
      player = new AnimationPlayer(stage, { engine, spec: next, site: answer, state, onPlaced, onFaultsChanged, goal });
      requestAnimationFrame(() =>
        requestAnimationFrame(() => {
          stage.style.minHeight = "";
        }),
      );
      // Keep the focus on the same button, for repeated moves.
      focusableControls(stage)[focused]?.focus({ preventScroll: true });
    });
  };
  const end = () => {
    stop();
    player?.end();
    container.classList.remove("film");
    container.replaceChildren();
  };
  const show = (next: RunSpec) => open({ ...next, ...seed });
  const watch = (scene: Scene) => {
    seed = scene.asked.seed === undefined ? {} : { seed: scene.asked.seed };
    open(scene.asked, scene);
  };
  show(spec);
  return Object.assign(end, { show, watch });
}

const focusableControls = (element: HTMLElement) => [...element.querySelectorAll<HTMLElement>("button,select,input")];
