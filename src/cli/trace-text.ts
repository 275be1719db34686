/** Formats causal chains from a trace for `resonance trace`. */
import { formatSampleValue, isSymbolic } from "../../models/base/symbolic-samples.ts";
import { type OpenedRun, openRun, RunError, runFileTexts } from "../features/run/opened-run.ts";
import { CheckpointError } from "../run/checkpoint/checkpoint.ts";
import { buildWorld } from "../run/setup/world.ts";
import { StoreError } from "../run/store/store-error.ts";
import { formatElapsedTime } from "../run/text/run-dates.ts";
import type { OpenedTrace, StoredTrace } from "../run/trace/read-trace.ts";
import { causeChain, findLastRow, findMessageRows } from "../run/trace/trace-queries.ts";
import { formatTraceRow, messageName } from "../run/trace/trace-text.ts";
import { parseQuantity } from "../scenario/quantity.ts";
import { wrongInput } from "./failure.ts";

/** A query about a node (at a time) or a message (at a node). */
export interface TraceQuestion {
  readonly node: string | undefined;
  /** A simulation time with its unit. */
  readonly at: string | undefined;
  /** ORIGIN:TIMESTAMP, ms since the Unix epoch. */
  readonly message: string | undefined;
}

/** Names suggested for an unknown node. */
const NAMES_MAX = 12;
/** Longer chains show only their last causes. */
const CAUSES_MAX = 40;

/**
 * Answers a query, one sentence per line.
 * @param said formats samples that are more than one reading
 * @throws {Failure} if the query is invalid or matches nothing
 */
export function explainTrace(
  { protocol, trace }: OpenedTrace,
  { node, at, message }: TraceQuestion,
  said?: SampleFormatter,
): string {
  if (node !== undefined && !trace.node.includes(node)) {
    throw wrongInput(
      `--node ${node}: found no such node in the trace of ${protocol}, expected ${formatNodeNames(trace)}.`,
    );
  }
  if (message !== undefined && at === undefined) return explainMessage({ protocol, trace }, message, node, said);
  if (message !== undefined) throw wrongInput("--at and --message exclude each other.");
  if (node === undefined) throw wrongInput("Ask about --node NAME (--at TIME), or about --message ORIGIN:TIMESTAMP.");
  const row = findLastRow(trace, node, at === undefined ? Number.POSITIVE_INFINITY : timeUs(at));
  if (row === undefined) {
    // The trace may start later than the run.
    const firstUs = trace.timeUs[trace.node.indexOf(node)]!;
    throw wrongInput(
      `The trace of ${protocol} has nothing of ${node} by ${at}: it begins there after ${formatElapsedTime(firstUs)}.`,
    );
  }
  return [`What led to the last event at ${node}, in ${protocol}:`, ...chainLines(trace, row, said)].join("\n");
}

function explainMessage(
  { protocol, trace }: OpenedTrace,
  message: string,
  node: string | undefined,
  said: SampleFormatter | undefined,
): string {
  const [, origin, stamp] = /^(.+):(\d{1,16})$/.exec(message) ?? [];
  if (origin === undefined) throw wrongInput(`--message: found ${message}, expected ORIGIN:TIMESTAMP.`);
  const name = messageName(origin, Number(stamp));
  const { published, delivered } = findMessageRows(trace, origin, Number(stamp));
  const shown = node === undefined ? delivered.at(-1) : delivered.find((row) => trace.node[row] === node);
  const row = shown ?? published;
  if (row === undefined) throw wrongInput(`The trace of ${protocol} has no message ${name}.`);
  const others = delivered.filter((other) => other !== row);
  const learnt = others.map((row) => `  ${formatTraceRow(trace, row, said)}`);
  const heading =
    shown === undefined
      ? `${node ?? "No node"}${node === undefined ? " received" : " did not receive"} ${name} within the trace of ${protocol}. It began like this:`
      : `How ${trace.node[row]} received ${name}, in ${protocol}:`;
  return [heading, ...chainLines(trace, row, said), ...(learnt.length === 0 ? [] : ["Others:", ...learnt])].join("\n");
}

function chainLines(trace: StoredTrace, row: number, said: SampleFormatter | undefined): string[] {
  const chain = causeChain(trace, row);
  const left = chain.length - CAUSES_MAX;
  const before = left > 0 ? [`  (${left} earlier causes)`] : [];
  return [...before, ...chain.slice(-CAUSES_MAX).map((cause) => `  ${formatTraceRow(trace, cause, said)}`)];
}

function formatNodeNames(trace: StoredTrace): string {
  const names = [...new Set(trace.node)].sort();
  const rest = names.length > NAMES_MAX ? ` or one of ${names.length - NAMES_MAX} more` : "";
  return `${names.slice(0, NAMES_MAX).join(", ")}${rest}`;
}

function timeUs(text: string): number {
  const parsed = parseQuantity("time", text);
  if (parsed.ok) return parsed.value;
  throw wrongInput(`--at: found ${text}, expected ${parsed.fault.expected}.`);
}

/**
 * Formats a sample.
 * @param ordinal index in the node's own series
 */
export type SampleFormatter = (node: string, ordinal: number) => string;

/** Returns `undefined` if samples are single readings, which traces omit, or are no longer readable. */
export function loadSampleFormatter(folder: string): SampleFormatter | undefined {
  try {
    return createSampleFormatter(openRun(folder));
  } catch (error) {
    if (error instanceof RunError || error instanceof CheckpointError || error instanceof StoreError) return undefined;
    throw error;
  }
}

function createSampleFormatter(run: OpenedRun): SampleFormatter | undefined {
  const { scenario } = run.parts[0]!.opened;
  if (scenario.settings.sensor.kind !== "text" && scenario.settings.sensor.kind !== "quantities") return undefined;
  const { world, context } = buildWorld(scenario, runFileTexts(run));
  if (!isSymbolic(context)) return undefined;
  const sensors = new Map(world.nodes.map(({ name, sensor }) => [name, sensor]));
  return (node, ordinal) => {
    const value = new Float64Array(1);
    sensors.get(node)!.read(ordinal, ordinal + 1, value, new Uint8Array(1));
    return formatSampleValue(context, value[0]!);
  };
}
