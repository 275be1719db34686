/**
 * CPU model for all nodes: the time and energy cost of computation.
 * Every sample costs the protocol's per-sample work when taken, even if suppressed. That cost is computed in closed form from the sample
 * count, without events. Other jobs run in FIFO order, each on the processor that its work selects.
 */
import {
  type ComputingParts,
  hostProcessor,
  type Processor,
  type WorkCost,
  workCost,
} from "../../models/accelerator/processor.ts";
import { US_PER_S } from "../../models/base/units.ts";
import { allocateCacheLines, LINE_BITS } from "../cache-lines.ts";
import { ChargeReading } from "../energy/ledger.ts";
import type { SampleTimes } from "../faults/sensor-faults.ts";
import type { Protocol, Work } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { NodeSpec } from "../world-spec.ts";
import { sampleTurnUs } from "./sample-turn.ts";

export interface ProcessorListener {
  /** A node's processor starts or stops computing at the present instant. */
  beforeLoadChange(node: number): void;
  afterLoadChange(node: number): void;
  workDone(node: number, token: number): void;
}

// Offsets in a node's cache line. The first four are valid between two samples.
/** Bounds of that interval (µs), samples taken before it, and when the last one finishes computing (µs). */
const VALID_AFTER = 0;
const VALID_UNTIL = 1;
const SAMPLES_TAKEN = 2;
const LAST_SAMPLE_DONE = 3;
/** Total time of completed jobs, and start of the running job or NaN, µs. */
const COMPLETED_WORK = 4;
const RUNNING_SINCE = 5;
/** Ordinal of the first sample since boot, or `Infinity` while down. */
const FIRST_ORDINAL = 6;
/** Index into `kinds`. */
const KIND = 7;

// Offsets in a node's totals of completed work with a current of its own.
/** Its time (µs), its charge (C), and the accelerator's part of that charge (C). */
const OWN_US = 0;
const OWN_C = 1;
const ACCELERATOR_C = 2;
const OWN_TOTALS = 3;

/** The work per sample of all nodes, or of each. */
export type SampleWork = Work | readonly Work[];

const NO_WORK: Work = { operations: 0, bytes: 0 };

/** A protocol's work per sample on these nodes. It is that of the readings, so a command beside them takes none. */
export function sampleWorkOn(nodes: readonly NodeSpec[], protocol: Protocol): SampleWork {
  const hasCommands =
    nodes.some(({ destinations }) => destinations) && nodes.some(({ sensor }) => sensor && !sensor.traffic);
  if (protocol.sampleWorkOf === undefined && !hasCommands) return protocol.sampleWork;
  return nodes.map(({ name, destinations }) =>
    hasCommands && destinations ? NO_WORK : (protocol.sampleWorkOf?.(name) ?? protocol.sampleWork),
  );
}

/** One node's work per sample. */
export function workAt(sampleWork: SampleWork, node: number): Work {
  return "operations" in sampleWork ? sampleWork : sampleWork[node];
}

interface SensorOwner {
  /** When each sample arrives at the processor. */
  readonly sensor: SampleTimes | undefined;
}

/** Nodes with the same hardware and work per sample. */
interface Kind {
  readonly parts: ComputingParts;
  readonly host: Processor;
  readonly sample: WorkCost;
}

interface QueuedWork {
  readonly cost: WorkCost;
  readonly token: number;
}

export class Processors {
  private readonly kernel: Kernel;
  private readonly listener: ProcessorListener;
  private readonly nodes: readonly SensorOwner[];
  private readonly kinds: Kind[] = [];
  /** The time per sample of each kind, µs. */
  private readonly kindSampleUs: number[] = [];
  private readonly jobs: (QueuedWork[] | undefined)[] = [];
  private readonly doneKind: number;
  /** Power-down count modulo 256; invalidates jobs from before a reboot. */
  private readonly bootEpoch: Uint8Array;
  /** One cache line per node: batteries read it at every load change. */
  private readonly lines: Float64Array;
  private readonly reading = new ChargeReading();
  /** Allocated once any work has a current of its own. */
  private ownTotals: Float64Array | undefined;
  /** The job whose completion is being handled, if any. */
  private finishedJob: WorkCost | undefined;

