import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { recommendProtocol } from "../../../../src/addons/advise/logs/index.ts";
import { formatHeadline } from "../../../../src/addons/advise/logs/recommendation-text.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";
import { inFolder } from "./in-folder.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** Half an hour of readings, one a minute, with an alarm. */
const LOG = Array.from({ length: 30 }, (_, i) => `2026-03-01 10:${String(i).padStart(2, "0")},${i > 20 ? 70 : 50}`);
const DRAFTED = {
  title: "thirty minutes",
  nodes: { count: 2, board: "nrf52840", gateways: 1, placement: { kind: "grid", spacing: "25 m" } },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "125 ms" } },
  battery: { kind: "linear", capacity: "300 mAh" },
  sensor: { kind: "csv", file: "../log.csv" },
  audience: { who: "sink", alarm: { above: 60 }, grace: "1 min" },
  encoder: { kind: "level-hdc" },
};

/** What is simulated and said. @param pace of the clock */
async function advised(name: string, pace: number, timeS: number, signal?: AbortSignal) {
  writeFileSync(join(temporary.folder, "log.csv"), ["timestamp,value", ...LOG].join("\n"));
  const startMs = performance.now();
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, "now").mockImplementation(() => startMs + pace * (now() - startMs));
  const folder = join(temporary.folder, name);
  const deployment = { areaM: [50, 50], board: "nrf52840" } as const; // leaves nothing to vary
  const found = await inFolder(recommendProtocol, DRAFTED, {
    deployment,
    mayMiss: 0.01,
    folder,
    code: "1",
    timeS,
    signal,
  });
  clock.mockRestore();
  const texts = ["first-look.yaml", "scenario.yaml"].map((file) => readFileSync(join(folder, file), "utf8"));
  return { texts, missing: found.missing, headline: formatHeadline(found, found.question, found.missing) };
}

it("simulates and says the same on fast and slow machines, however much time there is", async () => {
  const fast = await advised("fast", 1, 1000);
  expect(fast.missing).toBeUndefined();
  expect(await advised("slow", 500, 100_000)).toEqual(fast);
}, 120_000);

it("calls an answer interim, and says what is missing, where it was ended early", async () => {
  const enough = new AbortController();
  const folder = join(temporary.folder, "early");
  const deployment = { areaM: [50, 50], board: "nrf52840" } as const;
  const onFirst = () => enough.abort();
  const options = { deployment, mayMiss: 0.01, folder, code: "1", timeS: 1000, signal: enough.signal, onFirst };
  const { missing, question, ...found } = await inFolder(recommendProtocol, DRAFTED, options);
  expect(found.isUnconfirmed).toBe(true);
  expect(missing).toBe("0 of at least 10 seeds are done");
  expect(formatHeadline({ ...found }, question, missing)).toMatch(/^Interim answer: 0 of .* are done\. ./);
}, 120_000);
