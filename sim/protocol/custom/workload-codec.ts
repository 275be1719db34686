/** The workload's codec for users' code: the bytes and the work of the built-in baselines, and a count of deliveries that bypass it. */
import { describe } from "../../../models/base/parameters.ts";
import { isSymbolic, type SampleSymbols } from "../../../models/base/symbolic-samples.ts";
import type { Codec, Host, PlainData, Work } from "../../host.ts";
import { FLOAT_CODEC, resolveSampleCodec, type SampleCodec } from "../baseline/payload.ts";
import { reportingWork } from "../baseline/report-rule.ts";
import { DEADBAND_PARAMETERS, type DeadbandSettings, isLabel } from "../baseline/window-codec.ts";
import { type ProtocolContext, ProtocolSettingError } from "../framework/protocol-model.ts";
import { CLASSIFICATION_NOTE } from "../semantic-filter/settings.ts";

export const CODEC_PARAMETERS = describe({
  of: {
    ...DEADBAND_PARAMETERS.of,
    doc: "For windows of a signal, what the codec compares and encodes: the samples (default), hand-made features, the encoder's vector, or the most likely state by the vector (label) or by the features (feature-label).",
  },
});

export const CODEC_COUNTERS = {
  "codec-bypassed": "a receiver used a text, quantities or a window that it had not decoded with the codec",
};

/** How a protocol's nodes encode their samples; empty for single readings. */
export interface Workload extends SampleSymbols {
  readonly samples?: SampleCodec | undefined;
  /** Of describing a sample and comparing it once; absent for single readings and generated traffic. */
  readonly work?: Work;
}

type CodecSettings = Pick<DeadbandSettings, "of">;

/**
 * Selects the codec for the scenario's samples.
 * @throws ProtocolSettingError for an `of` that does not fit the sensor, or windows without a trained encoder
 */
export function resolveWorkload({ of }: CodecSettings, context: ProtocolContext): Workload {
  const { options } = CODEC_PARAMETERS.of;
  if (of !== undefined && !options.includes(of))
    throw new ProtocolSettingError(`with windows, it is one of ${options.join(", ")}`, ["of"], "rename your setting");
  const samples = resolveSampleCodec({ of }, context);
  if (!isSymbolic(context)) return { samples };
  const { texts, quantities, signal, encoder, epochMs, audience } = context;
  // Without the rate limits and units, which apply only to built-in deadbands.
  const work = reportingWork({ of, delta: 0, batch: "off" }, { texts, quantities, signal, encoder, epochMs, audience });
  return { texts, quantities, signal, samples, work };
}

/** The codec's assumptions, for the results. */
export function workloadNotes({ of = "channels" }: CodecSettings, { signal }: ProtocolContext): string[] {
  if (signal === undefined) return [];
  const cost = `Its nodes pay for the codec's work on every window (of: ${of}), with one comparison.`;
  return isLabel(of) ? [cost] : [cost, CLASSIFICATION_NOTE];
}

/** A node's codec, with the check of what the node delivers. */
export interface NodeCodec {
  readonly codec: Codec;
  checkDelivery(origin: string, value: number): void;
}

/** A call of the codec with an invalid argument. */
export class CodecArgumentError extends TypeError {}

/** The numbers in a node's snapshot, any of which it may have decoded before it was restored. */
export function numbersIn(state: PlainData | undefined): number[] {
  if (typeof state === "number") return [state];
  const hasMembers = typeof state === "object" && state !== null && !(state instanceof Uint8Array);
  return hasMembers ? Object.values(state).flatMap(numbersIn) : [];
}

/**
 * Creates the codec of one node.
 * @param decodedSoFar returns the values that the node has decoded, to which the codec adds; not called for plain numbers
 */
export function createNodeCodec(workload: Workload, host: Host, decodedSoFar: () => Set<number>): NodeCodec {
  const { samples = FLOAT_CODEC } = workload;
  const decoded = isSymbolic(workload) ? decodedSoFar() : undefined;
  const checkDecoded = (value: number) => {
    if (decoded?.has(value) === false) host.note("codec-bypassed");
  };
  return {
    codec: {
      encode(value) {
        const bytes = samples.encodeBare(requireSample(value, workload), false);
        // A gateway takes no samples, so it would be expanding a code that it has received.
        if (host.isGateway) checkDecoded(value);
        return bytes;
      },
      decode(bytes) {
        // A program's arrays belong to another realm.
        if (!ArrayBuffer.isView(bytes)) throw new CodecArgumentError("the codec decodes bytes in a Uint8Array");
        const value = samples.decodeBare(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength), false);
        if (value !== undefined) decoded?.add(value);
        return value;
      },
      change: (value, sent) => samples.change(requireSample(value, workload), requireSample(sent, workload)),
    },
    checkDelivery(origin, value) {
      if (origin !== host.name && !Number.isNaN(value)) checkDecoded(value);
    },
  };
}

/** Our choice, as for a module's frames: far more than a generated message has. */
const TRAFFIC_BYTES_LIMIT = 1 << 24;

function requireSample(value: number, { samples, texts, quantities, signal }: Workload): number {
  const limit = signal?.count ?? texts?.texts.length ?? (quantities ? Infinity : TRAFFIC_BYTES_LIMIT);
  const isCode = Number.isSafeInteger(value) && value >= 0 && value < limit;
  if (samples === undefined ? typeof value === "number" : isCode) return value;
  const remedy = signal && value < 0 ? ": a decoded window is only a state, so forward the bytes received" : "";
  throw new CodecArgumentError(`the codec takes the value of a sample, not ${String(value)}${remedy}`);
}
