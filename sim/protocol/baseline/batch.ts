/** Readings that wait to travel together: what the setting means to a protocol and to its reader. */

import { isSymbolic } from "../../base/symbols.ts";
import { US_PER_S } from "../../base/units.ts";
import { type ProtocolContext, ProtocolSettingError, type SignOfLife } from "../mesh/protocol-model.ts";
import { BATCH_BYTES_MAX, tellsTime } from "./payload.ts";
import { formOf, type PayloadChoice } from "./written-as.ts";

/** As the setting says it: `off`, or the age of the oldest reading at which a batch goes, µs. */
export type Batch = "off" | number;

/**
 * @returns `undefined` where each reading goes at once
 * @throws ProtocolSettingError where readings are to travel together that say nothing of their time
 */
export function batchUs({
  batch,
  payload,
}: {
  readonly batch: Batch;
  readonly payload: PayloadChoice;
}): number | undefined {
  if (batch !== "off" && !tellsTime(formOf(payload)))
    throw new ProtocolSettingError(
      "batched readings need timestamps, and a bare number has none",
      ["batch"],
      `write payload: ${payload === "float" ? "binary" : "compact"}, or batch: off`,
    );
  return batch === "off" ? undefined : batch;
}

/** How long a living node that sends every sample may be silent: batches follow each other within twice their time. */
export function everySampleSign(batch: Batch): SignOfLife {
  return { everyUs: batch === "off" ? "sample" : 2 * batch, carriedBy: "messages" };
}

/**
 * A sentence or two where readings wait.
 * @param room what a batch holds: as soon as it is full, it goes
 */
export function batchNotes(
  batch: Batch,
  context: Pick<ProtocolContext, "alarmOf" | "texts" | "quantities">,
  room: { readonly bytes: number } | { readonly readings: number } = { bytes: BATCH_BYTES_MAX },
): readonly string[] {
  if (batch === "off") return [];
  const full = "bytes" in room ? `they fill a message of ${room.bytes} bytes` : `there are ${room.readings} of them`;
  const what = isSymbolic(context) ? "Samples" : "Readings";
  const wait = `${what} wait up to ${batch / US_PER_S} s to travel together, or until ${full}.`;
  if (context.alarmOf === undefined) return [wait];
  return [`${wait} They are sent at once when a reading enters or leaves an alarm.`];
}
