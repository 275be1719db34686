/** docs/findings/alignment.md */
import type { TopLevelSpec } from "vega-lite";
import { duration, formatShare } from "../../../../models/base/number-format.ts";
import { meanOf } from "../../../../models/base/sums.ts";
import { solvingMemoryBytes } from "../../../../sim/protocol/resonance/alignment/alignment-network.ts";
import { lineSpec, panelsSpec } from "../charts.ts";
import { TIE_FACTOR } from "../contest.ts";
import { whole } from "../format.ts";
import { overlap } from "../guards.ts";
import type { Results } from "../summary.ts";
import { figure, scenarioLink, type Topic, type TopicContent } from "./topic.ts";

const ANCHOR_NAMES: { readonly [kind: string]: string } = {
  vectors: "random vectors (published)",
  noise: "noise",
  recordings: "recorded windows",
  linear: "recorded, with a linear map",
};

function anchorsSpec({ curves, unaligned }: Results["anchors"]): TopLevelSpec {
  return lineSpec({
    x: { title: "Number of anchors", values: [...new Set(curves.map(({ anchors }) => anchors))], format: "," },
    y: { title: "Accuracy (grey: not aligned)", values: [0, 0.25, 0.5, 0.75, 1], format: ".0%" },
    yScale: "linear",
    legend: "Anchors",
    baseline: unaligned.mean,
    points: curves.map(({ kind, anchors, accuracy }) => ({ series: ANCHOR_NAMES[kind], x: anchors, y: accuracy.mean })),
  });
}

type ModelResult = Results["word-anchors"]["e5"];

/** Nominal: 225 mAh at 3 V. */
const CR2032_J = 0.225 * 3600 * 3;
/** Of MiniLM and e5-small-v2. */
const DIMENSIONS = 384;

function wordsSpec({ curve, unaligned }: ModelResult): TopLevelSpec {
  return lineSpec({
    x: { title: "Number of anchors", values: curve.map(({ anchors }) => anchors), format: "," },
    y: { title: "Understood (grey: not aligned)", values: [0, 0.25, 0.5, 0.75, 1], format: ".0%" },
    yScale: "linear",
    legend: "Anchors",
    baseline: unaligned,
    points: curve.map(({ anchors, shares }) => ({
      series: "random words",
      x: anchors,
      y: meanOf(shares),
      low: Math.min(...shares),
      high: Math.max(...shares),
    })),
  });
}

const countDraws = ({ curve }: ModelResult): number => curve.at(-1)!.shares.length;
const describeGain = ({ curve, unaligned }: ModelResult): string =>
  `from ${formatShare(unaligned)} to ${formatShare(meanOf(curve.at(-1)!.shares))}`;

