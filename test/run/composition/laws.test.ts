import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { createWorld, LAWS, simulate } from "./laws.ts";
import { arbitraryRow, FACTORS, PLAIN, removeFiles, scenarioOf } from "./scenarios.ts";

afterAll(removeFiles);

// These take seconds each; the test of all pairs has them.
const rows = arbitraryRow({
  workload: FACTORS.workload.filter((one) => !["bearing", "saturated"].includes(one)),
  destinations: ["none"],
});

describe("in any scenario that validate accepts", () => {
  it.each([
    ["the run passes its checks", LAWS.passesChecks, 20],
    ["a protocol that delivers under half of its messages has a warning", LAWS.warnsOfLosses, 20],
    ["the bytes by purpose add up to the bytes on air", LAWS.countsEachByteOnce, 20],
    ["the digest is the same without the engine's shortcuts", LAWS.needsNoShortcuts, 20],
    ["a mobility that moves nobody changes no result", LAWS.nobodyMoves, 8],
    ["adding or renaming a protocol changes no other's result", LAWS.ignoresOthers, 8],
    ["1 mm/s changes energy and PDR only within noise", LAWS.creeping, 4],
    ["a further gateway does not lower the PDR", LAWS.furtherGateway, 4],
  ])("%s", async (_, law, numRuns) => {
    const property = fc.property(rows, (row) => {
      const violations = law(row);
      fc.pre(violations !== undefined);
      expect(violations).toEqual([]);
    });
    await fc.assert(property, { numRuns });
  });
});

// Most protocols refuse destinations, which would crowd those out of the rows above.
it("with destinations, the run passes its checks and warns of heavy losses", async () => {
  const addressed = arbitraryRow({
    protocol: ["send-all", "deadband", "mqtt", "mqtt-qos2", "mqtt-sn", "module"],
    workload: ["episodes", "poisson", "periodic", "on-off"],
    destinations: FACTORS.destinations.filter((one) => one !== "none"),
  });
  const property = fc.property(addressed, (row) => {
    expect([...LAWS.passesChecks(row)!, ...LAWS.warnsOfLosses(row)!]).toEqual([]);
  });
  await fc.assert(property, { numRuns: 15 });
});

it.each(FACTORS.radio)("the small battery empties on %s, and the run passes its checks", (radio) => {
  const { metrics, violations } = simulate(scenarioOf({ ...PLAIN, radio, battery: "empties" }), true).protocols.subject;
  expect([metrics.deaths, violations]).toEqual([1, []]);
});

it.each(FACTORS.radio)("the solar node goes down and restarts on %s", (radio) => {
  const world = createWorld(scenarioOf({ ...PLAIN, radio, battery: "solar" }), true);
  world.run();
  const [outage] = world.power.outagesOf(world.spec.nodes.findIndex(({ name }) => name === "node-2"));
  expect(outage.toUs).toBeLessThan(world.spec.durationUs);
});

it.each([
  ["empties many times", { radio: "lorawan-adr" }],
  [
    "empties while an alignment and a sample are encoded",
    { protocol: "full-stack", radio: "wifi", workload: "csv", processing: "long" },
  ],
])("the run passes its checks if a solar battery %s", (_, levels) => {
  expect(LAWS.passesChecks({ ...PLAIN, battery: "solar", ...levels })).toEqual([]);
});

describe("the laws catch a simulator", () => {
  const changing = (isAffected, change) => (scenario) =>
    simulate(isAffected(scenario) ? { ...scenario, ...change } : scenario);
  const hasMobility = ({ nodes }) => nodes.mobility !== undefined;

  it("that routes differently if the key mobility exists", () => {
    expect(LAWS.nobodyMoves(PLAIN, changing(hasMobility, { routing: "rpl" }))).toContain("digest");
  });

  it.each([{ level: "note" }, { protocol: "other" }] as const)("that reports heavy losses with %o", (change) => {
    const row = { ...PLAIN, protocol: "module", subscribers: "all" };
    const broken = (scenario) => {
      const result = simulate(scenario);
      return { ...result, diagnostics: result.diagnostics!.map((one) => ({ ...one, ...change })) };
    };
    expect(LAWS.warnsOfLosses(row)).toEqual([]);
    expect(LAWS.warnsOfLosses(row, broken)).toHaveLength(1);
  });

  it("that loses the error beside a silent node", () => {
    const row = { ...PLAIN, workload: "quantities", silent: "first" };
    const broken = (scenario) => {
      const result = simulate(scenario);
      Object.assign(result.protocols.subject.metrics, { rmse: Number.NaN });
      return result;
    };
    expect(LAWS.keepsNumbers(row)).toEqual([]);
    expect(LAWS.keepsNumbers(row, broken)).toEqual(["rmse"]);
  });

  it("whose lookahead keeps its verdict on a sample that is being encoded", () => {
    const row = { ...PLAIN, protocol: "gossip", workload: "vibration", processing: "long", scope: "mesh" };
    const broken = (scenario) => {
      const world = createWorld(scenario, true);
      world.sampling.firstUnfinished = (node) => world.spec.nodes[node].sensor!.countBefore(world.kernel.nowUs + 1);
      world.run();
      return { protocols: { subject: { digest: world.digest.total() } } };
    };
    expect(LAWS.needsNoShortcuts(row)).toEqual([]);
    expect(LAWS.needsNoShortcuts(row, broken)).toEqual(["digest"]);
  });

  it("whose draws depend on the other protocols", () => {
    const broken = changing(({ protocols }) => "other" in protocols, { seed: "other" });
    expect(LAWS.ignoresOthers(PLAIN, broken)).toContain("digest");
  });

  it("that keeps moving devices at the slowest data rate", () => {
    const broken = changing(hasMobility, { radio: { kind: "lora", preset: "DR0" } });
    expect(LAWS.creeping({ ...PLAIN, radio: "lorawan" }, broken)).toContain("energy rises");
  });

  it("whose second gateway drops its nodes' frames", () => {
    const broken = changing(({ nodes }) => nodes.gateways > 1, { faults: [{ who: "gateway-2", at: "1 s" }] });
    expect(LAWS.furtherGateway(PLAIN, broken)).toEqual(["pdr falls"]);
  });
});
