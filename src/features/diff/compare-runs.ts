/**
 * Finds the first observable in which two runs differ, and the metrics that differ.
 * Both are run once with a checksum per time window. The first differing window is subdivided and re-run until it is small enough to
 * compare directly, so memory is bounded for any run length. Only nodes common to both runs are compared: an added node is not itself a
 * difference.
 */

import { NameIndex } from "../../../models/base/name-index.ts";
import { deriveKey, RngKeyArray } from "../../../models/base/random.ts";
import { formatSampleValue, isSymbolic, type SampleSymbols } from "../../../models/base/symbolic-samples.ts";
import { Digest } from "../../../sim/digest.ts";
import type { Observer } from "../../../sim/observer.ts";
import { ObserverHub } from "../../../sim/observer-hub.ts";
import { World } from "../../../sim/world.ts";
import { mapYields, runInSlices, SLICES } from "../../run/base/slices.ts";
import { runProtocol } from "../../run/phases/protocol-run.ts";
import type { BuiltProtocol } from "../../run/plan/built-protocol.ts";
import type { ProtocolResult } from "../../run/result/result.ts";
import { type BuiltScenario, partOf } from "../../run/setup/build.ts";
import { compareMetrics, type MetricDifference } from "./compare-metrics.ts";
import { type Observable, observablesEqual } from "./observable.ts";

/** The interval [`fromUs`, `toUs`). */
interface TimeSpan {
  readonly fromUs: number;
  readonly toUs: number;
}

/** One of the two runs compared, which the search can repeat up to any time. */
export class ComparedRun {
  readonly names: readonly string[];
  readonly durationUs: number;
  /** Meanings of symbolic values. */
  readonly symbols: SampleSymbols;
  private readonly built: BuiltScenario;
  private readonly protocol: BuiltProtocol;

  constructor(built: BuiltScenario, protocol: BuiltProtocol) {
    this.built = partOf(built, protocol.name);
    this.protocol = protocol;
    this.names = built.world.nodes.map(({ name }) => name);
    this.durationUs = built.world.durationUs;
    this.symbols = built.context;
  }

  /** Runs to the end, yielding the fraction done. */
  *measure(observer: Observer): Generator<number, ProtocolResult> {
    return (yield* runProtocol(this.built, this.protocol, { observers: [observer] })).result;
  }

  /**
   * Runs from the start to `toUs` or the end, yielding the fraction done.
   * @param isEnough stops the run early
   */
  *run(observer: Observer, toUs: number, isEnough?: () => boolean): Generator<number, void> {
    const world = new World(this.built.world, this.protocol.protocol, [observer], this.protocol.changes);
    for (const slice of runInSlices(world, Math.min(toUs, this.durationUs))) {
      yield slice / SLICES;
      if (isEnough?.() === true) break;
    }
  }
}

type EventCollector = ReturnType<typeof collectEvents>;

/**
 * Collects selected nodes' observables in a time span, and the last few before it.
 * @param isIncluded per node: whether it is selected
 * @param context how many earlier observables to keep
 * @param maxPerNode how many to keep per node
 */
