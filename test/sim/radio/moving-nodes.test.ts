/** Moving nodes on each radio. Tracks run along the x axis, and node 0 is the walker. */
import { describe, expect, it } from "vitest";
import { boardRadio } from "../../../models/board/board.ts";
import type { Observer } from "../../../sim/observer.ts";
import { AT_ONCE, NEVER } from "../../../sim/phy.ts";
import { isRequest } from "../../../sim/protocol/baseline/bluetooth-mesh/packet.ts";
import { SCAN_US } from "../../../sim/radio/wifi/standard.ts";
import { run } from "../../../src/run/run.ts";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { ifKind } from "../../support/kinds.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";
import { runScripts, type Script } from "./ieee802154/bare/harness.ts";

interface Site {
  /** The walker stands if there is one point. */
  readonly track: readonly (readonly [timeS: number, xM: number])[];
  readonly gatewaysM?: readonly number[];
  readonly fading?: string;
  readonly set?: readonly string[];
}

/** A scenario and its files. */
function inputsOf(yaml: string, { track, gatewaysM = [0], fading = "none", set }: Site) {
  const places = ["name,x,y", `walker,${track[0][1]},0`, ...gatewaysM.map((xM, i) => `g${i},${xM},0`)];
  const tracks = [track.map(([timeS, xM]) => `${timeS} ${xM} 0`).join(" ")];
  const text = `
title: walker
outOfRange: simulate
nodes:
  bootSpread: 0 s
  placement: { kind: file, path: places.csv, gatewayNodes: [${gatewaysM.map((_, i) => `g${i}`)}] }
  ${track.length > 1 ? "mobility: { kind: file, path: tracks.txt }" : ""}
channel: { environment: office, pathLoss: { shadowing: 0 dB, asymmetry: 0 dB }, fading: ${fading}, slowFading: { deviation: 0 dB } }
${yaml}`;
  return [scenarioOf(text, set), (path: string) => (path.endsWith("tracks.txt") ? tracks : places).join("\n")] as const;
}

function simulate(yaml: string, site: Site, observer: Observer = {}) {
  const deliveries: { node: number; atS: number }[] = [];
  const log: Observer = {
    delivered: (node, _origin, _ms, _value, _hops, atUs) => deliveries.push({ node, atS: atUs / 1e6 }),
  };
  const { result } = run(...inputsOf(yaml, site), { observers: () => [log, observer] });
  const between = (fromS: number, toS: number) => deliveries.filter(({ atS }) => atS >= fromS && atS < toS);
  return { metrics: Object.values(result.protocols)[0].metrics, between };
}

const traffic = (every: string) => `traffic: { kind: periodic, every: ${every}, size: 8 B }`;

describe("a node that walks away from a gateway", () => {
  it.each([
    ["{ kind: ieee802154, listening: always-on }", [10, 100, 170]],
    ["{ kind: lora, preset: ShortFast }", [100, 4000, 7000]],
    ["{ kind: wifi, sleep: off }", [20, 300, 500]],
    ["{ kind: ble, events: 1 }", [10, 40, 60]],
  ])("has the PDR of a standing node at each distance, with %s", (radio, distancesM) => {
    const yaml = `duration: 3000 s\nradio: ${radio}\n${traffic("10 s")}\nprotocols: { send-all: { route: flood } }`;
    const pdr = ({ between }: ReturnType<typeof simulate>, stop: number) =>
      between(1000 * stop, 1000 * stop + 900).length / 90;
    const track = distancesM.flatMap(
      (xM, stop) =>
        [
          [1000 * stop, xM],
          [1000 * stop + 900, xM],
        ] as const,
    );
    // Exactly 90 messages per stop.
    const site = { fading: "rayleigh", set: ["nodes.clockDrift=0 ppm"] };
    const walking = simulate(yaml, { ...site, track });
    const standing = distancesM.map((xM, stop) => pdr(simulate(yaml, { ...site, track: [[0, xM]] }), stop));
    // Both meet the same fades, so only rounding can decide a frame differently.
    for (const [stop, expected] of standing.entries())
      expect(Math.abs(pdr(walking, stop) - expected)).toBeLessThan(0.025);
    expect(standing[0] - standing[1]).toBeGreaterThan(0.1);
    expect(standing[1] - standing[2]).toBeGreaterThan(0.1);
  });
});

