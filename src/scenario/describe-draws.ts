/** `nodes.draws`: consumers other than the processor and radio. */
import { partCatalogue } from "../../models/part/catalogue.ts";
import { setting } from "../../sim/base/parameters.ts";
import { catalogueNames } from "./catalogues.ts";

const MAX_PARTS = 100;

export const drawsSetting = setting({
  type: "list",
  doc: 'Loads of sensing nodes other than processor and radio: [bme280, 0.1 mA, { sample: 5 mA, for: 300 ms }]. "resonance list parts" shows the named ones. Left out: nothing.',
  optional: true,
  maximumLength: MAX_PARTS,
  of: {
    type: "one-of",
    doc: "A part of the node.",
    options: [
      {
        type: "choice",
        doc: "A part with its typical currents.",
        options: catalogueNames(partCatalogue),
        kinds: Object.fromEntries(Object.entries(partCatalogue).map(([name, { kind }]) => [name, kind])),
      },
      { type: "quantity", dimension: "current", doc: "A steady current." },
      {
        type: "group",
        doc: "A part of your own.",
        members: {
          steady: {
            type: "quantity",
            dimension: "current",
            doc: "Constant current while the node is up, including sleep.",
            default: "0 mA",
            source: "own definition",
          },
          sample: {
            type: "quantity",
            dimension: "current",
            doc: "Additional current at each sample.",
            optional: true,
          },
          for: {
            type: "quantity",
            dimension: "time",
            doc: "Its duration; at most until the next sample.",
            optional: true,
          },
        },
      },
    ],
  },
});
