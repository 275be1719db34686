// A followed life on small networks. test/validation/followed-life.test.ts compares it with direct simulation on larger ones.
import { describe, expect, it } from "vitest";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { defineProtocol } from "../../../src/protocol.ts";
import { SetupError } from "../../../src/run/base/setup-error.ts";
import { buildForked } from "../../../src/run/checkpoint/fork.ts";
import { run, runStepwise } from "../../../src/run/run.ts";
import { workloadWarnings } from "../../../src/run/setup/workload.ts";
import { findSkipError, SKIP_ERRORS } from "../../../src/run/validation/skip-errors.ts";
import { codesOf } from "../../support/diagnostics.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

/** Three sleepy leaves behind one relay, which dies first. */
const LEAVES = `title: Leaves behind a relay
duration: 3 h
warmup: 1 h
lifetime: followed
nodes:
  count: 4
  placement: { kind: points, gateways: [[0 m, 0 m]], nodes: [[6 m, 0 m], [12 m, 0 m], [11.9 m, 1 m], [11.9 m, -1 m]] }
  groups: [{ name: far, who: leaves }]
channel: { pathLoss: { exponent: 6 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms }, leaves: { kind: sleepy-leaf, pollInterval: 10 min } }
battery: { kind: linear, capacity: 10 mAh }
traffic: { kind: periodic, every: 10 min, size: 20 B }
protocols: { send-all: }
`;
const DIRECT = "lifetime={ kind: followed, skip: false }";
const PROJECTED = "lifetime=projected";

const resultOf = (...set) => runText(LEAVES, set);
const metricsOf = (...set) => resultOf(...set).protocols["send-all"].metrics;
const marksOf = ({ lifeDays, serviceDays }) => [
  lifeDays.firstDead,
  lifeDays.median,
  lifeDays.lastDead,
  ...Object.values(serviceDays),
];
const largestError = (a, b) => Math.max(...a.map((days, i) => Math.abs(days / b[i] - 1)));
const errorOf = (act) => {
  try {
    act();
  } catch (error) {
    return error;
  }
};

describe("a followed life", () => {
  const followed = metricsOf();
  const direct = metricsOf(DIRECT);
  const projected = metricsOf(PROJECTED);

  it("agrees with direct simulation, where the projected median does not", () => {
    expect(largestError(marksOf(followed), marksOf(direct))).toBeLessThan(0.02);
    expect(projected.lifeDays.median / direct.lifeDays.median).toBeGreaterThan(1.5);
    expect(followed.simulatedDays / followed.followedDays).toBeLessThan(0.15);
    expect(direct.simulatedDays).toBe(direct.followedDays);
  });

  it("gives, without skips, what an ordinary run of that length observes", () => {
    const long = metricsOf(PROJECTED, `duration=${Math.ceil(direct.followedDays)} d`);
    // An ordinary run counts each lifetime from the node's boot.
    expect(largestError(marksOf(long), marksOf(direct))).toBeLessThan(1e-5);
    expect(long.serviceDays).toEqual(direct.serviceDays);
    expect(long.deadByDays).toEqual(direct.deadByDays);
    expect([long.followedDays, long.simulatedDays]).toEqual([null, null]);
  });

  it("ends service when the relay dies, although the leaves live on", () => {
    expect(followed.serviceDays.allLost / followed.lifeDays.firstDead).toBeCloseTo(1, 2);
    expect(followed.lifeDays.median).toBeGreaterThan(1.2 * followed.lifeDays.firstDead);
    expect(followed.lifeDays.projected).toBe(false);
    for (const share of ["p0", "p24"]) expect(followed.deadByDays[share]).toBeCloseTo(followed.lifeDays.firstDead, 3);
    expect(followed.unservedByDays.p100).toBe(followed.serviceDays.allLost);
  });

  it("is seen in part by an ordinary run that ends between the deaths", () => {
    const days = Math.round((direct.lifeDays.firstDead + direct.lifeDays.median) / 2);
    const { lifeDays, serviceDays, deadByDays } = metricsOf(PROJECTED, `duration=${days} d`);
    expect(lifeDays.lastDead).toBeNull();
    expect(serviceDays).toEqual(direct.serviceDays);
    expect(Object.keys(deadByDays).at(-1)).toBe("p24");
    expect([projected.serviceDays, projected.lifeDays.lastDead, projected.deadByDays]).toEqual([null, null, {}]);
  });

  it("leaves the digest and all other metrics to the ordinary run", () => {
    const rest = ({ digest, metrics }) => {
      const { lifeDays, serviceDays, deadByDays, unservedByDays, followedDays, simulatedDays, groups, ...others } =
        metrics;
      return { digest, others };
    };
    expect(rest(resultOf().protocols["send-all"])).toEqual(rest(resultOf(PROJECTED).protocols["send-all"]));
  });

  it("is the source of the node table and of the groups", () => {
    const { tables } = run(scenarioOf(LEAVES), () => "", { tables: true });
    const days = [...tables.nodes.lifeDays].filter(Number.isFinite).sort((a, b) => a - b);
    expect([days[0], days[1], days[3]]).toEqual(marksOf(followed).slice(0, 3));
    expect(followed.groups.far.lifeDays).toMatchObject({ firstDead: days[1], lastDead: days[3], projected: false });
  });

  it("reports progress that never falls, in many steps", () => {
    const done = Array.from(
      runStepwise(scenarioOf(LEAVES), () => ""),
      (step) => step.done,
    );
    expect(done).toEqual(done.toSorted((a, b) => a - b));
    expect(new Set(done.filter((share) => share > 0.05)).size).toBeGreaterThan(20);
    expect(done.at(-1)).toBeLessThanOrEqual(1);
  });

  it("counts a mains-powered sensor as served until its relay dies", () => {
    const { serviceDays, lifeDays } = metricsOf(
      "nodes.mains=[node-2, node-3, node-4]",
      "nodes.relays=[node-1]",
      "nodes.groups=null",
      // Nodes that always listen would otherwise reach the gateway directly.
      "radio.sensitivity=-97 dBm",
    );
    expect(Math.abs(serviceDays.allLost / lifeDays.lastDead - 1)).toBeLessThan(0.02);
  });
});

