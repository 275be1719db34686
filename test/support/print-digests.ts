/** Prints the digests of all pinned runs, in the form of `test/run/digests.ts`. */
import { PINNED_RUNS } from "../determinism/pinned-runs.ts";
import { runShipped } from "./scenarios.ts";

const digests = Object.fromEntries(
  Object.entries(PINNED_RUNS).map(([name, { scenario, set }]) => {
    const { protocols } = runShipped(scenario, set);
    return [name, Object.fromEntries(Object.entries(protocols).map(([protocol, { digest }]) => [protocol, digest]))];
  }),
);
console.log(JSON.stringify(digests, undefined, 2));
