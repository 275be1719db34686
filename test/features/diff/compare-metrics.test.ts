import { expect, it } from "vitest";
import { compareMetrics } from "../../../src/features/diff/compare-metrics.ts";

it("treats 0 as equal to null for accelerator energy, but not for other metrics", () => {
  const differing = (value: number) =>
    compareMetrics({ acceleratorJ: value, deliveryRatio: 0 }, { acceleratorJ: null, deliveryRatio: null }).map(
      ({ metric }) => metric,
    );
  expect(differing(0)).toEqual(["deliveryRatio"]);
  expect(differing(1)).toEqual(["acceleratorJ", "deliveryRatio"]);
});
