/** A ready-made reading codec for custom protocols. */
import { encodeScalar, scalarCodec } from "../baseline/scalar-message.ts";

/** One reading of a node. */
export interface Reading {
  /** The name of the node that measured it. */
  readonly node: string;
  /** ms since the Unix epoch; with `node`, identifies the reading. */
  readonly timestampMs: number;
  readonly value: number;
  /** Remaining hops, 0 to 255. */
  readonly hopsLeft: number;
}

/**
 * Encodes a reading in 12 bytes plus the node's name, as `send-all` does.
 * @throws Error if a field does not fit
 */
export function encodeReading({ node, hopsLeft, ...fields }: Reading): Uint8Array {
  return encodeScalar({ ...fields, nodeId: node, ttl: hopsLeft });
}

/** Decodes a reading; `undefined` if malformed. */
export function decodeReading(frame: Uint8Array): Reading | undefined {
  const message = scalarCodec.decode(frame);
  if (message === undefined) return undefined;
  const { nodeId, timestampMs, value, ttl } = message;
  return { node: nodeId, timestampMs, value, hopsLeft: ttl };
}
