import { expect, it } from "vitest";
import { runShipped } from "../../support/scenarios.ts";

it("late first answers are not said to change an error, since questions have none", () => {
  const { protocols, diagnostics } = runShipped("studies/router", [
    "duration=1 h",
    "protocols={ gateway: { kind: asking, who: gateway } }",
    "faults=[{ who: [gateway], at: 1 s, for: 20 min }]",
  ]);
  expect(protocols.gateway.metrics.unknownShare).toBeGreaterThan(0.1);
  expect(diagnostics.map(({ values }) => values.reason)).not.toContain("first-estimates");
});
