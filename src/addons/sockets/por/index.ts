/** Runs the published Proof-of-Resonance engine and interprets its figures. */
export { type ChainQuestion, type ChainStudy, studyChains } from "./chain-study.ts";
export { type GainStudy, type SoloAnswer, studyGain, type TurnsAnswer } from "./gain-study.ts";
export { chainAnswer, gainAnswer, vectorAnswer } from "./por-answer.ts";
export { readSoloAnswers, readTurnsAnswers, readVectors } from "./read-inputs.ts";
export { studyVectors, type VectorQuestion, type VectorStudy } from "./vector-study.ts";
