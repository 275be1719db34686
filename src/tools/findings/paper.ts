/** The text of docs/findings.md. `statements.ts` has the conditions on which its sentences hold. */
import { formatShare } from "../../../models/base/number-format.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { SEARCH_SCATTER } from "../../study/conclusion/index.ts";
import { renderAssumptions } from "./assumption-text.ts";
import { renderBudget } from "./budget-text.ts";
import { CHEAP_UC, COSTLY_UC } from "./definitions/curves.ts";
import { renderDrift } from "./drift-text.ts";
import { ratio, times, whole, years } from "./format.ts";
import { describeVersions } from "./later-corrections.ts";
import { benchmarkTable, lifetimeTable, partsTable } from "./paper-tables.ts";
import type { Stale } from "./staleness.ts";
import { bestVariant, entryOf, filterGain, ratioBetween, tabledLead } from "./standings.ts";
import { STUDIES } from "./studies.ts";
import { studyCommand } from "./study-command.ts";
import type { Results } from "./summary.ts";
import { renderSummedChanges } from "./summed-text.ts";
import { TOPICS, topicOf } from "./topics/index.ts";

const SUMMARY = `# When does Resonance beat MQTT?

**Where nodes report numbers to a gateway, Resonance did not beat the best MQTT-SN with a deadband. Resonance's gossip can win where nodes need each other's readings quickly.** Its filter saves as many messages as a deadband does, which matters if messages are frequent or costly. On [signals that drift](#drifting-signals-and-real-logs), both can miss alarms unless nodes send each crossing of the limit. If the gateway is [sometimes off](#what-the-conclusions-rest-on), MQTT-SN stays ahead only with low-power listening, and not on TSCH.

With a *deadband*, a node sends a reading only if it has changed enough. The *full stack* has [all five parts of Resonance](resonance.md), and *the flood* has only its gossip, its phase locking and a deadband.
All results are for nRF52840 nodes with IEEE 802.15.4 on CR2032 cells, and *lifetime* is the time until the first cell is empty.`;

function renderLifetimes(results: Results): string {
  const wide = (protocol: string) => years(entryOf(results["wide-field"], protocol).objective!);
  return `## Lifetimes by site

The table gives lifetimes in years, with the best settings that we found for a latency limit of 3 s. MQTT and MQTT-SN have a deadband. We call a lead below ${formatShare(SEARCH_SCATTER)} a tie, as we do [after a search](guides/comparison.md#how-far-to-trust-it).

${lifetimeTable(results)}

ᵀ marks a protocol that runs on TSCH's time slots. Each figure is [the better of two](findings-data.md#hand-settings-against-the-search): with the settings that \`tune\` found, and with settings that we improved by hand.

**Of these sites, Resonance leads only in the line of 24 neighbours, and most with one distant broker.** With a second broker, the flood lasts ${formatShare(tabledLead(results, "two-brokers", "flood") - 1)} longer than MQTT-SN on TSCH.
If the moving nodes roam a [wider field](findings-data.md#moving-over-a-wider-field) of 360 m, only the flood meets the limits, and lasts ${wide("flood")} years. MQTT-SN on TSCH lasts ${wide("mqtt-sn-tsch")} years there, but its messages are too late.`;
}

function renderLatency(results: Results): string {
  const { grid, room, "long-tunnel": long } = results;
  return `## Lifetime against the latency limit

Twenty-four nodes line a tunnel. On the left, they report to a gateway at its end, over up to about 12 hops. On the right, each needs the readings of the nodes within two hops. These take 3 hops by the flood, and up to about 12 through the broker in the middle. Bands are 95 % intervals.

<img src="figures/latency.png" width="760" alt="Lifetime against the latency limit, for readings that go to the gateway and to neighbours">

- **If readings go to the gateway, MQTT-SN leads at limits of 1 to 5 s,** since gossip cannot shorten that path. From 20 s, the two tie.
- **If readings go to neighbours, the flood leads under a tight limit.** In this tunnel, MQTT-SN on TSCH catches up at about 30 s.

The lead among neighbours depends on the layout:

- In a [tunnel of ${whole(long.nodes)} nodes](findings-data.md#neighbours-in-a-long-tunnel) with a broker for every 24, the full stack lasts ${times(ratioBetween(long, "full-stack", bestVariant(long, "mqtt-sn")))} as long as the better MQTT-SN, at a limit of 3 s.
- If the nodes [surround their broker in a grid](findings-data.md#neighbours-in-a-grid), MQTT-SN wins at that limit. On TSCH, it lasts ${times(ratioBetween(grid, "mqtt-sn-tsch", "flood"))} as long as the flood.
- If all share [one room](findings-data.md#neighbours-in-one-room) and the limit is 1 s, the full stack lasts ${times(ratioBetween(room, "full-stack", bestVariant(room, "mqtt-sn")))} as long as the better MQTT-SN. Hops are therefore not the only cause.`;
}

function renderFilter(results: Results): string {
  const gain = (everyS: number) => filterGain(results, "filtering", everyS);
  return `## The filter's gain

**A filter pays only if messages, and not samples or sleep, drain the cell.** Six nodes sleep beside their gateway, and use MQTT-SN with or without a deadband. On a bare board, the deadband makes them last ${times(gain(1))} as long at one sample a second, but only ${formatShare(gain(60).mean - 1)} longer at one sample a minute.

<img src="figures/filtering.png" width="600" alt="The deadband's gain against the time between samples, for three loads">

The gain falls if the sensor draws charge for each sample, and rises if the node stays awake after each message. The bands show the effect of a wake-up that costs ${CHEAP_UC} to ${COSTLY_UC} µC. This signal changes about once in four hours, and a busier one leaves less to filter.`;
}

