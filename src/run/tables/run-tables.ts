/** Builds a run's result tables, one protocol at a time. */

import { sumBy } from "../../../models/base/sums.ts";
import { formatSampleValue } from "../../../models/base/symbolic-samples.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { floorOf } from "../../../models/placement/floors.ts";
import type { World } from "../../../sim/world.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { type NodeLifetimes, steadyCurrentA } from "../energy/battery-lifetime.ts";
import type { FirstBattery } from "../energy/first-depleted-node.ts";
import { lifetimeInput, nodeEnergyByState } from "../energy/node-energy.ts";
import { createTracer } from "../evaluation/estimate-trace.ts";
import { SHOWN_SLOT } from "../evaluation/evaluate.ts";
import type { Evaluation } from "../evaluation/evaluation-result.ts";
import { samplesTaken } from "../metrics/missed-anomalies.ts";
import type { RunTotals } from "../metrics/run-totals.ts";
import { findWorstNode } from "../metrics/worst-node.ts";
import type { AlignmentRecord } from "../recorders/alignment-record.ts";
import { EstimateRecord, type RecordedUpdates } from "../recorders/estimate-record.ts";
import type { CoherenceRecord } from "../recorders/phase-coherence.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import type { BuiltScenario } from "../setup/build.ts";
import { buildLinksTable } from "./links-table.ts";
import { buildPositionsTable } from "./positions-table.ts";
import { batteryShareLeft, hopsToGateway, RunCollector } from "./run-collector.ts";
import { appendStateRows, buildSignalTable, type SignalExcerpt, selectExcerpt } from "./state-tables.ts";
import { TableBuilder } from "./table-builder.ts";
import type { RunTables, Table } from "./table-schemas.ts";
import { buildTimeSeriesTables, type ProtocolEvaluation } from "./time-series-tables.ts";

/** Per protocol; larger networks get fewer, wider intervals. */
const MAX_BATTERY_SAMPLES = 1_000_000;
/** Lower bound, even for the largest networks. */
const INTERVALS_MIN = 20;
/** Extra points in the outer 0.5 % of the latency curve, where protocols differ most. */
const TAIL_SHARES = [0.001, 0.999, 0.9999];
const CURVE_STEPS = 200;
const LATENCY_SHARES = [...Array.from({ length: CURVE_STEPS + 1 }, (_, i) => i / CURVE_STEPS), ...TAIL_SHARES].sort(
  (a, b) => a - b,
);

interface RunObservations {
  readonly record: RunRecord;
  /** Of all messages, also where `record` leaves out the commands. */
  readonly pooled: RunRecord;
  readonly collector: RunCollector;
  readonly evaluation: Evaluation;
  readonly estimates: EstimateRecord;
  readonly coherence: CoherenceRecord;
  readonly alignment: AlignmentRecord;
  readonly lifetimes: NodeLifetimes;
  readonly totals: RunTotals;
  readonly firstBattery: FirstBattery | undefined;
}

/** The tables in which a protocol's rows do not depend on the other protocols. */
const INDEPENDENT_TABLES = [
  "nodes",
  "timeline",
  "latencies",
  "losses",
  "coherence",
  "phases",
  "alignment",
  "logs",
  "states",
  "sends",
  "recorded",
  "messages",
] as const;

/** One protocol's part of the tables as plain data, which threads can send. */
export interface TabulatedProtocol {
  readonly tables: readonly Table<(typeof INDEPENDENT_TABLES)[number]>[];
  readonly missedEvents: Float64Array;
  readonly namedNodes: ProtocolEvaluation["namedNodes"];
  readonly updates: RecordedUpdates;
  /** Only of the first protocol, which provides the links. */
  readonly links: Table<"links"> | undefined;
}

