/** Converts the result of a job's run into the outcomes and metadata that a study stores. */

import type { Diagnostic, DiagnosticCode } from "../../../models/base/diagnostics/diagnostic.ts";
import { isNodeDiagnostic } from "../../run/base/diagnosis.ts";
import type { RunResult } from "../../run/result/result.ts";
import {
  filterColumns,
  type JobArm,
  type JobBase,
  OUT_OF_RANGE_COLUMN,
  OUT_OF_RANGE_KINDS,
  type RunMetadata,
  type SimulationOutcome,
} from "../../study/job.ts";
import { footingColumns } from "../../study/versus/footing.ts";

/** A study derives the first two diagnostics from all its results and cells instead, and it stores no tables. */
const UNSTORED_CODES: readonly DiagnosticCode[] = ["idle-listening", "no-effect", "table-truncated"];
/** A study keeps this many entries of a run's list of names, such as its silent nodes. Our choice. */
const MAX_STORED_NAMES = 20;

/** A finished run of a job's arms. */
export interface JobRun {
  readonly result: RunResult;
  /** The name of each arm in `result`, by the arm's id. */
  readonly protocolNames: ReadonlyMap<number, string>;
  /** The time that each arm is charged. */
  readonly tookS: number;
  /** Further columns to store beside the metrics. */
  readonly extraColumns?: object | undefined;
}

/** Returns the outcome of one of a job's arms. */
export function toOutcome(job: JobBase, arm: JobArm, run: JobRun): SimulationOutcome {
  const name = run.protocolNames.get(arm.id)!;
  const protocolResult = run.result.protocols[name];
  const { digest, notes, readsTruth, alarms } = protocolResult;
  return {
    arm: arm.id,
    seed: job.seed,
    tookS: run.tookS,
    digest,
    metrics: {
      ...metricsWithOutOfRange(run.result, name),
      ...filterColumns(protocolResult.filter),
      ...footingColumns(protocolResult),
      ...run.extraColumns,
    },
    notes,
    readsTruth,
    diagnostics: diagnosticsToStore(run.result, name, arm.protocol),
    ...(alarms && { alarms }),
  };
}

/** Returns the properties of a run that do not depend on the protocol. */
export function toMetadata({ nodes, durationS, warmupS, hardware, hasTexts, assumptions }: RunResult): RunMetadata {
  return { nodes, durationS, warmupS, hardware, ...(hasTexts && { hasTexts }), assumptions };
}

function metricsWithOutOfRange({ protocols, diagnostics }: RunResult, name: string): object {
  const { metrics } = protocols[name];
  const own = diagnostics.filter(({ protocol, code }) => protocol === name && OUT_OF_RANGE_KINDS.includes(code));
  const names = new Set(own.filter(isNodeDiagnostic).flatMap(({ values }) => values.nodes));
  return names.size === 0 ? metrics : { ...metrics, [OUT_OF_RANGE_COLUMN]: names.size };
}

/** Returns the diagnostics of the protocol that is `nameInRun` in the result, under its name in the study. */
function diagnosticsToStore({ diagnostics }: RunResult, nameInRun: string, nameInStudy: string): Diagnostic[] {
  return diagnostics
    .filter(({ protocol, code }) => (protocol ?? nameInRun) === nameInRun && !UNSTORED_CODES.includes(code))
    .map((diagnostic) => ({
      ...diagnostic,
      protocol: diagnostic.protocol && nameInStudy,
      values: withShortLists(diagnostic.values),
    }));
}

function withShortLists(values: Diagnostic["values"]): Diagnostic["values"] {
  return Object.fromEntries(
    Object.entries(values).map(([key, value]) => [
      key,
      Array.isArray(value) ? value.slice(0, MAX_STORED_NAMES) : value,
    ]),
  );
}
