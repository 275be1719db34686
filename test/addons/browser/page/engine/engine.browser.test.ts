/**
 * The simulator in web workers. Requests: "judge" compares protocols over `worlds` seeds, and "film" records a trace for the animation.
 * Responses: "judged" is a comparison so far, "site" the node layout, and "reel" a chunk of the trace.
 * `askedOfShipped` loads an example of scenarios/, and `runShipped` runs it in Node.js. A digest is a hash of a run's events.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { toShortForm } from "../../../../../reports/answer/short-form.ts";
import { comparisonAnswer } from "../../../../../src/features/answer/answer.ts";
import { called } from "../../../../cli/call.ts";
import { chromiumPath } from "../../../../reports/page/browser.ts";
import { fileOfShipped, runShipped } from "../../../../support/scenarios.ts";
import { sweepHere } from "../../../../support/threads-here.ts";
import { askedOfShipped, engineInChromium } from "./engine-page.ts";

sweepHere();

/** One of each kind of network, for long enough for messages to travel; `npm run test:determinism` compares all. */
const SHORT = {
  "line-of-ten": "1 min",
  "factory-hall": "30 s",
  "burst-parity": "2 min",
  "town-mesh": "10 min",
};
const digestsOf = ({ protocols }) =>
  Object.fromEntries(Object.entries(protocols).map(([name, { digest }]) => [name, digest]));

describe.skipIf(chromiumPath === undefined)("web workers of a standalone page in Chromium", () => {
  const folder = mkdtempSync(join(tmpdir(), "resonance-judged-"));
  let engine: Awaited<ReturnType<typeof engineInChromium>>;
  beforeAll(async () => {
    engine = await engineInChromium();
  });
  afterAll(async () => {
    expect(engine.complaints).toEqual([]);
    await engine.close();
    rmSync(folder, { recursive: true });
  });

  it.each(Object.entries(SHORT))("give the same digests as Node.js: %s", async (name, duration) => {
    const set = [`duration=${duration}`, "warmup=0 s"];
    const result = await engine.run(askedOfShipped(name, set));
    expect(digestsOf(result)).toEqual(digestsOf(runShipped(name, set)));
    expect(Object.values(result.protocols).some(({ metrics }) => metrics.deliveries > 0)).toBe(true);
  });

  it("give the same result as `resonance run --json`", async () => {
    const set = ["duration=20 min"];
    const words = ["run", fileOfShipped("machine-temperature"), "--set", set[0], "--json"];
    const { stdout } = await called(...words);
    expect(await engine.run(askedOfShipped("machine-temperature", set))).toEqual(JSON.parse(stdout));
  });

  const set = ["duration=2 min", "nodes.count=5"];
  const judge = { kind: "judge", worlds: 3, asked: askedOfShipped("line-of-ten", set) } as const;

  it("give the CLI's summary with one worker or three", async () => {
    const words = ["sweep", fileOfShipped("line-of-ten"), ...set.flatMap((one) => ["--set", one])];
    const { stdout } = await called(...words, "--seeds", "3", "--out", folder, "--json");
    const [table] = toShortForm(comparisonAnswer(JSON.parse(stdout).study)).tables;
    for (const workers of [1, 3]) {
      const answers = await engine.answers(judge, { workers });
      expect(answers.slice(-2)).toMatchObject([{ kind: "judged", worlds: 3, table }, { kind: "done" }]);
    }
  });

  it("stop on cancellation, and serve the next request", async () => {
    const answers = await engine.answers(
      { kind: "film", protocol: "resonance", asked: askedOfShipped("factory-hall") },
      { workers: 1, stopAfter: 2 },
    );
    expect(answers.map(({ kind }) => kind)).toEqual(["site", "reel", "done"]);
    expect(await engine.answers({ kind: "open", asked: judge.asked })).toMatchObject([
      { kind: "site" },
      { kind: "done" },
    ]);
  });

  it("start an animation while two comparisons are running, even on two cores", async () => {
    const asked = askedOfShipped("factory-hall", ["duration=15 min"]);
    // Short runs have no preliminary result, and 600 nodes keep the comparisons busy.
    const large = askedOfShipped("factory-hall", ["duration=15 min", "nodes.count=600"]);
    const judging = { kind: "judge", worlds: 1, asked: large } as const;
    const film = { kind: "film", protocol: "resonance", asked } as const;
    const answers = await engine.answers(film, { stopAfter: 2, besides: [judging, judging] });
    expect(answers.slice(0, 2).map(({ kind }) => kind)).toEqual(["site", "reel"]);
  });

  it.each([
    ["an invalid scenario", "line-of-ten", "duration=long", /duration: found "long", expected a time/u],
    ["neural encoders", "machine-messages", "encoder.kind=use-lite", /browsers.*in a terminal/su],
    ["compression", "burst-parity", "protocols.parity.compress=true", /zstd.*compress to false/su],
  ])("reject %s, with a remedy", async (_what, name, change, sentence) => {
    const asked = { ...askedOfShipped(name), set: [change] };
    expect(await engine.answers({ kind: "run", asked })).toEqual([
      { id: expect.any(Number), kind: "refused", problems: [expect.stringMatching(sentence)] },
    ]);
  });
});
