// A fork continues a run with changed settings from a given time on. A window digest is a hash of one second of the run here,
// so windows 0 to 29 precede the fork at 30 s.
import { describe, expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import { buildForked, changesBetween, FORKABLE_SETTINGS } from "../../../src/run/checkpoint/fork.ts";
import { replayDigests } from "../../../src/run/checkpoint/replay.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { setupErrorOf } from "../setup-errors.ts";

const noFiles = () => "";

const SCENARIO = `title: changed
seed: one
duration: 60 s
digestWindow: 1 s
nodes: { count: 4 }
topology: { kind: ring, link: { kind: lossy, loss: 30 %, latency: [50 ms, 300 ms] } }
sensor: { kind: vibration, every: 1 s, probability: 0.3 }
encoder: { kind: level-hdc, dimensions: 64, range: [20 Hz, 80 Hz] }
protocols:
  mqtt-deadband: { qos: 1, delta: 3 Hz, payload: json }
  deadband: { delta: 5 Hz, route: flood }
  resonance: { threshold: 0.1, route: flood }
`;

/** For each forkable setting, a protocol that has it and a different value. */
const CHANGES: {
  readonly [setting in (typeof FORKABLE_SETTINGS)[number]]: readonly [protocol: string, value: string];
} = {
  threshold: ["resonance", "0.02"],
  delta: ["deadband", "1 Hz"],
  "filter.scope": ["resonance", "mesh"],
  jitter: ["resonance", "2 ms"],
  qos: ["mqtt-deadband", "0"],
  decimals: ["mqtt-deadband", "7"],
  queueMessages: ["mqtt-deadband", "1"],
  inflightMessages: ["mqtt-deadband", "1"],
  responseTimeout: ["mqtt-deadband", "1 ms"],
  reconnectMin: ["mqtt-deadband", "9 s"],
  reconnectMax: ["mqtt-deadband", "9 s"],
};
/** Settings that take effect only after a lost connection or with many outstanding acknowledgements. */
const RARE: ReadonlySet<string> = new Set(["inflightMessages", "responseTimeout", "reconnectMin", "reconnectMax"]);
const FORK_US = 30_000_000;

/** Window digests of one protocol in a run that is forked with these changes. */
function windowDigests(protocol: string, set: readonly string[]): string[] {
  const { world, protocols } = buildForked(scenarioOf(SCENARIO), noFiles, [
    { atUs: FORK_US, scenario: scenarioOf(SCENARIO, set) },
  ]);
  const one = protocols.find(({ name }) => name === protocol)!;
  const forked = new World(world, one.protocol, [], one.changes);
  forked.run();
  return Array.from({ length: forked.digest.windows }, (_, window) => forked.digest.windowDigest(window));
}

const errorOfFork = (set: readonly string[]) =>
  setupErrorOf(() =>
    buildForked(scenarioOf(SCENARIO), noFiles, [{ atUs: FORK_US, scenario: scenarioOf(SCENARIO, set) }]),
  );

describe("a setting that may change at a fork", () => {
  it.each(FORKABLE_SETTINGS)("has no effect before the fork: %s", (setting) => {
    const [protocol, value] = CHANGES[setting];
    const unforked = windowDigests(protocol, []);
    const forked = windowDigests(protocol, [`protocols.${protocol}.${setting}=${value}`]);
    expect(forked.slice(0, 30)).toEqual(unforked.slice(0, 30));
    if (!RARE.has(setting)) expect(forked).not.toEqual(unforked);
  });

  it("of the sensor affects every protocol from the fork on", () => {
    const changes = ["sensor.probability=0.9"];
    for (const protocol of ["mqtt-deadband", "deadband", "resonance"]) {
      const [unforked, forked] = [windowDigests(protocol, []), windowDigests(protocol, changes)];
      expect(forked.slice(0, 30)).toEqual(unforked.slice(0, 30));
      expect(forked.slice(30, 34)).not.toEqual(unforked.slice(30, 34));
    }
  });

  it("is listed in the assumptions with both seeds, and the result has the new seed and title", () => {
    const set = ["title=Forked", "seed=two", "protocols.resonance.threshold=0.2"];
    const forks = [{ atUs: FORK_US, scenario: scenarioOf(SCENARIO, set) }];
    const { assumptions, seed, scenario } = run(scenarioOf(SCENARIO), noFiles, { forks }).result;
    expect(assumptions).toContainEqual(
      expect.stringMatching(/30 s.*seed \(two .*one\), protocols\.resonance\.threshold/),
    );
    expect({ seed, scenario }).toEqual({ seed: "two", scenario: "Forked" });
  });
});

describe("an invalid fork", () => {
  it.each([
    ["nodes.count=5", "nodes.count"],
    ["protocols.resonance.ttl=9", "protocols.resonance.ttl"],
    ["protocols.resonance.vector=binary", "protocols.resonance.vector"],
    ["protocols.send-all=", "protocols.send-all"],
    ["encoder.dimensions=128", "encoder.dimensions"],
    ["duration=2 min", "duration"],
    ["sensor.every=2 s", "sensor"],
  ])("is rejected if it changes %s", (set, path) => {
    const { path: found, hint, expected } = errorOfFork([set]);
    expect(found.join(".")).toMatch(new RegExp(`^${path}`));
    expect(hint ?? expected).toMatch(path === "sensor" ? /\b1 s\b/ : /seed.*sensor.*threshold/);
  });

  it.each([0, 60_000_000, 61_000_000])("is rejected at %s µs, which is not within the run", (atUs) => {
    const REFUSED = { path: ["duration"], found: "1 min" };
    const scenario = scenarioOf(SCENARIO);
    expect(setupErrorOf(() => buildForked(scenario, noFiles, [{ atUs, scenario }]))).toMatchObject(REFUSED);
    expect(setupErrorOf(() => run(scenario, noFiles, { marks: [{ atUs, reached: () => {} }] }))).toMatchObject(REFUSED);
  });

  it("is not caused by a new title, which counts as no change", () => {
    const { settings } = scenarioOf(SCENARIO);
    const titled = scenarioOf(SCENARIO, ["title=another"]).settings;
    expect(changesBetween(settings, titled)).toEqual({ seed: false, sensor: false, protocols: [] });
  });
});

it("a replay reproduces the digests of the run, at its end and at an intermediate mark", () => {
  const scenario = scenarioOf(SCENARIO);
  // A mark is a callback that receives each protocol's digest, a hash of its run so far, at a given time.
  const digestsAtMark: string[] = [];
  const marks = [{ atUs: FORK_US, reached: (_: string, digest: string) => digestsAtMark.push(digest) }];
  const { protocols } = run(scenario, noFiles, { marks }).result;
  const built = buildForked(scenario, noFiles, []);
  const digestsOf = (untilUs: number) => {
    const steps = replayDigests(built, untilUs);
    for (;;) {
      const step = steps.next();
      if (step.done) return Object.values(step.value);
    }
  };
  expect(digestsOf(60_000_000)).toEqual(Object.values(protocols).map(({ digest }) => digest));
  expect(digestsOf(FORK_US)).toEqual(digestsAtMark);
  expect(digestsOf(FORK_US + 1_000_000)).not.toEqual(digestsAtMark);
});
