/** Gives a stored study of any release today's form, as far as that can be derived. What a release never measured stays absent. */

import {
  type Diagnostic,
  type DiagnosticCode,
  diagnose,
  uncodedDiagnostics,
} from "../../../models/base/diagnostics/diagnostic.ts";
import { inferStep, type StoredEncoder } from "../../run/store/filter-step.ts";
import { withEncodingTime } from "../../run/store/upgrade-run.ts";
import { DiagnosticTally } from "../diagnostic-tally.ts";
import { mergeOccurrences } from "../diagnostics.ts";
import type { Arm, ConditionOutcome, Study, TestedCondition } from "../study.ts";
import type { SweepStore } from "./sweep-store.ts";
import { readWorldInfo, readWorldInfoWith } from "./world-facts.ts";

/** Before 0.7.0, a study's warnings were texts in its header and in the data of each World. */
interface TextWarnings {
  readonly settingWarnings?: readonly string[];
  readonly warnings?: readonly string[];
  /** Those of the warnings that concern one arm. */
  readonly diagnoses?: readonly {
    readonly arm: string;
    readonly protocol: string;
    readonly kind: DiagnosticCode;
    readonly text: string;
  }[];
}

/** @param stored its header has passed through `upgradeNames`, since the limits choose the metrics that are read */
export function upgradeStudy(stored: Study, store: SweepStore): Study {
  // An older header also has `warnings`, which the diagnostics repeat.
  const { settingWarnings = [], warnings, ...study }: Study & TextWarnings = stored;
  const { arms, flip, added, conditions, gridConditions } = study;
  const upgradeArms = (some: readonly Arm[]): readonly Arm[] =>
    some.map((arm) =>
      withFilterSteps({ ...arm, worlds: arm.worlds.map((run) => run && withEncodingTime(run)) }, store),
    );
  const diagnostics = [...readTextWarnings(study, store), ...uncodedDiagnostics(settingWarnings), ...study.diagnostics];
  return {
    ...study,
    arms: upgradeArms(arms),
    ...(flip && { flip: { ...flip, arms: upgradeArms(flip.arms) } }),
    ...(added && { added: { ...added, refined: upgradeArms(added.refined), confirmed: upgradeArms(added.confirmed) } }),
    ...(conditions && { conditions: conditions.map(upgradeCondition) }),
    ...(gridConditions && { gridConditions: gridConditions.map(upgradeCondition) }),
    // Some folders record a sequential test only by the arms that it eliminated.
    ...(arms.some(({ droppedAfter }) => droppedAfter !== undefined) && { isUntilCertain: true }),
    diagnostics,
  };
}

function readTextWarnings(study: Study, store: SweepStore): readonly Diagnostic[] {
  const worlds = readWorldInfoWith(store, "diagnoses") as readonly TextWarnings[];
  const all = worlds.flatMap(({ diagnoses = [] }) => diagnoses);
  const tally = new DiagnosticTally();
  const distinct = new Map(all.map((warning) => [`${warning.arm} ${warning.text}`, warning]));
  for (const { arm, protocol, kind, text } of distinct.values())
    tally.addForAllRuns(arm, { ...diagnose(kind, text), protocol });
  const { warnings = [], diagnoses = [] } = (readWorldInfo(store) ?? {}) as TextWarnings;
  const general = warnings.filter((warning) => !diagnoses.some(({ text }) => warning.endsWith(`: ${text}`)));
  return [...mergeOccurrences(study, tally), ...uncodedDiagnostics(general)];
}

/** Version 0.11.0 stored a filter's deadband without its step. */
function withFilterSteps(arm: Arm, store: SweepStore): Arm {
  const { filter, worlds } = arm;
  if (filter === undefined || !worlds.some((run) => run?.filterDeadband && !run.filterStep)) return arm;
  const { entry } = store.statement("SELECT entry FROM arms WHERE key = ?").get(arm.sameAs ?? arm.id)!;
  const { encoder }: { readonly encoder?: StoredEncoder } = JSON.parse(String(entry));
  return {
    ...arm,
    worlds: worlds.map((run) =>
      run?.filterDeadband
        ? { ...run, filterStep: inferStep({ ...filter, deadband: run.filterDeadband }, encoder) ?? null }
        : run,
    ),
  };
}

function upgradeCondition(condition: TestedCondition): TestedCondition {
  return { ...condition, outcomes: condition.outcomes.map(withLimits) };
}

/** Before 0.10.0, an outcome had only the limits that it missed. */
function withLimits(outcome: ConditionOutcome): ConditionOutcome {
  if (outcome.limits !== undefined || outcome.status === "failed") return outcome;
  const limits = outcome.missed.map(
    (limit) => ({ ...limit, status: "missed", isMetByMean: false, interval: null }) as const,
  );
  return { ...outcome, limits };
}
