/** The card below the maps that shows the selected node's status under each protocol. */
import { make } from "../dom.ts";
import { ENERGY, type ShownNode, type SiteShown } from "../messages.ts";
import type { Tools } from "./arrangement.ts";
import type { Breaking } from "./breaking.ts";
import { factsOf, type NodeFacts, type Said } from "./facts.ts";
import { troubleOf } from "./fault-words.ts";
import type { Shown } from "./sentences.ts";
import { clock, count, energy, percent, reading } from "./words.ts";

const SPENT: { readonly [state in (typeof ENERGY)[number]]: string } = {
  sleep: "sleeping",
  cpu: "computing",
  transmit: "sending",
  receive: "receiving",
  idleListening: "listening for nothing",
  parts: "sensors and other parts",
};

const SPENT_MAX = 3;
const LEAST_TOLD = 0.005;

const ROLES = {
  gateway: "gateway",
  relay: "passes messages on",
  leaf: "passes nothing on",
  node: "passes messages on",
};
const LISTENS = {
  always: "always listens",
  "now and then": "listens now and then",
  asleep: "sleeps between messages",
};

const said = (one: Said | undefined) =>
  one === undefined ? "not known" : `${reading(one.value)}, at ${clock(one.atUs)}`;

const AWAITED = "being simulated …";

const ROWS: readonly (readonly [name: string, of: (facts: NodeFacts, node: ShownNode) => string])[] = [
  ["It measured", ({ measured }) => said(measured)],
  ["Known of it", ({ believed }) => said(believed)],
  ["Frames sent or forwarded", messagesOf],
  ["Battery", batteryOf],
  ["Energy went into", ({ energyJ, isSimulated }) => (isSimulated ? spent(energyJ) : AWAITED)],
];

function messagesOf({ keptFromUs, sent, lost }: NodeFacts): string {
  if (keptFromUs === undefined) return "not known";
  const since = keptFromUs > 0 ? ` since ${clock(keptFromUs)}` : "";
  return `${count(sent)}${since}${lost > 0 ? `, ${count(lost)} of them lost` : ""}`;
}

function batteryOf({ charge, isSimulated }: NodeFacts, { isOnMains }: ShownNode): string {
  if (isOnMains) return "mains-powered";
  if (charge !== undefined) return `${percent(charge)} left`;
  return isSimulated ? "not known" : AWAITED;
}

/** Formats the largest shares: "listening for nothing 61 %, sleeping 30 %, sending 5 % (of 1.2 J)". */
function spent(energyJ: readonly number[] | undefined): string {
  const total = energyJ?.reduce((sum, one) => sum + one, 0) ?? 0;
  if (energyJ === undefined || total === 0) return "not known";
  const parts = ENERGY.map((state, i) => [SPENT[state], energyJ[i]! / total] as const);
  const told = parts
    .filter(([, share]) => share >= LEAST_TOLD)
    .sort(([, a], [, b]) => b - a)
    .slice(0, SPENT_MAX);
  return `${told.map(([name, share]) => `${name} ${percent(share)}`).join(", ")} (of ${energy(total)})`;
}

/** Shows one node, selected on a map or from a list. */
export class Card {
  readonly element: HTMLElement;
  readonly #site: SiteShown;
  readonly #nodes: HTMLSelectElement;
  readonly #content = make("div", { class: "film-card", hidden: "" });
  readonly #tools: HTMLElement;
  readonly #changed: () => void;
  readonly breaking: Breaking | undefined;
  #told = "";

  constructor(site: SiteShown, changed: () => void, { ofNode, ofAll }: Tools, breaking: Breaking | undefined) {
    this.#site = site;
    this.breaking = breaking;
    this.#changed = changed;
    const nodes = site.nodes.map(({ name }, i) => make("option", { value: `${i}` }, name));
    this.#nodes = make("select", {}, make("option", { value: "" }, "none"), ...nodes);
    this.#nodes.addEventListener("change", () => this.choose(this.node));
    this.#tools = make("span", { class: "film-arrows" }, ...ofNode);
    const label = make("label", {}, "Look into a node ", this.#nodes);
    const row = make("div", { class: "film-row" }, label, breaking?.opener ?? "", this.#tools, ...ofAll);
    this.element = make("div", {}, row, breaking?.element ?? "", this.#content);
  }

  get node(): number | undefined {
    return this.#nodes.value === "" ? undefined : Number(this.#nodes.value);
  }

  choose(node: number | undefined): void {
    this.#nodes.value = node === undefined ? "" : `${node}`;
    this.#changed();
  }

  show(shown: readonly Shown[], atUs: number): void {
    const { node } = this;
    this.breaking?.show(node, atUs);
    this.#content.hidden = node === undefined;
    this.#tools.hidden = node === undefined;
    if (node === undefined) return;
    const { name, role, listens = "always" } = this.#site.nodes[node]!;
    const table = tableOf(this.#site, shown, node, atUs);
    const title = `${name}: ${ROLES[role]}, ${LISTENS[listens]}${troubleOf(this.#site, node, atUs)}`;
    const told = `${title}${table.textContent}`;
    if (told === this.#told) return;
    this.#told = told;
    this.#content.replaceChildren(make("h4", {}, title), table);
  }
}

/** One column per protocol. */
function tableOf(site: SiteShown, shown: readonly Shown[], node: number, atUs: number): HTMLElement {
  const facts = shown.map(({ recording }) => factsOf(recording, site, node, atUs));
  const heads = shown.map(({ label }) => make("th", { scope: "col" }, label));
  const rows = ROWS.map(([title, of]) =>
    make(
      "tr",
      {},
      make("th", { scope: "row" }, title),
      ...facts.map((one) => make("td", {}, of(one, site.nodes[node]!))),
    ),
  );
  return make("table", {}, make("thead", {}, make("tr", {}, make("td"), ...heads)), make("tbody", {}, ...rows));
}
