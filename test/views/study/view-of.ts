import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import type { Study } from "../../../src/study/study.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";

/** A study's view under the default conclusion. */
export const viewOf = (study: Study) => buildStudyView(study, concludeStudy(study));
