/** Finds the chain of events that led to an event or a delivery in the trace of a stored run. */
import { formatSampleValue, isSymbolic } from "../../../models/base/symbolic-samples.ts";
import { createAnswer, listing } from "../../../reports/answer/answer.ts";
import { CheckpointError } from "../../run/checkpoint/checkpoint.ts";
import { InputError } from "../../run/input-error.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { StoreError } from "../../run/store/store-error.ts";
import { formatElapsedTime } from "../../run/text/run-dates.ts";
import { splitByNetwork } from "../../scenario/network-overrides.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import type { CommandResult } from "../command-result.ts";
import { messageName, parseMessageName } from "../message-name.ts";
import { type OpenedRun, openRun, runFileTexts } from "../simulation/index.ts";
import {
  causeChain,
  findLastRow,
  findLosses,
  findMessageRows,
  type OpenedTrace,
  openTrace,
  type StoredTrace,
} from "./read-trace.ts";
import { formatTraceRow } from "./trace-text.ts";

export { createInstruments, type InstrumentRequest } from "./run-instruments.ts";

/** A query about a node (at a time) or a message (at a node). */
export interface TraceQuestion {
  readonly node: string | undefined;
  /** A simulation time with its unit. */
  readonly at: string | undefined;
  /** ORIGIN:TIMESTAMP, ms since the Unix epoch. */
  readonly message: string | undefined;
  /** Hide no row of a long chain. */
  readonly all?: boolean;
}

/** Names suggested for an unknown node. */
const NAMES_MAX = 12;
/** Rows shown of a long chain. Our choice: one screen. */
const ROWS_MAX = 40;
/** Rows shown of each end of a long chain. Our choice. */
const END_ROWS = 5;

/** The row whose causes a query asks for, and the other deliveries of its message. */
interface Selection {
  readonly title: string;
  readonly row: number;
  readonly others: readonly number[];
  /** Not among the causes if the message waited behind an earlier one. */
  readonly published?: number | undefined;
}

/**
 * Answers a query about a result folder.
 * @param protocol may be omitted if the folder holds one trace
 * @throws {InputError} if the query is invalid or matches nothing
 */
export async function traceCauses(
  folder: string,
  protocol: string | undefined,
  question: TraceQuestion,
): Promise<CommandResult> {
  const opened = await openTrace(folder, protocol);
  const { trace } = opened;
  const { title, row, others, published = row } = selectRow(opened, question);
  const formatSample = loadSampleFormatter(folder);
  const chain = causeChain(trace, row);
  const line = (at: number) => formatTraceRow(trace, at, formatSample);
  const { length, ...columns } = trace;
  const fields = (at: number) => Object.entries(columns).map(([name, values]) => [name, values[at]]);
  const event = (at: number) => ({ row: at, ...Object.fromEntries(fields(at)), text: line(at) });
  const losses = findLosses(trace, chain);
  const rows = [...new Set([...chain, ...losses, published])].sort((row, other) => row - other);
  const sections = [
    listing("causes", title, question.all ? rows.map(line) : abridge(trace, rows, line)),
    ...(others.length === 0 ? [] : [listing("others", "Other deliveries:", others.map(line))]),
  ];
  const data = { causes: chain.map(event), losses: losses.map(event), otherDeliveries: others.map(event) };
  return { data: { protocol: opened.protocol, ...data }, answer: createAnswer({ sections }) };
}

/** Formats the ends of a long chain and the rows around its longest waits, with one line for each run of hidden rows. */
function abridge({ timeUs }: StoredTrace, rows: readonly number[], line: (row: number) => string): string[] {
  const isAtEnd = (i: number) => i < END_ROWS || i >= rows.length - END_ROWS;
  const waitUs = (i: number) => timeUs[rows[i]] - timeUs[rows[i - 1]];
  const ranks = rows.map((_, i) => (isAtEnd(i) ? Number.MAX_VALUE : Math.max(waitUs(i), waitUs(i + 1))));
  const kept = [...rows.keys()].sort((i, j) => ranks[j] - ranks[i]).slice(0, ROWS_MAX);
  kept.sort((i, j) => i - j);
  return kept.flatMap((i, at) => {
    const skipped = rows.slice((kept[at - 1] ?? -1) + 1, i);
    const gap = skipped.length > 1 ? [`(${skipped.length} rows hidden; --all shows them)`] : skipped.map(line);
    return [...gap, line(rows[i])];
  });
}

