import { expect, it } from "vitest";
import { concludeStudy } from "../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../src/study/single-run-study.ts";
import { runText } from "../support/scenarios.ts";

const SITE = `
duration: 1 h
warmup: 1 min
topology: { kind: complete, link: ideal }
sensor: { kind: episodes, every: 1 s, noise: 0.1, episode: { every: 2 h, lasts: 2 min, magnitude: [20, 25], direction: up } }
audience: { who: all, alarm: { above: 60 } }
protocols: { deadband: { delta: 5, route: flood } }
expect: [missed alarms <= 0, alarm delay <= 1 min, missed alarms <= 10 %, pdr >= 99 %]`;

it.each([
  [20, [true, true, true, true]],
  // Each of the 30 subscribers would compare 108,000 samples.
  [30, [false, false, true, true]],
])("among %i nodes, a sample of the subscribers meets only what it can estimate", (count, areMet) => {
  const { expectations } = runText(SITE, [`nodes.count=${count}`]);
  expect(expectations.map(({ isMet }) => isMet)).toEqual(areMet);
});

it.each([
  [20, "missed alarms <= 0", "met"],
  [30, "missed alarms <= 0", "borderline"],
  [30, "missed alarms <= 10 %", "met"],
])("among %i nodes, the requirement %s is %s", (count, limit, status) => {
  const result = runText(SITE, [`nodes.count=${count}`, `verdict={ by: bytes, require: [${limit}] }`]);
  const [{ limits }] = concludeStudy(runAsStudy(result)).groups[0].entries;
  expect(limits.map(({ status }) => status)).toEqual([status]);
});
