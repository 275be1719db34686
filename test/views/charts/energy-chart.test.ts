import { expect, it } from "vitest";
import { sumBy } from "../../../models/base/sums.ts";
import { energyChart } from "../../../src/views/charts/breakdown-charts.ts";
import { runText } from "../../support/scenarios.ts";

// With rare messages, the nodes' currents are corrected for chance.
const result = runText(`duration: 2 h
nodes: { count: 8, placement: { kind: grid, spacing: 10 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 2 s } }
battery: cr2032
traffic: { kind: poisson, every: 5 min, size: 20 B }
protocols: { mqtt: {}, send-all: { route: flood } }
`);
const totalOf = (by, name) =>
  sumBy(energyChart({ ...result, verdict: { by } }).spec.layer[0].data.values, ({ protocol, value }) =>
    protocol === name ? value : 0,
  );

it.each([
  ["max lifetime", "meanCurrentA"],
  ["energy", "energyJ"],
])("under the objective %s, each bar adds up to the table's %s", (by, metric) => {
  for (const [name, { metrics }] of Object.entries(result.protocols))
    expect(totalOf(by, name) / metrics[metric]).toBeCloseTo(1, 2);
});