function selectRow(opened: OpenedTrace, { node, at, message }: TraceQuestion): Selection {
  const { protocol, trace } = opened;
  if (node !== undefined && !trace.node.includes(node))
    throw new InputError(
      `--node ${node}: found no such node in the trace of ${protocol}, expected ${formatNodeNames(trace)}.`,
    );
  if (message !== undefined && at === undefined) return selectDelivery(opened, message, node);
  if (message !== undefined) throw new InputError("--at and --message exclude each other.");
  if (node === undefined)
    throw new InputError("Ask about --node NAME (--at TIME), or about --message ORIGIN:TIMESTAMP.");
  const row = findLastRow(trace, node, at === undefined ? Number.POSITIVE_INFINITY : timeUs(at));
  if (row !== undefined) return { title: `What led to the last event at ${node}, in ${protocol}:`, row, others: [] };
  // The trace may start later than the run.
  const first = formatElapsedTime(trace.timeUs[trace.node.indexOf(node)]);
  throw new InputError(`The trace of ${protocol} has nothing of ${node} by ${at}: it begins there after ${first}.`);
}

function selectDelivery({ protocol, trace }: OpenedTrace, message: string, node: string | undefined): Selection {
  const id = parseMessageName(message);
  if (id === undefined) throw new InputError(`--message: found ${message}, expected ORIGIN:TIMESTAMP.`);
  const name = messageName(id.origin, id.timestampMs);
  const { published, delivered } = findMessageRows(trace, id.origin, id.timestampMs);
  const delivery = node === undefined ? delivered.at(-1) : delivered.find((row) => trace.node[row] === node);
  const row = delivery ?? published;
  if (row === undefined) throw new InputError(`The trace of ${protocol} has no message ${name}.`);
  const title =
    delivery === undefined
      ? `${node === undefined ? "No node received" : `${node} did not receive`} ${name} within the trace of ${protocol}. It began like this:`
      : `How ${trace.node[row]} received ${name}, in ${protocol}:`;
  return { title, row, published, others: delivered.filter((other) => other !== row) };
}

function formatNodeNames(trace: StoredTrace): string {
  const names = [...new Set(trace.node)].sort();
  const rest = names.length > NAMES_MAX ? ` or one of ${names.length - NAMES_MAX} more` : "";
  return `${names.slice(0, NAMES_MAX).join(", ")}${rest}`;
}

function timeUs(text: string): number {
  const parsed = parseQuantity("time", text);
  if (parsed.ok) return parsed.value;
  throw new InputError(`--at: found ${text}, expected ${parsed.fault.expected}.`);
}

/** Formats a node's sample by its ordinal; `undefined` if samples are single readings, which traces omit, or are no longer readable. */
function loadSampleFormatter(folder: string): ((node: string, ordinal: number) => string) | undefined {
  let run: OpenedRun;
  try {
    run = openRun(folder);
  } catch (error) {
    if (error instanceof InputError || error instanceof CheckpointError || error instanceof StoreError)
      return undefined;
    throw error;
  }
  const { scenario } = run.parts[0].opened;
  if (!["text", "quantities", "windows", "bearing"].includes(scenario.settings.sensor.kind)) return undefined;
  const { world, context } = buildWorld(splitByNetwork(scenario)[0], runFileTexts(run));
  if (!isSymbolic(context)) return undefined;
  const sensors = new Map(world.nodes.map(({ name, sensor }) => [name, sensor]));
  return (node, ordinal) => {
    const sensor = sensors.get(node)!;
    const value = new Float64Array(1);
    sensor.read(ordinal, ordinal + 1, value, new Uint8Array(1));
    const state = sensor.signal && (sensor.subjects!.nameOf(sensor.subjects!.at(ordinal)) || "unlabelled");
    return `${formatSampleValue(context, value[0])}${state === undefined ? "" : ` (${state})`}`;
  };
}