function collectEvents(
  { names, symbols }: ComparedRun,
  isIncluded: readonly boolean[],
  span: TimeSpan,
  context: number,
  maxPerNode = Number.POSITIVE_INFINITY,
) {
  /** Per node, in order. */
  const within = names.map((): Observable[] => []);
  /** The last before the span, over all selected nodes, in time order. */
  const before: Observable[] = [];
  const record = (node: number, observable: Observable): void => {
    if (!isIncluded[node] || observable.atUs >= span.toUs) return;
    if (observable.atUs < span.fromUs) {
      if (before.push(observable) > context) before.shift();
    } else if (within[node].length < maxPerNode) within[node].push(observable);
  };
  const observer: Observer = {
    booted: (node, atUs) => record(node, { atUs, node: names[node], what: "boot" }),
    died: (node, atUs) => record(node, { atUs, node: names[node], what: "death" }),
    frameOnAir(node, atUs, _airtimeUs, onAirBytes, addressee, frame) {
      const to = addressee < 0 ? null : names[addressee];
      record(node, { atUs, node: names[node], what: "frame on air", to, onAirBytes, frame: frame.slice() });
    },
    copiesOnAir: (node, _startUs, copies, airtimeUs, atUs) =>
      record(node, { atUs, node: names[node], what: "copies on air", copies, airtimeUs }),
    frameOutcome: (node, transmitter, atUs, outcome) =>
      record(node, { atUs, node: names[node], what: "frame outcome", from: names[transmitter], outcome }),
    delivered(node, origin, timestampMs, value, hops, atUs) {
      const sample =
        isSymbolic(symbols) && !Number.isNaN(value)
          ? { value: null, number: value, said: formatSampleValue(symbols, value) }
          : { value: Number.isNaN(value) ? null : value };
      record(node, { atUs, node: names[node], what: "delivery", origin, timestampMs, ...sample, hops });
    },
  };
  return { observer, within, before };
}

/** Any fixed key will do: nodes are identified by name, independent of the seed. */
const COMMON_KEY = { k0: 0x64696666, k1: 0x6e6f6465 };

type WindowChecksums = ReturnType<typeof checksumWindows>;

/**
 * A digest per time window, restricted to selected nodes and one span, with seed-independent keys.
 * @param isIncluded per node: whether it is included
 */
function checksumWindows(names: readonly string[], isIncluded: readonly boolean[], span: TimeSpan, windows: number) {
  const keys = new RngKeyArray(names.length, (node) => deriveKey(COMMON_KEY, names[node]));
  const lengthUs = span.toUs - span.fromUs;
  const windowUs = Math.max(1, Math.ceil(lengthUs / windows));
  const digest = new Digest(keys, windowUs, lengthUs);
  /** Observables per window. */
  const counts = new Float64Array(digest.windows);
  const clock = { nowUs: 0 };
  const nameIndex = NameIndex.of(names.length, (node) => names[node]);
  const hub = new ObserverHub(clock, digest, keys, nameIndex, []);
  /** Counts an observable and sets the clock to it; `undefined` if it is not included. */
  const hubAt = (node: number, atUs: number): ObserverHub | undefined => {
    if (!isIncluded[node] || atUs < span.fromUs || atUs >= span.toUs) return undefined;
    clock.nowUs = atUs - span.fromUs;
    counts[Math.floor(clock.nowUs / windowUs)] += 1;
    return hub;
  };
  const observer: Observer = {
    booted: (node, atUs) => hubAt(node, atUs)?.booted(node),
    died: (node, atUs) => hubAt(node, atUs)?.died(node),
    frameOnAir: (node, startUs, airtimeUs, onAirBytes, to, frame) =>
      hubAt(node, startUs)?.frameOnAir(node, airtimeUs, onAirBytes, to, frame),
    copiesOnAir: (node, startUs, copies, airtimeUs, atUs) =>
      hubAt(node, atUs)?.copiesOnAir(node, atUs - startUs, copies, airtimeUs),
    frameOutcome: (node, transmitter, atUs, outcome) => hubAt(node, atUs)?.frameOutcome(node, transmitter, outcome),
    delivered: (node, origin, timestampMs, value, hops, atUs, perSample) =>
      hubAt(node, atUs)?.delivered(node, origin, timestampMs, value, hops, perSample),
  };
  return { observer, digest, windowUs, counts };
}

/** The comparison of one protocol. */
export interface RunComparison {
  readonly digests: Pair<string>;
  /** Nodes present in only one run. */
  readonly only: Pair<readonly string[]>;
  /** Common nodes that behaved differently, in the first run's order. */
  readonly nodes: readonly string[];
  /** `undefined` if all common nodes behaved alike. */
  readonly first: FirstDifference | undefined;
  /** The metrics that differ; `null` if only part of the runs is compared, since metrics cover the whole. */
  readonly metrics: readonly MetricDifference[] | null;
}

/** A value for the first run and one for the second. */
export type Pair<T> = readonly [T, T];

