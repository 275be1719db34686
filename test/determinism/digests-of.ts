/**
 * Repeats the short pinned runs in one configuration and prints their digests as JSON: a list of passes, each scenario → protocol →
 * digest. The digest of the sentence encoder's vectors is included as if it were a scenario.
 * Command-line arguments select the configuration; see `configurations.ts`.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import type { Observer } from "../../sim/observer.ts";
import { BUNDLE } from "../../src/bundle/bundled.mjs";
import type { RunResult } from "../../src/run/result/result.ts";
import type { RunOptions } from "../../src/run/run.ts";
import { askedOfShipped, engineInChromium } from "../addons/browser/page/engine/engine-page.ts";
import { engineInFirefox } from "../addons/browser/page/engine/firefox.ts";
import { fileOfShipped, outputOfShipped } from "../support/scenarios.ts";
import { vectorsDigest } from "../support/vectors-digest.ts";
import { type PinnedRun, SHORT_RUNS } from "./pinned-runs.ts";

/** An observer that implements every callback, to show that observing a run does not change it. */
function fullObserver(): Required<Observer> {
  const seen = { calls: 0 };
  const count = () => {
    seen.calls += 1;
  };
  return {
    booted: count,
    died: count,
    frameOnAir: count,
    copiesOnAir: count,
    frameOutcome: count,
    published: count,
    delivered: count,
    toldOfConnection: count,
    noted: count,
    keptRhythm: count,
  };
}

const ALL_ON: RunOptions = { tables: true, observers: () => [fullObserver(), fullObserver()] };

type Run = (pinned: PinnedRun) => RunResult | Promise<RunResult>;

/** Runs scenarios with the bundle that `npm ci` builds, which is what users run unless they edit the source. */
async function bundled(): Promise<Run> {
  const library: typeof import("../../src/index.ts") = await import(pathToFileURL(join(BUNDLE, "index.js")).href);
  return ({ scenario, set }) => library.run(library.loadScenario(fileOfShipped(scenario), { set })).result;
}

/** One pass over all scenarios. */
async function pass(args: readonly string[], run: Run): Promise<object> {
  const names = Object.keys(SHORT_RUNS);
  if (args.includes("reverse")) names.reverse();
  const found: [string, object][] = [];
  for (const name of names) {
    const { protocols } = await run(SHORT_RUNS[name]);
    const digests = Object.entries(protocols).map(([protocol, { digest }]) => [protocol, digest]);
    found.push([name, Object.fromEntries(digests)]);
  }
  return Object.fromEntries(found);
}

/** Runs scenarios in a browser's workers, from a page on disk. */
async function runInBrowser(browser: "chromium" | "firefox"): Promise<{ run: Run; close: () => Promise<void> }> {
  const { run, close } = browser === "chromium" ? await engineInChromium() : await engineInFirefox();
  return { run: ({ scenario, set }) => run(askedOfShipped(scenario, set)), close };
}

const args = process.argv.slice(2);
if (args.includes("worker")) {
  const workerArgs = args.filter((arg) => arg !== "worker");
  new Worker(new URL(import.meta.url), { argv: workerArgs });
} else {
  const options = args.includes("observed") ? ALL_ON : {};
  const inBrowser = (["chromium", "firefox"] as const).find((browser) => args.includes(browser));
  const browser = inBrowser && (await runInBrowser(inBrowser));
  const runInNode: Run = args.includes("bundle")
    ? await bundled()
    : ({ scenario, set }) => outputOfShipped(scenario, set, options).result;
  const passes: object[] = [];
  for (let i = 0; i < (args.includes("twice") ? 2 : 1); i++) passes.push(await pass(args, browser?.run ?? runInNode));
  await browser?.close();
  const texts = { "use-lite": await vectorsDigest() };
  console.log(JSON.stringify(passes.map((one) => ({ ...one, texts }))));
}
