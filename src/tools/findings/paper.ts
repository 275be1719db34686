/** The text of docs/findings.md and of the generated parts of other pages. Every result in it comes from the summaries. */
import { count, number } from "../../../reports/number-format.ts";
import { type Contest, TIE_FACTOR, type Value } from "./contest.ts";
import { checkStatements } from "./statements.ts";
import type { ClaimResult, Results, StudyFacts } from "./summary.ts";

const ratio = ({ mean, low, high }: Value) => `${mean.toPrecision(3)} (${low.toPrecision(3)}–${high.toPrecision(3)})`;
const whole = ({ mean, low, high }: Value, scale = 1) =>
  `${count(Math.round(mean * scale))} (${count(Math.round(low * scale))}–${count(Math.round(high * scale))})`;
const percent = (share: Value) => whole(share, 100).replace(" (", " % (");
const link = ({ file }: StudyFacts) => `[\`${file.split("/").at(-1)}\`](../${file})`;
const source = (study: StudyFacts) => `${link(study)}, ${study.nodes} nodes, ${study.seeds} seeds`;
const figure = (name: string, alt: string, width = 340) =>
  `<img src="figures/${name}.png" width="${width}" alt="${alt}">`;
const tableRows = (rows: readonly (readonly string[])[]) => rows.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
const contestRatio = (contest: Contest) => `${contest.rivalDays === null ? "≥ " : ""}${ratio(contest.ratio)}`;
const target = ({ at: { metric, value } }: Contest) =>
  metric === "accuracy" ? `${Math.round(100 * value)} %` : value.toPrecision(2);

function winnerText(contest: Contest, rival: string): string {
  const { winner } = contest;
  if (winner === "tie" || winner === "not known") return winner;
  const isNarrow =
    contest.rivalDays !== null && contest.ratio.low <= TIE_FACTOR && contest.ratio.high >= 1 / TIE_FACTOR;
  return `**${winner === "rival" ? rival : winner}**${isNarrow ? ", narrowly" : ""}`;
}

/** Speed makes no difference where no node moves, so the first cell repeats the second. */
const mobilityCells = ({ mobility }: Results) => mobility.cells.slice(1);

function listContests(results: Results): readonly (readonly [condition: string, rival: string, contest: Contest])[] {
  const { "factory-hall": hall, scale, "all-subscribe": all, "bearing-radios": bearings, hapt, skab } = results;
  const largest = scale.sizes.at(-1)!;
  const [standing, ...moving] = mobilityCells(results);
  return [
    ["Mains relays, tree", "MQTT", hall.mqtt],
    ["Mains relays, tree", "MQTT-SN", hall.mqttSn],
    [`${count(largest.nodes)} battery nodes, tree`, "MQTT", largest.tree],
    [`${count(largest.nodes)} battery nodes, tree`, "MQTT-SN", largest.treeMqttSn],
    ...scale.sizes.map(({ nodes, full }) => [`${count(nodes)} battery nodes, full stack`, "MQTT", full] as const),
    ["All subscribe, full stack", "MQTT", all.mqtt],
    ["All subscribe, full stack", "MQTT-SN", all.mqttSn],
    ["None move, gossip", "MQTT", standing],
    ...moving.map((cell) => [`${cell.share} move at ${cell.speed}, gossip`, "MQTT", cell] as const),
    ["Bearings, IEEE 802.15.4", "features", bearings.radios.ieee802154.features],
    ["Bearings, LoRa", "features", bearings.radios.lora.features],
    ["Bearings, LoRa", "labels", bearings.radios.lora.labels],
    ["Recorded activities", "features", hapt.features],
    ["Recorded activities", "labels", hapt.labels],
    ["Recorded pump", "features", skab.features],
    ["Recorded pump", "labels", skab.labels],
  ];
}

/** The figures that are drawn from the summaries. */
export function forestPlots(results: Results) {
  const parts = (metric: "bytes" | "lifetime") =>
    Object.entries(results.ablation.parts).map(([label, effect]) => ({ label, ...effect[metric] }));
  const contests = listContests(results).map(([condition, rival, { ratio, rivalDays }]) => ({
    label: `${condition} vs ${rival}${rivalDays === null ? " (lower bound)" : ""}`,
    ...ratio,
  }));
  return [
    { name: "winners", title: "Lifetime at equal error, Resonance ÷ rival", rows: contests },
    { name: "parts-bytes", title: "Bytes on air, with ÷ without the part", rows: parts("bytes") },
    { name: "parts-lifetime", title: "Lifetime, with ÷ without the part", rows: parts("lifetime") },
  ];
}

