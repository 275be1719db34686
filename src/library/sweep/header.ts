/** Builds and stores a study's metadata: title, axes, seeds and the command that reproduces it. */
import { referencesIn } from "../../experiment/references.ts";
import { canonical } from "../../experiment/sweep/canonical.ts";
import { STUDY } from "../../experiment/sweep/planned.ts";
import type { StudyHeader } from "../../experiment/sweep/read-study.ts";
import type { SweepStore } from "../../experiment/sweep/store.ts";
import type { SilencePair } from "../../experiment/sweep/study.ts";
import { sealed, unsealed } from "../../experiment/sweep/sums.ts";
import { factsIn } from "../../experiment/sweep/world-facts.ts";
import { VERSION } from "../../experiment/version.ts";
import { offsetsOf } from "../../files/table/zone.ts";
import { hasExampleAlarms } from "../../scenario/example-alarms.ts";
import { leftOpenIn } from "../../scenario/left-open.ts";
import { singleValued } from "../../scenario/sweep/assignments.ts";
import { shownPath, withShownPaths } from "../shown-path.ts";
import type { StudyPlan, StudyRequest } from "./plan.ts";
import type { WorldFacts } from "./port.ts";

interface Known {
  readonly facts: ReturnType<typeof worldIn>;
  readonly code: string;
  readonly request: StudyRequest;
}

/** Builds the header of a study over these seeds. */
export function headerOf(
  { opened, varied, flip }: StudyPlan,
  seeds: readonly string[],
  { facts, code, request }: Known,
): StudyHeader {
  const { settings, sensorUnit } = opened.scenario;
  const pairs = silencePairsIn(settings.protocols);
  return {
    title: settings.title,
    description: settings.description,
    version: VERSION,
    code,
    sensorUnit: sensorUnit ?? null,
    ...facts,
    radio: settings.radio.kind,
    ...(hasExampleAlarms(settings.audience) && { hasExampleAlarms: true }),
    leavesOpen: leftOpenIn(settings),
    ...(settings.verdict && { verdict: settings.verdict }),
    ...(settings.expect && { expect: settings.expect }),
    ...referencesIn(settings),
    ...(pairs.length > 0 && { silencePairs: pairs }),
    ...clockOf(settings.sensor),
    seeds,
    axes: varied.axes,
    ...(flip !== undefined && { flip: flip.planned }),
    ...changesIn(request, opened),
    command: commandOf(request, seeds.length, opened),
  };
}

export function noteHeader(store: SweepStore, header: StudyHeader): void {
  store.note(STUDY, sealed(JSON.stringify(header)));
}

/**
 * Loads the latest header; `undefined` if no sweep has started.
 * @throws {SweepStoreError} if it is corrupt
 */
export function headerIn(store: SweepStore): StudyHeader | undefined {
  const text = store.about(STUDY);
  return text === undefined ? undefined : (JSON.parse(unsealed(text, store.path)) as StudyHeader);
}

/** The UTC offsets of a log's timestamps. */
function clockOf(sensor: object): Pick<StudyHeader, "clock"> {
  const { format } = sensor as { readonly format?: { readonly zone?: readonly string[] } };
  if (format?.zone === undefined) return {};
  const clock = offsetsOf(format.zone).map(({ fromUs, offsetUs }) => ({
    fromMs: Number.isFinite(fromUs) ? fromUs / 1000 : null,
    offsetMs: offsetUs / 1000,
  }));
  return { clock };
}

/** Loads the size, duration, warnings and assumptions of the study's first run. */
export function worldIn(
  store: SweepStore,
): Pick<StudyHeader, "nodes" | "durationS" | "warmupS" | "warnings" | "assumptions"> {
  return factsOf((factsIn(store) ?? {}) as Partial<WorldFacts>);
}

/** Picks the header's fields from one run's metadata. */
export function factsOf({ nodes = 0, durationS = 0, warmupS, warnings = [], assumptions = [] }: Partial<WorldFacts>) {
  return { nodes, durationS, ...(warmupS !== undefined && { warmupS }), warnings, assumptions };
}

/** Command-line overrides that apply to all runs. */
function changesIn({ set }: StudyRequest, { files }: StudyPlan["opened"]): Pick<StudyHeader, "set"> {
  const absolute = files.map((one) => one.absolute);
  const changes = singleValued(set).map((one) => withShownPaths(one, absolute));
  return changes.length === 0 ? {} : { set: changes };
}

const quoted = (text: string): string => (/^[\w./=:,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/** The command that sweeps a scenario as it is written, for a shell. */
export function sweepCommand(file: string): string {
  return `npx resonance sweep ${quoted(shownPath(file))}`;
}

/** The shell command that reproduces a study. */
function commandOf({ file, seed, set, flip }: StudyRequest, seeds: number, { files }: StudyPlan["opened"]): string {
  const absolute = files.map((one) => one.absolute);
  const changes = set.flatMap((one) => ["--set", quoted(withShownPaths(one, absolute))]);
  const first = seed === undefined ? [] : ["--seed", quoted(seed)];
  const more = flip ? ["--flip"] : [];
  return [sweepCommand(file), ...first, ...changes, "--seeds", seeds, ...more].join(" ");
}


/** Maps each report-on-change kind to its counterpart that sends every reading. */
const LOUD_KINDS: { readonly [kind: string]: string } = { "mqtt-deadband": "mqtt", deadband: "send-all" };

type Protocols = { readonly [name: string]: { readonly kind: string } };

/**
 * Finds pairs of protocols that differ only in a deadband, in scenario order.
 * @param protocols with all defaults filled in
 */
export function silencePairsIn(protocols: Protocols): readonly SilencePair[] {
  const all = Object.entries(protocols).map(([name, settings]) => {
    const { kind, delta, ...others } = settings as { readonly kind: string; readonly delta?: number };
    return { name, isQuiet: delta !== undefined, rest: canonical({ ...others, kind: LOUD_KINDS[kind] ?? kind }) };
  });
  return all
    .filter(({ isQuiet }) => !isQuiet)
    .flatMap((loud) =>
      all
        .filter(({ isQuiet, rest }) => isQuiet && rest === loud.rest)
        .map((quiet) => ({ everyReading: loud.name, changes: quiet.name })),
    );
}
