/** Lets a transmit queue whose length is left out grow with the packets that its node sends, whatever the protocol. */

import { QUEUED_PACKETS } from "../../../sim/net/fragment-count.ts";
import { isSettings } from "../../scenario/shape.ts";
import type { Site } from "../site.ts";

export function deriveQueues(site: Site): void {
  if (!("queuePackets" in site.settings.radio)) return;
  const isOpen = (key: string): boolean => site.isOpen(["radio", key]);
  const withOwnRadio = site.rows.filter(({ entry }) => isSettings(entry.radio));
  // A row's own radio is merged with the written one, so it inherits nothing that is derived.
  for (const row of withOwnRadio.filter(
    (each) => each.leavesRadioOpen("queue") && each.leavesRadioOpen("queuePackets"),
  ))
    site.set(row.path("radio", "queuePackets"), QUEUED_PACKETS);
  if (isOpen("queue") && isOpen("queuePackets")) site.set(["radio", "queuePackets"], QUEUED_PACKETS);
}
