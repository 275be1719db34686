/** The text of docs/findings.md. `statements.ts` has the conditions on which its sentences hold. */
import { threeDigits } from "../../../reports/answer/cell-text.ts";
import { sumOf } from "../../run/statistics/averages.ts";
import { SEARCH_SCATTER } from "../../study/conclusion/index.ts";
import { read } from "../project.ts";
import { HAND_SITES, PUBLISHED_PROTOCOLS } from "./definitions/follow-ups.ts";
import { ROWS, SITE_LABELS } from "./definitions/map.ts";
import { ratio, table, times, whole } from "./format.ts";
import { HEADLINE_RATIO } from "./headline-rule.ts";
import { renderHeadlines } from "./headlines.ts";
import { describeVersions } from "./later-corrections.ts";
import { leadTable, lifetimeTable } from "./map-table.ts";
import { partsTable } from "./parts-table.ts";
import { parseContent } from "./scenario-content.ts";
import type { Stale } from "./staleness.ts";
import { entryOf, filterGain, nameOf, publishedNameOf, ratioBetween } from "./standings.ts";
import { STUDIES } from "./studies.ts";
import { studyCommand } from "./study-command.ts";
import type { Results } from "./summary.ts";
import { TOPICS, topicOf } from "./topics/index.ts";
import { BYTES, MESSAGES } from "./tuned-summary.ts";

const figure = (name: string, alt: string): string => `<img src="figures/${name}.png" width="520" alt="${alt}">`;

function renderSummary(results: Results): string {
  return `# When does Resonance beat MQTT?

We let the simulator tune each protocol within the same limits, and compared how long their coin cells last. [Resonance](resonance.md)'s *full stack* has five parts: a semantic filter, gossip, phase locking, alignment and V-Frames. Gossip is a *flood*, in which nodes repeat each other's broadcasts. With *phase locking*, neighbours wake at the same moment, which makes a broadcast short.
The other protocols filter with a *deadband*: a node sends a reading only if it has changed enough.

${renderHeadlines(results)}`;
}

/** A row of the published table, as the scenario states it in kB and days. */
interface Reference {
  readonly protocol: string;
  readonly messages: number;
  readonly bytes: string;
  readonly lifetime: string;
}

function renderBenchmark({ published }: Results): string {
  const references = parseContent(read(published.file)).references as readonly Reference[];
  const claimed = references.map(({ protocol, messages, bytes, lifetime }) => {
    const [kilobytes, days, baselineDays] = [bytes, lifetime, references[0].lifetime].map(Number.parseFloat);
    return [
      "published",
      publishedNameOf(protocol),
      whole(messages),
      whole(kilobytes),
      String(days),
      (days / baselineDays).toFixed(1),
    ];
  });
  const simulated = PUBLISHED_PROTOCOLS.map((protocol) => {
    const { metrics, objective } = entryOf(published, protocol);
    const gain = protocol === "mqtt" ? 1 : ratioBetween(published, protocol, "mqtt").mean;
    return [
      "simulated",
      publishedNameOf(protocol),
      whole(metrics[MESSAGES]!.mean),
      whole(metrics[BYTES]!.mean / 1000),
      threeDigits(objective!.mean),
      gain.toFixed(1),
    ];
  });
  return `## The published benchmark

In Resonance's own benchmark, one node takes 12,000 vibration samples in an hour, and MQTT sends all of them. We give those samples to a node beside its gateway, on a link without fading. Its radio sleeps between messages. This command tunes each filter, and prints the published table beside ours:

\`\`\`sh
${studyCommand(STUDIES.published)}
\`\`\`

${table(["Figures", "Protocol", "Messages", "kB", "Lifetime, days", "÷ every sample"], [...claimed, ...simulated])}

The published lifetimes come from a formula and a battery of 2,000 mAh, so compare only the ratios. Our bytes include all headers and acknowledgements. The unfiltered MQTT sends JSON, while the tuned protocols chose binary payloads.

Once MQTT may filter too, Resonance lasts ${times(ratioBetween(published, "resonance", "mqtt-deadband"))} as long. That remainder is the cost of TCP and its session: all three filters send the same number of messages, and MQTT-SN, which needs no connection at QoS −1, ties with Resonance.
None of them misses an anomaly, but each was tuned on these same samples. [Published claims](findings/claims.md) tests the other figures.`;
}

