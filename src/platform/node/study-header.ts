/** Builds and stores a study's metadata: title, axes, seeds and the command that reproduces it. */

import { shellCommand } from "../../../models/base/shell-command.ts";
import { parseZoneOffsets } from "../../../models/data/table/timestamp.ts";
import { singleValueOverrides } from "../../loader/sweep/set-options.ts";
import { showField } from "../../run/expect/parse-expectation.ts";
import { verdictField } from "../../run/expect/parse-verdict.ts";
import { referenceCurves, referenceValues } from "../../run/result/reference-values.ts";
import { findSharedSettings } from "../../run/result/stated-settings.ts";
import { VERSION } from "../../run/version.ts";
import { hasExampleAlarms } from "../../scenario/example-alarms.ts";
import { profileOf } from "../../scenario/protocol-profile.ts";
import { titlesField } from "../../scenario/protocol-titles.ts";
import type { DerivedSetting } from "../../scenario/resolved.ts";
import { unitsOf } from "../../scenario/sensor-units.ts";
import { derivedOverrides } from "../../scenario/sweep/format-value.ts";
import { unequalSettingsField } from "../../scenario/unequal-settings.ts";
import { findUnspecifiedInputs } from "../../scenario/unspecified.ts";
import type { RunMetadata } from "../../study/job.ts";
import { selectionOverrides } from "../../study/protocol-selection.ts";
import { markEditedRows } from "../../study/search/row-hash.ts";
import { findOpenLadders } from "../../study/search/space/open-ladders.ts";
import type { PlannedFlip } from "../../study/sensitivity-plan.ts";
import { canonicalJson } from "../../study/store/canonical-json.ts";
import { addJsonChecksum, verifyJsonChecksum } from "../../study/store/checksums.ts";
import { STUDY_KEY } from "../../study/store/plan-identity.ts";
import type { StudyHeader } from "../../study/store/read-study.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import type { SweepStore } from "../../study/store/sweep-store.ts";
import type { SilencePair } from "../../study/study.ts";
import type { Request } from "./command.ts";
import { displayPath, withDisplayPaths } from "./display-path.ts";
import type { OpenedScenario } from "./scenario-file.ts";

/** The parts of a plan that its header describes. */
interface HeaderSource {
  readonly request: Request & { readonly flip?: boolean; readonly only?: readonly string[] | undefined };
  readonly opened: OpenedScenario;
  readonly varied: Pick<StudyHeader, "axes"> & { readonly shared?: readonly DerivedSetting[] };
  readonly flip: { readonly planned: PlannedFlip } | undefined;
}

/** Builds the header of a study over these seeds. */
export function buildStudyHeader(
  { opened, varied, flip, request }: HeaderSource,
  seeds: readonly string[],
  code: string,
  metadata: RunMetadata | undefined,
): StudyHeader {
  const { settings } = opened.scenario;
  const inputs = opened.files.map(({ absolute }) => absolute);
  const display = (override: string) => withDisplayPaths(override, inputs);
  // The page and `run FOLDER --cell` apply these to the whole scenario.
  const selection = request.only ? selectionOverrides(opened.scenario, request.file) : [];
  const set = [...derivedOverrides(varied.shared), ...singleValueOverrides(request.set), ...selection].map(display);
  const pairs = findSuppressionPairs(settings.protocols);
  return {
    title: settings.title,
    description: settings.description,
    version: VERSION,
    code,
    ...unitsOf(opened.scenario),
    ...pickRunMetadata(metadata),
    radio: settings.radio.kind,
    ...findSharedSettings(settings),
    ...(hasExampleAlarms(settings.audience) && { hasExampleAlarms: true }),
    leavesOpen: findUnspecifiedInputs(settings),
    ladders: Object.fromEntries(
      Object.keys(settings.protocols).map((name) => [name, findOpenLadders(opened.scenario, name)]),
    ),
    ...verdictField(opened.scenario),
    ...titlesField(opened.scenario),
    ...unequalSettingsField(settings),
    ...(settings.expect && { expect: settings.expect }),
    ...showField(settings),
    ...(settings.tuned && { tuned: markEditedRows(settings.tuned, opened.scenario.written) }),
    ...referenceValues(settings),
    ...referenceCurves(settings),
    ...(pairs.length > 0 && { silencePairs: pairs }),
    ...logClock(settings.sensor),
    seeds,
    axes: varied.axes,
    ...(flip !== undefined && { flip: flip.planned }),
    ...(set.length > 0 && { set }),
    command: formatSweepCommand({ ...request, set: request.set.map(display) }, seeds.length),
  };
}

