/** CoAP settings; those shared with MQTT have the same meaning. */
import { describe, type Values } from "../../../base/parameters.ts";
import { DELTA_PARAMETER, MQTT_PARAMETERS } from "../mqtt/settings.ts";

const { payload, unit, decimals, batch, queueMessages } = MQTT_PARAMETERS;

export const COAP_PARAMETERS = describe({
  confirmable: {
    type: "boolean",
    default: false,
    doc: "Whether each reading is repeated until the gateway acknowledges it. Otherwise one a day is.",
    source:
      "not, by default, in Contiki-NG and libcoap, which confirm every 20th and every 5th; one a day: RFC 7641 §4.5",
  },
  delta: { ...DELTA_PARAMETER, optional: true, doc: `${DELTA_PARAMETER.doc} Left out: every sample is published.` },
  maxAge: {
    type: "quantity",
    dimension: "time",
    minimum: 1_000_000,
    maximum: 86_400_000_000,
    doc: "For how long a reading counts as current, in whole seconds; at least twice the time of a batch. After this long without a report a node repeats its last one; where that does not come either, the gateway asks for it. Left out: reporting.silence, and a day at most (RFC 7641 §4.5).",
    optional: true,
  },
  path: {
    type: "text",
    default: "reading",
    doc: "Path of the resource at each node. It travels when a node registers and when the gateway asks, not with readings.",
    source: "own choice",
  },
  payload,
  unit,
  decimals,
  batch,
  queueMessages: {
    ...queueMessages,
    doc: "Readings that may wait at a node, beside one that is being sent; a further one takes the oldest's place, which is counted.",
    source: "as MQTT's here",
  },
});

export type CoapValues = Values<typeof COAP_PARAMETERS>;