  constructor(
    kernel: Kernel,
    hardware: readonly ComputingParts[],
    nodes: readonly SensorOwner[],
    sampleWork: SampleWork,
    listener: ProcessorListener,
  ) {
    this.kernel = kernel;
    this.listener = listener;
    this.nodes = nodes;
    this.lines = allocateCacheLines(nodes.length);
    // Plain loop: a closure would share its context with the handler below and retain `hardware`.
    for (let node = 0; node < nodes.length; node++) {
      const work = workAt(sampleWork, node);
      const parts = hardware[node];
      if (node === 0 || !isSameHardware(parts, hardware[node - 1]) || work !== workAt(sampleWork, node - 1)) {
        const host = hostProcessor(parts);
        const sample = workCost(work, parts, host);
        this.kinds.push({ parts, host, sample });
        this.kindSampleUs.push(sample.durationUs);
        this.prepareTotals(sample);
      }
      const at = node << LINE_BITS;
      this.lines[at + RUNNING_SINCE] = Number.NaN;
      this.lines[at + FIRST_ORDINAL] = Number.POSITIVE_INFINITY;
      this.lines[at + KIND] = this.kinds.length - 1;
    }
    this.bootEpoch = new Uint8Array(nodes.length);
    this.doneKind = kernel.register("work done", (node, token, epoch) => {
      if (epoch === this.bootEpoch[node]) this.finishJob(node, token);
    });
  }

  /** The processor of a node's board. */
  get(node: number): Processor {
    return this.kindOf(node).host;
  }

  /** Processing time per sample, µs. */
  sampleUs(node: number): number {
    return this.kindSampleUs[this.lines[(node << LINE_BITS) + KIND]];
  }

  /** The charge that the processor or the accelerator draws for one sample, C. */
  sampleC(node: number): number {
    const { durationUs, activeA } = this.kindOf(node).sample;
    return (durationUs * activeA) / US_PER_S;
  }

  /** Processing time behind a message published now, µs: its sample plus any job just finished. */
  encodingUs(node: number): number {
    return this.sampleUs(node) + (this.finishedJob?.durationUs ?? 0);
  }

  /** The processor wake-up part of {@link encodingUs}, µs. */
  wakingUs(node: number): number {
    return this.kindOf(node).sample.wakeUs + (this.finishedJob?.wakeUs ?? 0);
  }

  /** The part of {@link encodingUs} that loads a model, µs. */
  loadingUs(node: number): number {
    return this.kindOf(node).sample.loadUs + (this.finishedJob?.loadUs ?? 0);
  }

  /** Samples count from the node's boot on. */
  powerUp(node: number): void {
    const series = this.nodes[node].sensor;
    if (series === undefined) return;
    const at = node << LINE_BITS;
    this.lines[at + FIRST_ORDINAL] = series.countBefore(this.kernel.nowUs);
    this.lines[at + VALID_UNTIL] = Number.NEGATIVE_INFINITY;
  }

  /** Drops the node's job queue. Busy time so far stays counted. */
  powerDown(node: number): void {
    const nowUs = this.kernel.nowUs;
    const at = node << LINE_BITS;
    const acceleratorC = this.acceleratorC(node, nowUs);
    this.lines[at + COMPLETED_WORK] = this.busyUs(node, nowUs);
    this.ownTotals?.set([this.reading.ownUs, this.reading.ownC, acceleratorC], node * OWN_TOTALS);
    this.lines[at + FIRST_ORDINAL] = Number.POSITIVE_INFINITY;
    this.lines[at + VALID_UNTIL] = Number.NEGATIVE_INFINITY;
    this.lines[at + RUNNING_SINCE] = Number.NaN;
    this.jobs[node] = undefined;
    this.bootEpoch[node]++;
  }

  /** Queues a job in addition to the per-sample work. */
  work(node: number, work: Work, token: number): void {
    const { parts, host } = this.kindOf(node);
    const job: QueuedWork = { cost: workCost(work, parts, host), token };
    this.prepareTotals(job.cost);
    const queue = this.jobs[node];
    if (queue !== undefined && queue.length > 0) queue.push(job);
    else {
      this.jobs[node] = [job];
      this.startJob(node, job);
    }
  }

  /** Samples taken strictly before `atUs` since the boot. */
  samplesTaken(node: number, atUs: number): number {
    const series = this.nodes[node].sensor;
    const first = this.lines[(node << LINE_BITS) + FIRST_ORDINAL];
    if (series === undefined || first === Number.POSITIVE_INFINITY) return 0;
    return Math.max(0, series.countBefore(atUs) - first);
  }

