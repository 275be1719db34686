/** Static networks that report to a sink. */
import type { Questions, Studies } from "../definition.ts";

export const STATIC_QUESTIONS = {} satisfies Questions;

export const STATIC_STUDIES = {} satisfies Studies;
