import type { CodeTable } from "./definition.ts";

export const LOSS_CODES = {
  "queue-full": {
    level: "warning",
    cause: "Under half of the messages arrived, and frames found their queue full.",
    remedy: "Send less at once, or raise `radio.queue`.",
  },
} as const satisfies CodeTable;
