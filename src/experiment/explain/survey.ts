/** Finds the worst incidents in a protocol's run. */
import { World } from "../../../sim/world.ts";
import type { BuiltScenario } from "../build/build.ts";
import type { BuiltProtocol } from "../build/protocol.ts";
import { runInSlices, SLICES } from "../slices.ts";
import { headline } from "./alarm-story.ts";
import { type Alarm, evaluateAlarms, findAlarmEvents, findSinkNodes, createEstimateRecord } from "./alarms.ts";
import { BurstDetector } from "./bursts.ts";
import { ContactObserver, findDisconnections, describeDisconnection } from "./cut-off.ts";
import { findOutages, describeOutage, describeMainEnergyUse } from "./downs.ts";
import { findRunDates, formatElapsedTime, type TimePhrases, createTimePhrases } from "./when.ts";
import { formatCountOf } from "./words.ts";

/** Incident kinds, in reporting order. */
export const FINDINGS = ["missed", "late", "died", "cut off", "storm"] as const;

/** One incident. */
export interface Finding {
  readonly kind: (typeof FINDINGS)[number];
  /** Simulation time, µs. */
  readonly atUs: number;
  /** Absent: the whole network. */
  readonly node?: number;
  readonly sentence: string;
  /** The time in the format of `resonance explain --event`. */
  readonly event: string;
}

export interface Survey {
  readonly digest: string;
  readonly alarms: number;
  /** Total per kind. */
  readonly counts: { readonly [kind in Finding["kind"]]: number };
  /** Worst first; the number per kind is limited. */
  readonly findings: readonly Finding[];
}

/** Per kind. Our choice. */
const MAX_FINDINGS = 20;

/**
 * Runs a protocol to the end and collects incidents; yields progress from 0 to 1.
 * @param only restrict to this node
 */
export function* surveyRun(built: BuiltScenario, one: BuiltProtocol, only?: number): Generator<number, Survey> {
  const { world: spec, audience } = built;
  const record = createEstimateRecord(built);
  const bursts = new BurstDetector(spec.durationUs, only);
  const contacts = new ContactObserver(spec, findSinkNodes(built));
  const world = new World(spec, one.protocol, [record, bursts, contacts], one.changes);
  for (const slice of runInSlices(world, spec.durationUs)) yield slice / SLICES;
  const nodes = only === undefined ? [...spec.nodes.keys()] : [only];
  const missed = new WorstItems<Alarm>(({ beginUs, endUs }) => endUs - beginUs);
  const late = new WorstItems<Alarm>(({ beginUs, heardUs }) => heardUs - beginUs);
  let alarms = 0;
  for (const node of nodes) {
    for (const alarm of evaluateAlarms(built, record, node, findAlarmEvents(built, node), spec.durationUs)) {
      alarms++;
      if (alarm.heardUs === Number.POSITIVE_INFINITY) missed.add(alarm);
      // Late means delayed by more than one sample period.
      else if (alarm.heardUs - alarm.beginUs > audience.samplePeriodUs) late.add(alarm);
    }
  }
  const when = createTimePhrases(findRunDates(built));
  const died = new WorstItems<Finding>(({ atUs }) => -atUs);
  for (const node of nodes) for (const one of outageFindings(world, node, when)) died.add(one);
  const names = spec.nodes.map(({ name }) => name);
  const cutOff = findDisconnections(world, contacts).flatMap((one) => {
    const nodes = one.nodes.filter((node) => only === undefined || node === only || one.by === only);
    return nodes.length === 0 ? [] : [{ ...one, nodes }];
  });
  const storms = new WorstItems<Finding>(() => 0);
  const { medianFrames: usual } = bursts;
  for (const storm of bursts.findBursts().toSorted((a, b) => b.frames - a.frames)) {
    const { fromUs, toUs, frames } = storm;
    const whose = only === undefined ? "" : ` by ${spec.nodes[only]!.name}`;
    const sentence = `Burst of messages ${when.from(fromUs, toUs)}: ${formatCountOf(frames, "frame")}${whose}, where ${usual.toLocaleString("en")} a minute are usual.`;
    storms.add({
      kind: "storm",
      atUs: fromUs,
      ...(only !== undefined && { node: only }),
      sentence,
      event: formatElapsedTime(fromUs),
    });
  }
  const toFinding =
    (kind: "missed" | "late") =>
    (alarm: Alarm): Finding => ({
      kind,
      atUs: alarm.beginUs,
      node: alarm.node,
      sentence: headline(spec.nodes[alarm.node]!.name, alarm, when),
      event: when.text(alarm.beginUs),
    });
  return {
    digest: world.digest.total(),
    alarms,
    counts: {
      missed: missed.count,
      late: late.count,
      died: died.count,
      "cut off": cutOff.reduce((sum, { nodes }) => sum + nodes.length, 0),
      storm: storms.count,
    },
    findings: [
      ...missed.list.map(toFinding("missed")),
      ...late.list.map(toFinding("late")),
      ...died.list,
      ...cutOff.slice(0, MAX_FINDINGS).map((one): Finding => {
        const { by, fromUs } = one;
        return {
          kind: "cut off",
          atUs: fromUs,
          node: by,
          sentence: describeDisconnection(one, names, when),
          event: formatElapsedTime(fromUs),
        };
      }),
      ...storms.list,
    ],
  };
}

function outageFindings(world: World, node: number, when: TimePhrases): readonly Finding[] {
  const { name } = world.spec.nodes[node]!;
  return findOutages(world, node).map((down) => {
    const sentence = describeOutage(name, down, world.spec.durationUs, when, describeMainEnergyUse(world, node));
    return { kind: "died", atUs: down.fromUs, node, sentence, event: formatElapsedTime(down.fromUs) };
  });
}

/** Counts items and keeps the worst. */
class WorstItems<Thing> {
  count = 0;
  #kept: Thing[] = [];
  readonly #badness: (thing: Thing) => number;

  constructor(badness: (thing: Thing) => number) {
    this.#badness = badness;
  }

  add(thing: Thing): void {
    this.count++;
    if (this.#kept.push(thing) >= 2 * MAX_FINDINGS) this.#kept = [...this.list];
  }

  /** Worst first; ties in insertion order. */
  get list(): readonly Thing[] {
    return this.#kept.toSorted((a, b) => this.#badness(b) - this.#badness(a)).slice(0, MAX_FINDINGS);
  }
}
