/** Pages opened from the disk in Chromium, and what they complain of or ask for. */
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";

export interface Opened {
  readonly page: Page;
  readonly complaints: readonly string[];
}

export async function openedIn(browser: Browser, file: string, hash = ""): Promise<Opened> {
  const page = await browser.newPage({ viewport: { width: 390, height: 800 } });
  const address = pathToFileURL(file).href;
  const complaints: string[] = [];
  page.on("console", (message) => complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("request", (request) => {
    const url = request.url();
    if (!url.startsWith(address) && !url.startsWith("blob:")) complaints.push(`asked for ${url}`);
  });
  await page.goto(address + hash);
  return { page, complaints };
}

/** By how much a page is wider than its window. */
export const overflowOf = (page: Page) =>
  page.evaluate<number>("document.documentElement.scrollWidth - document.documentElement.clientWidth");
