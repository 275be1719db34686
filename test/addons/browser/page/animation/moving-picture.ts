/**
 * Makes the moving picture of the README: `npm run film`, after a run of the factory hall. It is taken at fixed instants of the run, however
 * fast the machine, so that it can be made again. Needs Chromium.
 */
import { writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { type DecodedPng, decode } from "fast-png";
import gifenc from "gifenc";
import type { Page } from "playwright-core";
import { launch } from "../../../../reports/page/browser.ts";

/** Of the run, s: in this stretch several machines fail. */
const FROM_S = 96;
const UNTIL_S = 216;
/** Ten times as fast as the clock: messages are seen on their way. */
const SPEED = "10 ×";
const PICTURE_S = 1.2;
const PICTURE_MS = 120;
/** Time to read the last numbers before it begins again. */
const LAST_MS = 3000;
/** px: with its margins, the page leaves the film 800, which GitHub shows without making it smaller. */
const WIDTH = 870;
/** Few colours are drawn; the rest are their soft edges. */
const COLOURS = 31;
/** The colour of what is as in the picture before. */
const SAME = COLOURS;

/** Opens the film, and waits until all of it is simulated. */
async function open(page: Page, file: string): Promise<void> {
  await page.goto(pathToFileURL(file).href);
  await page.getByRole("button", { name: "Watch the network" }).click();
  await page.getByRole("button", { name: "Pause" }).click();
  await page.getByLabel("Speed").selectOption(SPEED);
  // The progress line is empty also while the caption reports a seek, and before the first frame.
  await page.evaluate("new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
  await page.locator(".film-said", { hasNotText: "…" }).waitFor({ timeout: 120_000 });
  await page.locator(".film-progress span", { hasText: /^$/ }).waitFor({ state: "attached", timeout: 120_000 });
}

/** Pictures of the film down to its legend, as PNG. */
async function* pictures(page: Page): AsyncGenerator<Uint8Array> {
  const time = page.getByRole("slider", { name: "Time" });
  const [, minutes, seconds] = /\/ (\d+):(\d+)$/.exec((await page.locator(".film-clock").textContent())!)!;
  const placesPerS = Number(await time.getAttribute("max")) / (Number(minutes) * 60 + Number(seconds));
  const top = (await page.locator(".film-said").boundingBox())!;
  const legend = (await page.locator(".film-legend").boundingBox())!;
  const clip = { x: top.x - 8, y: top.y - 4, width: top.width + 16, height: legend.y + legend.height - top.y + 12 };
  for (let atS = FROM_S; atS <= UNTIL_S; atS += PICTURE_S) {
    await time.fill(`${Math.round(atS * placesPerS)}`);
    // The film is drawn in the first frame of the browser, and shown in the second.
    await page.evaluate("new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
    await page.locator(".film-said", { hasNotText: "…" }).waitFor({ timeout: 120_000 });
    yield await page.screenshot({ clip });
  }
}

/** An animated GIF whose pictures hold only what differs from the one before. */
function animated(pngs: readonly Uint8Array[]): Uint8Array {
  const shown = pngs.map((png) => decode(png));
  const { width, height } = shown[0]!;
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

/** The encoder wants four bytes for a pixel; Chromium leaves out the fourth where nothing shines through. */
function opaque({ data, channels }: DecodedPng): Uint8Array {
  const rgba = new Uint8Array((data.length / channels) * 4).fill(255);
  for (let from = 0, to = 0; from < data.length; from += channels, to += 4)
    for (let i = 0; i < 3; i++) rgba[to + i] = data[from + i]!;
  return rgba;
}

const [file, picture] = process.argv.slice(2);
if (file === undefined || picture === undefined) throw new Error("usage: moving-picture.ts PAGE PICTURE");
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: WIDTH, height: 900 }, colorScheme: "light" });
  await open(page, file);
  writeFileSync(picture, animated(await Array.fromAsync(pictures(page))));
} finally {
  await browser.close();
}