/** What we found for each quoted claim, from its values by trial and case. */
const EVIDENCE: { readonly [claim: number]: (values: readonly (readonly number[])[]) => string } = {
  6: ([[oracle, real], [, missed]]) =>
    `${number(oracle)} % with the published encoder, which reads the ground truth. A real one saves ${number(real)} %, but misses ${number(missed)} % of the anomalies.`,
  7: ([[anomalies, packets]]) => `${count(packets)} packets, for ${count(anomalies)} separate anomalies.`,
  8: ([[published, , trits]]) =>
    `${number(-published)} % more by its own result file; ${number(trits)} % less with ternary vectors and real headers.`,
  10: ([[formula, alwaysOn, dutyCycled]]) =>
    `${number(formula)} times by its own formula. Simulated: ${number(alwaysOn)} always listening, ${number(dutyCycled)} duty-cycled.`,
  17: () => "Between rotated copies of one encoder.",
  28: ([[bytes]]) => `${count(bytes)} bytes.`,
  29: ([[, ternary, , gaussian]]) =>
    `${count(Math.round(ternary))} bytes for ternary values, ${count(Math.round(gaussian))} for Gaussian ones.`,
  48: () => "The rule pulls unrelated vectors together too (tested on synthetic vectors).",
};

function claimRow({ number, says, verdict, found }: ClaimResult): readonly string[] {
  const values = found.map((cases) => cases.map(({ value }) => value));
  return [says, verdict === "holds if" ? "holds conditionally" : verdict, EVIDENCE[number](values)];
}

