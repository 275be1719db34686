/** Derives the encoder of numbers, its range, and the size and form of each row's vectors. */

import { STEPS_FOR_EQUAL } from "../../../models/base/encoder.ts";
import { type Board, ramBytesOf } from "../../../models/board/board.ts";
import { coveringRange, type ReadingSummary } from "../../../models/sensor/reading-summary.ts";
import { solvableDimensions } from "../../../sim/protocol/resonance/alignment/alignment-network.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { parseQuantity, printQuantity } from "../../scenario/quantity.ts";
import type { FittedVectors } from "../../scenario/resolved.ts";
import { isSettings, sectionOf, valueAt, withValue } from "../../scenario/shape.ts";
import { listedEncoders } from "../../scenario/short-forms.ts";
import type { InvalidSetting, SettingPath } from "../../scenario/value-error.ts";
import {
  type Anchor,
  dimensionsFor,
  encoderOf,
  readScale,
  roundUp,
  type Scale,
  STEPS_MIN,
  type WrittenDeadband,
} from "./deadband-threshold.ts";
import { comparesVectors, encodesLevels, hasPart, type Row, type Site } from "./site.ts";
import { hasTestAlarms } from "./test-alarms.ts";

/** The encoder's steps in a deadband, of which the first that fits is taken. Our choice: finer steps only lengthen the vector. */
const STEPS = [5.5, 4.5, 3.5, STEPS_FOR_EQUAL];
/** Finer steps are not worth a longer vector than the published one, which still fits one IEEE 802.15.4 frame. */
const USUAL_DIMENSIONS_MAX = 384;
/** A binary vector of this size fills two IEEE 802.15.4 frames. Our choice: a finer deadband is probably a mistake. */
const DIMENSIONS_MAX = 1536;
/** A derived range spans at least this many deadbands, so that one beyond all changes is valid, and sends none. */
const DEADBANDS_MIN = 2;

/**
 * Gives the rows of Resonance an encoder for numbers, and each `level-hdc` without a range one that covers the readings.
 * @param deadbands the thresholds in the sensor's unit
 */
export function deriveEncoder(site: Site, deadbands: ReadonlyMap<string, WrittenDeadband>): void {
  const isNeeded = site.rows.some((row) => comparesVectors(row) && sectionOf(row.entry.encoder).kind === undefined);
  const summaries = site.facts?.flatMap((facts) => facts.summarise?.() ?? []);
  const [first] = site.sensors;
  const common = site.root.encoder ?? {};
  if (isNeeded && isSettings(common) && common.kind === undefined) {
    if (first?.sensor.kind === "quantities")
      site.fill(["encoder", "kind"], "level-bundle", "samples have several numbers");
    else if (summaries?.length !== 0) site.fill(["encoder", "kind"], "level-hdc", "samples are single numbers");
  }
  const values = Array.from(deadbands.values(), ({ value }) => parseQuantity("sensor", value));
  const widest = Math.max(0, ...values.map((parsed) => (parsed.ok ? parsed.value : 0)));
  const owners: [SettingPath, FreeSettings][] = site.rows.map(({ name, entry }) => [["protocols", name], entry]);
  for (const [path, { encoder }] of [[[], site.root] as const, ...owners]) {
    const { kind, range = "auto" } = sectionOf(encoder);
    if (kind !== "level-hdc" || range !== "auto" || summaries?.length === 0) continue;
    // An unread log leaves a placeholder, and the scenario is loaded again once it is read.
    const covered = summaries && [...summaries, ...testedLimits(site, widest)];
    const ends = covered ? coveringRange(covered, DEADBANDS_MIN * widest) : [0, DEADBANDS_MIN * widest || 1];
    const written = ends.map((end) => site.reading(end));
    site.replace([...path, "encoder", "range"], written, "it covers the sensor's readings");
  }
}

