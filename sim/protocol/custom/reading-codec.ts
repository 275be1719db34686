/** A ready-made reading codec for custom protocols. */
import { catchExpected } from "../../../models/base/codec-errors.ts";
import type { Codec } from "../../host.ts";
import {
  decodeScalar,
  encodeScalar,
  ScalarMessageError,
  scalarCodec,
  type ValueCodec,
} from "../gossip/scalar-message.ts";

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
 * @param codec `host.codec`, whose bytes replace the 4 of the value, so that the message carries any workload
 * @throws Error if a field does not fit
 */
export function encodeReading({ node, hopsLeft, ...fields }: Reading, codec?: Codec | number): Uint8Array {
  return encodeScalar({ ...fields, nodeId: node, ttl: hopsLeft }, asLastField(codec));
}

/** Decodes a reading, with `host.codec` if it was encoded with that; `undefined` if malformed. */
export function decodeReading(frame: Uint8Array, codec?: Codec | number): Reading | undefined {
  const values = asLastField(codec);
  const message = values
    ? catchExpected([ScalarMessageError], () => decodeScalar(frame, values))
    : scalarCodec.decode(frame);
  if (message === undefined) return undefined;
  const { nodeId, timestampMs, value, ttl } = message;
  return { node: nodeId, timestampMs, value, hopsLeft: ttl };
}

function asLastField(codec: Codec | number | undefined): ValueCodec | undefined {
  // `frames.map(decodeReading)` passes an index.
  if (typeof codec !== "object") return undefined;
  return {
    bytes: (value) => codec.encode(value),
    fromBytes: (bytes) => ({ value: codec.decode(bytes), length: bytes.length }),
  };
}