  /** Time spent computing up to `atUs`. Pure. */
  busyUs(node: number, atUs: number): number {
    const { reading } = this;
    reading.atUs = atUs;
    this.readBusy(node, reading);
    return reading.busyUs;
  }

  /** Charge that a node's accelerator has drawn for work up to `atUs`. Pure. */
  acceleratorC(node: number, atUs: number): number {
    if (this.ownTotals === undefined) return 0;
    const { sample } = this.kindOf(node);
    const job = this.runningJob(node);
    const at = node << LINE_BITS;
    const jobUs = job === undefined ? 0 : atUs - this.lines[at + RUNNING_SINCE];
    const samplesUs = this.busyUs(node, atUs) - this.lines[at + COMPLETED_WORK] - jobUs;
    const jobC = job?.isAccelerated ? (jobUs * job.activeA) / US_PER_S : 0;
    const samplesC = sample.isAccelerated ? (samplesUs * sample.activeA) / US_PER_S : 0;
    return this.ownTotals[node * OWN_TOTALS + ACCELERATOR_C] + jobC + samplesC;
  }

  /** Writes the busy time at `reading.atUs`, and its part with a current of its own, into `reading`. */
  readBusy(node: number, reading: ChargeReading): void {
    const { atUs } = reading;
    const { lines } = this;
    const at = node << LINE_BITS;
    let total = lines[at + COMPLETED_WORK];
    const since = lines[at + RUNNING_SINCE];
    if (!Number.isNaN(since)) total += atUs - since;
    const sampleUs = this.kindSampleUs[lines[at + KIND]];
    if (sampleUs > 0) {
      if (!(atUs > lines[at + VALID_AFTER] && atUs <= lines[at + VALID_UNTIL])) this.cacheSampleInterval(node, atUs);
      const sampleCount = lines[at + SAMPLES_TAKEN];
      const unfinishedUs = sampleCount > 0 ? Math.max(0, lines[at + LAST_SAMPLE_DONE] - atUs) : 0;
      total = total + sampleCount * sampleUs - unfinishedUs;
    }
    reading.busyUs = total;
    reading.ownUs = 0;
    reading.ownC = 0;
    if (this.ownTotals !== undefined) this.readOwn(node, reading, this.ownTotals);
  }

  /** The current of the computation at the present instant (a sample taken just now included). A job and a sample are both billed. */
  currentA(node: number): number {
    const { sample } = this.kindOf(node);
    const job = this.runningJob(node);
    return (job?.activeA ?? 0) + (this.isProcessingSample(node) ? sample.activeA : 0);
  }

  /** The most that work with a current of its own can add to the current of the board's processor. A job can run beside a sample. */
  largestOwnCurrentA(node: number): number {
    const { parts, sample } = this.kindOf(node);
    return (parts.accelerator?.activeA ?? 0) + (sample.hasOwnCurrent ? sample.activeA : 0);
  }

  private kindOf(node: number): Kind {
    return this.kinds[this.lines[(node << LINE_BITS) + KIND]];
  }

  private runningJob(node: number): WorkCost | undefined {
    return Number.isNaN(this.lines[(node << LINE_BITS) + RUNNING_SINCE]) ? undefined : this.jobs[node]![0].cost;
  }

  private prepareTotals({ hasOwnCurrent }: WorkCost): void {
    if (hasOwnCurrent) this.ownTotals ??= new Float64Array(this.nodes.length * OWN_TOTALS);
  }

  /** Completes a reading whose `busyUs` is set. */
  private readOwn(node: number, reading: ChargeReading, totals: Float64Array): void {
    const { sample } = this.kindOf(node);
    const job = this.runningJob(node);
    const at = node << LINE_BITS;
    const jobUs = job === undefined ? 0 : reading.atUs - this.lines[at + RUNNING_SINCE];
    const samplesUs = sample.hasOwnCurrent ? reading.busyUs - this.lines[at + COMPLETED_WORK] - jobUs : 0;
    reading.ownUs = totals[node * OWN_TOTALS + OWN_US] + samplesUs;
    reading.ownC = totals[node * OWN_TOTALS + OWN_C] + (samplesUs * sample.activeA) / US_PER_S;
    if (job?.hasOwnCurrent !== true) return;
    reading.ownUs += jobUs;
    reading.ownC += (jobUs * job.activeA) / US_PER_S;
  }

