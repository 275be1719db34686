/** Synthetic sensor logs with injected alarms, and their continuations. */
import seedrandom from "seedrandom";

/** An interval of raised readings, in hours from the start of the log. */
export interface InjectedAlarm {
  readonly fromH: number;
  readonly lastsH: number;
  readonly rise: number;
}

/** Uniform on [0, 1). */
export type Random = () => number;

/** A process that makes readings: the log is its first part, the continuation its second. */
export interface Process {
  /** Length of the log, and of its continuation. */
  readonly days: number;
  readonly everyMin: number;
  /** Names of the nodes. */
  readonly nodes: readonly string[];
  /** Readings above it are alarms. */
  readonly limit: number;
  readonly noise: number;
  /** Digits after the point. */
  readonly decimals: number;
  /** What a healthy sensor reads, without noise. */
  readonly healthy: (atH: number, node: number) => number;
  /** Alarms of one node, in one part of the log. */
  readonly alarms: (random: Random, node: number) => readonly InjectedAlarm[];
  /** Whether the reading at this time is missing. */
  readonly isAbsent?: (atH: number, partH: number, injected: readonly InjectedAlarm[]) => boolean;
}

/** How a file holds several nodes: each in a column of its own, or in rows that name it. */
export type Form = "columns" | "rows";

/** A log as a file, and how many alarms it holds, each counted once. */
export interface SyntheticLog {
  readonly text: string;
  readonly alarms: number;
}

/** Log and continuation, each of `days`. The same seed gives the same files. */
export function generateLogs(
  process: Process,
  form: Form,
  seed: string,
): readonly [log: SyntheticLog, continuation: SyntheticLog] {
  return [generatePart(process, form, { part: 0, seed }), generatePart(process, form, { part: 1, seed })];
}

const HOUR_MS = 3_600_000;
const BEGIN_MS = Date.UTC(2026, 2, 1);

function generatePart(process: Process, form: Form, { part, seed }: { part: number; seed: string }): SyntheticLog {
  const { days, everyMin, nodes, limit, decimals } = process;
  const partH = 24 * days;
  const columns = nodes.map((_, node) => readingsOf(process, node, { part, seed }));
  const times = columns[0]!.map((_, i) =>
    new Date(BEGIN_MS + part * partH * HOUR_MS + i * everyMin * 60_000).toISOString().slice(0, 16).replace("T", " "),
  );
  const cell = (value: number | undefined) => (value === undefined ? "" : value.toFixed(decimals));
  const rows =
    form === "columns"
      ? [
          ["time", ...nodes],
          ...times.flatMap((time, i) =>
            columns.every((column) => column[i] === undefined) ? [] : [[time, ...columns.map((c) => cell(c[i]))]],
          ),
        ]
      : [
          ["time", "node", "value"],
          ...times.flatMap((time, i) =>
            nodes.flatMap((name, n) => (columns[n]![i] === undefined ? [] : [[time, name, cell(columns[n]![i])]])),
          ),
        ];
  return {
    text: `${rows.map((row) => row.join(",")).join("\n")}\n`,
    alarms: columns.reduce((sum, column) => sum + alarmsIn(column, limit, decimals), 0),
  };
}

function readingsOf(
  { days, everyMin, noise, healthy, alarms, isAbsent }: Process,
  node: number,
  { part, seed }: { part: number; seed: string },
): readonly (number | undefined)[] {
  const random = seedrandom(`${seed} ${part} ${node}`);
  const partH = 24 * days;
  const injected = alarms(random, node);
  return Array.from({ length: Math.round((partH * 60) / everyMin) }, (_, i) => {
    const atH = (i * everyMin) / 60;
    const rise = injected.reduce((sum, one) => sum + (isDuring(one, atH) ? one.rise : 0), 0);
    const value = healthy(part * partH + atH, node) + rise + noise * normal(random);
    return isAbsent?.(atH, partH, injected) ? undefined : value;
  });
}

function isDuring({ fromH, lastsH }: InjectedAlarm, atH: number): boolean {
  return atH >= fromH && atH < fromH + lastsH;
}

/** Readings above the limit in a row are one alarm; missing ones do not end it. */
function alarmsIn(column: readonly (number | undefined)[], limit: number, decimals: number): number {
  const above = column.flatMap((value) => (value === undefined ? [] : [Number(value.toFixed(decimals)) > limit]));
  return above.filter((isAbove, i) => isAbove && !above[i - 1]).length;
}

/** Box and Muller's draw from the standard normal distribution. */
function normal(random: Random): number {
  return Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
}

/** A draw between two bounds. */
export function between(random: Random, low: number, high: number): number {
  return low + (high - low) * random();
}

/** Alarms at random times of a part, exponentially distributed: about one in `everyH` hours. */
export function atRandom(
  random: Random,
  partH: number,
  { everyH, lastsH, rise }: { everyH: number; lastsH: readonly [number, number]; rise: readonly [number, number] },
): readonly InjectedAlarm[] {
  const found: InjectedAlarm[] = [];
  for (let atH = 0; ; ) {
    atH += -everyH * Math.log(1 - random());
    if (atH >= partH) return found;
    const one = { fromH: atH, lastsH: between(random, ...lastsH), rise: between(random, ...rise) };
    found.push(one);
    atH += one.lastsH;
  }
}
