// `validate` stops its checks after a time, and says what they left out. A stand-in for the clock stops them here.
import { afterAll, expect, it } from "vitest";
import { previewSweep } from "../../src/features/sweep/index.ts";
import { validateScenario } from "../../src/features/validate/index.ts";
import { TimeLimit } from "../../src/platform/node/time-limit.ts";
import { temporaryFolder } from "./temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const file = temporary.write(
  "tuned.yaml",
  `duration: 1 h
nodes: { count: 4, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: ieee802154
battery: cr2032
sensor: { kind: vibration, every: 60 s }
protocols: [mqtt-sn]
verdict: { by: lifetime, require: [p90 latency <= 3 s], also: { lossy: { channel.loss: 10 % } } }
sweep: { nodes.count: [2, 4] }
tune: auto
`,
);

/** Validates with time for this many pieces of work. */
async function validateWith(pieces: number, ...set: string[]) {
  const within = (work) => (pieces-- > 0 ? work() : undefined);
  const preview = await previewSweep({ file, set });
  return validateScenario(file, set, { checkSearch: () => preview.findSearchProblems(), within }).data;
}

it("lists fewer unchecked parts the more time it has, and none in the end", async () => {
  const results = await Promise.all([0, 1, 2, 3, 4, 5].map((pieces) => validateWith(pieces)));
  expect(results.map(({ unchecked = [] }) => unchecked.length)).toEqual([2, 1, 2, 2, 1, 0]);
  expect(results.map(({ study }) => study?.checked)).toEqual([undefined, undefined, 0, 2, 2, 2]);
  expect(results.every(({ valid }) => valid)).toBe(true);
});

it("refuses a wrong setting without any time", async () => {
  expect(await validateWith(0, "nodes.count=many")).toMatchObject({ valid: false });
});

it("says that a sweep's time is not known if none is left to measure it", async () => {
  const estimate = await (await previewSweep({ file, set: [] })).estimateTime(
    new TimeLimit(0),
    new AbortController().signal,
  );
  expect(estimate).toMatchObject({ time: null, note: { code: "long-sweep" } });
});

it("a time limit stops endless work, begins no more, and passes errors on", () => {
  const limit = new TimeLimit(20);
  const endless = () => {
    for (;;);
  };
  expect([limit.within(endless), limit.within(() => 1)]).toEqual([undefined, undefined]);
  expect(new TimeLimit(1e6).within(() => 1)).toBe(1);
  expect(() => new TimeLimit(1e6).within(() => JSON.parse(""))).toThrow(SyntaxError);
});
