/** The `nodes` section: number, hardware, power supply, groups and placement. */

import { setting, type VariantCatalogue } from "../../models/base/parameters.ts";
import { partCatalogue } from "../../models/part/catalogue.ts";
import { catalogueNames } from "./catalogues.ts";

const NODE_LIST = {
  type: "list",
  of: { type: "text", names: "node", doc: "A node's name." },
  doc: "These nodes.",
  minimumLength: 1,
} as const;

// `nodes.currents`: overrides for a custom board.

const currentsSetting = setting({
  type: "group",
  doc: "Currents of your own board where they differ from the catalogue; the rest comes from nodes.board.",
  optional: true,
  members: {
    sleep: { type: "quantity", dimension: "current", doc: "Sleep current of the whole board.", optional: true },
    cpu: { type: "quantity", dimension: "current", doc: "The processor active, radios asleep.", optional: true },
    receive: { type: "quantity", dimension: "current", doc: "Its radio receiving or listening.", optional: true },
    transmit: { type: "quantity", dimension: "current", doc: "Its radio transmitting, at any power.", optional: true },
  },
});

// `nodes.draws`: consumers other than the processor and radio.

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

/** `nodes.groups: [{ machine }]`: a custom computer for language models. */
const machineSetting = setting({
  type: "group",
  doc: "A computer of your own that runs language models: omitted values come from its board, a computer of the catalogue. With memory and bandwidth but no board, the one with the closest memory bandwidth is used.",
  optional: true,
  members: {
    memory: { type: "quantity", dimension: "size", doc: "Memory available to a model.", minimum: 1, optional: true },
    bandwidth: {
      type: "quantity",
      dimension: "data-rate",
      doc: "Datasheet memory bandwidth; reading a model reaches 80 % of it. Compute speed scales from the board's by the same factor.",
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
const boardFromSetting = setting({
  type: "file",
  doc: "The module of a board of your own; board: ./my-board.ts fills it in.",
  optional: true,
});

/** Describes `nodes.groups`: nodes with different hardware. */
function describeGroups<B extends object, A extends VariantCatalogue, T extends VariantCatalogue>(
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
            { ...NODE_LIST, of: { ...NODE_LIST.of, doc: "A node's name; its copies get the same hardware." } },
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
          doc: "CPU active time per originated message.",
          optional: true,
        },
      },
    },
  });
}

export const MAXIMUM_NODES = 1_000_000;

/** Describes `nodes` for the given catalogues. */
export function describeNodes<
  B extends { readonly nrf52840: object },
  A extends VariantCatalogue,
  T extends VariantCatalogue,
  P extends VariantCatalogue,
>(boards: B, accelerators: A, batteries: T, placements: P) {
  return setting({
    type: "group",
    doc: "The sensing nodes and the gateways.",
    members: {
      count: {
        type: "integer",
        doc: "Sensing nodes, gateways not counted. Left out: as many as the sensor's file names, or one. Above that number, nodes of the file are copied, each copy from a different offset in the log.",
        minimum: 1,
        maximum: MAXIMUM_NODES,
        optional: true,
      },
      prefix: {
        type: "text",
        doc: "Prefix of the names of numbered nodes. Random draws are keyed by names: another prefix gives different random numbers.",
        default: "node",
        source: "own definition",
      },
      board: {
        type: "choice",
        doc: "The board of each node, unless nodes.groups overrides it. With a radio that the default board lacks, the default is rak4631.",
        options: catalogueNames(boards),
        among: boards,
        default: "nrf52840" as keyof B & string,
        source: "own definition: the board that IEEE 802.15.4 sensor nodes are commonly built with today",
      },
      boardFrom: boardFromSetting,
      currents: currentsSetting,
      accelerator: {
        type: "variant",
        doc: "The accelerator that a sensing node encodes with; gateways, and all other work, use the board's own processor.",
        catalogue: accelerators,
        default: "cpu",
      },
      draws: drawsSetting,
      awake: {
        type: "quantity",
        dimension: "time",
        doc: "CPU active time per originated message, in addition to modelled work: operating system, network stack and waits. Left out: none. For samples, see draws.",
        optional: true,
      },
      gateways: {
        type: "integer",
        doc: "Mains-powered extra nodes; their energy is not counted, their airtime is. Left out: as many as gatewayNodes names, else one where the audience is the sink, else none.",
        minimum: 0,
        maximum: 10_000,
        optional: true,
      },
      mains: {
        type: "one-of",
        doc: "Which nodes are mains-powered. Left out: none, and any node may relay on its battery. Otherwise mains-powered nodes relay and always listen, and all others except nodes.relays are leaves: they do not relay, and sleep as set by radio.leaves.",
        options: [
          {
            type: "choice",
            doc: "None, or each node through which others reach a gateway.",
            options: ["none", "relays"],
          },
          NODE_LIST,
        ],
        optional: true,
      },
      relays: {
        type: "one-of",
        doc: "Which nodes relay on battery power, in addition to mains-powered ones. Left out: none where nodes are mains-powered, else all.",
        options: [{ type: "choice", doc: "Every node.", options: ["all"] }, NODE_LIST],
        optional: true,
      },
      groups: describeGroups(boards, accelerators, batteries),
      bootSpread: {
        type: "quantity",
        dimension: "time",
        doc: "Nodes boot at times uniform in [0, this); those that relay for leaves at 0.",
        default: "10 s",
        source: "own definition: synchronised starts would be an artefact",
      },
      samplingPhase: {
        type: "choice",
        options: ["random", "aligned"],
        doc: "Whether each node samples at a random phase, uniform in the sampling period, or starting at its boot.",
        default: "random",
        source: "own definition: synchronous sampling would be an artefact",
      },
      clockDrift: {
        type: "quantity",
        dimension: "drift",
        doc: "Each clock drifts by a constant drawn uniformly from ± this much.",
        default: "20 ppm",
        maximum: 100_000,
        source: "tolerance of common 32.768 kHz crystals (Abracon ABS07, datasheet: ± 20 ppm)",
      },
      segmentSize: {
        type: "quantity",
        dimension: "size",
        doc: "TCP maximum segment size (MSS), as far as radio.queue has room for its frames. A message longer than a frame travels in 6LoWPAN fragments; with 88 B, in segments of one IEEE 802.15.4 frame each.",
        default: "1220 B",
        minimum: 1,
        maximum: 1220,
        source: "RFC 9293, 3.7.1: the IPv6 MTU of 1280 B less headers of 60 B; so does Contiki-NG, UIP_TCP_MSS",
      },
      placement: {
        type: "variant",
        doc: "Node positions, from which the radio model derives connectivity (instead of a topology).",
        catalogue: placements,
        optional: true,
      },
    },
  });
}