describe("the end of a followed life", () => {
  it("is the shelf life, if the charge lasts longer", () => {
    const result = resultOf("battery={ kind: linear, capacity: 9 Ah, shelfLife: 2 y }");
    const { lifeDays, serviceDays } = result.protocols["send-all"].metrics;
    expect(lifeDays).toMatchObject({ firstDead: 730, lastDead: 730, atShelfLife: true, projected: false });
    expect(serviceDays.tenthLost).toBe(730);
    expect(codesOf(result.diagnostics)).not.toContain("life-unfinished");
  });

  const expiring = (who) => `nodes.groups=[{ who: ${who}, battery: { kind: linear, capacity: 9 Ah, shelfLife: 2 d } }]`;
  const LASTING = "battery={ kind: linear, capacity: 9 Ah, shelfLife: 4 d }";

  it.each([
    ["with skips", []],
    ["without skips", [DIRECT]],
    ["if a fault has it down", ["faults=[{ kind: down, who: [node-2], at: 47.9 h, for: 1 h }]"]],
  ])("is each node's own shelf life, %s", (_, set) => {
    const { lifeDays, serviceDays } = metricsOf(LASTING, expiring("[node-2]"), ...set);
    expect(lifeDays).toMatchObject({ firstDead: 2, lastDead: 4, atShelfLife: true });
    expect(serviceDays.tenthLost).toBeCloseTo(2, 1);
    expect(serviceDays.allLost).toBe(4);
  });

  it("is a relay's shelf life for the service behind it", () => {
    expect(metricsOf(LASTING, expiring("[node-1]")).serviceDays.allLost).toBeCloseTo(2, 1);
  });

  it.each([true, false])("is the horizon, after which lifetimes are projected with a warning (skip: %s)", (skip) => {
    const result = resultOf(`lifetime={ kind: followed, skip: ${skip}, horizon: 10 d }`);
    const { lifeDays, followedDays } = result.protocols["send-all"].metrics;
    expect(followedDays).toBe(10);
    expect(result.protocols["send-all"].metrics.serviceDays).toBeNull();
    expect(lifeDays).toMatchObject({ projected: true, lastDead: null });
    expect(lifeDays.firstDead / metricsOf().lifeDays.firstDead).toBeCloseTo(1, 1);
    expect(codesOf(result.diagnostics)).toContain("life-unfinished");
  });

  it("lies beyond the samples that were drawn at first, if need be", () => {
    const set = ["duration=20 min", "warmup=1 min", "channel.slowFading={ deviation: 0.1 dB, correlationTime: 30 d }"];
    const { simulatedDays, lifeDays } = metricsOf(...set);
    expect(simulatedDays).toBeGreaterThan((1000 * 20) / 1440);
    expect(lifeDays.lastDead).not.toBeNull();
  });
});

