/** Finds the lost frames of a LoRaWAN log or a link test from its frame counters, and the signs that they cannot be trusted. */

import { medianOf } from "../../../../models/base/median.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import type { LinkRow as Reception } from "../../../input/links/link-rows.ts";
import { byTime, checkSize, type LinkLog, type LinkSample, warningAbout } from "../../../input/links/link-samples.ts";
import { chooseLevels } from "../../../input/links/signal-levels.ts";
import { LogError } from "../../../input/log/log-error.ts";

/** One transmission's receptions, the strongest first. */
type Frame = Reception[];
/** The devices or links that each finding concerns. */
type Findings = Record<keyof typeof WARNINGS, string[]>;

const WARNINGS = {
  regular: ["regular-gaps", "The log seems to hold only every second (or n-th) frame, so its losses are too high"],
  copies: ["ghost-copies", "Ghost copies of frames on other channels are left out"],
  ghosts: ["ghost-copies", "Channels far noisier than their neighbours seem to hold ghost copies, and are left out"],
  resets: ["counter-resets", "Frame counters restart or jump, and no loss is counted there"],
  repeats: ["left-out", "Of an uplink that was sent several times, only the first one heard counts"],
  rates: ["left-out", "Uplinks without a LoRa data rate (spreading factor, or DR0 to DR5) are left out"],
  changes: ["assumed", "Where the data rate or power changes during a gap, lost frames count for the earlier one"],
} as const;

// Our choices.
/** Rows of one transmission lie within this time; a repetition follows after both receive windows. */
const SAME_FRAME_US = 2e6;
/** After this time, the same counter means a restart. */
const REPEAT_US = 300e6;
/** A larger step of a counter is a jump: a quarter of the 16 bits that are sent. */
const MAX_STEP = 2 ** 14;
/** Four times the noise. The ghost channels of the Lyon data set are 8 to 28 dB noisier than their neighbours. */
const GHOST_NOISE_DB = 6;
/** The usual spacing of uplink channels. */
const CHANNEL_SPACING_HZ = 200e3;
/** Fewer frames show no pattern. */
const MIN_FRAMES = 10;
/** A gap becomes at most this many samples, so that the work follows the number of rows. */
const GAP_SAMPLES = 16;
/** A counter that usually rises by more counts something other than frames. */
const MAX_USUAL_STEP = 1000;

/** Every sender has a link to every receiver, with samples for all frames from the first to the last that any receiver heard. */
export function uplinkLog(rows: readonly Reception[], isLorawan: boolean, ofRows: LinkLog["diagnostics"]): LinkLog {
  const found = Object.fromEntries(Object.keys(WARNINGS).map((key) => [key, [] as string[]])) as Findings;
  const { signal, levelOf, hasSnr } = chooseLevels(rows);
  const gateways = [...new Set(rows.map(({ to }) => to))];
  const hasRates = rows.some(({ spreadingFactor }) => spreadingFactor !== undefined);
  const isLora = isLorawan || hasRates || hasSnr;
  const receptions = isLorawan || hasRates ? rows : rows.map((reception) => ({ ...reception, bandwidthHz: undefined }));
  const devices = Map.groupBy(receptions.toSorted(byTime), ({ from }) => from);
  let count = 0;
  const reserve = (frames: number) => {
    count += frames * gateways.length;
    checkSize(count, devices.size * gateways.length);
  };
  const sources = [...devices.values()].flatMap((own) => {
    const byLink = [...Map.groupBy(own, ({ to }) => to).values()];
    // A link test may count each link's frames separately. The sender's counter then falls more often than any link's.
    const isPerLink = !isLorawan && byLink.every((link) => fallsOf(link) < fallsOf(own));
    return isPerLink ? byLink.map((link) => ({ own: link, receivers: [link[0].to] })) : { own, receivers: gateways };
  });
  const links = sources.flatMap(({ own, receivers }) => {
    const { from } = own[0];
    const all = counterSeries(own, found).flatMap((series) => withLosses(toFrames(series, found), found, reserve));
    const uplinks = all.filter(({ lost }) => !hasRates || lost.spreadingFactor !== undefined);
    if (uplinks.length < all.length) found.rates.push(from);
    uplinks.sort((a, b) => byTime(a.lost, b.lost));
    return (uplinks.length === 0 ? [] : receivers.filter((to) => to !== from)).map((to) => {
      const samples = uplinks.map(({ lost, frame }) => {
        const reception = frame.find((reception) => reception.to === to);
        return reception ? { ...lost, heard: 1, signalDb: levelOf(reception), distanceM: reception.distanceM } : lost;
      });
      return { from, to, samples };
    });
  });
  const diagnostics = Object.entries(WARNINGS).flatMap(([key, [code, text]]) =>
    warningAbout(code, text, found[key as keyof Findings]),
  );
  const kind = isLorawan ? ({ kind: "lorawan", gateways } as const) : ({ kind: "frame-log" } as const);
  return { ...kind, isLora, signal, hasLosses: true, links, diagnostics: [...ofRows, ...diagnostics] };
}

const fallsOf = (rows: readonly Reception[]) =>
  rows.filter((reception, i) => reception.counter < rows[i - 1]?.counter).length;
const settingOf = (reception: Reception) => `${reception.rate},${reception.bandwidthHz},${reception.txPowerDbm}`;

