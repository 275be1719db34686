/** The experiments behind docs/findings.md and its short pages, in the order in which they run. */

import type { Studies } from "./definition.ts";
import { ASSUMPTION_STUDIES } from "./definitions/assumptions.ts";
import { CURVE_STUDIES } from "./definitions/curves.ts";
import { DRIFT_STUDIES } from "./definitions/drift.ts";
import { ENCODER_STUDIES } from "./definitions/encoders.ts";
import { MEANING_STUDIES } from "./definitions/meaning.ts";
import { PART_STUDIES } from "./definitions/parts.ts";
import { PHASE_LOCK_STUDIES } from "./definitions/phase-lock.ts";
import { PREDICTION_STUDIES } from "./definitions/predictions.ts";
import { SEARCH_STUDIES } from "./definitions/searches.ts";
import { SITE_STUDIES } from "./definitions/sites.ts";
import { SUMMED_STUDIES } from "./definitions/summed-changes.ts";
import { WHOLE_SYSTEM_STUDIES } from "./definitions/whole-system.ts";

export const STUDIES = {
  ...SITE_STUDIES,
  ...SEARCH_STUDIES,
  ...CURVE_STUDIES,
  ...DRIFT_STUDIES,
  ...SUMMED_STUDIES,
  ...ASSUMPTION_STUDIES,
  ...PREDICTION_STUDIES,
  ...PART_STUDIES,
  ...PHASE_LOCK_STUDIES,
  ...MEANING_STUDIES,
  ...ENCODER_STUDIES,
  ...WHOLE_SYSTEM_STUDIES,
} satisfies Studies;

export type StudyName = keyof typeof STUDIES;
