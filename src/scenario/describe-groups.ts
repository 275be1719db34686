import { setting, type VariantCatalogue } from "../../sim/base/parameters.ts";
import { catalogueNames } from "./catalogues.ts";
import { currentsSetting } from "./describe-currents.ts";
import { drawsSetting } from "./describe-draws.ts";

/** `nodes.groups: [{ machine }]`: a custom computer for language models. */
const machineSetting = setting({
  type: "group",
  doc: "A computer of your own that runs language models: omitted values come from its board, a computer of the catalogue. With memory and bandwidth, and no board, that is the one whose memory is about as fast.",
  optional: true,
  members: {
    memory: { type: "quantity", dimension: "size", doc: "Memory that a model may take.", minimum: 1, optional: true },
    bandwidth: {
      type: "quantity",
      dimension: "data-rate",
      doc: "Of its memory, as the data sheet says: reading a model reaches 80 % of that. Its arithmetic is as much faster or slower than the board's.",
      minimum: 1,
      optional: true,
    },
    power: {
      type: "quantity",
      dimension: "watts",
      doc: "Power while computing; idle power scales as on its board.",
      exclusiveMinimum: 0,
      optional: true,
    },
  },
});

/** Our choice: one per device type and location in a large deployment. */
const MAX_GROUPS = 1000;

/** `board` is a plain name, so a custom board's module path needs its own setting. */
export const boardFromSetting = setting({
  type: "file",
  doc: "The module of a board of your own; board: ./my-board.ts fills it in.",
  optional: true,
});

/** Describes `nodes.groups`: nodes with different hardware. */
export function describeGroups<B extends object, A extends VariantCatalogue, T extends VariantCatalogue>(
  boards: B,
  accelerators: A,
  batteries: T,
) {
  return setting({
    type: "list",
    doc: "Nodes with different hardware: [{ who: relays, board: telosb }, { who: leaves, battery: { capacity: 220 mAh } }]. Omitted settings are inherited; if groups overlap, the later one wins.",
    optional: true,
    maximumLength: MAX_GROUPS,
    of: {
      type: "group",
      doc: "The nodes of the group, and their hardware.",
      members: {
        who: {
          type: "one-of",
          doc: "The nodes that relay for others, those that do not, or these.",
          options: [
            {
              type: "choice",
              doc: "Relays on routes to a gateway, or all other nodes.",
              options: ["relays", "leaves"],
            },
            {
              type: "list",
              of: { type: "text", names: "node", doc: "A node's name; copies of it are built alike." },
              doc: "These nodes.",
              minimumLength: 1,
            },
          ],
        },
        board: { type: "choice", doc: "Their board.", options: catalogueNames(boards), among: boards, optional: true },
        boardFrom: boardFromSetting,
        currents: currentsSetting,
        machine: machineSetting,
        accelerator: {
          type: "variant",
          doc: "Their encoding accelerator.",
          catalogue: accelerators,
          default: "cpu",
          optional: true,
        },
        battery: {
          type: "variant",
          doc: "Their battery, instead of the scenario's.",
          catalogue: batteries,
          default: "linear",
          optional: true,
        },
        draws: drawsSetting,
        awake: {
          type: "quantity",
          dimension: "time",
          doc: "For how long their processors stay awake around each message of their own.",
          optional: true,
        },
      },
    },
  });
}
