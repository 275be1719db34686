import type { CodeTable } from "./definition.ts";

export const STUDY_CODES = {} as const satisfies CodeTable;
