/** JSON encoding of results. Infinity is stored as null, like undefined values. */
import type { Life, Metrics, RunResult } from "../result/result.ts";

/** Formats indented JSON with a final newline. */
export function formatJsonDocument(content: object): string {
  return `${JSON.stringify(content, undefined, 2)}\n`;
}

/**
 * Parses a result, restoring infinite lifetimes. Older documents have no sensor unit.
 * @throws SyntaxError
 */
export function parseRunResult(document: string): RunResult {
  const result = JSON.parse(document) as RunResult;
  const protocols = Object.entries(result.protocols).map(([name, protocol]) => [name, restoreLives(protocol)]);
  const trials = result.trials && {
    trials: result.trials.map((trials) => ({
      ...trials,
      rows: trials.rows.map(restoreLives),
      ...(trials.otherSeed && { otherSeed: restoreLives(trials.otherSeed) }),
    })),
  };
  return { ...result, sensorUnit: result.sensorUnit ?? null, protocols: Object.fromEntries(protocols), ...trials };
}

function restoreLives<Measured extends { readonly metrics?: Metrics }>(measured: Measured): Measured {
  const { metrics } = measured;
  if (metrics === undefined) return measured;
  const lifeDays = restoreInfinity(metrics.lifeDays);
  const lifeWithoutIdleListeningDays = restoreInfinity(metrics.lifeWithoutIdleListeningDays);
  return { ...measured, metrics: { ...metrics, lifeDays, lifeWithoutIdleListeningDays } };
}

type StoredLife = { readonly [key in keyof Life]: Life[key] | null };

function restoreInfinity(life: Life | null): Life | null {
  if (life === null) return null;
  const days = (value: number | null) => value ?? Number.POSITIVE_INFINITY;
  const { firstDead, tenthDead, median } = life as StoredLife;
  return { ...life, firstDead: days(firstDead), tenthDead: days(tenthDead), median: days(median) };
}