function renderPaper(results: Results): string {
  const { "factory-hall": hall, "all-subscribe": all, "bearing-radios": bearings, "server-failure": server } = results;
  const { ablation, anchors, mobility, scale, hapt, "hapt-anchors": haptAnchors, skab, claims } = results;
  const [smallest, largest] = [scale.sizes[0], scale.sizes.at(-1)!];
  const { parts } = ablation;
  const winners = listContests(results).map(([condition, rival, contest]) => [
    condition,
    rival,
    target(contest),
    contestRatio(contest),
    winnerText(contest, rival),
  ]);
  return `<!-- Generated by \`npm run findings\`; edit src/tools/findings/paper.ts. -->

# When does Resonance beat MQTT?

[Resonance](resonance.md) far outlasts MQTT that publishes every sample, but a deadband gives MQTT nearly the same saving. At equal error, gossip loses in a static network with one sink, and the more so the larger the network.
It wins where all nodes subscribe or move, and it survives the loss of the broker. A learnt filter can beat hand-made features, but not a classifier's label.

| Condition | Rival | Error or accuracy | Lifetime, Resonance ÷ rival | Winner |
| --- | --- | --: | --: | --- |
${tableRows(winners)}

Lifetime is the time to the first node death, projected from the mean current. Error is the overall NRMSE, which also counts time without an estimate. MQTT and MQTT-SN use a deadband;
features and labels are sent by raw UDP. "Tree" is the filter alone, on MQTT's routes; "full stack" has all five parts. The rows on mains relays and battery nodes use fixed filters of nearly equal error; the others [interpolate curves](guides/comparison.md#compare-at-equal-error).

Ranges are [95 % confidence intervals](statistics.md), and ratios are paired by seed. An interval within ${Math.round(100 * (TIE_FACTOR - 1))} % of equality is a tie. A [winner](guides/comparison.md#compare-best-against-best) leads by more, and its interval excludes equality: "narrowly" if it reaches into that band.
With ≥, no setting of MQTT reaches the error, so it cannot win; the ratio credits it with its longest-lived setting.

## Semantic filter

**On a scalar, the filter is a deadband.** With mains-powered relays (${source(hall)}), Resonance lasts ${ratio(hall.periodicRatio)} times as long as periodic MQTT, while the NRMSE rises from
${number(hall.periodicError.mean)} to ${number(hall.filteredError.mean)}. MQTT-SN with a deadband does as well. A [trained encoder](models/trained-encoders.md) that classifies bearings (${source(bearings)}) spends
computation on every window to save messages. Against a deadband on features, that pays on LoRa, but not on IEEE 802.15.4 or Bluetooth LE; boards and batteries differ too. Features reach at best ${percent(bearings.bestFeatures)} accuracy, and vectors ${percent(bearings.bestVectors)}.
Sending the classifier's label ties or wins on every radio, though a label answers only the question that the node was trained for.

${figure("bearing-radios", "Lifetime against accuracy for features, labels and vectors on each radio")}

## Gossip

**Gossip costs lifetime, but needs no broker.** Its cost grows with the network (${link(scale)}, 50 nodes per gateway, ${scale.seeds} seeds): a message is forwarded ${Math.round(smallest.forwardsPerMessage)} times among ${smallest.nodes} nodes,
and ${Math.round(largest.forwardsPerMessage)} times among ${count(largest.nodes)}, while MQTT's lifetime hardly changes. Its TTL and forwarding probability are not tuned, and with one sink our default is the tree.
Where every node subscribes (figure; ${source(all)}), a broker sends one copy per subscriber, while gossip floods once. Once the network has settled, Resonance lasts longer, with
${ratio(all.latencyRatio)} of MQTT's median latency, although its median node has ${ratio(all.medianNodeRatio)} of the lifetime. MQTT uses \`retain\`; gossip retains nothing, so a subscriber that boots late may wait an hour for a node's heartbeat. The warm-up covers that time. After the gateway fails (${source(server)}), gossip's PDR is ${percent(server.failure.resonancePdr)}, and MQTT, without a standby broker, delivers nothing.
A temporary partition hurts both: ${percent(server.partition.resonancePdr)} for gossip, ${percent(server.partition.mqttPdr)} for MQTT.

${figure("all-subscribe", "Lifetime against error when every node subscribes")}

## Moving nodes

**MQTT over RPL wins where nodes stand, and gossip where all move** (${source(mobility)}; error ${target(mobility.cells[0])}). [Movement](models/mobility.md) hardly changes the cost of gossip, but
makes RPL repair its routes. Where all move, only gossip reaches this error. Why MQTT does better at the higher speed is not known.
RPL's settings are not tuned for movement, which favours gossip, and the finest settings congest the channel.

${figure("mobility", "Lifetime against error, by share of moving nodes and speed")}

## V-Frames

**V-Frames cost little.** Their header lets a receiver reject vectors of an unknown space, and may cause fragmentation. An ablation (${source(ablation)}) removes one part at a time from the full stack. Against Protobuf, V-Frames multiply the bytes on air by
${ratio(parts["V-Frames"].bytes)}, and the lifetime by ${ratio(parts["V-Frames"].lifetime)}.

${figure("parts-bytes", "Effect of each part on the bytes on air")}

## Procrustes alignment

**Recorded anchors can align independently trained encoders; the published random vectors cannot**, since they are no encoder's input (${source(anchors)}). On bearings, accuracy is ${percent(anchors.unaligned)} without alignment,
${percent(anchors.vectors.accuracy)} with ${count(anchors.vectors.anchors)} random vectors, and ${percent(anchors.recordings.accuracy)} with ${anchors.recordings.anchors} recorded windows. Noise serves too, since vibration resembles it.
In the ablation, alignment hardly changes the lifetime, but lengthens start-up from ${whole(ablation.unalignedStartupS)} to ${whole(ablation.startupS)} seconds. A shared encoder avoids that cost. In the figure, "linear" replaces the rotation by a linear map.

${figure("anchors", "Accuracy against the number of anchors of each kind")}

## Phase locking

**Phase locking repays part of gossip's cost.** Neighbours wake together, so a broadcast need not be repeated for a whole check interval. In the ablation, that multiplies the bytes on air by ${ratio(parts["phase locking"].bytes)}, and the lifetime by
${ratio(parts["phase locking"].lifetime)}. A tree needs no locking, since unicast senders learn their neighbours' phases. Of all parts, the filter gains most. The ternary accelerator gains nothing with so small an encoder, since it must wake for every sample.

${figure("parts-lifetime", "Effect of each part on the lifetime")}

## Recordings

**Vectors beat features on HAPT, and lose to labels on HAPT and SKAB** (IEEE 802.15.4, one hop, ${hapt.seeds} seeds, one training). At equal accuracy, they take ${ratio(hapt.messageRatio)} of the features' messages on activities, and ${ratio(skab.messageRatio)} on a pump.
The pump's encoder has float weights, chosen after ternary ones [missed the features' held-out accuracy](models/trained-encoders.md#training), which favours Resonance.
**A rotation does not align unlike encoders**: between one trained on the activities' labels and one trained without, it gives ${percent(haptAnchors.recordings)} accuracy with recorded anchors, and ${percent(haptAnchors.noise)} with noise. A linear map gives ${percent(haptAnchors.linear)}.

The activities are HAPT (doi:10.24432/C54G7M), labelled by J. Reyes-Ortiz, D. Anguita, L. Oneto, X. Parra and colleagues. The pump is SKAB (doi:10.34740/KAGGLE/DSV/1693952), labelled by I. Katser and V. Kozitsin. Neither is included.
Two of SKAB's files overlap, so 0.9 % of its held-out rows are also trained on, by every method.

## Published claims

These are headline claims of the [projects behind the stack](resonance.md). Their benchmark compares with periodic MQTT, and counts no listening. \`npm run claims\` tests these and the rest, with sources and intervals.

| Claim | Verdict | We find |
| --- | --- | --- |
${tableRows(claims.map(claimRow))}

## Limits and reproduction

Each finding holds for its scenario and error only: curves can cross. Only the filters are tuned, so whether a winner holds with each side at its best is not known. Signals are synthetic, except under "Recordings". Except under "Moving nodes", routes cost nothing, which favours MQTT and the tree.
The study of size measures one cycle of heartbeats, and warns that its halves differ for the full stack from 300 nodes on.
Intervals cover neither interpolation nor the [models' limits](models/limits.md), and are not corrected for the number of comparisons.

In a clone, \`npm run findings\` regenerates this page, and \`npm run findings -- mobility\` one study. The recordings' studies run where \`RESONANCE_DATA\` names a folder with their data, prepared as \`CONTRIBUTING.md\` describes. Results do not depend on the hardware.
[Further studies](guides/sweeps.md#shipped-studies) are ready to run.
`;
}

