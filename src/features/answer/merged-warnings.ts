/** A summary has one warning for each cause. It names its rows as the table does, and quotes no figures that only one of them has. */

import { type Diagnostic, type DiagnosticCode, summaryOf } from "../../../models/base/diagnostics/diagnostic.ts";
import { count } from "../../../models/base/number-format.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { joinList } from "../../../models/base/text-format.ts";
import type { MissCause } from "../../run/diagnoses/miss-judge.ts";
import { CAUSE_TEXTS, describeNodes, joinCause } from "../../run/diagnoses/miss-text.ts";
import { warmupOf } from "../../study/diagnostic-tally.ts";
import { diagnosticsOfArms, distinguishingPaths, withoutScope, withScope } from "../../study/diagnostics.ts";
import { lengthText } from "../../study/settling.ts";
import { type Arm, parametersOf, type Study } from "../../study/study.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";

/** The texts of these codes quote a module or an error, or compute a value for one protocol, so no statement can replace them. */
const QUOTED_CODES: readonly DiagnosticCode[] = [
  "uncoded",
  "invariant-violated",
  "simulations-failed",
  "module-warning",
  "guest-crashed",
  "nondeterministic-code",
  "radio-refusals",
  "unequal-filters",
];

/** These codes describe one cause if they name the same nodes. */
const COVERAGE_CODES: readonly DiagnosticCode[] = ["relays-asleep", "unreachable-nodes", "weak-links"];

/** Beyond this many combinations of swept values, a warning counts its rows. Our choice. */
const MAX_PLACES = 6;

/**
 * Merges the warnings of each cause.
 * @param rows the arms that the summary's table shows
 * @returns the warnings for the summary, and the originals whose texts these leave out
 */
export function mergeByCause(
  study: Study,
  rows: readonly Arm[],
  diagnostics: readonly Diagnostic[],
): { merged: Diagnostic[]; leftOut: Diagnostic[] } {
  const leftOut: Diagnostic[] = [];
  const groups = groupByCause(diagnostics.filter(({ level }) => level === "warning"));
  const merged = joinEqualStatements(study, groups).flatMap((alike) => {
    const lead = leadOf(alike);
    const { text } = withoutScope(lead);
    const isGeneral = quotesOneRow(study, lead, alike);
    if (
      !isGeneral &&
      alike.every((diagnostic) => diagnostic.text === lead.text && diagnostic.values.swept === undefined)
    )
      return alike;
    leftOut.push(...alike.filter((diagnostic) => isGeneral || withoutScope(diagnostic).text !== text));
    const statement = isGeneral ? stateCause(lead, alike) : text;
    const covered = isGeneral ? withEqualCause(study, alike, statement) : alike;
    const { protocols, places } = nameRows(study, rows, covered);
    const values = { ...countRuns(covered), isExample: !isGeneral && lead.values.isExample === true };
    const where = [places, lead.values.condition].filter(Boolean).join(" and ");
    const line = withScope(protocols ? `${protocols}: ${statement}` : statement, where, values);
    return { ...lead, protocol: null, text: line };
  });
  return { merged, leftOut };
}

function groupByCause(warnings: readonly Diagnostic[]): Diagnostic[][] {
  const counts = new Map<string, number>();
  const groups = Map.groupBy(warnings, (warning) => {
    const cause = `${causeOf(warning)} ${warning.values.condition}`;
    // Two warnings of one code about the same rows have different subjects.
    const scope = `${cause} ${warning.code} ${warning.protocol} ${warning.values.arms}`;
    counts.set(scope, (counts.get(scope) ?? 0) + 1);
    return `${cause} ${counts.get(scope)}`;
  });
  return [...groups.values()];
}

/** Groups that differ only in figures which the summary leaves out would repeat one sentence. */
function joinEqualStatements(study: Study, groups: readonly Diagnostic[][]): Diagnostic[][] {
  const byStatement = Map.groupBy(groups, (alike) => {
    const lead = leadOf(alike);
    return quotesOneRow(study, lead, alike) ? `${stateCause(lead, alike)} ${lead.values.condition}` : alike;
  });
  return Array.from(byStatement.values(), (equal) => equal.flat());
}

/** A statement without figures also holds for rows whose own warnings the summary leaves out, so it must name them too. */
function withEqualCause({ diagnostics = [] }: Study, alike: readonly Diagnostic[], statement: string): Diagnostic[] {
  const equal = diagnostics.filter(
    (other) =>
      alike.some(
        ({ protocol, values }) => protocol === other.protocol && values.condition === other.values.condition,
      ) &&
      other.level === "warning" &&
      stateCause(other, [other]) === statement,
  );
  return [...new Set([...alike, ...equal])];
}

/** The warning that stands for its group. The longest warm-up serves all rows. Of other warnings, one about the whole site goes first. */
function leadOf(alike: readonly Diagnostic[]): Diagnostic {
  return alike.toSorted(
    (a, b) => warmupOf(b) - warmupOf(a) || Number(b.protocol === null) - Number(a.protocol === null),
  )[0];
}

function causeOf({ code, path, values, text }: Diagnostic): string {
  if (COVERAGE_CODES.includes(code)) return `${values.nodes}`;
  // One cause of missing deliveries has several codes.
  if (values.causes !== undefined) return `${values.cause}`;
  return QUOTED_CODES.includes(code) ? text : `${code} ${path} ${values.reason}`;
}

const concerns = (study: Study, diagnostics: readonly Diagnostic[], arm: Arm): boolean =>
  diagnosticsOfArms({ ...study, diagnostics }, [arm]).length > 0;

