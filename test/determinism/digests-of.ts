/**
 * Runs all shipped scenarios in one way and prints their digests as JSON: a list of passes, each scenario → protocol → digest. Vectors
 * of texts stand beside them as if they were a scenario.
 * Words on the command line choose the way; see `ways.ts`.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import type { Observer } from "../../sim/observer.ts";
import { BUNDLE } from "../../src/bundle/bundled.mjs";
import type { RunResult } from "../../src/run/result.ts";
import type { RunOptions } from "../../src/run/run.ts";
import { askedOfShipped, engineInChromium } from "../addons/browser/page/engine/engine-page.ts";
import { engineInFirefox } from "../addons/browser/page/engine/firefox.ts";
import { fileOfShipped, outputOfShipped, SHIPPED } from "../support/scenarios.ts";
import { vectorsDigest } from "../support/vectors-digest.ts";

/** An observer with every reaction there is; each does something that a careless engine could notice. */
function everyReaction(): Required<Observer> {
  const seen = { reactions: 0 };
  const count = () => {
    seen.reactions += 1;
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

const ALL_ON: RunOptions = { tables: true, observers: () => [everyReaction(), everyReaction()] };

type Run = (name: string) => RunResult | Promise<RunResult>;

/** What people run who changed no source: the bundle that `npm ci` made. */
async function bundled(): Promise<Run> {
  const library: typeof import("../../src/index.ts") = await import(pathToFileURL(join(BUNDLE, "index.js")).href);
  return (name) => library.run(library.loadScenario(fileOfShipped(name))).result;
}

/** One pass over all scenarios. */
async function pass(words: readonly string[], run: Run): Promise<object> {
  const names = words.includes("reverse") ? [...SHIPPED].reverse() : SHIPPED;
  const found: [string, object][] = [];
  for (const name of names) {
    const { protocols } = await run(name);
    const digests = Object.entries(protocols).map(([protocol, { digest }]) => [protocol, digest]);
    found.push([name, Object.fromEntries(digests)]);
  }
  return Object.fromEntries(found);
}

/** A browser's workers, from a page on disk. */
async function runInBrowser(browser: "chromium" | "firefox"): Promise<{ run: Run; close: () => Promise<void> }> {
  const { run, close } = browser === "chromium" ? await engineInChromium() : await engineInFirefox();
  return { run: (name) => run(askedOfShipped(name)), close };
}

const words = process.argv.slice(2);
if (words.includes("worker")) {
  const inside = words.filter((word) => word !== "worker");
  new Worker(new URL(import.meta.url), { argv: inside });
} else {
  const options = words.includes("observed") ? ALL_ON : {};
  const inBrowser = (["chromium", "firefox"] as const).find((browser) => words.includes(browser));
  const browser = inBrowser && (await runInBrowser(inBrowser));
  const here: Run = words.includes("bundle") ? await bundled() : (name) => outputOfShipped(name, [], options).result;
  const passes: object[] = [];
  for (let i = 0; i < (words.includes("twice") ? 2 : 1); i++) passes.push(await pass(words, browser?.run ?? here));
  await browser?.close();
  const texts = { "use-lite": await vectorsDigest() };
  console.log(JSON.stringify(passes.map((one) => ({ ...one, texts }))));
}
