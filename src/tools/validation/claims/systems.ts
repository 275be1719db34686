/** The systems that the published documents describe, and the commands that demonstrate them. */

export interface System {
  readonly number: number;
  readonly name: string;
  /** The POSIX shell command that demonstrates it, run in the repository; omitted if there is none. */
  readonly command?: string;
  /** What differs from the document, or why there is no command. */
  readonly note?: string;
}

export interface SystemChapter {
  readonly title: string;
  readonly systems: readonly System[];
}

const LINE = "npx resonance run scenarios/line-of-ten.yaml";
const STREAMS = "npx resonance run scenarios/burst-parity.yaml";
const EXAMPLES = "src/tools/validation/claims/examples";
const compare = (protocols: string) => `npx resonance run ${EXAMPLES}/streams.yaml --only ${protocols}`;

/** A node and its gateway, as two processes. */
function pair(transport: "udp" | "tcp", protocol: string, gatewayFlags = ""): string {
  const node = `npx resonance node ${EXAMPLES}/pair.yaml --peers ${EXAMPLES}/${transport}.yaml --protocol ${protocol}`;
  return `${node} --name node-1 & ${node} --name gateway${gatewayFlags}`;
}

const CLUSTER = "npx resonance sweep scenarios/studies/cluster.yaml";

const semanticEvents: readonly System[] = [
  { number: 1, name: "Semantic filter with a threshold", command: LINE },
  { number: 2, name: "Silence as the default", command: LINE },
  {
    number: 3,
    name: "Only the change in meaning travels",
    command: LINE,
    note: "The whole new vector travels, as in the published program.",
  },
  {
    number: 4,
    name: "Sentence embeddings decide what is news",
    command: "npx resonance run scenarios/machine-messages.yaml",
    note: "With other encoders than MiniLM, or your own TensorFlow.js network.",
  },
  { number: 5, name: "Procrustes alignment by shared anchors", command: "npx resonance run scenarios/alignment.yaml" },
  {
    number: 6,
    name: "Different models understand each other",
    command: "npm run claims -- --only 18",
    note: "This command aligns two real encoders; `resonance encoders --pairs FILE` does so on many texts of your own. In simulated networks, encoders are turned copies of one. The rivals, which are to send the text itself or its number, are not measured.",
  },
  { number: 7, name: "Gossip mesh with a hop limit", command: "npx resonance sweep scenarios/studies/gossip.yaml" },
  {
    number: 8,
    name: "Received events are filtered by meaning, too",
    command: `${LINE} --set protocols.resonance.filter.scope=mesh`,
  },
  {
    number: 9,
    name: "Protobuf events over TCP",
    command: pair("tcp", "resonance"),
    note: "Published programs are understood as well.",
  },
  { number: 10, name: "One command that shows all", command: "npm start" },
  {
    number: 11,
    name: "Benchmark of MQTT against Resonance",
    command: "npx resonance run scenarios/published-benchmark.yaml",
  },
  {
    number: 12,
    name: "Its duration, and its results as JSON",
    command: "npx resonance run scenarios/published-benchmark.yaml --set sensor.samples=1000 --json",
  },
  {
    number: 13,
    name: "Energy and battery life",
    command: "npx resonance sweep scenarios/studies/published-claims.yaml",
  },
];