describe("faults in a followed life", () => {
  it.each([
    ["recurring outages", "{ who: gateways, every: 3 d, for: 3 h }"],
    ["a long outage", "{ who: gateways, at: 5 d, for: 4 d }"],
    ["a node that is down for days", "{ who: node-1, at: 5 d, for: 8 d }"],
    ["a long jam", "{ kind: jammed, who: gateways, at: 5 d, for: 4 d }"],
    [
      "babbling, before whose end nothing is skipped",
      "{ kind: babbling, who: node-2, interval: 20 s, at: 2 d, for: 1 d }",
    ],
  ])("follow the calendar: %s", (_, fault) => {
    const set = [`faults=[${fault}]`, "lifetime.horizon=25 d", "lifetime.kind=followed"];
    const [followed, direct] = [metricsOf(...set), metricsOf(...set, "lifetime.skip=false")];
    const firstDead = ({ lifeDays }) => lifeDays.firstDead;
    const effectDays = Math.abs(firstDead(direct) - firstDead(metricsOf()));
    // A life that missed the fault, or repeated it in its skips, would be off by its whole effect or more.
    expect(Math.abs(firstDead(followed) - firstDead(direct))).toBeLessThan(effectDays / 3);
    expect(followed.simulatedDays / followed.followedDays).toBeLessThan(0.35);
  });

  it("are noticed by CoAP, which checks for its observer only once a day", () => {
    const line = `title: A line of CoAP nodes
duration: 1 h
warmup: 10 min
nodes: { count: 3, placement: { kind: line, spacing: 43 m, gateway: end } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
battery: { kind: linear, capacity: 8 mAh }
sensor: { kind: vibration, every: 5 min }
protocols: { coap: }
`;
    const lifeOf = (...set) => runText(line, set).protocols.coap.metrics.lifeDays.firstDead;
    const outage = "faults=[{ who: gateways, at: 15 d, for: 6 d }]";
    const direct = lifeOf(outage, DIRECT);
    expect(Math.abs(lifeOf(outage, "lifetime=followed") / direct - 1)).toBeLessThan(0.03);
    expect(lifeOf("lifetime=followed") / direct).toBeGreaterThan(1.1);
  });

  it("get no warning for lying beyond the ordinary run", () => {
    const faults = "faults=[{ who: node-2, at: 7 d }, { who: gateways, every: 9 d, for: 1 h }]";
    const isAboutFaults = (code) => code.startsWith("fault-");
    expect(codesOf(resultOf(faults).diagnostics).filter(isAboutFaults)).toEqual([]);
    expect(codesOf(resultOf(faults, PROJECTED).diagnostics).filter(isAboutFaults)).toHaveLength(2);
  });

  it("add a node whose death is dated on the network's calendar", () => {
    const { lifeDays, deadByDays } = metricsOf("faults=[{ kind: added, who: node-1, at: 1 d }]");
    expect([lifeDays.firstDead, lifeDays.lastDead]).toEqual([deadByDays.p0, deadByDays.p100]);
  });

  it("that cut off a node from the start leave a service lifetime of 0, with a warning", () => {
    const result = resultOf("faults=[{ kind: partition, who: node-2, at: 0 s }]");
    expect(result.protocols["send-all"].metrics.serviceDays.tenthLost).toBe(0);
    expect(codesOf(result.diagnostics)).toContain("never-served");
    expect(codesOf(resultOf().diagnostics)).not.toContain("never-served");
  });

  it("destroy a node on their date, which ends its service but is no battery life", () => {
    const { lifeDays, serviceDays, deadByDays } = metricsOf("faults=[{ who: node-2, at: 7 d }]");
    expect(deadByDays.p0).toBe(7);
    expect(serviceDays.tenthLost).toBeCloseTo(7, 1);
    expect(lifeDays.firstDead).toBeGreaterThan(14);
  });
});

