/** Simulates a protocol to draw the sequence diagram of a message or a time window. */
import type { SequenceDiagram } from "../../../reports/sequence/diagram.ts";
import type { Observer } from "../../../sim/observer.ts";
import { Trace, type TracedMessage } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import { runInSlices, SLICES } from "../../run/base/slices.ts";
import { QuestionError } from "../../run/input-error.ts";
import type { BuiltProtocol } from "../../run/plan/built-protocol.ts";
import { type BuiltScenario, partOf } from "../../run/setup/build.ts";
import { messageName } from "../message-name.ts";
import { findSinkNodes } from "./alarms.ts";
import { MAX_TRACE_ROWS } from "./run-recorder.ts";
import { drawSequence, LEAD_US, type SequenceScope } from "./sequence-steps.ts";

/** `node` is a message's receiver (default: the sink), or the node whose frames a window shows (default: all). */
export type SequenceQuery = { readonly node?: string | undefined; readonly maxSteps?: number } & Pick<
  SequenceScope,
  "participants" | "keepsOnlyEnd"
> &
  ({ readonly message: TracedMessage } | { readonly fromUs: number; readonly untilUs: number });

/** A message's diagram goes on this long after its delivery, for the acknowledgements. Our choice: LoRaWAN's RX2 opens after 2 s. */
const REPLY_US = 3e6;

/**
 * Builds a diagram, or `undefined` if the protocol never published the message; yields progress from 0 to 1.
 * @throws {QuestionError} if the run has no such node or window
 */
export function* buildSequenceDiagram(
  built: BuiltScenario,
  { name, protocol, changes }: BuiltProtocol,
  query: SequenceQuery,
): Generator<number, SequenceDiagram | undefined> {
  const { world: spec } = partOf(built, name);
  const names = spec.nodes.map((node) => node.name);
  const node = query.node === undefined ? undefined : names.indexOf(query.node);
  if (node === -1) throw new QuestionError(`found no node ${query.node}, expected one such as ${names[0]}.`);
  const message = "message" in query ? query.message : undefined;
  const source = message === undefined ? node : names.indexOf(message.origin);
  const receivers =
    message && node !== undefined ? [node] : [...findSinkNodes(built)].filter((sink) => sink !== source);
  const sinks = new Set(receivers.length > 0 ? receivers : names.keys());
  let { fromUs, untilUs } = "message" in query ? { fromUs: Infinity, untilUs: Infinity } : query;
  let supersededUs = Infinity;
  if (message !== undefined) {
    // A timestamp comes from a drifting clock, so an untraced run finds the times. A lost message ends when a later one arrives.
    const finder: Observer = {
      published: (at, _ordinal, stampMs, _takenUs, atUs) => {
        if (at === source && stampMs === message.timestampMs) fromUs = Math.min(fromUs, atUs);
      },
      delivered: (at, origin, stampMs, _value, _hops, atUs) => {
        if (origin !== message.origin || !sinks.has(at)) return;
        if (stampMs === message.timestampMs) untilUs = Math.min(untilUs, atUs + REPLY_US);
        else if (stampMs > message.timestampMs && atUs > fromUs) supersededUs = Math.min(supersededUs, atUs + 1);
      },
    };
    for (const slice of runInSlices(new World(spec, protocol, [finder], changes), spec.durationUs)) {
      if (untilUs < Infinity) break;
      yield slice / SLICES / 2;
    }
    if (fromUs === Infinity) return undefined;
  }
  untilUs = Math.min(untilUs < Infinity ? untilUs : supersededUs, spec.durationUs);
  if (!(fromUs >= 0 && fromUs < untilUs))
    throw new QuestionError(`found an empty time window, expected one within the run's ${spec.durationUs / 1e6} s.`);
  const trace = new Trace(MAX_TRACE_ROWS, fromUs - LEAD_US);
  for (const slice of runInSlices(new World({ ...spec, trace }, protocol, [], changes), untilUs)) {
    if (trace.stoppedUs !== undefined) break;
    yield message === undefined ? slice / SLICES : (1 + slice / SLICES) / 2;
  }
  const window = `${query.node ?? "all nodes"} from ${fromUs / 1e6} s to ${untilUs / 1e6} s`;
  const title = `${name}, ${message ? `message ${messageName(message.origin, message.timestampMs)}` : window}`;
  const scope = { title, fromUs, untilUs, source, sinks, timestampMs: message?.timestampMs, hasRelayed: !message };
  return drawSequence(
    trace,
    names,
    { ...scope, participants: query.participants, keepsOnlyEnd: query.keepsOnlyEnd },
    query.maxSteps,
  );
}
