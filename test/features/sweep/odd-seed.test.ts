// From a sweep's warning or its list of runs to one run. Traffic is so sparse here that some seeds measure no message.
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openResults } from "../../../src/features/stored-sweep/index.ts";
import { runsAnswer } from "../../../src/features/sweep/export/runs-table.ts";
import { DiagnosticTally } from "../../../src/study/diagnostic-tally.ts";
import { withoutScope } from "../../../src/study/diagnostics.ts";
import { listResults } from "../../../src/study/store/result-list.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const at = (name: string) => join(temporary.folder, name);
const json = async (...words: string[]) => JSON.parse((await called(...words, "--json")).stdout);

const SITE = `duration: 10 min
warmup: 5 min
nodes: { count: 1, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
traffic: { kind: poisson, every: 3 min, size: 20 B }
radio: { listening: lpl }
protocols: { send-all: {} }
repeat: { seeds: 6 }
`;
const file = temporary.write("site.yaml", `${SITE}sweep: { traffic.every: [20 s, 3 min] }`);
const oddIn = ({ diagnostics }) => diagnostics.find(({ code }) => code === "nothing-measured");
const repeat = (folder: string, { exampleCell: cell, exampleSeed: seed }) =>
  json("run", at(folder), `--cell=${cell}`, `--seed=${seed}`);

let whole: Awaited<ReturnType<typeof json>>;
beforeAll(async () => {
  whole = await json("sweep", file, "--out", at("whole"));
}, 120_000);

describe("a warning about some runs", { timeout: 120_000 }, () => {
  it("names one that repeats it", async () => {
    const { values, text } = oddIn(whole);
    expect([values.exampleCell, values.isSeedInTable]).toEqual([1, undefined]);
    expect(text).toContain(`--cell 1 --seed ${values.exampleSeed}`);
    expect(oddIn(await repeat("whole", values)).text).toBe(withoutScope(oddIn(whole)).text);
    expect(withoutScope(oddIn(whole)).values).not.toHaveProperty("exampleCell");
  });

  it("names the same run in whatever order the results arrive", () => {
    const tally = new DiagnosticTally();
    for (const index of [2, 1, 3]) tally.add("arm", index, { cell: index, seed: `s${index}` }, [oddIn(whole)]);
    expect([...tally.of("arm").values()]).toMatchObject([{ run: { cell: 1, seed: "s1" } }]);
  });

  it("names the same run after merging shards", async () => {
    for (const part of ["1", "2"]) await json("sweep", file, "--shard", `${part}/2`, "--out", at(part));
    expect(oddIn(await json("merge", at("merged"), at("2"), at("1")))).toEqual(oddIn(whole));
  });

  it.each([
    ["1", false],
    ["4", true],
  ])("says whether the table has its seed, where fresh seeds confirm a choice: --seed %s", async (seed, isFresh) => {
    const rivals = SITE.replace("send-all: {}", "send-all: {}, coap: {}");
    const text = `${rivals}sweep: { radio.retries: [2, 3] }\nverdict: { require: [lifetime >= 1 d] }`;
    const result = await json("sweep", temporary.write("chosen.yaml", text), "--seed", seed, "--out", at("chosen"));
    const { values } = oddIn(result);
    expect(result.study.added.seeds.includes(values.exampleSeed)).toBe(isFresh);
    expect(values.isSeedInTable ?? true).toBe(isFresh);
    expect(oddIn(await repeat("chosen", values))).toBeDefined();
  });
});

describe("results on a terminal", () => {
  async function onTerminal(...words: string[]): Promise<string> {
    const { isTTY } = process.stdout;
    process.stdout.isTTY = true;
    try {
      return (await called("results", at("whole"), ...words)).stdout;
    } finally {
      process.stdout.isTTY = isTTY;
    }
  }

  it("have the summary's columns, with the values behind its means", async () => {
    const store = await openResults(at("whole"));
    const [{ columns, groups }] = (await runsAnswer(at("whole"), listResults(store), store.columnNames())).tables;
    store.close();
    const summary = whole.report.tables.find(({ isSummary }) => isSummary);
    const heads = (all) => all.flatMap(({ id, unit, isDetail }) => (isDetail ? [] : { id, unit }));
    expect(heads(columns.slice(1))).toEqual(heads(summary.columns.filter(({ id }) => id !== "cell")));
    for (const index of columns.slice(1).keys()) {
      const sum = groups[0].rows.slice(0, 6).reduce((total, { cells }) => total + cells[index + 1].value, 0);
      expect(sum / 6).toBeCloseTo(summary.groups[0].rows[0].cells[index].value, 6);
    }
  });

  it("have cell, seed, protocol and swept value in every row", async () => {
    expect(await onTerminal()).toMatch(/^1 +1\/6 +Raw UDP +3 min /mu);
  });

  it.each([["--format=csv"], ["--json"]])("are as in a pipe with %s", async (flag) => {
    expect(await onTerminal(flag)).toBe((await called("results", at("whole"), flag)).stdout);
  });
});

it.each([
  ["sweep", "1,2,3", 1],
  ["run", "1..10", 1],
  ["run", "1/2", 0],
])("%s --seed %s names --seeds %i times", async (command, seed, times) => {
  const { stderr } = await called(command, at("absent.yaml"), "--seed", seed);
  expect(stderr.match(/--seeds/gu) ?? []).toHaveLength(times);
});
