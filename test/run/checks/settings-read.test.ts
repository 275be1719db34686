// Every setting that the scenario format describes must be read by some model, or it would be ignored silently. The test runs
// scenarios that together use every option, with their settings wrapped in a Proxy that records each read. A scenario is a list of
// overrides (as `--set` takes them) of TEXT; `ifKind` includes one only if the add-on that it needs is installed.

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { Parameter, Parameters } from "../../../models/base/parameters.ts";
import { run } from "../../../src/run/run.ts";
import { builtInCatalogues } from "../../../src/scenario/built-in-catalogues.ts";
import { scenarioDescription } from "../../../src/scenario/description.ts";
import { acceptsDecoded } from "../../../src/scenario/shape.ts";
import { hasKind, ifKind } from "../../support/kinds.ts";
import { bearings, scenarioOf } from "../../support/scenarios.ts";

const TEXT = `
title: four sensors
duration: 10 s
nodes: { count: 4, bootSpread: 1 s, placement: { kind: line, spacing: 10 m } }
sensor: { kind: vibration, every: 5 s }
encoder: { kind: level-hdc, range: [0, 200], dimensions: 16 }
protocols: { p: { kind: send-all } }
`;
const FILES: { readonly [name: string]: string } = {
  "links.txt": "a b 5 dB\nb gateway 5 dB\n",
  "links.csv": "from,to,snr\nnode-1,gateway,9\n",
  "places.csv": "name,x,y\na,0,10\nb,0,20\ngateway,0,0\n",
  "tracks.txt": "0 0 0 9 9 0",
  "signal.csv": "who,x,state\na,1,on\na,2,off\nb,1,on\nb,2,off\n",
  "vectors.csv": "text,u,v\non,1,-1\noff,-1,1\n",
  "reports.csv":
    "timestamp,node,text,event,end\n2026-01-01T00:00:00Z,a,on,no,\n2026-01-01T00:00:05Z,a,off,stop,2026-01-01T00:00:06Z\n",
  "log.csv": "timestamp,value,a,text,event\n2026-01-01T00:00:00Z,1,1,on,no\n2026-01-01T00:00:05Z,2,2,off,stop\n",
};

const { settings, protocol } = scenarioDescription;
const ROOT: Parameter = {
  type: "group",
  doc: "",
  members: { ...settings, protocols: { type: "group", doc: "", members: { p: protocol } } },
};

const kindsOf = ({ catalogue }: { readonly catalogue: object }) => Object.keys(catalogue);
/** One list of overrides per value: those in `before`, then `path=value`. */
const each = (path: string, values: readonly string[], ...before: string[]) =>
  values.map((value) => [...before, `${path}=${value}`]);
/** Combines independent overrides, so that fewer runs are needed. */
const zip = (...lists: string[][][]) => lists[0].map((_, i) => lists.flatMap((list) => list[i] ?? []));
const TOPOLOGY = ["nodes.placement=", "topology=line"];
const TEXTS = ["encoder={ kind: letter-grams, form: steps, dimensions: 16 }", "protocols.p=mqtt"];
const MACHINE = "machine: { every: 5 s, fault: { every: 1 min, lasts: 9 s } }";
const QUANTITIES = "kind: quantities, quantities: [{ name: value, range: [0, 9] }, { name: a, range: [0, 9] }]";
const MODEL =
  "layers: 4, width: 64, keyWidth: 64, keyHeads: 4, hidden: 64, vocabulary: 100, queryWidth: 64, " +
  "tables: 1, expertBits: 4, outputBits: 8, experts: { all: 4, active: 2 }";
const FAULTS = [
  "added",
  "jammed, channels: [11]",
  "partition",
  "duplicated",
  "delayed",
  "corrupted",
  "sensor-stuck",
  "sensor-noise, noise: 1",
  "sensor-drift",
  "babbling",
  "replaying",
  "clock",
  "uptime-wrap",
]
  .map((kind) => `{ kind: ${kind}, who: [node-1], at: 9 s }`)
  .concat(
    ["near: node-1, within: 15 m", "x: [0 m, 99 m], y: [0 m, 99 m]"].map(
      (area) => `{ who: { ${area} }, at: 5 s, for: 1 s, memory: kept, recovery: ignored }`,
    ),
  );

