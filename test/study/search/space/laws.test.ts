// Laws of the search space, for every built-in protocol on every radio and MAC that accepts it.

import { afterAll, describe, expect, it } from "vitest";
import type { Parameters as Descriptions } from "../../../../models/base/parameters.ts";
import { checkKindDescription } from "../../../../src/loader/check-custom-kind.ts";
import { ScenarioLoader } from "../../../../src/loader/load.ts";
import { openLoaded } from "../../../../src/platform/node/scenario-file.ts";
import { SetupError } from "../../../../src/run/base/setup-error.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { builtInCatalogues } from "../../../../src/scenario/built-in-catalogues.ts";
import { scenarioDescription } from "../../../../src/scenario/description.ts";
import { parseQuantity } from "../../../../src/scenario/quantity.ts";
import type { Parameters } from "../../../../src/scenario/sweep/axis.ts";
import { type SearchParameter, searchSpace } from "../../../../src/study/search/space/search-space.ts";
import {
  FACTORS,
  fileOf,
  PLAIN,
  protocolOf,
  type Row,
  removeFiles,
  scenarioOf,
} from "../../../run/composition/scenarios.ts";
import { assignments, settingsAt } from "./support.ts";

afterAll(removeFiles);

const LATENCY_LIMIT_US = 2e6;
const FORBIDDEN =
  /^(kind|route|framing|alignment|accelerator|routing|(report\.)?heartbeat|maxAge|radio\.(kind|queue|sensitivity|\w+\.(check|spread|start)))\b/;

const timeUs = (value: unknown) => {
  const parsed = parseQuantity("time", String(value));
  return parsed.ok ? parsed.value : 0;
};

/** The entries of a patch that would take a gain that only a simulator offers, or that belong to another protocol. */
function breaches(patch: Parameters, measuredUs: number, tradeOff?: SearchParameter["tradeOff"]): string[] {
  return Object.entries(patch).flatMap(([full, value]) => {
    const path = full.replace("protocols.subject.", "");
    const isHeartbeat = ["keepAlive", "sleep", "report.interval"].includes(path);
    // No stack renews its routes within a quarter of a short run. Contiki-NG's longest finite lifetime bounds them instead.
    if (path === "rpl.routeLifetime") return timeUs(value) > 0 && timeUs(value) <= 254 * 60e6 ? [] : full;
    const longestUs = Math.min(
      isHeartbeat ? 3600e6 : measuredUs / 4,
      tradeOff?.spends === "latency" ? LATENCY_LIMIT_US : Infinity,
      path === "rpl.minInterval" ? 60e6 : Infinity,
    );
    return path === full || FORBIDDEN.test(path) || value === "locked" || timeUs(value) > longestUs ? full : [];
  });
}

/** What is wrong with a row's search space; `undefined` if the row itself is refused. */
function checkRow(row: Row, change = (parameters: readonly SearchParameter[]) => parameters): string[] | undefined {
  const { routing, encoder, ...base } = scenarioOf(row) as { [key: string]: object };
  const { delta, threshold, ...subject } = protocolOf(row) as { [key: string]: unknown };
  const { dimensions, ...unsized } = (encoder ?? {}) as { [key: string]: unknown };
  const data = { ...base, ...(encoder && { encoder: unsized }), protocols: { subject } };
  const request = { file: fileOf({}), set: [], seed: undefined };
  const loader = new ScenarioLoader(
    { data: { ...data, tune: "auto", verdict: { require: ["pdr >= 90 %"] } } },
    request,
  );
  const opened = openLoaded(loader.load(), request);
  if (!opened.ok) return undefined;
  const { scenario, text } = opened;
  const refusal = (settings: Parameters) => {
    const loaded = loader.load(assignments(settings));
    try {
      if (loaded.ok) build(loaded.scenario, text);
      return loaded.ok ? [] : loaded.problems.map(({ path }) => `the start is invalid at ${path}`);
    } catch (error) {
      if (error instanceof SetupError) return [`the start is refused at ${error.path.join(".")}: ${error.found}`];
      throw error;
    }
  };
  if (refusal({}).length > 0) return undefined;
  const parameters = change(
    searchSpace(scenario, text, "subject", { latencyLimitUs: LATENCY_LIMIT_US, narrowed: {} }).parameters,
  );
  const measuredUs = scenario.settings.duration! - scenario.settings.warmup!;
  return [
    ...refusal(settingsAt(parameters)),
    ...parameters.flatMap((parameter, position) => {
      // A parameter that the start leaves out applies after one change of an earlier one.
      const choices = parameters
        .slice(0, position)
        .flatMap((one) => one.patches.map((_, index) => [[one, index] as const]));
      const enabling = [[], ...choices].find(
        (one) => parameter.when?.(settingsAt(parameters.slice(0, position), new Map(one))) ?? true,
      );
      if (enabling === undefined) return `${parameter.name} never applies`;
      return parameter.patches.flatMap((patch, index) => {
        const key = `${subject.kind} ${row.radio} ${JSON.stringify(patch)}`.replace(/^\S+ (?=.*\.(radio|rpl)\.)/, "");
        const isInner = parameter.tradeOff && index > 0 && index < parameter.patches.length - 1;
        const settings = settingsAt(parameters, new Map([...enabling, [parameter, index]]));
        const loads = isInner || loaded.has(key) || loader.load(assignments(settings)).ok;
        if (loads) loaded.add(key);
        return [...breaches(patch, measuredUs, parameter.tradeOff), ...(loads ? [] : [`${key} does not load`])];
      });
    }),
  ];
}

