/**
 * Entry point resonance-sim/node: a program's samples, deliveries and storage. The simulator puts its own module in its place. This one
 * lets the same program run on a real network: samples come from standard input, one number a line, and deliveries are printed.
 */
import { hostname } from "node:os";
import { createInterface } from "node:readline";
import type { NodeApi, Sample } from "./platform/node/guests/program/node-api.ts";

export type { Sample };

let latest: Sample | undefined;
let listeners: ((sample: Sample) => void)[] | undefined;

/** Begins on first use, so that a program without a sensor leaves its input alone. */
function readSamples(): NonNullable<typeof listeners> {
  if (listeners !== undefined) return listeners;
  createInterface({ input: process.stdin }).on("line", (line) => {
    if (line.trim() === "") return;
    if (!Number.isFinite(Number(line))) throw new Error(`Standard input: found "${line}", expected a number.`);
    latest = { value: Number(line), timestampMs: Date.now(), ordinal: (latest?.ordinal ?? -1) + 1 };
    for (const listener of listeners!) listener(latest);
  });
  listeners = [];
  return listeners;
}

const outside: NodeApi = {
  name: hostname(),
  isGateway: false,
  address: "127.0.0.1",
  gateway: "127.0.0.1",
  neighbours: () => [],
  onSample: (listener) => void readSamples().push(listener),
  position: () => undefined,
  batteryLeft: () => undefined,
  codec: {
    encode(value) {
      const bytes = Buffer.alloc(4);
      bytes.writeFloatBE(value);
      return bytes;
    },
    decode: (bytes) => (bytes.length === 4 ? Buffer.from(bytes).readFloatBE() : undefined),
    change: (value, sent) => Math.abs(value - sent),
  },
  NO_SAMPLE: -1,
  published() {},
  record() {},
  deliver: (origin, timestampMs, value) => console.log(origin, timestampMs, value),
  storage: new Map(),
  always: (property, isTrue) => console.assert(isTrue, "%s", property),
  sometimes() {},
};

/** The node, and its place in the network. */
export const { name, isGateway, address, gateway, neighbours, position, batteryLeft } = outside;
/** Its sensor, and the record of what is sent and what arrives. */
export const { onSample, codec, published, deliver, record, NO_SAMPLE } = outside;
/** What survives a power cut, and the assertions that `--check` and `hunt` test. */
export const { storage, always, sometimes } = outside;
