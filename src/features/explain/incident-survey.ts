/** Finds the worst incidents in a protocol's run. */

import { formatCountOf } from "../../../models/base/number-format.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { NodeState } from "../../../sim/host.ts";
import { NO_PARENT } from "../../../sim/net/etx-tree.ts";
import type { Observer } from "../../../sim/observer.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { runInSlices, SLICES } from "../../run/base/slices.ts";
import { describeMissing } from "../../run/diagnoses/miss-text.ts";
import { createMissSurvey, type MissingDeliveries } from "../../run/diagnoses/missing-deliveries.ts";
import { AbortedRunError } from "../../run/input-error.ts";
import { Invariants } from "../../run/invariants/invariants.ts";
import type { Violation } from "../../run/invariants/violation.ts";
import type { BuiltProtocol } from "../../run/plan/built-protocol.ts";
import { LossRecord } from "../../run/recorders/loss-record.ts";
import { RunRecord } from "../../run/recorders/run-record.ts";
import type { TextRecord } from "../../run/recorders/text-decisions.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import { routingTree } from "../../run/site/relay-loss.ts";
import { formatElapsedTime } from "../../run/text/run-dates.ts";
import { headline } from "./alarm-explanation.ts";
import { type Alarm, alarmViews, evaluateAlarms, findAlarmEvents } from "./alarms.ts";
import { BurstDetector, MINUTE_US } from "./bursts.ts";
import { findFalseDeaths } from "./false-deaths.ts";
import { findMissedDestinations, type LostMessage } from "./missed-destinations.ts";
import { describeOutage } from "./node-outages.ts";
import { RunRecorder } from "./run-recorder.ts";
import { type DeliveredMessage, describeMessage, SlowestMessages } from "./slow-messages.ts";

/** Messages in flight may arrive this long after the failure, µs. Our choice. */
const IN_FLIGHT_US = 60e6;

/** Records each node's last publication, its last delivery to a sink, and the destinations of its frames. */
class ContactObserver implements Observer {
  readonly publishedUs: Float64Array;
  readonly deliveredUs: Float64Array;
  /** Frame destinations per node; −1 is broadcast. */
  readonly destinations: readonly Set<number>[];
  readonly #indices: ReadonlyMap<string, number>;
  readonly #sinks: ReadonlySet<number>;
  /** The nodes whose messages have destinations, in place of the sinks. */
  readonly #addressing = new Set<number>();

  constructor({ nodes }: Pick<WorldSpec, "nodes">, sinks: ReadonlySet<number>) {
    this.publishedUs = new Float64Array(nodes.length).fill(Number.NEGATIVE_INFINITY);
    this.deliveredUs = new Float64Array(nodes.length).fill(Number.NEGATIVE_INFINITY);
    this.destinations = nodes.map(() => new Set());
    this.#indices = new Map(nodes.map(({ name }, node) => [name, node]));
    this.#sinks = sinks;
  }

  published(
    node: number,
    _ordinal: number,
    _timestampMs: number,
    _takenAtUs: number,
    atUs: number,
    to?: readonly number[],
  ): void {
    if (to !== undefined) this.#addressing.add(node);
    this.publishedUs[node] = atUs;
  }

  frameOnAir(node: number, _startUs: number, _airtimeUs: number, _onAirBytes: number, to: number): void {
    this.destinations[node].add(to);
  }

