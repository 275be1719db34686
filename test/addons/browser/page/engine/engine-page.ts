/** Runs scenarios in a standalone page that contains only the engine, under the Content Security Policy of reports. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { gunzipSync } from "node:zlib";
import type { Page } from "playwright-core";
import { buildContentSecurityPolicy } from "../../../../../reports/page/content-security-policy.ts";
import { pageParts } from "../../../../../src/addons/browser/bundle/page-parts.ts";
import { decodeBase85 } from "../../../../../src/addons/browser/embed/base85.ts";
import type { EngineResponse, RequestBody, RunSpec } from "../../../../../src/addons/browser/page/messages.ts";
import { loadScenario } from "../../../../../src/platform/node/load-scenario.ts";
import type { RunResult } from "../../../../../src/run/result/result.ts";
import { collectFiles } from "../../../../../src/scenario/file-references.ts";
import { bundleScript, launch, openPage } from "../../../../reports/page/browser.ts";
import { fileOfShipped } from "../../../../support/scenarios.ts";

const CLIENT = resolve(import.meta.dirname, "../../../../../src/addons/browser/page/engine/client.ts");
const START = `globalThis.client = client;
globalThis.engineText = document.getElementById("engine").textContent;
globalThis.engine = client.createEngine(engineText);`;

/** The page's HTML, with the engine as the global `engine`. @param more script to run afterwards */
export async function enginePage(more = ""): Promise<string> {
  const script = `${await bundleScript(CLIENT, "client")}\n${START}\n${more}`;
  const parts = await pageParts();
  if (typeof parts === "string") throw new Error(parts);
  const engine = gunzipSync(decodeBase85(parts.results.packed.engine)).toString().replaceAll("</script", "<\\/script");
  const policy = `${buildContentSecurityPolicy([script], [])}; worker-src blob:`;
  return `<!doctype html><html lang="en"><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${policy}">
<title>engine</title><script type="text/plain" id="engine">${engine}</script><script>${script}</script></html>`;
}

/** The run specification of an example scenario, including its files. */
export function askedOfShipped(name: string, set: readonly string[] = []): RunSpec {
  const file = fileOfShipped(name);
  const scenario = readFileSync(file, "utf8");
  const named = collectFiles(loadScenario(file, { set }).scenario.settings, dirname(file));
  const files = Object.fromEntries(named.map(({ written, absolute }) => [written, readFileSync(absolute, "utf8")]));
  return { scenario, set, files };
}

interface Asking {
  /** Worker count of a separate engine for this request. */
  readonly workers?: number;
  /** Cancel after this many responses. */
  readonly stopAfter?: number;
  /** Requests started before this one and cancelled with it; their responses are included. */
  readonly besides?: readonly RequestBody[];
}

/** The engine in a page that a browser has opened from disk. */
export interface EngineInBrowser {
  /** The result of `engine.run`. */
  run(asked: RunSpec): Promise<RunResult>;
  /** All responses to a request, except progress updates. */
  answers(wanted: RequestBody, more?: Asking): Promise<readonly EngineResponse[]>;
  /** Console messages and errors of the page. */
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

/** Calls a function in the page. It is passed as source text because it uses the page's globals. */
function inPage<Result>(page: Page, text: string, given: unknown): Promise<Result> {
  return page.evaluate(`(${text})(${JSON.stringify(given)})`);
}
