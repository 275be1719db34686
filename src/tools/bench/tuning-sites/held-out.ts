/** Runs tuned settings on sites that differ a little from the one that was written, and that no search has seen. */
import { streamKey, uniform } from "../../../../models/base/random.ts";
import { meanOf } from "../../../../models/base/sums.ts";
import type { StudyPlan } from "../../../features/sweep/study-plan.ts";
import { relayFaultInWarmup } from "../../../features/variations/common-faults.ts";
import { run } from "../../../run/run.ts";
import { printQuantity } from "../../../scenario/quantity.ts";
import { valueAt } from "../../../scenario/shape.ts";
import { toSweptValue } from "../../../scenario/sweep/format-value.ts";
import { countSeedsMissing, poseQuestion } from "../../../study/conclusion/index.ts";
import { runAsStudy } from "../../../study/single-run-study.ts";
import type { Parameters, Study } from "../../../study/study.ts";

const HELD_OUT_SITES = 40;
/** Choices with and without conditions share this length, which covers RPL's slowest timer. */
const LENGTH = { duration: "15 h", warmup: "5 h" };

/** Draws the path loss within ±4 dB, a third to three times the alarms, up to 10 % of bursty loss, and a failed relay in one site of four. */
function drawSite(plan: StudyPlan, seed: string, index: number): Parameters {
  const { settings } = plan.open(LENGTH).scenario;
  const draw = (at: number): number => uniform(streamKey(seed, "site"), at);
  const gapUs = Number(valueAt(settings, ["sensor", "episode", "every"])) * 3 ** (2 * draw(1) - 1);
  return {
    "channel.pathLoss.referenceLoss": `${(settings.channel!.pathLoss.referenceLoss + 8 * draw(0) - 4).toFixed(2)} dB`,
    "sensor.episode.every": printQuantity("time", Math.round(gapUs)),
    "channel.loss": toSweptValue({ kind: "gilbert-elliott", rate: `${(10 * draw(2)).toFixed(2)} %`, burst: "200 ms" }),
    ...(index % 4 === 0 && { faults: toSweptValue([relayFaultInWarmup(settings.warmup)]) }),
  };
}

/** Returns, by protocol, the lifetime on the written site and the share of the held-out sites on which all limits hold. */
export function measureHeldOut(plan: StudyPlan, site: string, freshSeeds: number) {
  const runOn = (seed: string, changes: Parameters = {}): Study => {
    const { scenario, text } = plan.open(LENGTH, changes, seed);
    return runAsStudy(run(scenario, text).result);
  };
  const written = Array.from({ length: freshSeeds }, (_, i) => runOn(`${site}/fresh-${i}`));
  const heldOut = Array.from({ length: HELD_OUT_SITES }, (_, i) => `${site}/held-out-${i}`).map((seed, i) =>
    runOn(seed, drawSite(plan, seed, i)),
  );
  const { limits } = poseQuestion(written[0]);
  return written[0].arms.map(({ protocol }, at) => ({
    protocol,
    days: Math.round(meanOf(written.map(({ arms }) => arms[at].worlds[0]!.lifeDays!.firstDead))),
    holdsPercent: 100 * meanOf(heldOut.map(({ arms }) => 1 - countSeedsMissing(arms[at], limits))),
  }));
}
