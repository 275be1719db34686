import type { CodeTable } from "./definition.ts";

export const LOSS_CODES = {
  "queue-full": {
    level: "warning",
    cause: "Under half of the messages arrived, and frames found their queue full.",
    remedy: "Send less at once, or raise `radio.queue`. If the overload lasts, send less often.",
  },
  "unreached-destinations": {
    level: "warning",
    cause: "None of the messages for some destinations arrived.",
    remedy: "Follow one with `explain --message`. For a flood, check `ttl`.",
  },
  "cell-full": {
    level: "warning",
    cause: "Frames came faster than their TSCH cell recurs, and over 5 % of the deliveries are missing.",
    remedy: "Shorten the slotframe that the warning names, or send less often.",
  },
  "not-synchronised": {
    level: "warning",
    cause: "TSCH nodes could not send while they scanned, and over 5 % of the deliveries are missing.",
    remedy:
      "If they lost synchronisation, lengthen `radio.listening.keepAlive`. Otherwise shorten `beaconInterval`, or lengthen `warmup`.",
  },
  "low-pdr": {
    level: "warning",
    cause:
      "Under half of the expected deliveries took place, and no other warning accounts for that. It is a note if `verdict` asks only about PDR or throughput.",
    remedy: "Remove the most frequent cause of loss, which the warning names. If there is none, check `audience`.",
  },
} as const satisfies CodeTable;
