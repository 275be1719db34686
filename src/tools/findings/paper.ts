/** The text of docs/findings.md. Its results come from the summaries, and statements.ts checks its conclusions. */
import { formatTwoDigits, wholePercent } from "../../../reports/number-format.ts";
import { sumOf } from "../../run/statistics/averages.ts";
import { findBreakEven, listGains, wakingIn } from "./accelerator-gains.ts";
import { claimsTable } from "./claims-table.ts";
import { TIE_FACTOR } from "./contest.ts";
import {
  CONDITIONS,
  type Condition,
  conditionsOf,
  DEFAULT_RPL,
  entrantsAt,
  type Headlines,
  listHeadlines,
  nameOf,
  TIGHT_LIMIT,
  variationOf,
} from "./headlines.ts";
import { divide, meanValue } from "./standings.ts";
import type { Results, StudyFacts } from "./summary.ts";
import { headlineTable, listAll, ratio, share, table, times, whole } from "./tables.ts";

const link = ({ file }: StudyFacts) => `[\`${file.split("/").at(-1)}\`](../${file})`;
const source = (study: StudyFacts) => `${link(study)}, ${study.nodes} nodes, ${study.seeds} seeds`;
const figure = (name: string, alt: string) => `<img src="figures/${name}.png" width="580" alt="${alt}">`;

const SUMMARY = `# When does Resonance beat MQTT?

We tuned [Resonance](resonance.md) and its rivals, held them to the same limits, and compared how long their batteries last.

- **Filtering saves the energy, and MQTT can filter too.** On a scalar reading, the semantic filter does no better than a deadband.
- **With one sink, tuned MQTT-SN outlasts the full stack.** The full stack wins if MQTT-SN's routing keeps its default timers.
- **Where all nodes subscribe or some move, gossip has no clear lead.** It wins where all subscribe and need the readings within a second, and it survives the loss of every gateway.
- **A trained encoder's vectors beat hand-made features on two of three data sets.** Sending only a classifier's label does as well or better on all three.
- **A ternary accelerator pays from about a million operations per sample,** if the model uses each weight many times.

${figure("winners", "Resonance's network lifetime divided by its rival's under each condition, with 95 % intervals")}

Left of the line, the rival lasts longer. Blue marks its wins, and grey a tie or an undecided row. A star marks a fragile row, whose result changes under another assumption.`;

const METHOD = `## Method

**The question.** Which protocol has the longest network lifetime, which is the time to the first node death, projected from the mean current? Every protocol must keep the error of the subscribers' estimates (overall NRMSE) within 0.05,
deliver 95 % of the messages, miss at most 5 % of the alarms, and have a p90 latency of at most 3 s.

| Contestant | What it is |
| --- | --- |
| rival | the better of MQTT and MQTT-SN, with a deadband. It pays for finding its routes with RPL. |
| rival with free routes | MQTT-SN on routes that cost nothing. This bound exists only where routes never need to change. |
| tree | the semantic filter alone, over RPL |
| gossip | the semantic filter, gossip and phase locking |
| full stack | all five parts: the three above, V-Frames and Procrustes alignment |
| plain flood | a deadband with gossip and phase locking. It shows what the vectors add. |

**Tuning.** Each protocol has its own radio and routing settings. We screened candidates, ran the promising ones as a [shipped grid](../scenarios/findings), and measured each protocol's best on fresh seeds, after a warm-up.
[The data page](findings-data.md) has every chosen setting, lifetime and variation.

**Winners.** Ratios are geometric means, paired by seed. Their [95 % confidence intervals](statistics.md) are in brackets, unless they vanish in rounding. A [winner](guides/comparison.md#compare-best-against-best) leads by over ${wholePercent(TIE_FACTOR - 1)}, with an interval that excludes equality.
An interval within ${wholePercent(TIE_FACTOR - 1)} of equality is a tie, and anything else is undecided.

**Other assumptions.** We repeated the rows with a doubled warm-up, latency limits of 1 s and 10 s, another environment, and nodes that stay awake after each message as real ones do. Some rows have further variations.
For another limit, settings are chosen anew from the same grid, which has few candidates for it; they are otherwise kept. Many variations have fewer seeds, so an undecided one does not make a row fragile.`;

