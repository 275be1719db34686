/**
 * The `latent-stream` protocol: its settings, their validation, and the node factory.
 * It models the traffic of a neural network split across nodes. For every sample, a node takes a tensor of `dimensions` × `tokens`
 * elements (a "state": hidden states or a KV cache) and sends it hop by hop to the gateway. On each hop a state is one stream of V-Frames:
 * a HEAD, data frames and a TAIL, protected by retransmission, Reed–Solomon parity or both.
 */

import { choice, describe, flag, integer, quantity, type Values } from "../../../../../models/base/parameters.ts";
import { streamKey } from "../../../../../models/base/random.ts";
import type { Protocol } from "../../../../../sim/host.ts";
import {
  CROWDED_OUT_COUNTER,
  type Facts,
  FORWARDING_COUNTERS,
} from "../../../../../sim/protocol/framework/counters.ts";
import {
  defineProtocol,
  type ProtocolContext,
  ProtocolSettingError,
} from "../../../../../sim/protocol/framework/protocol-model.ts";
import { resolveRoute } from "../../../../../sim/protocol/gossip/settings.ts";
import { PACKET_OVERHEAD_BYTES, packetName } from "../vstream/packets/packet-codec.ts";
import { SHARDS_MAX } from "../vstream/reed-solomon.ts";
import { LINK_LIMITS } from "../vstream/stream-multiplexer.ts";
import { LatentNode, type LatentNodeState } from "./latent-node.ts";
import { type ChunkPlan, chunkElements, frameCounts } from "./latent-state.ts";
import { GROUP_BYTES, GROUP_ELEMENTS, PRECISIONS } from "./quantisation.ts";
import { RECORDING_LIMIT, type Recording, readRecording, SAVE_RECORDING } from "./recording.ts";
import { type LatentNetwork, latentCapabilities, looksLikeHandshake } from "./session.ts";
import { recordedStates, syntheticStates } from "./state-source.ts";

const DEFAULT_DIMENSIONS = 2048;
const DIMENSION_RANGE = { minimum: 2, maximum: 65_536 } as const;

const parameters = describe({
  state: choice(["think", "cache"], {
    doc: "Payload: hidden states (Think frames), or keys and values (Cache frames).",
    default: "think",
    source: "ryssroad/resonant.layer-chan.tun: pipeline inference sends Think frames",
  }),
  recording: {
    type: "file",
    optional: true,
    doc: `Real states to send instead of Gaussian ones: a .npy file of float16 or float32, with a row for each token, of at most ${RECORDING_LIMIT.bytes / 1e6} MB. Every node sends its rows in order, and then starts again.`,
    remedy: SAVE_RECORDING,
    limit: RECORDING_LIMIT,
  },
  dimensions: integer({
    doc: `Hidden state dimension. Default: that of the recording, or else ${DEFAULT_DIMENSIONS}.`,
    ...DIMENSION_RANGE,
    optional: true,
    source: "ryssroad/resonant.layer-chan.tun, python/send_think.py: a hidden state of 2048",
  }),
  precision: choice([...PRECISIONS, "adaptive"], {
    doc: "Precision of transmitted elements: 16 bits, or 8 or 4 with a scale for each 32. adaptive: the finest precision whose measured transfer time keeps up with the state rate.",
    default: "f16",
    source: "ryssroad/resonant.layer-chan.tun: Think frames are F16; it plans to choose by the link's quality",
  }),
  tokens: integer({
    doc: "Tokens per state; each adds one vector of `dimensions` elements.",
    minimum: 1,
    maximum: 4096,
    default: 8,
    source: "own choice: about 30 frames per state",
  }),
  frame: quantity("size", {
    tuning: { values: ["640 B", "1232 B", "4096 B", "16384 B"] },
    doc: "Maximum frame size; must fit one datagram.",
    minimum: 640,
    maximum: 65_536,
    default: "1232 B",
    source: "RFC 8200, clause 5: a packet of 1280 B passes everywhere; IPv6 and UDP headers take 48 B",
  }),
  parity: {
    tuning: { presets: [{}, { data: 16, parity: 2 }, { data: 8, parity: 2 }, { data: 4, parity: 2 }] },
    type: "one-of",
    doc: "Reed–Solomon parity over frames.",
    options: [
      choice(["none"], { doc: "No parity." }),
      {
        type: "group",
        doc: "FEC blocks of data frames followed by parity frames.",
        members: {
          data: integer({ doc: "Data frames per block.", minimum: 1, maximum: 255 }),
          parity: integer({ doc: "Parity frames per block.", minimum: 1, maximum: 255 }),
        },
      },
    ],
    default: "none",
    source: "ryssroad/resonant.layer-chan.tun: forward error correction is on its road map, not in use",
  },
  transport: choice(["udp", "tcp", "quic"], {
    doc: "Per-hop transport. udp: one datagram per frame, with NACKs. tcp, quic: acknowledged packets, retransmitted on loss detection; head-of-line blocking affects all streams with tcp, one stream with quic.",
    default: "udp",
    source: "RFC 9002 and RFC 8985 (losses, the same for both), RFC 9293 and RFC 9000 (order)",
  }),
  retransmit: flag({
    tuning: { values: [false, true], when: { transport: "udp" } },
    doc: "Whether receivers NACK missing frames and ACK complete streams; otherwise fire and forget.",
    default: true,
    source: "own choice: what senders of streams usually do",
  }),
  answerAfter: quantity("time", {
    tuning: { values: ["10 ms", "50 ms", "200 ms", "1 s"], when: { retransmit: true } },
    doc: "Idle time in a stream after which its receiver reports missing frames.",
    minimum: 1,
    default: "200 ms",
    source: "own choice: a few of the longest frames at 250 kbit/s (41 ms)",
  }),
  retryAfter: quantity("time", {
    tuning: { values: ["50 ms", "250 ms", "1 s", "4 s"], when: { retransmit: true } },
    doc: "Timeout before the sender probes for an ACK; doubles each time.",
    minimum: 1,
    default: "1 s",
    source: "RFC 6298, clause 2: TCP's initial RTO",
  }),
  attempts: integer({
    doc: "Probes before a stream is abandoned.",
    minimum: 1,
    maximum: 16,
    default: 6,
    source: "own choice: 127 s with the default wait",
  }),
  streams: integer({
    tuning: { values: [1, 2, 4] },
    doc: "Concurrent streams per node, interleaved round-robin.",
    minimum: 1,
    maximum: 64,
    default: 2,
    source: "own choice: avoids head-of-line blocking between states",
  }),
  compress: flag({
    doc: "Whether bodies are compressed with zstd where that makes them smaller.",
    default: false,
    source: "own choice: float16 hidden states hardly compress",
  }),
  seal: flag({
    doc: "Whether frames are sealed with XChaCha20-Poly1305, 16 bytes a frame; then no plaintext is sent or accepted. The key is derived from the seed, so it is only as secret as the seed.",
    default: false,
    source: "own choice: as the published examples",
  }),
});

