/** Third-party log exports with their expected results. They are kept outside the project because we did not write them. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { detectAnyLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { type LogSummary, summarizeLog } from "../../../../src/addons/importers/log/log-summary.ts";
import { OpenQuestionsError } from "../../../../src/addons/importers/log/open-questions.ts";
import { LogError } from "../../../../src/input/log/log-error.ts";
import type { LogHints } from "../../../../src/input/log/log-hints.ts";
import { openLog } from "../../../../src/platform/node/open-log.ts";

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

/** The summaries of a log under every combination of the columns that it offers. */
function readEveryWay(name: string, hints: LogHints = {}): LogSummary[] {
  try {
    const log = detectAnyLog(openLog(join(folder!, name)), name, hints);
    return "texts" in log ? [] : [summarizeLog(log)];
  } catch (error) {
    if (!(error instanceof OpenQuestionsError)) throw error;
    const [{ flag, choices }] = error.questions;
    if (flag !== "value" && flag !== "node")
      return flag === "metric" || flag === "event" ? readEveryWay(name, { ...hints, [flag]: "none" }) : [];
    return choices.flatMap((choice) => readEveryWay(name, { ...hints, [flag]: choice.name }));
  }
}

describe.skipIf(!isThere)(`real-world logs ${HERE}`, () => {
  it.each(expected)("%s", (name, { rows, first, last, spanS, refusalIsFine }) => {
    let logs: LogSummary[];
    try {
      logs = readEveryWay(name);
    } catch (error) {
      // An error passes only if expected.json allows it for this file, and only as a LogError.
      expect([refusalIsFine, error instanceof LogError]).toEqual([true, true]);
      return;
    }
    if (refusalIsFine && logs.length !== 1) return;
    // The meant columns must be among those offered.
    // A column with a single name is not offered.
    const isUnnamed = logs.every(({ node }) => node === null);
    const soleName = isUnnamed && first?.node === last?.node ? (first?.node ?? null) : null;
    const isMeant = (one: LogSummary) =>
      one.first.value === first?.value && (one.first.node ?? soleName) === (first.node ?? null);
    const log = logs.find(isMeant) ?? logs[0];
    expect(log.rows).toBe(rows);
    if (spanS !== undefined) expect(log.spanS).toBe(spanS);
    for (const [found, reference] of [
      [log.first, first],
      [log.last, last],
    ] as const) {
      if (reference === undefined) continue;
      expect([found.value, found.node ?? soleName]).toEqual([reference.value, reference.node ?? null]);
      expect(Math.abs(Date.parse(found.time) - Date.parse(reference.time))).toBeLessThan(200);
    }
  });
});
