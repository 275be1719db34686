// Recovery awaits only a node that lost something to the fault. Each loss has a twin in which nothing is lost.
import { describe, expect, it } from "vitest";
import { runToEnd } from "../../../src/run/base/slices.ts";
import { runProtocol } from "../../../src/run/phases/protocol-run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

// gateway, node-1, node-2, node-3. The readings are constant, so a node is quiet after its first message.
const SITE = `
duration: 2 h
reporting: { silence: off }
nodes: { count: 3, gateways: 1 }
topology: { kind: line, gateway: first, link: { kind: ideal, latency: 5 ms } }
sensor: { kind: episodes, every: 10 s, noise: 0.01, episode: { every: 1000 d, lasts: 20 min, magnitude: [20, 25] } }`;
const PROTOCOLS = {
  mqtt: "mqtt-deadband: { delta: 5, keepAlive: 0 s }",
  "mqtt-sn": "mqtt-sn: { delta: 5, keepAlive: 0 s, qos: 0 }",
  tree: "deadband: { delta: 5, heartbeat: 1000 d, route: tree }",
  flood: "deadband: { delta: 5, heartbeat: 1000 d, route: flood }",
};
const NOTHING_LOST = { timeS: 0, unheard: 0 };
const never = (unheard: number) => ({ timeS: null, unheard });
const within = (leastS: number, mostS: number) => ({
  timeS: expect.toSatisfy((timeS) => timeS > leastS && timeS < mostS),
  unheard: 0,
});

/** Makes a node report within 10 s. */
const update = (at: string, who = "node-3") => ({
  kind: "sensor-drift",
  who,
  at,
  offset: 10,
  within: "0 s",
  recovery: "ignored",
});
const cut = (at: string, lasts?: string) => ({ kind: "partition", who: "node-3", at, for: lasts });

/** @param spoil plants a bug in each node */
function simulate(
  protocol: string,
  faults: readonly object[],
  set: readonly string[] = [],
  spoil = (_node, _host) => {},
) {
  const built = build(
    scenarioOf(`${SITE}\nprotocols: { ${protocol} }\nfaults: ${JSON.stringify(faults)}`, set),
    () => "",
  );
  const [one] = built.protocols;
  const create = (host) => {
    const node = one.protocol.create(host);
    spoil(node, host);
    return node;
  };
  const { metrics } = runToEnd(runProtocol(built, { ...one, protocol: { ...one.protocol, create } })).result;
  return { timeS: metrics.recoveryS, unheard: metrics.unheardAfterFaults };
}

describe.each(Object.entries(PROTOCOLS))("%s", (name, protocol) => {
  const recover = (faults: readonly object[], ...set: string[]) => simulate(protocol, faults, set);
  const hasSessions = name.startsWith("mqtt");
  const updates = [update("30 min"), update("61 min")];

  it("awaits a node that lost a message", () => {
    // TCP repeats the update; the others wait for the next one.
    const lost = recover([...updates, cut("30 min", "1 min")]);
    expect(lost).toEqual(name === "mqtt" ? within(0, 120) : within(1800, 1811));
    expect(recover([updates[0], cut("30 min", "1 min")])).toEqual(name === "mqtt" ? lost : never(1));
    expect(recover([...updates, cut("20 min", "1 min")])).toEqual(NOTHING_LOST);
  });

  it("counts from the fault that caused the loss", () => {
    const harmful = [...updates, cut("30 min", "1 min")];
    expect(recover([...harmful, cut("20 min", "1 min"), cut("50 min", "1 min")])).toEqual(recover(harmful));
  });

  it("does not blame a fault for a message that is lost without it too", () => {
    const background = { ...cut("30 min", "1 min"), recovery: "ignored" };
    expect(recover([...updates, background, cut("20 min", "1 min")])).toEqual(NOTHING_LOST);
  });

  it("awaits a node that lost its state, but not those behind it", () => {
    const reboot = { who: "node-1", at: "30 min", for: "1 min" };
    expect(recover([reboot])).toEqual(within(0, 11));
    expect(recover([{ ...reboot, kind: "partition" }])).toEqual(NOTHING_LOST);
    expect(recover([{ ...reboot, memory: "kept" }])).toEqual(hasSessions ? within(0, 11) : NOTHING_LOST);
  });

  it("awaits a quiet node that lost its route", () => {
    expect(recover([{ who: "node-1", at: "30 min" }])).toEqual(never(2));
    expect(recover([{ who: "node-3", at: "30 min" }])).toEqual(NOTHING_LOST);
    // A flood takes the other way round a ring, and a static route does not.
    const ring = recover([{ who: "main-relay", at: "30 min" }], "topology.kind=ring");
    expect(ring).toEqual(name === "flood" ? NOTHING_LOST : never(1));
  });

  it("never recovers from a lasting split, even if nothing is sent", () => {
    expect(recover([cut("30 min")])).toEqual(never(1));
    expect(recover([{ who: "gateways", at: "30 min" }])).toEqual(never(3));
    if (name !== "tree") expect(recover([update("10 min", "all"), cut("30 min")], "audience=all")).toEqual(never(3));
    expect(recover([cut("30 min", "1 h")])).toEqual(NOTHING_LOST);
    expect(recover([{ ...cut("30 min"), from: ["node-1"] }])).toEqual(NOTHING_LOST);
  });

  it("awaits a node that lost its session, if it has one", () => {
    const reboot = { who: "gateways", at: "30 min", for: "1 min" };
    expect(recover([reboot])).toEqual(hasSessions ? never(3) : NOTHING_LOST);
    // MQTT's next message meets a reset. MQTT-SN's gateway discards it in silence, and at QoS 0 only a ping would tell.
    const afterUpdate = { mqtt: within(1800, 1811), "mqtt-sn": never(3) }[name] ?? NOTHING_LOST;
    expect(recover([reboot, update("61 min", "all")])).toEqual(afterUpdate);
    expect(recover([{ ...reboot, kind: "jammed" }])).toEqual(NOTHING_LOST);
    expect(recover([{ ...reboot, memory: "kept" }])).toEqual(name === "mqtt" ? never(3) : NOTHING_LOST);
  });
});

