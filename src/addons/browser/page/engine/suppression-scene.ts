/** Finds a run that shows what too high a threshold misses. */
import { count } from "../../../../../models/base/number-format.ts";
import { formatAssignment } from "../../../../scenario/sweep/format-value.ts";
import type { ArmSummary } from "../../../../views/protocols/arm-summary.ts";
import {
  type AdviceResult,
  findLossyThreshold,
  isWithin,
  lossyThresholdText,
  SUPPRESSION_PROTOCOL,
  thresholdText,
} from "../../../advise/page-api.ts";
import type { AdviceView } from "../messages.ts";
import type { SimulatedRuns } from "./scenes.ts";

/** Returns a run in which Resonance suppresses enough to miss an alarm, paired with the best other protocol. */
export function suppressionScene(advice: AdviceResult, { asked: spec, seeds }: SimulatedRuns): AdviceView["silence"] {
  const lossy = findLossyThreshold(advice);
  const suppressing = advice.best.find(({ arm }) => arm.protocol === SUPPRESSION_PROTOCOL);
  const rival = advice.best.find(({ arm }) => arm.protocol !== SUPPRESSION_PROTOCOL);
  if (lossy === undefined || suppressing === undefined || rival === undefined) return null;
  const set = [...(spec.set ?? []), formatAssignment(lossy.path, lossy.value)];
  const unlike = [describeDeviation(advice, suppressing, lossy.delta), ...describeLogCoverage(advice)].join(" ");
  return {
    words: lossyThresholdText(lossy, advice.question.sensorUnit),
    scene: { asked: { ...spec, seed: seeds[0], set, unlike }, protocols: [SUPPRESSION_PROTOCOL, rival.arm.protocol] },
  };
}

/** "Unlike the advice, Resonance sends changes above 0.2 °C here, not changes above 0.1 °C." */
function describeDeviation({ question, adviceFor }: AdviceResult, suppressing: ArmSummary, delta: number): string {
  const own = adviceFor(suppressing);
  const [here, there] = [{ ...own, delta }, own].map((settings) => thresholdText(settings, question));
  return `Unlike the advice, ${suppressing.named.name} sends ${here} here, not ${there}.`;
}

/** Notes how many of the log's alarms the animation covers, unless it covers all. */
function describeLogCoverage({ question, parts }: AdviceResult): readonly string[] {
  const { alarms } = question.readings;
  const covered = alarms.filter(({ startUs }) => isWithin(parts, startUs));
  if (covered.length === alarms.length) return [];
  return [`It replays part of the log, with ${count(covered.length)} of its ${count(alarms.length)} alarms.`];
}
