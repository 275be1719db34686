/** Finds runs with a missed alarm, so that a table can link to their animation. */
import { count } from "../../../reports/number.ts";
import type { Summary } from "../../../reports/protocols/summary.ts";
import type { Advised } from "../../library/advise/advised.ts";
import { moreSilence, moreSilenceWords, SILENT } from "../../library/advise/more-silence.ts";
import { isWithin } from "../../library/advise/parts.ts";
import { sentWords } from "../../library/advise/words.ts";
import { missedWorld } from "../../library/sweep/missed-world.ts";
import { assignmentOf } from "../../scenario/sweep/written.ts";
import type { AdviceShown, Asked, Scene } from "../messages.ts";

export interface Simulated {
  readonly asked: Asked;
  readonly seeds: readonly string[];
}

/**
 * Returns a run in which a protocol missed alarms, paired with one that missed fewer, if any; `null` if it missed none.
 * @param all best first
 */
export function sceneOf(one: Summary, all: readonly Summary[], { asked, seeds }: Simulated): Scene | null {
  const found = missedWorld(one, all, seeds);
  if (found === undefined) return null;
  const { seed, set, protocols } = found;
  return { asked: { ...asked, seed, set: [...(asked.set ?? []), ...set] }, protocols };
}

/** Returns a run in which Resonance suppresses enough to miss an alarm, paired with the best other protocol. */
export function silenceIn(advised: Advised, { asked, seeds }: Simulated): AdviceShown["silence"] {
  const more = moreSilence(advised);
  const silent = advised.best.find(({ arm }) => arm.protocol === SILENT);
  const beside = advised.best.find(({ arm }) => arm.protocol !== SILENT);
  if (more === undefined || silent === undefined || beside === undefined) return null;
  const set = [...(asked.set ?? []), assignmentOf(more.path, more.value)];
  const unlike = [unlikeAdvice(advised, silent, more.change), ...playedWords(advised)].join(" ");
  return {
    words: moreSilenceWords(more, advised.question.sensorUnit),
    scene: { asked: { ...asked, seed: seeds[0]!, set, unlike }, protocols: [SILENT, beside.arm.protocol] },
  };
}

/** "Unlike the advice, Resonance sends changes above 0.2 °C here, not changes above 0.1 °C." */
function unlikeAdvice({ question, adviceFor }: Advised, silent: Summary, change: number): string {
  const own = adviceFor(silent);
  const [here, there] = [{ ...own, change }, own].map((one) => sentWords(one, question));
  return `Unlike the advice, ${silent.named.name} sends ${here} here, not ${there}.`;
}

/** Notes how many of the log's alarms the animation covers, unless it covers all. */
function playedWords({ question, parts }: Advised): readonly string[] {
  const { alarms } = question.readings;
  const held = alarms.filter(({ startUs }) => isWithin(parts, startUs));
  if (held.length === alarms.length) return [];
  return [`It plays a part of the log, with ${count(held.length)} of its ${count(alarms.length)} alarms.`];
}
