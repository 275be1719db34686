/** Low-power listening against ContikiMAC, each build under its own rules. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { compare, missesOf } from "../../src/tools/validation/compare.ts";
import { contikiMac } from "../../src/tools/validation/models/contikimac/contikimac.ts";
import { BUILDS, CASES } from "../../src/tools/validation/models/contikimac/reference.ts";
import { simulateSite } from "../../src/tools/validation/models/contikimac/simulate-site.ts";

it("misses only the targets that the manual admits", { timeout: 120_000 }, () => {
  const predictions = compare(contikiMac).filter(({ kind }) => kind === "measured");
  const misses = missesOf(predictions);
  const unexplained = misses.filter(({ reason }) => reason === undefined).map(({ row }) => row);
  expect(unexplained.toSorted()).toEqual([
    "contending broadcasters (no-send-cca): PDR",
    "unicast, 20 % loss (3.0): mean latency",
    "unicast, 20 % loss (3.0): sender's radio time",
    "unicast, 40 % loss (3.0): sender's radio time",
    "unicast, 40 % loss (no-fast-sleep): receiver's radio time",
    "unicast, 40 % loss (silent-drop): receiver's radio time",
  ]);
  const manual = readFileSync(new URL("../../docs/models/validation.md", import.meta.url), "utf8");
  expect(manual).toContain(`| emulated low-power listening | ${predictions.length} | ${misses.length} |`);
});

it.each([
  ["unicast every 1 s", "3.0-default", "senderMs", 3],
  ["broadcast, 40 % loss", "no-fast-sleep", "pdrPercent", 0],
  ["short guard, 60 B", "lead-1.3ms", "pdrPercent", 0],
])("misses %s of the build %s under the rules of another (negative control)", (name, build, figure, column) => {
  const { site, results } = CASES.find((one) => one.name === name)!;
  const ratio = simulateSite(site, BUILDS["3.0"], "s0")[figure] / results[build][column];
  expect(Math.abs(ratio - 1)).toBeGreaterThan(0.25);
});
