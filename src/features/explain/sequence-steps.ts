/** Selects the steps of a sequence diagram from a trace, and shortens a diagram that would be too large to read. */
import { isLost, type SequenceDiagram, type SequenceStep } from "../../../reports/sequence/diagram.ts";
import { FRAME_KINDS } from "../../../sim/trace/frame-trace.ts";
import { NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import type { Trace } from "../../../sim/trace/trace.ts";
import { messageName } from "../../run/trace/trace-text.ts";
import { BROADCAST } from "./message-journeys.ts";

/** Causes are followed from this long before the window, so that frames under way are attributed. Our choice. */
export const LEAD_US = 10e6;
/** Our choices: what fits a terminal's width, and about two screens. */
export const MAX_PARTICIPANTS = 12;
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
}

/** A step between nodes rather than participants. */
interface Step extends SequenceStep {
  readonly from: number;
  readonly row: number;
}

/** Draws the part of a trace within a scope. */
export function drawSequence(trace: Trace, names: readonly string[], scope: SequenceScope): SequenceDiagram {
  const { steps: all, path } = collectSteps(trace, names, scope);
  const notes: string[] = [];
  const nodesOf = (some: readonly Step[]) => new Set(some.flatMap(({ from, to }) => [from, to ?? from]));
  const isLarge = all.length > MAX_STEPS || nodesOf(all).size > MAX_PARTICIPANTS;
  const kept = isLarge ? mergeHops(trace, all) : all;
  if (kept.length < all.length)
    notes.push("Link ACKs and polls that were not lost are omitted, and hops without loss are merged.");
  const nodes = nodesOf(kept);
  const shown = new Set([...new Set([...path, ...nodes])].filter((one) => nodes.has(one)).slice(0, MAX_PARTICIPANTS));
  if (nodes.size > shown.size) notes.push(`${nodes.size - shown.size} more nodes and their frames are omitted.`);
  const columns = [...nodesOf(all)].filter((node) => shown.has(node));
  const steps: SequenceStep[] = kept
    .filter(({ from, to }) => shown.has(from) && shown.has(to ?? from))
    .map(({ row, from, to, ...step }) => ({
      ...step,
      from: columns.indexOf(from),
      ...(to !== undefined && { to: columns.indexOf(to) }),
    }));
  const [gapAt, excess] = [MAX_STEPS / 2, steps.length - MAX_STEPS + 1];
  if (excess > 1)
    steps.splice(gapAt, excess, {
      atUs: steps[gapAt]!.atUs,
      label: `${excess} steps omitted: draw a shorter window to see them`,
    });
  if (!steps.some(({ to }) => to !== undefined)) notes.push("No frame was sent to another node.");
  if ((trace.stoppedUs ?? Infinity) < scope.untilUs)
    notes.push(`What happened after ${trace.stoppedUs! / 1e6} s is not known: the trace was full.`);
  return { title: scope.title, participants: columns.map((node) => names[node]!), steps, notes };
}

/** Whose traffic a row belongs to. It inherits that from its cause. */
const [UNCLAIMED, OWN, FOREIGN] = [0, 1, 2];

