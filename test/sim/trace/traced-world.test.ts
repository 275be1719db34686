// Traces (event logs) of a protocol that floods all samples above LIMIT, on small random networks of abstract links or of radios.
// Each row names the row that caused it, and `causalityViolations` lists impossible causes. A row is `about` another node or a message;
// in a "delivered" row, `a` is the hop count. The digest is a hash of the run's events.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { NO_ROW, Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { radioRecipe, radioWorldOf } from "../../support/radio-worlds.ts";
import { flooder } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf, worldRecipe } from "../../support/worlds.ts";
import { causalityViolations, rowsOf } from "./laws.ts";

const LIMIT = 60;
const ROWS = 100_000;

function traced(spec: WorldSpec, rows = ROWS): { readonly world: World; readonly trace: Trace } {
  const trace = new Trace(rows);
  const world = new World({ ...spec, trace }, flooder(LIMIT));
  world.run();
  return { world, trace };
}

function untraced(spec: WorldSpec): World {
  const world = new World(spec, flooder(LIMIT));
  world.run();
  return world;
}

describe.each([
  ["links", worldRecipe.map((recipe) => worldOf(recipe)), 40],
  ["radios", radioRecipe.map((recipe) => radioWorldOf(recipe)), 25],
] as const)("a trace over %s", (_, specs, numRuns) => {
  it("does not change the run, whether complete, truncated or profiled", async () => {
    await fc.assert(
      fc.property(specs, (spec) => {
        const plain = untraced(spec);
        const { world, trace } = traced(spec);
        const truncated = traced(spec, 5);
        const profiled = traced({ ...spec, profileClock: () => 0 });
        for (const lastPublished of [world, truncated.world, profiled.world]) {
          expect(lastPublished.digest.total()).toBe(plain.digest.total());
          expect(lastPublished.kernel.fired).toBe(plain.kernel.fired);
        }
        expect(truncated.trace.counts).toEqual(trace.counts);
      }),
      { numRuns },
    );
  });

  it("records every event once, and a valid cause for every row", async () => {
    let mostHops = 0;
    await fc.assert(
      fc.property(specs, (spec) => {
        const { world, trace } = traced(spec);
        const rows = rowsOf(trace);
        expect(rows.filter(({ group }) => group === "event")).toHaveLength(world.kernel.fired);
        expect(causalityViolations(rows)).toEqual([]);
        for (const { name, a } of rows) if (name === "delivered") mostHops = Math.max(mostHops, a);
      }),
      { numRuns },
    );
    expect(mostHops).toBeGreaterThan(1);
  });
});

describe("recorded causes", () => {
  // A lossless line of four nodes.
  const spec = worldOf({ ...PLAIN, nodes: 4, samples: 20, bitRate: 5000, queueFrames: 8, periodUs: 100_000 });
  const rows = rowsOf(traced(spec).trace);

  it("lead back from a delivery over every hop to the sample", () => {
    const afterThreeHops = rows.findLast(({ name, a }) => name === "delivered" && a === 3);
    const names: string[] = [];
    for (let row = afterThreeHops; row !== undefined; row = row.cause === NO_ROW ? undefined : rows[row.cause])
      names.push(row.name);
    const hop = ["frame queued", "frame on air", "received"];
    expect(names.reverse()).toEqual(["sample", "published", ...hop, ...hop, ...hop, "delivered"]);
  });

  it("fail the causality check if they are corrupted", () => {
    const receptions = rows.flatMap(({ name }, i) => (name === "received" ? [i] : []));
    const lastReception = receptions[receptions.length - 1];
    const mutations = [
      { ...rows[lastReception], cause: lastReception },
      { ...rows[lastReception], cause: rows[rows[lastReception].cause].cause },
      { ...rows[lastReception], cause: NO_ROW },
      { ...rows[lastReception], about: rows[lastReception].node },
      { ...rows[lastReception], timeUs: 0 },
    ];
    for (const mutation of mutations) expect(causalityViolations(rows.with(lastReception, mutation))).not.toEqual([]);
    const delivered = rows.findIndex(({ name }) => name === "delivered");
    const lastPublished = rows.findLastIndex(({ name }) => name === "published");
    expect(
      causalityViolations(rows.with(delivered, { ...rows[delivered], about: rows[lastPublished].about + 1 })),
    ).not.toEqual([]);
    expect(causalityViolations(rows.with(delivered, { ...rows[delivered], a: 9 }))).not.toEqual([]);
  });
});
