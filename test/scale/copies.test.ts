// A site cannot know of others that are out of its reach, so its results need no oracle: they are those that it has alone.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { loadScenario, run } from "../../src/index.ts";
import { assertProperty, reach } from "../support/properties.ts";
import { anySeed, LOW_POWER_RADIO, SITE, STACK, sites } from "./large-sites.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-copies-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** A power of two, so that the addresses of a copy's nodes agree in their low bits. With 16 nodes each, they are 2,048. */
const COPIES = 128;
const SENSORS = 15;
const APART_M = 20_000;

/** The rows of the last copy in the table of nodes. The copies' nodes alternate. */
function simulate({ seed, columns, loss }, copies) {
  const place = (name, xM, yM, role = "") =>
    Array.from({ length: copies }, (_, i) => copies - 1 - i).map(
      (copy) => `c${copy}-${name},${APART_M * copy + xM},${yM},${role}`,
    );
  const sensors = Array.from({ length: SENSORS }, (_, i) => place(i, 35 * (i % columns), 35 * Math.floor(i / columns)));
  const path = join(folder, `${copies}.csv`);
  writeFileSync(path, ["name,x,y,role", ...sensors.flat(), ...place("gateway", -20, 17, "gateway")].join("\n"));
  const { tables } = run(
    loadScenario({
      ...SITE,
      seed,
      duration: "70 s",
      nodes: { bootSpread: "2 s", placement: { kind: "file", path } },
      radio: LOW_POWER_RADIO,
      channel: { pathLoss: { exponent: 3, shadowing: "2 dB" }, loss },
      protocols: { resonance: { ...STACK, ttl: 6 } },
    }),
  );
  // The projections average out chance over similar nodes, and so do depend on the copies.
  const { lifeDays, meanCurrentA, ...nodes } = tables.nodes;
  const rows = nodes.node.flatMap((name, row) => (name.startsWith("c0-") ? row : []));
  return rows.map((row) => Object.fromEntries(Object.entries(nodes).map(([name, column]) => [name, column[row]])));
}

it("a small site gives the same bits among far-away copies of itself", async () => {
  const site = fc.record({ seed: anySeed, columns: fc.constantFrom(3, 4, 5), loss: fc.constantFrom("0 %", "10 %") });
  const law = fc.property(site, (site) => {
    const alone = simulate(site, 1);
    reach(
      "a delivery",
      alone.some(({ deliveries }) => deliveries > 0),
    );
    reach(
      "an aligned node",
      alone.some(({ alignedS }) => alignedS > 0),
    );
    expect(simulate(site, COPIES)).toEqual(alone);
  });
  await assertProperty(["a delivery", "an aligned node"], law, sites(1));
});