/** Returns the steps in time order, and the nodes that matter most: the source, the sinks, and those between them. */
function collectSteps(trace: Trace, names: readonly string[], scope: SequenceScope) {
  const { fromUs, source, sinks, timestampMs, hasRelayed } = scope;
  const [lead, first, end] = [fromUs - LEAD_US, fromUs, scope.untilUs].map((atUs) => trace.firstFrom(atUs));
  const isWanted = (message: number) => {
    const one = trace.messages[message]!;
    return (
      (source === undefined || one.origin === names[source]) && one.timestampMs === (timestampMs ?? one.timestampMs)
    );
  };
  const isDelivery = (row: number) => trace.kinds[trace.kindOf(row)]!.name === NODE_KINDS.delivered;
  // A stream or a broker may carry a message in frames that another one caused.
  const chain = new Set<number>();
  for (let row = end - 1; row >= first; row--)
    if (chain.has(row) || (isDelivery(row) && sinks.has(trace.row(row).node) && isWanted(trace.row(row).about)))
      chain.add(row).add(trace.causeOf(row));
  const path = new Set(source === undefined ? sinks : [source, ...sinks]);
  const owners = new Uint8Array(end - lead);
  const steps = new Map<string, Step>();
  for (let row = lead; row < end; row++) {
    const { timeUs: atUs, node, kind, cause, about, a: bytes } = trace.row(row);
    const { name, group } = trace.kinds[kind]!;
    let owner = owners[cause - lead] ?? UNCLAIMED;
    if (source === undefined || chain.has(row)) owner = OWN;
    else if (name === NODE_KINDS.published)
      owner =
        node === source && (row < first || isWanted(about) || (owner === OWN && trace.kindOf(cause) === kind))
          ? OWN
          : FOREIGN;
    else if (owner === UNCLAIMED && group === "frame") owner = node === source ? OWN : FOREIGN;
    owners[row - lead] = owner;
    if (chain.has(row) && group === "frame") path.add(node);
    if (row < first) continue;
    const isShown = owner === OWN || (hasRelayed && (node === source || (group === "frame" && about === source)));
    const note = (label: string, at = row) =>
      steps.set(`${at}`, { row: at, atUs: trace.row(at).timeUs, from: node, label });
    const { text = `frame of ${bytes} B`, isRetry = false } = trace.labelOf(row) ?? {};
    if (group === "message") {
      const { origin, timestampMs } = trace.messages[about]!;
      if (isWanted(about)) note(`${name} ${messageName(origin, timestampMs)}`);
    } else if (!isShown || group === "event" || name === FRAME_KINDS.copies) continue;
    else if (group === "node") note(name);
    else if (name === FRAME_KINDS.queued) {
      const timer =
        cause >= first &&
        trace.row(cause).node === node &&
        trace.kinds[trace.kindOf(cause)]!.group === "event" &&
        trace.labelOf(cause);
      if (timer) note(`timer: ${timer.text}`, cause);
    } else if (name === FRAME_KINDS.onAir)
      steps.set(`${row} ${about}`, {
        row,
        atUs,
        from: node,
        ...(about !== BROADCAST && { to: about }),
        label: text,
        isRetry,
      });
    else if (about === node) note(`drops ${trace.labelOf(row)?.text ?? "a frame"} (${name})`);
    else {
      // A broadcast becomes one arrow per receiver. Bystanders of a unicast frame get none.
      const sent = steps.get(`${cause} ${node}`) ?? steps.get(`${cause} ${BROADCAST}`);
      if (sent !== undefined && sent.outcome !== "received")
        steps.set(`${cause} ${node}`, { ...sent, to: node, outcome: name });
    }
  }
  const list = [...steps.values()].sort((a, b) => a.row - b.row);
  return { path, steps: list.filter((step, i) => step.to !== undefined || list[i + 1]?.row !== step.row) };
}

/** Drops the link layer's own frames unless they were lost, and joins the hops that a frame passed at the first attempt. */
function mergeHops(trace: Trace, steps: readonly Step[]): readonly Step[] {
  const merged: Step[] = [];
  /** Arrows that a later hop may extend, by their end and label. */
  const open = new Map<string, { readonly index: number; readonly row: number; readonly via: number }>();
  for (const step of steps) {
    const { row, from, to, label, outcome } = step;
    if (to !== undefined && trace.labelOf(row)?.isLinkControl && !isLost(step)) continue;
    const before = open.get(`${from} ${label}`);
    open.delete(`${from} ${label}`);
    if (outcome !== "received" || trace.row(row).about === BROADCAST) {
      merged.push(step);
      continue;
    }
    let cause = row;
    while (before !== undefined && cause > before.row) cause = trace.causeOf(cause);
    const isNextHop = cause === before?.row && merged[before.index]!.from !== to;
    const [index, via] = isNextHop ? [before.index, before.via + 1] : [merged.length, 1];
    merged[index] = isNextHop ? { ...merged[index]!, to: to!, label: `${label} (${via} hops)` } : step;
    open.set(`${to} ${label}`, { index, row, via });
  }
  return merged;
}
