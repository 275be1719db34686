/** The experiments behind docs/findings.md. */

import type { Questions, Studies } from "./definition.ts";
import { ENCODER_STUDIES } from "./definitions/encoders.ts";
import { MESH_QUESTIONS, MESH_STUDIES } from "./definitions/mesh.ts";
import { PART_STUDIES } from "./definitions/parts.ts";
import { STATIC_QUESTIONS, STATIC_STUDIES } from "./definitions/static.ts";

export const QUESTIONS: Questions = { ...MESH_QUESTIONS, ...STATIC_QUESTIONS };

export const STUDIES = { ...PART_STUDIES, ...ENCODER_STUDIES, ...MESH_STUDIES, ...STATIC_STUDIES } satisfies Studies;

export type StudyName = keyof typeof STUDIES;