function renderOneSink(results: Results, { tree, fullStack }: Headlines): string {
  const { tree: filtered, "mqtt-periodic": periodic } = entrantsAt(results, "mains/hall");
  const [before, after] = [periodic, filtered].map((one) => meanValue(one, "overallNrmse").toPrecision(2));
  return `## Standing nodes with one sink

**On a scalar, the semantic filter is a deadband.** With mains-powered relays, it lasts ${times(divide(filtered, periodic))} as long as MQTT that publishes every sample, while the error rises from ${before} to ${after}.
MQTT-SN with a deadband saves as much. In the other rows, the relays run on batteries too, and there is a gateway for every 50 nodes.

${headlineTable(tree)}

**The full stack loses to tuned MQTT-SN.** At a raised transmit power, most of MQTT-SN's nodes reach a gateway directly and can sleep, while every gossiping node must listen. The plain flood lasts about as long as the full stack, so the vectors add nothing here.

${headlineTable(fullStack)}

This result rests on a quiet RPL, which sends few DIOs and never probes its links. With ${DEFAULT_RPL}, the full stack lasts ${times(variationOf(fullStack[0], DEFAULT_RPL).ratio)} as long as MQTT-SN on 50 nodes, although we retuned the radio only roughly for those timers.
No node fails in these runs, so the quiet RPL is not put to the test. From 300 nodes on, some parents also have over 50 sleeping children, more than real stacks may accept.

We tuned on 50 and 300 nodes, and carried the settings from 300 to 2,000, where ${describeCarried(results)}. The full stack was not varied at that size.`;
}

function describeCarried(results: Results): string {
  const beyond = Object.values(entrantsAt(results, "battery/2000")).filter(({ limits }) =>
    limits.some(({ isMetByMean }) => !isMetByMean),
  );
  if (beyond.length === 0) return "all protocols still meet the limits";
  return `they miss a limit for ${listAll(beyond.map(({ protocol }) => nameOf("battery/2000", protocol)))}`;
}

function renderSubscribers(results: Results, { subscribers }: Headlines): string {
  const all = entrantsAt(results, "all-subscribe/all");
  const protocols = ["resonance", "mqtt", "mqtt-sn"];
  const deliveries = conditionsOf("failure").map((condition) => [
    CONDITIONS[condition],
    ...protocols.map((name) => share(meanValue(entrantsAt(results, condition)[name], "deliveryRatio"))),
  ]);
  return `## Every node subscribes

**Gossip beats MQTT over TCP, but clearly beats MQTT-SN only if readings must arrive quickly.** A broker sends one copy per subscriber, while gossip floods once. The full stack lasts ${times(divide(all.resonance, all.mqtt))} as long as MQTT, but its lead over MQTT-SN is within the uncertainty.
With ${TIGHT_LIMIT}, MQTT-SN's nodes must check the channel far more often, and the full stack lasts ${times(variationOf(subscribers[0], TIGHT_LIMIT).ratio)} as long. The vectors add nothing to a plain flood here either.

${headlineTable(subscribers)}

**A spare gateway saves MQTT, but only gossip works without any.** In the failure study, two gateways run bridged brokers, and MQTT's clients notice a failure through a short keep-alive.
The table gives the PDR in the hour after the fault. A dead gateway still counts as one of 26 subscribers, so it costs every protocol nearly four points; the limits on PDR and missed alarms are that much wider.

${table(["Fault", "Full stack", "MQTT", "MQTT-SN"], deliveries)}`;
}

function renderMoving({ moving }: Headlines): string {
  return `## Moving nodes

**Movement narrows the rival's lead, but gossip wins no row.** Twenty-five nodes report to one gateway. [Movement](models/mobility.md) hardly changes the cost of gossip, while RPL must repair its routes.
Repairs are rare and costly, so the rival's lifetime varies widely between seeds. We also varied the distance over which shadowing is correlated, which is assumed to be 10 m.

${headlineTable(moving)}

At the chosen transmit power, most of the field, which is 200 m wide, reaches the gateway in one hop. These rows therefore say little about deep networks.`;
}

