/** Metrics exclude a scenario's warm-up. An arm is one protocol at one setting, and its `worlds` are its metrics by seed. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { Study } from "../../../src/study/study.ts";
import { calledIn } from "../../cli/call.ts";
import { projects } from "../../platform/node/user-modules/project.ts";
import { textsOf } from "../../support/diagnostics.ts";
import { sweepHere } from "../../support/threads-here.ts";

const project = projects();
sweepHere();

const SCENARIO = `title: Warm-up
duration: 10 min
nodes: { count: 2, accelerator: slim-llama }
topology: { kind: line, link: { kind: lossy, bitRate: 250 kbit/s } }
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, range: [0 Hz, 200 Hz] }
protocols: { send-all: , resonance: { threshold: 0.01 } }
sweep: { warmup: [2 min, 5 min] }
`;

it("a sweep varies the warm-up, warns once of idle listening and shows the stages of latency", async () => {
  const folder = project({ "s.yaml": SCENARIO });
  const flags = ["--json", "--seeds", "1", "--out", join(folder, "out")];
  const { stdout } = await calledIn(folder, "sweep", "./s.yaml", ...flags);
  const { arms, warmupS, diagnostics }: Study = JSON.parse(stdout).study;
  const warnings = textsOf({ diagnostics });
  // 2 nodes × 6 readings per minute, over the 8 and 5 minutes after the warm-up.
  const sendAll = arms.filter(({ kind }) => kind === "send-all");
  expect(sendAll.map(({ worlds }) => worlds[0]!.transmissions)).toEqual([2 * 6 * 8, 2 * 6 * 5]);
  expect(warmupS).toBe(120);
  expect(warnings.filter((one) => one.startsWith("Idle listening"))).toHaveLength(1);
  expect(readFileSync(join(folder, "out/report.html"), "utf8")).toContain('data-table="latency"');
});
