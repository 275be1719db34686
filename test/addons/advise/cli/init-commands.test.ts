/**
 * Every command that `resonance init` prints runs, for logs from seconds to decades. The texts are model-written.
 * Downloads all-MiniLM-L6-v2 (91 MB) into Python's cache, unless it is there.
 */
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { requireOpened } from "../../../../src/platform/node/load-scenario.ts";
import { openScenario } from "../../../../src/platform/node/scenario-file.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const TIMEOUT_MS = 600_000;
const YEAR_S = 365 * 86_400;
/** Each character of the second vocabulary's texts is a token, which is the most that MiniLM can make of a text. */
const VOCABULARIES = {
  prose: ["The conveyor in the east hall has started", "The mixer is too hot", "The guard door has been opened"],
  dense: ["a", "b", "c"].map((letter) => `fault at unit ${`${letter}-`.repeat(100)}`),
  readings: ["20.5", "23.1", "27.9"],
};

let drafts = 0;

/** Drafts a scenario for a generated log, and returns the words of each command that `init` prints. */
async function printedCommands({ kind, rows, nodes, spanS }): Promise<string[][]> {
  const lines = Array.from({ length: rows * nodes }, (_, line) => {
    const row = Math.floor(line / nodes);
    const time = new Date(Date.UTC(1990, 0) + (1000 * spanS * row) / (rows - 1)).toISOString();
    return `${time},unit-${line % nodes},${VOCABULARIES[kind][row % 3]}`;
  });
  const name = `log-${drafts++}`;
  const log = temporary.write(
    `${name}.csv`,
    [`time,node,${kind === "readings" ? "value" : "text"}`, ...lines].join("\n"),
  );
  const { code, stderr } = await called("init", log, "--out", join(temporary.folder, `${name}.yaml`));
  expect(code, stderr).toBe(0);
  const commands = [...stderr.matchAll(/resonance ((?:run|sweep) .*)/g)].map(([, command]) =>
    command.match(/"[^"]*"|'[^']*'|\S+/g)!.map((word) => word.replace(/^["']|["']$/g, "")),
  );
  expect(commands).toHaveLength(kind === "readings" ? 1 : 2);
  return commands.map((words) => (words.includes("--out") ? words.slice(0, words.indexOf("--out")) : words));
}

/** Builds the network and protocols of a command, with the first of any swept values. This is where input is refused. */
function setUp([, file, ...flags]: readonly string[]): void {
  const set = flags.filter((word) => word !== "--set").map((setting) => setting.split(",")[0]);
  const { scenario, text } = requireOpened(openScenario({ file, seed: undefined, set }));
  build(scenario, text);
}

/** Spans are uniform in their logarithm. */
const logs = (shortestS: number, longestS: number, kinds = Object.keys(VOCABULARIES)) =>
  fc.record({
    kind: fc.constantFrom(...kinds),
    rows: fc.integer({ min: 6, max: 60 }),
    nodes: fc.integer({ min: 1, max: 3 }),
    spanS: fc.noBias(fc.nat(100)).map((step) => shortestS * (longestS / shortestS) ** (step / 100)),
  });

const TOO_FAST_FOR_MICROCONTROLLER = { kind: "prose", rows: 40, nodes: 1, spanS: 80 };
const TOO_FAST_FOR_COMPUTER = { kind: "dense", rows: 600, nodes: 1, spanS: 5 };

it(
  "prints commands whose scenarios can be set up",
  async () => {
    const property = fc.property(logs(2, 40 * YEAR_S), async (log) => {
      for (const command of await printedCommands(log)) setUp(command);
    });
    const examples = [
      TOO_FAST_FOR_MICROCONTROLLER,
      TOO_FAST_FOR_COMPUTER,
      { kind: "readings", rows: 30, nodes: 1, spanS: 30 * YEAR_S },
    ];
    await fc.assert(property, { numRuns: 30, examples: examples.map((log) => [log]) });
  },
  TIMEOUT_MS,
);

// Between these spans, and for longer logs of readings, the polls of sleeping radios take minutes to simulate.
it.each([
  ["seconds to an hour", logs(2, 3600), 2],
  ["decades", logs(11 * YEAR_S, 40 * YEAR_S, ["prose"]), 1],
])(
  "prints commands that run to their reports, for logs of %s",
  async (_, arbitrary, numRuns) => {
    const property = fc.property(arbitrary, async (log) => {
      for (const [at, command] of (await printedCommands(log)).entries()) {
        const { code, stderr } = await called(...command, "--out", join(temporary.folder, `out-${drafts}-${at}`));
        expect(code, stderr).toBe(0);
      }
    });
    await fc.assert(property, { numRuns, endOnFailure: true });
  },
  TIMEOUT_MS,
);

