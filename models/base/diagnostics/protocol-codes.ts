import type { CodeTable } from "./definition.ts";

export const PROTOCOL_CODES = {} as const satisfies CodeTable;
