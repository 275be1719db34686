import type { CodeTable } from "./definition.ts";

export const SETUP_CODES = {} as const satisfies CodeTable;