/** Test alarms must be able to cross their limits, even if no reading does. */
function testedLimits(site: Site, margin: number): readonly Pick<ReadingSummary, "low" | "high" | "noiseBand">[] {
  if (!hasTestAlarms(site)) return [];
  const { audience } = site;
  const alarms = [audience, ...(audience.perNode ?? [])].flatMap(({ alarm }) => alarm ?? []);
  const limits = alarms.flatMap(({ outside, above, below }) => outside ?? above ?? below ?? []);
  return limits.map((limit) => ({ low: limit, high: limit, noiseBand: margin || Math.abs(limit) / 10 }));
}

/** A deadband that moves by less than this share stays, since it counts as equal anyway. */
const MOVED_SHARE = 0.01;

/**
 * On a log in steps, a deadband acts as one halfway between the largest change that it withholds and the smallest that it sends. A filter on
 * rounded readings needs that margin on both sides, so each threshold moves there.
 */
export function moveBetweenSteps(site: Site, deadbands: Map<string, WrittenDeadband>): void {
  const summary = soleSummary(site);
  for (const [name, written] of deadbands) {
    const parsed = parseQuantity("sensor", written.value);
    if (!parsed.ok || parsed.value <= 0) continue;
    const moved = betweenSteps(parsed.value, summary);
    if (moved !== parsed.value)
      deadbands.set(name, { ...written, value: site.reading(moved), movedFrom: written.value });
  }
}

function betweenSteps(deadband: number, summary: ReadingSummary | undefined): number {
  if (summary?.changesAround === undefined) return deadband;
  const [withheld, sent] = summary.changesAround(deadband);
  // Within a wide gap, there is margin enough.
  const halfway = (withheld + Math.min(sent, 2 * deadband)) / 2;
  const stays = Math.abs(halfway / deadband - 1) <= MOVED_SHARE || (withheld === 0 && sent >= 2 * deadband);
  return stays ? deadband : Number(halfway.toPrecision(6));
}

function soleSummary({ facts }: Site): ReadingSummary | undefined {
  return facts?.length === 1 ? facts[0].summarise?.() : undefined;
}

/**
 * A derived range could put the levels halfway between a log's steps, which rounds every reading by the most, and one at a limit into an
 * alarm. The levels therefore meet the limits that the log reaches, or else one of its steps.
 */
export function anchorLevels(site: Site, deadbands: Map<string, WrittenDeadband>): void {
  const summary = soleSummary(site);
  if (summary?.includes === undefined || !site.derived.some(({ path }) => path === "encoder.range")) return;
  const { outside, below = outside?.[0], above = outside?.[1] } = site.audience.alarm ?? {};
  const limits = [
    { value: above, outwards: 1 },
    { value: below, outwards: -1 },
  ].filter((limit): limit is Anchor => limit.value !== undefined && summary.includes!(limit.value));
  for (const [name, written] of deadbands) {
    const step: Anchor[] = written.movedFrom === undefined ? [] : [{ value: summary.low, outwards: 1 }];
    deadbands.set(name, { ...written, anchors: limits.length > 0 ? limits : step });
  }
}

/**
 * Packs the vectors of each row of Resonance, and sizes those of `level-hdc`.
 * @param deadbands the thresholds in the sensor's unit. One that the longest vector cannot resolve is replaced by the next wider one that it can
 * @param sizesWithinFrames by row, the most dimensions that cost no further frame
 */
