/** Derives the time of one encoding for results that did not store it. */

import type { Metrics } from "../result/result.ts";

type Stages = Partial<
  Pick<Metrics, "encodingS" | "encodingComputeS" | "encodingWakeUpS" | "latencyS" | "updateLatencyS">
>;

/** Up to 0.17.0, the mean stages of the latency also counted the heartbeats, which encode nothing. */
export function withEncodingTime<Run extends Stages>(run: Run): Run {
  const { encodingS, encodingComputeS, encodingWakeUpS, latencyS, updateLatencyS } = run;
  if (encodingS !== undefined || !encodingComputeS) return run;
  const perUpdate = latencyS && updateLatencyS ? latencyS.count / updateLatencyS.count : 1;
  return { ...run, encodingS: (encodingComputeS + (encodingWakeUpS ?? 0)) * perUpdate };
}
