/** Shows the animation and the what-if panel of one scenario side by side. */

import { type AnimationHandle, mountAnimation } from "../animation/mount-animation.ts";
import { mountWhatIfPanel, type WhatIfPanel } from "../ask/what-if-panel.ts";
import { addStyleSheet, button, make } from "../dom.ts";
import type { Engine, RunSpec, Scene, SiteNode } from "../messages.ts";

/** The `data-live` values of the page's buttons. */
export type PaneId = "watch" | "ask";

const TITLES: { readonly [part in PaneId]: string } = { watch: "The network at work", ask: "What if?" };

/** Buttons between the panes when they are stacked. */
const CROSS_LINKS: { readonly [part in PaneId]: readonly [words: string, to: PaneId] } = {
  watch: ["What if?", "ask"],
  ask: ["See the animation", "watch"],
};

interface Pane {
  readonly section: HTMLElement;
  readonly title: HTMLElement;
  readonly place: HTMLElement;
}

export class SplitView {
  readonly #engine: Engine;
  readonly #place: HTMLElement;
  readonly #grid = make("div", { class: "live-parts" });
  readonly #frames: { readonly [part in PaneId]: Pane };
  /** The default scenario; a missed-alarm scene may temporarily replace it. */
  asked: RunSpec;
  /** The current scenario without what-if changes. */
  #own: RunSpec;
  /** The same with them. */
  #changed: RunSpec;
  #film: AnimationHandle | undefined;
  #asking: WhatIfPanel | undefined;
  /** Keeps the animation in view beside a long panel; its bottom edge, if it is taller than the window. */
  readonly #resized = new ResizeObserver(() => {
    const { section } = this.#frames.watch;
    section.style.top = `${Math.min(0, innerHeight - section.offsetHeight)}px`;
  });
  /** Gets the focus back on closing. */
  #opener: Element | null = null;

  /** @param place is emptied */
  constructor(place: HTMLElement, engine: Engine, asked: RunSpec) {
    addStyleSheet(STYLE);
    this.#engine = engine;
    this.#place = place;
    this.asked = asked;
    this.#own = asked;
    this.#changed = asked;
    this.#frames = { watch: this.#frame("watch"), ask: this.#frame("ask") };
    this.#grid.append(this.#frames.watch.section, this.#frames.ask.section);
    place.replaceChildren(this.#grid);
    this.#resized.observe(this.#frames.watch.section);
  }

  #frame(part: PaneId): Pane {
    const title = make("h3", { tabindex: "-1" }, TITLES[part]);
    const close = button("Close", () => this.#close(part), { "aria-label": `Close “${TITLES[part]}”` });
    const [label, other] = CROSS_LINKS[part];
    const crossLink = button(label, () => this.#bring(other), { class: "live-lead" });
    const place = make("div");
    const head = make("div", { class: "live-head" }, title, crossLink, close);
    return { title, place, section: make("section", { "aria-label": TITLES[part], hidden: "" }, head, place) };
  }

  /** Adds buttons that open the panes, for pages without their own. */
  addOpenButtons(): void {
    // A pane is still empty when scrolled to, so reserve room for it.
    this.#place.style.minHeight = "100vh";
    const buttons = [
      button("Watch the network", () => this.show("watch")),
      button("Ask “what if?”", () => this.show("ask")),
    ];
    this.#place.prepend(make("p", { class: "live-choices" }, ...buttons));
  }

  /** Opens a pane and scrolls to it. */
  show(part: PaneId): void {
    this.#opener = document.activeElement;
    this.open(part);
    this.#bring(part);
  }

  /** Opens a pane without scrolling. The what-if panel always opens with the animation. */
  open(part: PaneId): void {
    if (this.#film === undefined && this.#asking === undefined) {
      this.#own = this.asked;
      this.#changed = this.asked;
    }
    if (part === "watch") this.#beginFilm();
    this.#beginAsking();
  }

  /** Shows a missed alarm, with a what-if panel for that run. */
  watch(scene: Scene): void {
    this.#opener = document.activeElement;
    this.#endAsking();
    this.#own = scene.asked;
    this.#changed = scene.asked;
    this.#goTo(scene);
    this.#beginAsking();
  }

  /** Unmounts both panes. */
  end(): void {
    this.#resized.disconnect();
    this.#film?.();
    this.#asking?.();
    this.#place.style.minHeight = "";
    this.#place.replaceChildren();
  }

  #goTo(scene: Scene): void {
    this.#beginFilm();
    this.#film!.watch(scene);
    this.#bring("watch");
  }

  #beginFilm(): void {
    const { place } = this.#frames.watch;
    this.#film ??= mountAnimation(
      place,
      this.#engine,
      this.#changed,
      (nodes) => this.#put(nodes),
      (...faults) => {
        this.#beginAsking();
        this.#asking!.strike(...faults);
      },
    );
    this.#arrange();
  }

  #beginAsking(): void {
    this.#asking ??= mountWhatIfPanel(
      this.#frames.ask.place,
      this.#engine,
      this.#own,
      (asked) => this.#change(asked),
      (scene) => this.#goTo(scene),
    );
    this.#arrange();
  }

  #endAsking(): void {
    this.#asking?.();
    this.#asking = undefined;
  }

  #close(part: PaneId): void {
    if (part === "watch") {
      this.#film?.();
      this.#film = undefined;
    } else {
      this.#endAsking();
      // Undo the changes, which are no longer displayed.
      if (this.#changed !== this.#own) this.#change(this.#own);
    }
    this.#arrange();
    if (this.#opener instanceof HTMLElement) this.#opener.focus();
  }

  #arrange(): void {
    this.#frames.watch.section.hidden = this.#film === undefined;
    this.#frames.ask.section.hidden = this.#asking === undefined;
    this.#grid.classList.toggle("live-both", this.#film !== undefined && this.#asking !== undefined);
  }

  #bring(part: PaneId): void {
    const { section, title } = this.#frames[part];
    section.scrollIntoView({ block: "start" });
    title.focus({ preventScroll: true });
  }

  /** Moving nodes on the map is a what-if change too. */
  #put(nodes: readonly SiteNode[]): void {
    this.#beginAsking();
    this.#asking!.place(nodes);
  }

  #change(asked: RunSpec): void {
    this.#changed = asked;
    this.#film?.show(asked);
  }
}

const STYLE = `
.live-parts{display:grid;gap:1.5rem;margin-top:1.5rem}
.live-parts>section{min-width:0}
.live-head{display:flex;gap:.5rem;align-items:center}
.live-head h3{font-size:1.15rem;margin:0 auto 0 0;outline:0}
.live-head button{flex:none}
.live-head .live-lead{color:var(--c0);border-color:var(--c0)}
.live-parts:not(.live-both) .live-lead{display:none}
@media screen and (max-width:71.99rem){.live-both .live-head{position:sticky;top:0;z-index:3;padding:.4rem 0;background:var(--ground)}}
@media screen and (min-width:72rem){
.live-both{--wide:min(100vw - 3rem,100rem);width:var(--wide);margin-left:calc((100% - var(--wide))/2);grid-template-columns:minmax(0,1fr) minmax(22rem,28%);align-items:start}
.live-both>:first-child{position:sticky}
.live-both .live-lead{display:none}
}
`;
