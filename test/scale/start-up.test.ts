import * as fc from "fast-check";
import { it } from "vitest";
import { assertProperty, reach } from "../support/properties.ts";
import { anyCount, anySeed, sites } from "./large-sites.ts";
import { expectStartUp } from "./start-up.ts";

const anyFault = fc.constantFrom(
  { kind: "down", who: "gateways", pick: 1, at: "5 s", for: "1 min" },
  { kind: "down", who: "all", pick: "10 %", at: "1 min", for: "30 s" },
  { kind: "jammed", who: "all", pick: "10 %", at: "10 s", for: "80 s" },
  { kind: "duplicated", who: "all", pick: "10 %", at: "1 s", for: "80 s" },
);
const anySite = fc.record({
  seed: anySeed,
  count: anyCount,
  nodesPerGateway: fc.constantFrom(25, 50, 200),
  lossPercent: fc.constantFrom(5, 20),
  driftPpm: fc.constantFrom(0, 20, 100),
  faults: fc.uniqueArray(anyFault, { minLength: 1, maxLength: 2 }),
});

const LAYOUTS = ["grid", "random", "clusters", "line", "small-world"];

it.each(LAYOUTS)(
  "the invariants hold on a large site, whose nodes align and lock in a time that is linear in the hops: %s",
  (layout) => {
    // Each layout gets sites of its own.
    const anySites = fc.tuple(...LAYOUTS.map(() => anySite));
    const law = fc.property(anySites, (all) => {
      const site = all[LAYOUTS.indexOf(layout)];
      const depth = expectStartUp({ ...site, layout, gateways: Math.ceil(site.count / site.nodesPerGateway) });
      reach("relayed anchors", depth > 1);
    });
    return assertProperty(["relayed anchors"], law, sites(1));
  },
  1_800_000,
);
