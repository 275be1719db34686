/** Renders a recommendation, with buttons that open the animation of a missed alarm. */
import { button, make } from "../dom.ts";
import type { AdviceView, Scene } from "../messages.ts";

/** The table row whose cells get "Watch" buttons. */
const MISSED_ROW = "alarms missed";

export interface AdviceActions {
  readonly onScene: (scene: Scene) => void;
  /** Opens the animation without a particular alarm. */
  readonly onWatch: () => void;
}

export function renderAdvice(advice: Omit<AdviceView, "asked">, actions: AdviceActions): HTMLElement {
  const { headline, table, scenes, sentences, silence } = advice;
  const [names] = table;
  const watch = (row: string, column: number) => {
    const scene = row === MISSED_ROW ? scenes[column] : undefined;
    if (!scene) return [];
    const name = `Watch an alarm that ${names![column + 1]} missed`;
    return [" ", button("Watch", () => actions.onScene(scene), { "aria-label": name })];
  };
  const reasons = sentences.map((sentence) => {
    if (sentence !== silence?.words) return make("li", {}, sentence);
    const watch = button("Watch", () => actions.onScene(silence.scene), {
      "aria-label": "Watch an alarm that would be missed",
    });
    return make("li", {}, sentence, " ", watch);
  });
  return make(
    "div",
    {},
    renderConclusion(headline, make("p", {}, nextStepButton(advice, actions))),
    renderComparisonTable(table, watch),
    ...renderGlossary([headline, ...table.flat()].join("\n")),
    make("ul", { class: "log-reasons" }, ...reasons),
  );
}

/** Prefers a missed alarm that another protocol detected. */
function nextStepButton(advice: Omit<AdviceView, "asked">, { onScene, onWatch }: AdviceActions): HTMLElement {
  const { table, scenes, silence } = advice;
  const compares = scenes.findIndex((scene) => scene !== null && scene.protocols.length > 1);
  const index = compares >= 0 ? compares : scenes.findIndex((scene) => scene !== null);
  const scene = scenes[index] ?? silence?.scene;
  const label = scenes[index]
    ? `See how ${table[0]![index + 1]} missed an alarm`
    : scene
      ? "See what is missed if sensors report less"
      : "Watch the network";
  return button(label, () => (scene ? onScene(scene) : onWatch()), { "aria-label": label, class: "log-go" });
}

type Term = readonly [RegExp, name: string, meaning: string];

const GLOSSARY: readonly Term[] = [
  [/\bnodes?\b/, "Node", "a sensor with its radio and its battery."],
  [/\bgateways?\b/, "Gateway", "the device on mains power that receives what the nodes send."],
  [/\brelays?\b/, "Relay", "a node that passes on what others send that are too far away from the gateway."],
  [/\bThread\b|\bZigbee\b/, "Thread, Zigbee", "common radio networks for buildings. Nodes on batteries sleep there."],
  [/802\.15\.4/, "IEEE 802.15.4", "the radio standard that Thread and Zigbee use, too."],
  [/\bContiki\b/, "Contiki", "free software for nodes. With it, nodes on batteries pass messages on for others."],
  [/\bMQTT\b/, "MQTT", "the usual protocol of connected sensors."],
  [/\bMQTT with deadband\b/, "MQTT with deadband", "MQTT that leaves out readings close to the last one sent."],
  [/\bMQTT-SN\b/, "MQTT-SN", "MQTT with short messages, made for small nodes."],
  [/\bCoAP\b/, "CoAP", "a light protocol for small nodes, similar to that of the web."],
  [/\bResonance\b/, "Resonance", "nodes speak only when the meaning of what they measure changes."],
  [/\blisten (?:every|once)\b/, "Listen every …", "how often a radio wakes up to hear whether anybody sends."],
  [/\bpoll every\b/, "Poll every …", "how often a sleeping node asks whether there is a message for it."],
  [/\bnetwork lifetime\b/, "Network lifetime", "the time to the first node death."],
  [/\bseeds?\b/, "Seed", "one repetition of a simulation, with its own random losses and timing."],
  [/\bshelf life\b/, "Shelf life", "the age at which a battery is spent, however little it had to give."],
  [
    /\((?:at most )?[\d.]+(?: to [\d.]+)? %\)/,
    "Percentages of alarms missed",
    "the share of all such alarms that may be missed. The fewer were simulated, the less certain it is.",
  ],
];

/** A collapsed glossary of the terms in a text; empty if there are none. */
function renderGlossary(text: string): readonly HTMLElement[] {
  const advice = GLOSSARY.filter(([pattern]) => pattern.test(text));
  if (advice.length === 0) return [];
  const list = advice.flatMap(([, name, meaning]) => [make("dt", {}, name), make("dd", {}, meaning)]);
  const label = make("summary", {}, "What these words mean");
  return [make("details", { class: "log-terms" }, label, make("dl", { class: "glossary" }, ...list))];
}

/** The first row has protocol names, the first column row labels. */
export type TableCells = readonly (readonly string[])[];

/**
 * Renders the table of protocols.
 * @param more extra content after a cell's text
 * @param isNew whether to highlight a cell as changed
 */
export function renderComparisonTable(
  [names = [], ...rows]: TableCells,
  more: (row: string, column: number) => readonly (Node | string)[],
  isNew: (row: string, name: string, cell: string) => boolean = () => false,
): HTMLElement {
  const head = names.map((cell, i) => make(i === 0 ? "td" : "th", i === 0 ? {} : { scope: "col" }, cell));
  const body = rows.map(([label = "", ...cells]) => {
    const shown = cells.map((cell, i) => {
      const name = names[i + 1]!;
      const mark = isNew(label, name, cell) ? { class: "log-new" } : {};
      return make("td", { "data-title": name, ...mark }, cell, ...more(label, i));
    });
    return make("tr", {}, make("th", { scope: "row" }, label), ...shown);
  });
  return make(
    "div",
    { class: "scroll arms log-advice", tabindex: "0", role: "region", "aria-label": "Protocols compared" },
    make("table", {}, make("thead", {}, make("tr", {}, ...head)), make("tbody", {}, ...body)),
  );
}

/** Reorders columns to match an earlier table, so that they do not jump. */
export function alignColumns(cells: TableCells, earlier: TableCells | undefined): TableCells {
  const [names = []] = cells;
  const before = earlier?.[0]?.slice(1) ?? [];
  const own = names.slice(1);
  const order = [...before.filter((name) => own.includes(name)), ...own.filter((name) => !before.includes(name))];
  return cells.map((row) => [row[0]!, ...order.map((name) => row[names.indexOf(name, 1)]!)]);
}

/** Renders the box with the page's conclusion. */
export function renderConclusion(headline: string, below: HTMLElement): HTMLElement {
  return make(
    "section",
    { class: "verdict", "aria-label": "Verdict" },
    make("p", { class: "headline" }, headline),
    below,
  );
}
