import type { CodeTable } from "./definition.ts";

export const SETTLING_CODES = {} as const satisfies CodeTable;
