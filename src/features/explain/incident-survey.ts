/** Finds the worst incidents in a protocol's run. */
import { NO_PARENT } from "../../../sim/net/etx-tree.ts";
import type { Observer } from "../../../sim/observer.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { routingTree } from "../../run/common-faults/relay-loss.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import type { BuiltProtocol } from "../../run/setup/protocol.ts";
import { runInSlices, SLICES } from "../../run/slices.ts";
import type { TimePhrases } from "../../run/text/run-dates.ts";
import { createTimePhrases, findRunDates, formatElapsedTime } from "../../run/text/run-dates.ts";
import { formatCountOf, formatNameList } from "../../run/text/text-format.ts";
import { headline } from "./alarm-explanation.ts";
import type { Alarm } from "./alarms.ts";
import { createEstimateRecord, evaluateAlarms, findAlarmEvents, findSinkNodes } from "./alarms.ts";
import { BurstDetector } from "./bursts.ts";
import { describeMainEnergyUse, describeOutage, findOutages } from "./node-outages.ts";

// Finds nodes that are disconnected because a node on their route to a gateway is permanently down.

/** Messages in flight may arrive this long after the failure, µs. Our choice. */
const IN_FLIGHT_US = 60e6;

/** Nodes that are up but no longer reach the sink. */
export interface Disconnection {
  /** The failed node. */
  readonly by: number;
  /** Simulation time, µs. */
  readonly fromUs: number;
  readonly nodes: readonly number[];
}

/** Records each node's last publication, its last delivery to a sink, and the destinations of its frames. */
class ContactObserver implements Observer {
  readonly spokeUs: Float64Array;
  readonly heardUs: Float64Array;
  /** Frame destinations per node; −1 is broadcast. */
  readonly addressees: readonly Set<number>[];
  readonly #numbers: ReadonlyMap<string, number>;
  readonly #listeners: ReadonlySet<number>;

  constructor({ nodes }: Pick<WorldSpec, "nodes">, listeners: ReadonlySet<number>) {
    this.spokeUs = new Float64Array(nodes.length).fill(Number.NEGATIVE_INFINITY);
    this.heardUs = new Float64Array(nodes.length).fill(Number.NEGATIVE_INFINITY);
    this.addressees = nodes.map(() => new Set());
    this.#numbers = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#listeners = listeners;
  }

  published(node: number, _ordinal: number, _timestampMs: number, _takenAtUs: number, atUs: number): void {
    this.spokeUs[node] = atUs;
  }

  frameOnAir(node: number, _startUs: number, _airtimeUs: number, _onAirBytes: number, to: number): void {
    this.addressees[node]!.add(to);
  }

  delivered(node: number, origin: string, _stampMs: number, _value: number, _hops: number, atUs: number): void {
    const from = this.#numbers.get(origin);
    if (from !== undefined && this.#listeners.has(node)) this.heardUs[from] = atUs;
  }

  packetArrived(node: number, from: number, atUs: number): void {
    if (this.#listeners.has(node)) this.heardUs[from] = atUs;
  }
}

/** Finds the nodes disconnected at the end of a run, earliest first. */
function findDisconnections(world: World, { spokeUs, heardUs, addressees }: ContactObserver): readonly Disconnection[] {
  const { spec, ledger } = world;
  const gone = spec.nodes.flatMap((_, by) => {
    const last = findOutages(world, by).at(-1);
    return last?.toUs === Number.POSITIVE_INFINITY ? [{ by, fromUs: last.fromUs }] : [];
  });
  if (gone.length === 0) return [];
  const { parents, without } = routingTree(spec);
  // Traffic that leaves the routing tree may take any path.
  const isRouted = addressees.every((some, node) =>
    [...some].every((to) => to >= 0 && (parents[node] === to || parents[to] === node)),
  );
  const reported = new Set<number>();
  return gone
    .sort((a, b) => a.fromUs - b.fromUs)
    .map(({ by, fromUs }) => {
      const others = without(by);
      const nodes = spec.nodes.flatMap(({ sensor }, node) => {
        if (sensor === undefined || !ledger.isUp(node) || reported.has(node) || !leadsThrough(parents, node, by))
          return [];
        if (heardUs[node]! > fromUs + IN_FLIGHT_US) return [];
        // A node that has not sent since may still be connected, if it has an alternative route.
        const hasTried = spokeUs[node]! > fromUs;
        const hasOneWay = others[node] === NO_PARENT || (isRouted && spec.routing !== "rpl");
        return hasTried || hasOneWay ? [node] : [];
      });
      for (const node of nodes) reported.add(node);
      return { by, fromUs, nodes };
    })
    .filter(({ nodes }) => nodes.length > 0);
}

function leadsThrough(parents: Int32Array, node: number, by: number): boolean {
  let at = parents[node]!;
  while (at !== NO_PARENT && at !== by) at = parents[at]!;
  return at === by;
}

/** "motor30 is cut off from 04:35 on, since motor12 is down: its alarms would be missed." */
function describeDisconnection(
  { by, fromUs, nodes }: Disconnection,
  names: readonly string[],
  when: TimePhrases,
): string {
  const [are, their] = nodes.length === 1 ? ["is", "its"] : ["are", "their"];
  const who = formatNameList(nodes.map((node) => names[node]!));
  return `${who} ${are} cut off ${when.from(fromUs)}, since ${names[by]} is down: ${their} alarms would be missed.`;
}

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
