/** Compares an accelerator with the board's processor, from the points of the accelerator study. */
import type { Results } from "./summary.ts";

export const SLIM_LLAMA = "slim-llama";
export const wakingIn = (time: string) => `{kind: ${SLIM_LLAMA}, wakeUp: ${time}}`;
/** Four weights fill a byte, and a dense network spends two operations on each. */
const DENSE_OPERATIONS_PER_BYTE = 8;

/** Each model and sampling period at which the processor keeps up. Gains above 1 favour the accelerator. */
export function listGains({ accelerator: { points } }: Results, processor = SLIM_LLAMA, isDense = false) {
  const ofShape = points.filter(
    (one) => (Math.round(one.operations / one.modelBytes) === DENSE_OPERATIONS_PER_BYTE) === isDense,
  );
  return ofShape.flatMap((point) => {
    const cpu = ofShape.find(
      (one) => one.processor === "cpu" && one.every === point.every && one.operations === point.operations,
    );
    if (point.processor !== processor || cpu === undefined) return [];
    return { ...point, cpu, lifetimeGain: point.lifeDays / cpu.lifeDays, latencyGain: cpu.latencyS / point.latencyS };
  });
}

/** The most operations at which the accelerator loses at any rate, and the fewest at which it gains at any. */
export function findBreakEven(gains: ReturnType<typeof listGains>, gain: "lifetimeGain" | "latencyGain") {
  const operationsOf = (pays: boolean) => gains.flatMap((one) => (one[gain] > 1 === pays ? one.operations : []));
  return { low: Math.max(...operationsOf(false)), high: Math.min(...operationsOf(true)) };
}
