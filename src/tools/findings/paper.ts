/** The text of docs/findings.md. Its results come from the summaries, and statements.ts checks its conclusions. */
import { wholePercent } from "../../../reports/number-format.ts";
import { sumOf } from "../../run/statistics/averages.ts";
import { ROW_NAMES } from "./definitions/map.ts";
import { code, ratio, times, whole } from "./format.ts";
import { describeVersions, renderLaterCorrections } from "./later-corrections.ts";
import { renderMap, years } from "./map-table.ts";
import type { Stale } from "./staleness.ts";
import { downtimeRatio, filterGain, groupOf, leadOver } from "./standings.ts";
import type { Results } from "./summary.ts";
import { TOPICS, topicOf } from "./topics/index.ts";

const figure = (name: string, alt: string) => `<img src="figures/${name}.png" width="480" alt="${alt}">`;

const renderSummary = (results: Results): string => `# When does Resonance beat MQTT?

**On scalar readings near a reliable gateway, [Resonance](resonance.md) at best ties with MQTT-SN.** The other rows are provisional: they rest on a CCA threshold that the chip lacks, and on other models that have [since been corrected](#later-corrections).
We let the simulator tune each protocol within the same limits, and compared how long their coin cells last.

${renderMap(results)}

We reran each cell's leaders and nearest rival under three further conditions, without tuning again. A condition overturns the cell if the lead is lost or becomes undecided, or if the mean misses the limit in brackets.`;

function renderAdvice(results: Results): string {
  const [near, deep] = [results.near, results.deep].map(groupOf);
  return `## What to choose

- **Near a gateway, use MQTT-SN with a deadband.** Most of its nodes sleep, while every flooding node must listen. But nodes that lose their route drain their batteries searching.
- **Flood where nodes move:** the routed protocols lose or delay too many messages. Along a tunnel, the flood's lead lies within the tuner's [scatter](benchmarks.md#tuning). Depth matters more: it cuts MQTT-SN's lifetime from ${years(near.protocols["mqtt-sn"].objective!)} to ${years(deep.protocols["mqtt-sn"].objective!)} years.
- **Vectors add nothing to a scalar reading.** With a reliable gateway, the tree ties with MQTT-SN, and the full stack at best ties with the plain flood.
- **Survey the channels, or use TSCH.** Low-power listening meets the limits on Grenoble's best channel. On channel 26, only TSCH delivers 95 %.`;
}

function renderCurves(results: Results): string {
  return `## Outages, sampling and old age

**In the first row, a gateway that is down 1 % of the time takes most of MQTT-SN's lead.** Nodes without a route keep asking for one with RPL's DIS. At its default interval of 30 s, MQTT-SN then lasts only ${wholePercent(downtimeRatio(results, "30 s", 30).mean)} as long as the full stack, so choose 5 min or more.

${figure("downtime", "MQTT-SN's lifetime divided by the full stack's, against the gateway's downtime, for three DIS intervals")}

**A filter pays if samples are frequent.** With a deadband, sleepy nodes last ${times(filterGain(results, "mqtt-sn", 1))} as long at one sample per second, but only ${wholePercent(filterGain(results, "mqtt-sn", 60).mean - 1)} longer at one per minute. The semantic filter gains no more.

${figure("filtering", "The lifetime with a filter divided by that without, against the time between samples")}

**Flooding nodes die together.** In the first row, MQTT-SN's few relays die first, and its leaves live on for years.

${figure("life", "The share of living nodes against time, for six protocols")}`;
}

function renderChecks(results: Results): string {
  const large = groupOf(results.large);
  const [near, subscribers] = [results["near-by-hand"], results["subscribers-by-hand"]];
  const gains = [near, subscribers].flatMap(({ gains }) => [gains.mqtt.mean, gains["mqtt-sn"].mean]);
  return `## At scale, and by hand

On ${whole(results.large.nodes)} nodes, most of them one hop from one of 80 gateways, the first row's settings give MQTT-SN ${ratio(leadOver(large, "full-stack"))} times the full stack's projected lifetime. The full stack, which was not tuned again, lasts half as long as on 24 nodes.

Version 0.7.0's settings were chosen by hand, for networks like the first and third rows. There, the tuner's choices last ${wholePercent(Math.min(...gains) - 1)} to ${wholePercent(Math.max(...gains) - 1)} longer for MQTT and MQTT-SN.
But its floods can be worse. Near a gateway, the old full stack lasts ${wholePercent(1 / near.gains["full-stack"].mean - 1)} longer, at too high an error. Where every node subscribes, the old plain flood lasts ${wholePercent(1 / subscribers.gains.flood.mean - 1)} longer and draws level with MQTT-SN, so that winner is not certain.`;
}