/** Values that are known to load: those of a radio are the same for most protocols. */
const loaded = new Set<string>();

const PROTOCOLS = [
  ...Object.keys(builtInCatalogues.protocols).filter((kind) => kind !== "inference"),
  "gossip",
  "full-stack",
];

function expectLaws(rows: readonly Partial<Row>[]): void {
  const checked = rows.flatMap((row) => PROTOCOLS.map((protocol) => ({ ...PLAIN, protocol, ...row })));
  const results = checked.map((row) => checkRow(row)?.map((fault) => `${row.protocol}, ${row.subscribers}: ${fault}`));
  expect(results.filter(Boolean).length).toBeGreaterThan(0);
  expect(results.flatMap((faults) => faults ?? [])).toEqual([]);
}

describe("the start is valid, and every value loads and is fair", () => {
  it.each(FACTORS.radio)("on %s", (radio) =>
    expectLaws(FACTORS.subscribers.map((subscribers) => ({ radio, subscribers }))),
  );

  it.each(["poisson", "quantities", "bearing", "text"].filter((one) => FACTORS.workload.includes(one)))(
    "with the workload %s",
    (workload) => expectLaws([{ radio: "lpl", workload }]),
  );

  it("with moving nodes", () => expectLaws([{ radio: "lpl", mobility: "random-waypoint" }]));

  it.each([
    [{ "protocols.subject.radio.listening.phase": "locked" }],
    [{ "protocols.subject.heartbeat": "off" }],
    [{ "protocols.subject.rpl.minInterval": "2 min" }],
    [{ "protocols.subject.jitter": "1 h" }],
    [{ "protocols.subject.ttl": 0 }],
    [{ "protocols.subject.radio.txPower": "20 dBm" }],
    [{ "radio.retries": 3 }],
  ])("but not with the patch %j (negative control)", (patch) => {
    const faults = checkRow({ ...PLAIN, radio: "lpl" }, (parameters) => [
      ...parameters,
      { name: "bad", patches: [patch], start: 0 },
    ]);
    expect(faults).not.toEqual([]);
  });
});

it("every built-in ladder passes the checks of users' modules", () => {
  const { protocols, radios, encoders } = builtInCatalogues;
  const kinds = Object.entries<{ readonly parameters: Descriptions }>({
    ...{ ...protocols, ...radios, ...encoders },
    rpl: { parameters: { timers: scenarioDescription.settings.rpl } },
  });
  const faults = kinds.flatMap(([kind, { parameters }]) => {
    const model = {
      ownKind: "sensor",
      summary: "",
      parameters: { all: { type: "group", doc: "", members: parameters } },
    };
    return checkKindDescription(model as never, kind) ?? [];
  });
  expect(faults).toEqual([]);
});
