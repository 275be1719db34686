/** Menu for injecting faults at the animation's current time, and for removing them. */

import { count } from "../../../../../models/base/number-format.ts";
import { MS_PER_S, US_PER_MS } from "../../../../../models/base/units.ts";
import { make, setText } from "../dom.ts";
import type { FaultEntry, SiteLayout, TimedFaultEntry } from "../messages.ts";
import { formatFaultEntry } from "./fault-text.ts";

/** Relative to the field's longer side. Our choice. */
const JAM_RADIUS_FRACTION = 1 / 6;
/** Only the most recent faults are listed. Our choice. */
const MAX_LISTED_FAULTS = 8;

/** "" is permanent. Our choice: a restart, a repair, a night. */
const DURATIONS = ["1 min", "10 min", "1 h", "8 h", "24 h", ""];
const DEFAULT_DURATION = "1 h";

/** Called with the new and the previous list of faults. */
export type OnFaultsChanged = (faults: readonly FaultEntry[], before: readonly FaultEntry[]) => void;

interface FaultAction {
  /** Button label; `undefined` if the action does not apply. */
  readonly text: (site: SiteLayout, node: number | undefined) => string | undefined;
  readonly entry: (site: SiteLayout, node: number) => FaultEntry;
}

const nameOf = ({ nodes }: SiteLayout, node: number) => nodes[node].name;
const gatewayNames = ({ nodes }: SiteLayout) => nodes.filter(({ role }) => role === "gateway").map(({ name }) => name);

const ACTIONS: readonly FaultAction[] = [
  {
    text: (site, node) => (node === undefined ? undefined : `Power off ${nameOf(site, node)}`),
    entry: (site, node) => ({ kind: "down", who: [nameOf(site, node)] }),
  },
  {
    text: (site, node) => (node === undefined ? undefined : `Jam the area around ${nameOf(site, node)}`),
    entry: (site, node) => ({ kind: "jammed", who: jammedArea(site, node) }),
  },
  {
    text: (site) => {
      const gateways = gatewayNames(site).length;
      return gateways === 0 ? undefined : `Power off the gateway${gateways === 1 ? "" : "s"}`;
    },
    entry: (site) => ({ kind: "down", who: gatewayNames(site) }),
  },
];

/** Selects the nodes within a radius or, in a topology defined by links, the node and its neighbours. */
export function jammedArea(site: SiteLayout, node: number): FaultEntry["who"] {
  const { nodes, links } = site;
  if (links === undefined) {
    const side = (values: readonly number[]) => Math.max(...values) - Math.min(...values);
    const longer = Math.max(side(nodes.map(({ x }) => x)), side(nodes.map(({ y }) => y)));
    return { near: nameOf(site, node), within: `${Math.max(1, Math.round(longer * JAM_RADIUS_FRACTION))} m` };
  }
  // Links are [from, to, from, to …], so i ^ 1 is the other end.
  const others = links.flatMap((end, i) => (end === node ? [links[i ^ 1]] : []));
  return [node, ...others].map((index) => nameOf(site, index));
}

export class FaultMenu {
  /** Toggles the menu. */
  readonly toggleButton = make("button", { type: "button", "aria-expanded": "false" }, "Inject a fault …");
  readonly element: HTMLElement;
  readonly #site: SiteLayout;
  readonly #onFaultsChanged: OnFaultsChanged;
  readonly #actionButtons = ACTIONS.map(() => make("button", { type: "button" }));
  readonly #hint = make("span", { class: "film-note" });
  readonly #durationSelect = make(
    "select",
    {},
    ...DURATIONS.map((duration) => make("option", { value: duration }, duration || "the rest of the run")),
  );
  readonly #durationLabel = make("label", {}, "For ", this.#durationSelect);
  readonly #menu = make(
    "div",
    { class: "film-row", hidden: "" },
    this.#durationLabel,
    ...this.#actionButtons,
    this.#hint,
  );
  readonly #list = make("div", { class: "film-row", role: "group", "aria-label": "Injected faults" });
  #faults: readonly TimedFaultEntry[];
  #node: number | undefined;
  #atUs = 0;

  constructor(site: SiteLayout, onFaultsChanged: OnFaultsChanged, isOpen = false) {
    this.#site = site;
    this.#onFaultsChanged = onFaultsChanged;
    this.#faults = site.faults?.entries ?? [];
    this.element = make("div", {}, this.#menu, this.#list);
    this.#durationSelect.value = DEFAULT_DURATION;
    this.toggleButton.addEventListener("click", () => this.#open(!this.isOpen));
    this.#actionButtons.forEach((button, i) => {
      button.addEventListener("click", () => this.#inject(ACTIONS[i]));
    });
    this.#open(isOpen);
    this.#renderFaults();
  }

  get isOpen(): boolean {
    return !this.#menu.hidden;
  }

  /** @param node the selected node */
  show(node: number | undefined, atUs: number): void {
    this.#node = node;
    this.#atUs = atUs;
    const isOver = atUs >= this.#site.durationUs;
    this.#durationLabel.hidden = isOver;
    this.#actionButtons.forEach((button, i) => {
      const text = ACTIONS[i].text(this.#site, node);
      button.hidden = text === undefined || isOver;
      setText(button, text ?? "");
    });
    const more = node === undefined ? "Select a node on a map to cut its power or jam its area." : "";
    setText(this.#hint, isOver ? "The animation has ended: rewind to inject a fault." : more);
  }

  #open(isOpen: boolean): void {
    this.#menu.hidden = !isOpen;
    this.toggleButton.setAttribute("aria-expanded", `${isOpen}`);
  }

  #inject({ entry }: FaultAction): void {
    const atMs = Math.floor(this.#atUs / US_PER_MS);
    const { value: duration } = this.#durationSelect;
    const written = {
      ...entry(this.#site, this.#node!),
      at: `${atMs / MS_PER_S} s`,
      ...(duration && { for: duration }),
    };
    this.#change([...this.#faults, { entry: written, atUs: atMs * US_PER_MS }]);
  }

  #change(faults: readonly TimedFaultEntry[]): void {
    const before = this.#faults;
    this.#faults = faults;
    this.#open(false);
    this.#renderFaults();
    // The next animation restores the focus, and starts with the menu closed.
    this.toggleButton.focus({ preventScroll: true });
    const entriesOf = (some: readonly TimedFaultEntry[]) => some.map(({ entry }) => entry);
    this.#onFaultsChanged(entriesOf(faults), entriesOf(before));
  }

  #renderFaults(): void {
    const shown = this.#faults.slice(-MAX_LISTED_FAULTS);
    const hiddenCount = this.#faults.length - shown.length;
    const buttons = shown.map((fault) => {
      const text = formatFaultEntry(fault);
      const button = make("button", { type: "button", "aria-label": `Remove: ${text}`, title: "Remove" });
      button.append(text, make("span", { "aria-hidden": "true" }, " ✕"));
      button.addEventListener("click", () => this.#change(this.#faults.filter((entry) => entry !== fault)));
      return button;
    });
    this.#list.replaceChildren(...(hiddenCount > 0 ? [`${count(hiddenCount)} more, and`] : []), ...buttons);
  }
}
