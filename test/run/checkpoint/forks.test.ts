// A fork continues a run with changed settings from a given time on. A window digest is a hash of one second of the run here;
// a digest mark is a callback that receives each protocol's digest at a given time.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import { buildForked, type Fork } from "../../../src/run/checkpoint/fork.ts";
import type { DigestMark } from "../../../src/run/phases/protocol-run.ts";
import { run } from "../../../src/run/run.ts";
import type { BuiltScenario } from "../../../src/run/setup/build.ts";
import type { Scenario } from "../../../src/scenario/resolved.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const noFiles = () => "";

/** One of each kind of fault that has a duration and ends during the run. */
const FAULTS = `
  - { kind: jammed, every: 30 s, for: 20 s, share: 50 % }
  - { kind: partition, pick: 1, at: 20 s, for: 30 s, share: 50 % }
  - { kind: duplicated, at: 30 s, for: 30 s, share: 50 % }
  - { kind: delayed, at: 40 s, for: 30 s, share: 50 %, by: 3 s }
  - { kind: sensor-noise, pick: 1, every: 30 s, for: 20 s, noise: 3 Hz }
  - { kind: clock, pick: 1, at: 30 s, for: 30 s, behind: 10 s, drift: 90 ppm }
  - { pick: 1, every: 60 s, for: 5 s }`;

/** A random 100 s scenario with three protocols, and a time `atUs` within it. Together they cover every source of randomness. */
const smallScenario = fc
  .record({
    seed: fc.constantFrom("a", "b", "c"),
    nodes: fc.integer({ min: 2, max: 4 }),
    medium: fc.constantFrom(
      "topology: { kind: line, link: { kind: lossy, loss: 20 %, latency: [1 ms, 9 ms] } }",
      "topology: { kind: ring, medium: broadcast, link: { kind: lossy, loss: { kind: gilbert-elliott, rate: 10 %, burst: 2 s } } }",
      "channel: { pathLoss: { kind: log-distance, exponent: 3, shadowing: 2 dB } }",
    ),
    listening: fc.constantFrom("always-on", "lpl"),
    clock: fc.constantFrom("0 ppm", "40 ppm"),
    capacity: fc.constantFrom("2000 mAh", "0.1 mAh"),
    faults: fc.constantFrom("[]", FAULTS),
    atS: fc.integer({ min: 1, max: 99_999_999 }).map((us) => us / 1e6),
  })
  .map(({ seed, nodes, medium, listening, clock, capacity, faults, atS }) => {
    const isRadio = medium.startsWith("channel");
    const place = isRadio ? ", placement: { kind: line, spacing: 25 m }" : "";
    const text = `title: small
seed: ${seed}
duration: 100 s
digestWindow: 1 s
nodes: { count: ${nodes}, clockDrift: ${clock}${place} }
${isRadio ? `radio: { kind: ieee802154, listening: { kind: ${listening} } }\n` : ""}${medium}
battery: { kind: linear, capacity: ${capacity} }
sensor: { kind: vibration, every: 2 s, probability: 0.3 }
encoder: { kind: level-hdc, dimensions: 64, range: [20 Hz, 80 Hz] }
faults: ${faults}
protocols:
  mqtt: { qos: 1, payload: compact }
  deadband: { delta: 2 Hz, route: flood }
  resonance: { threshold: 0.05, heartbeat: 9 s }
`;
    return { text, atUs: Math.floor(atS * 1e6), survives: capacity === "2000 mAh" };
  });

const digestsOf = (scenario: Scenario, forks: readonly Fork[] = [], marks: readonly DigestMark[] = []) =>
  Object.entries(run(scenario, noFiles, { forks, marks }).result.protocols).map(([, { digest }]) => digest);

/** The window digests of each protocol. */
function windowDigests(
  world: BuiltScenario["world"],
  protocols: readonly Pick<BuiltScenario["protocols"][number], "protocol" | "changes">[],
): string[][] {
  return protocols.map(({ protocol, changes }) => {
    const one = new World(world, protocol, [], changes);
    one.run();
    return Array.from({ length: one.digest.windows }, (_, window) => one.digest.windowDigest(window));
  });
}