/** From one gateway to another that is far out of range, between 100 s and 110 s. */
const CROSSING: Site = {
  gatewaysM: [0, 3000],
  track: [
    [100, 10],
    [110, 2990],
  ],
};

describe("a Wi-Fi station", () => {
  const yaml = (sleep: string, protocol: string) =>
    `duration: 600 s\nradio: { kind: wifi, sleep: ${sleep} }\n${traffic("60 s")}\nprotocols: { ${protocol}: }`;

  it.each(["deep", "light", "off"])("finds the next access point, with sleep %s", (sleep) => {
    expect(simulate(yaml(sleep, "mqtt"), CROSSING).between(0, 600)).toHaveLength(10);
  });

  it("pays for one scan before its first frame to the new access point", () => {
    const firstFrame = (site: Site) => {
      const frames: { startUs: number; to: number }[] = [];
      const frameOnAir: Observer["frameOnAir"] = (node, startUs, _us, _bytes, to) =>
        node === 0 && frames.push({ startUs, to });
      simulate(yaml("deep", "mqtt"), site, { frameOnAir });
      const first = frames.find(({ startUs }) => startUs > 110e6)!;
      return {
        ...first,
        ...simulate(yaml("deep", "mqtt"), { ...site, set: [`duration=${first.startUs / 1e6} s`] }).metrics,
      };
    };
    const [roaming, standing] = [firstFrame(CROSSING), firstFrame({ ...CROSSING, track: [[0, 10]] })];
    expect([standing.to, roaming.to]).toEqual([1, 2]);
    expect(roaming.startUs - standing.startUs).toBe(SCAN_US);
    const { board } = buildWorld(...inputsOf(yaml("deep", "mqtt"), CROSSING)).world.nodes[0];
    const scanC = (boardRadio(board, "wifi").receiveA * SCAN_US) / 1e6;
    expect((roaming.energyJ - standing.energyJ) / board.supplyV / scanC).toBeCloseTo(1, 1);
  });
});

it.each([
  ["wifi", "mqtt"],
  ["{ kind: lora, preset: DR5 }", "lorawan"],
  ["{ kind: ieee802154, listening: tsch }\nrouting: rpl", "send-all"],
])("delivers from a node that starts out of range, with %s", (radio, protocol) => {
  const yaml = `duration: 30 min\nradio: ${radio}\n${traffic("60 s")}\nprotocols: { ${protocol}: }`;
  const { between } = simulate(yaml, {
    gatewaysM: [-30_000, 0],
    track: [
      [100, 30_000],
      [200, 10],
    ],
  });
  expect(between(0, 150)).toEqual([]);
  expect(between(1500, 1800).length).toBeGreaterThanOrEqual(4);
});

it("backs ADR off until a LoRaWAN device that has left is received again", () => {
  const yaml = `duration: 30 h\nradio: { kind: lora, preset: DR5, adaptive: true }\n${traffic("5 min")}\nprotocols: { lorawan: }`;
  const { between } = simulate(yaml, {
    track: [
      [10_000, 50],
      [10_100, 5000],
    ],
  });
  expect(between(10_100, 15_000).length).toBe(0);
  expect(between(105_000, 108_000).length).toBeGreaterThan(5);
});