/** Where two runs diverge. */
export interface FirstDifference {
  readonly atUs: number;
  readonly node: string;
  /** The node's observable in each run; `undefined` if it has no more. */
  readonly here: Pair<Observable | undefined>;
  /** The node's following observables. */
  readonly next: Pair<readonly Observable[]>;
  /** The preceding observables at any node, equal in both runs. */
  readonly before: readonly Observable[];
}

interface CompareOptions {
  /** Observables to show before the difference. */
  readonly context: number;
  /** Start of the comparison. Default: 0. */
  readonly fromUs?: number | undefined;
  /** Windows per search step. */
  readonly windows?: number;
  /** A window with at most this many observables is compared directly. */
  readonly few?: number;
}

const WINDOWS = 4096;
const MAX_DIRECT_COMPARISON = 20_000;
/** Observables to show after the difference. */
const FOLLOWING_SHOWN = 3;

/** Compares two runs, yielding approximate progress: the number of re-runs is not known in advance. */
export function* compareRuns(
  a: ComparedRun,
  b: ComparedRun,
  options: CompareOptions,
): Generator<number, RunComparison> {
  const { windows = WINDOWS, few = MAX_DIRECT_COMPARISON, fromUs = 0 } = options;
  const sides = [a, b] as const;
  const nameSets = sides.map(({ names }) => new Set(names));
  const isIncluded = sides.map(({ names }, i) => names.map((name) => nameSets[1 - i].has(name)));
  let span: TimeSpan = { fromUs, toUs: Math.max(a.durationUs, b.durationUs) };
  const checksums = (i: 0 | 1) => checksumWindows(sides[i].names, isIncluded[i], span, windows);
  let pair: Pair<WindowChecksums> = [checksums(0), checksums(1)];
  const resultA = yield* scaleProgress(a.measure(pair[0].observer), 0, 0.3);
  const resultB = yield* scaleProgress(b.measure(pair[1].observer), 0.3, 0.6);
  const digests: Pair<string> = [resultA.digest, resultB.digest];
  const metrics = fromUs > 0 ? null : compareMetrics(resultA.metrics, resultB.metrics);
  const only = sides.map(({ names }, i) =>
    names.filter((_, node) => !isIncluded[i][node]),
  ) as unknown as RunComparison["only"];
  const nodes = differingNodes(sides, pair);
  const common = { digests, only, nodes, metrics };
  for (let done = 0.6; ; done += (1 - done) / 2) {
    const window = firstDifferingWindow(pair);
    if (window === undefined) return { ...common, first: undefined };
    const isSmall = pair.every(({ counts }) => counts[window] <= few) || pair[0].windowUs === 1;
    const startUs = span.fromUs + window * pair[0].windowUs;
    span = { fromUs: startUs, toUs: Math.min(span.toUs, startUs + pair[0].windowUs) };
    if (isSmall) break;
    pair = [checksums(0), checksums(1)];
    yield* scaleProgress(a.run(pair[0].observer, span.toUs), done, done);
    yield* scaleProgress(b.run(pair[1].observer, span.toUs), done, done);
  }
  const collectors: Pair<EventCollector> = [
    collectEvents(a, isIncluded[0], span, options.context),
    collectEvents(b, isIncluded[1], span, options.context),
  ];
  yield* scaleProgress(a.run(collectors[0].observer, span.toUs), 0.8, 0.9);
  yield* scaleProgress(b.run(collectors[1].observer, span.toUs), 0.9, 1);
  const first = firstDifference(sides, collectors, options.context);
  return { ...common, first: first && (yield* withFollowingEvents(first, sides, span.toUs)) };
}

/** Adds observables from beyond the span if it has too few after the difference. */
function* withFollowingEvents(
  first: FirstDifference,
  sides: Pair<ComparedRun>,
  fromUs: number,
): Generator<number, FirstDifference> {
  const sequences: (readonly Observable[])[] = [];
  for (const i of [0, 1] as const) {
    const events = [first.here[i], ...first.next[i]].filter((event) => event !== undefined);
    const missing = 1 + FOLLOWING_SHOWN - events.length;
    sequences.push(
      missing === 0 ? events : [...events, ...(yield* collectFollowing(sides[i], first.node, fromUs, missing))],
    );
  }
  const [a, b] = sequences;
  return { ...first, here: [a[0], b[0]], next: [a.slice(1), b.slice(1)] };
}

