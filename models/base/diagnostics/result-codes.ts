import type { CodeTable } from "./definition.ts";

export const RESULT_CODES = {
  uncoded: {
    level: "warning",
    cause: "A version before 0.7.0 stored this warning as text only.",
    remedy: "Follow its text, or simulate again to get its code.",
  },
} as const satisfies CodeTable;
