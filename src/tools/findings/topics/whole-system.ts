/** docs/findings/whole-system.md */
import { formatShare } from "../../../../models/base/number-format.ts";
import { TIE_FACTOR } from "../contest.ts";
import { FORWARDING_PROBABILITY, STEPS } from "../definitions/whole-system.ts";
import { listAll, range, ratio, share, table, whole, wholeWithInterval } from "../format.ts";
import type { Results } from "../summary.ts";
import { scenarioLink, type Topic, type TopicContent } from "./topic.ts";

const STUDIES = ["whole-30", "whole-200", "whole-1000"] as const;

type Site = Results[(typeof STUDIES)[number]];
type StepName = (typeof STEPS)[number];

const STEP_LABELS: { readonly [name in StepName]: string } = {
  mqtt: "MQTT sends every line.",
  "mqtt-masked": "MQTT skips repeated lines.",
  letters: "Resonance filters by spelling, and sends along a tree.",
  minilm: "Ternary MiniLM encodes on an accelerator, and vectors are sent.",
  "v-frames": "V-Frames carry the vectors.",
  gossip: "Gossip replaces the tree.",
  "phase-lock": "Phase locking wakes neighbours together.",
  whole: "Alignment completes the system.",
};

const stepOf = ({ steps }: Site, name: StepName) => steps[STEPS.indexOf(name)];

const describeLosses = (steps: Site["steps"]): string =>
  `delivered at least ${share(Math.min(...steps.map(({ pdr }) => pdr)))} of the messages, and missed up to ${share(Math.max(...steps.map(({ missedAlarms }) => missedAlarms)))} of the alarms`;

function write(results: Results): TopicContent {
  const sites = STUDIES.map((name) => results[name]);
  const [small, ...large] = sites;
  const sizes = sites.map(({ nodes }) => `${whole(nodes)} nodes`);
  const factors = (name: StepName) => sites.map((site) => stepOf(site, name).ratio!);
  const leads = sites.map(({ mqttLead }) => mqttLead.mean);
  const row = (label: string, cell: (site: Site) => string) => [label, ...sites.map(cell)];
  const lifetimes = STEPS.map((name) => row(STEP_LABELS[name], (site) => whole(stepOf(site, name).lifeDays.mean)));
  const intervals = STEPS.map((name) =>
    row(STEP_LABELS[name], (site) => {
      const step = stepOf(site, name);
      return `${wholeWithInterval(step.lifeDays)}${step.ratio ? `<br>× ${ratio(step.ratio)}` : ""}`;
    }),
  );
  const wholeSystems = sites.map((site) => stepOf(site, "whole"));
  const routed = sites.flatMap(({ steps }) => steps.slice(0, STEPS.indexOf("gossip")));
  const outcomes = [
    row("Messages saved", (site) => formatShare(stepOf(site, "whole").messagesSaved)),
    row("Messages saved by MQTT that skips repeats", (site) => formatShare(stepOf(site, "mqtt-masked").messagesSaved)),
    row("PDR", (site) => share(stepOf(site, "whole").pdr)),
    row("Alarms missed", (site) => share(stepOf(site, "whole").missedAlarms)),
    row("Forwards of each message", (site) => stepOf(site, "whole").forwardsEach.toFixed(1)),
    row("Time to align (min)", ({ alignTimeS }) => whole(alignTimeS / 60)),
  ];
  return {
    advice: `**MQTT that skips repeated lines lasts ${range(leads, 1, " to ")} times as long as the whole published system.** Gossip costs most, and the sentence model MiniLM comes next. V-Frames and alignment cost almost nothing. Phase locking measurably recovers a part of gossip's cost on the smallest site only.`,
    evidence: `In ${scenarioLink(small)}, machines on coin cells report lines of text to a gateway over lossy IEEE 802.15.4. A line counts as repeated if it differs only in words with digits. The table gives the network's lifetime in days, and each row changes one part of the row above.

${table(["Step", ...sizes], lifetimes)}

No filter can gain much here, since idle listening takes ${formatShare(stepOf(small, "mqtt").idleShare)} of plain MQTT's energy. The protocols without gossip ${describeLosses(routed)}. The whole system ${describeLosses(wholeSystems)}.`,
    limits: [
      "The nRF52840 holds neither MiniLM's weights nor the matrices for alignment. External memory draws no current here, so those parts cost at least this much.",
      "The nodes' spaces are rotations of one model. [Different models](alignment.md#sentence-models) cost far more to align.",
      "Every protocol checks the channel every 125 ms, which was not tuned. The routed protocols pay nothing to find their routes.",
      "A part's cost depends on the parts before it. The texts are model-written.",
    ],
    data: `The cells give the network's lifetime in days, and its ratio to that of the row above, over ${listAll(sites.map(({ seeds }) => String(seeds)))} seeds.

${table(["Step", ...sizes], intervals)}

${table(["The whole system", ...sizes], outcomes)}

The larger sites have one gateway for about 33 nodes. They are measured for 20 and 10 minutes, which hold few alarms and no heartbeats. The 1,000 nodes have their anchors preloaded, and the smaller sites send them over the air.
The thresholds and forwarding rules come from other seeds. Each threshold is the highest that missed no alarm, in steps of 0.05. The flood has two hops. Of the few rules that we tried, it uses the cheapest that delivered about 99 %: a counter of 2 on the smallest site, and probabilities of ${listAll(Object.values(FORWARDING_PROBABILITY).map(String))} on the others.`,
    statements: {
      "masked MQTT outlasts the whole system": sites.every(({ mqttLead }) => mqttLead.low > TIE_FACTOR),
      "gossip costs most, and MiniLM next": sites.every((site) => {
        const ranked = STEPS.slice(1).toSorted((a, b) => stepOf(site, a).ratio!.mean - stepOf(site, b).ratio!.mean);
        return ranked[0] === "gossip" && ranked[1] === "minilm";
      }),
      "V-Frames and alignment cost almost nothing": [...factors("v-frames"), ...factors("whole")].every(
        ({ low }) => low * TIE_FACTOR > 1,
      ),
      "phase locking gains on the smallest site only":
        stepOf(small, "phase-lock").ratio!.low > 1 && large.every((site) => stepOf(site, "phase-lock").ratio!.low < 1),
      "all nodes align": sites.every(({ alignedShare }) => alignedShare === 1),
    },
  };
}

export const WHOLE_SYSTEM: Topic = {
  name: "whole-system",
  title: "The whole system",
  studies: STUDIES,
  write,
};
