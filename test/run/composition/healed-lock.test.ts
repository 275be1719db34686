import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { assertProperty, reach } from "../../support/properties.ts";
import { ONE_PHASE_S, splitSite, spreadAfterSplit } from "./healed-lock.ts";
import { removeFiles } from "./scenarios.ts";

afterAll(removeFiles);

it("a network has one phase 45 minutes after its partition has healed", async () => {
  await assertProperty(
    ["groups have differed since the start", "groups differ after a later split"],
    fc.property(splitSite, (site) => {
      const { whenHealedS, atEndS } = spreadAfterSplit(site, 45);
      reach("groups have differed since the start", whenHealedS > ONE_PHASE_S && site.splitAtMin === 0);
      reach("groups differ after a later split", whenHealedS > ONE_PHASE_S && site.splitAtMin > 0);
      expect(atEndS).toBeLessThan(ONE_PHASE_S);
    }),
    { numRuns: 20, endOnFailure: true },
  );
});
