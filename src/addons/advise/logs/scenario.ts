/** Generates editable scenario files for the stages of a question. */
import { parse, stringify } from "yaml";
import type { FreeSettings } from "../../../scenario/description.ts";
import { valueAt } from "../../../scenario/shape.ts";
import type { Parameters, SweptValue } from "../../../scenario/sweep/axis.ts";
import { toSweptValue } from "../../../scenario/sweep/format-value.ts";
import type { LogParts } from "./log-parts.ts";
import type { AdviceQuestion } from "./question.ts";
import type { TunedParameter } from "./search-space.ts";

/** What one stage simulates. */
export interface StagePlan {
  readonly protocols: readonly string[];
  /** Settings that have one value for all runs. */
  readonly fixed: Parameters;
  /** Settings that are varied. */
  readonly varied: readonly TunedParameter[];
  /** Combinations to sweep, which all have the same paths. */
  readonly rows?: readonly Parameters[];
  /** Parts of the log; `undefined` for all of it. */
  readonly parts: LogParts | undefined;
  readonly seed: string;
  /** Number or names of the seeds; default: one. */
  readonly seeds?: number | readonly string[];
}

const COMMENT = ` Written by "resonance advise". Adjust it to your deployment, then: npx resonance run FILE, or npx resonance sweep FILE`;

/** Renders a stage's scenario as YAML. */
export function renderScenario(question: AdviceQuestion, plan: StagePlan): string {
  const rows = [...new Map(plan.rows?.map((row) => [JSON.stringify(row), row])).values()];
  const columns = Object.keys(rows[0] ?? {}).map((path) => ({ path, values: rows.map((row) => row[path]) }));
  const toLists = (axes: StagePlan["varied"]) =>
    Object.fromEntries(
      axes.flatMap(({ path, values }) => (new Set(values).size > 1 ? [[path, values.map(parseValue)]] : [])),
    );
  const together = toLists(columns);
  const sweep = { ...toLists(plan.varied), ...(Object.keys(together).length > 1 ? { together } : together) };
  const common = Object.entries(rows[0] ?? {}).filter(([path]) => !(path in together));
  const document = {
    ...stageSettings(question, { ...plan, fixed: { ...plan.fixed, ...Object.fromEntries(common) } }),
    ...(Object.keys(sweep).length > 0 && { sweep }),
    ...(plan.seeds && { repeat: { seeds: plan.seeds } }),
  };
  return `#${COMMENT}\n${stringify(document, { lineWidth: 120, flowCollectionPadding: true })}`;
}

/** Gives all rows the same paths. A row gets the stage's own value where it has none, or `null` for the default. */
export function completeRows(
  question: AdviceQuestion,
  plan: StagePlan,
  rows: readonly Parameters[],
): readonly Parameters[] {
  const settings = stageSettings(question, plan);
  const own = rows.flatMap(Object.keys).map((path) => [path, toSweptValue(valueAt(settings, path.split(".")))]);
  return rows.map((row) => ({ ...Object.fromEntries(own), ...row }));
}

function stageSettings({ world, protocols }: AdviceQuestion, plan: StagePlan): FreeSettings {
  const { title, description, seed: _seed, sensor, nodes, ...others } = world;
  let settings: FreeSettings = {
    title,
    ...(description !== undefined && { description }),
    seed: plan.seed,
    sensor: {
      ...(sensor as FreeSettings),
      ...(plan.parts !== undefined && { parts: plan.parts.map((part) => part.map(formatTime)) }),
    },
    nodes,
    ...others,
    protocols: Object.fromEntries(plan.protocols.map((name) => [name, protocols[name]])),
  };
  for (const [path, value] of Object.entries(plan.fixed))
    settings = withSetting(settings, path.split("."), parseValue(value));
  return settings;
}

/** Parses swept values that are groups ("{kind: csl, period: 1 s}") or lists. */
function parseValue(value: SweptValue): unknown {
  return typeof value === "string" && /^[[{]/u.test(value) ? parse(value) : value;
}

const DAY_S = 86_400;

/** Formats whole seconds, given in µs, in scenario notation. */
function formatTime(us: number): string {
  const seconds = us / 1e6;
  return seconds % DAY_S === 0 ? `${seconds / DAY_S} d` : `${seconds} s`;
}

/** Copies the settings with a value set at a path; `null` removes it. */
function withSetting(settings: FreeSettings, [name, ...rest]: readonly string[], value: unknown): FreeSettings {
  if (name === undefined) return settings;
  if (rest.length === 0 && value === null) {
    const { [name]: _left, ...others } = settings;
    return others;
  }
  const inner = rest.length === 0 ? value : withSetting((settings[name] ?? {}) as FreeSettings, rest, value);
  return { ...settings, [name]: inner };
}
