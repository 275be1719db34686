/** Test alarms: nodes have an alarm when a fault begins, so that the alarm delay cannot look short because none met the fault. */

import type { LevelLimits } from "../../../models/base/limit-alarm.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { mergeWindows } from "../../../models/sensor/alarm-windows.ts";
import type { AlarmTest, SensorSeries } from "../../../models/sensor/sensor.ts";
import { faultsOfKind } from "../../../sim/faults/fault.ts";
import { faultKindName } from "../../../sim/faults/fault-events.ts";
import { NO_PARENT } from "../../../sim/net/etx-tree.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { TestAlarmSettings } from "../../scenario/alarms.ts";
import type { Disturbance } from "../site/faults.ts";
import { alarmBounds } from "../truth/alarm-intervals.ts";
import { type EvaluationRules, rulesFor } from "../truth/evaluation-rules.ts";
import { quantityViews, seriesOf, withSeriesOf } from "../truth/quantity-views.ts";

/** The site that is tested. */
export interface TestedSite {
  readonly nodes: readonly NodeSpec[];
  readonly disturbances: readonly Disturbance[];
  readonly rules: EvaluationRules;
  /** Each node's next hop when the first fault is tested. */
  parents(): Int32Array;
  /** The time over which a node's episodes build up; 0 if they jump. */
  riseUsOf(node: number, quantity: number): number;
}

interface PlannedTest extends AlarmTest {
  /** The nodes that its fault stops. They cannot send, whatever their protocol. */
  readonly stopped: ReadonlySet<number>;
}

/** The test alarms of all a node's sensors. */
export function testsOf(node: NodeSpec): readonly AlarmTest[] {
  return seriesOf(node).flatMap(({ tests = [] }) => tests);
}

/**
 * The nodes of each run that has test alarms. In separate runs, each quantity is tested alone, since the message of one alarm would also
 * carry the others.
 */
export function planTestedNodes(site: TestedSite, settings: TestAlarmSettings): (readonly NodeSpec[])[] {
  const tested = quantityViews(site)
    .map((view) => ({ ...view, nodes: withTestAlarms(view, settings) }))
    .filter(({ nodes }) => nodes.some(({ sensor }) => sensor?.tests !== undefined));
  if (settings.run !== "separate") return [tested.reduce(withSeriesOf, site.nodes)];
  return tested.map((view) => withSeriesOf(site.nodes, view));
}

/** Adds the test alarms to the true readings of the nodes that have an alarm on a level. */
function withTestAlarms(site: TestedSite, settings: TestAlarmSettings): readonly NodeSpec[] {
  const { nodes, rules } = site;
  const testable = [...nodes.keys()].filter((node) => {
    const { alarm } = rulesFor(rules, node);
    const { sensor } = nodes[node];
    return sensor !== undefined && sensor.traffic === undefined && alarm !== undefined && alarm.rate === undefined;
  });
  const testsByNode = nodes.map((): AlarmTest[] => []);
  for (const { stopped, ...test } of planTests(site, settings)) {
    const running = testable.filter((node) => !stopped.has(node));
    for (const node of settings.who === "all" ? running : farthestBehind(running, stopped, site.parents()))
      testsByNode[node].push(test);
  }
  return nodes.map((spec, node) => {
    if (testsByNode[node].length === 0) return spec;
    const limits = alarmBounds(rulesFor(rules, node).alarm);
    return {
      ...spec,
      sensor: withAlarms(spec.sensor!, testsByNode[node], limits, site.riseUsOf(node, rules.quantity?.index ?? 0)),
    };
  });
}

/** After a test, its alarm gets this long to clear, or it would hide the next one. Our choice: longer than a usual failover. */
export const CLEARING_US = 10 * 60 * US_PER_S;

/** A fault from the start causes no failover. The test without a fault gives way to those of faults. */
function planTests({ nodes, disturbances }: TestedSite, { at, lasts }: TestAlarmSettings): readonly PlannedTest[] {
  const ofFaults = disturbances.flatMap(({ startUs, parts }) => {
    if (startUs === 0 || parts.length === 0) return [];
    const stopped = faultsOfKind(parts, "down").map(({ node }) => node);
    const names = formatNameList(stopped.map((node) => nodes[node].name));
    const fault = stopped.length > 0 ? `${names} down` : faultKindName(parts[0]);
    return { fromUs: startUs, stopped: new Set(stopped), fault };
  });
  const further = at === undefined ? [] : [{ fromUs: at, stopped: new Set<number>() }];
  const tests: PlannedTest[] = [];
  for (const test of [...ofFaults.sort(byStart), ...further])
    if (tests.every(({ fromUs }) => Math.abs(test.fromUs - fromUs) >= lasts + CLEARING_US))
      tests.push({ ...test, untilUs: test.fromUs + lasts });
  return tests.sort(byStart);
}

const byStart = (a: Pick<AlarmTest, "fromUs">, b: Pick<AlarmTest, "fromUs">): number => a.fromUs - b.fromUs;

/** The candidate with the most hops among those whose route has a stopped node, or else among all. */
function farthestBehind(candidates: readonly number[], stopped: ReadonlySet<number>, parents: Int32Array): number[] {
  const ranked = candidates.map((node) => {
    const route: number[] = [];
    // RPL's routes can have a loop.
    for (let at = parents[node]; at !== NO_PARENT && !route.includes(at); at = parents[at]) route.push(at);
    return { node, rank: route.length + (route.some((hop) => stopped.has(hop)) ? parents.length : 0) };
  });
  return ranked.length === 0 ? [] : [ranked.reduce((a, b) => (b.rank > a.rank ? b : a)).node];
}

/**
 * During a test, a normal reading lies as far beyond a limit as it lay inside. With a rise time, it moves there at the pace of the sensor's
 * own episodes, and crosses the limit when the test begins. A test has at least one sample.
 */
function withAlarms(
  series: SensorSeries,
  tests: readonly AlarmTest[],
  { low, high }: LevelLimits,
  riseUs: number,
): SensorSeries {
  const { count, clockRate, windows, hasEpisodes, sharedEpisodes, log, hasRandomGaps, seams } = series;
  const limit = Number.isFinite(high) ? high : low;
  const spans = tests.map((test) => {
    const first = series.countBefore(test.fromUs - riseUs / 2);
    const end = Math.max(series.countBefore(test.untilUs), series.countBefore(test.fromUs) + 1);
    return { ...test, first, end };
  });
  return {
    ...{ count, clockRate, hasEpisodes, sharedEpisodes, log, hasRandomGaps, seams, tests },
    windows: windows && mergeWindows([...windows, ...tests.map(({ fromUs, untilUs }) => [fromUs, untilUs] as const)]),
    timeUs: (ordinal) => series.timeUs(ordinal),
    countBefore: (atUs) => series.countBefore(atUs),
    read(from, to, values, labels) {
      series.read(from, to, values, labels);
      for (const { fromUs, first, end } of spans)
        for (let ordinal = Math.max(first, from); ordinal < Math.min(end, to); ordinal++) {
          const value = values[ordinal - from];
          const risen = riseUs === 0 ? 1 : Math.min(1, 0.5 + (series.timeUs(ordinal) - fromUs) / riseUs);
          if (value >= low && value <= high) values[ordinal - from] += 2 * risen * (limit - value);
          labels[ordinal - from] = 1;
        }
    },
  };
}
