/** The animation's legend. It lists only the symbols that occur. */
import { make } from "../dom.ts";
import type { SiteLayout } from "../messages.ts";
import { formatRoundedDuration } from "./format.ts";
import type { Recording } from "./recording.ts";
import { listeningMode } from "./static-layer.ts";

const SVG = "http://www.w3.org/2000/svg";

const RING = { cx: "8", cy: "8", r: "4.5", stroke: "var(--film-soft)", "stroke-width": "1.5" };
/** Same shapes as on the maps. */
const SHAPES = {
  gateway: [["rect", { x: "2", y: "2", width: "12", height: "12", rx: "2", fill: "var(--film-ink)" }]],
  always: [["circle", { ...RING, fill: "var(--film-soft)" }]],
  "now and then": [
    ["circle", { ...RING, fill: "none" }],
    ["path", { d: "M3.5 8A4.5 4.5 0 0 0 12.5 8Z", fill: "var(--film-soft)" }],
  ],
  asleep: [["circle", { ...RING, fill: "none" }]],
  message: [["path", { d: "M0 8H16", stroke: "var(--film-message)", "stroke-width": "2.5" }]],
  other: [["path", { d: "M0 8H16", stroke: "var(--film-soft)", "stroke-width": "1", opacity: ".6" }]],
  lost: [["path", { d: "M3 3 13 13M13 3 3 13", stroke: "var(--film-alarm)", "stroke-width": "2.2" }]],
  alarm: [["circle", { cx: "8", cy: "8", r: "7", fill: "var(--film-alarm)" }]],
  heard: [["circle", { cx: "8", cy: "8", r: "7", fill: "var(--film-heard)" }]],
  down: [
    ["circle", { ...RING, fill: "var(--film-soft)" }],
    ["path", { d: "M2 2 14 14M14 2 2 14", stroke: "var(--film-ink)", "stroke-width": "2.2" }],
  ],
  "cut off": [
    ["circle", { ...RING, r: "6.5", stroke: "var(--film-ink)", fill: "none" }],
    ["path", { d: "M3.4 12.6 12.6 3.4", stroke: "var(--film-ink)", "stroke-width": "1.8" }],
  ],
  jammed: [
    ["circle", { ...RING, r: "3", fill: "var(--film-soft)" }],
    ["circle", { ...RING, r: "7", stroke: "var(--film-alarm)", fill: "none", "stroke-dasharray": "3 2.5" }],
  ],
} as const;

type Shape = keyof typeof SHAPES;

/** Entries that appear once a recording contains their symbol. */
const DYNAMIC_ENTRIES: readonly (readonly [shape: Shape, text: string, isIn: (recording: Recording) => boolean])[] = [
  ["message", "message in flight", ({ has }) => has.readings],
  ["other", "other radio traffic", ({ has }) => has.others],
  ["cut off", "cut off", ({ has }) => has.cutOff],
  ["lost", "frame lost", ({ losses }) => losses.length > 0],
  ["alarm", "alarm", ({ alarms }) => alarms.list.length > 0],
  ["heard", "alarm detected", ({ alarms }) => alarms.list.some(({ heardUs }) => heardUs < Infinity)],
];

export class Legend {
  readonly element = make("ul", { class: "film-legend", "aria-label": "Legend" });
  readonly #dynamicEntries: readonly HTMLElement[];

  constructor(site: SiteLayout) {
    this.#dynamicEntries = DYNAMIC_ENTRIES.map(([shape, text]) =>
      createEntry(shape, shape === "message" && site.writes ? "message in flight" : text),
    );
    const computing = site.writes ? [createEntry("heard", "computes")] : [];
    this.element.append(...staticEntries(site), ...computing, ...this.#dynamicEntries);
    if (site.movement?.isCoarse)
      this.element.append(make("li", {}, `positions interpolated over ${formatRoundedDuration(site.movement.stepUs)}`));
    for (const entry of this.#dynamicEntries) entry.hidden = true;
  }

  /** Reveals the entries that now occur. */
  update(recordings: readonly Recording[]): void {
    DYNAMIC_ENTRIES.forEach(([, , occursIn], i) => {
      this.#dynamicEntries[i].hidden &&= !recordings.some(occursIn);
    });
  }
}

/** Entries for gateways, duty-cycling modes and faults. */
function staticEntries({ nodes, faults }: SiteLayout): readonly HTMLElement[] {
  const others = nodes.filter(({ role }) => role !== "gateway");
  const modes = new Set(others.map(listeningMode));
  const faultKinds = new Set(faults?.intervals.map(({ what }) => what));
  const always = modes.size === 1 ? "node" : "always listens";
  return [
    ...(others.length < nodes.length ? [createEntry("gateway", "gateway")] : []),
    ...(modes.has("always") ? [createEntry("always", always)] : []),
    ...(modes.has("now and then") ? [createEntry("now and then", "duty-cycled")] : []),
    ...(modes.has("asleep") ? [createEntry("asleep", "sleeps")] : []),
    ...(faultKinds.has("down") ? [createEntry("down", "down")] : []),
    ...(faultKinds.has("jammed") ? [createEntry("jammed", "jammed")] : []),
  ];
}

function createEntry(shape: Shape, text: string): HTMLElement {
  const icon = document.createElementNS(SVG, "svg");
  for (const [tag, attributes] of SHAPES[shape]) {
    const part = document.createElementNS(SVG, tag);
    for (const [key, value] of Object.entries(attributes)) part.setAttribute(key, value);
    icon.append(part);
  }
  for (const key of ["width", "height"]) icon.setAttribute(key, "16");
  icon.setAttribute("aria-hidden", "true");
  return make("li", {}, icon, text);
}