function renderLifetimes(results: Results): string {
  return `## Lifetimes at six sites

MQTT and MQTT-SN send along routes to a broker, which runs on the gateway. Their nodes may sleep if they relay for nobody. Every flooding node checks the channel regularly.

The table gives the years until the first battery is empty, projected from runs of less than a day. Brackets mark a protocol that misses a limit on average; the measured value follows.

${lifetimeTable(results)}

The search can miss a better setting, so the table adds those that we [found by hand](#how-good-the-tuning-is). With them, the full stack matches the phase-locked flood near a gateway, and **MQTT-SN matches it among moving nodes.**
The misses in brackets are narrow, and a shorter check interval would trade lifetime for latency. MQTT's figure on the campus is very uncertain.

The next table compares the longer-lived of MQTT and MQTT-SN with the longest-lived flood, as tuned. We also ran the chosen settings under three [usual conditions](guides/tuning.md#settings-that-hold-on-the-real-site): weak links, three times the events, and a failed relay.
A condition ends a lead if only the rival meets the limits there. If both meet them, or both miss them, the longer life decides.

${leadTable(results, [...ROWS, "near-listening", "moving-near", "two-brokers"])}

A ratio is the geometric mean over the seeds, so it can differ from that of the lifetimes above. Brackets hold 95 % intervals, and † marks a missed limit. After a search, a ratio below ${(1 + SEARCH_SCATTER).toFixed(2)} is no win. The last three rows each change one assumption, and were tuned again.

**With weak links, most chosen settings miss a limit,** including the leaders in all four headlines. Routes and floods fail in different ways:

- Among the neighbours, weak links make MQTT-SN late, while the floods lose messages.
- Near a gateway, the full stack meets every limit with weak links. MQTT-SN does so only with the time slots of TSCH.
- Along the tunnel, the floods meet every limit after a relay fails. MQTT-SN loses most of its messages, unless it uses TSCH.

To choose settings for a real site, require those conditions with \`also: usual\`.`;
}

function renderParts(results: Results): string {
  const gains = ROWS.filter((site) => site !== "campus").map(
    (site) => ratioBetween(results[site], "flood", "unlocked-flood").mean,
  );
  const atMachines = (protocol: string, other: string) => ratioBetween(results.machines, protocol, other);
  return `## What each part is worth

Each part competes with a simple alternative, at the site that we expected to suit it best. Both sides are tuned. Two searches [can differ](guides/tuning.md#how-far-to-trust-it) by ${whole(100 * SEARCH_SCATTER)} %, and sometimes by far more, so a ratio near 1 is a tie.

${partsTable(results)}

- **Gossip outlasts MQTT-SN where neighbours subscribe, the broker is far, and wake-ups are synchronised.** Its row is the phase-locked flood. The unlocked flood trails MQTT-SN at all five sites where it ran.
- **Phase locking** makes a flood last ${Math.min(...gains).toFixed(1)} to ${Math.max(...gains).toFixed(1)} times as long as no synchronisation at those sites. FTSP ran only among the neighbours, with the same beacon interval.
- **We found no site where the semantic filter beats the best simple filter.** On scalar readings, it ties with a deadband. Against sending the machines' features, its ratio is ${ratio(atMachines("semantic-flood", "feature-flood"))}. Where a label is not enough, [vectors can pay](findings/trained-encoders.md).
- **Alignment makes no clear difference to the lifetime.** It is [needed](findings/alignment.md) if nodes with different encoders must exchange vectors.
- **We found no site where V-Frames extend the life.** Their row has six sleepy nodes beside a gateway. There, 1 % of the messages have four flipped bits, which the vectors tolerate. Among the machines, the stack lasts ${whole(100 * (1 - atMachines("full-stack", "aligned-flood").mean))} % less with V-Frames than without.`;
}