it("does not take heartbeats that a reboot has shifted for lost ones", () => {
  const jams = { kind: "jammed", who: "all", every: "5 min", for: "1 ms" };
  const reboot = { who: "node-3", at: "15 min", for: "1 min" };
  expect(simulate("deadband: { delta: 5, heartbeat: 10 min }", [reboot, jams])).toEqual(within(0, 11));
});

describe("a bug that a harmless fault sets off", () => {
  const wrap = { kind: "uptime-wrap", who: "node-3", at: "30 min" };
  /** Stops calling a handler once the uptime has wrapped. */
  const stall = (handler: string) => (node, host) => {
    const [handle, bootMs] = [node[handler].bind(node), host.uptimeMs()];
    node[handler] = (...values) => host.uptimeMs() >= bootMs && handle(...values);
  };

  it.each([
    ["withholds an update", PROTOCOLS.tree, [wrap, update("40 min")], "onSample"],
    ["stops the keep-alives", "mqtt-sn: { delta: 5, keepAlive: 5 min, qos: 0 }", [wrap], "onTimer"],
  ])("is found if it %s", (_, protocol, faults, handler) => {
    expect(simulate(protocol, faults, [], stall(handler))).toEqual(never(1));
    expect(simulate(protocol, faults)).toEqual(NOTHING_LOST);
  });
});

it("runs no control if the longest wait follows an evident loss", () => {
  const countRuns = (fault: object) => {
    let runs = 0;
    simulate("send-all: {}", [fault], [], (_, host) => (runs += Number(host.isGateway)));
    return runs;
  };
  expect(["1 min", "1 ms"].map((lasts) => countRuns({ kind: "jammed", who: "all", at: "1 h", for: lasts }))).toEqual([
    1, 2,
  ]);
});

it("does not take the last packets of a deaf node for its recovery", () => {
  const deaf = { kind: "jammed", who: "node-3", at: "30 min" };
  expect(simulate("mqtt: {}", [deaf])).toEqual(never(1));
  // Datagrams need no answer.
  expect(simulate("send-all: { route: tree }", [deaf]).unheard).toBe(0);
});

it("waits for a rebooted node's first message, whether or not its protocol connects first", () => {
  const timesS = Object.values(PROTOCOLS).map(
    (one) => simulate(one, [{ who: "node-1", at: "30 min", for: "1 min" }]).timeS,
  );
  expect(Math.min(...timesS)).toBeGreaterThan(0.5);
  expect(Math.max(...timesS) - Math.min(...timesS)).toBeLessThan(0.1);
});