export class Tabulation {
  private readonly built: BuiltScenario;
  private readonly slicesPerInterval: number;
  private readonly intervals: number;
  private readonly nodes = new TableBuilder("nodes");
  private readonly timeline = new TableBuilder("timeline");
  private readonly latencies = new TableBuilder("latencies");
  private readonly losses = new TableBuilder("losses");
  private readonly coherence = new TableBuilder("coherence");
  private readonly phases = new TableBuilder("phases");
  private readonly alignment = new TableBuilder("alignment");
  private readonly logs = new TableBuilder("logs");
  private readonly states = new TableBuilder("states");
  private readonly sends = new TableBuilder("sends");
  private readonly recorded = new TableBuilder("recorded");
  private readonly messages = new TableBuilder("messages");
  private readonly excerpt: SignalExcerpt | undefined;
  /** Kept to the end, since the plotted nodes depend on all protocols' misses. */
  private readonly evaluations: (ProtocolEvaluation & Pick<RunObservations, "estimates">)[] = [];
  private links: Table<"links"> | undefined;

  /** @param slices number of slices per protocol run */
  constructor(built: BuiltScenario, slices: number) {
    this.built = built;
    this.excerpt = selectExcerpt(built);
    this.intervals = intervalsFor(built.world.nodes.length, slices);
    this.slicesPerInterval = slices / this.intervals;
  }

  /** Creates the observer for one protocol's run. */
  createCollector(spec = this.built.world): RunCollector {
    return new RunCollector(spec, this.intervals, this.slicesPerInterval);
  }

  /** Adds a finished run. */
  add(protocol: string, world: World, observations: RunObservations): void {
    const { record, collector, evaluation, estimates, coherence, alignment } = observations;
    this.links ??= buildLinksTable(world);
    const { missedEvents, trace, slowestAlarm } = evaluation;
    const namedNodes = [observations.firstBattery, slowestAlarm].flatMap((found) => found?.node ?? []);
    this.evaluations.push({ protocol, evaluation: { missedEvents, trace }, namedNodes, estimates });
    this.addNodes(protocol, world, observations);
    this.addCoherence(protocol, coherence);
    for (const sample of alignment.history(world.spec.durationUs)) this.alignment.push({ protocol, ...sample });
    this.addTimeline(protocol, collector);
    this.addLatencies(protocol, record.latencyS.values());
    for (const [cause, frames] of record.traffic.losses) this.losses.push({ protocol, cause, frames });
    for (const line of world.guests?.logLines() ?? []) this.logs.push({ protocol, ...line });
    collector.rows.appendRecorded(protocol, this.recorded);
    collector.rows.appendMessages(protocol, observations.pooled, this.messages);
    if (this.excerpt !== undefined) appendStateRows(this.excerpt, protocol, estimates, this.states, this.sends);
  }

  /** Exports the only protocol added, for {@link append} in another thread. */
  export(): TabulatedProtocol {
    const [{ protocol, evaluation, namedNodes, estimates }] = this.evaluations;
    const tables = INDEPENDENT_TABLES.map((name) => this[name].table());
    const links = protocol === this.built.protocols[0].name ? this.links : undefined;
    return { tables, missedEvents: evaluation.missedEvents, namedNodes, updates: estimates.exportUpdates(), links };
  }

  /** Like {@link add}, for a protocol that ran in another thread. */
  append(protocol: string, { tables, missedEvents, namedNodes, updates, links }: TabulatedProtocol): void {
    this.links ??= links;
    for (const [i, name] of INDEPENDENT_TABLES.entries()) this[name].append(tables[i] as never);
    const { world, audience } = this.built;
    const { nodes, durationUs, warmupUs } = world;
    const names = nodes.map(({ name }) => name);
    const estimates = new EstimateRecord(names, audience.evaluated);
    estimates.importUpdates(updates);
    const input = { ...audience, nodes, durationUs, warmupUs };
    const trace = createTracer(estimates, input, SHOWN_SLOT);
    this.evaluations.push({ protocol, evaluation: { missedEvents, trace }, namedNodes, estimates });
  }

