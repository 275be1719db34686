/** The card below the maps that shows the selected node's status under each protocol. */

import { count, formatShare } from "../../../../../models/base/number-format.ts";
import { sumOf } from "../../../../../models/base/sums.ts";
import { make } from "../dom.ts";
import { ENERGY_COLUMNS, type SiteLayout, type SiteNode } from "../messages.ts";
import type { DisplayedProtocol } from "./captions.ts";
import type { FaultMenu } from "./fault-menu.ts";
import { formatNodeFaults } from "./fault-text.ts";
import { formatClock, formatEnergy, formatReading, formatSince } from "./format.ts";
import type { LayoutButtons } from "./layout-editor.ts";
import { type NodeStatus, nodeStatusAt, type TimedValue } from "./node-status.ts";

const STATE_LABELS: { readonly [state in (typeof ENERGY_COLUMNS)[number]]: string } = {
  sleep: "sleeping",
  cpu: "computing",
  transmit: "sending",
  receive: "receiving",
  idleListening: "idle listening",
  parts: "sensors and other parts",
};

const MAX_LISTED_STATES = 3;
const MIN_LISTED_SHARE = 0.005;

const ROLE_LABELS = {
  gateway: "gateway",
  relay: "forwards messages",
  leaf: "does not forward",
  node: "forwards messages",
};
const LISTENING_LABELS = {
  always: "always listens",
  "now and then": "is duty-cycled",
  asleep: "sleeps between messages",
};

const formatTimedValue = (value: TimedValue | undefined) =>
  value === undefined ? "not known" : `${formatReading(value.value)}, at ${formatClock(value.atUs)}`;

const PENDING = "being simulated …";

const ROWS: readonly (readonly [name: string, format: (status: NodeStatus, node: SiteNode) => string])[] = [
  ["Last reading", ({ measured }) => formatTimedValue(measured)],
  ["Last reading at the sink", ({ estimate }) => formatTimedValue(estimate)],
  ["Frames on air", (status) => formatFrames(status, status.onAir)],
  ["Without ACKs and repeats", (status) => formatFrames(status, status.sent, status.lost)],
  ["Battery", formatBattery],
  ["Energy by state", (status) => (status.isSimulated ? formatEnergyBreakdown(status) : PENDING)],
];

function formatFrames({ recordedFromUs }: NodeStatus, sent: number, lost = 0): string {
  if (recordedFromUs === undefined) return "not known";
  return `${count(sent)} ${formatSince(recordedFromUs)}${lost > 0 ? `, ${count(lost)} of them lost` : ""}`;
}

function formatBattery({ charge, isSimulated }: NodeStatus, { isOnMains }: SiteNode): string {
  if (isOnMains) return "mains-powered";
  if (charge !== undefined) return `${formatShare(charge)} left`;
  return isSimulated ? "not known" : PENDING;
}

/** Formats the largest shares: "idle listening 61 %, sleeping 30 %, sending 5 % (of 1.2 J since 1:10:00)". */
function formatEnergyBreakdown({ energyJ, countedFromUs }: NodeStatus): string {
  const total = sumOf(energyJ);
  if (total === 0) return `0 J ${formatSince(countedFromUs)}`;
  const parts = ENERGY_COLUMNS.map((state, i) => [STATE_LABELS[state], energyJ[i] / total] as const);
  const largest = parts
    .filter(([, share]) => share >= MIN_LISTED_SHARE)
    .sort(([, a], [, b]) => b - a)
    .slice(0, MAX_LISTED_STATES);
  const shares = largest.map(([name, share]) => `${name} ${formatShare(share)}`).join(", ");
  return `${shares} (of ${formatEnergy(total)} ${formatSince(countedFromUs)})`;
}

/** Shows one node, selected on a map or from a list. */
export class NodeInspector {
  readonly element: HTMLElement;
  readonly #site: SiteLayout;
  readonly #nodeSelect: HTMLSelectElement;
  readonly #content = make("div", { class: "film-card", hidden: "" });
  readonly #tools: HTMLElement;
  readonly #onSelect: () => void;
  readonly faultMenu: FaultMenu | undefined;
  #renderedKey = "";

  constructor(
    site: SiteLayout,
    onSelect: () => void,
    { nodeButtons, siteButtons }: LayoutButtons,
    faultMenu: FaultMenu | undefined,
  ) {
    this.#site = site;
    this.faultMenu = faultMenu;
    this.#onSelect = onSelect;
    const nodes = site.nodes.map(({ name }, i) => make("option", { value: `${i}` }, name));
    this.#nodeSelect = make("select", {}, make("option", { value: "" }, "none"), ...nodes);
    this.#nodeSelect.addEventListener("change", () => this.select(this.node));
    this.#tools = make("span", { class: "film-arrows" }, ...nodeButtons);
    const label = make("label", {}, "Inspect node ", this.#nodeSelect);
    const row = make("div", { class: "film-row" }, label, faultMenu?.toggleButton ?? "", this.#tools, ...siteButtons);
    this.element = make("div", {}, row, faultMenu?.element ?? "", this.#content);
  }

  get node(): number | undefined {
    return this.#nodeSelect.value === "" ? undefined : Number(this.#nodeSelect.value);
  }

  select(node: number | undefined): void {
    this.#nodeSelect.value = node === undefined ? "" : `${node}`;
    this.#onSelect();
  }

  show(protocols: readonly DisplayedProtocol[], atUs: number): void {
    const { node } = this;
    this.faultMenu?.show(node, atUs);
    this.#content.hidden = node === undefined;
    this.#tools.hidden = node === undefined;
    if (node === undefined) return;
    const { name, role, listens = "always" } = this.#site.nodes[node];
    const statuses = protocols.map(({ recording }) => nodeStatusAt(recording, this.#site, node, atUs));
    const heads = protocols.map(({ label }) => make("th", { scope: "col" }, label));
    const rows = ROWS.map(([title, format]) => {
      const cells = statuses.map((status) => make("td", {}, format(status, this.#site.nodes[node])));
      return make("tr", {}, make("th", { scope: "row" }, title), ...cells);
    });
    const table = make(
      "table",
      {},
      make("thead", {}, make("tr", {}, make("td"), ...heads)),
      make("tbody", {}, ...rows),
    );
    const title = `${name}: ${ROLE_LABELS[role]}, ${LISTENING_LABELS[listens]}${formatNodeFaults(this.#site, node, atUs)}`;
    const key = `${title}${table.textContent}`;
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    this.#content.replaceChildren(make("h4", {}, title), table);
  }
}
