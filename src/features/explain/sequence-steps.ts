/** Selects the steps of a sequence diagram from a trace, and shortens a diagram that would be too large to read. */
import type { SequenceDiagram, SequenceStep } from "../../../reports/sequence/diagram.ts";
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import type { Trace } from "../../../sim/trace/trace.ts";
import { messageName } from "../message-name.ts";
import { BROADCAST } from "./message-journeys.ts";

/** Causes are followed from this long before the window, so that frames under way are attributed. Our choice. */
export const LEAD_US = 10e6;
/** This many lifelines fit a terminal's width. Our choice. */
export const MAX_PARTICIPANTS = 12;
/** This many steps fill about two screens. Our choice. */
export const MAX_STEPS = 80;

export interface SequenceScope {
  readonly title: string;
  readonly fromUs: number;
  readonly untilUs: number;
  /** Shows what this node's messages and timers cause; `undefined`: all frames. */
  readonly source: number | undefined;
  /** Also shows what led to the deliveries of the source's messages at these nodes. */
  readonly sinks: ReadonlySet<number>;
  /** Leaves out the source's later messages. */
  readonly timestampMs?: number | undefined;
  /** Also shows the other frames from and to the source. */
  readonly hasRelayed?: boolean;
  /** Nodes that are drawn even if they take part in no step. */
  readonly participants?: readonly string[] | undefined;
  /** Shortens a long diagram at its start, and not in its middle. */
  readonly keepsOnlyEnd?: boolean | undefined;
}

type TracedStep = SequenceStep & { readonly from: string; readonly row: number };

/** Draws the part of a trace within a scope. */
export function drawSequence(
  trace: Trace,
  names: readonly string[],
  scope: SequenceScope,
  maxSteps = MAX_STEPS,
): SequenceDiagram {
  const { all, path } = collectSteps(trace, names, scope);
  const source = [...(scope.source === undefined ? [] : [names[scope.source]]), ...(scope.participants ?? [])];
  const nodesOf = (some: readonly TracedStep[]) => [...source, ...some.flatMap(({ from, to }) => [from, to ?? from])];
  const nodes = [...new Set(nodesOf(all))];
  const kept = all.length > maxSteps || nodes.length > MAX_PARTICIPANTS ? mergeHops(trace, all) : all;
  const ends = new Set(nodesOf(kept.filter(({ to }) => to !== undefined || nodes.length <= MAX_PARTICIPANTS)));
  const shown = new Set([...new Set([...path, ...ends])].filter((node) => ends.has(node)).slice(0, MAX_PARTICIPANTS));
  const visible = kept.filter(({ from, to }) => shown.has(from) && shown.has(to ?? from));
  const steps: SequenceStep[] = visible.map(({ row, ...step }) => step);
  const gap = scope.keepsOnlyEnd ? 0 : maxSteps / 2;
  const excess = steps.length - maxSteps + 1;
  if (excess > 1) steps.splice(gap, excess, { atUs: steps[gap].atUs, label: `${excess} steps omitted` });
  const notes = [
    kept.length < all.length && "Hops without loss are merged; link ACKs and polls are shown only if lost.",
    nodes.length > shown.size && `${nodes.length - shown.size} of ${nodes.length} nodes are omitted, with their steps.`,
    (trace.stoppedUs ?? Infinity) < scope.untilUs
      ? `What happened after ${trace.stoppedUs! / 1e6} s is not known: the trace was full.`
      : all.every(({ to }) => to === undefined) && "No frame went to another node.",
  ].filter((note) => note !== false);
  return { title: scope.title, participants: nodes.filter((node) => shown.has(node)), steps, notes };
}

/** Whose traffic a row belongs to. It inherits that from its cause. */
const UNCLAIMED = 0;
const OWN = 1;
const FOREIGN = 2;