describe("the limits of skipping", () => {
  it("simulate ten cycles of slow fading", () => {
    const fading = (time) => metricsOf(`channel.slowFading={ deviation: 1 dB, correlationTime: ${time} }`);
    expect(fading("1 d").simulatedDays).toBeGreaterThan(10);
    expect(fading("1 h").simulatedDays).toBeLessThan(10);
  });

  it.each(["office", "open-field"])("allow skips under the fading of the environment %s", (name) => {
    const { simulatedDays, followedDays } = metricsOf(`channel={ environment: ${name} }`, "battery=cr2032");
    expect(simulatedDays / followedDays).toBeLessThan(0.1);
  });

  it("do not miss a module's weekly task", () => {
    const weekly = defineProtocol({
      summary: "Sends a burst once a week.",
      needs: { broadcast: true },
      node(host) {
        let left = 0;
        return {
          start: () => host.isGateway || host.setTimer(0, 7 * 86_400e6),
          onTimer(timer) {
            if (timer === 0) {
              left = 300;
              host.setTimer(0, 7 * 86_400e6);
            }
            host.broadcast(new Uint8Array(50), 0);
            if (--left > 0) host.setTimer(1, 2e6);
          },
        };
      },
    });
    const lifeOf = (lifetime) => {
      const text = `title: Weekly
duration: 3 h
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 2 s } }
battery: { kind: linear, capacity: 150 mAh }
sensor: { kind: vibration, every: 1 h }
`;
      const { scenario, text: files } = loadScenario({ text }, { protocols: { weekly }, set: [lifetime] });
      return run(scenario, files).result.protocols.weekly.metrics;
    };
    const [followed, direct, projected] = ["lifetime=followed", DIRECT, PROJECTED].map(lifeOf);
    expect(followed.simulatedDays).toBeGreaterThan(68);
    expect(Math.abs(followed.lifeDays.firstDead / direct.lifeDays.firstDead - 1)).toBeLessThan(0.05);
    expect(projected.lifeDays.firstDead / direct.lifeDays.firstDead).toBeGreaterThan(1.5);
  });

  it("forbid skips with solar panels, which is announced before the run", () => {
    const set = [
      "battery={ kind: linear, capacity: 10 mAh, solar: { panel: 1 mW, latitude: 48, clearness: 50 % } }",
      "lifetime.horizon=6 d",
    ];
    const [announced] = workloadWarnings(scenarioOf(LEAVES, set));
    expect(announced).toMatchObject({ code: "life-without-skips", values: { spanDays: 6 } });
    expect(metricsOf(...set)).toMatchObject({ simulatedDays: 6, followedDays: 6, deadByDays: {} });
    expect(workloadWarnings(scenarioOf(LEAVES))).toEqual([]);
  });
});

describe("lifetime: followed is refused", () => {
  it.each([
    ["without batteries", ["nodes.mains=[node-1, node-2, node-3, node-4]", "radio=ieee802154"], ["lifetime"]],
    ["with a horizon within the run", ["lifetime.horizon=0.1 d"], ["lifetime", "horizon"]],
  ])("%s", (_, set, path) => {
    const error = errorOf(() => resultOf(...set));
    expect(error).toBeInstanceOf(SetupError);
    expect(error.path).toEqual(path);
  });

  it("in a fork", () => {
    const forks = [{ atUs: 2 * 3600e6, scenario: scenarioOf(LEAVES, ["seed=2"]) }];
    expect(errorOf(() => buildForked(scenarioOf(LEAVES), () => "", forks)).path).toEqual(["lifetime"]);
  });
});

describe("the stated error of skips", () => {
  const errorWith = (...set) => findSkipError(scenarioOf(LEAVES, set).settings);

  it("is that of the most similar networks", () => {
    expect(errorWith()).toBe(SKIP_ERRORS.steady);
    expect(errorWith("routing=rpl")).toBe(SKIP_ERRORS.rpl);
    expect(errorWith("faults=[{ who: gateways, every: 30 d, for: 1 h }]")).toBe(SKIP_ERRORS.faults);
  });

  it("is absent where nothing is skipped", () => {
    expect([errorWith(DIRECT), errorWith(PROJECTED)]).toEqual([undefined, undefined]);
  });
});
