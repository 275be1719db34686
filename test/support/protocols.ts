/** Every protocol, configured to be active often in the small networks of `worlds.ts`. */

import { streamKey } from "../../models/base/random.ts";
import { TextTable } from "../../models/base/text-table.ts";
import type { Protocol } from "../../sim/host.ts";
import { builtInCatalogues } from "../../src/scenario/built-in-catalogues.ts";
import { defaultsOf } from "./defaults.ts";
import { hasKind } from "./kinds.ts";

const encoder = builtInCatalogues.encoders["level-hdc"].build(
  { dimensions: 384, range: [0, 100], levels: undefined },
  { key: streamKey("test", "encoder"), earlyRange: undefined },
);
const context = { encoder, epochMs: 1_767_225_600_000, audience: "all" as const };
/** An encoder with few dimensions, so that many sensors can be aligned. */
const smallEncoder = builtInCatalogues.encoders["level-hdc"].build(
  { dimensions: 8, range: [0, 100], levels: undefined },
  { key: streamKey("test", "encoder"), earlyRange: undefined },
);
const flood = { forward: { kind: "flood" as const }, ttl: 4, jitter: 20_000, seenCache: 64, heartbeat: "off" as const };
const { resonance, "resonance-por": resonancePor, por, deadband, "send-all": sendAll } = builtInCatalogues.protocols;
const { lorawan } = builtInCatalogues.protocols;
const { asking, inference } = builtInCatalogues.protocols;
const latentStream = builtInCatalogues.protocols["latent-stream"];
const resonanceSettings = {
  threshold: 0.3,
  vector: "trit5",
  semanticDedup: 0,
  framing: "protobuf",
  alignment: "off",
  phase: "off",
  ...flood,
} as const;

const phase = {
  coupling: "pulse",
  strength: 0.5,
  beacon: 4_000_000,
  search: 500_000,
  guard: 5000,
  period: 125_000,
} as const;

const resonanceAligned = builtInCatalogues.protocols["resonance-aligned"];
const alignment = {
  with: "gateway",
  encoders: undefined,
  anchors: 12,
  frame: 64,
  noise: 0.01,
  residual: 0.1,
  probe: 2_000_000,
  replaced: 6_000_000,
} as const;

const FORWARDS = [
  { kind: "probabilistic", probability: 0.7 },
  { kind: "counter", threshold: 2, backoff: 50_000 },
  { kind: "fanout", peers: 2 },
  { kind: "plumtree", graftAfter: 100_000, graftRetry: 50_000, keep: 4 },
] as const;

const latent = {
  state: "think",
  dimensions: 64,
  precision: "f16",
  tokens: 10,
  frame: 640,
  parity: "none",
  transport: "udp",
  retransmit: true,
  answerAfter: 50_000,
  retryAfter: 300_000,
  attempts: 3,
  streams: 2,
  compress: false,
  seal: false,
} as const;

const coapSettings = {
  delta: 10,
  batch: "off",
  maxAge: 2_000_000,
  path: "reading",
  payload: "binary",
  unit: undefined,
  decimals: 2,
  queueMessages: 2,
} as const;

/** Meshtastic with frequent traffic and nodes in every role. */
function meshtasticOf(report: object): Protocol {
  const { meshtastic } = builtInCatalogues.protocols;
  const roles = { router: 0.2, routerLate: 0.2, repeater: 0.1, clientMute: 0.1, sensor: 0.1, clientBase: 0.1 };
  const every = { nodeInfo: 20_000_000, position: "once", deviceMetrics: 15_000_000, text: 10_000_000 };
  const settings = defaultsOf(meshtastic.parameters, {
    ...{ report, roles, background: every, repeatReadings: true, publicChannel: false },
  });
  return meshtastic.build(settings, context);
}

/** Questions for the readings 0 and 1, which two specialist nodes can answer. */
const lessons = [0, 1].map((text) => ({ text, topic: text, answer: text }));
const askingContext = {
  ...context,
  audience: "sink" as const,
  gateways: 1,
  texts: new TextTable(["none", "one"], undefined, lessons),
};

/** A model so small that two microcontrollers generate several tokens per second. */
const model = {
  layers: 4,
  width: 32,
  queryWidth: undefined,
  keyWidth: 16,
  keyHeads: 2,
  hidden: 64,
  experts: undefined,
  vocabulary: 100,
  weightBits: 4.5,
};
const speed = { memoryBytes: 1 << 20, bytesPerS: 1e8, operationsPerS: 1e8, layerUs: 0 };
const machines = () => [0, 1].map((address) => ({ name: `node-${address}`, address, ...speed }));

