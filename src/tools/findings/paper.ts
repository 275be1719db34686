/** The text of docs/findings.md. Its results come from the summaries, and statements.ts checks its conclusions. */
import { wholePercent } from "../../../reports/number-format.ts";
import { sumOf } from "../../run/statistics/averages.ts";
import { LIFETIME, TIE_FACTOR } from "./contest.ts";
import { listAll, ratio, share, table, times, whole } from "./format.ts";
import {
  CONDITIONS,
  type Condition,
  conditionsOf,
  DEFAULT_RPL,
  entrantsAt,
  FAILED_RELAY,
  type Headlines,
  LISTENING_LEAVES,
  listHeadlines,
  nameOf,
  TIGHT_LIMIT,
  variationOf,
  WIDE_FIELD,
} from "./headlines.ts";
import { describeVersions, renderLaterCorrections } from "./later-corrections.ts";
import type { Stale } from "./staleness.ts";
import { divide, meanValue } from "./standings.ts";
import type { Results } from "./summary.ts";
import { headlineTable } from "./tables.ts";
import { TOPICS, topicOf } from "./topics/index.ts";

const figure = (name: string, alt: string) => `<img src="figures/${name}.png" width="580" alt="${alt}">`;

const renderSummary = (results: Results, isLagging: boolean): string => `# When does Resonance beat MQTT?

A node that runs [Resonance](resonance.md) encodes each sample as a vector, sends it only when its meaning changes, and spreads it by gossip instead of through a broker.
We tuned it and its rivals, held them to the same limits, and compared how long their batteries last. The [glossary](reference/glossary.md) explains the abbreviations.
${describeVersions(Object.fromEntries(Object.entries(results.versions).filter(([name]) => !topicOf(name))))}${isLagging ? " [Later corrections](#later-corrections) can affect them." : ""}

- **Filtering saves energy, and MQTT can filter too.** On a scalar reading, Resonance's semantic filter does no better than a deadband.
- **Where standing nodes report to gateways, tuned MQTT-SN outlasts Resonance's full stack.** Its lead can vanish if a relay fails, and reverses if RPL keeps Contiki-NG's default timers.
- **Where every node subscribes, a plain flood without vectors has the longest network lifetime.** With all its parts, Resonance has no clear lead over MQTT-SN, unless readings must arrive within a second.
- **Where nodes move mostly within one hop of a gateway, MQTT-SN outlasts gossip.** On a wider field, only gossip met the limits.

${figure("winners", "Resonance's network lifetime divided by its rival's under each condition, with 95 % intervals")}

The figure shows the comparisons with MQTT. "Tree" is Resonance's filter alone, "gossip" adds phase-locked flooding, and "full stack" has all five parts.
Left of the line, the rival lasts longer. Blue marks its wins, and grey a tie or an undecided row. A star marks a fragile row, in which another assumption gives or takes a win.`;

