/** A page on disk that holds nothing but the engine, under the policy that reports have, and scenarios run in it. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { gunzipSync } from "node:zlib";
import type { Page } from "playwright-core";
import { decodeBase85 } from "../../../../../reports/page/base85.ts";
import { buildContentSecurityPolicy } from "../../../../../reports/page/content-security-policy.ts";
import { pageParts } from "../../../../../src/addons/browser/bundle/page-parts.ts";
import type { EngineResponse, RequestBody, RunSpec } from "../../../../../src/addons/browser/page/messages.ts";
import type { RunResult } from "../../../../../src/run/result.ts";
import { collectFiles } from "../../../../../src/scenario/file-references.ts";
import { bundleScript, launch, openPage } from "../../../../reports/page/browser.ts";
import { fileOfShipped, scenarioOf } from "../../../../support/scenarios.ts";

const CLIENT = resolve(import.meta.dirname, "../../../../../src/addons/browser/page/engine/client.ts");
const START = `globalThis.client = client;
globalThis.engineText = document.getElementById("engine").textContent;
globalThis.engine = client.createEngine(engineText);`;

/** The page's HTML: its script finds the engine as `engine`. @param more runs after that */
export async function enginePage(more = ""): Promise<string> {
  const script = `${await bundleScript(CLIENT, "client")}\n${START}\n${more}`;
  const parts = await pageParts();
  if (typeof parts === "string") throw new Error(parts);
  const engine = gunzipSync(decodeBase85(parts.results.packed.engine)).toString().replaceAll("</script", "<\\/script");
  const policy = `${buildContentSecurityPolicy([script], [])}; worker-src blob:`;
  return `<!doctype html><html lang="en"><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${policy}">
<title>engine</title><script type="text/plain" id="engine">${engine}</script><script>${script}</script></html>`;
}

/** A shipped scenario as a page asks for it, its files with it. */
export function askedOfShipped(name: string, set: readonly string[] = []): RunSpec {
  const file = fileOfShipped(name);
  const scenario = readFileSync(file, "utf8");
  const named = collectFiles(scenarioOf(scenario, set, file).settings, dirname(file));
  const files = Object.fromEntries(named.map(({ written, absolute }) => [written, readFileSync(absolute, "utf8")]));
  return { scenario, set, files };
}

interface Asking {
  /** Of an engine for this request alone. */
  readonly workers?: number;
  /** So many answers are enough. */
  readonly stopAfter?: number;
  /** Asked before it, and stopped with it; their answers count. */
  readonly besides?: readonly RequestBody[];
}

/** The engine in a page that a browser has opened from disk. */
export interface EngineInBrowser {
  /** What `engine.run` gives. */
  run(asked: RunSpec): Promise<RunResult>;
  /** All answers to a request, but those of its progress. */
  answers(wanted: RequestBody, more?: Asking): Promise<readonly EngineResponse[]>;
  /** What the page complained of. */
  readonly complaints: readonly string[];
  close(): Promise<void>;
}

export async function engineInChromium(): Promise<EngineInBrowser> {
  const folder = mkdtempSync(join(tmpdir(), "resonance-engine-"));
  const file = join(folder, "engine.html");
  writeFileSync(file, await enginePage());
  const browser = await launch();
  const { page, complaints } = await openPage(browser, file);
  return {
    complaints,
    run: (asked) => inPage(page, "({ scenario, ...more }) => engine.run(scenario, more)", asked),
    answers: (wanted, more = {}) =>
      inPage(
        page,
        `({ wanted, workers, stopAfter, besides = [] }) => new Promise((resolve) => {
          const answers = [];
          const own = workers === undefined ? engine : client.createEngine(engineText, workers);
          const others = besides.map((one) => own.ask(one, (answer) => {
            if (answer.kind !== "progress" && answer.kind !== "done") answers.push(answer);
          }));
          const stop = own.ask(wanted, (answer) => {
            if (answer.kind !== "progress") answers.push(answer);
            if (answers.length === stopAfter) for (const end of [stop, ...others]) end();
            if (answer.kind !== "done" && answer.kind !== "refused") return;
            if (own !== engine) own.end();
            resolve(answers);
          });
        })`,
        { wanted, ...more },
      ),
    close: async () => {
      await browser.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Calls a function of the page, which is given as a text: its names are not known here. */
function inPage<Result>(page: Page, text: string, given: unknown): Promise<Result> {
  return page.evaluate(`(${text})(${JSON.stringify(given)})`);
}
