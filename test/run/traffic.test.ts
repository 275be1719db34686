// Scenarios with generated traffic instead of a sensor. `set` holds overrides, as `--set` takes them.
import { describe, expect, it } from "vitest";
import { jainIndex } from "../../src/run/metrics/throughput.ts";
import { build } from "../../src/run/setup/build.ts";
import { withComparison } from "../../src/study/versus/versus.ts";
import { codesOf } from "../support/diagnostics.ts";
import { violationsOf } from "../support/invariants.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";
import { setupErrorOf } from "./setup-errors.ts";

const STAR = `title: four senders
duration: 220 s
warmup: 120 s
nodes: { count: 4, bootSpread: 0 s, placement: { kind: disc, radius: 2 m } }
channel: { environment: office }
radio: { kind: ieee802154, listening: always-on }
traffic: { kind: periodic, every: 1 s, size: 25 B }
protocols: { mqtt: , mqtt-sn: , coap: , send-all: }
`;
const metricsOf = (set: string[]) => Object.values(runText(STAR, set).protocols).map(({ metrics }) => metrics);

describe("generated traffic", () => {
  it("is delivered whole and fairly by every protocol at a light load, with no estimates or alarms", () => {
    const all = metricsOf([]);
    expect(all).toHaveLength(4);
    for (const metrics of all) {
      // 4 nodes × 25 B × 8 bit per second.
      expect(metrics.offeredLoadBps).toBe(800);
      expect(metrics.throughputBps / 800).toBeCloseTo(1, 1.5);
      expect(metrics.fairness).toBeCloseTo(1, 3);
      expect(metrics).toMatchObject({ nrmse: null, aoiiS: null, aoiS: { mean: expect.any(Number) } });
    }
  });

  it("puts each added byte of payload on the air", () => {
    const bytes = (size: number) =>
      metricsOf(["protocols={ send-all: }", `traffic.size=${size} B`])[0].bytesByLayer.application;
    // 4 nodes × 100 s × 10 B.
    expect(bytes(35) - bytes(25)).toBe(4000);
  });

  it("is compared by throughput at any load, in a table with offered load and fairness", () => {
    const { primary, columns } = withComparison(runText(STAR, [])).comparison;
    expect(primary).toBe("throughputBps");
    const saturated = runText(STAR, ["traffic={ kind: saturated, size: 25 B }", "duration=2 s", "warmup=1 s"]);
    expect(withComparison(saturated).comparison.primary).toBe("throughputBps");
    expect(columns.slice(0, 2)).toEqual(["offeredLoadBps", "throughputBps"]);
    expect(columns).toContain("fairness");
  });

  it.each(["poisson, every: 1 s", "on-off, every: 1 s, onTime: 5 s, offTime: 5 s", "saturated"])(
    "of kind %s violates no invariant when a node reboots",
    (kind) => {
      const short = ["duration=6 s", "warmup=1 s", "faults=[{ kind: down, who: [node-1], at: 2 s, for: 1 s }]"];
      const { world, protocols } = build(
        scenarioOf(STAR, [...short, `traffic={ kind: ${kind}, size: 25 B }`]),
        () => "",
      );
      for (const { protocol } of protocols) expect(violationsOf(world, protocol)).toEqual([]);
    },
  );

  it.each([
    { set: "protocols={ deadband: { delta: 1 } }", path: ["protocols", "deadband"] },
    { set: "protocols={ coap: { delta: 1 } }", path: ["protocols", "coap", "delta"] },
    { set: "faults=[{ kind: sensor-noise, noise: 1, who: [node-1], at: 9 s }]", path: ["faults", 0, "kind"] },
    { set: "traffic.jitter=2 s", path: ["traffic", "jitter"] },
    { set: "traffic.every=10 µs", path: ["traffic", "every"] },
  ])("is refused with $set", ({ set, path }) => {
    expect(setupErrorOf(() => runText(STAR, [set])).path).toEqual(path);
  });
});

