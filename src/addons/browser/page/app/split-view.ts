/** Shows the animation and the what-if panel of one scenario side by side, and its editor above them. */

import { type AnimationHandle, mountAnimation } from "../animation/mount-animation.ts";
import { type Editing, EditPanel } from "../ask/edit-panel.ts";
import { mountWhatIfPanel, type WhatIfPanel } from "../ask/what-if-panel.ts";
import { haveSameOverrides } from "../ask/what-if-state.ts";
import { addStyleSheet, button, make } from "../dom.ts";
import type { Engine, RunSpec, Scene } from "../messages.ts";

/** The `data-live` values of the page's buttons. */
export type PaneId = "watch" | "ask" | "edit";

const TITLES: { readonly [part in PaneId]: string } = {
  watch: "The network at work",
  ask: "What if?",
  edit: "The scenario",
};

/** Buttons in a pane's head that lead to another pane. */
const CROSS_LINKS: { readonly [part in PaneId]: readonly (readonly [words: string, to: PaneId])[] } = {
  watch: [["What if?", "ask"]],
  ask: [
    ["Animation", "watch"],
    ["Edit", "edit"],
  ],
  edit: [],
};

const OPEN_LABELS: { readonly [part in PaneId]: string } = {
  watch: "Watch the network",
  ask: "Ask “what if?”",
  edit: "Edit the scenario",
};

interface Pane {
  readonly section: HTMLElement;
  readonly title: HTMLElement;
  readonly place: HTMLElement;
}

