/** Checks a calibration: fits one half of the measurements, and simulates the other. */

import { medianOf } from "../../../models/base/median.ts";
import { meanOf, sumOf } from "../../../models/base/sums.ts";
import { fitChannel, floorsOf, totalsOf } from "./channel-fit.ts";
import type { FittedChannel } from "./fragment.ts";
import { simulateLinkTest } from "./link-test.ts";
import type { MeasuredLink } from "./measurements.ts";
import { meanLossDb, type PathLossFit } from "./path-loss-fit.ts";
import type { TestSite } from "./test-radio.ts";

/** Delivery ratios of one link at one radio setting. */
export interface CheckedLink {
  readonly from: string;
  readonly to: string;
  /** "SF7, 125 kHz, 14 dBm"; empty if the file states none. */
  readonly setting: string;
  readonly frames: number;
  readonly measured: number;
  readonly before: number;
  readonly after: number;
}

export interface CalibrationCheck {
  /** What was held back: the later half, which tests the links' own parameters; half of the nodes, which tests path loss; or nothing. */
  readonly split: "time" | "nodes" | "none";
  readonly points: readonly CheckedLink[];
  /** Per receiver and setting, the mean number of links that deliver at least 90 %. */
  readonly measuredGoodNeighbours: number;
  readonly before: CheckError;
  readonly after: CheckError;
  /** Without the links' own parameters, as for positions that were not measured; `undefined` if no path loss was fitted. */
  readonly pathLossAlone: CheckError | undefined;
  /** The error of predicting the fitted links' mean delivery for every link. A useful fit is well below it. */
  readonly oneMeanErrorPoints: number;
}

interface CheckError {
  /** Mean absolute error of the delivery ratio, in percentage points. */
  readonly errorPoints: number;
  readonly goodNeighbours: number;
}

const GOOD_DELIVERY = 0.9;
/** Own choice: the least that a held-back ratio rests on. */
const MIN_FRAMES = 10;
/** Own choice: with fewer links, path loss is not worth a check. */
const MIN_LINKS = 20;
/** Own choice: simulated frames per sender, as many as about a second's worth of receptions allows. */
const FRAMES = { least: 20, most: 1000, receptions: 1e6 };

const isHeard = ({ samples }: MeasuredLink): boolean => samples.some(({ heard }) => heard > 0);

/** Runs the checks that the data allow; if they cannot be halved, it compares `channel` with the data that it was fitted to. */
export function checkCalibration(site: TestSite, channel: FittedChannel): CalibrationCheck[] {
  const { links: all, positions, hasLosses } = site.measurements;
  const links = positions.size === 0 ? all : all.filter(({ distanceM }) => distanceM !== undefined);
  if (!hasLosses) return [];
  const checks = [checkByTime(site, links), checkByNodes(site, links)].flatMap((check) => check ?? []);
  // Pairs that never hear each other are trivial to predict from their own data, and would dilute the error.
  const heard = links.filter(isHeard);
  return checks.length > 0 ? checks : [simulate("none", site, channel, heard, heard) ?? []].flat();
}

function checkByTime(site: TestSite, links: readonly MeasuredLink[]): CalibrationCheck | undefined {
  const heard = links.filter(isHeard);
  const times = heard.flatMap(({ samples }) => samples.flatMap(({ timeUs }) => timeUs ?? []));
  if (times.length === 0) return undefined;
  const middleUs = medianOf(times);
  const half = ({ samples, ...link }: MeasuredLink, isLate: boolean) => ({
    ...link,
    samples: samples.filter(({ timeUs = middleUs }) => timeUs >= middleUs === isLate),
  });
  const early = links.map((link) => half(link, false)).filter(({ samples }) => samples.length > 0);
  const late = heard.filter((link) => half(link, false).samples.length > 0).map((link) => half(link, true));
  return early.some(isHeard) ? simulate("time", site, fitChannel(early, site), early, late) : undefined;
}

function checkByNodes(site: TestSite, links: readonly MeasuredLink[]): CalibrationCheck | undefined {
  const senders = new Set(links.map(({ from }) => from));
  // Alternating in file order spreads both halves over the site. Nodes that only receive, as gateways do, belong to both.
  const placed = [...site.measurements.positions.keys()].filter((name) => senders.has(name));
  const halfOf = new Map(placed.map((name, i) => [name, i % 2]));
  const [fitted, heldBack] = [0, 1].map((half) =>
    links.filter(({ from, to }) => halfOf.get(from) === half && (halfOf.get(to) ?? half) === half),
  );
  if (Math.min(fitted.length, heldBack.length) < MIN_LINKS) return undefined;
  const channel = fitChannel(fitted, site);
  return channel.pathLoss && simulate("nodes", site, { ...channel, links: [] }, fitted, heldBack);
}

