/** Finds the alarms of a run and when the sink detected each. */
import { BeliefRecord } from "../beliefs/belief-record.ts";
import type { Case } from "../beliefs/case.ts";
import type { Events } from "../beliefs/detection.ts";
import { EventSearch } from "../beliefs/events.ts";
import { isGiven, rulesFor } from "../beliefs/limits.ts";
import { hearAnything, knownOf, notice } from "../beliefs/noticing.ts";
import { Truth } from "../beliefs/truth.ts";
import type { BuiltWorld } from "../build/world.ts";

/** Slot of the subscriber that is evaluated: the sink, or the first subscriber. */
export const SHOWN = 0;

/** Times are simulation time, µs. */
export interface Alarm {
  readonly node: number;
  readonly beginUs: number;
  readonly endUs: number;
  /** Detection time; `Infinity` if missed. */
  readonly heardUs: number;
}

const NONE: Events = { startUs: new Float64Array(), endUs: new Float64Array() };

/** Finds the ground-truth alarms that a node must report to another, independent of the protocol. */
export function eventsOf({ world, audience }: BuiltWorld, node: number): Events {
  const { judged, rules, samplePeriodUs } = audience;
  const spec = world.nodes[node]!;
  if (spec.sensor === undefined || judged.slots === 0 || judged.slotOf[node] === SHOWN) return NONE;
  const truth = new Truth(spec, world.durationUs, samplePeriodUs);
  const search = new EventSearch(truth, rulesFor(rules, node).alarm);
  truth.eachStep((atUs, value) => search.step(atUs, value));
  return search.events() ?? NONE;
}

/** Creates the observer that records the subscribers' estimates. */
export function recordFor({ world, audience }: BuiltWorld): BeliefRecord {
  return new BeliefRecord(
    world.nodes.map(({ name }) => name),
    audience.judged,
  );
}

/** Returns the nodes that must receive alarms. */
export function listenersIn({ world, audience }: BuiltWorld): ReadonlySet<number> {
  return new Set(world.nodes.flatMap((_, node) => (audience.judged.slotOf[node] === SHOWN ? [node] : [])));
}

/**
 * Builds the evaluation input, with the same rules as for the run's results.
 * @param untilUs current simulation time
 */
export function caseOf({ world, audience }: BuiltWorld, untilUs: number): Case {
  return { ...audience, nodes: world.nodes, durationUs: untilUs, signsOfLife: [], diedUs: new Float64Array() };
}

/** Returns a node's alarms with their detection times, as of `untilUs`. */
export function alarmsOf(built: BuiltWorld, record: BeliefRecord, node: number, events: Events, untilUs: number) {
  const { audience, world } = built;
  const known = knownOf(record, caseOf(built, untilUs), SHOWN, node);
  const rules = rulesFor(audience.rules, node);
  const heardUs = new Float64Array(events.startUs.length).fill(Number.POSITIVE_INFINITY);
  const found = (event: number, delayUs: number) => {
    heardUs[event] = events.startUs[event]! + delayUs;
  };
  if (audience.rules.bySubject === true || isGiven(audience.rules, "alarm"))
    notice(events, known, world.nodes[node]!, rules, untilUs, found);
  else hearAnything(events, known, rules, untilUs, found);
  return Array.from(
    events.startUs,
    (beginUs, i): Alarm => ({ node, beginUs, endUs: events.endUs[i]!, heardUs: heardUs[i]! }),
  );
}