function renderCurves(results: Results): string {
  return `## Size, outages, old age and sampling

**With a gateway for every 25 nodes, the order of the mean lifetimes is the same from 25 to 2,000 nodes.** Each size has the settings that were tuned for 2,000. A single node can die far earlier than the rest, which makes MQTT's interval wide there. Bands are 95 % intervals.

${figure("sizes", "The lifetime of MQTT, MQTT-SN and the full stack against the number of nodes")}

**Near a gateway, many short outages cost MQTT-SN more than a few long ones.** At one a day, it has no clear lead over a flood. The gateway is down for 1 % of the time throughout, and the settings were tuned without outages. Most of the cost is RPL's, which rebuilds the routes after each outage. Fixed routes avoid that part, but never recover from a failed relay.

${figure("outages", "The lifetime of MQTT-SN and the phase-locked flood against the gateway's outages a year")}

**Near a gateway, flooding nodes die together.** MQTT-SN's few relays die first, and its other nodes live on for years. These lives were [followed](guides/lifetime.md) to the last death.

${figure("life", "The share of living nodes against time, for five protocols")}

**For six sleepy nodes beside their gateway, a filter pays if samples are frequent.** A deadband makes them last ${times(filterGain(results, "mqtt-sn", 1))} as long at one sample a second, but only ${whole(100 * (filterGain(results, "mqtt-sn", 60).mean - 1))} % longer at one a minute. These nodes relay nothing, so the curve does not apply to the other sites.

${figure("filtering", "The lifetime with a filter divided by that without, against the time between samples")}`;
}

/** The layout, the subscribers, and whatever else differs from the common description. */
const DIFFERENCES: { readonly [site in (typeof ROWS)[number]]: readonly [string, string, string] } = {
  near: ["grid, 22 m apart", "gateway", "none"],
  deep: ["line, 36 m apart, with the gateway at one end", "gateway", "3 dB of shadowing"],
  moving: ["walking at 1 m/s in a square of 270 m", "gateway", "an alarm every hour; shorter runs"],
  neighbours: [
    "line, 36 m apart, with the gateway in the middle",
    "all within two hops",
    "3 dB of shadowing; fixed power (8 dBm) and CCA threshold",
  ],
  machines: [
    "as the neighbours",
    "all within two hops",
    "as the neighbours; a window of vibration every 20 s; trained encoders; a ternary accelerator; an accuracy of 90 % replaces the limits on error and alarms",
  ],
  campus: [
    "grid, 22 m apart, with 80 gateways",
    "any gateway",
    "nodes boot within 30 min; a [staged search](guides/tuning.md#large-sites); conditions tested on a part",
  ],
};

function renderMethod(results: Results): string {
  const rows = ROWS.map((site) => {
    const { file, nodes, choosingSeeds, seeds } = results[site];
    return [`[${SITE_LABELS[site]}](../${file})`, whole(nodes), ...DIFFERENCES[site], `${choosingSeeds}, ${seeds}`];
  });
  return `## Method

At the six sites, each node is an nRF52840 on a CR2032 cell. It samples a noisy scalar every minute, and has an alarm every 4 h on average. It sends over IEEE 802.15.4 with low-power listening, through an office's path loss with 7 dB of shadowing. Routes come from RPL.
Each protocol must keep the error (NRMSE) within 0.05, deliver 95 % of its messages, miss at most 5 % of the alarms, and have a p90 latency of at most 3 s. [\`tune\`](guides/tuning.md) chooses the settings on some seeds, and fresh seeds give the results.

${table(["Site", "Nodes", "Layout", "Subscribers", "Other differences", "Seeds: choosing, fresh"], rows)}

Only the full stack has to align encoders. For scalar readings, its nodes run three rotations of one encoder. The machines run three trained ones, one of which has 8-bit weights and cannot use the accelerator.
The other protocols there could send features, vectors or labels, and all chose labels.

A headline needs a ratio of at least ${HEADLINE_RATIO}, or a limit that the rival clearly misses, and no usual condition may end it. The lead among moving nodes is no headline, because settings by hand end it. [The data page](findings-data.md) has all settings, intervals and commands. It also has TSCH, the semantic filter on routes, a site where every node subscribes, and the measured links of a testbed.`;
}

