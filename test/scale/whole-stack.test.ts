import { expect, it } from "vitest";
import { runShipped } from "../support/scenarios.ts";

it("resonance-stack.yaml aligns, locks and delivers on its 2,000 nodes, without a warning", () => {
  const { protocols, diagnostics } = runShipped("resonance-stack", [], { isChecked: true });
  const { metrics, violations } = protocols.resonance;
  expect(violations).toEqual([]);
  expect(diagnostics.filter(({ level }) => level === "warning")).toEqual([]);
  expect(metrics).toMatchObject({ alignedShare: 1, lockTimeS: expect.any(Number) });
  expect(metrics.settledDeliveryRatio).toBeGreaterThan(0.99);
}, 1_800_000);