/** Returns the steps in time order, and the nodes that matter most: the source, the sinks, and those between them. */
function collectSteps(trace: Trace, names: readonly string[], scope: SequenceScope) {
  const { fromUs, source, sinks, timestampMs, hasRelayed } = scope;
  const [lead, first, end] = [fromUs - LEAD_US, fromUs, scope.untilUs].map((atUs) => trace.firstFrom(atUs));
  const groupOf = (row: number) => trace.kinds[trace.kindOf(row)].group;
  const isWanted = (row: number) => {
    const { origin, timestampMs: stampMs } = trace.messages[trace.row(row).about];
    return (source === undefined || origin === names[source]) && stampMs === (timestampMs ?? stampMs);
  };
  // The causes of a delivery count too: a stream or a broker may carry a message in frames that another one caused.
  const chain = new Set<number>();
  for (let row = end - 1; row >= first; row--)
    if (chain.has(row) || (groupOf(row) === "message" && sinks.has(trace.row(row).node) && isWanted(row)))
      chain.add(row).add(trace.causeOf(row));
  const path = new Set([source ?? [], ...sinks].flat().map((node) => names[node]));
  const owners = new Uint8Array(end - lead);
  const steps = new Map<string, TracedStep>();
  const addArrow = (row: number, to: number, outcome?: string) => {
    const { timeUs: atUs, node, a: bytes } = trace.row(row);
    const { text: label = `frame of ${bytes} B`, isRetry } = trace.labelOf(row) ?? {};
    // One copy of a repeated frame is enough.
    if (steps.get(`${row} ${to}`)?.outcome === "received") return;
    steps.set(`${row} ${to}`, { row, atUs, from: names[node], to: names[to], label, outcome, isRetry });
  };
  for (let row = lead; row < end; row++) {
    const { timeUs: atUs, node, kind, cause, about } = trace.row(row);
    const { name, group } = trace.kinds[kind];
    const from = names[node];
    let owner = owners[cause - lead] ?? UNCLAIMED;
    const isBatched = owner === OWN && groupOf(cause) === "message";
    if (source === undefined || chain.has(row)) owner = OWN;
    else if (group === "message" && name === NODE_KINDS.published && !isBatched)
      owner = (row < first ? node === source : isWanted(row)) ? OWN : FOREIGN;
    // A rule passes messages on during the events of others. A batch belongs to all of its messages.
    else if (group === "message" && !Object.hasOwn(NODE_KINDS, name))
      owner = isWanted(row) || (owner === OWN && trace.row(row).a > 0) ? OWN : FOREIGN;
    else if (owner === UNCLAIMED && group === "frame") owner = node === source ? OWN : FOREIGN;
    owners[row - lead] = owner;
    if (chain.has(row) && group === "frame") path.add(from);
    const isRelayed = hasRelayed && (node === source || (group === "frame" && about === source));
    if (row < first || !(group === "message" ? isWanted(row) : owner === OWN || isRelayed)) continue;
    const note = (label: string, at = row) => steps.set(`${at}`, { row: at, atUs, from, label });
    if (group === "message")
      note(`${name} ${messageName(trace.messages[about].origin, trace.messages[about].timestampMs)}`);
    else if (group === "node") note(trace.labelOf(row)?.text ?? name);
    else if (name === FRAME_KINDS.queued) {
      const timer = cause >= first && groupOf(cause) === "event" && trace.labelOf(cause);
      if (timer) note(`timer: ${timer.text}`, cause);
    } else if (name === FRAME_KINDS.onAir) addArrow(row, about);
    else if (group === "frame" && about === node) note(`dropped (${name}): ${trace.labelOf(row)?.text ?? "a frame"}`);
    // A broadcast becomes one arrow per receiver. Bystanders of a unicast frame get none.
    else if (group === "frame" && name !== FRAME_KINDS.copies && cause >= first)
      if ([node, BROADCAST].includes(trace.row(cause).about)) addArrow(cause, node, name);
  }
  // A broadcast remains a note only if it has no arrow.
  const sorted = [...steps.values()].sort((a, b) => a.row - b.row);
  return { path, all: sorted.filter(({ to, row }, i) => to !== undefined || sorted[i + 1]?.row !== row) };
}

/** Drops the link layer's own frames unless they were lost, and joins the hops that a unicast frame passed at the first attempt. */
function mergeHops(trace: Trace, steps: readonly TracedStep[]): readonly TracedStep[] {
  const merged: TracedStep[] = [];
  /** Arrows that a later hop may extend, by their end and label. */
  const open = new Map<string, { readonly index: number; readonly row: number; readonly hops: number }>();
  for (const step of steps) {
    const { row, from, to, label, outcome } = step;
    if (to !== undefined && trace.labelOf(row)?.isLinkControl && (outcome ?? "received") === "received") continue;
    // Over point-to-point links, only the queued frame shows that it is a broadcast.
    const queued = trace.causeOf(row);
    const isPassed = outcome === "received" && queued >= 0 && trace.row(queued).about !== BROADCAST;
    const before = open.get(`${from} ${label}`);
    open.delete(`${from} ${label}`);
    let cause = row;
    while (before !== undefined && cause > before.row) cause = trace.causeOf(cause);
    const isNextHop = isPassed && cause === before?.row && merged[before.index].from !== to;
    const [index, hops] = isNextHop ? [before.index, before.hops + 1] : [merged.length, 1];
    merged[index] = isNextHop ? { ...merged[index], to, label: `${label} (${hops} hops)` } : step;
    if (isPassed) open.set(`${to} ${label}`, { index, row, hops });
  }
  return merged;
}
