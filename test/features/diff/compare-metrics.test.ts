import { expect, it } from "vitest";
import { compareMetrics } from "../../../src/features/diff/compare-metrics.ts";

it("takes an accelerator that uses no energy for none, but no other 0 for undefined", () => {
  const differing = (value: number) =>
    compareMetrics({ acceleratorJ: value, deliveryRatio: 0 }, { acceleratorJ: null, deliveryRatio: null }).map(
      ({ metric }) => metric,
    );
  expect(differing(0)).toEqual(["deliveryRatio"]);
  expect(differing(1)).toEqual(["acceleratorJ", "deliveryRatio"]);
});
