import { adaptWorldToProtocol } from "../../../sim/protocol-world-spec.ts";
import { ServiceRecord } from "../life/service-record.ts";
import type { RecoveryMeter } from "../metrics/fault-recovery.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import type { LifePlan } from "../plan/life-plan.ts";
import { AirtimeRecord } from "../recorders/airtime-record.ts";
import { AlignmentRecord } from "../recorders/alignment-record.ts";
import { CommandRecord } from "../recorders/command-record.ts";
import { EstimateRecord } from "../recorders/estimate-record.ts";
import { GuardRecord } from "../recorders/guard-share.ts";
import { LossRecord } from "../recorders/loss-record.ts";
import { watchOverload } from "../recorders/overload-watch.ts";
import { PayloadRecord } from "../recorders/payload-record.ts";
import { CoherenceRecord } from "../recorders/phase-coherence.ts";
import { RadioRecord } from "../recorders/radio-activity.ts";
import { RecordedValues } from "../recorders/recorded-values.ts";
import type { Recorder } from "../recorders/recorder.ts";
import type { RecoveryRecord } from "../recorders/recovery-record.ts";
import { RelayRecord } from "../recorders/relay-record.ts";
import { RunRecord } from "../recorders/run-record.ts";
import { SetUpRecord } from "../recorders/setup-overhead.ts";
import { StartupRecord } from "../recorders/startup-cost.ts";
import { observeTexts, type TextRecord } from "../recorders/text-decisions.ts";
import { observeTrickle, type TrickleRecord } from "../recorders/trickle.ts";
import type { EventRows } from "../tables/event-tables.ts";
import type { RunCollector } from "../tables/run-collector.ts";
import type { Observation, ProtocolRunOptions } from "./protocol-run-options.ts";

/** Each field is a {@link Recorder}, or `undefined` where the run does not need it. */
export type Recorders = {
  /** Messages, deliveries, frames and counters, from which most metrics follow. */
  readonly record: RunRecord;
  /** Present if commands have their own metrics. They are then missing from `record`. */
  readonly commands: CommandRecord | undefined;
  readonly radios: RadioRecord;
  readonly losses: LossRecord;
  readonly estimates: EstimateRecord;
  readonly service: ServiceRecord;
  readonly guard: GuardRecord;
  readonly coherence: CoherenceRecord;
  readonly setUp: SetUpRecord;
  readonly alignment: AlignmentRecord;
  readonly startup: StartupRecord;
  /** The values that a user's module records. */
  readonly moduleValues: RecordedValues;
  /** `collector` and `eventRows` fill the tables of a result folder. */
  readonly collector: RunCollector | undefined;
  readonly eventRows: EventRows | undefined;
  readonly recovery: RecoveryRecord | undefined;
  /** `airtime` and `payload` measure the throughput of a workload without sensors. */
  readonly airtime: AirtimeRecord | undefined;
  readonly payload: PayloadRecord | undefined;
  readonly relays: RelayRecord;
  readonly trickle: TrickleRecord | undefined;
  readonly texts: TextRecord | undefined;
  /** The observer that a user of the library attached. */
  readonly observation: Observation | undefined;
  readonly overload: Recorder | undefined;
};

/** The parts of a run that decide which recorders it has. */
interface RunPlan {
  readonly builtWorld: BuiltWorld;
  readonly builtProtocol: BuiltProtocol;
  readonly recovery: RecoveryMeter | undefined;
  readonly lifePlan: LifePlan | undefined;
}

/** Creates the recorders. They are called in the order of the returned fields, so each follows those that it reads. */
export function createRecorders(plan: RunPlan, options: ProtocolRunOptions): Recorders {
  const { builtWorld, builtProtocol } = plan;
  const { world: spec, audience, context } = builtWorld;
  const { nodes, warmupUs } = spec;
  const { protocol } = builtProtocol;
  const hasTraffic = context.trafficBytes !== undefined;
  const hasSensors = !hasTraffic && !context.hasNoSamples;

  const collector = options.tabulation?.createCollector(spec);
  const observation = options.observe?.(spec, builtProtocol);
  const common = { nodes, subscribers: builtWorld.members, warmupUs, nearby: audience.rules.nearby };
  const listed = { onDelivery: collector?.onDelivery, listener: observation, rows: collector?.rows };
  const keepsLatencyOrigins = builtWorld.groups.size > 0;
  const sendsCommands = (node: number): boolean => nodes[node].destinations !== undefined;
  const record = new RunRecord({
    ...common,
    ...(builtWorld.separatesCommands ? { includes: (node) => !sendsCommands(node) } : listed),
    protocol,
    answers: builtProtocol.answers,
    keepsLatencyOrigins,
    keepsReceiptTimes: hasTraffic,
  });
  const commands =
    builtWorld.separatesCommands &&
    new CommandRecord(
      new RunRecord({ ...common, includes: sendsCommands, traffic: record.traffic, keepsLatencyOrigins }),
      new RunRecord({ ...common, ...listed }),
    );
  const guard = new GuardRecord(nodes.length);
  const coherence = new CoherenceRecord(nodes.length, (atUs) => guard.isSplit(atUs));
  const alignment = new AlignmentRecord(nodes.length, record.gateways);
  const names = nodes.map(({ name }) => name);
  // Moving relays run RPL, although the scenario does not ask for it.
  const routedSpec = spec.routing === "rpl" ? spec : adaptWorldToProtocol(spec, protocol);
  const radios = new RadioRecord();
  return {
    record,
    commands,
    radios,
    losses: new LossRecord(nodes.length, warmupUs),
    estimates: new EstimateRecord(names, audience.evaluated),
    service: new ServiceRecord(builtWorld, builtProtocol),
    guard,
    coherence,
    setUp: new SetUpRecord(nodes.length, protocol, warmupUs),
    alignment,
    startup: new StartupRecord(nodes, alignment, coherence, () => record.costSoFar(), spec.faults),
    moduleValues: new RecordedValues(warmupUs),
    collector,
    eventRows: collector?.rows,
    recovery: plan.recovery?.record,
    airtime: hasSensors ? undefined : new AirtimeRecord(nodes.length, warmupUs),
    payload: hasSensors ? undefined : new PayloadRecord(spec, protocol),
    relays: new RelayRecord(nodes, protocol.usesLorawan !== true),
    trickle:
      plan.lifePlan === undefined ? observeTrickle(routedSpec, options.onSearchFigures !== undefined) : undefined,
    texts: observeTexts(spec, builtProtocol),
    observation,
    overload: options.onLoad && watchOverload(record, radios, options.onLoad),
  } satisfies Record<string, Recorder | undefined>;
}
