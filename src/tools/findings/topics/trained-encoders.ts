/** docs/findings/trained-encoders.md, and the table of accuracies in src/addons/recordings/README.md. */
import { formatShare } from "../../../../models/base/number-format.ts";
import { SEARCH_SCATTER } from "../../../study/conclusion/index.ts";
import { conclusionTable, describeOutcome } from "../conclusion-table.ts";
import { TIE_FACTOR } from "../contest.ts";
import { ENCODER_CASES, ENCODER_STUDIES, type EncoderCaseName, studiesOf } from "../definitions/encoders.ts";
import { code, listAll, range, table } from "../format.ts";
import { studyCommand } from "../study-command.ts";
import type { Results } from "../summary.ts";
import type { Topic, TopicContent } from "./topic.ts";

const NAMES: { readonly [protocol: string]: string } = {
  "feature-labels": "feature labels",
  labels: "encoder labels",
  resonance: "vectors",
  features: "features",
};
const nameOf = (protocol: string) => NAMES[protocol];

const CASES = Object.keys(ENCODER_CASES) as readonly EncoderCaseName[];
const MAIN_CASES = CASES.filter((name) => !("isVariation" in ENCODER_CASES[name]));

/** A case's conclusion for each training. */
const groupsOf = (results: Results, name: EncoderCaseName) => studiesOf(name).map((study) => results[study].groups[0]);

/** A protocol's lifetime divided by that of sending the features, for each training. Both are paired with the same leader, so this is paired too. */
const gainsOf = (results: Results, name: EncoderCaseName, protocol: string) =>
  groupsOf(results, name).map(({ protocols }) => protocols[protocol].ratio!.mean / protocols.features.ratio!.mean);

/** The held-out accuracy without a filter, in %. */
export function renderUnfilteredAccuracies(results: Results): string {
  const cases = { "HAPT, ternary": "hapt", "SKAB, float": "skab", "SKAB, ternary": "skab-ternary" } as const;
  const rows = Object.entries(cases).map(([label, name]) => {
    const percents = (sent: string) => studiesOf(name).map((study) => 100 * results[study].unfiltered[sent]!);
    const cells = ["label", "vector", "features", "channels"].map((sent) => range(percents(sent), 1));
    return [label, String(studiesOf(name).length), ...cells];
  });
  return table(["Data, weights", "Trainings", "Label", "Vector", "Features", "Samples"], rows);
}

function renderCaseData(results: Results, name: EncoderCaseName): string {
  const trainings = studiesOf(name).map((study, i) => {
    const { groups, seeds, choosingSeeds = seeds, freshSeeds, warnings } = results[study];
    const warned = warnings.length > 0 ? ` It warns of ${listAll(warnings.map(code))}.` : "";
    return `Training ${i + 1} ends in ${describeOutcome(groups[0], nameOf)}. ${choosingSeeds} seeds chose the settings, and ${freshSeeds} fresh ones confirmed them.${warned}

${conclusionTable(groups[0], nameOf)}`;
  });
  const commands = studiesOf(name).map((study) => studyCommand(ENCODER_STUDIES[study]));
  return [`### ${ENCODER_CASES[name].label}`, ...trainings, `\`\`\`sh\n${commands.join("\n")}\n\`\`\``].join("\n\n");
}