/** Splits a device's rows by counter. LoRaWAN has one; test firmware may keep one per setting, or per setting and channel. */
function counterSeries(own: readonly Reception[], found: Findings): readonly (readonly Reception[])[] {
  const keys = [() => "", settingOf, (reception: Reception) => `${settingOf(reception)},${reception.frequencyHz}`];
  const splits = keys.map((key) => [...Map.groupBy(own, key).values()]);
  const falls = splits.map((split) => sumBy(split, fallsOf));
  // A finer split has to explain most falls, which a few restarts do not give it.
  const index = falls.findIndex((fall) => fall < MIN_FRAMES + 2 * Math.min(...falls));
  if (index < 2) return splits[index];
  // Only a channel with its own counter can fake losses.
  const ghosts = ghostChannelsHz(own);
  found.ghosts.push(...ghosts.map((frequencyHz) => `${frequencyHz / 1e6} MHz`));
  return splits[index].filter(([first]) => !ghosts.includes(first.frequencyHz!));
}

/** A frame that leaks into the next channel keeps its power but loses SNR, so the noise (RSSI − SNR) seems higher there. */
function ghostChannelsHz(own: readonly Reception[]): readonly number[] {
  const complete = own.filter(
    (reception) => ![reception.spreadingFactor, reception.rssiDbm, reception.snrDb].includes(undefined),
  );
  const channels = [...Map.groupBy(complete, ({ frequencyHz }) => frequencyHz!)]
    .filter(([, rows]) => rows.length >= MIN_FRAMES)
    .map(([hz, rows]) => ({ hz, noiseDbm: medianOf(rows.map((reception) => reception.rssiDbm! - reception.snrDb!)) }));
  const isGhost = ({ hz, noiseDbm }: (typeof channels)[0]) =>
    channels.some((next) => Math.abs(next.hz - hz) <= CHANNEL_SPACING_HZ && noiseDbm - next.noiseDbm > GHOST_NOISE_DB);
  return channels.filter(isGhost).map(({ hz }) => hz);
}

/** Joins the rows of each transmission. */
function toFrames(series: readonly Reception[], found: Findings): readonly Frame[] {
  const frames: Frame[] = [];
  for (const reception of series) {
    const last = frames.at(-1);
    if (!last || last[0].counter !== reception.counter || byTime(reception, last[0]) > REPEAT_US)
      frames.push([reception]);
    else if (byTime(reception, last[0]) >= SAME_FRAME_US) found.repeats.push(reception.from);
    else last.push(reception);
  }
  for (const frame of frames) {
    frame.sort((a, b) => (b.snrDb ?? b.rssiDbm ?? 0) - (a.snrDb ?? a.rssiDbm ?? 0));
    if (frame.some(({ frequencyHz }) => frequencyHz !== frame[0].frequencyHz)) found.copies.push(frame[0].from);
  }
  // A gateway that only has a ghost copy did not receive the frame.
  return frames.map((frame) => frame.filter(({ frequencyHz }) => frequencyHz === frame[0].frequencyHz));
}

/** Adds an empty frame for each missing counter. `lost` is the sample of a gateway that did not receive the frame. */
function withLosses(frames: readonly Frame[], found: Findings, reserve: (frames: number) => void) {
  const gaps = frames.map(([reception], i) => {
    const next = frames[i + 1]?.[0] ?? { ...reception, counter: reception.counter + 1 };
    const wrap = next.counter > reception.counter ? 0 : reception.counter < 2 ** 16 ? 2 ** 16 : 2 ** 32;
    return { reception, next, step: next.counter + wrap - reception.counter, elapsedUs: byTime(next, reception) };
  });
  const periodUs = medianOf(gaps.map(({ step, elapsedUs }) => elapsedUs / step));
  const steps = Map.groupBy(gaps.slice(0, -1), ({ step }) => step);
  // With random losses, in bursts or not, 1 is the most frequent step.
  const tooMany = MIN_FRAMES + 2 * (steps.get(1)?.length ?? 0);
  if ([...steps.values()].some(({ length }) => length > tooMany)) found.regular.push(gaps[0].reception.from);
  const samples = gaps.flatMap(({ reception, next, step, elapsedUs }, i) => {
    // A restart can resemble a wrap, but leaves no time for the frames between.
    const isJump = step > MAX_STEP || (step > MIN_FRAMES && 4 * elapsedUs < step * periodUs);
    if (isJump) found.resets.push(reception.from);
    else if (step > 1 && settingOf(reception) !== settingOf(next)) found.changes.push(reception.from);
    const { timeUs: startUs, spreadingFactor, bandwidthHz, txPowerDbm } = reception;
    const count = isJump ? 1 : step;
    reserve(count);
    const stride = Math.max(1, Math.ceil((count - 1) / GAP_SAMPLES));
    return Array.from({ length: 1 + Math.ceil((count - 1) / stride) }, (_, piece) => {
      const k = piece === 0 ? 0 : 1 + (piece - 1) * stride;
      const sent = piece === 0 ? 1 : Math.min(stride, count - k);
      const timeUs = startUs && Math.round(startUs + (k * elapsedUs) / step);
      const lost: LinkSample = { sent, heard: 0, timeUs, spreadingFactor, bandwidthHz, txPowerDbm };
      return { lost, frame: k === 0 ? frames[i] : [] };
    });
  });
  const usualStep = medianOf(gaps.map(({ step }) => step));
  if (gaps.length < MIN_FRAMES || usualStep <= MAX_USUAL_STEP || usualStep > MAX_STEP) return samples;
  const cause = `The counter of ${gaps[0].reception.from} usually rises by ${usualStep}, so it does not count frames, or the log is a sample`;
  throw new LogError({ path: "file", cause, cure: "Give the whole log, with the radio's frame counter" });
}