  delivered(node: number, origin: string, _stampMs: number, _value: number, _hops: number, atUs: number): void {
    const from = this.#indices.get(origin);
    if (from !== undefined && (this.#sinks.has(node) || this.#addressing.has(from))) this.deliveredUs[from] = atUs;
  }

  packetArrived(node: number, from: number, atUs: number): void {
    if (this.#sinks.has(node)) this.deliveredUs[from] = atUs;
  }
}

/** Finds the nodes that are up at the end of a run but disconnected, because a node on their route is down for good. Earliest first. */
function findDisconnections(world: World, { publishedUs, deliveredUs, destinations }: ContactObserver) {
  const { spec, ledger } = world;
  const failures = spec.nodes.flatMap((_, failedNode) => {
    const lasting = world.power.outagesOf(failedNode).find(({ toUs }) => toUs === Number.POSITIVE_INFINITY);
    return lasting === undefined ? [] : [{ failedNode, fromUs: lasting.fromUs }];
  });
  if (failures.length === 0) return [];
  const { parents, without } = routingTree(spec);
  // Traffic that leaves the routing tree may take any path.
  const isRouted = destinations.every((some, node) =>
    [...some].every((to) => to >= 0 && (parents[node] === to || parents[to] === node)),
  );
  const reported = new Set<number>();
  return failures
    .sort((a, b) => a.fromUs - b.fromUs)
    .map(({ failedNode, fromUs }) => {
      const others = without(failedNode);
      const nodes = spec.nodes.flatMap(({ sensor }, node) => {
        if (sensor === undefined || !ledger.isUp(node) || reported.has(node)) return [];
        if (!leadsThrough(parents, node, failedNode)) return [];
        if (deliveredUs[node] > fromUs + IN_FLIGHT_US) return [];
        // A node that has not sent since may still be connected, if it has an alternative route.
        const hasSent = publishedUs[node] > fromUs;
        const hasSingleRoute =
          others[node] === NO_PARENT || (isRouted && spec.routing !== "rpl" && spec.routing !== "repaired");
        return hasSent || hasSingleRoute ? [node] : [];
      });
      for (const node of nodes) reported.add(node);
      return { failedNode, fromUs, nodes };
    });
}

/** Finds a node's longest scan, other than those that end within the warm-up or with its first join. */
function findLongestScan({ linkLayer, spec }: World, node: number) {
  const startUpUs = Math.max(spec.warmupUs ?? 0, linkLayer.joinedUs?.(node) ?? 0);
  const scans = (linkLayer.slots?.scans[node] ?? [])
    .filter(({ untilUs }) => untilUs > startUpUs)
    .map(({ fromUs, untilUs }) => ({ fromUs, untilUs: Math.min(untilUs, spec.durationUs) }));
  const [window] = worst(scans, ({ fromUs, untilUs }) => untilUs - fromUs);
  return window === undefined ? [] : [{ node, window, count: scans.length }];
}

function leadsThrough(parents: Int32Array, node: number, failedNode: number): boolean {
  let at = parents[node];
  while (at !== NO_PARENT && at !== failedNode) at = parents[at];
  return at === failedNode;
}

/** Incident kinds, in reporting order. */
export const FINDINGS = ["violation", "missed", "late", "died", "cut off", "false death", "storm"] as const;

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
  /** If present, `--from` and `--until` select it instead. */
  readonly window?: { readonly fromUs: number; readonly untilUs: number };
  /** If present, `--message` selects it instead. */
  readonly message?: string;
  /** If a property of `check` is violated, the states that it saw. */
  readonly states?: readonly NodeState[];
  /** Set if it lies in the warm-up, which the metrics leave out. */
  readonly isInWarmup?: true;
}

const IN_WARMUP = { isInWarmup: true } as const;

export interface Survey {
  readonly digest: string;
  readonly alarms: number;
  /** Total per kind, with the warm-up. */
  readonly counts: { readonly [kind in Finding["kind"]]: number };
  /** Those of the measured time first, by kind and worst first; the number per kind is limited. */
  readonly findings: readonly Finding[];
  /** The slowest messages delivered, slowest first; those of the warm-up come last. */
  readonly slowest: readonly (DeliveredMessage & Pick<Finding, "sentence" | "isInWarmup">)[];
  /** If messages have destinations, or any was lost: how many of the measured time missed a receiver, and the first of them. */
  readonly lost?: { readonly count: number; readonly first: readonly (LostMessage & Pick<Finding, "sentence">)[] };
  /** If over 10 % of the deliveries are missing: their largest cause, as in the run's warning. */
  readonly missing?: MissingDeliveries & Pick<Finding, "sentence">;
}

/** Per kind. Our choice. */
const MAX_FINDINGS = 20;

/**
 * Runs a protocol to the end and collects incidents; yields progress from 0 to 1.
 * @param onlyNode restrict to this node
 * @param texts also observes the run
 */
export function* surveyRun(
  built: BuiltScenario,
  protocol: BuiltProtocol,
  onlyNode?: number,
  texts?: TextRecord,
): Generator<number, Survey> {
  const { world: spec, audience } = built;
  const recorder = new RunRecorder(built);
  const { record, names, timePhrases: when } = recorder;
  const messages = new SlowestMessages(built, (origin) => onlyNode === undefined || origin === names[onlyNode]);
  const traffic = new BurstDetector(spec.durationUs, onlyNode);
  const contacts = new ContactObserver(spec, recorder.sinks);
  // Unlike the record of `messages`, this one counts as the PDR does.
  const measured = new RunRecord({
    nodes: spec.nodes,
    subscribers: built.members,
    warmupUs: spec.warmupUs,
    nearby: audience.rules.nearby,
  });
  const losses = new LossRecord(names.length, spec.warmupUs);
  // A run that exceeds its budget of events is worth explaining.
  const check = built.check && { ...built.check, eventBudget: Number.POSITIVE_INFINITY };
  const invariants = new Invariants(spec, protocol.protocol, { ...protocol, members: built.members, check });
  const world = new World(
    spec,
    protocol.protocol,
    [record, traffic, contacts, messages, measured, losses, ...invariants.observers, ...(texts ? [texts] : [])],
    protocol.changes,
  );
  losses.begin(world);
  invariants.begin(world);
  texts?.begin(world);
  try {
    for (const slice of invariants.guard(runInSlices(world, spec.durationUs, invariants.instants))) {
      if (slice === SLICES / 2) invariants.atMidpoint(world);
      yield slice / SLICES;
    }
  } catch (error) {
    // As in an unchecked run, a module's exception is bad input, and no finding.
    throw (error instanceof AbortedRunError && error.cause) || error;
  }
  const violations = violationFindings(world, invariants.end(world).violations).filter(
    ({ node }) => node === (onlyNode ?? node),
  );
  const nodes = onlyNode === undefined ? [...spec.nodes.keys()] : [onlyNode];
  const alarms = alarmViews(built).flatMap((view) =>
    nodes.flatMap((node) => evaluateAlarms(view, record, node, findAlarmEvents(view, node), spec.durationUs)),
  );
  const missed = alarms.filter(({ heardUs }) => heardUs === Number.POSITIVE_INFINITY);
  // Late means delayed by more than one sample period. Messages come in bursts, so their period may be too short to be a deadline.
  const deadlineUs = (node: number): number =>
    Math.max(audience.samplePeriodUs, spec.nodes[node].sensor?.texts ? audience.rules.grace : 0);
  const late = alarms.filter(
    ({ node, beginUs, heardUs }) => Number.isFinite(heardUs) && heardUs - beginUs > deadlineUs(node),
  );
  const outages = nodes.flatMap((node) => world.power.outagesOf(node).map((down) => ({ ...down, node })));
  const cutOff = findDisconnections(world, contacts).flatMap((disconnection) => {
    const nodes = disconnection.nodes.filter((node) => [undefined, node, disconnection.failedNode].includes(onlyNode));
    return nodes.length === 0 ? [] : [{ ...disconnection, nodes }];
  });
  const undelivered = findMissedDestinations(world, messages.record, MAX_FINDINGS, onlyNode);
  const unreached = undelivered.cutOff.filter(
    ({ node }) => !cutOff.some((disconnection) => disconnection.nodes.includes(node)),
  );
  const scans = nodes.flatMap((node) => findLongestScan(world, node));
  const deaths = nodes.flatMap((node) => findFalseDeaths(recorder, world, protocol, node));
  const bursts = traffic.findBursts();
  const alarmFinding = (kind: "missed" | "late", alarm: Alarm) =>
    toFinding(kind, alarm.beginUs, alarm.node, headline(spec.nodes[alarm.node], alarm, when), when.text(alarm.beginUs));
  const { warmupUs = 0 } = spec;
  // As in the metrics, an alarm or a false report is of the warm-up if it begins there. An outage or a burst must also end there.
  const findings = [
    ...violations.slice(0, MAX_FINDINGS),
    ...rank(missed, {
      severity: ({ beginUs, endUs }) => endUs - beginUs,
      isInWarmup: ({ beginUs }) => beginUs < warmupUs,
      describe: (alarm) => alarmFinding("missed", alarm),
    }),
    ...rank(late, {
      severity: ({ beginUs, heardUs }) => heardUs - beginUs,
      isInWarmup: ({ beginUs }) => beginUs < warmupUs,
      describe: (alarm) => alarmFinding("late", alarm),
    }),
    ...rank(outages, {
      severity: ({ fromUs }) => -fromUs,
      isInWarmup: ({ toUs }) => toUs <= warmupUs,
      describe: (down) => toFinding("died", down.fromUs, down.node, describeOutage(world, down.node, down, when)),
    }),
    // Disconnections last to the end of the run, and the scans of the warm-up are left out.
    ...worst(cutOff, (cut) => -cut.fromUs).map(({ failedNode, fromUs, nodes }) => {
      const [are, their] = nodes.length === 1 ? ["is", "its"] : ["are", "their"];
      const who = formatNameList(nodes.map((node) => names[node]));
      const sentence = `${who} ${are} cut off ${when.from(fromUs)}, since ${names[failedNode]} is down: ${their} alarms would be missed.`;
      return toFinding("cut off", fromUs, failedNode, sentence);
    }),
    ...worst(unreached, ({ count }) => count).map(({ node, first: { message, publishedUs }, count }) => {
      const sentence = `${names[node]} is cut off ${when.from(publishedUs)}: none of the ${count} messages for it arrived.`;
      return { ...toFinding("cut off", publishedUs, node, sentence), message };
    }),
    ...worst(scans, ({ window }) => window.untilUs - window.fromUs).map(({ node, window, count }) => {
      const others = count > 1 ? ` (the longest of ${count} scans)` : "";
      const sentence = `${names[node]} is cut off ${when.from(window.fromUs, window.untilUs)}, since it is not synchronised${others}.`;
      return { ...toFinding("cut off", window.fromUs, node, sentence), window };
    }),
    ...rank(deaths, {
      severity: ({ fromUs, toUs }) => toUs - fromUs,
      isInWarmup: ({ fromUs }) => fromUs < warmupUs,
      describe: ({ node, silentUs, fromUs, toUs, text }) => ({
        ...toFinding("false death", fromUs, node, text),
        window: { fromUs: silentUs, untilUs: toUs + 1 },
      }),
    }),
    ...rank(bursts, {
      severity: ({ frames }) => frames,
      isInWarmup: ({ toUs }) => toUs <= warmupUs,
      describe: ({ fromUs, toUs, frames }) => {
        const whose = onlyNode === undefined ? "" : ` by ${names[onlyNode]}`;
        const sentence = `Burst of messages ${when.from(fromUs, toUs)}: ${formatCountOf(frames, "frame")}${whose}, against a typical ${traffic.medianFrames.toLocaleString("en")} per minute.`;
        return toFinding("storm", fromUs, onlyNode, sentence);
      },
    }),
  ].sort((a: Finding, b: Finding) => Number(a.isInWarmup ?? false) - Number(b.isInWarmup ?? false));
  const counts = {
    violation: violations.length,
    missed: missed.length,
    late: late.length,
    died: outages.length,
    "cut off": new Set([...cutOff.flatMap(({ nodes }) => nodes), ...[...unreached, ...scans].map(({ node }) => node)])
      .size,
    "false death": deaths.length,
    storm: bursts.length,
  };
  const slowest = messages.list.map((message) => ({
    ...message,
    sentence: describeMessage(message, names, when),
    ...(message.publishedUs < warmupUs && IN_WARMUP),
  }));
  const first = undelivered.first.map((message) => ({ ...message, sentence: describeMessage(message, names, when) }));
  const { count } = undelivered;
  const lost = (count > 0 || messages.record.addressingNodes.size > 0) && { lost: { count, first } };
  const [origins, noun] = onlyNode === undefined ? [] : [nodes, `deliveries from ${names[onlyNode]}`];
  const found = createMissSurvey({ world, record: measured, losses, protocol: protocol })(origins);
  const missing = found && { missing: { ...found, sentence: describeMissing(found, noun) } };
  return { digest: world.digest.total(), alarms: alarms.length, counts, findings, slowest, ...lost, ...missing };
}

/** The violations of a finished run as incidents, earliest first. Each has the minute before it as its window. */
function violationFindings({ spec, assertions }: World, violations: readonly Violation[]): Finding[] {
  const findings = violations.map(({ invariant, property, atS, node, what }): Finding => {
    const atUs = Math.round(atS * US_PER_S);
    const states = assertions!.statesAtFailure(invariant, property);
    return {
      kind: "violation",
      atUs,
      node: spec.nodes.findIndex(({ name }) => name === node),
      sentence: `At ${atS} s, ${node} ${what}.`,
      event: formatElapsedTime(atUs),
      window: { fromUs: Math.max(0, atUs - MINUTE_US), untilUs: Math.min(atUs + 1, spec.durationUs) },
      ...(states && { states }),
    };
  });
  return findings.sort((a, b) => a.atUs - b.atUs);
}

function toFinding(kind: Finding["kind"], atUs: number, node: number | undefined, sentence: string, event?: string) {
  return { kind, atUs, ...(node !== undefined && { node }), sentence, event: event ?? formatElapsedTime(atUs) };
}

/** The worst items, worst first; ties keep their order. */
function worst<Item>(items: readonly Item[], severity: (item: Item) => number): readonly Item[] {
  return items.toSorted((a, b) => severity(b) - severity(a)).slice(0, MAX_FINDINGS);
}

interface Ranking<Item> {
  severity(item: Item): number;
  isInWarmup(item: Item): boolean;
  describe(item: Item): Finding;
}

/** The worst items of the measured time, then those of the warm-up while there is room. */
function rank<Item>(items: readonly Item[], { severity, isInWarmup, describe }: Ranking<Item>): readonly Finding[] {
  const { measured = [], warmup = [] } = Object.groupBy(items, (item) => (isInWarmup(item) ? "warmup" : "measured"));
  return [
    ...worst(measured, severity).map(describe),
    ...worst(warmup, severity).map((item) => ({ ...describe(item), ...IN_WARMUP })),
  ].slice(0, MAX_FINDINGS);
}
