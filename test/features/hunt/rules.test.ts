/** Hunts in modules of rules: seven with a bug, and correct ones. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { hunt } from "../../../src/features/hunt/index.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { read } from "../../../src/tools/project.ts";
import { projects } from "../../platform/node/user-modules/project.ts";
import {
  AREA,
  MEDIAN,
  NEVER_FORWARDS,
  NEVER_LOCKS,
  REACHBACK,
  RSSI,
  SITE,
  STICKS,
} from "../../support/rule-modules.ts";

const project = projects();
const siteWith = (rules: string) => join(project({ "s.yaml": SITE, "rules.ts": rules }), "s.yaml");
const OPTIONS = { runs: 60, workers: 1, throws: false };
/** Its reset keeps a NaN, or else the next heartbeat would cure it. */
const NAN_AREA = AREA.replace("? 0 :", "? 0 * state.sum :").replace("+ distance", "+ (hasGap ? NaN : distance)");
const SLOW = { timeout: 120_000 };

it.each([
  ["an area that is never reset", "always", AREA.replace("skipped === 0", "false")],
  ["a median of no leads", "exception", MEDIAN.replace("n === 0", "false")],
  ["an area that stays NaN after an outage", "recovery", NAN_AREA],
  ["a filter that sticks after an outage", "recovery", STICKS],
  ["random phase shifts", "parts", NEVER_LOCKS],
  ["a rule that forwards nothing", "parts", NEVER_FORWARDS],
])("finds %s, with a scenario that fails again", SLOW, async (_, kind, rules) => {
  const found = new AbortController();
  const { findings } = await hunt(siteWith(rules), {
    ...OPTIONS,
    signal: found.signal,
    onFinding: () => found.abort(),
  });
  expect(findings).toMatchObject([{ kind, isRepeatable: true }]);
});

it("misses a coupling with the wrong sign, since nodes still lock by adopting a phase", () => {
  const scenario = loadScenario(siteWith(MEDIAN.replace("(strength *", "(-strength *")));
  const { lab } = run(scenario, { isChecked: true }).result.protocols;
  expect(lab).toMatchObject({ violations: [], metrics: { lockedShare: 1 } });
});

it.each([
  ["send-on-area", AREA],
  ["median coupling", MEDIAN],
  ["reachback coupling", REACHBACK],
  ["forwarding by signal strength", RSSI],
  ["the token bucket", read("scenarios/own/my-rules.ts")],
  ["the guide's filter", /^```ts\n([\s\S]*?)^```/m.exec(read("docs/guides/custom-rules.md"))![1]!],
])("raises no alarm on %s", SLOW, async (_, rules) => {
  const { findings, coverage } = await hunt(siteWith(rules), OPTIONS);
  expect(findings).toEqual([]);
  expect(coverage.checked.parts).toBeGreaterThan(OPTIONS.runs / 2);
  expect(coverage.checked.recovery).toBeGreaterThan(OPTIONS.runs / 2);
});