const METHOD = `## Method

**The question.** Which protocol has the longest network lifetime, which is the time to the first node death, projected from the mean current? Every protocol must keep the error of the subscribers' estimates (overall NRMSE) within 0.05,
deliver 95 % of the messages, miss at most 5 % of the alarms, and have a p90 latency of at most 3 s.

**The networks.** Nodes are nRF52840 boards on CR2032 cells, with IEEE 802.15.4 radios. Battery-powered relays use low-power listening, as in ContikiMAC; TSCH is not compared. Nodes stand on a 25 m grid, except in the study of movement.
They sample a noisy scalar every 10 to 60 s, and it leaves its normal range for two minutes every 0.5 to 4 h.

| Protocol | What it is |
| --- | --- |
| rival | the better of MQTT and MQTT-SN, with a deadband. It pays for finding its routes with RPL. Where nodes only report, MQTT-SN uses QoS −1. |
| rival with free routes | MQTT-SN on routes that cost nothing. This bound exists only where routes never need to change. |
| tree | the semantic filter alone, over RPL |
| gossip | the semantic filter, gossip and phase locking |
| full stack | the semantic filter, gossip, phase locking, V-Frames and Procrustes alignment |
| plain flood | a deadband with gossip and phase locking. It shows what the vectors add. |

**Tuning.** Each protocol has its own radio and routing settings. We screened candidates, ran the promising ones as a [shipped grid](../scenarios/findings), and measured each protocol's best on fresh seeds, after a warm-up.
[The data page](findings-data.md) has the chosen settings, the lifetimes and the result of each variation.

**Winners.** Ratios are geometric means, paired by seed. Their [95 % confidence intervals](statistics.md) are in brackets, unless they vanish in rounding. A [winner](guides/comparison.md#compare-best-against-best) leads by over ${wholePercent(TIE_FACTOR - 1)}, with an interval that excludes equality.
An interval within ${wholePercent(TIE_FACTOR - 1)} of equality is a tie, and anything else is undecided. A row is also undecided if the longer-lived protocol met the limits while tuning but misses one now, since a more cautious setting might win.

**Other assumptions.** We repeated the rows with a doubled warm-up, latency limits of 1 s and 10 s, another environment, and nodes that stay awake for 64 ms per message, our worst case of real ones. Some rows have further variations.
For another limit, settings are chosen again from the same grid, which has few candidates for it; they are otherwise kept. The rival is again the better one of those that ran.
"Holds" means that every variation ended the same way, whichever rival was the better, and the tables name each one that did not. Many have only three or four seeds, so an undecided one makes a row fragile only if its estimate favours the loser.`;

function renderOneSink(results: Results, { tree, fullStack }: Headlines): string {
  const { tree: filtered, "mqtt-sn-periodic": periodic, "mqtt-periodic": overTcp } = entrantsAt(results, "mains/hall");
  const failed = variationOf(fullStack[0], FAILED_RELAY);
  const lostDays = failed.rival.bySeed[LIFETIME].flatMap((days, seed) =>
    days! < failed.own.bySeed[LIFETIME][seed]! ? days! : [],
  );
  const [before, after] = [periodic, filtered].map((one) => meanValue(one, "overallNrmse").toPrecision(2));
  return `## Standing nodes that report to gateways

**On a scalar, the semantic filter is a deadband.** With mains-powered relays, it lasts ${times(divide(filtered, periodic))} as long as MQTT-SN that publishes every sample, and ${times(divide(filtered, overTcp))} as long as MQTT that does so over TCP. The error rises from ${before} to ${after}.
MQTT-SN with a deadband saves as much. In the other rows, the relays run on batteries too, and there is a gateway for every 50 nodes.

${headlineTable(tree)}

**The full stack loses to tuned MQTT-SN, as long as no relay fails.** At a raised transmit power, most of MQTT-SN's nodes reach a gateway directly and can sleep, while every gossiping node must listen. The vectors bring no gain over a plain flood.
On 2,000 nodes, MQTT-SN lasted longer in each of the three seeds, but so few leave that row undecided.

${headlineTable(fullStack)}

MQTT-SN's lead rests on two choices, which the tree shares:

- **Its leaves sleep.** A sleeping leaf never becomes a relay, so one that loses its only relay in range drains its battery searching. With the main relay among 50 nodes down, MQTT-SN lasts about ${whole(Math.max(...lostDays))} days in ${lostDays.length} of ${failed.rival.bySeed[LIFETIME].length} seeds, and keeps its lead in the others. If the leaves listen instead, the ratio after the failure is ${ratio(variationOf(fullStack[0], LISTENING_LEAVES).ratio)}, so neither side leads.
  From 300 nodes on, some parents also have over 50 sleeping children, more than real stacks may accept.
- **Its RPL is quiet:** it rarely advertises routes, and never probes links. With ${DEFAULT_RPL} and a roughly retuned radio, MQTT-SN loses: on 50 nodes, the tuned full stack lasts ${times(variationOf(fullStack[0], DEFAULT_RPL).ratio)} as long.

We tuned on 50 and 300 nodes, and carried the settings from 300 to 2,000, where ${describeCarried(results)}.
The full stack's gap there is probably overstated, because eight measured hours understate the lifetime of the worst among many nodes. In a spot check of two seeds on 300 nodes, measuring 48 hours narrowed the gap a little.`;
}

