// A projected lifetime counts a fault at a fixed time once, as a followed life does.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { runToEnd } from "../../../src/run/base/slices.ts";
import { runProtocol } from "../../../src/run/phases/protocol-run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { permanentFault, SITES, siteOf, temporaryFault } from "../../support/faulted-sites.ts";
import { assertProperty, checkProperty, reach } from "../../support/properties.ts";
import { derivedScenarioOf, runDerived } from "../../support/scenarios.ts";

/** The relative error of the projected first death, against a followed life. */
function projectionError(text, duration) {
  const daysOf = ({ protocols }) => Object.values(protocols)[0].metrics.lifeDays.firstDead;
  const projected = runDerived(text, [`duration=${duration}`]);
  reach("a fault strikes", projected.faults !== undefined);
  // The deaths themselves would take most of the time. The last fifth is projected from the followed state.
  const horizon = `${Math.ceil(0.8 * daysOf(projected))} d`;
  const followed = runDerived(text, ["duration=250 min", `lifetime={ kind: followed, horizon: ${horizon} }`]);
  return daysOf(projected) / daysOf(followed) - 1;
}

/** Each measures whole hours, and so the same number of heartbeats in each hour. */
const durations = fc.constantFrom("250 min", "430 min", "790 min");

const agreement = (radio, faults, tolerance) =>
  fc.property(siteOf(radio), faults, durations, (site, fault, duration) => {
    expect(Math.abs(projectionError(`${site}faults: [${fault}]`, duration))).toBeLessThan(tolerance);
  });

describe.each(Object.keys(SITES))(
  "with %s, the projected lifetime agrees with a followed life",
  { timeout: 600_000 },
  (radio) => {
    const parameters = { numRuns: 3, unbiased: true, endOnFailure: true };
    it("within 5 % after a temporary fault", () =>
      assertProperty(["a fault strikes"], agreement(radio, temporaryFault, 0.05), parameters));
    it("within 10 % after a permanent fault", () =>
      assertProperty(["a fault strikes"], agreement(radio, permanentFault, 0.1), parameters));
  },
);

it("a fault adds under 5 % to the error of a phase-locked flood, whose rare lost locks a short run misses anyway", () => {
  const floods = siteOf("lpl").map((site) =>
    site.replace(/protocols: .*/, "protocols: { resonance-full: { threshold: 1 °C } }"),
  );
  const property = fc.property(floods, temporaryFault, (site, fault) => {
    const [sound, faulted] = [site, `${site}faults: [${fault}]`].map((text) => projectionError(text, "790 min"));
    expect(Math.abs(faulted - sound)).toBeLessThan(0.05);
  });
  return assertProperty(["a fault strikes"], property, { numRuns: 2, unbiased: true, endOnFailure: true });
});

it("a projection from the run with the fault breaks that law", async () => {
  const property = fc.property(siteOf("sleepy-leaf"), (site) => {
    const text = `${site}faults: [{ who: gateways, at: 2 h, for: 1 h }]`;
    const built = { ...build(derivedScenarioOf(text, ["duration=250 min"]), () => ""), steady: undefined };
    const { result } = runToEnd(runProtocol(built, built.protocols[0]));
    const [{ metrics }] = Object.values(runDerived(text, ["duration=250 min", "lifetime=followed"]).protocols);
    expect(Math.abs(result.metrics.lifeDays.firstDead / metrics.lifeDays.firstDead - 1)).toBeLessThan(0.05);
  });
  const { failed } = await checkProperty(property, { numRuns: 3, endOnFailure: true });
  expect(failed).toBe(true);
});