/** A node's next observables from `fromUs` on. */
function* collectFollowing(
  side: ComparedRun,
  name: string,
  fromUs: number,
  count: number,
): Generator<number, readonly Observable[]> {
  const node = side.names.indexOf(name);
  const isIncluded = side.names.map((other) => other === name);
  const collectors = collectEvents(side, isIncluded, { fromUs, toUs: Number.POSITIVE_INFINITY }, 0, count);
  yield* scaleProgress(
    side.run(collectors.observer, side.durationUs, () => collectors.within[node].length === count),
    1,
    1,
  );
  return collectors.within[node];
}

function scaleProgress<T>(steps: Generator<number, T>, from: number, to: number): Generator<number, T> {
  return mapYields(steps, (share) => from + (to - from) * share);
}

function differingNodes([a, b]: Pair<ComparedRun>, [sumsOfA, sumsOfB]: Pair<WindowChecksums>): readonly string[] {
  const indices = new Map(b.names.map((name, node) => [name, node]));
  return a.names.filter((name, node) => {
    const other = indices.get(name);
    return other !== undefined && sumsOfA.digest.nodeDigest(node) !== sumsOfB.digest.nodeDigest(other);
  });
}

function firstDifferingWindow([{ digest: a }, { digest: b }]: Pair<WindowChecksums>): number | undefined {
  for (let window = 0; window < a.windows; window++)
    if (a.windowDigest(window) !== b.windowDigest(window)) return window;
  return undefined;
}

/** The first difference in the span, by time and then by the first run's node order. */
function firstDifference(
  [a, b]: Pair<ComparedRun>,
  collectors: Pair<EventCollector>,
  context: number,
): FirstDifference | undefined {
  const indices = new Map(b.names.map((name, node) => [name, node]));
  let first: FirstDifference | undefined;
  a.names.forEach((name, node) => {
    const other = indices.get(name);
    if (other === undefined) return;
    const difference = firstNodeDifference(name, [collectors[0].within[node], collectors[1].within[other]]);
    if (difference !== undefined && (first === undefined || difference.atUs < first.atUs)) first = difference;
  });
  return first && { ...first, before: precedingEvents(a, collectors[0], first, context) };
}

function firstNodeDifference(node: string, [a, b]: Pair<readonly Observable[]>): FirstDifference | undefined {
  const shorter = Math.min(a.length, b.length);
  let index = 0;
  while (index < shorter && observablesEqual(a[index], b[index])) index++;
  if (index === a.length && index === b.length) return undefined;
  const atUs = Math.min(a[index]?.atUs ?? Number.POSITIVE_INFINITY, b[index]?.atUs ?? Number.POSITIVE_INFINITY);
  const next = (events: readonly Observable[]) => events.slice(index + 1, index + 1 + FOLLOWING_SHOWN);
  return { atUs, node, here: [a[index], b[index]], next: [next(a), next(b)], before: [] };
}

/** The observables before a difference: all earlier ones, and the same node's at that instant. */
function precedingEvents(
  { names }: ComparedRun,
  { within, before }: EventCollector,
  { atUs, node, here }: FirstDifference,
  context: number,
): readonly Observable[] {
  const order = new Map(names.map((name, i) => [name, i]));
  const earlier = within.flatMap((events) => {
    const end = events.findIndex((event) => event.atUs > atUs || event === here[0]);
    const prefix = end < 0 ? events : events.slice(0, end);
    return prefix.filter((event) => event.atUs < atUs || event.node === node);
  });
  earlier.sort((x, y) => x.atUs - y.atUs || order.get(x.node)! - order.get(y.node)!);
  return context === 0 ? [] : [...before, ...earlier].slice(-context);
}
