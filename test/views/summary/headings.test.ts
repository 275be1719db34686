/** Every heading that a table prints over a metric is a name of that metric. */
import { describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { resolveMetric } from "../../../src/features/plot/layout.ts";
import { metricNameError, readExpectation } from "../../../src/run/expect/parse-expectation.ts";
import { verdictErrors } from "../../../src/run/expect/parse-verdict.ts";
import { ABSOLUTE_ERRORS, describeMetric, findMetric, METRIC_ENTRIES } from "../../../src/run/metrics/registry.ts";
import { run } from "../../../src/run/run.ts";
import { columnFor, inSummary } from "../../../src/views/protocols/metric-column.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const ALL_PARTS = `duration: 20 min
warmup: 5 min
nodes: { count: 4, placement: { kind: grid, spacing: 40 m }, accelerator: slim-llama, groups: [{ name: far, who: [node-4] }] }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 10 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 16, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
protocols:
  full: { kind: resonance, threshold: 0.09, route: flood, framing: v-frame, alignment: { anchors: 24 }, phase: {} }
  mqtt:
show: [groups.far.deliveryRatio, energy / deliveries]
`;
const TEXTS = `nodes: { count: 1, gateways: 1 }
topology: line
sensor: { kind: text, file: log.csv }
encoder: letter-grams
protocols: { mqtt: , resonance: }
show: [understood]
`;
const LOG = ["timestamp,text", ...["idle", "idle", "open"].map((text, i) => `2026-01-01T00:0${i}:00Z,${text}`)].join(
  "\n",
);

/** The unit of a limit tells the two forms of the error apart. */
const normalised = (path) => [...ABSOLUTE_ERRORS].find(([, absolute]) => absolute === path)?.[0] ?? path;

/** The places that refuse a heading, or take it for another metric. */
function listRefusals(title, path) {
  const limit = `${title} < 1 ${/^(overall )?error$/.test(title) ? "%" : columnFor(path, [1]).unit}`;
  const accepts = {
    metric: findMetric(title) !== undefined && normalised(resolveMetric(title)) === normalised(path),
    show: metricNameError(title, ["far"]) === undefined,
    require: verdictErrors({ require: [limit] }, ["far"]).length === 0,
    expect: !("expected" in readExpectation(limit)),
  };
  return Object.keys(accepts).flatMap((place) => (accepts[place] ? [] : `${place}: ${title}`));
}

describe("the heading of a metric", () => {
  it.each([
    ["all five parts", ALL_PARTS, ["sentShare", "encodingS", "forwardsPerMessage", "rejectedFrames", "lockTimeS"]],
    ["texts", TEXTS, ["messagesSaved", "understoodShare"]],
  ])("is accepted by --metric, show, require and expect, in the tables of a run with %s", (_, text, expected) => {
    const { tables } = runAnswer(run(scenarioOf(text), () => LOG).result);
    // The other columns have names, settings and ratios between rows.
    const columns = tables
      .flatMap(({ columns }) => columns)
      .filter(({ id, isText }) => id && !isText && id !== "ratioToBest");
    expect(columns.map(({ id }) => id)).toEqual(expect.arrayContaining(expected));
    expect(columns.flatMap(({ id, title }) => listRefusals(title, id))).toEqual([]);
  });

  it("is accepted for every metric that `show` can add", () => {
    const paths = [...METRIC_ENTRIES.map(({ path }) => path), "recorded.tokens.mean", "groups.far.latencyS.p99"];
    const titlesOf = (path) => [describeMetric(path).label, inSummary(columnFor(path, [])).title];
    expect(paths.flatMap((path) => titlesOf(path).flatMap((title) => listRefusals(title, path)))).toEqual([]);
  });

  it("would be refused if only its table knew it", () => {
    expect(listRefusals("forwards each", "forwardsPerMessage")).toHaveLength(4);
  });
});
