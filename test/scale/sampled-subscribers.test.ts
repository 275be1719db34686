import { expect, it } from "vitest";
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
