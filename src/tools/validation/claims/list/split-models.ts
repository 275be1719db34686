/** Claims about models that are split over several machines, and about the wire formats of their hidden states. */
import { streamKey } from "../../../../../models/base/random.ts";
import { MS_PER_S } from "../../../../../models/base/units.ts";
import { publishedRuns } from "../../../../addons/language-models/cluster/published/published-runs.ts";
import { languageModels } from "../../../../addons/language-models/protocol/inference/model-catalogue.ts";
import {
  createStateSizer,
  type Format,
} from "../../../../addons/language-models/protocol/inference/state-message-size.ts";
import { shareBytes } from "../../../../addons/language-models/protocol/inference/step-work.ts";
import type { Metrics } from "../../../../run/result/result.ts";
import { simulatedTokensPerS } from "../../models/computing/clusters/simulate-cluster.ts";
import type { Case, Claim } from "../claim.ts";
import { arithmetic, reckoned, type Setting, simulation } from "../trials.ts";
import { jsonAgainstFrame } from "./frame-times.ts";
import { SOURCES } from "./published-sources.ts";

/** Size of a message with the given number of elements, excluding network headers. */
const messageBytes = (format: Format, numbers: number): number =>
  createStateSizer(streamKey("claims", "encoder"), numbers, { states: "f16", format, kept: 1 })(1);

const ELEMENTS = 2048;
const HALF_BYTES = 2;

/** Size of a state as safetensors: header length, header and data (huggingface/safetensors, README). */
function safetensorsBytes(numbers: number): number {
  const bytes = HALF_BYTES * numbers;
  const header = JSON.stringify({ state: { dtype: "F16", shape: [1, numbers], data_offsets: [0, bytes] } });
  return 8 + header.length + bytes;
}

/** The weights of a model whose states have {@link ELEMENTS} numbers. */
function tinyLlamaBytes(): number {
  const model = { ...languageModels["tinyllama-1.1b"], weightBits: 16, outputBits: 16 };
  return shareBytes(model, { layers: model.layers, part: 1, output: 1 }, 0);
}

const FILE = "studies/cluster.yaml";

/** TinyLlama (2,048 elements per state) split over two machines, compared with one machine that holds all of it. */
const halves = (link: string): Setting => {
  const shared = "model: tinyllama-1.1b, prompt: 1";
  const pair = "machines: [pi-1, pi-2], handling: 0 s";
  return {
    file: FILE,
    set: [
      "duration=20 s",
      `topology.link={ kind: switched, ${link} }`,
      `protocols={ alone: { kind: inference, ${shared}, split: one-machine }, frames: { kind: inference, ${shared}, ${pair} }, json: { kind: inference, ${shared}, ${pair}, format: json } }`,
    ],
  };
};

type ByProtocol = { readonly [name: string]: Metrics };
const speedOf = (metrics: Metrics | undefined): number => metrics?.tokensPerS ?? 0;

/** Extra time per token for sending its state to a second machine and the token back. */
const roundTripMs = (found: ByProtocol, name: "frames" | "json"): number =>
  MS_PER_S / speedOf(found[name]) - MS_PER_S / speedOf(found.alone);

const NETWORKS = [
  ["machines are on gigabit Ethernet", "network: gigabit"],
  ["machines are on Wi-Fi", "network: wifi"],
  ["machines are connected by the internet", "network: internet"],
] as const;
const overNetworks = (value: (found: ByProtocol) => number): readonly Case[] =>
  NETWORKS.map(([when, link]) => simulation(when, [halves(link)], value));
const quotient = (found: ByProtocol) => roundTripMs(found, "json") / roundTripMs(found, "frames");

/** A cluster that generates text with a model. @param nodes settings of the machines @param more further overrides */
const writing = (
  when: string,
  nodes: string,
  model: string,
  { network, more = [] }: { readonly network: string; readonly more?: readonly string[] },
): Case => {
  const protocols = `protocols={ split: { kind: inference, prompt: 10, model: ${model} } }`;
  const set = [
    `nodes={ prefix: pi, bootSpread: 0 s, ${nodes} }`,
    `topology.link={ kind: switched, ${network} }`,
    protocols,
  ];
  return simulation(when, [{ file: FILE, set: ["duration=10 min", ...set, ...more] }], ({ split }) => speedOf(split));
};

/** 120 layers with 1.7 trillion weights in 4.5 bits. The shape is own choice. */
const TRILLIONS = "layers: 120, width: 16384, keyWidth: 1024, keyHeads: 8, vocabulary: 100000";
const DENSE = `{ ${TRILLIONS}, hidden: 276000 }`;
const OF_EXPERTS = `{ ${TRILLIONS}, hidden: 17250, experts: { all: 16, active: 2 } }`;
const servers = (board: string) => `count: 3, board: ${board}, mains: [pi-1, pi-2, pi-3]`;
const HOP = { network: "network: 10-gigabit, roundTrip: 20 ms" };

const volunteers = (board: string, count: number) =>
  `count: ${count}, board: ${board}, mains: [${Array.from({ length: count }, (_, i) => `pi-${i + 1}`).join(", ")}]`;
const INTERNET = { network: "network: internet" };
const LEAVING = { ...INTERNET, more: ["faults=[{ who: [pi-2, pi-3, pi-4], pick: 1, every: 5 min, for: 1 min }]"] };

const petals: readonly Case[] = publishedRuns
  .filter(({ row }) => row.startsWith("Petals"))
  .map(({ cluster }) => ({
    when: `${cluster.machines.length} servers are 100 ms apart`,
    by: "simulation",
    find: () => reckoned(simulatedTokensPerS(cluster)),
  }));

