/** A calibration as tables and sentences. */

import { diagnosticLines } from "../../../models/base/diagnostics/diagnostic.ts";
import { count, formatCountOf } from "../../../models/base/number-format.ts";
import { type Answer, createAnswer, section, simpleTable, textColumn } from "../../../reports/answer/answer.ts";
import type { Interval } from "../../run/statistics/confidence-sequence.ts";
import type { Calibration } from "./index.ts";

/** What each check held back. */
export const HELD_BACK = { time: "later half", nodes: "half of the nodes", none: "nothing (not a prediction)" };

/** What each check's error does and does not tell. */
const MEANING = {
  time: "Later half held back: the error holds for the same links, on the same frequencies, soon after the measurement.",
  nodes: "Half of the nodes held back: the error holds for other positions at this site, on the same frequencies.",
  none: "Nothing held back: each link is compared with the data that it was fitted to. At another time or frequency, expect a larger error.",
};

/** Builds what the command prints. */
export function calibrationAnswer({ radio, channel, checks, diagnostics }: Calibration): Answer {
  const { pathLoss, fadingDb, loss, offsetDb, links, intervals = {} } = channel;
  const row = (
    label: string,
    value: number | undefined,
    unit: string,
    interval?: Interval,
    scale = 1,
  ): [string, string, string] => {
    if (value === undefined) return [label, "not fitted", ""];
    const format = (figure: number) => (scale * figure).toFixed(unit === "" ? 2 : 1).replace(/^-(?=[0.]+$)/, "");
    return [
      label,
      format(value) + unit,
      interval ? `${format(interval.low)} to ${format(interval.high)}${unit}` : "not known",
    ];
  };
  const offsetNote =
    "Frames were lost as if they were weaker than reported by the level offset. Path losses include it.";
  const parameters = simpleTable(
    "parameters",
    ["Parameter", textColumn("Fitted"), textColumn("95 % interval")],
    [
      row("Path loss at 1 m", pathLoss?.referenceLossDb, " dB", intervals.referenceLossDb),
      row("Exponent", pathLoss?.exponent, "", intervals.exponent),
      row("Loss per floor", pathLoss?.floorLossDb, " dB", intervals.floorLossDb),
      row("Shadowing", pathLoss?.shadowingDb, " dB", intervals.shadowingDb),
      row("Fading per frame", fadingDb || undefined, " dB", intervals.fadingDb),
      row("Loss at any level", loss, " %", intervals.loss, 100),
      row("Level offset", offsetDb, " dB", intervals.offsetDb),
    ],
    { notes: offsetDb === 0 ? [] : [offsetNote] },
  );
  const errors = simpleTable(
    "errors",
    [
      "Held back",
      "Ratios",
      "Error before",
      "Error after",
      "Path loss alone",
      "One mean",
      "Good links",
      "Good before",
      "Good after",
    ],
    checks.map(({ split, points, before, after, pathLossAlone, oneMeanErrorPoints, measuredGoodNeighbours }) => [
      HELD_BACK[split],
      count(points.length),
      ...[before.errorPoints, after.errorPoints, pathLossAlone?.errorPoints, oneMeanErrorPoints].map((error) =>
        error === undefined ? "not fitted" : `${error.toFixed(1)} points`,
      ),
      ...[measuredGoodNeighbours, before.goodNeighbours, after.goodNeighbours].map((good) => good.toFixed(1)),
    ]),
    {
      notes: [
        "Error: mean absolute difference between measured and simulated delivery, in percentage points. Good links: those of at least 90 %, per receiver, as measured and as simulated.",
        "Before: the default channel at the positions or, without positions, each link constant at its mean level.",
        "Path loss alone: without the links' own parameters. One mean: the same delivery for all links.",
        ...checks.map(({ split }) => MEANING[split]),
      ],
    },
  );
  return createAnswer({
    title: "Calibration",
    facts: [formatCountOf(links.length, "link"), radio],
    tables: checks.length > 0 ? [parameters, errors] : [parameters],
    sections: section("notes", "Notes", diagnosticLines(diagnostics, "note")),
    warnings: diagnosticLines(diagnostics, "warning"),
  });
}