function describeCarried(results: Results): string {
  const beyond = Object.values(entrantsAt(results, "battery/2000")).filter(({ limits }) =>
    limits.some(({ isMetByMean }) => !isMetByMean),
  );
  if (beyond.length === 0) return "all protocols still meet the limits";
  return `they miss a limit for ${listAll(beyond.map(({ protocol }) => nameOf("battery/2000", protocol)))}`;
}

function renderSubscribers(results: Results, { subscribers, flood }: Headlines): string {
  const all = entrantsAt(results, "all-subscribe/all");
  const protocols = ["resonance", "mqtt", "mqtt-sn"];
  const deliveries = conditionsOf("failure").map((condition) => [
    CONDITIONS[condition],
    ...protocols.map((name) => share(meanValue(entrantsAt(results, condition)[name], "deliveryRatio"))),
  ]);
  return `## Every node subscribes

**A plain flood beats both kinds of MQTT, and the full stack gives part of that lead away.** A broker sends one copy per subscriber, while a flood reaches all at once. Among ${all.flood.nodes} nodes, the plain flood lasts ${times(flood[0].ratio)} as long as MQTT-SN.
Its lead is about as large in the undecided variations, which have half the seeds. Its grid has no candidate for 1 s, so that loss says nothing about flooding.

${headlineTable(flood)}

Vectors, their frames and their alignment cost ${wholePercent(1 - divide(all.resonance, all.flood).mean)} of that lifetime. The full stack still lasts ${times(divide(all.resonance, all.mqtt))} as long as MQTT over TCP, but its lead over MQTT-SN is uncertain.
It wins with ${TIGHT_LIMIT}, which MQTT-SN can barely meet, so the size of that win depends sharply on the limit.

${headlineTable(subscribers)}

**A spare gateway saves MQTT, but without any, only gossiping nodes still reach each other.** In the failure study, 25 nodes have two gateways that run bridged brokers, and MQTT's clients notice a failure through a short keep-alive.
The table gives the PDR in the hour after the fault. A dead gateway still counts as one of 26 subscribers, so it costs every protocol nearly four points; the limits on PDR and missed alarms are that much wider.
In the partition, each half keeps a gateway, and their bridge stays up.

${table(["Fault", "Full stack", "MQTT", "MQTT-SN"], deliveries)}`;
}

function renderMoving({ moving }: Headlines): string {
  const allSlow = moving.find(({ condition }) => condition === "mobility/all-slow")!;
  const latency = variationOf(allSlow, WIDE_FIELD).rival.limits.find(({ metric }) => metric === "latencyS.p90")!;
  return `## Moving nodes

**On a field 200 m wide, MQTT-SN outlasts gossip, whether or not the nodes move.** Twenty-five nodes report to one gateway. [Movement](models/mobility.md) hardly changes the cost of gossip, while RPL must repair its routes.
Repairs are rare once the network has settled, so they narrow MQTT-SN's lead only a little. We also varied the distance over which shadowing is correlated, which is assumed to be 10 m.

${headlineTable(moving)}

RPL's timers take a day to slow down, so these rows are measured after a warm-up of 24 hours. Their settings were chosen after one of only 80 minutes.
In the urban environment, those settings are too slow on both sides where all nodes move. The last row holds there only through MQTT over TCP, whose latency is borderline.

**On a wider field, only gossip met the limits.** At the chosen transmit power, most of the 200 m field reaches the gateway in one hop. With ${WIDE_FIELD}, routes have several hops, and MQTT-SN still lasts longer, but its p90 latency is ${whole(latency.mean!)} s.
We tried only a few settings per side there, so deep moving networks remain an open question.`;
}

const RELATED = `## Related findings

${TOPICS.map(({ name, title, question }) => `- [${title}](findings/${name}.md): ${question}`).join("\n")}`;

