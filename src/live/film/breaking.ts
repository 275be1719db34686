/** Menu for injecting faults at the animation's current time, and for removing them. */
import { make, say } from "../dom.ts";
import type { FaultEntry, ShownFault, SiteShown } from "../messages.ts";
import { faultWords } from "./fault-words.ts";
import { count } from "./words.ts";

const US_PER_MS = 1000;
const MS_PER_S = 1000;
/** Relative to the field's longer side. Our choice. */
const CORNER = 1 / 6;
/** Only the most recent faults are listed. Our choice. */
const LISTED_MAX = 8;

/** "" is permanent. Our choice: a restart, a repair, a night. */
const LENGTHS = ["1 min", "10 min", "1 h", "8 h", "24 h", ""];
const USUAL = "1 h";

/** Called with the new and the previous list of faults. */
export type OnStruck = (faults: readonly FaultEntry[], before: readonly FaultEntry[]) => void;

interface Choice {
  /** Button label; `undefined` if the action does not apply. */
  readonly text: (site: SiteShown, node: number | undefined) => string | undefined;
  readonly entry: (site: SiteShown, node: number) => FaultEntry;
}

const nameOf = ({ nodes }: SiteShown, node: number) => nodes[node]!.name;
const gatewaysOf = ({ nodes }: SiteShown) => nodes.filter(({ role }) => role === "gateway").map(({ name }) => name);

const CHOICES: readonly Choice[] = [
  {
    text: (site, node) => (node === undefined ? undefined : `Pull ${nameOf(site, node)}’s plug`),
    entry: (site, node) => ({ kind: "down", who: [nameOf(site, node)] }),
  },
  {
    text: (site, node) => (node === undefined ? undefined : `Jam ${nameOf(site, node)}’s corner`),
    entry: (site, node) => ({ kind: "jammed", who: cornerOf(site, node) }),
  },
  {
    text: (site) => {
      const gateways = gatewaysOf(site).length;
      return gateways === 0 ? undefined : `Close the gateway${gateways === 1 ? "" : "s"}`;
    },
    entry: (site) => ({ kind: "down", who: gatewaysOf(site) }),
  },
];

/** Selects the nodes within a radius or, in a topology defined by links, the node and its neighbours. */
export function cornerOf(site: SiteShown, node: number): FaultEntry["who"] {
  const { nodes, links } = site;
  if (links === undefined) {
    const side = (of: readonly number[]) => Math.max(...of) - Math.min(...of);
    const longer = Math.max(side(nodes.map(({ x }) => x)), side(nodes.map(({ y }) => y)));
    return { near: nameOf(site, node), within: `${Math.max(1, Math.round(longer * CORNER))} m` };
  }
  // Links are [from, to, from, to …], so i ^ 1 is the other end.
  const others = links.flatMap((one, i) => (one === node ? [links[i ^ 1]!] : []));
  return [node, ...others].map((one) => nameOf(site, one));
}

export class Breaking {
  /** Toggles the menu. */
  readonly opener = make(
    "button",
    { type: "button", "aria-label": "Break something", "aria-expanded": "false" },
    "Break …",
  );
  readonly element: HTMLElement;
  readonly #site: SiteShown;
  readonly #onStruck: OnStruck;
  readonly #choices = CHOICES.map(() => make("button", { type: "button" }));
  readonly #hint = make("span", { class: "film-note" });
  readonly #lasts = make("select", {}, ...LENGTHS.map((one) => make("option", { value: one }, one || "good")));
  readonly #length = make("label", {}, "For ", this.#lasts);
  readonly #menu = make("div", { class: "film-row", hidden: "" }, this.#length, ...this.#choices, this.#hint);
  readonly #list = make("div", { class: "film-row", role: "group", "aria-label": "What is broken" });
  #faults: readonly ShownFault[];
  #node: number | undefined;
  #atUs = 0;

  constructor(site: SiteShown, onStruck: OnStruck, isOpen = false) {
    this.#site = site;
    this.#onStruck = onStruck;
    this.#faults = site.faults?.entries ?? [];
    this.element = make("div", {}, this.#menu, this.#list);
    this.#lasts.value = USUAL;
    this.opener.addEventListener("click", () => this.#open(!this.isOpen));
    this.#choices.forEach((button, i) => {
      button.addEventListener("click", () => this.#strike(CHOICES[i]!));
    });
    this.#open(isOpen);
    this.#tellFaults();
  }

  get isOpen(): boolean {
    return !this.#menu.hidden;
  }

  /** @param node the selected node */
  show(node: number | undefined, atUs: number): void {
    this.#node = node;
    this.#atUs = atUs;
    const isOver = atUs >= this.#site.durationUs;
    this.#length.hidden = isOver;
    this.#choices.forEach((button, i) => {
      const text = CHOICES[i]!.text(this.#site, node);
      button.hidden = text === undefined || isOver;
      say(button, text ?? "");
    });
    const more = node === undefined ? "Choose a node on a map to pull its plug, or to jam its corner." : "";
    say(this.#hint, isOver ? "The animation has ended: go back to the time at which to inject a fault." : more);
  }

  #open(isOpen: boolean): void {
    this.#menu.hidden = !isOpen;
    this.opener.setAttribute("aria-expanded", `${isOpen}`);
  }

  #strike({ entry }: Choice): void {
    const atMs = Math.floor(this.#atUs / US_PER_MS);
    const { value: lasts } = this.#lasts;
    const written = { ...entry(this.#site, this.#node!), at: `${atMs / MS_PER_S} s`, ...(lasts && { for: lasts }) };
    this.#change([...this.#faults, { entry: written, atUs: atMs * US_PER_MS }]);
  }

  #change(faults: readonly ShownFault[]): void {
    const before = this.#faults;
    this.#faults = faults;
    this.#open(false);
    this.#tellFaults();
    // The next animation restores the focus, and starts with the menu closed.
    this.opener.focus({ preventScroll: true });
    const entriesOf = (some: readonly ShownFault[]) => some.map(({ entry }) => entry);
    this.#onStruck(entriesOf(faults), entriesOf(before));
  }

  #tellFaults(): void {
    const shown = this.#faults.slice(-LISTED_MAX);
    const left = this.#faults.length - shown.length;
    const buttons = shown.map((fault) => {
      const words = faultWords(fault);
      const button = make("button", { type: "button", "aria-label": `Take back: ${words}`, title: "Take it back" });
      button.append(words, make("span", { "aria-hidden": "true" }, " ✕"));
      button.addEventListener("click", () => this.#change(this.#faults.filter((one) => one !== fault)));
      return button;
    });
    this.#list.replaceChildren(...(left > 0 ? [`${count(left)} more, and`] : []), ...buttons);
  }
}
