/** The examples that scenarios/README.md lists, run by the commands that it gives. */
import { globSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { networkRunner } from "../../src/addons/assembled.ts";
import { checkScenario } from "../../src/platform/node/scenario-file.ts";
import { read, root } from "../../src/tools/project.ts";
import { sweepHere } from "../support/threads-here.ts";
import { called } from "./call.ts";
import { temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const examples = Array.from(
  read("scenarios/README.md").matchAll(/^\| (.+) \| \[`(run|sweep) (\S+)`\]\S+ \| (\d+) (s|min)/gm),
  ([, question, command, file, time, unit]) => ({
    command,
    file,
    warns: question.includes("⚠"),
    timeS: Number(time) * (unit === "s" ? 1 : 60),
  }),
);

/** The listed times are those of a busy machine. This one is about 10 s on an idle one. */
const QUICK_S = 20;

/** The number of warnings of the quick examples whose subject they are. These also prove that the test sees warnings. */
const WARNINGS = {
  "scenarios/alignment.yaml": 1,
  "scenarios/burst-parity.yaml": 1,
  "scenarios/line-of-ten.yaml": 2,
  "scenarios/semantic-filter.yaml": 1,
  "scenarios/town-mesh.yaml": 4,
  "scenarios/studies/deduplication.yaml": 2,
  "scenarios/studies/published-claims.yaml": 1,
};

/** The set-up warnings that are part of a longer example's answer: MiniLM does not fit into an nRF52840, and vectors need a list of texts. */
const SET_UP_WARNINGS = {
  "scenarios/machine-messages.yaml": ["weights-reloaded"],
  "scenarios/studies/incidents.yaml": ["new-texts", "weights-reloaded", "weights-reloaded", "new-texts"],
};

it("the list has every example once", () => {
  const files = globSync("scenarios/{,studies/,classics/}*.yaml", { cwd: root });
  expect(examples.map(({ file }) => file).sort()).toEqual(files.map((file) => file.replaceAll("\\", "/")).sort());
});

it.each(examples.filter(({ timeS }) => timeS <= QUICK_S))(
  "$file prints no warning, unless that is its subject",
  async ({ command, file, warns }) => {
    const out = command === "sweep" ? ["--out", join(temporary.folder, file.replace(/\W/g, "-"))] : [];
    const { code, stdout, stderr } = await called(command, join(root, file), ...out);
    expect(code, stderr).toBe(0);
    expect(`${stdout}\n${stderr}`.match(/^Warning: .*/gm) ?? []).toHaveLength(warns ? WARNINGS[file] : 0);
  },
);

it("the README's distances are those that its example prints", async () => {
  const { stdout } = await called("run", join(root, "scenarios/semantic-filter.yaml"));
  const printed = stdout.split("\n").map((line) => line.split(/ {2,}/));
  const quoted = [...read("README.md").matchAll(/^\| .+ \| (.+) \| (0\.\d{3}) \| \**(\w+)/gm)];
  expect(quoted).toHaveLength(3);
  for (const [, text, distance, outcome] of quoted)
    expect(printed.find(([first]) => first === text)?.slice(-2)).toEqual([outcome, distance]);
});

it("`explain` quotes the alarm that the README's example misses", async () => {
  const { stdout } = await called("explain", join(root, "scenarios/semantic-filter.yaml"), "--protocol", "resonance");
  expect(stdout.match(/“.*”/g)).toEqual(["“Bearing temperature is 95 degrees”"]);
});

it.each(examples.filter(({ timeS }) => timeS > QUICK_S))(
  "$file, which takes longer, is set up without a warning, unless that is its subject",
  ({ file }) => {
    const check = () => checkScenario({ file: join(root, file), set: [], seed: undefined });
    // Large sentence models take minutes.
    const { diagnostics } = networkRunner?.withoutEncoding(check).value ?? check();
    // This is the set-up of a single run. A sweep tunes the filters for which that has placeholders.
    const warnings = diagnostics.filter(({ level, code }) => level === "warning" && code !== "placeholder-filter");
    expect(warnings.map(({ code }) => code)).toEqual(SET_UP_WARNINGS[file] ?? []);
  },
);