/** Overrides that together use every kind and every optional group. */
const SCENARIOS: readonly string[][] = [
  ["lifetime={ kind: followed, horizon: 1 d }"],
  ...zip(
    each("battery", [...kindsOf(settings.battery), "{ solar: { panel: 1 W, latitude: 50, clearness: 50 % } }"]),
    each("nodes.accelerator", kindsOf(settings.nodes.members.accelerator)),
    each("radio", [
      "lora",
      "wifi",
      "ble",
      "{ listening: sleepy-leaf }",
      "{ listening: csl }",
      "{ listening: tsch }",
      "{ listening: { kind: tsch, schedule: minimal } }",
    ]),
    each("reporting", kindsOf(settings.reporting)),
    each("nodes.placement", ["{ kind: grid, spacing: 9 m }", "{ kind: random, width: 9 m, height: 9 m }"]),
  ),
  ["nodes={ placement: { kind: points, nodes: [[0 m, 9 m]] }, count: 1 }", "sensor=published-vibration"],
  ["nodes={ placement: { kind: file, path: places.csv } }", "references=[{ protocol: p, source: a paper }]"],
  ["channel={ fading: { kind: rician, kFactor: 6 dB }, slowFading: { deviation: 1 dB, correlationTime: 1 h } }"],
  ...each(
    "nodes.groups",
    ["poisson, every: 5 s", "periodic, every: 5 s", "on-off, every: 1 s, onTime: 2 s, offTime: 2 s"].map(
      (traffic) => `[{ who: leaves, traffic: { kind: ${traffic}, size: 9 B } }]`,
    ),
    "sensor=",
    "encoder=",
  ),
  ["channel.fading=rayleigh", "nodes.placement={ kind: disc, radius: 9 m }"],
  ["nodes.placement={ kind: clusters, radius: 2 m, width: 9 m, height: 9 m }"],
  ["channel.fading={ kind: nakagami, m: 2 }", "channel.selectiveFading={}"],
  ["channel={ fading: { kind: log-normal, deviation: 1 dB }, gains: { node-1: 1 dB }, links: { file: links.csv } }"],
  ["nodes={}", "topology={ kind: file, path: links.txt }", "radio=lora"],
  ...zip(
    each(
      "topology",
      [
        "ring",
        "grid",
        "{ kind: random-geometric, radius: 1 }",
        "chords",
        "complete",
        "{ kind: small-world, neighbours: 2, rewire: 0 }",
        "{ kind: scale-free, links: 1 }",
        "{ kind: random-regular, degree: 4 }",
      ],
      ...TOPOLOGY,
    ),
    each("topology.link", ["{ loss: 1 % }", "{ loss: { kind: gilbert-elliott, rate: 1 %, burst: 1 s } }"]),
    each("protocols.p.forward", ["probabilistic", "counter", "fanout", "plumtree"], "protocols.p.route=flood"),
  ),
  ...["poisson, every: 5 s", "periodic, every: 5 s", "on-off, every: 1 s, onTime: 2 s, offTime: 2 s", "saturated"].map(
    (kind) => [
      "sensor=",
      "duration=2 s",
      "nodes.placement={ kind: disc, radius: 9 m }",
      `traffic={ kind: ${kind}, size: 9 B }`,
      "references=[{ source: a paper, metric: pdr, against: nodes.count, points: [[1, 1]] }]",
    ],
  ),
  ["channel={ calibration: { error: 3 %, heldBack: nodes } }"],
  ["nodes.currents={}", "nodes.draws=[{ steady: 1 mA }]", "nodes.groups=[{ who: leaves, currents: {} }]"],
  ["audience={ alarm: { rate: { change: 1, within: 9 s } }, perNode: [{ node: node-1 }] }", `faults=[${FAULTS}]`],
  ["audience={ alarm: { above: 60, hysteresis: 2 } }"],
  ["audience={ alarm: { above: 60 }, testAlarms: { at: 2 s } }", "faults=[{ who: node-1, at: 5 s }]"],
  [
    "sensor={ kind: episodes, every: 5 s, cycle: { amplitude: 1, every: 1 min }, episode: { every: 1 min, lasts: 9 s } }",
  ],
  [
    "otherSensors=[{ name: a, baseline: 5, deadband: 1, cycle: { amplitude: 1, every: 1 min }, episode: { every: 1 min, lasts: 9 s, direction: up }, draws: [{ steady: 1 mA }] }]",
    "encoder.segments=[{ dimensions: 16, range: [0, 9], threshold: 0.1 }]",
    "protocols.p={ kind: resonance, threshold: 0.1 }",
  ],
  ...ifKind(
    "csv",
    ["sensor={ kind: csv, file: log.csv }", "otherSensors=[{ name: a, value: a, deadband: 1, format: {} }]"],
    ["sensor={ kind: csv, file: log.csv, format: {}, truth: { change: 1, hold: 9 s } }"],
    ["sensor={ kind: csv, file: log.csv }"],
  ),
  ...ifKind(
    "text",
    ...each(
      "sensor",
      [`{ kind: text, ${MACHINE} }`, "{ kind: text, file: log.csv, event: event, eventValues: [stop], alarms: words }"],
      ...TEXTS,
    ),
  ),
  ...ifKind("text", [
    "sensor={ kind: text, file: reports.csv, node: node, event: event, sharedWithin: 1 s, endTime: end }",
    "encoder={ kind: table, file: vectors.csv, time: 1 ms }",
    "protocols.p=resonance",
  ]),
  ...ifKind("asking", [
    ...TEXTS,
    "sensor={ kind: text, questions: { every: 5 s } }",
    "protocols.p={ kind: asking, who: gateway, learns: { from: labels } }",
  ]),
  ...ifKind(
    "quantities",
    ...each(
      "sensor",
      [`{ ${QUANTITIES}, ${MACHINE} }`, `{ ${QUANTITIES}, file: log.csv, event: event }`],
      "encoder=level-bundle",
      "protocols.p=mqtt",
    ),
  ),
  ...each("protocols.p", [
    "{ kind: resonance, alignment: {} }",
    "{ kind: resonance, alignment: { with: nobody } }",
    "por",
    "resonance-por",
    "resonance-aligned",
    "{ kind: resonance-full, alignment: { with: nobody } }",
    "mqtt",
    "mqtt-sn",
    "coap",
    ...ifKind("latent-stream", "{ kind: latent-stream, dimensions: 64, parity: { data: 2, parity: 1 } }"),
    ...["mqtt-deadband", "deadband", "prediction"].map((kind) => `{ kind: ${kind}, delta: 1 }`),
  ]),
  [...bearings("5 s").map((one) => one.replace(/^encoder=(.*)/, "encoder=[$1]")), "protocols.p=label-on-change"],
  [
    ...bearings("5 s").map((one) => one.replace("bearing-encoder", "bearing-envelope")),
    "encoder.features={ statistics: false, bands: [[16 Hz, 39 Hz]], envelope: [[23 Hz, 30 Hz], [83 Hz, 108 Hz], [126 Hz, 162 Hz]] }",
    "protocols.p={ kind: label-on-change, of: features }",
  ],
  ["protocols.p={ kind: mqtt, phase: {} }"],
  ["routing=rpl", "rpl={}"],
  ...each(
    "nodes.mobility",
    [
      "{ kind: random-waypoint, speed: 1 m/s }",
      "{ kind: gauss-markov, speed: 1 m/s }",
      "{ kind: file, path: tracks.txt }",
    ],
    "routing=rpl",
  ),
  ["radio=lora", "protocols.p=lorawan"],
  ...[
    ...ifKind("meshtastic", ["lora", "meshtastic, background: { position: 1 h, deviceMetrics: 1 h }"]),
    ...ifKind("meshcore", ["lora", "meshcore"]),
    ["ble", "bluetooth-mesh, processing: 1 ms, buffers: 8"],
  ].flatMap(([radio, kind]) =>
    each(
      "protocols.p.report",
      ["clock", "{ kind: change, delta: 1 }", "semantic"],
      `radio=${radio}`,
      `protocols.p={ kind: ${kind} }`,
    ),
  ),
  [
    "nodes={ count: 2, board: raspberry-pi-5, groups: [{ who: [node-1], machine: {} }] }",
    "topology=complete",
    ...ifKind("switched", "topology.link=switched"),
  ],
  ...ifKind("inference", [
    "sensor=",
    "encoder=",
    "duration=50 ms",
    "nodes={ count: 2, board: raspberry-pi-5, bootSpread: 0 s, groups: [{ who: [node-1], machine: {} }] }",
    "topology={ kind: complete, link: switched }",
    `protocols.p={ kind: inference, split: tensor, model: { ${MODEL} } }`,
  ]),
];

