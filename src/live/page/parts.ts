/** The film and the questions of a page, beside each other: both about one scenario, which the questions change. */
import { type Asking, mountAsk } from "../ask/mount.ts";
import { button, dress, make } from "../dom.ts";
import { mountFilm, type Showing } from "../film/mount.ts";
import type { Asked, Engine, Scene, ShownNode } from "../messages.ts";

/** By the names that buttons have for them. */
export type Part = "watch" | "ask";

const TITLES: { readonly [part in Part]: string } = { watch: "The network at work", ask: "What if?" };

/** What leads from a part to the other where they are below each other. */
const LEADS: { readonly [part in Part]: readonly [words: string, to: Part] } = {
  watch: ["What if?", "ask"],
  ask: ["See the animation", "watch"],
};

/** Where a part is shown. */
interface Frame {
  readonly section: HTMLElement;
  readonly title: HTMLElement;
  readonly place: HTMLElement;
}

export class Parts {
  readonly #engine: Engine;
  readonly #place: HTMLElement;
  readonly #grid = make("div", { class: "live-parts" });
  readonly #frames: { readonly [part in Part]: Frame };
  /** What is shown once nothing else is: a missed alarm may have brought settings of its own. */
  asked: Asked;
  /** What is shown, as it is. */
  #own: Asked;
  /** With what the questions have changed. */
  #changed: Asked;
  #film: Showing | undefined;
  #asking: Asking | undefined;
  /** Beside long questions the film stays in view: all of it or, where it is higher than the window, its end. */
  readonly #resized = new ResizeObserver(() => {
    const { section } = this.#frames.watch;
    section.style.top = `${Math.min(0, innerHeight - section.offsetHeight)}px`;
  });
  /** What had the focus before a part was shown. */
  #opener: Element | null = null;

  /** @param place is emptied */
  constructor(place: HTMLElement, engine: Engine, asked: Asked) {
    dress(STYLE);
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

  #frame(part: Part): Frame {
    const title = make("h3", { tabindex: "-1" }, TITLES[part]);
    const close = button("Close", () => this.#close(part), { "aria-label": `Close “${TITLES[part]}”` });
    const [words, other] = LEADS[part];
    const lead = button(words, () => this.#bring(other), { class: "live-lead" });
    const place = make("div");
    const head = make("div", { class: "live-head" }, title, lead, close);
    return { title, place, section: make("section", { "aria-label": TITLES[part], hidden: "" }, head, place) };
  }

  /** Adds buttons that show the parts, where the page has none of its own. Nothing follows the parts there. */
  offer(): void {
    // A part is still empty when it is brought into view: without room below, it would grow beneath the window.
    this.#place.style.minHeight = "100vh";
    const buttons = [
      button("Watch the network", () => this.show("watch")),
      button("Ask “what if?”", () => this.show("ask")),
    ];
    this.#place.prepend(make("p", { class: "live-choices" }, ...buttons));
  }

  /** Shows a part, and brings it into view. */
  show(part: Part): void {
    this.#opener = document.activeElement;
    this.open(part);
    this.#bring(part);
  }

  /** Shows a part where it is. The film has the questions beside it: what to do next needs no reading. */
  open(part: Part): void {
    if (this.#film === undefined && this.#asking === undefined) {
      this.#own = this.asked;
      this.#changed = this.asked;
    }
    if (part === "watch") this.#beginFilm();
    this.#beginAsking();
  }

  /** Shows a missed alarm, and asks about that world. */
  watch(scene: Scene): void {
    this.#opener = document.activeElement;
    this.#endAsking();
    this.#own = scene.asked;
    this.#changed = scene.asked;
    this.#goTo(scene);
    this.#beginAsking();
  }

  /** Ends what is shown, and empties the place. */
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
    this.#film ??= mountFilm(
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
    this.#asking ??= mountAsk(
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

  #close(part: Part): void {
    if (part === "watch") {
      this.#film?.();
      this.#film = undefined;
    } else {
      this.#endAsking();
      // Nothing says any longer what was changed.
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

  #bring(part: Part): void {
    const { section, title } = this.#frames[part];
    section.scrollIntoView({ block: "start" });
    title.focus({ preventScroll: true });
  }

  /** Nodes were moved on the map: that is a question too. */
  #put(nodes: readonly ShownNode[]): void {
    this.#beginAsking();
    this.#asking!.place(nodes);
  }

  /** The film shows what is asked. */
  #change(asked: Asked): void {
    this.#changed = asked;
    this.#film?.show(asked);
  }
}

/** What the film and the questions of a page look like beside each other. */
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