export function deriveVectors(
  site: Site,
  deadbands: Map<string, WrittenDeadband>,
  sizesWithinFrames?: ReadonlyMap<string, number>,
): FittedVectors | InvalidSetting[] {
  const sizes: { [protocol: string]: readonly number[] } = {};
  const coarser: FittedVectors["coarser"][number][] = [];
  // The range that far events need is no fault of the deadband, which the other rows keep.
  const hasFarEvents = site.facts?.some(({ farReadingsQuestion }) => farReadingsQuestion !== undefined);
  for (const row of site.rows.filter(comparesVectors)) {
    const encoder = sectionOf(encoderOf(row.entry, site.root));
    const path = ["protocols", row.name];
    const aligns = hasPart(row, "alignment");
    if (encodesLevels(encoder) && !aligns)
      site.fill([...path, "vector"], "binary", "one bit holds each of this encoder's components");
    if (encodesLevels(encoder) && sectionOf(row.entry.alignment).with === "gateway")
      site.fill([...path, "vector"], "i8", "no denser packing carries a rotated vector");
    if (aligns) deriveAlignedTexts(site, row);
    if (encoder.kind !== "level-hdc") continue;
    const deadband = deadbands.get(row.name);
    const scale = deadband && readScale(deadband, encoder);
    if (Array.isArray(scale)) return scale;
    const neededDimensions = scale ? dimensionsFor(scale, STEPS_FOR_EQUAL) : 0;
    const isSized = (encoder.dimensions ?? encoder.levels) !== undefined;
    if (!isSized && neededDimensions > DIMENSIONS_MAX && !hasFarEvents)
      return [tooFine(deadband!, scale!, soleSummary(site))];
    const limit = aligns ? alignableDimensions(site) : DIMENSIONS_MAX;
    const fitted = isSized ? undefined : sizeVector(site, row, scale, limit, sizesWithinFrames?.get(row.name));
    if (scale === undefined) continue;
    const dimensions = fitted ?? Number(encoder.dimensions ?? USUAL_DIMENSIONS_MAX);
    sizes[row.name] = equalSizes(scale, dimensions);
    if (isSized || dimensions >= neededDimensions) continue;
    coarser.push({
      protocol: row.name,
      dimensions,
      neededDimensions,
      isLimitedByRam: limit < DIMENSIONS_MAX,
      deadband: deadband!.movedFrom ?? deadband!.value,
    });
    if (dimensions < dimensionsFor(scale, STEPS_MIN)) {
      const widened = roundUp((2 * STEPS_MIN * (scale.high - scale.low)) / dimensions);
      deadbands.set(row.name, {
        path: deadband!.path,
        anchors: deadband!.anchors ?? [],
        value: printQuantity("sensor", widened, scale.unit),
      });
    }
  }
  return { sizes, coarser };
}

/** The packings that carry 255 steps. `float32` has a form of its own. */
const STEP_PACKINGS: readonly unknown[] = ["i8", "f16"];

/**
 * A map between two models' spaces adds its error to that of a ternary vector, so fewer texts are understood. Rotated copies of one encoder
 * map exactly, and keep the shorter form.
 */
function deriveAlignedTexts(site: Site, { name, kind, entry }: Row): void {
  const list = listedEncoders(entry, site.root);
  const forms = list.map((member) => sectionOf(member).form ?? undefined);
  const hasTexts = site.sensors.some(({ sensor }) => sensor.kind === "text");
  if (!hasTexts || list.length < 2 || forms.some((form) => (form ?? "steps") !== "steps")) return;
  const path = ["protocols", name];
  const ownForm = sectionOf(entry.encoder).form ?? "steps";
  if (ownForm !== "steps" || !STEP_PACKINGS.includes(entry.vector ?? "i8")) return;
  // A row that is only its kind's name gets a mapping.
  Object.assign(site.root, withValue(site.root, [...path, "kind"], kind));
  site.fill([...path, "vector"], "i8", "it carries the 255 steps of aligned texts");
  const reason = "fewer aligned texts are understood in the ternary form";
  const own = entry.encoder;
  const listPath = [...path, "encoder", ...(Array.isArray(own) ? [] : ["of"])];
  if (valueAt(site.root, listPath) === undefined) {
    if (forms.includes(undefined)) site.fill([...path, "encoder", "form"], "steps", reason);
    return;
  }
  const members = list.map((member) => (typeof member === "string" ? { kind: member } : member));
  Object.assign(site.root, withValue(site.root, listPath, members));
  for (const at of members.keys()) site.fill([...listPath, at, "form"], "steps", reason);
}

