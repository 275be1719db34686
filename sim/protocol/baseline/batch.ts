/** The `batch` setting, which sends several readings in one message. */

import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { Host } from "../../host.ts";
import { type Heartbeat, type ProtocolContext, ProtocolSettingError } from "../framework/protocol-model.ts";
import { countAlarms } from "../semantic-filter/crossings.ts";
import { heartbeatDelayUs } from "../semantic-filter/report-rate-limit.ts";
import { BATCH_BYTES_MAX, hasTimestamp, type PayloadChoice, toPayloadForm } from "./payload.ts";

/** `off`, or the age of the oldest reading at which a batch is sent, µs. */
export type Batch = "off" | number;

/**
 * The batching delay, or `undefined` if batching is off.
 * @throws ProtocolSettingError if batching is on and the payload has no timestamp
 */
export function batchUs(settings: { readonly batch: Batch; readonly payload: PayloadChoice }): number | undefined {
  const { batch, payload } = settings;
  if (batch !== "off" && !hasTimestamp(toPayloadForm(payload)))
    throw new ProtocolSettingError(
      "batched readings need timestamps, and a bare number has none",
      ["batch"],
      `write payload: ${payload === "float" ? "binary" : "compact"}, or batch: off`,
    );
  return batch === "off" ? undefined : batch;
}

/**
 * The share of its delay and of its capacity at which a node's first batch is sent. Nodes that boot together would otherwise send all their
 * batches at the same moments, so the first falls at the point of the first heartbeat.
 */
export function firstBatchShare(host: Host, delayUs: number): number {
  return heartbeatDelayUs(host, delayUs) / delayUs;
}

/** Longest gap between messages of a node that sends every sample: twice the batching delay. */
export function everySampleHeartbeat(batch: Batch): Heartbeat {
  if (batch === "off") return { everyUs: "sample", carriedBy: "messages" };
  return { everyUs: 2 * batch, carriedBy: "messages", isBatched: true };
}

/**
 * Describes batching for the user.
 * @param capacity size at which a batch is sent early
 */
export function batchNotes(
  batch: Batch,
  context: Pick<ProtocolContext, "alarmOf" | "texts" | "quantities" | "signal">,
  capacity: { readonly bytes: number } | { readonly readings: number } = { bytes: BATCH_BYTES_MAX },
): readonly string[] {
  if (batch === "off") return [];
  const full =
    "bytes" in capacity
      ? `they fill a message of ${capacity.bytes} bytes`
      : `the batch holds ${capacity.readings} readings`;
  const what = isSymbolic(context) ? "Samples" : "Readings";
  const wait = `${what} are batched for up to ${batch / US_PER_S} s, or until ${full}.`;
  if (countAlarms(context) === 0) return [wait];
  return [`${wait} They are sent at once when a reading enters or leaves an alarm.`];
}
