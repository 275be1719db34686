import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { BreakEven } from "../../src/features/break-even/break-even-result.ts";
import { called } from "./call.ts";
import { type Temporary, temporaryFolder } from "./temporary.ts";

/** The batteries run out at once, which must not lower the energy per message. */
const SCENARIO = `title: Two nodes
seed: any
duration: 10 min
nodes: { count: 2, gateways: 1, placement: { kind: line, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { pathLoss: { kind: log-distance } }
battery: { kind: linear, capacity: 0.001 mAh }
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: sink
protocols: { resonance: { threshold: 0.35 } }
`;

let temporary: Temporary;
let scenario: string;
beforeAll(() => {
  temporary = temporaryFolder();
  scenario = join(temporary.folder, "two.yaml");
  writeFileSync(scenario, SCENARIO);
});
afterAll(() => temporary.remove());

it("--json prints the study, with the scenario's energy per message", async () => {
  const { code, stdout, stderr } = await called("break-even", scenario, "--json");
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  const study = JSON.parse(stdout) as BreakEven;
  expect(study).toMatchObject({ scenario: "Two nodes", processor: "cpu", batch: 1 });
  expect(study.messages[0]).toMatchObject({ name: "802.15.4", from: "scenario" });
  expect(study.messages[0]!.energyJ[0]).toBeGreaterThan(1e-5);
});

it("rejects bad flags, a missing file and too short a run with exit code 2", async () => {
  const wrong = await called("break-even", scenario, "--batch", "0");
  expect(wrong).toEqual({ code: 2, stdout: "", stderr: expect.stringMatching(/^--batch .*\b1\b.*\n$/) });
  expect((await called("break-even", join(temporary.folder, "none.yaml"))).code).toBe(2);
  const other = await called("break-even", scenario, "--out", scenario);
  expect(other).toMatchObject({ code: 2, stdout: "" });
  expect(other.stderr).toMatch(/^--out .*\n.*\.html/);
  const short = await called("break-even", scenario, "--set", "duration=30s");
  expect(short.code).toBe(2);
  expect(short.stderr).toContain("too few");
});
