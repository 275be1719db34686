/** Examples of kinds of export, each with what is right for it; outside of the project, as others made them. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { summarizeLog } from "../../../src/features/log-summary/log-summary.ts";
import { detectLog } from "../../../src/input/log/detect-log.ts";
import { LogError } from "../../../src/input/log/log-error.ts";
import { openLog } from "../../../src/platform/node/open-log.ts";

interface Instant {
  readonly value: number;
  readonly time: string;
  readonly node?: string;
}

interface Expected {
  readonly rows: number;
  readonly first?: Instant;
  readonly last?: Instant;
  readonly spanS?: number;
  readonly refusalIsFine?: true;
}

const folder = process.env.RESONANCE_LOGS;
const list = folder === undefined ? undefined : join(folder, "expected.json");
const isThere = list !== undefined && existsSync(list);
const HERE = isThere ? "" : "(skipped: RESONANCE_LOGS, a folder of logs with an expected.json, is not set)";
const expected: [string, Expected][] = isThere
  ? Object.entries(JSON.parse(readFileSync(list, "utf8")))
  : [["none", { rows: 0 }]];

describe.skipIf(!isThere)(`logs as people have them ${HERE}`, () => {
  it.each(expected)("%s", (name, { rows, first, last, spanS, refusalIsFine }) => {
    let log: ReturnType<typeof summarizeLog>;
    try {
      log = summarizeLog(detectLog(openLog(join(folder!, name)), name));
    } catch (error) {
      expect([refusalIsFine, error instanceof LogError]).toEqual([true, true]);
      return;
    }
    expect(log.rows).toBe(rows);
    if (spanS !== undefined) expect(log.spanS).toBe(spanS);
    for (const [found, wanted] of [
      [log.first, first],
      [log.last, last],
    ] as const) {
      if (wanted === undefined) continue;
      expect([found.value, found.node]).toEqual([wanted.value, wanted.node ?? null]);
      expect(Math.abs(Date.parse(found.time) - Date.parse(wanted.time))).toBeLessThan(200);
    }
  });
});