function windowDigestsWith(scenario: Scenario, forks: readonly Fork[]): string[][] {
  const { world, protocols } = buildForked(scenario, noFiles, forks);
  return windowDigests(world, protocols);
}

/** Windows that end at or before the given time. */
const until = (windows: readonly string[], atUs: number) => windows.slice(0, Math.floor(atUs / 1e6));

describe("a fork", () => {
  it("without changes equals the unforked run, even with digest marks", async () => {
    await fc.assert(
      fc.property(smallScenario, ({ text, atUs }) => {
        const scenario = scenarioOf(text);
        const seen: string[] = [];
        const marks = [atUs, atUs].map((at) => ({ atUs: at, reached: (name: string) => seen.push(name) }));
        expect(digestsOf(scenario, [{ atUs, scenario }], marks)).toEqual(digestsOf(scenario));
        expect(seen).toEqual(["mqtt", "mqtt", "deadband", "deadband", "resonance", "resonance"]);
      }),
      { numRuns: 8 },
    );
  });

  it("with another seed is identical before the fork and differs after it", async () => {
    let compared = 0;
    await fc.assert(
      fc.property(smallScenario, ({ text, atUs, survives }) => {
        const scenario = scenarioOf(text);
        const unforked = windowDigestsWith(scenario, []);
        const other = windowDigestsWith(scenario, [{ atUs, scenario: scenarioOf(text, ["seed=other"]) }]);
        unforked.forEach((windows, protocol) => {
          expect(until(other[protocol], atUs)).toEqual(until(windows, atUs));
          // A difference is required only if the batteries last and at least 40 s remain.
          if (!survives || atUs > 60_000_000) return;
          expect(other[protocol]).not.toEqual(windows);
          compared += 1;
        });
      }),
      { numRuns: 8 },
    );
    expect(compared).toBeGreaterThan(5);
  });

  it("that is deliberately applied at 20 s fails the comparison of the windows before 60 s", async () => {
    const scenario = scenarioOf((await fc.sample(smallScenario, { seed: 1, numRuns: 1 }))[0].text);
    const { world, protocols } = buildForked(scenario, noFiles, []);
    const early: WorldChange = { atUs: 20_000_000, seed: "other" };
    const [unforked] = windowDigests(world, [{ ...protocols[0], changes: [] }]);
    const [forked] = windowDigests(world, [{ ...protocols[0], changes: [early] }]);
    expect(until(forked, 60_000_000)).not.toEqual(until(unforked, 60_000_000));
  });
});

describe("nodes restored from their own snapshots", () => {
  it("continue mid-run exactly as without the restore", async () => {
    await fc.assert(
      fc.property(smallScenario, ({ text, atUs }) => {
        const scenario = scenarioOf(text);
        const { world, protocols } = buildForked(scenario, noFiles, []);
        // Replacing a protocol mid-run restores each node from its snapshot, here under an identical protocol.
        const fresh = buildForked(scenario, noFiles, []).protocols;
        const restored = protocols.map((one, i) => ({ ...one, changes: [{ atUs, protocol: fresh[i].protocol }] }));
        expect(windowDigests(world, restored)).toEqual(windowDigests(world, protocols));
      }),
      { numRuns: 12 },
    );
  });

  it("continue differently under a deliberately faulty restore that discards the snapshot", async () => {
    const scenario = scenarioOf((await fc.sample(smallScenario, { seed: 1, numRuns: 1 }))[0].text);
    const { world, protocols } = buildForked(scenario, noFiles, []);
    const forgetful = protocols.map((one) => {
      const protocol = { ...one.protocol, restore: (host) => one.protocol.create(host) };
      return { ...one, changes: [{ atUs: 50_000_000, protocol }] };
    });
    const unforked = windowDigests(world, protocols);
    const forked = windowDigests(world, forgetful);
    unforked.forEach((windows, protocol) => {
      expect(forked[protocol]).not.toEqual(windows);
      expect(until(forked[protocol], 50_000_000)).toEqual(until(windows, 50_000_000));
    });
  });
});