  /** Returns the tables for the protocols added so far. */
  tables(): RunTables {
    return {
      nodes: this.nodes.table(),
      timeline: this.timeline.table(),
      latencies: this.latencies.table(),
      ...buildTimeSeriesTables(this.built.world.nodes, this.evaluations, this.built.audience.rules.others),
      links: this.links ?? new TableBuilder("links").table(),
      losses: this.losses.table(),
      coherence: this.coherence.table(),
      phases: this.phases.table(),
      logs: this.logs.table(),
      heard: buildHeardTable(this.built.world.nodes, this.evaluations),
      signal: buildSignalTable(this.excerpt),
      states: this.states.table(),
      sends: this.sends.table(),
      recorded: this.recorded.table(),
      messages: this.messages.table(),
      positions: buildPositionsTable(this.built.world),
      alignment: this.alignment.table(),
    };
  }

  private addCoherence(protocol: string, { snapshots, shown }: CoherenceRecord): void {
    for (const { atUs, orderParameter, lockedShare: inStepShare, aheadUs } of snapshots) {
      const atS = atUs / US_PER_S;
      this.coherence.push({ protocol, atS, orderParameter, inStepShare });
      shown.forEach((node, i) => {
        const { name } = this.built.world.nodes[node];
        this.phases.push({ protocol, node: name, atS, aheadS: aheadUs[i] / US_PER_S });
      });
    }
  }

  private addNodes(
    protocol: string,
    world: World,
    { record, pooled, collector, evaluation, lifetimes, totals, alignment, coherence }: RunObservations,
  ): void {
    const { positions, floorHeightM } = this.built;
    const hops = hopsToGateway(world);
    const expected = pooled.expectedByNode();
    const flows = [...totals.flows, ...(totals.commands?.flows ?? [])];
    const { byNode } = collector;
    world.spec.nodes.forEach(({ name, isGateway }, node) => {
      const { battery } = world.spec.nodes[node];
      const energy = battery && nodeEnergyByState(world, node, record.baseline);
      const consumption = lifetimeInput(totals.steady.world, node, true, totals.steady.record);
      const parent = isGateway ? undefined : world.network.nextHopToGateway(node);
      this.nodes.push({
        protocol,
        node: name,
        isGateway,
        xM: positions?.[node].x ?? Number.NaN,
        yM: positions?.[node].y ?? Number.NaN,
        zM: positions?.[node].z ?? Number.NaN,
        floor: floorHeightM === undefined ? Number.NaN : floorOf(positions![node], floorHeightM),
        hopsToGateway: hops[node],
        parent: parent === undefined ? "" : world.spec.nodes[parent].name,
        hopsAfterWarmup: collector.hopsAfterWarmup?.[node] ?? Number.NaN,
        samples: samplesTaken(world, node),
        transmissions: byNode.transmissions[node],
        deliveries: byNode.deliveries[node],
        expectedDeliveries: expected[node],
        settledDeliveryRatio: findWorstNode(flows.map((byNode) => byNode[node]))?.pdr ?? Number.NaN,
        framesOnAir: byNode.frames[node],
        bytesOnAir: byNode.bytes[node],
        airtimeS: byNode.airtimeUs[node] / US_PER_S,
        sleepJ: energy?.sleep ?? Number.NaN,
        cpuJ: energy?.cpu ?? Number.NaN,
        transmitJ: energy?.transmit ?? Number.NaN,
        receiveJ: energy?.receive ?? Number.NaN,
        idleListeningJ: energy?.idleListening ?? Number.NaN,
        partsJ: energy?.parts ?? Number.NaN,
        lifeDays: nanIfNever(lifetimes[node]?.days ?? Number.NaN),
        meanCurrentA: consumption === undefined ? Number.NaN : steadyCurrentA(consumption),
        batteryLeft: batteryShareLeft(world, node),
        diedS: nanIfNever(world.diedUs[node]) / US_PER_S,
        alignedS: alignment.firstAlignedUs[node] / US_PER_S,
        lockedS: coherence.firstLockedUs[node] / US_PER_S,
        events: evaluation.events[node],
        missedEvents: evaluation.missedEvents[node],
        falseAlarms: evaluation.falseAlarms[node],
      });
    });
  }

