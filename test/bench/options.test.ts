import { describe, expect, it, vi } from "vitest";
import { BENCHMARKS } from "../../src/tools/bench/catalogue.ts";

class Exit extends Error {}

/** Runs a benchmark in this process until it rejects its options; returns its error output and exit code. */
async function runRejected(name: string, args: readonly string[]) {
  const stderr: string[] = [];
  const before = process.argv;
  process.argv = [...before.slice(0, 2), ...args];
  const mocks = [
    vi.spyOn(console, "error").mockImplementation((line) => stderr.push(String(line))),
    vi.spyOn(process, "exit").mockImplementation((code) => {
      throw new Exit(String(code));
    }),
  ];
  try {
    // The query string forces a fresh evaluation, since a module is evaluated once per URL.
    const address = new URL(`../../src/tools/bench/${name}.ts?${encodeURIComponent(args.join(" "))}`, import.meta.url)
      .href;
    await import(/* @vite-ignore */ address);
  } catch (error) {
    if (error instanceof Exit) return { code: Number(error.message), stderr: stderr.join("\n") };
    throw error;
  } finally {
    process.argv = before;
    for (const mock of mocks) mock.mockRestore();
  }
  throw new Error(`${name} accepted ${args.join(" ")}`);
}

const INVALID_OPTIONS: readonly (readonly [bench: string, args: readonly string[], expectedError: string])[] = [
  ["phold", ["--n", "0"], "--n: found 0, expected a whole number of at least 1."],
  ["phold", ["--kinds", "9"], "--kinds: found 9, expected a whole number from 1 to 8."],
  ["phold", ["--ticks", "ns"], "--ticks: found ns, expected us or exact."],
  ["gossip", ["--nodes", "1.5", "--json"], "--nodes: found 1.5, expected a whole number of at least 2."],
  ["gossip", ["--node", "5"], "Unknown option '--node'"],
  ["ieee802154", ["--spacing=-4"], "--spacing: found -4, expected a number of at least 0."],
  ["ieee802154", ["--seconds="], "--seconds: found , expected a number from 1 to 1000000."],
  ["ieee802154", ["400"], "Unexpected argument '400'"],
  ["campus", ["--nodes", "100,many"], "--nodes: found many, expected a whole number of at least 1."],
  ["campus", ["--protocol", "ftp"], "--protocol: found ftp, expected mqtt or "],
  ["life", ["--only", "moon"], "--only: found moon, expected line or "],
  ["ns3", ["--prefix", "nowhere"], "--prefix: found no ns-3 under "],
  ["ns3", ["--only", "wifi"], "--only: found wifi"],
  ["observing", ["--scenario", "nowhere"], "--scenario: found nowhere, expected line-of-ten or "],
  ["observing", ["--protocol", "ftp"], "--protocol: found ftp, expected mqtt or "],
  ["errors", ["--studies", "0"], "--studies: found 0, expected a whole number of at least 1."],
  ["real-pairs", ["--seeds", "few"], "--seeds: found few, expected a whole number of at least 1."],
  ["firmware", ["--firmware", "rust"], "--firmware: found rust, expected example or "],
  ["many-cores", ["--cores", "8,0"], "--cores: found 0"],
  ["trials", ["--sites", "0"], "--sites: found 0"],
  ["programs", ["--protocol", "ftp"], "--protocol: found ftp"],
  ["sentence", ["--rounds", "0"], "--rounds: found 0"],
  ["sweep-soak", ["--kills", "0"], "--kills: found 0"],
  ["tsch", ["--tsch-sim", "nowhere"], "--tsch-sim: found no "],
  ["tuning", ["--searches", "0"], "--searches: found 0"],
  ["vframe", ["--json"], "Unknown option '--json'"],
  ["vframe-soak", ["--cases", "0"], "--cases: found 0, expected a whole number of at least 1."],
  ["watch", ["--rounds", "2"], "--rounds: found 2, expected a whole number of at least 3."],
];

describe("benchmark options", () => {
  it.each(INVALID_OPTIONS)(
    "%s %j is rejected with a one-line error and exit code 2",
    async (name, args, expectedError) => {
      const { code, stderr } = await runRejected(name, args);
      expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(/^.+$/) });
      expect(stderr).toContain(expectedError);
    },
  );

  it("are tested for every benchmark", () => {
    expect(new Set(INVALID_OPTIONS.map(([name]) => name))).toEqual(new Set(Object.keys(BENCHMARKS)));
  });
});
