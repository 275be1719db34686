import { expect, it } from "vitest";
import { expectStartUp } from "./start-up.ts";

it("on a deep, lossy line, each hop aligns as fast as the first", () => {
  const line = { seed: 1, layout: "line", count: 500, gateways: 1, lossPercent: 10, driftPpm: 20 };
  expect(expectStartUp(line)).toBeGreaterThan(200);
});
