/** Simulates the named pinned runs, or all, and writes their digests to `test/run/digests.ts`. Prints those that changed. */
import { readFileSync, writeFileSync } from "node:fs";
import { PINNED_RUNS } from "../determinism/pinned-runs.ts";
import { DIGESTS } from "../run/digests.ts";
import { runShipped } from "./scenarios.ts";

const FILE = new URL("../run/digests.ts", import.meta.url);

const known = Object.keys(PINNED_RUNS);
const names = process.argv.length > 2 ? process.argv.slice(2) : known;
const unknown = names.filter((name) => !known.includes(name));
if (unknown.length > 0) {
  console.error(`No pinned run is named ${unknown.join(" or ")}. Choose from: ${known.join(", ")}.`);
  process.exit(2);
}

const digests = Object.fromEntries(Object.entries(DIGESTS).filter(([name]) => known.includes(name)));
for (const name of names) {
  const { scenario, set } = PINNED_RUNS[name];
  const { protocols } = runShipped(scenario, set);
  digests[name] = Object.fromEntries(Object.entries(protocols).map(([protocol, { digest }]) => [protocol, digest]));
  for (const [protocol, digest] of Object.entries(digests[name]))
    if (digest !== DIGESTS[name]?.[protocol]) console.log(`${name}, ${protocol}: ${digest}`);
}
// In the formatter's style: no needless quotes, and trailing commas.
const literal = JSON.stringify(digests, undefined, 2)
  .replace(/"([a-z]\w*)":/gi, "$1:")
  .replace(/(["}])\n/g, "$1,\n");
writeFileSync(FILE, readFileSync(FILE, "utf8").replace(/ = \{.*/s, ` = ${literal};\n`));