type Settings = Values<typeof parameters>;

/**
 * Reads the recording, if there is one.
 * @throws ProtocolSettingError if it is unusable, or does not fit the other settings
 */
function openRecording(settings: Settings, { text }: Pick<ProtocolContext, "text">): Recording | undefined {
  if (settings.recording === undefined) return undefined;
  if (text === undefined)
    throw new ProtocolSettingError("files cannot be read outside a scenario", ["recording"], "leave it out");
  const recording = readRecording(text(settings.recording));
  const { rows, dimensions } = recording;
  const { minimum, maximum } = DIMENSION_RANGE;
  if (dimensions < minimum || dimensions > maximum)
    throw new ProtocolSettingError(
      `the length of the array's rows is ${dimensions}, not ${minimum} to ${maximum}`,
      ["recording"],
      "save a row for each token",
    );
  if ((settings.dimensions ?? dimensions) !== dimensions)
    throw new ProtocolSettingError(
      `the recording has ${dimensions} dimensions, not ${settings.dimensions}`,
      ["dimensions"],
      "leave out dimensions",
    );
  if (settings.tokens > rows)
    throw new ProtocolSettingError(
      `a state has ${settings.tokens} tokens, but the recording has only ${rows}`,
      ["tokens"],
      `write tokens: ${rows}, or record a longer text`,
    );
  return recording;
}

/** The number of elements per token. */
export function latentDimensions(settings: Settings, context: Pick<ProtocolContext, "text">): number {
  return openRecording(settings, context)?.dimensions ?? settings.dimensions ?? DEFAULT_DIMENSIONS;
}

/** How states are split into frames, and the size of the largest state: with `adaptive` precision, that is a float16 one. */
function planFrames(settings: Settings, context: ProtocolContext) {
  const { state, frame, transport, parity, seal, tokens } = settings;
  const plan: ChunkPlan = {
    frameBytes: transport === "udp" ? frame : frame - PACKET_OVERHEAD_BYTES,
    kind: state,
    parity: parity === "none" ? undefined : parity,
    seal,
  };
  const dimensions = latentDimensions(settings, context);
  const elements = dimensions * tokens;
  const precision = settings.precision === "adaptive" ? "f16" : settings.precision;
  const stateBytes = Math.ceil((elements * GROUP_BYTES[precision]) / GROUP_ELEMENTS);
  return { plan, dimensions, elements, stateBytes, frames: frameCounts(plan, elements, precision) };
}

