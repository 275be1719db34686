/** What the summary of a sweep must look like. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect } from "vitest";
import { displayWidth } from "../../reports/terminal-text.ts";
import { loadStoredStudy } from "../../src/features/stored-sweep/index.ts";
import { buildStudyReport } from "../../src/features/sweep/study-report.ts";
import { called } from "./call.ts";
import type { Ended } from "./launch.ts";

/** Whether an output fits 24 lines by 100 columns, without its warnings and with a line for the report's path. */
function fitsScreen(stdout: string): boolean {
  const paragraphs = stdout.trimEnd().split("\n\n");
  const lines = paragraphs
    .filter((one) => !one.startsWith("Warning: "))
    .join("\n\n")
    .split("\n");
  return lines.length + 1 <= 24 && lines.every((line) => displayWidth(line) <= 100);
}

/** Checks that the summary of the sweep in `out` fits one screen, and ends on the answer and any reason. */
export async function expectFirstScreen(out: string, { stdout, stderr }: Ended, { hasReason }: { hasReason: boolean }) {
  expect(fitsScreen(stdout), stdout).toBe(true);
  expect(fitsScreen((await called("report", out, "--full")).stdout)).toBe(false);

  const { headline, reason, versus } = (await buildStudyReport(out, await loadStoredStudy(out))).answer;
  const plain = (text: string) => text.replace(/\s+/g, " ").trim();
  expect(reason).toHaveLength(hasReason ? 1 : 0);
  const { briefLines = [], differences = [] } = versus ?? {};
  expect(plain(stdout.split("\n\n").at(-1))).toBe(
    plain([...briefLines, ...differences, ...headline, ...reason].join(" ")),
  );
  expect(stderr.trimEnd().split("\n").at(-1)).toContain(join(basename(out), "report.html"));
  const paragraphs = readFileSync(join(out, "report.html"), "utf8").matchAll(/<p class="reason">(.*?)<\/p>/gs);
  const why = Array.from(paragraphs, ([, text]) => plain(text));
  expect(why).toEqual(versus ? expect.arrayContaining(reason) : reason);
}
