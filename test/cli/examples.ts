/** The examples that scenarios/README.md lists, and the warnings that they may print. */
import { expect } from "vitest";
import { read } from "../../src/tools/project.ts";
import type { Ended } from "./launch.ts";

export const EXAMPLES = Array.from(
  read("scenarios/README.md").matchAll(/^\| (.+) \| \[`(run|sweep) (\S+)`\]\S+ \| (\d+) (s|min)/gm),
  ([, question, command, file, time, unit]) => ({
    command,
    file,
    warns: question.includes("⚠"),
    timeS: Number(time) * (unit === "s" ? 1 : 60),
  }),
);

/** The manual runs these examples with these lines. `test/docs/guides.test.ts` checks their warnings, so that they run only once. */
export const LINES_IN_MANUAL = {
  "scenarios/start.yaml": ["npm ci && npm start"],
  "scenarios/threshold-by-topology.yaml": [
    "cp scenarios/threshold-by-topology.yaml site.yaml",
    "npx resonance sweep site.yaml --out out/sweep",
  ],
};

/** The number of warnings of the quick examples whose subject they are. These also prove that the test sees warnings. */
const WARNINGS = {
  "scenarios/alignment.yaml": 1,
  "scenarios/burst-parity.yaml": 1,
  "scenarios/line-of-ten.yaml": 2,
  "scenarios/semantic-filter.yaml": 1,
  "scenarios/town-mesh.yaml": 4,
  "scenarios/whole-system.yaml": 2,
  "scenarios/studies/deduplication.yaml": 2,
  "scenarios/studies/published-claims.yaml": 1,
};

/** Checks that an example has succeeded, and has printed no warning unless that is its subject. */
export function expectListedWarnings(file: string, { code, stdout, stderr }: Ended): void {
  const { warns } = EXAMPLES.find((example) => example.file === file);
  expect(code, stderr).toBe(0);
  expect(`${stdout}\n${stderr}`.match(/^Warning: .*/gm) ?? []).toHaveLength(warns ? WARNINGS[file] : 0);
}