function renderBenchmark(results: Results): string {
  const gain = (protocol: string, other: string) => times(ratioBetween(results.published, protocol, other));
  return `## The published benchmark

In Resonance's own benchmark, one node takes 12,000 vibration samples in an hour, and MQTT sends all of them as JSON. We give those samples to a bare node that sleeps beside its gateway.

\`\`\`sh
${studyCommand(STUDIES.published)} --full
\`\`\`

${benchmarkTable(results)}

**Without TCP and JSON, the node lasts ${gain("every-sample", "mqtt")} as long. Resonance's filter then extends its life another ${gain("resonance", "every-sample")}, and a deadband ${gain("mqtt-sn", "every-sample")}.** No filter misses an anomaly, but each was tuned on these same samples. The filters have binary payloads, and Resonance encodes numbers, not sentences.
The published lifetimes come from a formula and a battery of 2,000 mAh, so compare only the ratios.`;
}

function renderParts(results: Results): string {
  const framed = ratio(ratioBetween(results.machines, "full-stack", "aligned-flood"));
  return `## What each part is worth

**Gossip outlasts its best simple rival in a line but not in a grid, and phase locking does so in both. The other parts add no lifetime.** The latency limit is 3 s, and brackets hold 95 % intervals.

${partsTable(results)}

- **Gossip** is the locked flood here, so its lead includes the lock's gain. In the grid, MQTT-SN needs TSCH to win.
- **Phase locking** makes the line's flood last ${times(ratioBetween(results.neighbours, "flood", "unlocked-flood"))} as long as it does without synchronisation. But [gossip by unicast](../scenarios/own/unicast-gossip.ts) needs no lock, since each sender learns when its receivers wake. In the line, it comes within 15 % of the locked flood from a limit of 5 s, and ties with it [if its senders learn the drift](#what-the-conclusions-rest-on).
- **The semantic filter** sends vectors, which [can pay](findings/trained-encoders.md) where the receiver needs more than a label.
- **Alignment** is [needed](findings/alignment.md) if nodes with different encoders must exchange vectors.
- **V-Frames** detect corruption, and cost more where messages are frequent. Among the machines, the lifetime with V-Frames is ${framed} times that without.`;
}

const METHOD = `## Method

At most sites, each node samples a noisy value every minute, and has an alarm every 4 h on average. Routes come from RPL, and brokers run on the gateways. Lifetimes are projected from runs of about a day or less.
On average over the seeds, a setting must keep the error (NRMSE) within 0.05, deliver 95 % of its messages, miss at most 5 % of the alarms, and keep the p90 latency within its limit. [The data page](findings-data.md#method) describes the links, the clocks and how we chose the settings, and has every result with its interval.`;

const LIMITS = `## Limits

- The settings fit these sites as written, and leave almost no margin.
- TSCH's receive window is 1 ms, the shortest that we know from Contiki-NG's own configurations. Our model has no jitter of time stamps to limit it. In a trial on four seeds, 600 µs gave MQTT-SN 16 to 17 % more lifetime among the machines and with two brokers, but no reliable gain along the tunnel.
- All nodes of a protocol check the channel at the same interval, and all relays run on batteries. A relay on mains power could listen all the time.
- RPL and TSCH send far fewer control frames than at Contiki-NG's defaults, and start with a formed network, except in the row "Cold start with RPL". Among moving nodes, our RPL [delivers more](../src/tools/validation/README.md#rpl-and-tsch) than Contiki-NG's.
- Gateways have mains power and an ideal backhaul. Boards are bare, except in the filter's curves and in \`npm start\`, and links are synthetic. So are the signals, except for two logs, and those of the sites only jump.
- The intervals cover neither better settings nor the [models' limits](models/limits.md).`;

const RELATED = `**Further findings:** ${TOPICS.map(({ name, title }) => `[${title}](findings/${name}.md)`).join(" · ")}`;

function renderReproduction({ cpuS, versions }: Results, stale: readonly Stale[]): string {
  const hours = sumOf(Object.values(cpuS).map((seconds) => seconds ?? 0)) / 3600;
  const own = Object.fromEntries(Object.entries(versions).filter(([name]) => !topicOf(name)));
  const isLagging = stale.some(({ name, cause }) => name in own && cause === "resultChanges");
  return `## Reproduce

In a clone, \`npm run findings\` repeats these pages in about ${hours.toFixed(1)} hours of CPU time, on an AMD EPYC. Some studies need public recordings or TensorFlow's native back end, as \`CONTRIBUTING.md\` describes. ${describeVersions(own)}${isLagging ? " [Later corrections](findings-data.md#later-corrections) can affect them." : ""}`;
}

/** The text of the paper. */
export function renderPaper(results: Results, stale: readonly Stale[]): string {
  const sections = [
    "<!-- Generated by `npm run findings`; edit src/tools/findings/paper.ts. -->",
    SUMMARY,
    RELATED,
    renderLifetimes(results),
    renderLatency(results),
    renderBudget(results),
    renderFilter(results),
    renderDrift(results),
    renderSummedChanges(results),
    renderBenchmark(results),
    renderParts(results),
    renderAssumptions(results),
    METHOD,
    LIMITS,
    renderReproduction(results, stale),
  ];
  return `${sections.join("\n\n")}\n`;
}