/** Read by the loader, by studies, in their written form, or by neural encoders, which are slow to load. */
const READ_ELSEWHERE = [
  "compare",
  "resolved",
  "tuned",
  "description",
  "epoch",
  "nodes.boardFrom",
  "include",
  ...(hasKind("quantities") ? [] : ["encoder.level-bundle.dimensions"]),
  ...(hasKind("text")
    ? []
    : Object.keys(builtInCatalogues.encoders.table.parameters).map((key) => `encoder.table.${key}`)),
  ...["revision", "prompt", "projection", "backend", "weights"].map((key) => `encoder.list.of.minilm.${key}`),
  ...["sentence.model", "sentence.folder", "use-lite.weights", "network.model"].map((key) => `encoder.list.of.${key}`),
  ...(hasKind("text")
    ? []
    : [
        ...["form", "numbers", "codes"].map((key) => `encoder.list.of.distilled.${key}`),
        "encoder.letter-grams.dimensions",
      ]),
  ...["texts", "teacher", "pieces", "model"].map((key) => `encoder.list.of.distilled.${key}`),
  "faults.down.recovery",
  "check.recovery",
  "check.eventBudget",
  ...["by", "require", "also", "mayMiss"].map((key) => `verdict.${key}`),
  ...["title", "routing", "rpl"].map((key) => `protocols.p.resonance.${key}`),
];