const vectorsAndHardware: readonly System[] = [
  { number: 14, name: "Vectors as float32 or trits", command: "npx resonance sweep scenarios/studies/vectors.yaml" },
  {
    number: 15,
    name: "Binary vectors of 10,000 dimensions",
    command: `${LINE} --set encoder.dimensions=10000 --set protocols.resonance.vector=binary`,
  },
  {
    number: 16,
    name: "Ternary accelerators, and memristors that compute",
    command: "npx resonance break-even scenarios/factory-hall.yaml --set nodes.accelerator=memristor",
    note: "For encoders; for the layers of a language model: `studies/ternary-model.yaml`.",
  },
  {
    number: 17,
    name: "BitNet: models with ternary weights",
    command: "npx resonance sweep scenarios/studies/ternary-model.yaml",
  },
  {
    number: 18,
    name: "Stochastic computing",
    note: "The documents name neither a circuit nor a figure that could be modelled.",
  },
  {
    number: 19,
    name: "Event cameras and silicon cochleas",
    note: "Sensors here give readings or texts; none gives events by pixel or frequency.",
  },
  {
    number: 20,
    name: "Budget of a node: power and price",
    command: "npm run claims -- --only 23",
    note: "Power only: nobody sells the chip that the price is about.",
  },
  {
    number: 21,
    name: "Distributed training on the edge",
    note: "The document calls it research.",
  },
  { number: 22, name: "Semantic efficiency for training", note: "The document calls it speculation." },
  {
    number: 23,
    name: "Governance without control by anyone",
    note: "Not a program: the document says that it needs a design.",
  },
];

const frames: readonly System[] = [
  {
    number: 24,
    name: "V-Frames of at most 64 KiB",
    command: `npx resonance frame inspect ${EXAMPLES}/think.hex --hex`,
    note: "The limit: `npm run claims -- --only 27`.",
  },
  {
    number: 25,
    name: "Think: hidden states",
    command: `npx resonance frame decode ${EXAMPLES}/think.hex --hex && ${compare("plain")}`,
  },
  {
    number: 26,
    name: "Cache: a shared KV cache",
    command: `npx resonance frame decode ${EXAMPLES}/cache.hex --hex`,
    note: "`latent-stream` carries such frames with `state: cache`; no model uses them.",
  },
  { number: 27, name: "Ask: a request to another model", command: "npx resonance run scenarios/studies/router.yaml" },
  {
    number: 28,
    name: "Sync: a handshake of capabilities",
    command: `${compare("plain")} --full`,
    note: "The counter `agreed` counts handshakes. With published programs: `resonance node`.",
  },
  {
    number: 29,
    name: "Critique: divergence and explanation",
    command: "npx resonance sweep scenarios/studies/critique.yaml",
    note: "A critique carries a piece of the gateway's own model, and the right answer as explanation.",
  },
  {
    number: 30,
    name: "Rejection of another embedding space",
    command: pair("tcp", "latent-stream", " --set protocols.latent-stream.dimensions=4096"),
    note: "The mismatch is reported, and no state is delivered.",
  },
  { number: 31, name: "zstd", command: compare("plain,zstd") },
  { number: 32, name: "XChaCha20-Poly1305", command: compare("plain,sealed") },
  {
    number: 33,
    name: "Data types F16, I8, Q4 and sparse",
    command: "npx resonance sweep scenarios/studies/precision.yaml",
    note: "Sparse ones as single frames only: `resonance frame encode`.",
  },
  {
    number: 34,
    name: "Modality: text, image, audio, graph, mixed",
    command: `npx resonance frame inspect ${EXAMPLES}/think.hex --hex`,
    note: "A field of the frame, which nothing depends on.",
  },
  { number: 35, name: "V-Streams with HEAD, HEART and TAIL", command: `${compare("plain")} --full` },
  { number: 36, name: "V-Frames over UDP", command: pair("udp", "latent-stream") },
  {
    number: 37,
    name: "V-Frames over TCP",
    command: pair("tcp", "latent-stream"),
  },
  {
    number: 38,
    name: "QUIC",
    command: "npx resonance sweep scenarios/studies/lost-packet.yaml",
    note: "In simulations; `resonance node` has UDP and TCP.",
  },
  { number: 39, name: "WebRTC data channels", note: "Nodes run outside of browsers, where UDP does the same." },
  { number: 40, name: "Forward error correction (Reed–Solomon)", command: STREAMS },
  {
    number: 41,
    name: "Several streams at a time",
    command: `${compare("one-stream,four-streams")} --set topology.link.latency=300ms`,
  },
  {
    number: 42,
    name: "Quantisation that adapts on the way",
    command: "npx resonance sweep scenarios/studies/precision.yaml",
  },
  {
    number: 43,
    name: "PyTorch and JAX",
    note: "Only TensorFlow.js networks can be used, as encoders of texts: the simulator runs in JavaScript.",
  },
  {
    number: 44,
    name: "Peers that find each other by gossip",
    command: "npx resonance sweep scenarios/studies/discovery.yaml",
    note: "Nodes find neighbours and ways by RPL, and not by gossip.",
  },
  { number: 45, name: "Benchmark of encoding and decoding", command: "npm run bench -- vframe" },
];

