/** The searches at the values of `find`, on made-up results. */
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { tuneStudy } from "../../../src/features/sweep/tune/index.ts";
import { findNeighbours, planSites } from "../../../src/features/sweep/tune/search-jobs.ts";
import { TrialRunner } from "../../../src/features/sweep/tune/trial-runner.ts";
import { ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const DELTA = "protocols.deadband.delta";
const SITE = `title: Two optima
duration: 10 min
nodes: { count: 1, placement: { kind: grid, spacing: 2 m } }
channel: { environment: ideal }
radio: { kind: ble, txPower: 0 dBm, events: 1, interval: 100 ms }
battery: cr2032
sensor: { kind: episodes, every: 1 min, episode: { every: 1 h, lasts: 1 min } }
protocols: { deadband: {} }
verdict: { by: lifetime, require: [pdr >= 90 %] }
sweep: { ${DELTA}: [1, 2, 3, 4, 5, 6, 7] }
find: { nodes.count: [1, 16] }
tune: { seeds: 4 }
`;
const ALSO = "verdict.also={ lossy: { channel.loss: 1 % } }";
const planOf = (set, text = SITE) => planStudy({ file: temporary.write("site.yaml", text), set });

/** Returns the searches at 1, 2, 4, 8 and 16 nodes. */
async function search(resultOf, set = []) {
  const threads = new ThreadPool();
  const spy = vi.spyOn(TrialRunner.prototype, "run").mockImplementation(async ({ parameters }, { seeds, changes }) => {
    const worlds = Array.from({ length: seeds }, (_, seed) => {
      const { days, pdr = 1 } = resultOf({
        nodes: parameters["nodes.count"],
        delta: parameters[DELTA],
        isLossy: "channel.loss" in changes,
        seed,
      });
      return { lifeDays: { firstDead: days }, deliveryRatio: pdr, deliveries: 1000 * pdr, expectedDeliveries: 1000 };
    });
    if (worlds.some(({ lifeDays }) => lifeDays.firstDead === undefined)) return { failure: "broken" };
    return { arm: { circumstances: {}, worlds }, diagnostics: worlds.map(() => []) };
  });
  onTestFinished(() => {
    spy.mockRestore();
    return threads.end();
  });
  const plan = planOf(set);
  const tuned = await tuneStudy(plan, join(temporary.folder, "out"), "code", { threads, workers: 1 });
  return tuned.amendHeader(plan.header(plan.seeds, "code", undefined)).search.searches;
}

/** A valley hides the last deadband from every search but that of two nodes. */
const daysOf = ({ nodes, delta }) => (nodes === 2 || delta === 1 || delta === 7 ? 100 * delta : 50);

it("hands a choice on in both directions, as far as it does better", async () => {
  const searches = await search((run) => ({ days: daysOf(run), pdr: run.nodes === 16 && run.delta === 7 ? 0.5 : 1 }));
  expect(searches.map(({ settings }) => settings.delta)).toEqual([7, 7, 7, 7, 1]);
  expect(searches.map(({ steps }) => steps.at(-1).objective)).toEqual([700, 700, 700, 700, 100]);
});

it("takes up a condition again if a neighbour's choice meets it", async () => {
  const isLost = ({ isLossy, delta, nodes }) => isLossy && (delta < 7 || nodes === 16);
  const searches = await search((run) => ({ days: daysOf(run), pdr: isLost(run) ? 0.5 : 1 }), [ALSO]);
  expect(searches.map(({ unmetConditions = [] }) => unmetConditions)).toEqual([[], [], [], [], ["lossy"]]);
});

it("keeps a condition that only the first seed of a race misses", async () => {
  const resultOf = ({ delta, isLossy, seed }) => ({ days: 100 / delta, pdr: isLossy && seed === 0 ? 0.88 : 0.92 });
  const searches = await search(resultOf, [ALSO]);
  expect(searches.flatMap(({ unmetConditions = [] }) => unmetConditions)).toEqual([]);
});

it("continues a search whose leader has since failed on further seeds", async () => {
  // Three parts share two seeds each. Once the conditions are given up, all four run.
  const resultOf = ({ delta, isLossy, seed }) => ({
    days: delta === 7 && seed === 3 ? undefined : 100 * delta,
    pdr: isLossy ? 0.5 : 1,
  });
  const searches = await search(resultOf, ["verdict.also={ a: { channel.loss: 1 % }, b: { channel.loss: 2 % } }"]);
  expect(searches.map(({ failed }) => failed.settings[DELTA])).toEqual([7, 7, 7, 7, 7]);
});

it("pairs only the jobs of one protocol and the same other factors", () => {
  const plan = planOf(
    [],
    SITE.replace("deadband: {}", "$&, send-all: {}").replace("sweep: {", "$& channel.loss: [1 %, 2 %],"),
  );
  const jobs = planSites(plan).flatMap((site) => site.jobs);
  const nameOf = ({ protocol, factors }) => `${protocol} ${factors["channel.loss"]} ${factors["nodes.count"]}`;
  const pairs = Array.from(findNeighbours(plan.varied.axes, jobs.toReversed()), ([job, own]) => [
    nameOf(job),
    own.map(nameOf),
  ]);
  expect(Object.fromEntries(pairs)).toMatchObject({
    "deadband 1 % 8": ["deadband 1 % 4", "deadband 1 % 16"],
    "send-all 2 % 1": ["send-all 2 % 2"],
  });
});
