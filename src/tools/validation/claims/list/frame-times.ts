/** Times V-Frames on this machine: encoding, decoding and a loopback round trip. */
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { Agent, createServer, type IncomingMessage, request } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { decodeFrame } from "../../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../../sim/protocol/resonance/v-frames/encode.ts";
import { readMessage, tensorValues, think } from "../../../../../sim/protocol/resonance/v-frames/message.ts";
import { f16Slice } from "../../../../../sim/protocol/resonance/v-frames/tensor.ts";
import type { Found } from "../claim.ts";
import { typical } from "../trials.ts";

const VALUES = Float32Array.from({ length: 2048 }, (_, i) => (i % 256) / 256 - 0.5);
const LOOPBACK = "127.0.0.1";
/** Measured rounds, preceded by as many warm-up rounds. */
const ROUNDS = 30;
/** Frames per round. Each round's median is used, to resist load from other processes. */
const FRAMES_PER_ROUND = 50;

const message = think(f16Slice(VALUES, [1, VALUES.length]));
const encoded = (frameSeq: number) =>
  encodeFrame({ ...message, streamId: 1, frameSeq: BigInt(frameSeq), spaceHash32: 0, modality: 0 });

export const encodingMs = (): Promise<Found> => timed(encoded);

export function decodingMs(): Promise<Found> {
  const bytes = encoded(0);
  return timed(() => decodeFrame(bytes));
}

/** Time to encode a frame, send it by UDP over loopback, decode it and receive a one-byte reply. */
export async function loopbackMs(): Promise<Found> {
  const [sender, receiver] = await Promise.all([bound(), bound()]);
  receiver.on("message", (bytes, from) => {
    const read = readMessage(decodeFrame(bytes));
    if (read.kind === "think" && tensorValues(read.hidden).length === VALUES.length)
      receiver.send(Uint8Array.of(1), from.port, from.address);
  });
  try {
    return await timed(async (ordinal) => {
      const values = f16Slice(VALUES, [1, VALUES.length]);
      const frame = { ...think(values), streamId: 1, frameSeq: BigInt(ordinal), spaceHash32: 0, modality: 0 } as const;
      const answered = once(sender, "message", { signal: AbortSignal.timeout(5000) });
      sender.send(encodeFrame(frame), receiver.address().port, LOOPBACK);
      await answered;
    });
  } finally {
    sender.close();
    receiver.close();
  }
}

/** The time of the same exchange as JSON over an open HTTP connection, divided by that of a frame. */
export async function jsonAgainstFrame(): Promise<Found> {
  const frame = await loopbackMs();
  const json = await jsonLoopbackMs();
  return { value: json.value / frame.value, low: json.low / frame.high, high: json.high / frame.low, over: json.over! };
}

async function jsonLoopbackMs(): Promise<Found> {
  const server = createServer(async (request, response) => {
    const values: unknown = JSON.parse(await text(request));
    response.end(Array.isArray(values) && values.length === VALUES.length ? "1" : "");
  });
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  server.listen(0, LOOPBACK);
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  try {
    return await timed(async () => {
      const sent = request({ agent, host: LOOPBACK, port, method: "POST", signal: AbortSignal.timeout(5000) });
      sent.end(JSON.stringify(Array.from(VALUES)));
      const [response] = (await once(sent, "response")) as [IncomingMessage];
      await text(response);
    });
  } finally {
    agent.destroy();
    server.close();
  }
}

async function bound(): Promise<Socket> {
  const socket = createSocket("udp4");
  socket.bind(0, LOOPBACK);
  await once(socket, "listening");
  return socket;
}

async function timed(act: (ordinal: number) => unknown): Promise<Found> {
  const medians: number[] = [];
  for (let round = 0; round < 2 * ROUNDS; round++) {
    const times: number[] = [];
    for (let i = 0; i < FRAMES_PER_ROUND; i++) {
      const start = performance.now();
      await act(round * FRAMES_PER_ROUND + i);
      times.push(performance.now() - start);
    }
    medians.push(times.sort((a, b) => a - b)[FRAMES_PER_ROUND >> 1]);
  }
  return typical(medians.slice(ROUNDS), `${ROUNDS} rounds of ${FRAMES_PER_ROUND} frames`);
}
