/** A calibration as tables and sentences. */
import { type Answer, createAnswer, simpleTable, textColumn } from "../../../reports/answer/answer.ts";
import { count, formatCountWithNoun } from "../../../reports/number-format.ts";
import type { Calibration } from "./index.ts";

/** What each check held back. */
export const HELD_BACK = { time: "later half", nodes: "half of the nodes", none: "nothing (not a prediction)" };

/** Builds what the command prints. */
export function calibrationAnswer({ radio, channel, checks, warnings }: Calibration): Answer {
  const { pathLoss, fadingDb, loss, offsetDb, links } = channel;
  const row = (label: string, value: number | undefined, unit: string): [string, string] => [
    label,
    value === undefined ? "not fitted" : `${value.toFixed(1)}${unit}`,
  ];
  const parameters = simpleTable(
    "parameters",
    ["Parameter", textColumn("Fitted")],
    [
      row("Path loss at 1 m", pathLoss?.referenceLossDb, " dB"),
      row("Exponent", pathLoss?.exponent, ""),
      row("Shadowing", pathLoss?.shadowingDb, " dB"),
      row("Fading per frame", fadingDb || undefined, " dB"),
      row("Loss at any level", 100 * loss, " %"),
      row("Level offset", offsetDb, " dB"),
    ],
    { notes: ["Frames were lost as if they were weaker than reported by the level offset. Path losses include it."] },
  );
  const errors = simpleTable(
    "errors",
    ["Held back", "Ratios", "Error before", "Error after", "Good links", "Good before", "Good after"],
    checks.map(({ split, points, before, after, measuredGoodNeighbours }) => [
      HELD_BACK[split],
      count(points.length),
      ...[before.errorPoints, after.errorPoints].map((error) => `${error.toFixed(1)} points`),
      ...[measuredGoodNeighbours, before.goodNeighbours, after.goodNeighbours].map((good) => good.toFixed(1)),
    ]),
    {
      notes: [
        "Error: mean absolute difference between measured and simulated delivery, in percentage points. Good links: those of at least 90 %, per receiver, as measured and as simulated.",
        "Before: the default channel at the positions or, without positions, each link constant at its mean level.",
      ],
    },
  );
  return createAnswer({
    title: "Calibration",
    facts: [formatCountWithNoun(links.length, "link"), radio],
    tables: checks.length > 0 ? [parameters, errors] : [parameters],
    warnings: warnings.map(({ text }) => text),
  });
}