it.each([
  ["on a microcontroller", TOO_FAST_FOR_MICROCONTROLLER, "duration=140s"],
  ["on a computer", TOO_FAST_FOR_COMPUTER, "duration=65s"],
])(
  "would be refused with MiniLM %s, without a longer run",
  async (_, log, change) => {
    const [, minilm] = await printedCommands(log);
    expect(() => setUp([...minilm, "--set", change])).toThrow("keeps up");
  },
  TIMEOUT_MS,
);

/** Drafts a log in which each node writes a burst that ends with an alarm and a routine line, and one more line an hour later. */
async function draftBurst({ texts: [routine, alarm], rows, nodes = 1 }) {
  const lines = Array.from({ length: nodes }, (_, node) => [
    ...Array(rows).fill(`2026-03-01T00:00:00Z,unit-${node},info,${routine}`),
    `2026-03-01T00:00:01Z,unit-${node},error,${alarm}`,
    `2026-03-01T00:00:02Z,unit-${node},info,${routine}`,
    `2026-03-01T01:00:00Z,unit-${node},info,${routine}`,
  ]);
  const name = `burst-${drafts++}`;
  const log = temporary.write(`${name}.csv`, ["time,node,level,text", ...lines.flat().sort()].join("\n"));
  const file = join(temporary.folder, `${name}.yaml`);
  const init = ["init", log, "--value", "text", "--node", "node", "--event", "level=error"];
  const { scenario, minilmFlags, minilmWarning } = JSON.parse((await called(...init, "--out", file, "--json")).stdout);
  const missedAlarms = async (...settings: string[]) => {
    const minilm = ["encoder.kind=minilm", "encoder.form=float", "protocols.resonance.threshold=0.02"];
    const flags = [...minilm, ...settings].flatMap((setting) => ["--set", setting]);
    const { code, stdout, stderr } = await called("run", file, "--only", "resonance", "--json", ...flags);
    expect(code, stderr).toBe(0);
    const { events, missedEvents } = JSON.parse(stdout).protocols.resonance.metrics;
    expect(events).toBe(nodes);
    return missedEvents;
  };
  const grace = minilmFlags.find((flag: string) => flag.startsWith("audience.grace="));
  return { board: parse(scenario).nodes.board, init, minilmWarning, grace, missedAlarms };
}

it.each([
  ["a short burst", { rows: 1 }],
  ["short bursts on several nodes, which queue separately", { rows: 1, nodes: 3 }],
])(
  "drafts a site on which MiniLM is in time for %s",
  async (_, burst) => {
    const draft = await draftBurst({ texts: VOCABULARIES.prose, ...burst });
    expect([draft.board, draft.minilmWarning]).toEqual(["nrf52840", undefined]);
    expect(await draft.missedAlarms()).toBe(0);
  },
  TIMEOUT_MS,
);

it(
  "keeps a microcontroller for a longer burst, and gives MiniLM's command the grace that it needs there",
  async () => {
    const { board, grace, missedAlarms } = await draftBurst({ texts: VOCABULARIES.prose, rows: 25 });
    expect([board, await missedAlarms(), await missedAlarms(grace)]).toEqual(["nrf52840", 1, 0]);
  },
  TIMEOUT_MS,
);

it(
  "gives the grace that separates lateness from filtering where even a computer is late",
  async () => {
    const texts = [VOCABULARIES.dense[0], `The mixer is too hot ${"7+".repeat(100)}`];
    const { init, minilmWarning, grace, missedAlarms } = await draftBurst({ texts, rows: 900 });
    expect((await called(...init)).stderr).toContain(minilmWarning);
    expect(await missedAlarms()).toBe(1);
    expect(await missedAlarms(grace)).toBe(0);
  },
  TIMEOUT_MS,
);

it("offers MiniLM only for as many texts as it takes", async () => {
  const minilmFlags = async (texts: number) => {
    const lines = Array.from(
      { length: texts },
      (_, at) => `${new Date(1e12 + at * 1000).toISOString()},Job ${at} is done`,
    );
    const log = temporary.write(`texts-${texts}.csv`, ["time,text", ...lines].join("\n"));
    return JSON.parse((await called("init", log, "--json")).stdout).minilmFlags;
  };
  expect(await minilmFlags(20_000)).toContain("encoder.kind=minilm");
  expect(await minilmFlags(20_001)).toBeNull();
});