const METHOD = `## Method

Each cell is [a scenario](../scenarios/findings/map) that one \`sweep\` repeats. It has 16 to 47 nRF52840 nodes on CR2032 cells, which sample a noisy scalar every minute, have an alarm every 4 h (moving nodes: 1 h), and send over IEEE 802.15.4 with low-power listening.
Routes come from RPL, and a row's hops are the mean of MQTT-SN's. Each protocol must keep the NRMSE within 0.05, deliver 95 % of its messages, miss at most 5 % of the alarms, and have a p90 latency of at most 3 s.
[\`tune\`](guides/tuning.md) chooses the settings, and 8 or 12 fresh seeds [follow each life](guides/lifetime.md). The second column keeps them, and tunes only the DIS interval.
Each outcome is the sweep's own. In version 0.8.0, a winner led by over 5 %, with a 95 % interval that excluded equality; [today's rule](statistics.md#decision-rules) also requires means within the limits, and 12 % after a search. The figures show intervals as bands. [The data page](findings-data.md) has all settings, intervals and commands, and the [glossary](reference/glossary.md) the terms.`;

const LIMITS = `## Limits

- TSCH's lifetimes here and on the data page are too short to rank it. They were measured with more CPU time per wake-up than low-power listening, a fixed receive window, and one receiving cell at the gateway. Its leaves must also listen.
- The tuner makes RPL far quieter than Contiki-NG's defaults, and can miss a better setting.
- Where nodes move, it found no routed setting within the limits, so only the floods ran with outages and under the further conditions. Our RPL has no extension for mobility.
- A tree reaches only the gateway, so it does not compete where every node subscribes.
- [Grenoble's row](../src/tools/findings/scenarios/grenoble.yaml) has only MQTT-SN, TSCH and the plain flood, and averages one day of the [Mercator project's trace](https://github.com/keomabrun/dense_connectivity_datasets) (K. Brun-Laguna). All other links, and all signals, are synthetic.
- The attempts to overturn have four or six seeds, and some miss a limit only narrowly. Intervals do not cover the [models' limits](models/limits.md), and are not corrected for the number of comparisons.`;

const RELATED = `## Related findings

${TOPICS.map(({ name, title, question }) => `- [${title}](findings/${name}.md): ${question}`).join("\n")}`;

function renderReproduction({ cpuS, versions }: Results): string {
  const hours = sumOf(Object.values(cpuS).map((one) => one ?? 0)) / 3600;
  const own = Object.fromEntries(Object.entries(versions).filter(([name]) => !topicOf(name)));
  return `## Reproduce

In a clone, \`npm run findings\` repeats these pages in about ${hours.toFixed(1)} hours of CPU time on an AMD EPYC, and resumes if it is interrupted. ${code(`npm run findings -- row-${ROW_NAMES[0]}`)} repeats one row. ${describeVersions(own)}`;
}

/** The text of the paper. */
export function renderPaper(results: Results, stale: readonly Stale[]): string {
  const corrections = renderLaterCorrections(
    stale.map((one) => ({ ...one, name: topicOf(one.name)?.name ?? one.name })),
  );
  const sections = [
    "<!-- Generated by `npm run findings`; edit src/tools/findings/paper.ts. -->",
    renderSummary(results),
    renderAdvice(results),
    renderCurves(results),
    renderChecks(results),
    METHOD,
    LIMITS,
    RELATED,
    ...(corrections === undefined ? [] : [corrections]),
    renderReproduction(results),
  ];
  return `${sections.join("\n\n")}\n`;
}