function write(results: Results): TopicContent {
  const vectors = (name: EncoderCaseName) => gainsOf(results, name, "resonance");
  const rows = MAIN_CASES.map((name) => [
    ENCODER_CASES[name].label,
    groupsOf(results, name)[0].protocols.features.limits[0].text.split(">= ")[1],
    ...["feature-labels", "labels", "resonance"].map((protocol) => range(gainsOf(results, name, protocol), 2)),
  ]);
  const all = CASES.flatMap((name) => groupsOf(results, name));
  const [few] = groupsOf(results, "bearings");
  const [more] = groupsOf(results, "bearings-machines");
  const isFiner = (protocol: string, setting: string) => {
    const path = `protocols.${protocol}.${setting}`;
    return Number(more.protocols[protocol].settings[path]) < Number(few.protocols[protocol].settings[path]);
  };
  const skabEntries = groupsOf(results, "skab").flatMap(({ protocols }) => Object.values(protocols));
  const skabRecall = Math.max(...skabEntries.map(({ metrics }) => metrics.lowestRecall!.mean));
  const { unfiltered: ternary } = results["skab-ternary-1"];
  return {
    advice: `**If the receiver needs only the state, classify on the node and send a label.** A small classifier on hand-made features is enough: its labels won or tied in every case and training.
If the receiver needs more, send features, and try an encoder's vectors where messages are costly or features change often.`,
    evidence: `A node can send hand-made features, the vector of a [trained encoder](../../src/addons/recordings/README.md#trained-encoders), or a label that it computes from either. It sends over one hop whenever the value changes, and its filter is tuned for the longest life at the required accuracy.
The table divides each lifetime by that of sending features. Ranges span ${studiesOf("hapt").length} trainings. The bearings are synthetic, while HAPT and SKAB are recordings, sent over IEEE 802.15.4.

${table(["Signal", "Required accuracy", "Feature labels", "Encoder labels", "Vectors"], rows)}

An encoder computes on every window in order to send fewer messages, so it loses where messages are cheap and rare. On LoRa, labels reach the battery's shelf life, which caps their lead.`,
    limits: [
      `A label answers only the question that the node was trained for. The accuracy is over all windows: on SKAB, no method recognises more than ${formatShare(skabRecall)} of the windows of its hardest state.`,
      "The results come from the machines or people on which the filters were tuned. With 48 more bearings, features and vectors both need finer filters, so leave a margin.",
      "On HAPT, neither vectors nor features lead: they differ by less than the [scatter of the search](../guides/comparison.md#how-far-to-trust-it) that tuned them.",
      "SKAB's encoder has float weights, which we chose after ternary ones [missed the features' accuracy](../../src/addons/recordings/README.md#training). That favours the encoder.",
    ],
    credits:
      "HAPT (doi:10.24432/C54G7M) was labelled by J. Reyes-Ortiz, D. Anguita, L. Oneto, X. Parra and colleagues, and SKAB (doi:10.34740/KAGGLE/DSV/1693952) by I. Katser and V. Kozitsin. Neither is included.",
    statements: {
      "feature labels always win or tie": all.every(({ leaders }) => leaders.includes("feature-labels")),
      "all reach the required accuracy": MAIN_CASES.flatMap((name) => groupsOf(results, name)).every(({ protocols }) =>
        Object.values(protocols).every(({ state }) => state === "counts"),
      ),
      "vectors gain where messages are costly or frequent": (["bearings-lora", "skab"] as const)
        .flatMap(vectors)
        .every((gain) => gain > 1),
      "on HAPT, they differ from features by less than the search's scatter": vectors("hapt").every(
        (gain) => Math.max(gain, 1 / gain) < 1 + SEARCH_SCATTER,
      ),
      "they lose where messages are cheap and rare": (["bearings", "bearings-ble"] as const)
        .flatMap(vectors)
        .every((gain) => gain < 1 / TIE_FACTOR),
      "on LoRa, both kinds of labels reach one cap": groupsOf(results, "bearings-lora").every(
        ({ protocols }) => protocols.labels.objective!.mean === protocols["feature-labels"].objective!.mean,
      ),
      "more bearings need finer filters": isFiner("features", "delta") && isFiner("resonance", "threshold"),
      "vectors gain more from time awake or a higher accuracy":
        vectors("hapt-awake")[0] > vectors("hapt")[0] &&
        vectors("skab-awake")[0] > vectors("skab")[0] &&
        vectors("bearings-lora-accurate")[0] > vectors("bearings-lora")[0],
      "ternary weights miss the features' accuracy on the pump": ternary.vector! < ternary.features!,
    },
    data: `Each table is the conclusion of one sweep, with its best protocol first. Vectors have the key \`resonance\`, and encoder labels the key \`labels\`. Intervals cover the seeds, but not the trainings.

Each training is tuned separately, by \`tune\` on HAPT and on a grid elsewhere, and is then measured on fresh seeds. The grids' values were chosen with the first training's results, so its seeds are not strictly fresh. Boards and batteries differ between the radios.
On HAPT, accuracy does not fall steadily as a threshold rises, so the search can miss a better setting. These studies also shaped the ladders of \`filter.smoothing\` and \`vector\`.
Some of SKAB's files share rows, so we keep those on one side of the split. We set SKAB's required accuracy after a first tuning, two points below the accuracy without a filter. The results on HAPT and SKAB hold for those two recordings only.

In the variations, which have one training, vectors gain more if nodes stay awake after each message, or if LoRa nodes must be more accurate.

${CASES.map((name) => renderCaseData(results, name)).join("\n\n")}`,
  };
}

export const TRAINED_ENCODERS: Topic = {
  name: "trained-encoders",
  title: "Trained encoders",
  studies: CASES.flatMap(studiesOf),
  write,
};
