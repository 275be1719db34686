// `recoveryS` is the time from the end of a fault until every live node that lost something has been heard again; `unheardAfterFaults`
// counts the nodes that never were. `isMet` is the result of the expectation "recovers within 1 min".
import { describe, expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const SEND_ALL = {
  protocol: "send-all",
  settings: "",
  duration: "30 min",
  sensor: "{ kind: vibration, every: 1 min }",
};

/** One protocol over links without loss. */
const recovered = (
  faults: readonly object[],
  { protocol, settings, duration, sensor } = SEND_ALL,
  set: string[] = [],
) => {
  const text = `
title: Recovery
duration: ${duration}
nodes: { count: 4 }
topology: { kind: line, link: ideal }
sensor: ${sensor}
protocols: { ${protocol}: { ${settings} } }
faults: ${JSON.stringify(faults)}
expect: recovers within 1 min`;
  const { protocols, expectations } = runText(text, set);
  const { recoveryS, unheardAfterFaults } = protocols[protocol]!.metrics;
  return { recoveryS, unheardAfterFaults, isMet: expectations![0]!.isMet };
};

describe("recovery", () => {
  it("lasts until a message from the node has arrived again", () => {
    const { recoveryS, ...others } = recovered([{ who: ["node-1"], at: "10 min", for: "2 min" }]);
    expect(others).toEqual({ unheardAfterFaults: 0, isMet: true });
    expect(recoveryS).toBeGreaterThan(0);
    expect(recoveryS).toBeLessThanOrEqual(60);
  });

  it("excludes permanently failed nodes, and counts the nodes that they cut off", () => {
    // The gateway is in the middle of the line: node-1 is at an end, and node-2 relays for it.
    const without = (node: string) => recovered([{ who: [node], at: "10 min" }]);
    expect(without("node-1")).toMatchObject({ unheardAfterFaults: 0, isMet: true });
    expect(without("node-2")).toEqual({ recoveryS: null, unheardAfterFaults: 1, isMet: false });
  });

  it("is null without faults, and if the last fault outlasts the run", () => {
    const unknown = { recoveryS: null, unheardAfterFaults: null, isMet: false };
    expect(recovered([])).toEqual(unknown);
    expect(recovered([{ who: ["node-1"], at: "10 min", for: "20 min" }])).toEqual(unknown);
  });

  // A sensor with practically nothing to report.
  const quietSensor = {
    duration: "4 h",
    sensor:
      "{ kind: episodes, every: 1 min, noise: 0.01, episode: { every: 1000 d, lasts: 20 min, magnitude: [20, 25] } }",
  };
  const reboot = { who: "gateways", at: "100 min", for: "1 min" };

  it.each(["mqtt-deadband", "mqtt-sn", "coap"])(
    "counts the keep-alives of %s when there is nothing to report",
    (protocol) => {
      const { recoveryS, unheardAfterFaults } = recovered([reboot], { protocol, settings: "delta: 5", ...quietSensor });
      expect(unheardAfterFaults).toBe(0);
      expect(recoveryS).toBeLessThanOrEqual(3600);
      // Without keep-alives nothing arrives, and recovery is not assumed.
      if (protocol !== "mqtt-deadband") return;
      const silent = recovered([reboot], { protocol, settings: "delta: 5", ...quietSensor }, ["reporting.silence=off"]);
      expect(silent).toMatchObject({ recoveryS: null, unheardAfterFaults: 4 });
    },
  );

  it("is that of the worst fault, not of the last", () => {
    const deadband = { protocol: "deadband", settings: "delta: 5, heartbeat: 20 min", ...quietSensor };
    const [late, soon] = ["10 min", "95 min"].map((at) => ({ kind: "jammed", who: "all", at, for: "20 min" }));
    const [first, second] = [late, soon].map((fault) => recovered([fault], deadband).recoveryS!);
    expect(Math.abs(first! - second!)).toBeGreaterThan(60);
    expect(recovered([late, soon], deadband).recoveryS).toBeCloseTo(Math.max(first!, second!));
  });

  it("skips faults with recovery: ignored, and time during which no gateway is up", () => {
    const outage = { who: "gateways", at: "11 min", for: "12 min" };
    const { recoveryS } = recovered([
      { who: ["node-1"], at: "10 min", for: "2 min" },
      { ...outage, recovery: "ignored" },
    ]);
    expect(recoveryS).toBeLessThanOrEqual(60);
    expect(recovered([{ ...outage, recovery: "ignored" }]).unheardAfterFaults).toBeNull();
  });
});

describe("recovery with several receivers", () => {
  const SITE = `
duration: 30 min
nodes: { count: 6, gateways: 0 }
topology: { kind: line, link: ideal }
sensor: { kind: vibration, every: 10 s }
audience: all
protocols: { send-all: { ttl: 8 } }`;
  const simulate = (faults: readonly object[], ...set: string[]) => {
    const { result } = run(scenarioOf(SITE, [`faults=${JSON.stringify(faults)}`, ...set]), () => "");
    return { ...result.protocols["send-all"].metrics, diagnostics: result.diagnostics };
  };
  const split = { kind: "partition", who: ["node-1", "node-2", "node-3"], at: "1 min" };
  const reboot = { who: ["node-2"], at: "10 min", for: "1 min" };
  const SHORT_TTL = "protocols.send-all.ttl=2";
  const NOTHING_LOST = { unheardAfterFaults: 0, recoveryS: 0 };
  const RECOVERED = { unheardAfterFaults: 0, recoveryS: expect.toSatisfy((timeS) => timeS > 0 && timeS < 11) };

  it.each(["0 s", "1 min"])("never ends after a permanent split at %s, which the warning names", (at) => {
    const { diagnostics, ...metrics } = simulate([{ ...split, at }]);
    expect(metrics).toMatchObject({ recoveryS: null, unheardAfterFaults: 6 });
    expect(diagnostics.find(({ code }) => code === "low-pdr").values).toMatchObject({
      fault: "partition",
      nodes: split.who,
    });
    expect(simulate([{ ...split, at, for: "5 min" }])).toMatchObject(RECOVERED);
  });

  it("does not blame a brief partition for lossy links", () => {
    const { diagnostics } = simulate([{ ...split, for: "10 s" }], "topology.link={ loss: 60 % }");
    expect(diagnostics.find(({ code }) => code === "low-pdr").values.fault).toBeUndefined();
  });

  it("lasts until the last subscriber hears", () => {
    const deaf = { kind: "jammed", who: ["node-6"], at: "10 min", for: "6 min", recovery: "ignored" };
    expect(simulate([reboot, deaf]).recoveryS).toSatisfy((timeS) => timeS > 300 && timeS < 311);
  });

  it.each([SHORT_TTL, "audience={ who: all, hops: 2 }"])("awaits only those in reach, with %s", (reach) => {
    expect(simulate([reboot], reach)).toMatchObject(RECOVERED);
    // The ends of the line never reached the other half.
    expect(simulate([split], reach).unheardAfterFaults).toBe(4);
  });

  it("does not await a subscriber that hears only by chance", () => {
    const fringe = { kind: "jammed", who: ["node-6"], at: "0 s", share: "98 %", recovery: "ignored" };
    expect(simulate([reboot, fringe])).toMatchObject(RECOVERED);
    expect(simulate([reboot, { ...fringe, share: "70 %" }]).recoveryS).toBeGreaterThan(11);
  });

  it("does not await a subscriber while it is down", () => {
    const down = { who: ["node-6"], at: "11 min" };
    for (const fault of [down, { ...down, for: "10 min" }]) expect(simulate([reboot, fault])).toMatchObject(RECOVERED);
  });

  it("leaves out a node that is unheard without the fault too", () => {
    const isolated = { kind: "partition", who: ["node-6"], at: "0 s" };
    expect(simulate([reboot, { ...isolated, recovery: "ignored" }])).toMatchObject(RECOVERED);
    expect(simulate([reboot, isolated]).unheardAfterFaults).toBe(6);
  });

  it("counts all gateways as one", () => {
    const deaf = (who) =>
      simulate([{ kind: "jammed", who, at: "5 min" }], "nodes.gateways=2", "topology.kind=complete");
    expect(deaf(["gateway-1"])).toMatchObject(NOTHING_LOST);
    expect(deaf("gateways").unheardAfterFaults).toBe(6);
  });

  it("awaits each fixed destination", () => {
    const sending = (to: string) =>
      simulate(
        [split],
        "sensor=null",
        "audience=null",
        "protocols.send-all.route=flood",
        `traffic={ kind: periodic, every: 10 s, size: 12 B, from: [node-1], to: ${to} }`,
      );
    expect(sending("[node-2, node-3]")).toMatchObject(NOTHING_LOST);
    expect(sending("[node-2, node-4]").unheardAfterFaults).toBe(1);
  });
});
