/** Runs the published Proof-of-Resonance engine and interprets its figures. */
export { studyChains } from "./chain-study.ts";
export { studyGain } from "./gain-study.ts";
export { chainAnswer, gainAnswer, vectorAnswer } from "./por-answer.ts";
export { readSoloAnswers, readTurnsAnswers, readVectors } from "./read-inputs.ts";
export { studyVectors } from "./vector-study.ts";
