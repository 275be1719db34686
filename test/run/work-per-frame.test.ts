/** The work for a frame depends on the transmitter's neighbourhood, not on the size of the network. Work is counted, not timed. */
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { beforeAll, expect, test } from "vitest";
import type { Work, WorkCase } from "./count-work.ts";

const SIZES = [20, 200];
const MQTT = "{ kind: mqtt }";
const GOSSIP = "{ kind: resonance-por, threshold: 0.15, route: flood, ttl: 4 }";
/** A scan over all nodes grows tenfold. The mix of frames varies a little with size. */
const MAX_GROWTH = 3;
// Work is the number of executed code blocks, from V8's coverage counters.
const NEGLIGIBLE_BLOCKS_PER_FRAME = 5;
/** The event queue moves work from its buckets to a heap as it fills, so single functions may grow steeply while its cost is logarithmic. */
const EVENT_QUEUE = /^event-(ring|queue)\.ts:/;

let works: readonly Work[];

beforeAll(async () => {
  const variants = [
    { protocol: MQTT },
    { protocol: GOSSIP },
    { protocol: "{ kind: resonance, route: tree }", isBroken: true },
  ];
  const cases: WorkCase[] = variants.flatMap((variant) => SIZES.map((nodes) => ({ ...variant, nodes })));
  const script = fileURLToPath(new URL("count-work.ts", import.meta.url));
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ["--no-opt", "--no-maglev", script, JSON.stringify(cases)],
    {
      maxBuffer: 2 ** 24,
    },
  );
  works = JSON.parse(stdout);
});

/** The functions whose work per frame grows with the network. @param variant index into `variants` above */
function growingFunctions(variant: number): string[] {
  const [small, large] = works.slice(2 * variant);
  expect(small.frames).toBeGreaterThan(SIZES[0]);
  return Object.entries(large.blocksPerFrame)
    .filter(([name, blocks]) => blocks > MAX_GROWTH * (small.blocksPerFrame[name] ?? 0) + NEGLIGIBLE_BLOCKS_PER_FRAME)
    .map(([name]) => name)
    .filter((name) => !EVENT_QUEUE.test(name));
}

test("MQTT over duty-cycled radios does no more work per frame in a larger network", () => {
  expect(growingFunctions(0)).toEqual([]);
});

test("gossip with phase locking does no more work per frame in a larger network", () => {
  expect(growingFunctions(1)).toEqual([]);
});

test("broken twin: a scan over all nodes on every tenth frame is found", () => {
  expect(growingFunctions(2)).toEqual(["scanning-observer.ts:frameOnAir"]);
});
