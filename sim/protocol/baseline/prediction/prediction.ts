/**
 * The `prediction` baseline (derivative-based prediction): a node sends a linear model of its samples, and suppresses reports while they
 * fit it.
 */

import { describe } from "../../../base/parameters.ts";
import { FORWARDING_COUNTERS } from "../../mesh/facts.ts";
import { meshHeartbeats } from "../../mesh/flood-parameters.ts";
import { defineProtocol, ProtocolSettingError } from "../../mesh/protocol-model.ts";
import { routeWarnings } from "../../mesh/route.ts";
import { unitSuffix } from "../report-rule.ts";
import { scalarNotes, scalarParameters, buildScalarProtocol } from "../scalar-settings.ts";
import { LinearPredictionRule } from "./line-rule.ts";

/** Addition, subtraction, absolute value and comparison, plus storing the sample. */
const SAMPLE_WORK = { operations: 4, bytes: 16 };

export const prediction = defineProtocol({
  summary: "Sends a linear model of the last samples, and suppresses samples that fit it.",
  source:
    "derivative-based prediction: U. Raza, A. Camerra, A. L. Murphy, T. Palpanas, G. P. Picco, IEEE TKDE 27(8), 2015",
  parameters: describe({
    delta: {
      type: "quantity",
      dimension: "sensor",
      doc: "How far a sample may be off the line that was sent last.",
      minimum: 0,
    },
    patience: {
      type: "integer",
      minimum: 1,
      maximum: 1000,
      default: 1,
      doc: "Samples in a row that must be off before a new line is sent. More save messages, and report alarms later.",
      source: "own choice: an alarm is reported at once, as by the other protocols",
    },
    window: {
      type: "integer",
      minimum: 2,
      maximum: 10_000,
      default: 20,
      doc: "Samples from which the line's slope is taken.",
      source: "own choice",
    },
    edge: {
      type: "integer",
      minimum: 1,
      maximum: 5000,
      default: 6,
      doc: "Samples at each end of the window that are averaged for it, at most half of them.",
      source: "own choice: a third of the window evens out noise",
    },
    ...scalarParameters,
  }),
  build: (settings, context) => {
    const { delta: tolerance, patience, window, edge } = settings;
    if (2 * edge > window)
      throw new ProtocolSettingError(
        `two edges of ${edge} samples do not fit a window of ${window}`,
        ["edge"],
        `write edge: ${Math.floor(window / 2)} or less`,
      );
    const line = { tolerance, patience, window, edge };
    return buildScalarProtocol(settings, (state) => new LinearPredictionRule(line, state), SAMPLE_WORK, context, { saysChange: true });
  },
  notes: (settings, context) => [
    `A line is sent when ${settings.patience === 1 ? "a sample is" : `${settings.patience} samples in a row are`} more than ${settings.delta}${unitSuffix(context)} off the last one.`,
    ...scalarNotes(settings, context),
  ],
  warnings: routeWarnings,
  signsOfLife: meshHeartbeats,
  facts: FORWARDING_COUNTERS,
});
