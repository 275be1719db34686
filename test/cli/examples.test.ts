/** The examples that scenarios/README.md lists, run by the commands that it gives. Each runs once for all its checks. */
import { globSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { networkRunner } from "../../src/addons/assembled.ts";
import { checkScenario } from "../../src/platform/node/scenario-file.ts";
import { read, root } from "../../src/tools/project.ts";
import { DIGESTS } from "../run/digests.ts";
import { SHIPPED } from "../support/scenarios.ts";
import { sweepHere } from "../support/threads-here.ts";
import { called, calledForResult } from "./call.ts";
import { EXAMPLES, expectListedWarnings, LINES_IN_MANUAL } from "./examples.ts";
import { expectFirstScreen } from "./first-screen.ts";
import { temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** The listed times are those of a busy machine. This one is about 10 s on an idle one. */
const QUICK_S = 20;

/** The set-up warnings that are part of a longer example's answer: MiniLM does not fit into an nRF52840, and vectors need a list of texts. */
const SET_UP_WARNINGS = {
  "scenarios/machine-messages.yaml": ["weights-reloaded"],
  "scenarios/studies/incidents.yaml": ["new-texts", "weights-reloaded", "weights-reloaded", "new-texts"],
};

const folderOf = (file: string) => join(temporary.folder, file.replace(/\W/g, "-"));
const outcomes = new Map<string, ReturnType<typeof calledForResult>>();

/** Runs or sweeps an example, unless an earlier test did. */
function outcomeOf(command: string, file: string) {
  const key = `${command} ${file}`;
  const out = command === "sweep" ? ["--out", folderOf(file)] : [];
  if (!outcomes.has(key)) outcomes.set(key, calledForResult(command, join(root, file), ...out));
  return outcomes.get(key);
}

it("the list has every example once", () => {
  const files = globSync("scenarios/{,studies/,classics/}*.yaml", { cwd: root });
  expect(EXAMPLES.map(({ file }) => file).sort()).toEqual(files.map((file) => file.replaceAll("\\", "/")).sort());
});

it.each(EXAMPLES.filter(({ file, timeS }) => timeS <= QUICK_S && !(file in LINES_IN_MANUAL)))(
  "$file prints no warning, unless that is its subject",
  async ({ command, file }) => expectListedWarnings(file, await outcomeOf(command, file)),
);

// A digest is a hash of a protocol's whole run.
it.each(SHIPPED)("%s gives its pinned digests", async (name) => {
  const { result, stderr } = await outcomeOf("run", `scenarios/${name}.yaml`);
  expect(result, stderr).toBeDefined();
  const digests = Object.entries(result.protocols).map(([protocol, { digest }]) => [protocol, digest]);
  expect(Object.fromEntries(digests)).toEqual(DIGESTS[name]);
});

// test/docs/guides.test.ts checks the summary of `npm start`.
it.each([
  { file: "scenarios/thread-sensors.yaml", hasReason: true },
  // The reason for the number of gateways would only repeat its single limit.
  { file: "scenarios/lorawan-gateways.yaml", hasReason: false },
])("the summary of $file fits one screen, and ends on the answer and its reason", async ({ file, hasReason }) => {
  await expectFirstScreen(folderOf(file), await outcomeOf("sweep", file), { hasReason });
});

it("the distances in the guide to texts are those that its example prints", async () => {
  const { stdout } = await outcomeOf("run", "scenarios/semantic-filter.yaml");
  const printed = stdout.split("\n").map((line) => line.split(/ {2,}/));
  const quoted = [...read("docs/guides/texts.md").matchAll(/^\| .+ \| (.+) \| (0\.\d{3}) \| \**(sent|suppressed)/gm)];
  expect(quoted).toHaveLength(3);
  for (const [, text, distance, outcome] of quoted)
    expect(printed.find(([first]) => first === text)?.slice(-2)).toEqual([outcome, distance]);
});

it("`explain` quotes the alarm that this example misses", async () => {
  const { stdout } = await called("explain", join(root, "scenarios/semantic-filter.yaml"), "--protocol", "resonance");
  expect(stdout.match(/“.*”/g)).toEqual(["“Bearing temperature is 95 degrees”"]);
});

it.each(EXAMPLES.filter(({ timeS }) => timeS > QUICK_S))(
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
