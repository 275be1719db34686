// Quoting of the commands that the program prints. `readBy` runs a command in a real shell and returns the arguments that printf got.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { shellCommand, shellQuote } from "../../../models/base/shell-command.ts";
import { printable } from "../../../reports/terminal-text.ts";
import { root } from "../../../src/tools/project.ts";

const itInPosixShell = it.skipIf(process.platform === "win32");
const PRINT = "printf '%s\\0'";
const readBy = (shell: string, command: string) =>
  execFileSync(shell, ["-c", command], { encoding: "utf8" }).split("\0").slice(0, -1);
const wordsOf = (units: readonly string[]) =>
  fc.sample(fc.string({ unit: fc.constantFrom(...units), maxLength: 6 }), { seed: 1, numRuns: 500 });

const SPECIAL = [..."a7 '\"`$\\(){}[]<>|&;*?~#!=%-,°€"];
const NAMES = ["", "$(echo x)", "my log.csv", "</script>", "=ls", ...(await wordsOf(SPECIAL))];

itInPosixShell("a quoted command is read back by a shell as the same words", () => {
  expect(readBy("sh", shellCommand(PRINT, ...NAMES))).toEqual(NAMES);
});

itInPosixShell("keeps control characters through terminal output", async () => {
  const words = await wordsOf([...SPECIAL, ..."\n\t\r\u001b\u007f\u009b"]);
  expect(readBy("bash", printable(shellCommand(PRINT, ...words)))).toEqual(words);
});

itInPosixShell("the check would detect mere double quotes, which do not prevent command substitution", () => {
  expect(readBy("sh", `${PRINT} ${JSON.stringify("$(echo x)")}`)).toEqual(["x"]);
});

it("quotes only where necessary", () => {
  expect(shellCommand("resonance run", "out/a.yaml", "--seed", 1, "a b")).toBe(
    'resonance run out/a.yaml --seed 1 "a b"',
  );
});

it.each(["out\\my run", "it's", ">30 °C", "a,b", "@a", "a={b: 1}"])(
  "puts %s in the quotes that all shells have",
  (word) => {
    expect(shellQuote(word)).toBe(`"${word}"`);
  },
);

it.each(["a!b", "a”b"])("keeps %s from history expansion and from PowerShell's typographic quotes", (word) => {
  expect(shellQuote(word)).toBe(`'${word}'`);
});

it("agrees with the copy in the report page's script, which cannot import it", () => {
  const script = readFileSync(join(root, "reports/page/client/commands.mjs"), "utf8");
  const quote = new Function("path", /function quote\(path\) \{(.*?)\n {2}\}/s.exec(script)![1]);
  const paths = NAMES.map((name) => `/${name}`);
  expect(paths.map((path) => quote(path))).toEqual(paths.map(shellQuote));
});
