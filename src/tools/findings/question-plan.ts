/** Derives from a question's scenario what is simulated for one protocol in one row, and the hashes of that. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ScenarioError } from "../../platform/node/load-scenario.ts";
import { parseLimits } from "../../run/expect/parse-verdict.ts";
import { collectFiles } from "../../scenario/file-references.ts";
import { applyOverride, readOverrides } from "../../scenario/overrides.ts";
import { cellOverrides } from "../../scenario/sweep/cells.ts";
import { type LoadedSweep, loadSweep } from "../../scenario/sweep/load-sweep.ts";
import { expandSeeds } from "../../scenario/sweep/seeds.ts";
import { singleValueOverrides } from "../../scenario/sweep/set-options.ts";
import { freshSeeds } from "../../study/conclusion/index.ts";
import { selectInSweep } from "../../study/protocol-selection.ts";
import { hashData } from "../../study/store/canonical-json.ts";
import type { Parameters } from "../../study/study.ts";
import { root } from "../project.ts";
import { partsUsedIn } from "./affected.ts";
import type { QuestionDefinition, Row, Variation } from "./definition.ts";
import { parseContent, type ScenarioContent } from "./scenario-content.ts";

export interface RowPlan {
  readonly question: QuestionDefinition;
  readonly row: Row;
  /** Without the grid. */
  readonly content: ScenarioContent;
  readonly grid: LoadedSweep;
  /** The grid's exclusions, as written. */
  readonly except: unknown;
  readonly protocols: readonly string[];
}

function load(text: string, file: string, set: readonly string[] = []): LoadedSweep {
  const sweep = loadSweep(text, { file, set });
  if (!sweep.ok) throw new ScenarioError(sweep.problems);
  return sweep;
}

/** @param text of the question's scenario */
export function planRow(question: QuestionDefinition, row: Row, text: string): RowPlan {
  const { sweep, ...content } = parseContent(text);
  const isRelative = parseLimits(content.verdict?.require).some(({ isBelowBest }) => isBelowBest);
  assert.ok(!isRelative, `${question.file}: protocols are tuned one at a time, so write each limit as a number.`);
  const protocols = row.only ?? Object.keys(content.protocols);
  return { question, row, content, grid: load(text, question.file, row.set), except: sweep?.except, protocols };
}

/** Replaces the limit on the same metric; `undefined` if there is none. */
export function replaceLimit(limits: readonly string[], limit: string): readonly string[] | undefined {
  const metricOf = (text: string) => parseLimits([text])[0].metric.paths[0];
  const index = limits.findIndex((one) => metricOf(one) === metricOf(limit));
  return index < 0 ? undefined : limits.with(index, limit);
}

function withOverrides(content: ScenarioContent, assignments: readonly string[]): ScenarioContent {
  const changed = structuredClone(content);
  const { overrides, problems } = readOverrides(assignments, undefined);
  if (problems.length > 0) throw new ScenarioError(problems);
  for (const one of overrides) assert.equal(applyOverride(changed, one), undefined, `${one.place} cannot be applied.`);
  return changed;
}

/** The scenario without a grid. Axes that the settings leave open take their first value, since it may be required. */
function fixSettings({ content, grid, row }: RowPlan, settings: Parameters): ScenarioContent {
  const first = grid.axes.flatMap(({ paths, steps }) => paths.map((path, i) => [path, steps[0][i]]));
  const ofRow = singleValueOverrides(row.set ?? []);
  // Carried settings give way to those that the row fixes.
  const fixedPaths = ofRow.map((text) => text.split("=")[0].trim());
  const chosen = Object.entries(settings).filter(([path]) => !fixedPaths.includes(path));
  return withOverrides(content, [
    ...ofRow,
    ...cellOverrides({ ...grid.fixed, ...Object.fromEntries([...first, ...chosen]) }),
  ]);
}

/** Leaves out the rivals, so that editing one of them reruns no other. */
const ownPart = (content: ScenarioContent, protocol: string) => ({
  ...content,
  protocols: [content.protocols[protocol]],
});

/** The hash of what a protocol's tuning depends on. */
export function hashTuning(plan: RowPlan, protocol: string): string {
  const { axes, except } = selectInSweep(plan.grid, [protocol]);
  const values = axes.map(({ paths, steps }) => [paths, steps]);
  return hashData([ownPart(fixSettings(plan, {}), protocol), values, except.length > 0 ? plan.except : null]);
}

/** The scenario of one protocol's chosen settings on fresh seeds, with its hash and the parts of the models that it uses. */
export function planMeasurement(
  plan: RowPlan,
  protocol: string,
  settings: Parameters,
  { set = [], limit, seeds = plan.row.seeds }: Variation,
): { readonly text: string; readonly hash: string; readonly parts: ReadonlySet<string> } {
  const { file, metrics = [], freshSeed, freshSet = [] } = plan.question;
  const fixed = withOverrides(fixSettings(plan, settings), [...freshSet, ...set]);
  const content = {
    ...fixed,
    ...(limit && { verdict: { ...fixed.verdict, require: replaceLimit(fixed.verdict!.require!, limit)! } }),
    repeat: { seeds: freshSeeds(expandSeeds({ seeds: freshSeed ? [freshSeed] : plan.grid.seeds }, "", seeds)) },
  };
  const text = JSON.stringify({ title: file, ...content }, null, 1);
  const loaded = selectInSweep(load(text, file), [protocol]).scenario({});
  assert.ok(loaded.ok);
  const inputs = collectFiles(loaded.scenario.settings, dirname(join(root, file))).map(({ absolute }) =>
    createHash("sha256").update(readFileSync(absolute)).digest("hex"),
  );
  return { text, hash: hashData([ownPart(content, protocol), inputs, metrics]), parts: partsUsedIn([loaded.scenario]) };
}
