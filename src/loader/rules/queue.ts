/** Lengthens the IEEE 802.15.4 queue of each row whose packets have many fragments. */

import { QUEUED_PACKETS } from "../../../sim/net/fragment-count.ts";
import { SettingsDecoder } from "../../scenario/decode.ts";
import { scenarioDescription } from "../../scenario/description.ts";
import { isNetworkOverride } from "../../scenario/network-overrides.ts";
import { neededQueueFrames } from "../../scenario/transmit-queue.ts";
import type { Site } from "../site.ts";

export function deriveQueues(site: Site): void {
  const settings = { ...site.settings, epochMs: site.epochMs };
  for (const row of site.rows) {
    if (!isNetworkOverride(row.kind, "radio") || row.invalidKeys.length > 0 || !row.leavesRadioOpen("queue")) continue;
    const encoder = row.encoder && new SettingsDecoder().decode(scenarioDescription.settings.encoder, row.encoder);
    const queue = neededQueueFrames(settings, { ...row.settings, kind: row.kind, radio: row.radio, encoder });
    if (queue === undefined) continue;
    const reason = `room for ${QUEUED_PACKETS} of its longest packets, of ${queue / QUEUED_PACKETS} frames each`;
    site.derive(row.path("radio", "queue"), queue, reason);
  }
}