export const besideOthers: readonly Claim[] = [
  {
    number: 33,
    says: "It is 116 times as fast as REST with JSON, which takes some 50 ms.",
    source: SOURCES.pitch,
    conditions: "localhost; where the 50 ms come from is not said",
    trials: [
      {
        what: "time of a state there and back as JSON over HTTP, divided by that as a frame",
        unit: "×",
        claimed: { is: "at least", printed: "116" },
        cases: [
          simulation(
            "the way there and back takes 0.05 ms",
            [halves("network: 200-gigabit, roundTrip: 50 us")],
            quotient,
          ),
          {
            when: "both ends are in one process on this machine, on an open connection",
            by: "measurement",
            find: jsonAgainstFrame,
          },
        ],
      },
    ],
    remark: "The simulation counts the way alone; the measurement also what it takes to write and read JSON.",
  },
  {
    number: 34,
    says: "Latency is 1 to 5 ms, instead of 50 to 100 ms with REST.",
    source: SOURCES.pitch,
    conditions: "none",
    hasParts: true,
    trials: [
      {
        what: "round trip of a state as a frame",
        unit: "ms",
        claimed: { is: "at most", printed: "5" },
        cases: overNetworks((found) => roundTripMs(found, "frames")),
      },
      {
        what: "round trip as JSON over HTTP, divided by that as a frame",
        unit: "×",
        claimed: { is: "at least", printed: "10", isReading: true },
        cases: overNetworks(quotient),
      },
      { what: "round trip as JSON", unit: "ms", cases: overNetworks((found) => roundTripMs(found, "json")) },
    ],
    remark: "The network decides, and it is the same for both.",
  },
  {
    number: 35,
    says: "A message has some 50 bytes, instead of 500 with REST.",
    source: SOURCES.pitch,
    conditions: "none",
    hasParts: true,
    trials: [
      {
        what: "bytes of a frame",
        unit: "",
        claimed: { is: "about", printed: "50" },
        cases: [
          arithmetic("three numbers travel", () => messageBytes("v-frame", 3)),
          arithmetic("a state of 2,048 numbers travels", () => messageBytes("v-frame", ELEMENTS)),
        ],
      },
      {
        what: "bytes of the same three numbers as JSON over HTTP",
        unit: "",
        claimed: { is: "at least", printed: "500" },
        cases: [arithmetic("three numbers travel", () => messageBytes("json", 3))],
      },
    ],
    remark: "Programs send few headers. Browsers add some hundred bytes of their own.",
  },
  {
    number: 36,
    says: "A model's weights as safetensors take GB, and one state as a frame takes KB.",
    source: SOURCES.pitch,
    conditions: "none",
    trials: [
      {
        what: "size of one state as a frame",
        unit: "kB",
        claimed: { is: "at most", printed: "1000", isReading: true },
        cases: [arithmetic("it has 2,048 numbers", () => messageBytes("v-frame", ELEMENTS) / 1e3)],
      },
      {
        what: "size of the weights",
        unit: "GB",
        claimed: { is: "at least", printed: "1", isReading: true },
        cases: [arithmetic("the model is TinyLlama 1.1B in 16 bits", () => tinyLlamaBytes() / 1e9)],
      },
      {
        what: "size of one state as safetensors",
        unit: "kB",
        cases: [arithmetic("it has 2,048 numbers", () => safetensorsBytes(ELEMENTS) / 1e3)],
      },
    ],
    remark: "The difference is between weights and a state, not between the formats.",
  },
  {
    number: 37,
    says: "A model of 1.7 trillion parameters runs on three machines, with 10 ms a hop.",
    source: SOURCES.pitch,
    conditions: "three servers of 40 layers",
    trials: [
      {
        what: "tokens per second",
        unit: "",
        claimed: { is: "at least", printed: "1", isReading: true },
        cases: [
          writing(
            "machines have 512 GB, and a token uses 2 of 16 experts",
            servers("mac-studio-m3-ultra"),
            OF_EXPERTS,
            HOP,
          ),
          writing("machines have 512 GB, and a token uses all weights", servers("mac-studio-m3-ultra"), DENSE, HOP),
          writing(
            "machines have 128 GB, and a token uses 2 of 16 experts",
            servers("nvidia-dgx-spark"),
            OF_EXPERTS,
            HOP,
          ),
        ],
      },
    ],
    remark: "In 4.5 bits per weight, a third of the model takes 320 GB. “Runs” is read as one token per second.",
  },
  {
    number: 38,
    says: "Before, splitting a large model was impossible, or slow and without a standard.",
    source: SOURCES.pitch,
    conditions: "none",
    trials: [
      {
        what: "tokens per second of BLOOM with 176 billion parameters, split as Petals did in 2022",
        unit: "",
        claimed: { is: "at most", printed: "1", isReading: true },
        cases: petals,
      },
    ],
    remark: "“Slow” is read as one token per second at most. Petals itself measured 1.23 and 0.57.",
  },
];

export const anyoneRunsAPart: Claim = {
  number: 44,
  says: "Anyone can run a part of a model, as with BitTorrent.",
  source: SOURCES.pitch,
  conditions: "none",
  trials: [
    {
      what: "tokens per second of Llama 3 70B over the internet",
      unit: "",
      claimed: { is: "at least", printed: "1", isReading: true },
      cases: [
        writing("four PCs with an RTX 3090 share it", volunteers("pc-rtx-3090", 4), "llama-3-70b", INTERNET),
        writing(
          "four PCs with an RTX 3090 share it, of which one leaves for a minute every 5 min",
          volunteers("pc-rtx-3090", 4),
          "llama-3-70b",
          LEAVING,
        ),
        writing("eight Raspberry Pis share it", volunteers("raspberry-pi-5", 8), "llama-3-70b", INTERNET),
      ],
    },
  ],
  remark: "“Run” is read as one token per second.",
};
