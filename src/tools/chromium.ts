/** Drives the system's Chromium. */
import { type Browser, chromium } from "playwright-core";
import { chromiumPath } from "./system-tools.ts";

/** Launches Chromium with its background network traffic disabled. */
export function launch(): Promise<Browser> {
  if (chromiumPath === undefined) throw new Error("Chromium was not found. Install it, or set CHROMIUM to its path.");
  return chromium.launch({
    executablePath: chromiumPath,
    args: [
      "--no-sandbox",
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
    ],
  });
}
