// Checks of a scenario before it runs. `runLog(lines, overrides)` runs one sensor that replays LOG to a gateway, with further lines
// of YAML and overrides as `--set` takes them.

import { describe, expect, it } from "vitest";
import { createBernoulli } from "../../../models/link/loss-catalogue.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import { PartitionError } from "../../../src/run/base/setup-error.ts";
import { checkAddressCount, checkAddresses } from "../../../src/run/checks/checks.ts";
import type { RunResult } from "../../../src/run/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { textsOf } from "../../support/diagnostics.ts";
import { hasKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { setupErrorOf } from "../setup-errors.ts";

const MINUTES = 60;
/** A one-hour log with one value per minute. */
const LOG = [
  "timestamp,value",
  ...Array.from({ length: MINUTES }, (_, k) => `${1704067200 + 60 * k},${20 + (k % 10)}`),
].join("\n");
const WINDOWS = JSON.stringify([["2024-01-01T00:10:00Z", "2024-01-01T00:20:00Z"]]);
const NO_LOG = ["sensor={ kind: vibration, every: 1 min }", "duration=1 h"];

function runLog(lines: string, set: readonly string[] = []): RunResult {
  const text = `title: log
nodes: { count: 1, gateways: 1, bootSpread: 0 s }
topology: { kind: line }
sensor: { kind: csv, file: log.csv }
protocols: { send-all: }
${lines}`;
  return run(scenarioOf(text, set), (path) => (path.endsWith(".json") ? WINDOWS : LOG)).result;
}

describe.runIf(hasKind("csv"))("a run longer than its log", () => {
  const warningsWith = (set: readonly string[]) =>
    runLog("", ["nodes.samplingPhase=aligned", ...set]).diagnostics.filter(({ code }) => code === "log-ends-early");

  it("gets a warning with the time at which sampling ends", () => {
    const logEnds = (logMin: number, unsampledMin: number) => [
      { code: "log-ends-early", values: { logUs: logMin * 60e6, unsampledUs: unsampledMin * 60e6 } },
    ];
    expect(warningsWith(["duration=4 h"])).toMatchObject(logEnds(60, 180));
    expect(warningsWith(["duration=2 d", "sensor.speedup=60"])).toMatchObject(logEnds(1, 48 * 60 - 1));
  });

  it("gets no warning within one period of the log's end, or if the log sets the duration", () => {
    expect(warningsWith(["duration=61 min"])).toEqual([]);
    expect(warningsWith(["duration=61.1 min"])).toHaveLength(1);
    expect(warningsWith(["duration=30 min"])).toEqual([]);
    expect(warningsWith([])).toEqual([]);
    expect(warningsWith(["nodes.bootSpread=30 min"])).toEqual([]);
  });
});

describe.runIf(hasKind("csv"))("the assumptions of a log", () => {
  const assumptionsWith = (...set: string[]) => runLog("", set).assumptions.join("\n");

  it("state that nodes share it", () => {
    expect(assumptionsWith("nodes.count=3")).toMatch(/\b3 nodes.*offsets/);
    expect(assumptionsWith()).not.toContain("offsets");
  });

  it("state that no alarm is defined if there is neither a limit nor a list of events", () => {
    const remedy = /audience\.alarm.*sensor\.windows/;
    expect(assumptionsWith()).toMatch(remedy);
    for (const known of ["sensor.windows=w.json", "sensor.truth={ change: 3, hold: 1 min }", "audience.alarm.above=25"])
      expect(assumptionsWith(known)).not.toMatch(remedy);
  });
});

describe("a transmit power", () => {
  it.each([
    { board: "nrf52840", maxDbm: 8, tooHighDbm: 8.5 },
    { board: "telosb", maxDbm: 0, tooHighDbm: 1 },
  ])("above the maximum of the $board is rejected", ({ board, maxDbm, tooHighDbm }) => {
    const power = (dBm: number) => runLog("", [...NO_LOG, `nodes.board=${board}`, `radio.txPower=${dBm} dBm`]);
    expect(setupErrorOf(() => power(tooHighDbm))).toMatchObject({
      path: ["radio", "txPower"],
      found: `${tooHighDbm} dBm`,
      expected: expect.stringMatching(` ${maxDbm} dBm.*${board}`),
    });
    // The maximum is accepted, with a warning because ideal links draw no transmit current.
    expect(textsOf(power(maxDbm))).toEqual([expect.stringMatching(/^radio\.txPower /)]);
  });
});

describe("tree routing", () => {
  it("is rejected if there are subscribers other than the gateway", () => {
    const tree = (audience: string | number) =>
      runLog(`audience: ${audience}`, [...NO_LOG, "nodes.count=3", "protocols.send-all.route=tree"]);
    for (const audience of ["all", 2])
      expect(setupErrorOf(() => tree(audience)).path).toEqual(["protocols", "send-all", "route"]);
    expect(Object.keys(tree("sink").protocols)).toEqual(["send-all"]);
  });
});

describe("16-bit short addresses", () => {
  /** A star of `order` nodes with node 0 at its centre. */
  const star = (order: number) => ({
    kind: "links" as const,
    graph: { order, neighbours: [Array.from({ length: order - 1 }, (_, i) => i + 1), ...Array(order - 1).fill([0])] },
    shared: true,
    latencyUs: [1, 1] as const,
    bitRate: Number.POSITIVE_INFINITY,
    headerBytes: 0,
    loss: createBernoulli(0),
    retries: 0,
    queueFrames: 1,
    transmitPowerDbm: 0,
  });
  const around = (order: number) => Array.from({ length: order }, (_, vertex) => ({ isGateway: vertex === 0 }));

  it("suffice for 65,534 nodes around one gateway, and no more are accepted", () => {
    expect(() => checkAddresses(createMedium(star(65_534)), around(65_534))).not.toThrow();
    expect(() => checkAddresses(createMedium(star(65_535)), around(65_535))).toThrow("65535 nodes");
  });

  it("are checked from the numbers of nodes: one address space per gateway, but one in total with RPL", () => {
    const check =
      ({ sensors, gateways, routing = undefined }) =>
      () =>
        checkAddressCount(sensors, gateways, routing);
    for (const gateways of [1, 2, 7]) {
      const most = gateways * 65_534 - gateways;
      expect(check({ sensors: most, gateways })).not.toThrow();
      expect(check({ sensors: most + 1, gateways })).toThrow("short addresses");
    }
    expect(check({ sensors: 1e6, gateways: 0 })).not.toThrow();
    expect(check({ sensors: 70_000, gateways: 2, routing: "known" })).not.toThrow();
    expect(check({ sensors: 70_000, gateways: 2, routing: "rpl" })).toThrow(/rpl.* 70002 nodes/);
  });

  it("are checked before anything is built, also for radios", () => {
    // All nodes are out of range here, so computing the links first would give a different error.
    const field = `title: field
nodes: { count: 100000, placement: { kind: line, spacing: 100 km } }
radio: ieee802154
sensor: { kind: vibration }
protocols: { send-all: }
`;
    const built = (set: readonly string[]) => run(scenarioOf(field, ["duration=1 s", ...set]), () => "");
    expect(() => built([])).toThrow(/^nodes\.gateways: .*100000 nodes.* 65534/);
    expect(() => built(["nodes.count=50", "outOfRange=refuse"])).toThrow(PartitionError);
  });
});

it("a board without the scenario's radio is rejected, with a list of boards that have it", () => {
  const placed = (board: string) => `title: placed
duration: 1 min
nodes: { count: 1, board: ${board}, placement: { kind: line, spacing: 5 m } }
sensor: { kind: vibration }
protocols: { send-all: }`;
  expect(setupErrorOf(() => run(scenarioOf(placed("t-beam")), () => ""))).toMatchObject({
    path: ["nodes", "board"],
    found: expect.stringMatching(/^t-beam.*ieee802154/),
    expected: expect.stringMatching(/: nrf52840, telosb or rak4631$/),
  });
  expect(run(scenarioOf(placed("rak4631")), () => "").result.protocols["send-all"]).toBeDefined();
});
