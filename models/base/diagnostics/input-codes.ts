import type { CodeTable } from "./definition.ts";

export const INPUT_CODES = {} as const satisfies CodeTable;