function renderEncoders(results: Results, { features, labels }: Headlines): string {
  const limitOf = (condition: Condition) => entrantsAt(results, condition).resonance.limits[0].text.split(">= ")[1];
  return `## Trained encoders

A node that classifies a signal can send hand-made features, the vector of a [trained encoder](models/trained-encoders.md), or only a label. Each is sent when it changes, over one hop, and only the filters are tuned.
The sink must reach an accuracy of ${limitOf("bearings/lora")} on synthetic bearings, ${limitOf("hapt/hapt")} on HAPT and ${limitOf("skab/skab")} on SKAB. Boards and batteries differ between the radios.

**Vectors beat features on HAPT and SKAB, but not on the bearings.** An encoder computes on every window in order to send fewer messages, so it gains where messages are costly or frequent.

${headlineTable(features)}

**Labels tie or win in every row.** A label can be computed from the encoder's vector or from the features, and the rival is the better kind. It answers only the question that the node was trained for.
On LoRa, labels reach the battery's shelf life, which caps their lead.

${headlineTable(labels)}

These ratios are less certain than they look. Each rests on one training, and fresh seeds replay the held-out machines or people on which the filters were tuned. With further machines, vectors and features both miss the accuracy.

### Recordings

The results on HAPT and SKAB use IEEE 802.15.4, and hold for these two data sets only. SKAB's encoder has float weights, chosen after ternary ones [missed the features' accuracy](models/trained-encoders.md#training), which favours Resonance.
Some of its files share rows, so we keep those on one side of the split. We set its limit after a first tuning, two points below the accuracy without a filter.

HAPT (doi:10.24432/C54G7M) was labelled by J. Reyes-Ortiz, D. Anguita, L. Oneto, X. Parra and colleagues, and SKAB (doi:10.34740/KAGGLE/DSV/1693952) by I. Katser and V. Kozitsin. Neither is included.`;
}

function renderAccelerator(results: Results): string {
  const miniLm = listGains(results).findLast(({ every }) => every === "1 min")!;
  const wakeUps = { "0.1 ms": wakingIn("0.1 ms"), "1 ms (our default)": undefined, "5 ms": wakingIn("5 ms") };
  const rows = Object.entries(wakeUps).map(([label, processor]) => [
    label,
    ...(["latencyGain", "lifetimeGain"] as const).map((gain) => {
      const { low, high } = findBreakEven(listGains(results, processor), gain);
      return Number.isFinite(low) ? `${whole(low)} to ${whole(high)}` : `< ${whole(high)}`;
    }),
  ]);
  return `## Ternary accelerators

**The model's size decides whether an accelerator pays, and the sampling rate decides by how much.** We compare the Slim-Llama chip with the nRF52840's own processor on a coin cell (${link(results.accelerator)}).
The models are scaled down from all-MiniLM-L6-v2, the published encoder, which takes ${whole(miniLm.operations / 1e6)} million operations for 12 tokens. At that size and one sample a minute, the accelerator cuts the latency from ${formatTwoDigits(miniLm.cpu.latencyS)} s to ${whole(1000 * miniLm.latencyS)} ms,
and raises the lifetime from ${whole(miniLm.cpu.lifeDays)} to ${whole(miniLm.lifeDays)} days. In the figure, a line ends early where the processor cannot keep up.

${figure("accelerator", "Lifetime with the accelerator divided by that without, against the model's operations, for five sampling rates")}

Small models lose, because the chip must wake for every sample. Its wake-up time is not published, so the break-even is **fragile**. It lies between these simulated numbers of operations, at every sampling rate:

${table(["Wake-up time", "Break-even in latency", "Break-even in lifetime"], rows)}

The chip also reloads its weights for every sample. A dense network uses each weight only once, and loses lifetime at every size up to the board's 1 MB.
We count only the power of the chip's core, which favours it, and did not test whether a ternary MiniLM stays accurate.`;
}

