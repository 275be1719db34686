/** Firefox, which is driven by WebDriver BiDi (https://www.w3.org/TR/webdriver-bidi/): Playwright needs a Firefox of its own. */

import { type ChildProcess, spawn } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import type { Tab } from "../../../../reports/page/browser.ts";
import { type EngineInBrowser, enginePage } from "./engine-page.ts";

const PLACES = ["/usr/bin/firefox-esr", "/usr/bin/firefox"];

/** Where Firefox is; `undefined` where it is not installed. */
export const firefoxPath: string | undefined = PLACES.find((path) => existsSync(path));

/** Disables background network traffic, including connectivity checks, and saves downloads without opening them. */
const PREFERENCES = `user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("app.normandy.enabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("services.settings.server", "data:,");
user_pref("browser.safebrowsing.malware.enabled", false);
user_pref("browser.safebrowsing.phishing.enabled", false);
user_pref("browser.aboutwelcome.enabled", false);
user_pref("extensions.update.enabled", false);
user_pref("browser.download.folderList", 2);
user_pref("browser.download.viewableInternally.enabledTypes", "");
`;

/** Starts Firefox with one tab. */
export async function openFirefox(): Promise<Tab> {
  const folder = mkdtempSync(join(tmpdir(), "resonance-firefox-"));
  const downloads = join(folder, "downloads");
  mkdirSync(downloads);
  writeFileSync(
    join(folder, "user.js"),
    `${PREFERENCES}user_pref("browser.download.dir", ${JSON.stringify(downloads)});\n`,
  );
  const words = ["--headless", "--no-remote", "--profile", folder, "--remote-debugging-port", "0", "about:blank"];
  const child = spawn(firefoxPath!, words, { stdio: ["ignore", "ignore", "pipe"] });
  const driver = await Driver.connect(`${await addressOf(child)}/session`);
  await driver.call("session.new", { capabilities: {} });
  const { contexts } = await driver.call<{ contexts: { context: string }[] }>("browsingContext.getTree", {});
  const { context } = contexts[0]!;
  const evaluate: Tab["evaluate"] = async (code) => {
    const expression = `Promise.resolve(${code}).then((value) => JSON.stringify(value ?? null))`;
    const wanted = { expression, target: { context }, awaitPromise: true, userActivation: true };
    const { result, exceptionDetails } = await driver.call<Evaluated>("script.evaluate", wanted);
    if (exceptionDetails !== undefined) throw new Error(exceptionDetails.text);
    return JSON.parse(result!.value);
  };
  return {
    evaluate,
    open: async (url) => {
      for (const next of ["about:blank", url])
        await driver.call("browsingContext.navigate", { context, url: next, wait: "complete" });
    },
    download: async (code) => {
      await evaluate(code);
      // The file is empty until its part file is complete.
      const isComplete = (name: string) => !name.endsWith(".part") && statSync(join(downloads, name)).size > 0;
      while (readdirSync(downloads).length !== 1 || !readdirSync(downloads).every(isComplete)) await setTimeout(50);
      const [name] = readdirSync(downloads);
      const content = readFileSync(join(downloads, name));
      rmSync(join(downloads, name));
      return { name, content };
    },
    close: async () => {
      const ended = new Promise((resolve) => child.once("exit", resolve));
      child.kill();
      await ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export async function engineInFirefox(): Promise<Pick<EngineInBrowser, "run" | "close">> {
  const { write, remove } = temporaryFolder();
  const tab = await openFirefox();
  await tab.open(pathToFileURL(write("engine.html", await enginePage())).href);
  return {
    run: (asked) => tab.evaluate(`(({ scenario, ...more }) => engine.run(scenario, more))(${JSON.stringify(asked)})`),
    close: () => tab.close().finally(remove),
  };
}

interface Evaluated {
  readonly result?: { readonly value: string };
  readonly exceptionDetails?: { readonly text: string };
}

/** Reads the WebDriver address from Firefox's stderr. */
async function addressOf({ stderr }: ChildProcess): Promise<string> {
  for await (const line of createInterface({ input: stderr! })) {
    const address = /WebDriver BiDi listening on (ws:\S+)/.exec(line)?.[1];
    if (address !== undefined) {
      stderr!.resume();
      return address;
    }
  }
  throw new Error("Firefox ended before it could be driven.");
}

/** Sends commands, and matches responses to them by id. */
class Driver {
  readonly #socket: WebSocket;
  readonly #open = new Map<number, (answer: { readonly type: string; readonly result: never }) => void>();
  #last = 0;

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.addEventListener("message", ({ data }) => {
      const answer = JSON.parse(String(data));
      this.#open.get(answer.id)?.(answer);
      this.#open.delete(answer.id);
    });
  }

  static async connect(address: string): Promise<Driver> {
    const socket = new WebSocket(address);
    await new Promise((resolve, reject) => {
      socket.addEventListener("open", resolve);
      socket.addEventListener("error", () => reject(new Error(`Firefox does not answer at ${address}.`)));
    });
    return new Driver(socket);
  }

  /** @throws Error where the command fails */
  async call<Result>(method: string, params: object): Promise<Result> {
    const id = ++this.#last;
    const answer = await new Promise<{ readonly type: string; readonly result: never }>((resolve) => {
      this.#open.set(id, resolve);
      this.#socket.send(JSON.stringify({ id, method, params }));
    });
    if (answer.type === "error") throw new Error(`${method}: ${JSON.stringify(answer)}`);
    return answer.result;
  }
}
