/** docs/findings/alignment.md */
import type { TopLevelSpec } from "vega-lite";
import { duration, wholePercent } from "../../../../reports/number-format.ts";
import { lineSpec } from "../charts.ts";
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

function write({ anchors, "hapt-anchors": hapt, "no-server": noServer }: Results): TopicContent {
  const { aligned, shared, unaligned } = noServer;
  const minutes = (seconds: number) => duration(60 * Math.round(seconds / 60));
  return {
    advice: `**If nodes run different encoders, align them with recorded windows as anchors** (\`from: recordings\`). The published method uses random vectors, which cannot align trained encoders, since they do not pass through the encoders.
Where you can, give all nodes the same encoder instead, because alignment delays start-up.`,
    evidence: `Two nodes compare their vectors for some shared inputs, the *anchors*, and derive a rotation from one space to the other (Procrustes alignment).
In ${scenarioLink(anchors)}, ${anchors.nodes} nodes classify faults of synthetic bearings with three independently trained encoders. The figure gives means over ${anchors.seeds} seeds, each of which draws other anchors.

${figure("anchors", "Accuracy against the number of anchors of each kind")}

With ${anchors.recordings.anchors} recorded windows, the accuracy rises from ${wholePercent(anchors.unaligned.mean)} to ${wholePercent(anchors.recordings.accuracy.mean)}. Noise serves too, since vibration resembles it.`,
    limits: [
      "The figure rests on one set of three encoders, all trained with labels. Its links lose nothing, and its anchors are already in flash.",
      `Encoders that were trained differently can align poorly, so check the accuracy on your own data. On [HAPT](trained-encoders.md#recordings), we aligned one encoder trained with labels and one trained without.
  A rotation reached ${wholePercent(hapt.recordings.mean)} with recorded anchors, and ${wholePercent(hapt.noise.mean)} with noise. A general linear map (\`map: linear\`) reached ${wholePercent(hapt.linear.mean)}.`,
      `Alignment needs no server. Among the ${whole(noServer.nodes)} nodes of ${scenarioLink(noServer)}, aligned encoders reach an accuracy of ${wholePercent(aligned.accuracy!)}, one shared encoder ${wholePercent(shared.accuracy!)}, and unaligned ones ${wholePercent(unaligned.accuracy!)}.
  Start-up takes ${minutes(aligned.startupS!)}, against ${minutes(shared.startupS!)} with the shared encoder.`,
      `That network ran on one seed, with a channel load of up to ${wholePercent(aligned.highestLoad!)}. Its PDR is only ${wholePercent(aligned.pdr!)}, and its first coin cell lasts ${whole(aligned.lifeDays!)} days.
  Each node subscribes to those within two hops; for three hops, we found no workable settings.`,
    ],
    statements: {
      "recordings and noise align": [anchors.recordings, anchors.noise].every(({ accuracy }) => accuracy.low > 0.9),
      "random vectors do not align": overlap(anchors.vectors.accuracy, anchors.unaligned),
      "a rotation aligns unlike encoders poorly": hapt.recordings.high < hapt.linear.low,
      "alignment needs no server": aligned.accuracy! * TIE_FACTOR > shared.accuracy!,
      "it delays start-up": aligned.startupS! > 2 * shared.startupS!,
      "one seed ran without a warning, at a low PDR":
        noServer.seeds === 1 && noServer.warnings.length === 0 && aligned.pdr! < 0.95,
    },
    figures: { anchors: anchorsSpec(anchors) },
  };
}

export const ALIGNMENT: Topic = {
  name: "alignment",
  title: "Alignment",
  question: "which anchors let different encoders understand each other",
  studies: ["anchors", "hapt-anchors", "no-server"],
  write,
};