function renderAlignment({ anchors, "hapt-anchors": hapt, "no-server": noServer }: Results): string {
  const { aligned, shared, unaligned } = noServer;
  return `## Procrustes alignment

**Recorded anchors can align independently trained encoders. The published random vectors cannot,** since they are no encoder's input (${source(anchors)}).
On synthetic bearings, ${anchors.recordings.anchors} recorded windows raise the accuracy from ${wholePercent(anchors.unaligned.mean)} to ${wholePercent(anchors.recordings.accuracy.mean)}. Noise serves too, since vibration resembles it.

${figure("anchors", "Accuracy against the number of anchors of each kind")}

**On HAPT, a rotation aligns unlike encoders poorly.** Between one encoder trained with labels and one trained without, it gives an accuracy of ${wholePercent(hapt.recordings.mean)} with recorded anchors, and ${wholePercent(hapt.noise.mean)} with noise. A general linear map gives ${wholePercent(hapt.linear.mean)}.

**Alignment works without a server.** Among ${whole(noServer.nodes)} nodes with a factory's shadowing (${link(noServer)}, one seed), three aligned encoders reach an accuracy of ${wholePercent(aligned.accuracy!)}. One shared encoder reaches ${wholePercent(shared.accuracy!)}, and unaligned ones ${wholePercent(unaligned.accuracy!)}.
The channel is not congested, but the PDR of ${wholePercent(aligned.pdr!)} is below our usual limit, and the first coin cell lasts only ${whole(aligned.lifeDays!)} days. Each node subscribes to those within two hops; for three hops, we found no workable settings.`;
}

function renderParts({ ablation }: Results): string {
  const rows = Object.entries(ablation.parts).map(([part, { lifetime, bytes }]) => [
    part,
    ratio(lifetime),
    ratio(bytes),
  ]);
  return `## What each part costs

**The filter gains most, and phase locking repays part of gossip's cost.** An ablation removes one part at a time from the full stack (${source(ablation)}). Its settings are not tuned, and its routes are free.

${table(["Part", "Lifetime, with ÷ without", "Bytes on air, with ÷ without"], rows)}

Phase-locked neighbours wake together, so a broadcast need not be repeated for a whole check interval. V-Frames cost little more than Protobuf, and let a receiver reject vectors of an unknown space.
Alignment lengthens start-up from ${whole(ablation.unalignedStartupS.mean)} to ${whole(ablation.startupS.mean)} seconds. The accelerator gains nothing with so small an encoder.`;
}

function renderClaims({ claims }: Results): string {
  return `## Published claims

These are headline claims of the [projects behind the stack](resonance.md). Their benchmark compares with periodic MQTT, and counts no listening. \`npm run claims\` tests these and the rest, with sources and intervals.

${claimsTable(claims)}`;
}

function renderLimits(results: Results): string {
  const unsettled = (Object.keys(CONDITIONS) as Condition[]).flatMap((condition) =>
    Object.values(entrantsAt(results, condition))
      .filter(({ warnings }) => warnings.includes("not-settled"))
      .map(({ protocol }) => `${nameOf(condition, protocol)} in "${CONDITIONS[condition]}"`),
  );
  const limits = [
    "The settings are the best that we found, and better ones may exist. On 300 nodes, a single seed chose them.",
    "The limits are our choice, and we set the one on the error after a first screening. A limit on the p90 latency ignores the slowest tenth of the messages, which gossip's long back-off can delay by tens of seconds.",
    "The tuned networks are only a few hops deep. All signals but HAPT and SKAB are synthetic.",
    ...(unsettled.length > 0 ? [`The two halves of the measured time still differ for ${listAll(unsettled)}.`] : []),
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
      "confirms the stored settings on fresh seeds, and runs the untuned studies",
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

Each command runs in a clone, resumes if it is interrupted, and rewrites this page. Add a name to run one question, as in \`npm run findings -- mobility\`.

${table(["Command", "What it does", "CPU time"], rows)}

The times are from a 2 GHz Xeon. They are lower bounds, since they leave out ${listAll(["runs reused from earlier grids", "most training", ...untimed])}. Results do not depend on the hardware.
HAPT and SKAB run if \`RESONANCE_DATA\` names a folder with their data, prepared as \`CONTRIBUTING.md\` describes. [Further studies](guides/sweeps.md#shipped-studies) are ready to run.`;
}

export function renderPaper(results: Results): string {
  const headlines = listHeadlines(results);
  const sections = [
    "<!-- Generated by `npm run findings`; edit src/tools/findings/paper.ts. -->",
    SUMMARY,
    METHOD,
    renderOneSink(results, headlines),
    renderSubscribers(results, headlines),
    renderMoving(headlines),
    renderEncoders(results, headlines),
    renderAccelerator(results),
    renderAlignment(results),
    renderParts(results),
    renderClaims(results),
    renderLimits(results),
    renderReproduction(results),
  ];
  return `${sections.join("\n\n")}\n`;
}
