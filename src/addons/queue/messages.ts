/** The keys and messages that a sweep and its workers exchange. The server holds nothing that they cannot send again. */
import { Deserializer, Serializer } from "node:v8";
import { codeHashes } from "../../bundle/code-identity.ts";
import { sha256Hex } from "../../run/store/sha256.ts";
import { VERSION } from "../../run/version.ts";
import type { JobResult, SweepJob } from "../../study/job.ts";

/** The data of a BullMQ job. */
export interface JobMessage {
  readonly sweepId: string;
  /** The hash of the manifest of its input files. */
  readonly manifest: string;
  /** The encoded {@link SweepJob}, in Base64. */
  readonly job: string;
}

export interface ResultMessage {
  readonly id: string;
  readonly result: JobResult<SweepJob>;
}

export const PREFIX = "resonance";
/** The key of a compressed chunk of an input file, or of a manifest. */
export const chunkKey = (hash: string): string => `${PREFIX}:chunk:${hash}`;
/** The key of the set of job ids that a sweep awaits. Workers drop any other job, and the set expires if the sweep dies. */
export const leaseKey = (sweepId: string): string => `${PREFIX}:lease:${sweepId}`;
/** The key of a sweep's list of results. BullMQ's events would keep each result, and deliver it to every sweep. */
export const resultsKey = (sweepId: string): string => `${PREFIX}:results:${sweepId}`;

/** The interval of heartbeats and of a sweep's checks. Our choice. */
export const HEARTBEAT_MS = 1000;
/** A worker or server that is silent for this long counts as lost. Our choice. */
export const TIMEOUT_MS = 15_000;
/** A server that has not answered for this long is reported, before its workers count as lost. Our choice. */
export const SILENCE_MS = 10_000;
/** The lifetime of a lease, which also covers a sweep that is busy with planning. Our choice. */
export const LEASE_S = 60;
/** The time for which the server keeps input files and uncollected results. Our choice. */
export const RETENTION_S = 3600;

/** Names the queue by version, code and V8's wire format, so that another build never sees its jobs. */
export async function buildName(): Promise<string> {
  return `${VERSION}-${sha256Hex(JSON.stringify([await codeHashes(), encode(null)])).slice(0, 12)}`;
}

/** Encodes a value as threads do. JSON would lose Infinity, NaN, maps and typed arrays. */
export function encode(value: unknown): Buffer {
  // After `v8.serialize`, typed arrays would be views of the whole message.
  const serializer = new Serializer();
  serializer.writeHeader();
  serializer.writeValue(value);
  return serializer.releaseBuffer();
}

/** Reads what {@link encode} wrote. */
export function decode<Value>(bytes: Buffer): Value {
  const deserializer = new Deserializer(bytes);
  deserializer.readHeader();
  return deserializer.readValue();
}
