/** Derives the packing and the size of the vectors of numbers. */

import { STEPS_FOR_EQUAL } from "../../../models/base/encoder.ts";
import { type Board, ramBytesOf } from "../../../models/board/board.ts";
import type { ReadingSummary } from "../../../models/sensor/reading-summary.ts";
import { solvableDimensions } from "../../../sim/protocol/resonance/alignment/alignment-network.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { FittedVectors } from "../../scenario/resolved.ts";
import { sectionOf } from "../../scenario/shape.ts";
import type { InvalidSetting } from "../../scenario/value-error.ts";
import {
  dimensionsFor,
  encodesLevels,
  locateInRow,
  readScale,
  roundUp,
  type Scale,
  STEPS_MIN,
  type WrittenDeadband,
} from "../deadband-threshold.ts";
import type { Row } from "../row.ts";
import type { Site } from "../site.ts";
import { betweenSteps, soleSummary } from "./deadband-steps.ts";
import { coarserSteps, deriveSegments, type SegmentScale, segmentScales, totalDimensions } from "./segments.ts";
import { largestWithinFrames } from "./vector-frames.ts";

/** The encoder's steps in a deadband, of which the first that fits is taken. Our choice: finer steps only lengthen the vector. */
const STEPS = [5.5, 4.5, 3.5, STEPS_FOR_EQUAL];
/** Finer steps are not worth a longer vector than the published one, which still fits one IEEE 802.15.4 frame. */
const USUAL_DIMENSIONS_MAX = 384;
/** A binary vector of this size fills two IEEE 802.15.4 frames. Our choice: a finer deadband is probably a mistake. */
const DIMENSIONS_MAX = 1536;