/** Each key starts with the protocol's name in the catalogue. */
export const PROTOCOLS: { readonly [name: string]: Protocol } = {
  "resonance, own": resonance.build({ ...resonanceSettings, route: "flood", filter: { scope: "own" } }, context),
  "resonance, mesh": resonance.build(
    { ...resonanceSettings, route: "flood", filter: { scope: "mesh" }, jitter: 0 },
    context,
  ),
  "resonance, dedup": resonance.build(
    { ...resonanceSettings, route: "flood", filter: { scope: "own" }, semanticDedup: 3 },
    context,
  ),
  ...Object.fromEntries(
    FORWARDS.map((forward) => [
      `resonance, ${forward.kind}`,
      resonance.build({ ...resonanceSettings, route: "flood", filter: { scope: "own" }, forward }, context),
    ]),
  ),
  por: por.build(phase, context),
  "resonance-por": resonancePor.build(
    { ...resonanceSettings, route: "flood", filter: { scope: "own" }, phase: { ...phase, coupling: "kuramoto" } },
    context,
  ),
  "resonance, tree": resonance.build(
    { ...resonanceSettings, route: "tree", filter: { scope: "own" } },
    { ...context, audience: "sink" },
  ),
  "resonance-aligned": resonanceAligned.build(
    defaultsOf(resonanceAligned.parameters, { threshold: 0.2, seenCache: 64, heartbeat: "off", alignment }),
    { ...context, encoder: smallEncoder, audience: "sink" },
  ),
  "resonance, whole stack": resonance.build(
    {
      ...{ ...resonanceSettings, route: "flood", filter: { scope: "own" }, framing: "v-frame", phase },
      alignment: { ...alignment, with: "neighbour", encoders: 2, frame: 104 },
    },
    { ...context, encoder: smallEncoder },
  ),
  "resonance, heartbeat": resonance.build(
    { ...resonanceSettings, route: "flood", filter: { scope: "own" }, heartbeat: 3_000_000 },
    context,
  ),
  deadband: deadband.build({ delta: 20, ...flood, route: "tree" }, { ...context, audience: "sink" }),
  prediction: builtInCatalogues.protocols.prediction.build(
    { delta: 20, patience: 1, window: 4, edge: 1, ...flood, route: "flood", heartbeat: 3_000_000 },
    context,
  ),
  ...(hasKind("asking") &&
    Object.fromEntries(
      (["most-alike", "all", "gateway"] as const).map((who) => [
        `asking, ${who}`,
        asking.build(
          defaultsOf(asking.parameters, { who, specialists: who === "gateway" ? [] : ["node-1", "node-2"] }),
          askingContext,
        ),
      ]),
    )),
  ...(hasKind("asking") &&
    Object.fromEntries(
      (["labels", "critiques", "model"] as const).map((from) => [
        `asking, ${from}`,
        asking.build(defaultsOf(asking.parameters, { who: "gateway", learns: { from, answers: 3 } }), askingContext),
      ]),
    )),
  ...(hasKind("latent-stream") && {
    "latent-stream": latentStream.build(latent, { ...context, audience: "sink" }),
    "latent-stream, tcp": latentStream.build(
      { ...latent, transport: "tcp", precision: "adaptive" },
      { ...context, audience: "sink" },
    ),
    "latent-stream, sealed": latentStream.build(
      { ...latent, seal: true, parity: { data: 2, parity: 1 }, state: "cache" },
      { ...context, audience: "sink" },
    ),
  }),
  ...(hasKind("inference") &&
    Object.fromEntries(
      (["pipeline", "tensor"] as const).map((split) => [
        `inference, ${split}`,
        inference.build(defaultsOf(inference.parameters, { model, split, users: 3, batch: 2, prompt: 5, answer: 4 }), {
          ...context,
          machines,
        }),
      ]),
    )),
  ...(hasKind("meshtastic") &&
    Object.fromEntries(
      (
        [
          { kind: "clock", interval: 9_000_000 },
          { kind: "semantic", threshold: 0.2, heartbeat: "off" },
        ] as const
      ).map((report) => [`meshtastic, ${report.kind}`, meshtasticOf(report)]),
    )),
  ...(hasKind("meshcore") &&
    Object.fromEntries(
      (["gateway", "channel"] as const).map((to) => [
        `meshcore, ${to}`,
        builtInCatalogues.protocols.meshcore.build(
          defaultsOf(builtInCatalogues.protocols.meshcore.parameters, {
            to,
            repeaters: 0.7,
            report: { kind: "change", delta: 20, heartbeat: 9_000_000 },
            ...{ advert: 20_000_000, localAdvert: 15_000_000, text: 10_000_000 },
          }),
          { ...context, audience: "sink" },
        ),
      ]),
    )),
  "bluetooth-mesh": builtInCatalogues.protocols["bluetooth-mesh"].build(
    defaultsOf(builtInCatalogues.protocols["bluetooth-mesh"].parameters, {
      relays: 0.7,
      report: { kind: "change", delta: 20, heartbeat: 9_000_000 },
    }),
    { ...context, audience: "sink" },
  ),
  "mqtt-sn": builtInCatalogues.protocols["mqtt-sn"].build(
    {
      qos: 1,
      delta: 10,
      sleep: 2_000_000,
      keepAlive: 5_000_000,
      topic: "sensors/{node}",
      payload: "binary",
      unit: undefined,
      decimals: 2,
      queueMessages: 4,
      retryAfter: 300_000,
      retries: 2,
      reconnectMin: 100_000,
      reconnectMax: 1_000_000,
    },
    context,
  ),
  ...Object.fromEntries(
    [true, false].map((confirmable) => [
      `coap, ${confirmable ? "confirmable" : "not confirmable"}`,
      builtInCatalogues.protocols.coap.build({ ...coapSettings, confirmable }, { ...context, audience: "sink" }),
    ]),
  ),
  ...Object.fromEntries(
    [true, false].map((confirmed) => [
      `lorawan, ${confirmed ? "confirmed" : "not confirmed"}`,
      lorawan.build(defaultsOf(lorawan.parameters, { confirmed, transmissions: 3 }), { ...context, audience: "sink" }),
    ]),
  ),
  "send-all": sendAll.build({ ...flood, route: "flood" }, context),
};