/** Whether a `level-hdc` can equal a deadband: with its own size, or with one that is derived. */
export function canEqual(encoder: FreeSettings, value: WrittenDeadband["value"]): boolean {
  const scale = readScale({ value, path: [] }, encoder);
  if (Array.isArray(scale)) return false;
  return (encoder.dimensions ?? encoder.levels) === undefined
    ? dimensionsFor(scale, STEPS_FOR_EQUAL) <= DIMENSIONS_MAX
    : dimensionsFor(scale, STEPS_MIN) <= 2 * scale.steps;
}

/**
 * Fills in a row's size, and returns it.
 * @param limit the most dimensions that its boards can handle
 * @param withinFrames the size to take, if a larger one costs a further frame
 */
function sizeVector(site: Site, { name }: Row, scale: Scale | undefined, limit: number, withinFrames?: number): number {
  const path = ["protocols", name, "encoder", "dimensions"];
  if (withinFrames !== undefined) {
    site.fill(path, withinFrames, "finer steps could take a further frame");
    return withinFrames;
  }
  const usual = Math.min(USUAL_DIMENSIONS_MAX, limit);
  const sizes = scale ? STEPS.map((steps) => dimensionsFor(scale, steps)) : [USUAL_DIMENSIONS_MAX];
  const dimensions = sizes.find((size) => size <= usual) ?? Math.min(limit, sizes.at(-1)!);
  const reason =
    dimensions < sizes[0] && limit < USUAL_DIMENSIONS_MAX
      ? "the board's RAM can align no finer steps"
      : dimensions < sizes.at(-1)! && limit === DIMENSIONS_MAX
        ? "no longer vector is derived"
        : "enough steps for the threshold";
  if (scale !== undefined || dimensions < USUAL_DIMENSIONS_MAX) site.fill(path, dimensions, reason);
  return dimensions;
}

/** The smaller sizes that give an equal filter, in ascending order, and then the given one. */
function equalSizes(scale: Scale, dimensions: number): number[] {
  const smaller = STEPS.map((steps) => dimensionsFor(scale, steps)).filter((size) => size < dimensions);
  return [...smaller.toReversed(), dimensions];
}

/** The most dimensions that every board of the site can align. */
function alignableDimensions({ settings: { nodes } }: Site): number {
  const boards: { readonly [name: string]: Board } = builtInCatalogues.boards;
  const names = [nodes.board, ...(nodes.groups ?? []).flatMap(({ board }) => board ?? [])];
  return Math.min(DIMENSIONS_MAX, ...names.map((name) => solvableDimensions(ramBytesOf(boards[name]))));
}

/** The smallest deadband, from `wanted` on, that an encoder of this range can equal, also once it has moved between a log's steps. */
export function leastEqualDeadband(
  wanted: number,
  [low, high]: readonly [number, number],
  summary: ReadingSummary | undefined,
): number {
  const fits = (deadband: number): boolean =>
    dimensionsFor({ deadband: betweenSteps(deadband, summary), low, high }, STEPS_FOR_EQUAL) <= DIMENSIONS_MAX;
  let least = Math.max(wanted, roundUp((2 * STEPS_FOR_EQUAL * (high - low)) / DIMENSIONS_MAX));
  // It moves down, so it must also withhold the log's next change.
  while (!fits(least)) least = roundUp(Math.min(summary!.changesAround!(least)[1], 2 * least));
  return least;
}

function tooFine(
  { path }: WrittenDeadband,
  { low, high, unit }: Scale,
  summary: ReadingSummary | undefined,
): InvalidSetting {
  const least = printQuantity("sensor", leastEqualDeadband(0, [low, high], summary), unit);
  const expected = `at least ${least}, since a finer change needs a vector of over ${DIMENSIONS_MAX} bits`;
  return { path, about: "value", expected, hint: "raise it, or write a narrower encoder.range" };
}