/** Code that visits every setting regardless of its meaning. */
const GENERIC_READERS = /visit-settings|custom-modules|inactive-settings|shape\.ts/;

/** Avoids source maps, which make a formatted stack slow. */
function isGenericRead(): boolean {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, sites) => sites.map((site) => site.getFileName()).join();
  const { stack } = new Error();
  Error.prepareStackTrace = prepareStackTrace;
  return GENERIC_READERS.test(stack!);
}

/** Wraps decoded settings so that reading a member adds its description to `read`. */
function recording(parameter: Parameter, value: unknown, read: Set<Parameter>): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (parameter.type === "one-of")
    return recording(
      parameter.options.find((one: Parameter) => acceptsDecoded(one, value)) ?? parameter.options[0],
      value,
      read,
    );
  if (parameter.type === "list") return (value as unknown[]).map((one) => recording(parameter.of, one, read));
  if (parameter.type !== "group" && parameter.type !== "variant") return value;
  const members: Parameters =
    parameter.type === "group" ? parameter.members : parameter.catalogue[value.kind].parameters;
  const copy = Object.entries(value).map(([key, one]) => [
    key,
    key in members ? recording(members[key], one, read) : one,
  ]);
  return new Proxy(Object.fromEntries(copy), {
    get(target, key: string) {
      const member = members[key];
      if (member !== undefined && !read.has(member) && !isGenericRead()) read.add(member);
      return target[key];
    },
  });
}

/** The paths of the described settings that are not in `read`; a shared description is listed once. */
function unread(parameter: Parameter, read: Set<Parameter>, path = "", seen = new Set<Parameter>()): string[] {
  const inMembers = (members: Parameters, prefix: string) =>
    Object.entries(members).flatMap(([key, member]) => {
      if (seen.has(member)) return [];
      seen.add(member);
      return read.has(member) ? unread(member, read, `${prefix}${key}.`, seen) : [prefix + key];
    });
  if (parameter.type === "group") return inMembers(parameter.members, path);
  if (parameter.type === "list") return unread(parameter.of, read, path, seen);
  if (parameter.type === "one-of") return parameter.options.flatMap((one: Parameter) => unread(one, read, path, seen));
  if (parameter.type !== "variant") return [];
  return Object.entries(parameter.catalogue).flatMap(([kind, { parameters }]) =>
    inMembers(parameters, `${path}${kind}.`),
  );
}

/** Sensors that are only built, since a run with them needs a trained model. */
const SIGNALS = [
  "{ kind: bearing, machines: 2 }",
  ...ifKind(
    "windows",
    "{ kind: windows, file: signal.csv, channels: [x], rate: 1 Hz, window: 1 s, group: who, state: state, format: {} }",
  ),
];

function readBy(scenarios: readonly string[][], root: Parameter): Set<Parameter> {
  const read = new Set<Parameter>();
  for (const set of scenarios) {
    const scenario = scenarioOf(TEXT, set);
    run(
      { ...scenario, settings: recording(root, scenario.settings, read) },
      (path) => FILES[path] ?? readFileSync(path, "utf8"),
    );
  }
  for (const sensor of SIGNALS) {
    const { settings } = scenarioOf(TEXT, [`sensor=${sensor}`]);
    // The cache key reads every setting, so the model is built directly.
    const recorded = recording(root, settings, read).sensor;
    builtInCatalogues.sensors[settings.sensor.kind].build(recorded, { text: (path) => FILES[path] });
  }
  return read;
}

describe("every described setting", () => {
  it("is read in a scenario where it applies", () => {
    expect(unread(ROOT, readBy(SCENARIOS, ROOT)).sort()).toEqual(READ_ELSEWHERE.toSorted());
  });

  it("is reported if no model reads it, as with this deliberately unused one", () => {
    const forgotten = { type: "boolean", doc: "", optional: true } as const;
    const nodes = { ...settings.nodes, members: { ...settings.nodes.members, forgotten } };
    const root = { ...ROOT, members: { ...ROOT.members, nodes } };
    const missing = unread(root, readBy([[]], root));
    expect(missing).toContain("nodes.forgotten");
    expect(missing).not.toContain("nodes.bootSpread");
  });
});