export function saveStudyHeader(store: SweepStore, header: StudyHeader): void {
  store.note(STUDY_KEY, addJsonChecksum(JSON.stringify(header)));
}

/**
 * Loads the latest header; `undefined` if no sweep has started.
 * @throws {SweepStoreError} if it is corrupt
 */
export function loadStudyHeader(store: SweepStore): StudyHeader | undefined {
  const text = store.getMeta(STUDY_KEY);
  return text === undefined ? undefined : (JSON.parse(verifyJsonChecksum(text, store.path)) as StudyHeader);
}

/** The UTC offsets of a log's timestamps. */
function logClock(sensor: object): Pick<StudyHeader, "clock"> {
  const { format } = sensor as { readonly format?: { readonly zone?: readonly string[] } };
  if (format?.zone === undefined) return {};
  const clock = parseZoneOffsets(format.zone).map(({ fromUs, offsetUs }) => ({
    fromMs: Number.isFinite(fromUs) ? fromUs / 1000 : null,
    offsetMs: offsetUs / 1000,
  }));
  return { clock };
}

/** Picks the header's fields from one run's metadata. */
export function pickRunMetadata(metadata: Partial<RunMetadata> = {}) {
  const { nodes = 0, durationS = 0, warmupS, assumptions = [], hardware } = metadata;
  const warmup = warmupS !== undefined && { warmupS };
  return {
    nodes,
    durationS,
    ...warmup,
    ...(hardware && { hardware }),
    ...(metadata.hasTexts && { hasTexts: metadata.hasTexts }),
    assumptions,
  };
}

/** The command that sweeps a scenario as it is written, for a shell. */
export function sweepCommand(file: string): string {
  return shellCommand("npx resonance sweep", displayPath(file));
}

/** The shell command that reproduces a study. */
function formatSweepCommand({ file, text, seed, set, flip, only }: HeaderSource["request"], seeds: number): string {
  // A scenario in memory has no file but the folder's copy.
  const command = sweepCommand(text === undefined ? file : SCENARIO_FILE);
  const options = [
    ...(seed === undefined ? [] : ["--seed", seed]),
    ...set.flatMap((assignment) => ["--set", assignment]),
  ];
  return shellCommand(
    command,
    ...(only ? ["--only", only.join(",")] : []),
    ...options,
    "--seeds",
    seeds,
    ...(flip ? ["--flip"] : []),
  );
}

/** Two kinds are alike if they share their transport, and one always has a deadband where the other has no filter. */
function withoutDeadband(kind: string): object {
  const { transport, filter } = profileOf(kind);
  const hasCounterpart = transport !== undefined && (!filter || (filter.rule === "deadband" && !filter.isOptional));
  return hasCounterpart ? { transport } : { kind };
}

type Protocols = { readonly [name: string]: { readonly kind: string } };

/**
 * Finds pairs of protocols that differ only in a deadband, in scenario order.
 * @param protocols with all defaults filled in
 */
export function findSuppressionPairs(protocols: Protocols): readonly SilencePair[] {
  const all = Object.entries(protocols).map(([name, settings]) => {
    const { kind, delta, ...others } = settings as { readonly kind: string; readonly delta?: number };
    const rest = canonicalJson({ ...others, kind: withoutDeadband(kind) });
    return { name, hasDeadband: delta !== undefined, rest };
  });
  return all.flatMap((plain) =>
    all
      .filter(({ hasDeadband, rest }) => !plain.hasDeadband && hasDeadband && rest === plain.rest)
      .map((suppressed) => ({ everyReading: plain.name, changes: suppressed.name })),
  );
}