  private addTimeline(protocol: string, { samples, byInterval }: RunCollector): void {
    samples.forEach((sample, i) => {
      this.timeline.push({
        protocol,
        startS: (samples[i - 1]?.endUs ?? 0) / US_PER_S,
        endS: sample.endUs / US_PER_S,
        transmissions: byInterval.transmissions[i],
        framesOnAir: byInterval.frames[i],
        bytesOnAir: byInterval.bytes[i],
        airtimeS: byInterval.airtimeUs[i] / US_PER_S,
        deliveries: byInterval.deliveries[i],
        energyJ: sample.drawnJ - (samples[i - 1]?.drawnJ ?? 0),
        batteryLeftMean: sample.leftMean,
        batteryLeftMin: sample.leftMin,
        aliveNodes: sample.aliveNodes,
      });
    });
  }

  /** Nearest-rank quantiles, as in the metrics; no rows without deliveries. */
  private addLatencies(protocol: string, latencyS: Float64Array): void {
    if (latencyS.length === 0) return;
    const sorted = Float64Array.from(latencyS).sort();
    for (const share of LATENCY_SHARES) {
      const rank = Math.max(0, Math.ceil(share * sorted.length) - 1);
      this.latencies.push({ protocol, share, latencyS: sorted[rank] });
    }
  }
}

/** Returns the largest interval count that divides the slices evenly within the battery sampling budget. */
export function intervalsFor(nodes: number, slices: number): number {
  let intervals = slices;
  for (let merged = 1; merged <= slices / INTERVALS_MIN; merged++) {
    if (slices % merged !== 0) continue;
    intervals = slices / merged;
    if (nodes * intervals <= MAX_BATTERY_SAMPLES) break;
  }
  return intervals;
}

function nanIfNever(time: number): number {
  return time === Number.POSITIVE_INFINITY ? Number.NaN : time;
}

/** Our choice: more than anybody reads. */
const MAX_HEARD_ROWS = 10_000;

/**
 * Lists the events of text or multi-quantity sensors and their detection per protocol, for as many whole nodes as fit. Empty for scalar
 * readings and windows.
 */
function buildHeardTable(nodes: readonly NodeSpec[], evaluations: readonly ProtocolEvaluation[]): Table<"heard"> {
  const heard = new TableBuilder("heard");
  let rows = 0;
  for (const [node, { name, sensor }] of nodes.entries()) {
    if (sensor?.subjects === undefined || sensor.signal !== undefined) continue;
    const { subjects } = sensor;
    const traces = evaluations.map(({ evaluation }) => evaluation.trace([node], MAX_HEARD_ROWS).events);
    rows += sumBy(traces, ({ length }) => length);
    if (rows > MAX_HEARD_ROWS) break;
    evaluations.forEach(({ protocol }, i) => {
      for (const { startS, endS, isDetected, delayS } of traces[i]) {
        const first = sensor.countBefore(Math.round(startS * US_PER_S) + 1) - 1;
        const about = subjects.nameOf(subjects.at(first));
        const text = formatSampleValue(sensor, valueAt(sensor, first));
        heard.push({ protocol, node: name, startS, endS, about, text, heard: isDetected, delayS });
      }
    });
  }
  return heard.table();
}

function valueAt(sensor: NonNullable<NodeSpec["sensor"]>, ordinal: number): number {
  const value = new Float64Array(1);
  sensor.read(ordinal, ordinal + 1, value, new Uint8Array(1));
  return value[0];
}