function renderLimits(results: Results): string {
  const unsettled = (Object.keys(CONDITIONS) as Condition[]).flatMap((condition) =>
    Object.values(entrantsAt(results, condition))
      .filter(({ warnings }) => warnings.includes("not-settled"))
      .map(({ protocol }) => `${nameOf(condition, protocol)} in "${CONDITIONS[condition]}"`),
  );
  const limits = [
    "The settings are the best that we found, and better ones may exist. On 300 nodes, a single seed chose them.",
    "The limits are our choice, and we set the one on the error after a first screening. A limit on the p90 latency ignores the slowest tenth of the messages, which gossip's long back-off can delay by tens of seconds.",
    "A doubled warm-up reverses no row and adds no winner. It leaves the plain flood's win undecided, on fewer seeds.",
    "The first death favours gossip, which spreads the load. By the median node's lifetime, MQTT-SN beats both the full stack and the plain flood where all subscribe.",
    "Where all subscribe, MQTT-SN needed a longer `retryAfter` than the default, with which a late CONNECT left some subscribers deaf in version 0.7.0.",
    "For the battery nodes, grids were revised after a first confirmation, so their fresh seeds were not wholly unseen. Spot checks were run once, and the commands below do not repeat them.",
    "At the long check intervals of the tuned rows, alignment took up to two hours in version 0.7.0, which their warm-up leaves out.",
    "Under RPL, a few seeds have far shorter lifetimes than the rest, so intervals from three to five seeds can be too narrow.",
    "Every row with battery-powered relays gives the rival a quiet RPL, but only some were repeated with the default timers.",
    "The tuned networks are only a few hops deep. All signals are synthetic.",
    ...(unsettled.length > 0 ? [`Despite the warm-up, ${listAll(unsettled)} had not settled.`] : []),
    "The better rival is picked on the fresh seeds, which slightly favours it. Intervals do not cover the [models' limits](models/limits.md), and are not corrected for the number of comparisons.",
  ];
  return `## Limits\n\n${limits.map((text) => `- ${text}`).join("\n")}`;
}

function renderReproduction({ questions, cpuS }: Results): string {
  const stored = Object.values(questions).flatMap(({ rows }) =>
    Object.values(rows).flatMap((row) => Object.values(row)),
  );
  const minutes = (seconds: readonly (number | undefined)[]) =>
    `${whole(sumOf(seconds.map((one) => one ?? 0)) / 60)} min`;
  const untimed = Object.keys(cpuS)
    .filter((name) => cpuS[name] === undefined)
    .map((name) => `the ${name}`);
  const rows = [
    [
      "`npm run findings`",
      "confirms the stored settings on fresh seeds, and runs the studies of the related pages",
      minutes([...stored.map(({ confirmed }) => confirmed?.cpuS), ...Object.values(cpuS)]),
    ],
    [
      "`npm run findings -- --tune`",
      "runs the grids, and stores and confirms the best settings",
      minutes(stored.flatMap(({ tuning, confirmed }) => (tuning ? [tuning.cpuS, confirmed?.cpuS] : []))),
    ],
    [
      "`npm run findings -- --vary`",
      "runs the variations",
      minutes(stored.flatMap(({ varied = {} }) => Object.values(varied).map((one) => one.cpuS))),
    ],
  ];
  return `## Reproduce

Each command runs in a clone, resumes if it is interrupted, and rewrites this page. To run a part, name a question and a row, as in \`npm run findings -- mobility --row all-slow\`.
The questions are ${listAll(Object.keys(questions).map((name) => `\`${name}\``))}.

${table(["Command", "What it does", "CPU time"], rows)}

The times are from a shared AMD EPYC. They are lower bounds, since they leave out ${listAll(["runs reused from earlier grids", ...untimed])}. Results do not depend on the hardware.
[Further studies](guides/sweeps.md#shipped-studies) are ready to run.`;
}

/** The text of the paper. */
export function renderPaper(results: Results, stale: readonly Stale[]): string {
  const corrections = renderLaterCorrections(
    stale.map((one) => ({ ...one, name: topicOf(one.name)?.name ?? one.name })),
  );
  const headlines = listHeadlines(results);
  const sections = [
    "<!-- Generated by `npm run findings`; edit src/tools/findings/paper.ts. -->",
    renderSummary(results, corrections !== undefined),
    METHOD,
    renderOneSink(results, headlines),
    renderSubscribers(results, headlines),
    renderMoving(headlines),
    renderLimits(results),
    RELATED,
    ...(corrections === undefined ? [] : [corrections]),
    renderReproduction(results),
  ];
  return `${sections.join("\n\n")}\n`;
}