describe("Bluetooth LE", () => {
  it("delivers a message once to each gateway that its advertising events pass", () => {
    const yaml = `duration: 600 s\nradio: { kind: ble, events: 10, interval: 10 s }\n${traffic("100 s")}\nprotocols: { send-all: { route: flood } }`;
    const track = Array.from({ length: 60 }, (_, i) => [10 * i, i % 4 < 2 ? 10 : 990] as const);
    const receivers: number[][] = [];
    simulate(
      yaml,
      { gatewaysM: [0, 1000], track },
      {
        frameOnAir: (node) => node === 0 && receivers.push([]),
        frameOutcome: (node, from, _atUs, outcome) =>
          from === 0 && outcome === "received" && receivers.at(-1)!.push(node),
      },
    );
    expect(receivers.slice(0, 4).map((nodes) => nodes.sort())).toEqual(new Array(4).fill([1, 2]));
  });

  it("lets a Low Power node request a Friend at the start, and again when it has lost it", () => {
    const yaml = `duration: 200 s\nradio: ble\n${traffic("60 s")}\nprotocols: { bluetooth-mesh: { poll: 10 s } }`;
    const steps: (number | "request")[] = [];
    simulate(
      yaml,
      { ...CROSSING, set: ["nodes.mains=relays"] },
      {
        frameOnAir(node, _startUs, _us, _bytes, to, frame) {
          const step = isRequest(frame) ? "request" : to;
          if (node === 0 && step !== -1 && step !== steps.at(-1)) steps.push(step);
        },
      },
    );
    expect(steps).toEqual(["request", 1, "request", 2]);
  });
});

it.each(["ieee802154", "lora"])("gives a bare %s radio the RSSI of its place and power", (radio) => {
  const rssisDbm = (track: Site["track"]) => {
    const { world } = buildWorld(
      ...inputsOf(`duration: 9 s\nradio: ${radio}\n${traffic("9 s")}\nprotocols: { send-all: }`, { track }),
    );
    const sends: Script = [0, -8, 0].map((powerDbm, i) => [
      2e6 * (i + 1),
      (phy) => phy.configure({ powerDbm }) && phy.transmit(new Uint8Array(9), AT_ONCE),
    ]);
    // The harness finds a node's script by its name.
    const names = runScripts([]).world.spec.nodes.map(({ name }) => name);
    const nodes = world.nodes.map((node, i) => ({ ...node, name: names[i] }));
    const { logs } = runScripts([sends, [[0, (phy) => phy.listen(AT_ONCE, NEVER)]]], { spec: { ...world, nodes } });
    return logs[1].rxEnds.map((frame) => frame?.rssiDbm);
  };
  const standing = rssisDbm([[0, 20]]);
  expect(standing).toEqual([0, -8, 0].map((db) => standing[0]! + db));
  expect(
    rssisDbm([
      [0, 300],
      [1, 20],
    ]),
  ).toEqual(standing);
});

it.each([
  ["{ kind: ieee802154, listening: tsch }", 100, "mqtt-sn:"],
  ...ifKind("meshtastic", ["{ kind: lora, preset: ShortFast }", 2000, "meshtastic:"]),
  ["{ kind: lora, preset: DR5 }", 2000, "lorawan:"],
  ["{ kind: wifi, sleep: light }", 500, "mqtt: , send-all:"],
  ["ble", 100, "bluetooth-mesh: { poll: 20 s }"],
])("keeps the invariants under faults, with %s", (radio, sideM, protocols) => {
  const text = `
title: walkers
duration: 4 min
outOfRange: simulate
nodes:
  count: 6
  gateways: 2
  ${radio === "ble" ? "relays: [node-1, node-2]" : ""}
  placement: { kind: random, width: ${sideM} m, height: ${sideM} m }
  mobility: { kind: random-waypoint, speed: [${sideM / 100} m/s, ${sideM / 50} m/s] }
radio: ${radio}
${radio === "ble" ? "" : "routing: rpl"}
channel: { environment: office }
${traffic("20 s")}
faults: [{ who: all, pick: 1, every: 30 s, for: 5 s }, { who: gateways, at: 60 s, for: 10 s }, { kind: jammed, who: all, at: 2 min, for: 10 s }]
protocols: { ${protocols} }`;
  for (const { violations, metrics } of Object.values(runText(text, [], { isChecked: true }).protocols)) {
    expect(violations).toEqual([]);
    expect(metrics.deliveryRatio).toBeGreaterThan(0.1);
  }
});