  private addToOwnTotals(node: number, { durationUs, activeA, isAccelerated }: WorkCost): void {
    const totals = this.ownTotals!;
    const chargeC = (durationUs * activeA) / US_PER_S;
    totals[node * OWN_TOTALS + OWN_US] += durationUs;
    totals[node * OWN_TOTALS + OWN_C] += chargeC;
    if (isAccelerated) totals[node * OWN_TOTALS + ACCELERATOR_C] += chargeC;
  }

  private isProcessingSample(node: number): boolean {
    const { lines } = this;
    const at = node << LINE_BITS;
    if (this.sampleUs(node) === 0) return false;
    const nowUs = this.kernel.nowUs;
    this.cacheSampleInterval(node, nowUs + 1);
    return lines[at + SAMPLES_TAKEN] > 0 && lines[at + LAST_SAMPLE_DONE] > nowUs;
  }

  /** Caches the interval between samples that contains `atUs`. */
  private cacheSampleInterval(node: number, atUs: number): void {
    const { lines } = this;
    const at = node << LINE_BITS;
    const series = this.nodes[node].sensor;
    const sampleCount = this.samplesTaken(node, atUs);
    const next = lines[at + FIRST_ORDINAL] + sampleCount;
    const lastUs = sampleCount > 0 ? series!.timeUs(next - 1) : Number.NEGATIVE_INFINITY;
    lines[at + LAST_SAMPLE_DONE] = sampleCount > 0 ? this.samplesDoneUs(node, sampleCount) : lastUs;
    lines[at + VALID_AFTER] = lastUs;
    lines[at + VALID_UNTIL] =
      series !== undefined && next < series.count ? series.timeUs(next) : Number.POSITIVE_INFINITY;
    lines[at + SAMPLES_TAKEN] = sampleCount;
  }

  /** When the first `count` samples since the boot are done. It continues from the cached interval, unless that is a later one. */
  private samplesDoneUs(node: number, count: number): number {
    const { lines } = this;
    const at = node << LINE_BITS;
    const isUsable = lines[at + VALID_UNTIL] !== Number.NEGATIVE_INFINITY && lines[at + SAMPLES_TAKEN] <= count;
    const known = isUsable ? lines[at + SAMPLES_TAKEN] : 0;
    const freeUs = known > 0 ? lines[at + LAST_SAMPLE_DONE] : 0;
    if (known === count) return freeUs;
    const first = lines[at + FIRST_ORDINAL];
    const sampleUs = this.sampleUs(node);
    return sampleTurnUs(this.nodes[node].sensor!, sampleUs, first + known, freeUs, first + count - 1) + sampleUs;
  }

  private startJob(node: number, job: QueuedWork): void {
    const { nowUs } = this.kernel;
    this.listener.beforeLoadChange(node);
    this.lines[(node << LINE_BITS) + RUNNING_SINCE] = nowUs;
    this.kernel.after(job.cost.durationUs, node, this.doneKind, job.token, this.bootEpoch[node]);
    this.listener.afterLoadChange(node);
  }

  private finishJob(node: number, token: number): void {
    const queue = this.jobs[node];
    const { lines } = this;
    const at = node << LINE_BITS;
    if (queue === undefined || Number.isNaN(lines[at + RUNNING_SINCE])) return;
    this.listener.beforeLoadChange(node);
    lines[at + COMPLETED_WORK] += this.kernel.nowUs - lines[at + RUNNING_SINCE];
    lines[at + RUNNING_SINCE] = Number.NaN;
    const { cost } = queue.shift()!;
    if (cost.hasOwnCurrent) this.addToOwnTotals(node, cost);
    if (queue.length > 0) this.startJob(node, queue[0]);
    else this.listener.afterLoadChange(node);
    this.finishedJob = cost;
    this.listener.workDone(node, token);
    this.finishedJob = undefined;
  }
}

function isSameHardware(a: ComputingParts, b: ComputingParts): boolean {
  return a.board === b.board && a.accelerator === b.accelerator;
}

/** The processor of each node's board; consecutive nodes with the same hardware share one object. */
export function hostProcessors(nodes: readonly ComputingParts[]): Processor[] {
  const processors: Processor[] = [];
  nodes.forEach((node, index) => {
    processors.push(index > 0 && isSameHardware(node, nodes[index - 1]) ? processors[index - 1] : hostProcessor(node));
  });
  return processors;
}
