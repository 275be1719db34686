/** The `nodes` section: number, hardware, power supply, groups and placement. */

import { choice, integer, quantity, setting, variant } from "../../models/base/parameters.ts";
import { US_PER_S } from "../../models/base/units.ts";
import { partCatalogue } from "../../models/part/catalogue.ts";
import { builtInCatalogues } from "./built-in-catalogues.ts";
import { catalogueNames } from "./catalogues.ts";
import { trafficKinds } from "./describe-traffic.ts";

/** The default of `nodes.bootSpread`. */
export const USUAL_BOOT_SPREAD_US = 10 * US_PER_S;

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
    sleep: quantity("current", { doc: "Sleep current of the whole board.", optional: true }),
    cpu: quantity("current", { doc: "The processor active, radios asleep.", optional: true }),
    receive: quantity("current", { doc: "Its radio receiving or listening.", optional: true }),
    transmit: quantity("current", { doc: "Its radio transmitting, at any power.", optional: true }),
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
      choice(catalogueNames(partCatalogue), {
        doc: "A part with its typical currents.",
        kinds: Object.fromEntries(Object.entries(partCatalogue).map(([name, { kind }]) => [name, kind])),
      }),
      quantity("current", { doc: "A steady current." }),
      {
        type: "group",
        doc: "A part of your own.",
        members: {
          steady: quantity("current", {
            doc: "Constant current while the node is up, including sleep.",
            default: "0 mA",
            source: "own definition",
          }),
          sample: quantity("current", { doc: "Additional current at each sample.", optional: true }),
          for: quantity("time", { doc: "Its duration; at most until the next sample.", optional: true }),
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
    memory: quantity("size", { doc: "Memory available to a model.", minimum: 1, optional: true }),
    bandwidth: quantity("data-rate", {
      doc: "Datasheet memory bandwidth; reading a model reaches 80 % of it. Compute speed scales from the board's by the same factor.",
      minimum: 1,
      optional: true,
    }),
    power: quantity("watts", {
      doc: "Power while computing; idle power scales as on its board.",
      exclusiveMinimum: 0,
      optional: true,
    }),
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

const { accelerators, batteries, mobilities, placements, sensors } = builtInCatalogues;
/** Typed so that any name is allowed, since users can register boards. */
const boards: { readonly [name: string]: object } = builtInCatalogues.boards;

const groupsSetting = setting({
  type: "list",
  doc: "Nodes that differ, or have their own metrics: [{ who: relays, board: telosb }, { who: leaves, battery: { capacity: 220 mAh } }]. Omitted settings are inherited; if groups overlap, the later one wins.",
  optional: true,
  maximumLength: MAX_GROUPS,
  of: {
    type: "group",
    doc: "The nodes of the group, and their settings.",
    members: {
      who: {
        type: "one-of",
        doc: "The nodes that relay for others, those that do not, or these.",
        options: [
          choice(["relays", "leaves"], { doc: "Relays on routes to a gateway, or all other nodes." }),
          { ...NODE_LIST, of: { ...NODE_LIST.of, doc: "A node's name; its copies get the same hardware." } },
        ],
      },
      name: {
        type: "text",
        doc: "Results then have metrics for these nodes, such as groups.NAME.deliveryRatio.",
        optional: true,
      },
      txPower: quantity("power", {
        doc: "Their transmit power, instead of radio.txPower.",
        minimum: -40,
        optional: true,
      }),
      board: choice(catalogueNames(boards), { doc: "Their board.", among: boards, optional: true }),
      boardFrom: boardFromSetting,
      currents: currentsSetting,
      machine: machineSetting,
      accelerator: variant(accelerators, { doc: "Their encoding accelerator.", default: "cpu", optional: true }),
      battery: variant(batteries, {
        doc: "Their battery, instead of the scenario's.",
        default: "linear",
        optional: true,
      }),
      draws: drawsSetting,
      awake: quantity("time", { doc: "CPU active time per originated message.", optional: true }),
      sensor: variant(sensors, {
        doc: "Their sensor, if all give single readings; none silences them.",
        optional: true,
      }),
      traffic: variant(trafficKinds, {
        doc: "Their traffic generator; beside sensors, it needs a to.",
        optional: true,
      }),
      mobility: variant(mobilities, {
        doc: "Their movement. A group with only this setting, a name or traffic may name gateways.",
        optional: true,
      }),
    },
  },
});

export const MAXIMUM_NODES = 1_000_000;

export const nodesSetting = setting({
  type: "group",
  doc: "The sensing nodes and the gateways.",
  members: {
    count: integer({
      isMain: true,
      doc: "Sensing nodes, gateways not counted. Left out: as many as the file of the sensor, the placement or the tracks names, or one. Above a sensor's number, nodes of its file are copied, each copy from a different offset in the log.",
      minimum: 1,
      maximum: MAXIMUM_NODES,
      optional: true,
    }),
    prefix: {
      type: "text",
      doc: "Prefix of the names of numbered nodes. Random draws are keyed by names: another prefix gives different random numbers.",
      default: "node",
      source: "own definition",
    },
    board: choice(catalogueNames(boards), {
      doc: "The board of each node, unless nodes.groups overrides it. With a radio that the default board lacks, the default is rak4631.",
      among: boards,
      default: "nrf52840",
      source: "own definition: the board that IEEE 802.15.4 sensor nodes are commonly built with today",
    }),
    boardFrom: boardFromSetting,
    currents: currentsSetting,
    accelerator: variant(accelerators, {
      doc: "The accelerator that a sensing node encodes with; gateways, and all other work, use the board's own processor.",
      default: "cpu",
    }),
    draws: drawsSetting,
    awake: quantity("time", {
      doc: "CPU active time per originated message, in addition to modelled work: operating system, network stack and waits. Left out: none. For samples, see draws.",
      optional: true,
    }),
    gateways: integer({
      doc: "Mains-powered extra nodes; their energy is not counted, their airtime is. Left out: as many as gatewayNodes names, else one where the audience is the sink, else none.",
      minimum: 0,
      maximum: 10_000,
      optional: true,
    }),
    mains: {
      type: "one-of",
      doc: "Which nodes are mains-powered. Left out: none, and any node may relay on its battery. Otherwise mains-powered nodes relay and always listen, and all others except nodes.relays are leaves: they do not relay, and sleep as set by radio.leaves.",
      options: [
        choice(["none", "relays"], { doc: "None, or each node through which others reach a gateway." }),
        NODE_LIST,
      ],
      optional: true,
    },
    relays: {
      type: "one-of",
      doc: "Which nodes relay on battery power, in addition to mains-powered ones. Left out: none where nodes are mains-powered, else all.",
      options: [choice(["all"], { doc: "Every node." }), { ...NODE_LIST, minimumLength: 0 }],
      optional: true,
    },
    groups: groupsSetting,
    bootSpread: quantity("time", {
      doc: "Nodes boot at times uniform in [0, this); gateways, and nodes that relay for leaves, at 0.",
      default: `${USUAL_BOOT_SPREAD_US / US_PER_S} s`,
      source: "own definition: synchronised starts would be an artefact",
    }),
    samplingPhase: choice(["random", "aligned"], {
      doc: "Whether each node samples at a random phase, uniform in the sampling period, or starting at its boot. A log of messages has no period, and always starts at the boot.",
      default: "random",
      source: "own definition: synchronous sampling would be an artefact",
    }),
    clockDrift: quantity("drift", {
      doc: "Each clock drifts by a constant drawn uniformly from ± this much.",
      default: "20 ppm",
      minimum: 0,
      maximum: 100_000,
      source: "tolerance of common 32.768 kHz crystals (Abracon ABS07, datasheet: ± 20 ppm)",
    }),
    segmentSize: quantity("size", {
      doc: "TCP maximum segment size (MSS), as far as radio.queue has room for its frames. A message longer than a frame travels in 6LoWPAN fragments; with 88 B, in segments of one IEEE 802.15.4 frame each.",
      default: "1220 B",
      minimum: 1,
      maximum: 1220,
      source: "RFC 9293, 3.7.1: the IPv6 MTU of 1280 B less headers of 60 B; so does Contiki-NG, UIP_TCP_MSS",
    }),
    placement: variant(placements, {
      doc: "Node positions, from which the radio model derives connectivity (instead of a topology). Optional with a track file: gateways then stand about the centre of its tracks.",
      optional: true,
    }),
    mobility: variant(mobilities, {
      doc: "Movement of placed nodes. Gateways and mains-powered nodes move only if a track file or a group names them.",
      optional: true,
    }),
  },
});
