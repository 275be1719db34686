/** The paper's section on drifting signals and real logs, its conditions, and its part of the data page. */
import { formatShare } from "../../../models/base/number-format.ts";
import { TIE_FACTOR } from "./contest.ts";
import type { DriftStudy } from "./definitions/drift.ts";
import { listAll, range, table, whole } from "./format.ts";
import { requireStatements, type Statements } from "./guards.ts";
import type { Results } from "./summary.ts";
import { scenarioLink } from "./topics/topic.ts";

const LABELS: { readonly [study in DriftStudy]: string } = {
  drift: "Freezers, synthetic",
  "machine-log": "A machine's log",
  "office-log": "An office's log",
};
export const DRIFT_NAMES = Object.keys(LABELS) as readonly DriftStudy[];

type Signal = Results[DriftStudy];
type Pair = Signal["filtered"];
type Side = Pair["filter"];

const sidesOf = ({ deadband, filter }: Pair): readonly Side[] => [deadband, filter];
const missedShare = ({ missedAlarms, alarms }: Side): number => missedAlarms / alarms;
const isTie = (a: number, b: number): boolean => Math.max(a / b, b / a) < TIE_FACTOR;

/** The updates that sending the crossings adds, in percent, for the deadband and the filter. */
const addedPercents = ({ filtered, sent }: Signal): readonly number[] =>
  (["deadband", "filter"] as const).map((side) => 100 * (sent[side].updates / filtered[side].updates - 1));

/** The signals with several samples between two heartbeats. The office's log has only one. */
const FREQUENT = ["drift", "machine-log"] as const;

function listStatements(results: Results): Statements {
  const signals = DRIFT_NAMES.map((name) => results[name]);
  const frequent = FREQUENT.map((name) => results[name]);
  const office = results["office-log"].filtered;
  return {
    "with frequent samples, the filter ties with a deadband in updates and lifetime": frequent
      .flatMap(({ filtered, sent }) => [filtered, sent])
      .every(({ deadband, filter }) =>
        (["updates", "lifeDays"] as const).every((metric) => isTie(filter[metric], deadband[metric])),
      ),
    "both then miss alarms": frequent
      .flatMap(({ filtered }) => sidesOf(filtered))
      .every((side) => side.missedAlarms > 0),
    "in the office, only the filter misses alarms":
      office.deadband.missedAlarms === 0 && office.filter.missedAlarms > 0,
    "sent crossings leave no missed or false alarm": signals
      .flatMap(({ sent }) => sidesOf(sent))
      .every(({ missedAlarms, falseAlarms }) => missedAlarms + falseAlarms === 0),
    "the filter misses at least as many alarms, and only it raises false ones": signals.every(
      ({ filtered: { deadband, filter } }) =>
        filter.missedAlarms >= deadband.missedAlarms && filter.falseAlarms > 0 && deadband.falseAlarms === 0,
    ),
    "sent crossings hardly shorten a lifetime": signals.every(({ filtered, sent }) =>
      (["deadband", "filter"] as const).every((side) => sent[side].lifeDays > 0.99 * filtered[side].lifeDays),
    ),
    "no sweep of a drifting signal warns": signals.every(({ warnings }) => warnings.length === 0),
  };
}

/** @throws if the results contradict one of its sentences */
export function renderDrift(results: Results): string {
  requireStatements(listStatements(results), "drift-text.ts");
  const rows = DRIFT_NAMES.map((name) => {
    const { deadband, filter } = results[name].filtered;
    return [
      LABELS[name],
      (filter.updates / deadband.updates).toFixed(2),
      whole(deadband.alarms),
      ...[deadband, filter].map((side) => formatShare(missedShare(side))),
    ];
  });
  const added = FREQUENT.flatMap((name) => addedPercents(results[name]));
  const missed = FREQUENT.flatMap((name) => sidesOf(results[name].filtered).map((side) => 100 * missedShare(side)));
  return `## Drifting signals and real logs

**The signals of all other sections only jump. On signals that drift, the filter still ties with a deadband in updates, but both miss ${range(missed, 0, " to ")} % of the alarms if samples are frequent.** A reading can creep across an alarm's limit by less than the deadband, and is then withheld until the next heartbeat, up to an hour later. We compared Resonance's filter with an equal deadband on MQTT-SN, for three temperatures.

${table(["Signal", "Updates, filter ÷ deadband", "Alarms", "Missed by the deadband", "Missed by the filter"], rows)}

The office's log has one sample an hour, so the heartbeats deliver every reading. Only the filter misses alarms there, since it rounds its readings.

**Neither misses an alarm if nodes [send each crossing of the limit](guides/faults.md#send-the-crossings),** which takes ${range(added, 0, " to ")} % more updates for the first two signals. The published Resonance has no such rule. Without it, the filter misses at least as many alarms as the deadband, and its rounding raises some false ones.
The shares depend on [our limits](findings-data.md#drifting-signals-and-real-logs), which lie within the logs' usual range. A deadband never withholds an alarm that exceeds its limit by more than the deadband. The logs are from the Numenta Anomaly Benchmark.`;
}

/** @param commands the block of commands that repeat the studies */
export function renderDriftData(results: Results, commands: string): string {
  const rows = DRIFT_NAMES.flatMap((name) =>
    (["filtered", "sent"] as const).flatMap((crossings) =>
      Object.entries(results[name][crossings]).map(([protocol, side]) => [
        LABELS[name],
        crossings,
        protocol === "filter" ? "Resonance's filter" : "MQTT-SN with a deadband",
        ...[side.samples, side.updates].map(whole),
        side.nrmse.toFixed(4),
        ...[side.alarms, side.missedAlarms, side.falseAlarms, side.lifeDays].map(whole),
      ]),
    ),
  );
  const head = ["Signal", "Crossings", "Protocol", "Samples", "Updates", "NRMSE", "Alarms", "Missed", "False", "Days"];
  return `## Drifting signals and real logs

The scenarios are ${listAll(DRIFT_NAMES.map((name) => scenarioLink(results[name], "..")))}. Nothing is tuned: both protocols have the same deadband, and an alarm's hysteresis is half of it. An alarm is missed if the gateway is not in alarm by one sample after its end.

The freezers have a daily cycle, and warm spells that build up over 20 min; their counts are sums over ${results.drift.nodes} nodes and ${results.drift.seeds} seeds. One node replays each log once for each of five limits, and its counts are sums over those. The limits lie within the log's usual range, so that there are enough alarms to count, and many of these barely pass their limit. The error and the lifetime are means. The table has no intervals, and each log is a single recording.
Updates leave out the hourly heartbeats. Messages are so rare that sleep sets the lifetime, and sending the crossings shortens it by less than 1 %.

${table(head, rows)}

The logs are \`machine_temperature_system_failure.csv\` and \`ambient_temperature_system_failure.csv\` from \`realKnownCause\` in the Numenta Anomaly Benchmark (\`numenta/NAB\`, Numenta Inc., MIT licence). They hold the temperature of a part of an industrial machine every 5 min, and that of an office every hour. We do not ship them, and do not use their labelled anomalies.

${commands}`;
}
