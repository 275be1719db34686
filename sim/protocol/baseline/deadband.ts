/** `deadband` (send-on-delta): sends a sample when it differs enough from the last one sent. */

import { describe } from "../../base/parameters.ts";
import { FORWARDING_COUNTERS } from "../mesh/facts.ts";
import { meshHeartbeats } from "../mesh/flood-parameters.ts";
import { defineProtocol } from "../mesh/protocol-model.ts";
import { routeWarnings } from "../mesh/route.ts";
import { batchNotes } from "./batch.ts";
import { MQTT_PARAMETERS } from "./mqtt/settings.ts";
import { unitSuffix } from "./report-rule.ts";
import { BATCH_READINGS_MAX } from "./scalar-node.ts";
import { ValueRule } from "./scalar-rule.ts";
import { scalarNotes, scalarParameters, buildScalarProtocol } from "./scalar-settings.ts";

/** One subtraction, one absolute value and one comparison of two single-precision numbers. */
const DEADBAND_SAMPLE_WORK = { operations: 3, bytes: 8 };

export const deadband = defineProtocol({
  summary: "Sends a sample as a binary value when it differs from the last one sent by more than delta.",
  source: "report by exception (send on delta): M. Miskowicz, Sensors 6(1), 2006",
  parameters: describe({
    delta: {
      type: "quantity",
      dimension: "sensor",
      doc: "The change that a sample must exceed to be sent.",
      minimum: 0,
    },
    batch: MQTT_PARAMETERS.batch,
    ...scalarParameters,
  }),
  build: (settings, context) =>
    buildScalarProtocol(settings, (state) => new ValueRule(settings.delta, state), DEADBAND_SAMPLE_WORK, context, {
      batch: settings.batch,
    }),
  notes: (settings, context) => [
    `A sample is sent when it differs from the last one sent by more than ${settings.delta}${unitSuffix(context)}.`,
    ...batchNotes(settings.batch, context, { readings: BATCH_READINGS_MAX }),
    ...scalarNotes(settings, context),
  ],
  warnings: routeWarnings,
  signsOfLife: meshHeartbeats,
  facts: FORWARDING_COUNTERS,
});