function renderMainFinding({ "factory-hall": hall, scale }: Results): string {
  const largest = scale.sizes.at(-1)!;
  return `**Filtering saves the energy, and MQTT can filter too.** In a factory hall with mains-powered relays, Resonance along a tree has ${ratio(hall.periodicRatio).replace("(", "(95 % CI ")} times the network lifetime of periodic MQTT, at a higher error,
but ${ratio(hall.mqttSn.ratio)} times that of MQTT-SN with a deadband of equal error. On ${count(largest.nodes)} nodes, its full stack has ${ratio(largest.full.ratio)} times the lifetime of MQTT with a deadband.
Gossip wins where all nodes subscribe or move. In the figure, every rival filters too: see [When does Resonance beat MQTT?](docs/findings.md)

<img src="docs/figures/winners.png" width="560" alt="Resonance's network lifetime divided by its rival's at equal error, under each condition, with 95 % intervals">

`;
}

function renderAccuracies({ hapt, skab }: Results): string {
  const rows = Object.entries({ HAPT: hapt, SKAB: skab }).flatMap(([name, { encoders }]) =>
    encoders.map(({ weights, label, vector, features, samples }) => [
      `${name}, ${weights}`,
      ...[label, vector, features, samples].map((accuracy) => (100 * accuracy).toFixed(1)),
    ]),
  );
  return `| Data, weights | Label | Vector | Features | Samples |\n| --- | --: | --: | --: | --: |\n${tableRows(rows)}\n\n`;
}

const GENERATED = /(?<=<!-- Generated by `npm run findings`\. -->\n).*?(?=<!-- End of the generated part\. -->)/s;

/** The paper, and the pages with a generated part, by path. @throws if the results contradict a sentence */
export function renderPages(results: Results, read: (path: string) => string): { readonly [path: string]: string } {
  checkStatements(results);
  const insert = (path: string, part: string) => {
    if (!GENERATED.test(read(path))) throw new Error(`${path} lacks the comments around its generated part.`);
    return { [path]: read(path).replace(GENERATED, () => part) };
  };
  return {
    "docs/findings.md": renderPaper(results),
    ...insert("README.md", renderMainFinding(results)),
    ...insert("docs/models/trained-encoders.md", renderAccuracies(results)),
  };
}
