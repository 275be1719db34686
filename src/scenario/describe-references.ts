/** `references`: published or measured values that reports show beside the simulated ones. */
import { setting } from "../../sim/base/parameters.ts";

/** Our choice, far more than a table can show. */
const MAX_REFERENCES = 100;

export const referencesSetting = setting({
  type: "list",
  doc: "Values from elsewhere, which reports show beside the simulated ones. They change no result.",
  of: {
    type: "group",
    doc: "The values that one source gives for one protocol.",
    members: {
      protocol: { type: "text", doc: "Its name under `protocols`." },
      source: { type: "text", doc: "Where the values come from." },
      messages: { type: "number", doc: "Messages sent by all nodes.", minimum: 0, optional: true },
      bytes: { type: "quantity", dimension: "size", doc: "Bytes on air.", minimum: 0, optional: true },
      pdr: { type: "quantity", dimension: "fraction", doc: "Packet delivery ratio.", optional: true },
      latency: { type: "quantity", dimension: "time", doc: "Median latency.", minimum: 0, optional: true },
      charge: {
        type: "quantity",
        dimension: "charge",
        doc: "Charge drawn by all nodes, such as 75 mAh, at the supply voltage of `nodes.board`.",
        minimum: 0,
        optional: true,
      },
      lifetime: { type: "quantity", dimension: "age", doc: "Network lifetime.", minimum: 0, optional: true },
    },
  },
  maximumLength: MAX_REFERENCES,
  optional: true,
});