function write({
  anchors,
  "hapt-anchors": hapt,
  "no-server": noServer,
  "vector-anchors": vectors,
  "word-anchors": words,
  "word-cost": cost,
}: Results): TopicContent {
  const sentences = words.e5.curve.at(-1)!.anchors;
  const { aligned, shared, unaligned } = noServer;
  const minutes = (seconds: number) => duration(60 * Math.round(seconds / 60));
  return {
    advice: `**If nodes run different encoders, align them with recorded windows as anchors** (\`from: recordings\`), **and sentence models with random words** (\`from: words\`). *Anchors* are the shared inputs from which two nodes derive a rotation between their spaces. The published method uses random vectors, which cannot align trained encoders, since they do not pass through the encoders.
Where you can, give all nodes the same encoder instead, because alignment delays start-up.`,
    evidence: `In ${scenarioLink(anchors)}, ${anchors.nodes} nodes classify faults of synthetic bearings with three independently trained encoders. With ${anchors.recordings.anchors} recorded windows, the accuracy rises from ${formatShare(anchors.unaligned.mean)} to ${formatShare(anchors.recordings.accuracy.mean)}. Noise serves too, since vibration resembles it.

${figure("anchors", "Accuracy against the number of anchors of each kind")}

## Sentence models

In ${scenarioLink(words)}, a machine encodes its texts with E5 or MPNet, and its gateway runs MiniLM. A message is understood if the gateway picks exactly its text among the site's ${words.texts}. Each anchor is a sentence of eight random words.

${figure("word-anchors", "Share of messages understood against the number of anchors, for E5 and MPNet")}

With ${whole(sentences)} anchors, the share of understood messages rises ${describeGain(words.e5)} for E5, and ${describeGain(words.mpnet)} for MPNet. The published 1,000 random vectors leave it at ${formatShare(vectors.e5)} and ${formatShare(vectors.mpnet)}. The bands span the draws of the anchors.

**This does not suit a microcontroller.** On an nRF52840, aligning takes up to ${duration(600 * Math.round(cost.alignmentS / 600))} and at least ${formatShare(cost.totalJ / CR2032_J)} of a CR2032's energy. The solver alone needs ${(solvingMemoryBytes(DIMENSIONS) / 1e6).toFixed(1)} MB, and the chip has 256 kB of RAM.`,
    limits: [
      `Encoders that were trained differently can align poorly, so check the accuracy on your own data. On the [HAPT recordings](trained-encoders.md#recordings), we aligned an encoder that was trained with labels and one that was trained without. A rotation reached an accuracy of ${formatShare(hapt.recordings.mean)}, and a general linear map (\`map: linear\`) reached ${formatShare(hapt.linear.mean)}.`,
      "Receivers need a list of the texts, since a vector only selects the nearest one. Nearly identical texts stay hard to tell apart. This site's texts are model-written.",
    ],
    data: `The first figure gives means over ${anchors.seeds} seeds, each of which draws other anchors. It rests on one set of three encoders, all trained with labels. Its links lose nothing, and its anchors are already in flash. On HAPT, a rotation from noise reached an accuracy of only ${formatShare(hapt.noise.mean)}.

**Sentence models.** The machine sends 8-bit vectors of e5-small-v2 or all-mpnet-base-v2. The first model has ${countDraws(words.e5)} draws of the anchors and the second has ${countDraws(words.mpnet)}, and all draws carry the same messages. None of the site's texts is an anchor. Half of them differ from another only in a number, but those are sent least often. The shares were measured on the [native back end](../src/addons/text/README.md#the-native-back-end), which you need to repeat them. Encoding takes most of the page's stated time.

**The cost.** In ${scenarioLink(cost, "..")}, one nRF52840 runs MiniLM and one E5. Aligning takes a mean of ${whole(cost.totalJ)} J per node, or ${whole(cost.computingJ)} J with preloaded anchors, which fill ${whole((sentences * DIMENSIONS) / 1e3)} kB. The costs are lower bounds: external memory draws no current here, and the weights are loaded once for all anchors.

**Without a server.** Among the ${whole(noServer.nodes)} nodes of ${scenarioLink(noServer, "..")}, aligned encoders reach an accuracy of ${formatShare(aligned.accuracy!)}, one shared encoder ${formatShare(shared.accuracy!)}, and unaligned ones ${formatShare(unaligned.accuracy!)}. Start-up takes ${minutes(aligned.startupS!)}, against ${minutes(shared.startupS!)} with the shared encoder.
That network ran on one seed, with a channel load of up to ${formatShare(aligned.highestLoad!)}. Its PDR is only ${formatShare(aligned.pdr!)}, and its first coin cell lasts ${whole(aligned.lifeDays!)} days. Each node subscribes to those within two hops; for three hops, we found no workable settings.`,
    statements: {
      "recordings and noise align": [anchors.recordings, anchors.noise].every(({ accuracy }) => accuracy.low > 0.9),
      "random vectors do not align": overlap(anchors.vectors.accuracy, anchors.unaligned),
      "random words align": [words.e5, words.mpnet].every(
        ({ curve, unaligned }) => Math.min(...curve.at(-1)!.shares) > unaligned,
      ),
      "the cost covers the whole alignment of all nodes": cost.alignments === cost.nodes && cost.alignmentS < 86_400,
      "a rotation aligns unlike encoders poorly": hapt.recordings.high < hapt.linear.low,
      "alignment needs no server": aligned.accuracy! * TIE_FACTOR > shared.accuracy!,
      "it delays start-up": aligned.startupS! > 2 * shared.startupS!,
      "one seed ran without a warning, at a low PDR":
        noServer.seeds === 1 && noServer.warnings.length === 0 && aligned.pdr! < 0.95,
    },
    figures: {
      anchors: anchorsSpec(anchors),
      "word-anchors": panelsSpec({ "E5 to MiniLM": wordsSpec(words.e5), "MPNet to MiniLM": wordsSpec(words.mpnet) }),
    },
  };
}

export const ALIGNMENT: Topic = {
  name: "alignment",
  title: "Alignment",
  studies: ["anchors", "hapt-anchors", "no-server", "vector-anchors", "word-anchors", "word-cost"],
  write,
};