/** Without calibration: the default channel at the positions, or else each heard link constant at its mean level. */
function uncalibrated(site: TestSite, links: readonly MeasuredLink[]): FittedChannel {
  const constant = (site.measurements.positions.size > 0 ? [] : links).map((link) => {
    const totals = [...totalsOf(link, site).values()];
    const levels = sumOf(totals.map((counted) => counted.levels));
    const meanDb = levels === 0 ? 0 : sumOf(totals.map((counted) => counted.levels * counted.meanDb)) / levels;
    return { from: link.from, to: link.to, pathLossDb: isHeard(link) ? meanDb : Number.POSITIVE_INFINITY };
  });
  return { offsetDb: 0, fadingDb: 0, loss: 0, links: constant, ...floorsOf(site) };
}

function simulate(
  split: CalibrationCheck["split"],
  site: TestSite,
  channel: FittedChannel,
  fitted: readonly MeasuredLink[],
  heldBack: readonly MeasuredLink[],
): CalibrationCheck | undefined {
  const cells = heldBack
    .flatMap((link) =>
      Array.from(totalsOf(link, site), ([radio, { sent, heard }]) => ({ ...link, radio, sent, heard })),
    )
    .filter(({ sent }) => split !== "time" || sent >= MIN_FRAMES);
  if (cells.length === 0) return undefined;
  const positions = site.measurements.positions.size > 0 ? site.measurements.positions : undefined;
  const channels = [uncalibrated(site, fitted), channel];
  const countOf = (key: (cell: (typeof cells)[number]) => string) => new Set(cells.map(key)).size;
  const receiverCount = countOf(({ to }) => to);
  const receptions = countOf(({ from, radio }) => `${from} ${radio.setting}`) * Math.max(10, receiverCount);
  const frames = Math.min(FRAMES.most, Math.max(FRAMES.least, Math.round(FRAMES.receptions / receptions)));
  const groups = [...Map.groupBy(cells, ({ radio }) => radio)];
  const points = groups.flatMap(([radio, group]) => {
    const [before, after] = channels.map((channel) => simulateLinkTest(radio, channel, group, frames, positions));
    return group.map(({ from, to, sent, heard }, i) => {
      const ratios = { measured: heard / sent, before: before[i], after: after[i] };
      return { from, to, setting: radio.setting, frames: sent, ...ratios };
    });
  });
  const receivers = countOf(({ to, radio }) => `${to} ${radio.setting}`);
  const errorOf = (ratios: readonly number[]): CheckError => ({
    errorPoints: 100 * meanOf(points.map(({ measured }, i) => Math.abs(ratios[i] - measured))),
    goodNeighbours: ratios.filter((ratio) => ratio >= GOOD_DELIVERY).length / receivers,
  });
  const [measured, before, after] = (["measured", "before", "after"] as const).map((key) =>
    errorOf(points.map((point) => point[key])),
  );
  const byPathLoss = (fit: PathLossFit) => {
    // A range test has distances but no positions, so each link is put on the fitted line.
    if (!positions && cells.some(({ distanceM }) => distanceM === undefined)) return undefined;
    const links = positions
      ? []
      : heldBack.flatMap(({ from, to, distanceM }) =>
          distanceM === undefined ? [] : { from, to, pathLossDb: meanLossDb(fit, distanceM) },
        );
    return errorOf(
      groups.flatMap(([radio, group]) => simulateLinkTest(radio, { ...channel, links }, group, frames, positions)),
    );
  };
  const known = (split === "nodes" ? fitted : fitted.filter(isHeard)).flatMap((link) => [
    ...totalsOf(link, site).values(),
  ]);
  const mean = meanOf(known.map(({ heard, sent }) => heard / sent));
  return {
    split,
    before,
    after,
    pathLossAlone: channel.pathLoss && (split === "nodes" ? after : byPathLoss(channel.pathLoss)),
    oneMeanErrorPoints: errorOf(points.map(() => mean)).errorPoints,
    measuredGoodNeighbours: measured.goodNeighbours,
    points,
  };
}
