// On a random site, switching one of Resonance's parts on works, or else a warning names the cause.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { anySite, findFailures, measure, partsOf } from "./sites.ts";

/** A run of this many events takes about two processor seconds. */
const EVENTS_MAX = 1_000_000;
const SITES = 10;

const OF_ANY_FAILURE = ["weak-links", "unreachable-nodes", "startup-unfinished", "not-settled", "congestion"];
/** The warnings that name a cause of each failure. */
const CAUSES = {
  delivery: [...OF_ANY_FAILURE, "flood-on-tsch", "flood-dies-out", "low-pdr", "lost", "relays-asleep", "outside-guard"],
  alignment: OF_ANY_FAILURE,
  lock: [...OF_ANY_FAILURE, "outside-guard"],
  lifetime: [...OF_ANY_FAILURE, "outside-guard"],
};

const findUnexplained = (part, on, off) =>
  findFailures(part, on, off).filter((failure) => !on.warnings.some(({ code }) => CAUSES[failure].includes(code)));

it("lets no part fail without a warning of its cause", async () => {
  let working = 0;
  const law = (site) => {
    const controls = new Map();
    for (const [part, protocols] of Object.entries(partsOf(site))) {
      if (!controls.has(protocols.off)) controls.set(protocols.off, measure(site, protocols.off, EVENTS_MAX));
      const off = controls.get(protocols.off);
      // Where the plain protocol fails, a part cannot be blamed.
      const on = off?.pdr >= 0.5 && measure(site, protocols.on, EVENTS_MAX, off);
      if (!on) continue;
      expect(findUnexplained(part, on, off), part).toEqual([]);
      if (findFailures(part, on, off).length === 0) working++;
    }
  };
  await fc.assert(fc.property(anySite, law), { numRuns: SITES, endOnFailure: true });
  // Stopped runs and warnings alone must not satisfy the law.
  expect(working).toBeGreaterThan(4 * SITES);
}, 900_000);

it("delivers fragmented events in a locked flood, and would fail on a loss without a warning", () => {
  const site = {
    seed: 1174141558,
    count: 25,
    txPowerDbm: 0,
    spacingAt0DbmM: 8,
    aspect: 4,
    isGrid: true,
    link: "lpl",
    intervalMs: 500,
    gateways: 1,
    lossPercent: 20,
    bootSpread: "10 s",
    hasPowerCut: false,
    dimensions: 384,
    coupling: "mean",
  };
  const { on: stack, off: flood } = partsOf(site)["full stack"];
  const [on, off] = [stack, flood].map((protocol) => measure(site, protocol, Infinity));
  expect(findFailures("full stack", on, off)).toEqual([]);
  const { on: thinned } = partsOf(site).probabilistic;
  const sparse = { ...site, aspect: 64, spacingAt0DbmM: 36, lossPercent: 0, dimensions: 96 };
  const [lossy, control] = [thinned, flood].map((protocol) => measure(sparse, protocol, Infinity));
  expect(findUnexplained("probabilistic", lossy, control)).toEqual([]);
  expect(findUnexplained("probabilistic", { ...lossy, warnings: [] }, control)).toEqual(["delivery"]);
});

it("demands alignment only of the nodes that the control hears", () => {
  const site = {
    seed: 4,
    count: 16,
    txPowerDbm: 8,
    spacingAt0DbmM: 36,
    aspect: 16,
    isGrid: false,
    link: "lpl",
    intervalMs: 500,
    gateways: 1,
    lossPercent: 0,
    bootSpread: "5 min",
    hasPowerCut: false,
    dimensions: 96,
    coupling: "root",
  };
  const { on: stack, off: flood } = partsOf(site)["full stack"];
  const off = measure(site, flood, Infinity);
  expect(findFailures("full stack", measure(site, stack, Infinity, off), off)).toEqual([]);
  expect(findFailures("full stack", measure(site, stack, Infinity), off)).toEqual(["alignment"]);
});
