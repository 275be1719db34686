/** DCF's binary exponential back-off against IEEE Std 802.11-2016, 10.3.3, at 1 Mbit/s. */
import { describe, expect, it } from "vitest";
import { deriveKey, RngKeyArray, streamKey } from "../../../../models/base/random.ts";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { buildRowsFromLinks } from "../../../../sim/net/air/power-rows.ts";
import { WifiMac } from "../../../../sim/radio/wifi/mac.ts";
import { wifiRates } from "../../../../sim/radio/wifi/rates.ts";

const [SLOT_US, SIFS_US, DIFS_US, ACK_US] = [20, 10, 50, 304];
/** The contention window of each attempt, in slots: from CWmin to CWmax. */
const WINDOWS = [31, 63, 127, 255, 511, 1023, 1023, 1023];
const [FRAME_BYTES, FRAME_US] = [100, 992];
const ACCESS_POINT = 0;

interface NetworkOptions {
  readonly stations?: number;
  readonly isAccessPointOn?: boolean;
  /** These two make the MAC deliberately faulty: a window that does not grow, and another CWmin. */
  readonly backsOff?: boolean;
  readonly window?: number;
}

/** Stations around an access point, each of which sends `frames` frames back to back. Returns the start of each transmission. */
function runStations({ frames, ...options }: NetworkOptions & { frames: number }) {
  const { stations = 1, isAccessPointOn = true, backsOff = true } = options;
  const rate = { ...wifiRates["1 Mbit/s"], ...(options.window && { window: options.window }) };
  const nodes = Array.from({ length: stations + 1 }, (_, node) => node);
  const neighbours = nodes.map((node) => nodes.filter((other) => other !== node));
  const rows = buildRowsFromLinks({
    graph: { order: nodes.length, neighbours },
    receivedDbm: neighbours.map((others) => others.map(() => -60)),
    noiseDbm: () => -94,
    lockThresholdDb: rate.layer.captureDb,
  });
  const keys = new RngKeyArray(nodes.length, (node) => deriveKey(streamKey("dcf", "mac-backoff"), String(node)));
  const kernel = new Kernel();
  const sent: { node: number; atUs: number }[] = [];
  const left = nodes.map(() => frames);
  const sendNext = (node: number) => {
    if (node === ACCESS_POINT || left[node]!-- <= 0) return;
    mac.push(node, ACCESS_POINT, new Uint8Array(1), 0);
    mac.proceed(node);
  };
  const { captureDb } = rate.layer;
  const mac: WifiMac = new WifiMac(
    {
      kernel,
      rate,
      air: { rows, frameErrorKeys: keys, lockThresholdDb: captureDb, ccaAboveNoiseDb: captureDb },
      backoffKeys: keys,
      queueFrames: 1,
      txParametersOf: () => ({ bytes: FRAME_BYTES, retries: WINDOWS.length - 1, backsOff }),
    },
    {
      deliver: () => {},
      sendEnded: () => {},
      outcome: () => {},
      setTransmitting: () => {},
      frameOnAir: (node) => void (node === ACCESS_POINT || sent.push({ node, atUs: kernel.nowUs })),
      onReady: sendNext,
    },
  );
  for (const node of nodes) if (node !== ACCESS_POINT || isAccessPointOn) mac.switchOn(node);
  for (const node of nodes) sendNext(node);
  kernel.runUntil(1e9);
  return sent;
}

/** The Kolmogorov–Smirnov distance of the sorted draws from the uniform distribution on 0 to `window`. */
function distanceFromUniform(sorted: readonly number[], window: number): number {
  const gaps = Array.from({ length: window + 1 }, (_, slot) => {
    const observed = (sorted.findLastIndex((draw) => draw <= slot) + 1) / sorted.length;
    return Math.abs(observed - (slot + 1) / (window + 1));
  });
  return Math.max(...gaps);
}

/** For each attempt of unacknowledged frames: whether its back-off is uniform on its contention window. */
function uniformAttempts(options: NetworkOptions): boolean[] {
  const frames = 1000;
  const sent = runStations({ frames, ...options, isAccessPointOn: false });
  expect(sent).toHaveLength(frames * WINDOWS.length);
  const busyUs = FRAME_US + SIFS_US + ACK_US + SLOT_US;
  const slots = sent.map(({ atUs }, i) => {
    const idleSinceUs = i === 0 ? 0 : sent[i - 1]!.atUs + busyUs;
    return (atUs - idleSinceUs - DIFS_US) / SLOT_US;
  });
  return WINDOWS.map((window, attempt) => {
    const drawn = slots.filter((_, i) => i % WINDOWS.length === attempt).sort((a, b) => a - b);
    // The critical value at a level of 0.1 %.
    const isUniform = distanceFromUniform(drawn, window) < 1.95 / Math.sqrt(frames);
    // A thousand draws need not hit both ends of a larger window.
    const reachesEnds = window > 127 || (drawn[0] === 0 && drawn.at(-1) === window);
    return drawn.every(Number.isInteger) && drawn.at(-1)! <= window && reachesEnds && isUniform;
  });
}

describe("the contention window", () => {
  it("doubles from CWmin to CWmax with each retry, and is reset for the next frame", () => {
    expect(uniformAttempts({})).toEqual(WINDOWS.map(() => true));
  });

  it("the check detects a window that never grows, and one that is a slot short", () => {
    expect(uniformAttempts({ backsOff: false })).toEqual(WINDOWS.map((_, attempt) => attempt === 0));
    expect(uniformAttempts({ window: 30 })[0]).toBe(false);
  });
});

it("a saturated station needs DIFS, half of CWmin, the frame, SIFS and the ACK for each frame", () => {
  const sent = runStations({ frames: 2000 });
  const cycleUs = DIFS_US + (SLOT_US * WINDOWS[0]!) / 2 + FRAME_US + SIFS_US + ACK_US;
  const meanCycleUs = sent.at(-1)!.atUs / (sent.length - 1);
  // Three standard errors of the back-off, whose standard deviation is 185 µs (uniform on 32 slots).
  expect(Math.abs(meanCycleUs - cycleUs)).toBeLessThan((3 * 185) / Math.sqrt(2000));
});

it("saturated stations share the channel equally", () => {
  const first = runStations({ frames: 600, stations: 5 }).slice(0, 2000);
  // Four standard deviations of a binomial count with n = 2,000 and p = 1/5: mean 400, variance 320.
  for (let station = 1; station <= 5; station++) {
    const transmissions = first.filter(({ node }) => node === station).length;
    expect(Math.abs(transmissions - 400)).toBeLessThan(4 * Math.sqrt(320));
  }
});
