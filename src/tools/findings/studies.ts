/** The experiments behind docs/findings.md and its short pages, in the order in which they run. */

import type { Studies } from "./definition.ts";
import { ENCODER_STUDIES } from "./definitions/encoders.ts";
import { FOLLOW_UP_STUDIES } from "./definitions/follow-ups.ts";
import { SITE_STUDIES } from "./definitions/map.ts";
import { PART_STUDIES } from "./definitions/parts.ts";

export const STUDIES = { ...SITE_STUDIES, ...FOLLOW_UP_STUDIES, ...PART_STUDIES, ...ENCODER_STUDIES } satisfies Studies;

export type StudyName = keyof typeof STUDIES;
