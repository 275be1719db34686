/**
 * Renders the README's animated GIF: `npm run film`, after a run of the factory hall. Frames are taken at fixed simulated times,
 * so the result does not depend on the machine's speed. Needs Chromium.
 */
import { writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { type DecodedPng, decode } from "fast-png";
import gifenc from "gifenc";
import type { Page } from "playwright-core";
import { launch } from "./chromium.ts";

/** The first four rows of the README's table. A report starts with only the two that its conclusion names. */
const PROTOCOLS = ["mqtt", "mqtt-deadband", "mqtt-sn", "resonance-tree"];
/** Simulated time in which several machines fail. */
const FROM_S = 96;
const UNTIL_S = 180;
/** Slow enough to see messages in transit. */
const SPEED = "10 ×";
const PICTURE_S = 1.2;
const PICTURE_MS = 120;
/** Pause on the last frame, to read the totals before the loop restarts. */
const LAST_MS = 3000;
/** In px. Less the page's margins this leaves 800, which GitHub shows unscaled. */
const WIDTH = 870;
/** The drawing uses few colours; the rest are for anti-aliasing. */
const COLOURS = 31;
/** The transparent palette index, for pixels unchanged since the previous frame. */
const SAME = COLOURS;

/** Opens the animation, and waits until the simulation is complete. */
async function open(page: Page, file: string): Promise<void> {
  await page.goto(pathToFileURL(file).href);
  await page.locator("#live-data").evaluate((data, protocols) => {
    data.textContent = JSON.stringify({ ...JSON.parse(data.textContent), protocols });
  }, PROTOCOLS);
  await page.getByRole("button", { name: "Watch the network" }).click();
  await page.getByRole("button", { name: "Pause" }).click();
  await page.getByLabel("Speed").selectOption(SPEED);
  // The progress line is empty also while the caption reports a seek, and before the first frame.
  await page.evaluate("new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
  await page.locator(".film-said", { hasNotText: "…" }).waitFor({ timeout: 120_000 });
  await page.locator(".film-progress span", { hasText: /^$/ }).waitFor({ state: "attached", timeout: 120_000 });
}

/** Screenshots of the animation down to its legend, as PNG. */
async function* pictures(page: Page): AsyncGenerator<Uint8Array> {
  const time = page.getByRole("slider", { name: "Time" });
  const [, minutes, seconds] = /\/ (\d+):(\d+)$/.exec((await page.locator(".film-clock").textContent())!)!;
  const placesPerS = Number(await time.getAttribute("max")) / (Number(minutes) * 60 + Number(seconds));
  const top = (await page.locator(".film-said").boundingBox())!;
  const legend = (await page.locator(".film-legend").boundingBox())!;
  const clip = { x: top.x - 8, y: top.y - 4, width: top.width + 16, height: legend.y + legend.height - top.y + 12 };
  for (let atS = FROM_S; atS <= UNTIL_S; atS += PICTURE_S) {
    await time.fill(`${Math.round(atS * placesPerS)}`);
    // The canvas is drawn in the first browser frame, and shown in the second.
    await page.evaluate("new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
    await page.locator(".film-said", { hasNotText: "…" }).waitFor({ timeout: 120_000 });
    yield await page.screenshot({ clip });
  }
}

/** An animated GIF in which each frame stores only the changed pixels. */
function animated(pngs: readonly Uint8Array[]): Uint8Array {
  const shown = pngs.map((png) => decode(png));
  const { width, height } = shown[0];
  const rgba = shown.map(opaque);
  const palette = gifenc.quantize(rgba[Math.floor(rgba.length / 2)], COLOURS);
  const gif = gifenc.GIFEncoder();
  let before: Uint8Array | undefined;
  rgba.forEach((pixels, i) => {
    const colours: Uint8Array = gifenc.applyPalette(pixels, palette);
    const changed = colours.map((colour, at) => (colour === before?.[at] ? SAME : colour));
    const delay = i === rgba.length - 1 ? LAST_MS : PICTURE_MS;
    const first = before === undefined && { palette: [...palette, [0, 0, 0]] };
    gif.writeFrame(changed, width, height, { ...first, delay, transparent: true, transparentIndex: SAME, dispose: 1 });
    before = colours;
  });
  gif.finish();
  return gif.bytes();
}

/** The encoder needs RGBA, but Chromium omits the alpha channel of opaque images. */
function opaque({ data, channels }: DecodedPng): Uint8Array {
  const rgba = new Uint8Array((data.length / channels) * 4).fill(255);
  for (let from = 0, to = 0; from < data.length; from += channels, to += 4)
    for (let i = 0; i < 3; i++) rgba[to + i] = data[from + i];
  return rgba;
}

const [file, picture] = process.argv.slice(2);
if (file === undefined || picture === undefined) throw new Error("usage: animation-gif.ts PAGE PICTURE");
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: WIDTH, height: 1400 }, colorScheme: "light" });
  await open(page, file);
  const pngs: Uint8Array[] = [];
  for await (const png of pictures(page)) pngs.push(png);
  writeFileSync(picture, animated(pngs));
} finally {
  await browser.close();
}
