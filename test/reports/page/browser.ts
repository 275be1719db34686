import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { rolldown } from "rolldown";
import { launch } from "../../../src/tools/chromium.ts";

export { chromiumPath } from "../../../src/tools/system-tools.ts";
export { launch };

/** Unfolds and scrolls through the page to trigger the lazy rendering of its charts, then back to the top. */
export async function reachAllCharts(page: Page): Promise<void> {
  for (const fold of await page.locator("details:has(.chart) > summary").all()) await fold.click();
  for (const chart of await page.locator(".chart").all()) {
    await chart.scrollIntoViewIfNeeded();
    await chart.locator("svg").waitFor();
  }
  await page.evaluate("scrollTo(0, 0)");
}

export interface OpenedPage {
  readonly page: Page;
  /** Console output, uncaught errors, and requests for anything but the page itself. */
  readonly complaints: string[];
}

/** Opens a file, by default at the width of a phone. */
export async function openPage(
  browser: Browser,
  file: string,
  suffix = "",
  options: BrowserContextOptions = {},
): Promise<OpenedPage> {
  const page = await browser.newPage({ viewport: { width: 390, height: 800 }, ...options });
  const address = pathToFileURL(file).href;
  const complaints: string[] = [];
  page.on("console", (message) => complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("request", (request) => {
    const url = request.url();
    if (url !== address && url !== address + suffix.split("#")[0] && !url.startsWith("blob:"))
      complaints.push(`asked for ${url}`);
  });
  await page.goto(address + suffix);
  return { page, complaints };
}

/** Horizontal overflow of the page, px. */
export const overflowOf = (page: Page) =>
  page.evaluate<number>("document.documentElement.scrollWidth - document.documentElement.clientWidth");

/** Bundles a module as an inline script. @param name of the global that holds its exports */
export async function bundleScript(input: string, name?: string): Promise<string> {
  const bundle = await rolldown({ input, platform: "browser" });
  const { output } = await bundle.generate({ format: "iife", name, minify: true });
  await bundle.close();
  return output[0].code.replaceAll("</script", "<\\/script");
}

/** What a test can do in every browser. */
export interface Tab {
  /** Loads a page afresh. */
  open(url: string): Promise<void>;
  /** The value of an expression, as JSON has it. */
  // biome-ignore lint/suspicious/noExplicitAny: the page's data
  evaluate(code: string): Promise<any>;
  /** The file that an expression makes the browser save. */
  download(code: string): Promise<{ readonly name: string; readonly content: Buffer }>;
  close(): Promise<void>;
}

export async function openChromium(): Promise<Tab> {
  const browser = await launch();
  const page = await browser.newPage();
  return {
    open: async (url) => {
      for (const next of ["about:blank", url]) await page.goto(next);
    },
    evaluate: (code) => page.evaluate(code),
    download: async (code) => {
      const [download] = await Promise.all([page.waitForEvent("download"), page.evaluate(code)]);
      return { name: download.suggestedFilename(), content: readFileSync(await download.path()) };
    },
    close: () => browser.close(),
  };
}