/** A threshold in the sensor's unit that the longest vector cannot resolve is replaced by the next wider one that it can. */
export function deriveVectors(site: Site): void {
  const { deadbands } = site.draft;
  const sizes: { [protocol: string]: readonly number[] } = {};
  const coarser: FittedVectors["coarser"][number][] = [];
  // The range that far events need is no fault of the deadband, which the other rows keep.
  const hasFarEvents = site.facts.some(({ farReadingsQuestion }) => farReadingsQuestion !== undefined);
  const others = segmentScales(site);
  for (const row of site.rows.filter(({ comparesVectors }) => comparesVectors)) {
    const encoder = row.encoder ?? {};
    const aligns = row.has("alignment");
    if (encodesLevels(encoder) && !aligns)
      site.derive(row.path("vector"), "binary", "one bit holds each of this encoder's components");
    if (encodesLevels(encoder) && sectionOf(row.entry.alignment).with === "gateway")
      site.derive(row.path("vector"), "i8", "no denser packing carries a rotated vector");
    if (encoder.kind !== "level-hdc") continue;
    const deadband = deadbands.get(row.name);
    const scale = deadband && readScale(deadband, encoder);
    if (Array.isArray(scale)) {
      site.refuse(...scale.map((error) => locateInRow(error, row.name, row.entry)));
      return;
    }
    const neededDimensions = scale ? dimensionsFor(scale, STEPS_FOR_EQUAL) : 0;
    const isSized = (encoder.dimensions ?? encoder.levels) !== undefined;
    if (!isSized && neededDimensions > DIMENSIONS_MAX && !hasFarEvents) {
      site.refuse(tooFine(row, deadband!, scale!, soleSummary(site)));
      return;
    }
    const unresolved = others.find(
      (other) => !other.hasFarEvents && dimensionsFor(other, STEPS_FOR_EQUAL) > DIMENSIONS_MAX,
    );
    if (unresolved !== undefined) {
      site.refuse({ ...tooFine(row, unresolved.written, unresolved, unresolved.summary), hint: "raise it" });
      return;
    }
    const limit = aligns ? alignableDimensions(site) : DIMENSIONS_MAX * (1 + others.length);
    const share = others.length === 0 ? limit : shareDimensions(site, row, isSized ? undefined : scale, others, limit);
    const fitted = isSized ? undefined : sizeVector(site, row, scale, limit, share);
    if (scale === undefined) continue;
    const dimensions = fitted ?? Number(encoder.dimensions ?? USUAL_DIMENSIONS_MAX);
    sizes[row.name] = equalSizes(scale, dimensions);
    if (isSized || dimensions >= neededDimensions) continue;
    coarser.push({
      protocol: row.name,
      // The quantities share the dimensions that RAM can align.
      dimensions: aligns && others.length > 0 ? limit : dimensions,
      neededDimensions: neededDimensions + (aligns ? totalDimensions(others, STEPS_FOR_EQUAL) : 0),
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
  site.draft.vectors = { sizes, coarser };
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
 * @param share those of them that other sensors leave
 */
function sizeVector(site: Site, row: Row, scale: Scale | undefined, limit: number, share: number): number {
  const path = row.path("encoder", "dimensions");
  const usual = Math.min(USUAL_DIMENSIONS_MAX, share);
  const sizes = scale ? STEPS.map((steps) => dimensionsFor(scale, steps)) : [USUAL_DIMENSIONS_MAX];
  const dimensions = sizes.find((size) => size <= usual) ?? Math.min(share, sizes.at(-1)!);
  const withinFrames = scale ? largestWithinFrames(site, row, equalSizes(scale, dimensions)) : dimensions;
  if (withinFrames < dimensions) {
    site.derive(path, withinFrames, "finer steps could take a further frame");
    return withinFrames;
  }
  const reason =
    dimensions < sizes[0] && limit < USUAL_DIMENSIONS_MAX
      ? "the board's RAM can align no finer steps"
      : dimensions < sizes.at(-1)! && limit >= DIMENSIONS_MAX
        ? "no longer vector is derived"
        : "enough steps for the threshold";
  if (scale !== undefined || dimensions < USUAL_DIMENSIONS_MAX) site.derive(path, dimensions, reason);
  return dimensions;
}

/**
 * Fills in the segments of the other sensors, and returns the first one's dimensions. All get the same steps in their deadbands, and what is
 * then left refines the others.
 * @param first `undefined` if its size does not follow from a deadband
 */
function shareDimensions(
  site: Site,
  row: Row,
  first: Scale | undefined,
  others: readonly SegmentScale[],
  limit: number,
): number {
  const all = first === undefined ? others : [first, ...others];
  const finest = (sizeWith: (steps: number) => number): number | undefined => {
    const usual = STEPS.filter((steps) => sizeWith(steps) <= Math.min(USUAL_DIMENSIONS_MAX, limit)).toReversed();
    const sizes = usual.map(sizeWith);
    return usual[sizes.indexOf(largestWithinFrames(site, row, sizes))];
  };
  const fits = first === undefined || totalDimensions(all, STEPS_FOR_EQUAL) <= limit;
  const common = finest((steps) => totalDimensions(all, steps)) ?? (fits ? STEPS_FOR_EQUAL : coarserSteps(all, limit));
  const own = first ? dimensionsFor(first, common) : 0;
  const ofOthers = (fits && finest((steps) => own + totalDimensions(others, steps))) || common;
  deriveSegments(site, row, others, ofOthers);
  return Math.min(DIMENSIONS_MAX, own || Math.max(2, limit - totalDimensions(others, ofOthers)));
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
  row: Row,
  { path }: WrittenDeadband,
  { low, high, unit }: Omit<Scale, "steps">,
  summary: ReadingSummary | undefined,
): InvalidSetting {
  const least = printQuantity("sensor", leastEqualDeadband(0, [low, high], summary), unit);
  const expected = `at least ${least}, since for a finer change the row ${row.name} needs a vector of over ${DIMENSIONS_MAX} bits`;
  return { path, about: "value", expected, hint: "raise it, or write a narrower encoder.range" };
}