function renderTunerCheck(results: Results): string {
  const rows = HAND_SITES.flatMap((site) =>
    Object.entries(results[`${site}-by-hand`].shares).map(([protocol, share]) => [
      SITE_LABELS[site],
      nameOf(protocol),
      ratio(share),
    ]),
  );
  return `## How good the tuning is

We ran settings that were chosen by hand beside the tuned ones. The intervals above do not cover such gaps.

${table(["Site", "Protocol", "Lifetime, tuned ÷ by hand"], rows)}

The neighbours' phase-locked settings by hand send a beacon every 30 min. The search allows at most 15 min, since real clocks change their drift with the temperature. MQTT-SN's settings by hand there were chosen for a broker at the tunnel's end, so they are a weak test.
Among moving nodes, a few seeds with a costly route repair can mislead the search. MQTT's lifetime there is probably too short as well, and TSCH was not run.`;
}

const LIMITS = `## Limits

- Near a gateway, along the tunnel and on the campus, nodes that relay for nobody sleep under MQTT and MQTT-SN. That assumes a site survey, since the simulator picks the relays from the true links. We know of no stack that combines such leaves with low-power listening.
- The search keeps the relays that the survey picks, and never makes all nodes sleep instead. If every node reaches a gateway directly, that lasts far longer with either filter: see [the six sleepy nodes](findings-data.md#the-sampling-rate).
- The search makes RPL far quieter than Contiki-NG's defaults. Among moving nodes, our RPL also [delivers more](models/validation.md#rpl-and-tsch) than that stack's.
- A projection treats a rare route repair as if it recurred on the same node, which understates the lifetime of routed protocols.
- Gateways have mains power and an ideal backhaul. A board has no load besides its processor, radio and accelerator; any other load would bring the ratios nearer to 1.
- Weak links also shrink the two hops within which neighbours and machines subscribe.
- The links and signals of these sites are synthetic. The tunnel also shaped the starting values of the search for floods.
- Intervals do not cover the [models' limits](models/limits.md), and are not corrected for the number of comparisons.`;

const RELATED = `## Related findings

${TOPICS.map(({ name, title, question }) => `- [${title}](findings/${name}.md): ${question}`).join("\n")}`;

function renderReproduction({ cpuS, versions }: Results, stale: readonly Stale[]): string {
  const hours = sumOf(Object.values(cpuS).map((one) => one ?? 0)) / 3600;
  const own = Object.fromEntries(Object.entries(versions).filter(([name]) => !topicOf(name)));
  const isLagging = stale.some(({ name, cause }) => name in own && cause === "resultChanges");
  return `## Reproduce

In a clone, \`npm run findings\` repeats these pages in about ${hours.toFixed(1)} hours of CPU time on an AMD EPYC, and resumes if it is interrupted. \`npm run findings -- machines\` repeats one site. ${describeVersions(own)}${isLagging ? " [Later corrections](findings-data.md#later-corrections) can affect them." : ""}`;
}

/** The text of the paper. */
export function renderPaper(results: Results, stale: readonly Stale[]): string {
  const sections = [
    "<!-- Generated by `npm run findings`; edit src/tools/findings/paper.ts. -->",
    renderSummary(results),
    renderBenchmark(results),
    renderLifetimes(results),
    renderParts(results),
    renderCurves(results),
    renderMethod(results),
    renderTunerCheck(results),
    LIMITS,
    RELATED,
    renderReproduction(results, stale),
  ];
  return `${sections.join("\n\n")}\n`;
}