/** Whether the leading warning's text holds for only one of the rows that it would stand for. */
function quotesOneRow(study: Study, lead: Diagnostic, alike: readonly Diagnostic[]): boolean {
  if (QUOTED_CODES.includes(lead.code)) return false;
  const compared = COVERAGE_CODES.includes(lead.code) ? alike.filter(({ code }) => code === lead.code) : alike;
  if (compared.some((diagnostic) => withoutScope(diagnostic).text !== withoutScope(lead).text)) return true;
  if (!compared.some(({ values }) => values.isExample)) return false;
  return [...study.arms, ...(study.added?.refined ?? [])].filter((arm) => concerns(study, alike, arm)).length > 1;
}

/** Words a cause without figures. A suggested warm-up stays, since it was computed to serve all rows. */
function stateCause({ code, path, values }: Diagnostic, alike: readonly Diagnostic[]): string {
  if (values.causes !== undefined && Object.hasOwn(CAUSE_TEXTS, `${values.cause}`))
    return stateLoss(values.cause as MissCause, alike);
  const summary = summaryOf(code);
  if (path === "warmup" && values.suggestedWarmupS !== undefined) {
    const durationS = Math.max(...alike.map((diagnostic) => Number(diagnostic.values.suggestedDurationS ?? 0)));
    const duration = durationS > 0 ? ` and duration to ${lengthText(durationS)}` : "";
    return `${summary} Set warmup to ${lengthText(Number(values.suggestedWarmupS))}${duration}.`;
  }
  const setting = path?.replace("protocols.*.", "") ?? "";
  return summary.includes(setting) || setting.includes("*") ? summary : `${summary.slice(0, -1)} (${setting}).`;
}

function stateLoss(cause: MissCause, alike: readonly Diagnostic[]): string {
  if (cause === "unknown") return "deliveries are missing, and their cause is not known.";
  const nodes = alike[0].values.nodes as readonly string[];
  // Under `lost`, the nodes are those that were not heard, and not those at which deliveries failed.
  const areCommon = alike.every(({ code, values }) => code !== "lost" && `${values.nodes}` === `${nodes}`);
  // The other runs of an example may have other nodes.
  const opening = alike.some(({ values }) => values.isExample) ? "nodes such as " : "";
  const [during, ...others] = new Set(alike.map(({ values }) => values.during as MissCause | undefined));
  const where = areCommon ? opening + describeNodes(nodes) : "some nodes";
  return joinCause("deliveries are missing", cause, where, others.length === 0 ? during : undefined);
}

/** How many of their runs had the warnings, with one run that repeats them. Warnings that may share runs cannot be summed. */
function countRuns(alike: readonly Diagnostic[]): Diagnostic["values"] {
  const protocols = new Set(alike.map(({ protocol }) => protocol));
  const mayShareRuns = protocols.size < alike.length || (protocols.has(null) && alike.length > 1);
  if (mayShareRuns || alike.some(({ values }) => values.runs === undefined || values.condition)) return {};
  const [runs, ofRuns] = ["runs", "ofRuns"].map((key) => sumOf(alike.map(({ values }) => Number(values[key]))));
  const example = alike.find(({ values }) => "exampleSeed" in values && values.isSeedInTable !== false)?.values;
  return { runs, ofRuns, ...(example && { exampleCell: example.exampleCell, exampleSeed: example.exampleSeed }) };
}

/**
 * Names the rows that warnings concern: by `protocols`, such as "MQTT and CoAP with line; Resonance", or, if they concern the site and every
 * protocol alike, by its `places`. Both are empty for a warning about the site that concerns all rows.
 */
function nameRows(
  study: Study,
  rows: readonly Arm[],
  alike: readonly Diagnostic[],
): { protocols?: string; places?: string } {
  const names = new ArmNames(study);
  const placed = Array.from(
    Map.groupBy(rows, ({ protocol }) => protocol),
    ([protocol, own]) => {
      const affected = own.filter((arm) => concerns(study, alike, arm));
      return { protocol, places: affected.length === 0 ? undefined : namePlaces(names, affected, own) };
    },
  );
  const byPlaces = Map.groupBy(placed, ({ places }) => places);
  if (byPlaces.size === 1 && alike.some(({ protocol }) => protocol === null)) return { places: placed[0].places ?? "" };
  byPlaces.delete(undefined);
  const parts = Array.from(
    byPlaces,
    ([places, some]) => joinList(some.map(({ protocol }) => names.protocol(protocol))) + (places && ` with ${places}`),
  );
  return { protocols: parts.join("; ") };
}

/** The swept values that tell some of a protocol's rows from its others; "" for all of them. */
function namePlaces(names: ArmNames, affected: readonly Arm[], all: readonly Arm[]): string {
  if (affected.length === all.length) return "";
  const valuesOf = (arm: Arm) => names.distinguishing(parametersOf(arm));
  // A chosen setting follows from the row's factors, so it is left out first.
  const candidates = [...Object.keys(affected[0].choices), ...affected.flatMap((arm) => Object.keys(valuesOf(arm)))];
  const paths = distinguishingPaths(
    affected,
    all,
    [...new Set(candidates)].filter((path) => affected.some((arm) => path in valuesOf(arm))),
  );
  const places = new Set(
    affected.map((arm) =>
      names.values(Object.fromEntries(Object.entries(valuesOf(arm)).filter(([path]) => paths.includes(path)))),
    ),
  );
  return places.size > MAX_PLACES ? `${count(affected.length)} of ${count(all.length)} rows` : joinList([...places]);
}