function build(settings: Settings, context: ProtocolContext): Protocol {
  // Throws unless the gateway is the only subscriber.
  resolveRoute("tree", context);
  const { tokens, precision, compress, seal, streams } = settings;
  const { plan, dimensions, elements, frames } = planFrames(settings, context);
  const bufferBytes = streams * frames.bytesMax;
  // Reed–Solomon must be able to encode a parity block, and the states must fit a receiver's buffer.
  const { parity } = settings;
  if (parity !== "none" && parity.data + parity.parity > SHARDS_MAX)
    throw new ProtocolSettingError(
      `${parity.data} data and ${parity.parity} parity frames exceed the code's limit of ${SHARDS_MAX}`,
      ["parity"],
      "make blocks smaller",
    );
  if (bufferBytes > LINK_LIMITS.bytesMax)
    throw new ProtocolSettingError(
      `${streams} concurrent states need ${bufferBytes} bytes of frames; a receiver holds ${LINK_LIMITS.bytesMax}`,
      ["tokens"],
      "make states smaller, or send fewer streams at a time",
    );
  const key = context.networkKey ?? streamKey("latent-stream", "encoder");
  const recording = openRecording(settings, context);
  const frameElements = chunkElements(plan, precision === "adaptive" ? "q4" : precision);
  const network: LatentNetwork = {
    ...plan,
    key,
    states: recording
      ? recordedStates(recording, tokens)
      : syntheticStates({ key, elements, frameElements, isRounded: precision !== "f16" }),
    precision,
    retransmits: settings.retransmit,
    transport: settings.transport,
    nackDelayUs: settings.answerAfter,
    probeTimeoutUs: settings.retryAfter,
    attempts: settings.attempts,
    streams,
    bufferBytes,
    compresses: compress,
    capabilities: latentCapabilities(dimensions, compress, seal, precision === "q4" || precision === "adaptive"),
  };
  return {
    needs: { routes: true },
    sampleWork: { operations: 0, bytes: 0 },
    frameName: packetName,
    isSetUp: looksLikeHandshake,
    create: (host) => new LatentNode(host, network),
    restore: (host, state) => new LatentNode(host, network, state as unknown as LatentNodeState),
  };
}

/** Explains the size of a state, and what is not modelled, beside the results. */
function notes(settings: Settings, context: ProtocolContext): string[] {
  const { stateBytes, frames } = planFrames(settings, context);
  const parityText = frames.parity === 0 ? "" : `, and ${frames.parity} of parity`;
  const lines = [`A state of ${stateBytes} bytes travels in ${frames.data} frames, a HEAD and a TAIL${parityText}.`];
  const recording = openRecording(settings, context);
  if (recording !== undefined)
    lines.push(
      `Every node repeats a recording of ${recording.rows} × ${recording.dimensions} values. Rounding errors are measured against its float16 form.`,
    );
  else if (settings.precision !== "f16")
    lines.push(
      "States are Gaussian. Real ones have outliers and larger rounding errors: measure them with a recording.",
    );
  if (settings.transport !== "udp")
    lines.push(
      `Each packet has ${PACKET_OVERHEAD_BYTES} bytes of numbering and checksum; TCP adds 12 over UDP. QUIC's own handshake and encryption are not counted, and there is no congestion control.`,
    );
  return [...lines, "A completed stream counts as a delivery; the neural network's computation is not modelled."];
}

/** Descriptions of the counters that nodes increment with `host.note`. */
const STREAM_COUNTERS = {
  agreed: "a handshake succeeded",
  "asked-again": "a missing stream frame was requested",
  coarser:
    "a node switched to fewer bits per element, because sending a state took longer than the interval between states",
  finer: "a node switched to more bits per element, because states would still arrive in time",
  incomplete: "a stream was aborted by its sender or receiver",
  "no-session": "data was rejected because no handshake preceded it",
  rounded: "a state arrived with elements rounded in transit",
  recovered: "a stream frame was recovered from parity",
  "sent-again": "a stream frame was retransmitted",
  "space-mismatch": "a neighbour uses a different embedding space, so nothing is exchanged with it",
} as const satisfies Facts;

export const latentStream = defineProtocol({
  summary: "Sends a hidden state for every sample, as a stream of V-Frames with retransmission, parity, or both.",
  source: "ryssroad/resonant.layer-chan.tun: pipeline inference, sessions, V-Frames; parity from its road map",
  parameters,
  profile: { transport: "v-streams", dissector: "resonance" },
  route: () => "tree",
  inactiveSettings: ({ retransmit, transport }) => [
    [
      !retransmit && transport === "udp",
      ["answerAfter", "retryAfter", "attempts"],
      "nothing is retransmitted (retransmit: false)",
    ],
  ],
  build,
  notes,
  diagnosticTraits: (settings, context) => ({
    needsHandshake: true,
    stream:
      settings.precision === "adaptive"
        ? undefined
        : {
            sampleBytes: planFrames(settings, context).stateBytes,
            packetBytes: settings.frame,
            hasWindow: settings.transport !== "udp",
          },
  }),
  heartbeats: () => [{ everyUs: "sample", carriedBy: "messages" }],
  facts: { ...FORWARDING_COUNTERS, ...CROWDED_OUT_COUNTER, ...STREAM_COUNTERS },
});
