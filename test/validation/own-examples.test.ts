/** The example modules, for one seed. On the lifetime guide's idealised channels, one seed shows their effect. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadScenario, run } from "../../src/index.ts";
import { read, root } from "../../src/tools/project.ts";
import { projects } from "../platform/node/user-modules/project.ts";

const project = projects();
const resultOf = (file: string, set: string[] = [], isChecked = false) =>
  run(loadScenario(file, { set }), { isChecked }).result.protocols;

it("the energy-aware objective delays the first death, beyond what the shorter skips of a read charge explain", () => {
  const control = "protocols.mrhof.rpl.objective={ from: scenarios/own/my-objective.ts, weight: 0 }";
  const set = ["channel={ environment: ideal }", "nodes.placement.spacing=30 m", control];
  const { mrhof, "energy-aware": aware } = resultOf(join(root, "scenarios/own/my-objective.yaml"), set);
  expect(aware.metrics.lifeDays!.firstDead / mrhof.metrics.lifeDays!.firstDead).toBeGreaterThan(1.02);
  expect(aware.metrics.serviceDays!.allLost).toBeGreaterThan(mrhof.metrics.serviceDays!.allLost!);
  expect(aware.metrics.deliveryRatio).toBeGreaterThan(0.99);
});

describe("LEACH", () => {
  const file = join(root, "scenarios/own/leach.yaml");
  const idealised = ["channel={ environment: ideal }", "nodes.placement.gateways=[[6000 m, 0 m]]"];

  it("outlives direct transmission to a distant gateway, and fusion costs accuracy instead of deliveries", () => {
    const { leach, direct } = resultOf(file, idealised, true);
    expect([leach.violations, direct.violations]).toEqual([[], []]);
    expect(leach.metrics.lifeDays!.firstDead / direct.metrics.lifeDays!.firstDead).toBeCloseTo(1.5, 1);
    for (const { metrics } of [leach, direct]) expect(metrics.deliveryRatio).toBeGreaterThan(0.98);
    expect(leach.metrics.overallNrmse).toBeGreaterThan(direct.metrics.overallNrmse!);
  });

  it("counts readings as lost if their head leaves them out of its aggregate", () => {
    const module = read("scenarios/own/leach.ts").replace("collected.set(field & 0xff, value)", "void value");
    const folder = project({ "leach.ts": module, "s.yaml": read("scenarios/own/leach.yaml") });
    const { deliveryRatio } = resultOf(join(folder, "s.yaml"), [...idealised, "lifetime=projected"]).leach.metrics;
    // The heads' own readings, and those of rounds without a head.
    expect(deliveryRatio).toBeGreaterThan(0.09);
    expect(deliveryRatio).toBeLessThan(0.4);
  });
});

describe("gossip by unicast", () => {
  const file = join(root, "scenarios/own/unicast-gossip.yaml");

  it("serves the neighbours, and outlives a flood whose broadcasts take whole intervals", () => {
    const { unicast, flood } = resultOf(file, [], true);
    expect(unicast.violations).toEqual([]);
    expect(unicast.metrics.deliveryRatio).toBeGreaterThan(0.95);
    expect(unicast.metrics.lifeDays!.firstDead).toBeGreaterThan(1.5 * flood.metrics.lifeDays!.firstDead);
  });

  it("knows no neighbour without its hellos", () => {
    const module = read("scenarios/own/unicast-gossip.ts").replace("host.broadcast(encodeFrame([]), 0);", "");
    const folder = project({ "unicast-gossip.ts": module, "s.yaml": read("scenarios/own/unicast-gossip.yaml") });
    expect(resultOf(join(folder, "s.yaml")).unicast.metrics.deliveryRatio).toBe(0);
  });

  it("is the remedy where a built-in unicast strategy is refused on a radio", () => {
    expect(() => resultOf(file, ["protocols.flood.forward=fanout"])).toThrow("scenarios/own/unicast-gossip.yaml");
  });
});
