/** The built-in MQTT against unmodified MQTT.js and Aedes, on the same seeds. docs/guides/guest-nodes.md lists the differences. */
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { run } from "../../../../../src/features/run/index.ts";
import { loadScenario } from "../../../../../src/platform/node/load-scenario.ts";
import type { FrameEvent } from "../../../../../src/run/recorders/observer-events.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { fileOfShipped } from "../../../../support/scenarios.ts";

const FILE = fileOfShipped("programs/mqtt-js");
const NODES = 4;

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
/** MQTT.js draws its first packet identifier; with this draw it begins at 1, as ours does. */
const FIRST_ID_ONE = `protocols.mqtt-js.program=${temporary.write(
  "first-id.ts",
  `Math.random = () => 0;\nawait import(${JSON.stringify(join(dirname(FILE), "sensor.ts"))});\n`,
)}`;

/** The first attempt of a frame that ends in PINGREQ (c0 00). */
const isPing = ({ type, attempt, payload }: FrameEvent) =>
  type === "data" && attempt === 1 && payload.at(-2) === 0xc0 && payload.at(-1) === 0;

/** Runs a small version of the shipped scenario, with the same QoS and keep-alive on both sides. */
function compare({ qos = 1, keepAliveS = 60, seed = "first" }, ...changes: string[]) {
  const set = [
    ...[
      "duration=5 min",
      "warmup=0 s",
      "routing=known",
      "radio.leaves={ kind: sleepy-leaf, pollInterval: 5 s }",
      `nodes.count=${NODES}`,
      `seed=${seed}`,
    ],
    `protocols.mqtt-js.env={ QOS: ${qos}, KEEPALIVE_S: ${keepAliveS} }`,
    `protocols.mqtt={ qos: ${qos}, keepAlive: ${keepAliveS} s, payload: json }`,
    ...changes,
  ];
  const pings = { "mqtt-js": 0, mqtt: 0 };
  const observers = ({ protocol }) => ({
    frame(frame) {
      if (isPing(frame)) pings[protocol]++;
    },
  });
  const { protocols } = run(loadScenario(FILE, { set }), { observers }).result;
  // `real` is MQTT.js. The digest is a hash of the run.
  const [real, ours] = ["mqtt-js", "mqtt"].map((name) => {
    const { metrics, digest, crashes } = protocols[name];
    expect(crashes).toBeUndefined();
    expect(metrics.deliveries).toBeGreaterThan(0);
    return { ...metrics, digest, pings: pings[name] };
  });
  return { real, ours };
}

describe("the built-in MQTT and MQTT.js agree", () => {
  it.each([
    { qos: 0, keepAliveS: 0, seed: "first" },
    { qos: 0, keepAliveS: 0, seed: "second" },
    { qos: 1, keepAliveS: 60, seed: "first" },
    { qos: 1, keepAliveS: 60, seed: "third" },
    { qos: 2, keepAliveS: 60, seed: "second" },
  ])("in every frame: %o", (settings) => {
    const { real, ours } = compare(settings, FIRST_ID_ONE);
    expect(real.digest).toBe(ours.digest);
  });

  it("in every frame when a node loses power", () => {
    const { real, ours } = compare({}, FIRST_ID_ONE, "faults=[{ who: node-1, at: 1 min, for: 1 min }]");
    expect(real.recoveryS).toBeGreaterThan(0);
    expect(real.digest).toBe(ours.digest);
  });
});

describe("MQTT.js differs from the built-in MQTT", () => {
  it("in its first packet identifier, which changes no figure", () => {
    const { real, ours } = compare({});
    expect(real.digest).not.toBe(ours.digest);
    for (const key of ["bytesOnAir", "framesOnAir", "deliveries", "latencyS", "energyJ", "lifeDays"]) {
      expect(ours[key], key).toBeDefined();
      expect(real[key], key).toEqual(ours[key]);
    }
  });

  it("in that publishing with QoS 0 does not postpone its ping", () => {
    const { real, ours } = compare({ qos: 0 });
    // With a keep-alive of 60 s, four pings per node fall within the 5 min.
    expect([real.pings, ours.pings]).toEqual([4 * NODES, 0]);
    expect(real.deliveries).toBe(ours.deliveries);
    expect(real.energyJ).toBeGreaterThan(ours.energyJ);
  });

  it("in timing its ping from the last response, which costs a poll if the keep-alive is a multiple of the poll interval", () => {
    const extraFramesPerPing = (keepAliveS: number) => {
      // The built-in client sends its first ping early, so the start of the run is subtracted.
      const [start, whole] = ["200 s", "30 min"].map((duration) =>
        compare({ keepAliveS, seed: "c" }, `duration=${duration}`, "sensor.every=100 s"),
      );
      const later = (side, count) => whole[side][count] - start[side][count];
      expect(later("real", "pings")).toBe(later("ours", "pings"));
      return (later("real", "framesOnAir") - later("ours", "framesOnAir")) / later("real", "pings");
    };
    expect(extraFramesPerPing(60)).toBeGreaterThan(1.5); // a poll and its ACK
    expect(Math.abs(extraFramesPerPing(62))).toBeLessThan(0.5);
  });

  it("in queueing without limit, and in connecting more often, while the broker is down", () => {
    // Sleepy leaves would detach, and then drop their attempts to connect.
    const outage = ["duration=10 min", "radio.leaves=always-on", "faults=[{ who: gateways, at: 1 min, for: 7 min }]"];
    const { real, ours } = compare({}, ...outage);
    expect(real.deliveryRatio).toBe(1);
    expect(ours.deliveryRatio).toBeLessThan(0.9);
    const roomy = compare({}, ...outage, "protocols.mqtt.queueMessages=100").ours;
    expect(roomy.deliveries).toBe(real.deliveries);
    expect(real.bytesOnAir).toBeGreaterThan(1.1 * roomy.bytesOnAir);
  });
});