describe("a saturated sender", () => {
  const saturated = [
    "traffic={ kind: saturated, size: 100 B }",
    "protocols={ send-all: }",
    "duration=11 s",
    "warmup=1 s",
  ];
  const link = (settings: string) => [
    ...saturated,
    "nodes={ count: 1, bootSpread: 0 s }",
    "channel=",
    "radio=",
    `topology={ kind: line, link: ${settings} }`,
  ];

  it("uses a link as fully as an overload does, without overflowing its queue", () => {
    const lossless = link("{ kind: lossy, bitRate: 100 kbit/s }");
    const [metrics] = metricsOf(lossless);
    const [overloaded] = metricsOf([...lossless, "traffic={ kind: periodic, every: 5 ms, size: 100 B }"]);
    expect(metrics.airtimeS).toBeCloseTo(overloaded.airtimeS, 1);
    expect(metrics.losses).toEqual({});
    expect(overloaded.losses["queue-full"]).toBeGreaterThan(0);
  });

  it("on Wi-Fi with deep sleep connects although it boots before its access point", () => {
    const wifi = [
      "radio=wifi",
      "nodes={ count: 1, board: esp32, placement: { kind: disc, radius: 10 m } }",
      "protocols={ mqtt-sn: }",
    ];
    const [metrics] = metricsOf([...saturated, ...wifi, "duration=62 s", "warmup=60 s"]);
    expect(metrics.throughputBps).toBeGreaterThan(0);
  });

  it("is refused on a link without a bit rate", () => {
    expect(setupErrorOf(() => metricsOf(link("ideal"))).path).toEqual(["traffic", "kind"]);
  });
});

it("Jain's index is 1 for equal shares, 1/n for a single user, and undefined without any", () => {
  expect(jainIndex([3, 3, 3])).toBe(1);
  expect(jainIndex([5, 0, 0, 0])).toBe(0.25);
  expect(jainIndex([0, 0])).toBeNull();
});

describe("50 LoRaWAN nodes on one channel without capture", () => {
  const FIELD = `title: field
duration: 3 h
nodes: { count: 50, board: rak4631, placement: { kind: disc, radius: 70 m } }
channel: { environment: open-field }
radio: { kind: lora, preset: DR0, codingRate: 8, frequency: 868.1 MHz, dutyCycle: none, capture: none }
sensor: { kind: vibration, every: 250 s }
protocols: { lorawan: }
`;
  const lossDiagnoses = (set: string[]) => runText(FIELD, set).diagnostics.filter(({ code }) => code === "lost");

  it("get a diagnosis that names the jitter if strictly periodic sampling silences some", () => {
    expect(lossDiagnoses([])).toMatchObject([{ path: "sensor.jitter" }]);
  });

  it("get a warning that a short run with random arrivals shortens the projected lifetime", () => {
    const isWarned = (set: string[]) => codesOf(runText(FIELD, set).diagnostics).includes("uneven-arrivals");
    expect(isWarned(["sensor.arrivals=poisson"])).toBe(true);
    expect(isWarned([])).toBe(false);
  });

  it.each(["sensor.arrivals=poisson", "sensor.jitter=250 s"])("all get through with %s", (set) => {
    expect(lossDiagnoses([set])).toEqual([]);
  });
});

describe("generated traffic over Bluetooth mesh", () => {
  const mesh = ["radio={ kind: ble }", "protocols={ bluetooth-mesh: }", "nodes.count=1", "traffic.size=8 B"];

  it("delivers several messages within one second of its timestamps", () => {
    expect(metricsOf([...mesh, "traffic.every=250 ms"])[0].throughputBps / (4 * 64)).toBeCloseTo(1, 1.5);
  });

  it("saturates at one message per occupancy of the advertiser", () => {
    // 20 ms + 3 × (20 + 10) ms for each message of 64 bit.
    const [{ offeredLoadBps }] = metricsOf([...mesh, "traffic={ kind: saturated, size: 8 B }"]);
    expect(offeredLoadBps / (64 / 0.11)).toBeCloseTo(1, 2);
  });

  it("refuses a message that needs segmentation", () => {
    expect(setupErrorOf(() => metricsOf([...mesh, "traffic.size=9 B"])).path).toEqual(["protocols", "bluetooth-mesh"]);
  });
});
