/**
 * A protocol's result must not depend on its name or on the other protocols of its scenario: a sweep runs many variants of one
 * protocol in one scenario, under generated names. RANDOM_WORLDS is a fixed list of small, randomly generated scenarios.
 */

import { describe, expect, it } from "vitest";
import { runProtocol } from "../../src/run/phases/protocol-run.ts";
import type { BuiltProtocol } from "../../src/run/plan/built-protocol.ts";
import type { BuiltWorld } from "../../src/run/plan/built-world.ts";
import type { ProtocolResult } from "../../src/run/result/result.ts";
import { build } from "../../src/run/setup/build.ts";
import { hasKind } from "../support/kinds.ts";
import { RANDOM_WORLDS, type RandomWorld } from "../support/random-worlds.ts";
import { scenarioOf } from "../support/scenarios.ts";
import { toyProtocol } from "../support/toy-protocols.ts";

type Protocols = { readonly [name: string]: object };

const builtOf = (scenario: RandomWorld["scenario"], protocols: Protocols) =>
  build(scenarioOf(JSON.stringify({ ...scenario, protocols })), () => "");

function resultOf(world: BuiltWorld, one: BuiltProtocol): ProtocolResult {
  const steps = runProtocol(world, one);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value.result;
  }
}

/** Two unrelated protocols that run before the ones under test. */
const OTHER_PROTOCOLS: Protocols = {
  "resonance-2": { kind: "resonance", threshold: 0.02 },
  "mqtt-2": { kind: "mqtt", qos: 1, keepAlive: "7 s" },
};

/** Scenarios with one gateway (MQTT needs one), each of which adds a protocol kind that the earlier ones lack. */
const SCENARIOS = RANDOM_WORLDS.filter(({ scenario }) => (scenario.nodes as { gateways: number }).gateways === 1)
  .filter((world) => hasKind("latent-stream") || !kindsOf(world).includes("latent-stream"))
  .filter((world, i, all) => {
    const before = new Set(all.slice(0, i).flatMap(kindsOf));
    return kindsOf(world).some((kind) => !before.has(kind));
  });

function kindsOf({ scenario }: RandomWorld): readonly string[] {
  return Object.values(scenario.protocols as { readonly [name: string]: { readonly kind: string } }).map(
    ({ kind }) => kind,
  );
}

describe("a protocol", () => {
  it.each(SCENARIOS)(
    "gives the same result under any name and alongside other protocols: $scenario.title",
    ({ scenario }) => {
      const protocols = scenario.protocols as Protocols;
      const renamed = Object.entries(protocols).map(([name, settings], i) => ({
        name,
        settings,
        generatedName: `resonance-${i + 3}`,
      }));
      const underGeneratedNames = Object.fromEntries(
        renamed.map(({ generatedName, settings }) => [generatedName, settings]),
      );
      const together = builtOf(scenario, { ...OTHER_PROTOCOLS, ...underGeneratedNames });
      const results = new Map(together.protocols.map((one) => [one.name, resultOf(together, one)]));
      for (const { name, settings, generatedName } of renamed) {
        const alone = builtOf(scenario, { [name]: settings });
        expect(results.get(generatedName)).toEqual(resultOf(alone, alone.protocols[0]));
      }
    },
  );

  it("that deliberately keeps state between runs gives different results, so the comparison can fail", () => {
    let runs = 0;
    const remembering = toyProtocol((host) => {
      const isFirst = runs++ === 0;
      return { start: () => (isFirst ? host.broadcast(new Uint8Array(9), 0) : undefined) };
    });
    const built = builtOf(SCENARIOS[0].scenario, OTHER_PROTOCOLS);
    const one = { ...built.protocols[0], protocol: remembering };
    expect(resultOf(built, one)).not.toEqual(resultOf(built, one));
  });
});
