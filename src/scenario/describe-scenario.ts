/** Declarative description of a scenario file, from which validation, defaults, error messages and the JSON Schema are derived. */
import { describe, setting, type VariantCatalogue } from "../../sim/base/parameters.ts";
import { type Catalogues, withSharedSettings } from "./catalogues.ts";
import { audienceSetting } from "./describe-audience.ts";
import { expectSetting } from "./describe-expect.ts";
import { faultsSetting } from "./describe-faults.ts";
import { describeNodes } from "./describe-nodes.ts";
import { channelSetting, radioSetting } from "./describe-radio.ts";
import { referencesSetting } from "./describe-references.ts";
import { reportingSetting } from "./describe-reporting.ts";
import { describeTopology } from "./describe-topology.ts";

/** `verdict`: the criterion by which a sweep compares protocols. */
const verdictSetting = setting({
  type: "group",
  doc: "The criteria by which a sweep compares protocols. They change no simulation, and a single run ignores them.",
  optional: true,
  members: {
    by: {
      type: "choice",
      doc: "Total energy of all nodes, or network lifetime: time to first node death, with ties broken by the median node.",
      options: ["energy", "battery-life"],
      default: "battery-life",
      source: "own choice: what owners of sensors notice",
    },
    mayMiss: {
      type: "one-of",
      doc: "Reliability target: the share of alarms that a protocol may miss. Left out: 2 % more than the best protocol misses, and no more than 10 %.",
      options: [
        { type: "quantity", dimension: "fraction", doc: "This share.", minimum: 0 },
        {
          type: "choice",
          doc: "2 % more than the best protocol misses, however much that is.",
          options: ["as-the-best"],
        },
      ],
      optional: true,
    },
  },
});

const routingSetting = setting({
  type: "choice",
  doc: "Routing to the gateway. known: static routes, at no cost; rpl: nodes choose another parent when theirs fails, and RPL's control traffic is counted.",
  options: ["known", "rpl"],
  default: "known",
  source: "own choice: as in the published comparisons; every result lists it as an assumption",
});

/** Describes the top-level settings, except those with free keys (`protocols`, `sweep`, `repeat`). */
export function describeScenario<const C extends Catalogues & { readonly boards: { readonly nrf52840: object } }>(
  catalogues: C,
) {
  return describe({
    title: { type: "text", doc: "What is simulated, in a few words." },
    description: { type: "text", doc: "More about it: the question, the assumptions.", optional: true },
    seed: {
      type: "text",
      doc: "Seeds all RNG streams: the same seed gives the same run.",
      default: "1",
      source: "own definition",
    },
    duration: {
      type: "quantity",
      dimension: "time",
      doc: "Simulated time. Left out: as long as the sensor's series, where it has an end.",
      exclusiveMinimum: 0,
      optional: true,
    },
    warmup: {
      type: "quantity",
      dimension: "time",
      doc: "Warm-up period at the start of the run, part of `duration`. Metrics count only what follows it, and lifetime charges its energy once. It changes no digest. Left out: none.",
      minimum: 0,
      optional: true,
    },
    epoch: {
      type: "text",
      doc: "Date and time at the start of the run (ISO 8601; without a time zone: UTC).",
      default: "2026-01-01T00:00:00Z",
      source: "own definition",
    },
    digestWindow: {
      type: "quantity",
      dimension: "time",
      doc: "Width of the time windows in which two runs can be compared.",
      default: "1 min",
      exclusiveMinimum: 0,
      source: "own definition",
    },
    tieShuffle: {
      type: "integer",
      doc: "Shuffles the order of simultaneous events of different nodes, to find results that depend on it. Left out: by node.",
      minimum: 0,
      optional: true,
    },
    nodes: describeNodes(
      catalogues.boards,
      catalogues.accelerators as C["accelerators"],
      catalogues.batteries as C["batteries"],
      catalogues.placements as C["placements"],
    ),
    topology: describeTopology(catalogues.topologies, catalogues.losses),
    radio: radioSetting,
    channel: channelSetting,
    security: {
      type: "choice",
      doc: "What is encrypted and authenticated, for all protocols alike. link: each frame, on each hop; tls: from end to end, with a handshake before the first message.",
      options: ["none", "link", "tls"],
      default: "none",
      source: "own choice: as in the published comparisons; every result lists it as an assumption",
    },
    routing: routingSetting,
    battery: {
      type: "variant",
      doc: "The battery of each node, unless nodes.groups overrides it; gateways run on mains power.",
      catalogue: catalogues.batteries as C["batteries"],
      default: "linear",
    },
    sensor: {
      type: "variant",
      doc: "What the nodes measure. Left out: nothing, where protocols only compute.",
      catalogue: catalogues.sensors as C["sensors"],
      default: "none",
    },
    encoder: describeEncoder(catalogues.encoders as C["encoders"]),
    audience: audienceSetting,
    reporting: reportingSetting,
    faults: faultsSetting,
    expect: expectSetting,
    verdict: verdictSetting,
    references: referencesSetting,
  });
}

/** Describes one entry of `protocols`: its settings and an optional encoder or accelerator. */
export function describeProtocol<P extends VariantCatalogue, E extends VariantCatalogue, A extends VariantCatalogue>(
  protocols: P,
  encoders: E,
  accelerators: A,
) {
  const accelerator = setting({
    type: "variant",
    doc: "The accelerator of all sensing nodes while this protocol runs, in place of nodes.accelerator and those of nodes.groups; cpu: none.",
    catalogue: accelerators,
    optional: true,
  });
  return setting({
    type: "variant",
    doc: "A protocol with its settings; left empty, its defaults apply.",
    catalogue: withSharedSettings(protocols, describe({ encoder: describeEncoder(encoders), accelerator })),
  });
}

function describeEncoder<E extends VariantCatalogue>(encoders: E) {
  return setting({
    type: "variant",
    doc: "Turns samples into vectors whose distance is a difference in meaning; needed by protocols that compare meanings.",
    catalogue: encoders,
    optional: true,
  });
}