const models: readonly System[] = [
  { number: 46, name: "Distributed inference: layers on two or three machines", command: CLUSTER },
  {
    number: 47,
    name: "Specialists behind a semantic router",
    command: "npx resonance sweep scenarios/studies/router.yaml",
  },
  { number: 48, name: "Vision, text and fusion models in a row", note: "No encoder of images or sounds is shipped." },
  {
    number: 49,
    name: "Continual learning by critique",
    command: "npx resonance sweep scenarios/studies/critique.yaml",
    note: "Nodes learn once: what is asked does not drift.",
  },
  {
    number: 50,
    name: "Split inference for privacy",
    command: "npx resonance encoders --observer",
    note: "This command measures what an observer in the cloud reads of disguised vectors. No scenario simulates it.",
  },
  {
    number: 51,
    name: "Hybrid of edge and cloud",
    command: `npx resonance run ${EXAMPLES}/edge-cloud.yaml`,
    note: "Layers are shared out before the run, and stay where they are.",
  },
  {
    number: 52,
    name: "Peer-to-peer inference",
    command: "npx resonance sweep scenarios/studies/cluster-lost-machine.yaml",
    note: "Nobody takes over the layers of a machine that leaves: the others wait until it is back.",
  },
  {
    number: 53,
    name: "Federated learning by critique",
    note: "Nodes learn from one gateway (`studies/critique.yaml`), and not from each other. Federated averaging, its rival, is not modelled.",
  },
  {
    number: 54,
    name: "Comparison with REST and safetensors",
    command: CLUSTER,
    note: "With JSON over HTTP. Of safetensors, bytes alone are compared: `npm run claims -- --only 36`.",
  },
];

const proofOfResonance: readonly System[] = [
  { number: 55, name: "Chain engine", command: "npx resonance por chain" },
  { number: 56, name: "Stability, coherence, drift and score", command: "npx resonance por chain" },
  {
    number: 57,
    name: "Phases of nodes that synchronise",
    command: "npx resonance sweep scenarios/studies/keeping-step.yaml",
  },
  { number: 58, name: "Two vectors that approach each other", command: "npx resonance por vectors" },
  {
    number: 59,
    name: "CLIP as encoder of images and texts",
    note: "No encoder of images is shipped; `resonance por vectors` takes vectors from a file.",
  },
  { number: 60, name: "PoR-Gain", command: `npx resonance por gain ${EXAMPLES}/solo.jsonl ${EXAMPLES}/turns.jsonl` },
  {
    number: 61,
    name: "Dashboard",
    command: "npx resonance run scenarios/por-locking.yaml --out out/por-locking",
    note: "The page of a finished run; nothing steers one that is under way.",
  },
  {
    number: 62,
    name: "Plots",
    command: "npx resonance report out/por-locking --png",
    note: "After the command of row 61.",
  },
];

export const systemChapters: readonly SystemChapter[] = [
  { title: "Semantic events", systems: semanticEvents },
  { title: "Vectors, ternary computing, hardware", systems: vectorsAndHardware },
  { title: "V-Frames", systems: frames },
  { title: "Models that work together", systems: models },
  { title: "Proof-of-Resonance", systems: proofOfResonance },
];
