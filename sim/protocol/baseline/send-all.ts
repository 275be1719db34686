/** `send-all`: every sample as a small binary message; the reference for other protocols' filters and payloads. */
import { describe } from "../../base/parameters.ts";
import { FORWARDING_COUNTERS } from "../mesh/facts.ts";
import { meshHeartbeats } from "../mesh/flood-parameters.ts";
import { defineProtocol } from "../mesh/protocol-model.ts";
import { routeWarnings } from "../mesh/route.ts";
import { batchNotes, everySampleHeartbeat } from "./batch.ts";
import { MQTT_PARAMETERS } from "./mqtt/settings.ts";
import { BATCH_READINGS_MAX } from "./scalar-node.ts";
import { ValueRule } from "./scalar-rule.ts";
import { scalarNotes, scalarParameters, buildScalarProtocol } from "./scalar-settings.ts";

export const sendAll = defineProtocol({
  summary: "Sends every sample as a binary value of a few bytes.",
  source: "own definition",
  parameters: describe({ batch: MQTT_PARAMETERS.batch, ...scalarParameters }),
  build: (settings, context) =>
    buildScalarProtocol(settings, (state) => new ValueRule(undefined, state), { operations: 0, bytes: 0 }, context, {
      batch: settings.batch,
      reports: "samples",
    }),
  notes: (settings, context) => [
    ...batchNotes(settings.batch, context, { readings: BATCH_READINGS_MAX }),
    ...scalarNotes(settings, context),
  ],
  warnings: routeWarnings,
  signsOfLife: (settings, context) => [everySampleHeartbeat(settings.batch), ...meshHeartbeats(settings, context)],
  facts: FORWARDING_COUNTERS,
});
