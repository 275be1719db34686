/** `recommendProtocol` on a two-node scenario, under a time limit of `timeS`. `inFolder` runs it with its results stored in a folder. */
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
  channel: { environment: "ideal" },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "125 ms" } },
  battery: { kind: "linear", capacity: "300 mAh" },
  sensor: { kind: "csv", file: "../log.csv" },
  audience: { who: "sink", alarm: { above: 60 }, grace: "1 min" },
  encoder: { kind: "level-hdc" },
};

const OPTIONS = {
  deployment: { areaM: [50, 50], board: "nrf52840" }, // leaves nothing to vary
  mayMiss: 0.01, // the allowed share of missed alarms
  code: "1", // the code version, for the cache key
} as const;

/** Returns the simulated scenarios and the headline. A `clockRate` above 1 imitates a slower machine. */
async function runAdvice(name: string, { clockRate, timeS }: { clockRate: number; timeS: number }) {
  writeFileSync(join(temporary.folder, "log.csv"), ["timestamp,value", ...LOG].join("\n"));
  const startMs = performance.now();
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, "now").mockImplementation(() => startMs + clockRate * (now() - startMs));
  const folder = join(temporary.folder, name);
  const found = await inFolder(recommendProtocol, DRAFTED, { ...OPTIONS, folder, timeS });
  clock.mockRestore();
  const texts = ["first-look.yaml", "scenario.yaml"].map((file) => readFileSync(join(folder, file), "utf8"));
  return { texts, missing: found.missing, headline: formatHeadline(found, found.question, found.missing) };
}

it("gives the same scenarios and headline on fast and slow machines, for any sufficient time limit", async () => {
  const fast = await runAdvice("fast", { clockRate: 1, timeS: 1000 });
  expect(fast.missing).toBeUndefined();
  expect(await runAdvice("slow", { clockRate: 500, timeS: 100_000 })).toEqual(fast);
}, 120_000);

it("marks an aborted answer as interim, and reports the missing seeds", async () => {
  const controller = new AbortController();
  const folder = join(temporary.folder, "early");
  // `onFirst` is called with the preliminary result.
  const options = { ...OPTIONS, folder, timeS: 1000, signal: controller.signal, onFirst: () => controller.abort() };
  const { missing, question, ...found } = await inFolder(recommendProtocol, DRAFTED, options);
  expect(found.isUnconfirmed).toBe(true);
  expect(missing).toMatch(/\b0 of \D*10 seeds/);
  expect(formatHeadline({ ...found }, question, missing)).toMatch(/^Interim answer: 0 of .* are done\. ./);
}, 120_000);