export class SplitView {
  readonly #engine: Engine;
  readonly #container: HTMLElement;
  readonly #editor: EditPanel;
  readonly #grid = make("div", { class: "live-parts" });
  readonly #panes: { readonly [part in PaneId]: Pane };
  /** The default scenario; a missed-alarm scene may temporarily replace it. */
  defaultSpec: RunSpec;
  /** The current scenario without what-if changes. */
  #baseSpec: RunSpec;
  /** The same with them. */
  #currentSpec: RunSpec;
  #animation: AnimationHandle | undefined;
  #whatIf: WhatIfPanel | undefined;
  /** Keeps the animation in view beside a long panel; its bottom edge, if it is taller than the window. */
  readonly #resizeObserver = new ResizeObserver(() => {
    const { section } = this.#panes.watch;
    section.style.top = `${Math.min(0, innerHeight - section.offsetHeight)}px`;
  });
  /** Gets the focus back on closing. */
  #opener: Element | null = null;

  /** @param place is emptied */
  constructor(place: HTMLElement, engine: Engine, spec: RunSpec, editing: Editing) {
    addStyleSheet(STYLE);
    this.#engine = engine;
    this.#container = place;
    this.#editor = new EditPanel(engine, spec, editing, {
      currentSpec: () => this.#whatIf?.currentSpec() ?? this.#currentSpec,
      restart: (edited) => this.restart(edited),
      reveal: () => this.#scrollTo("ask"),
    });
    this.defaultSpec = spec;
    this.#baseSpec = spec;
    this.#currentSpec = spec;
    this.#panes = { watch: this.#createPane("watch"), ask: this.#createPane("ask"), edit: this.#createPane("edit") };
    this.#panes.edit.place.append(this.#editor.element);
    this.#grid.append(this.#panes.watch.section, this.#panes.ask.section);
    place.replaceChildren(this.#panes.edit.section, this.#grid);
    this.#resizeObserver.observe(this.#panes.watch.section);
  }

  #createPane(pane: PaneId): Pane {
    const title = make("h3", { tabindex: "-1" }, TITLES[pane]);
    const close = button("Close", () => this.#close(pane), { "aria-label": `Close “${TITLES[pane]}”` });
    const crossLinks = CROSS_LINKS[pane].map(([label, other]) =>
      button(label, () => this.show(other), { class: `live-lead live-to-${other}` }),
    );
    const place = make("div");
    const head = make("div", { class: "live-head" }, title, ...crossLinks, close);
    return {
      title,
      place,
      section: make("section", { class: `live-${pane}`, "aria-label": TITLES[pane], hidden: "" }, head, place),
    };
  }

  /** Adds buttons that open the panes, for pages without their own. */
  addOpenButtons(): void {
    if (this.#container.querySelector(".live-choices") !== null) return;
    // A pane is still empty when scrolled to, so reserve room for it below the buttons.
    this.#grid.style.minHeight = "100vh";
    const buttons = Object.entries(OPEN_LABELS).map(([pane, label]) => button(label, () => this.show(pane as PaneId)));
    this.#container.prepend(make("p", { class: "live-choices" }, ...buttons));
  }

  /** Opens a pane and scrolls to it. */
  show(pane: PaneId): void {
    if (!this.#grid.contains(document.activeElement)) this.#opener = document.activeElement;
    this.open(pane);
    this.#scrollTo(pane);
  }

  /** Opens a pane without scrolling. The what-if panel always opens with the animation. */
  open(pane: PaneId): void {
    const isIdle = this.#animation === undefined && this.#whatIf === undefined;
    if (isIdle && haveSameOverrides(this.#baseSpec, this.#currentSpec)) this.#startFrom(this.defaultSpec);
    if (pane === "watch") this.#openAnimation();
    if (pane === "edit") this.#panes.edit.section.hidden = false;
    else this.#openWhatIf();
    this.#updateEditor();
  }

  /** Opens the editor on a scenario that cannot be simulated. */
  showProblems(problems: readonly string[]): void {
    this.show("edit");
    this.#editor.showProblems(problems);
  }

  /** Shows a missed alarm, with a what-if panel for that run's settings. */
  watch(scene: Scene): void {
    this.#opener = document.activeElement;
    this.#closeWhatIf();
    // The panel keeps the scenario's own seeds, which are those of the page's table.
    const { seed: _, ...settings } = scene.asked;
    this.#startFrom(settings);
    this.#showScene(scene);
    this.#openWhatIf();
    this.#updateEditor();
  }

  /** Unmounts all panes. */
  end(): void {
    this.#resizeObserver.disconnect();
    this.#animation?.();
    this.#whatIf?.();
    this.#container.replaceChildren();
  }

  #startFrom(spec: RunSpec): void {
    this.#baseSpec = spec;
    this.#currentSpec = spec;
  }

  #showScene(scene: Scene): void {
    this.#openAnimation();
    this.#animation!.watch(scene);
    this.#scrollTo("watch");
  }

  #openAnimation(): void {
    const { place } = this.#panes.watch;
    this.#animation ??= mountAnimation(
      place,
      this.#engine,
      this.#currentSpec,
      (nodes) => this.#openWhatIf().setPositions(nodes),
      (...faults) => this.#openWhatIf().setFaults(...faults),
    );
    this.#arrange();
  }

  #openWhatIf(): WhatIfPanel {
    this.#whatIf ??= mountWhatIfPanel(this.#panes.ask.place, this.#engine, this.#currentSpec, {
      onSpec: (spec) => this.#setSpec(spec),
      onScene: (scene) => this.#showScene(scene),
    });
    this.#arrange();
    return this.#whatIf;
  }

  /** Starts the animation and the what-if panel again from another scenario. */
  restart(spec: RunSpec): void {
    const isAnimated = this.#animation !== undefined || this.#whatIf === undefined;
    this.#animation?.();
    this.#animation = undefined;
    this.#closeWhatIf();
    this.defaultSpec = spec;
    this.#startFrom(spec);
    this.open(isAnimated ? "watch" : "ask");
  }

  #closeWhatIf(): void {
    this.#whatIf?.();
    this.#whatIf = undefined;
  }

  #close(pane: PaneId): void {
    if (pane === "edit") this.#panes.edit.section.hidden = true;
    else if (pane === "watch") {
      this.#animation?.();
      this.#animation = undefined;
    } else {
      // The changes stay for the next opening. The last one may not have been reported yet.
      const spec = this.#whatIf?.currentSpec() ?? this.#currentSpec;
      this.#closeWhatIf();
      if (!haveSameOverrides(spec, this.#currentSpec)) this.#setSpec(spec);
    }
    this.#arrange();
    if (this.#opener instanceof HTMLElement) this.#opener.focus();
  }

  #arrange(): void {
    this.#panes.watch.section.hidden = this.#animation === undefined;
    this.#panes.ask.section.hidden = this.#whatIf === undefined;
    this.#grid.classList.toggle("live-both", this.#animation !== undefined && this.#whatIf !== undefined);
  }

  #scrollTo(pane: PaneId): void {
    const { section, title } = this.#panes[pane];
    // The animation is sticky, and would move along with the scrolling.
    (pane === "watch" ? this.#grid : section).scrollIntoView({ block: "start" });
    title.focus({ preventScroll: true });
  }

  #setSpec(spec: RunSpec): void {
    this.#currentSpec = spec;
    this.#animation?.show(spec);
    this.#updateEditor();
  }

  #updateEditor(): void {
    if (!this.#panes.edit.section.hidden || this.#editor.hasDraft) void this.#editor.show(this.#currentSpec);
  }
}

const STYLE = `
.live-parts{display:grid;align-content:start;gap:1.5rem;margin-top:1.5rem}
.live-parts>section{min-width:0}
.live-head{display:flex;gap:.5rem;align-items:center}
.live-head h3{font-size:1.15rem;margin:0 auto 0 0;outline:0}
.live-head button{flex:none}
.live-head .live-lead{color:var(--c0);border-color:var(--c0)}
.live-parts:not(.live-both) .live-to-watch,.live-parts:not(.live-both) .live-to-ask{display:none}
.live-edit{margin-top:1.5rem}
@media screen and (max-width:71.99rem){.live-both .live-head{position:sticky;top:0;z-index:3;padding:.4rem 0;background:var(--ground)}}
@media screen and (min-width:72rem){
.live-both{--wide:min(100vw - 3rem,100rem);width:var(--wide);margin-left:calc((100% - var(--wide))/2);grid-template-columns:minmax(0,1fr) minmax(22rem,28%);align-items:start}
.live-both>:first-child{position:sticky}
.live-both .live-to-watch,.live-both .live-to-ask{display:none}
}
`;
