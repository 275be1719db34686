/** Runs the commands that pages offer, as a user would who has saved the page's files. */
import { execFileSync } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { called } from "../../../cli/call.ts";

/** The arguments after `npx resonance`, as a shell reads them. */
export function wordsOf(command: string): string[] {
  return execFileSync("sh", ["-c", `printf '%s\\0' ${command}`], { encoding: "utf8" })
    .split("\0")
    .slice(2, -1);
}

/** A table as text: its headings with their units, and then its rows, each with its label first. */
export type TextTable = readonly (readonly string[])[];

/** Runs a sweep whose scenario lies in `folder`, and returns the table that it prints. */
export async function runOfferedCommand(command: string, folder: string): Promise<TextTable> {
  const [verb, name, ...flags] = wordsOf(command);
  const out = join(mkdtempSync(join(folder, "out-")), "sweep");
  const { code, stdout, stderr } = await called(
    verb,
    join(folder, name),
    ...flags,
    "--out",
    out,
    "--format",
    "markdown",
  );
  expect(code, stderr).toBe(0);
  // The tables of a comparison with Resonance come before that heading.
  return readMarkdownTable(stdout.split("## Measurements").at(-1)!);
}

/** The first table of a text. */
export function readMarkdownTable(markdown: string): TextTable {
  const lines = /(?:^\|.*\n)+/m.exec(markdown)![0].trim().split("\n");
  return lines.toSpliced(1, 1).map((line) =>
    line
      .split("|")
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}
