/** What the browser add-on uses of the adviser. It builds on the catalogues, so `index.ts`, which they load, cannot export it. */
export { inspectLogText } from "./draft/inspect-log.ts";
export { type AdviceInput, OptionError, parseAdviceInput, problemSentences } from "./logs/advice-options.ts";
export { adviceTable, buildPageAdvice } from "./logs/answer.ts";
export { NothingKnownError } from "./logs/evaluation.ts";
export { type AdviceResult, openLogQuestion, readLog, recommendProtocol } from "./logs/index.ts";
export { isWithin } from "./logs/log-parts.ts";
export { findLossyThreshold, lossyThresholdText, SUPPRESSION_PROTOCOL } from "./logs/lossy-threshold.ts";
export { tableColumns } from "./logs/recommendation.ts";
export { thresholdText } from "./logs/recommendation-text.ts";
export type { Stage, StageRequest, StageResult, StageRunner } from "./logs/stages.ts";
export { analyzeMesh, type MeshAnalysis } from "./mesh/index.ts";
export { readMeshText } from "./mesh/parse-mesh.ts";
export { formatMeshAssumptions, topologyQuestions, whyNotSimulated } from "./mesh/topology-text.ts";
