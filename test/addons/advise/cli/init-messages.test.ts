/** `resonance init` drafts a comparison for a log of messages. The log is model-written and model-labelled. */
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { metricValue } from "../../../../src/run/metrics/metric-value.ts";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** An alarm differs from its recovery in one word, and follows a routine line within 2 ms. */
const BURST = [
  "info,Pressure of the main feed pump is 5 bar",
  "info,Pressure of the main feed pump is 6 bar",
  "info,Level of the stripper column is normal",
  "error,Level of the stripper column is high",
  "info,Level of the stripper column is normal",
  "info,Level of the stripper column is normal",
];
const BURSTS = 6;
const rows = Array.from({ length: BURSTS }, (_, burst) =>
  BURST.map((line, at) => `${new Date(Date.UTC(2026, 2, 1, 2 * burst, 0, 0, 2 * at)).toISOString()},${line}`),
);
const log = temporary.write("plant.csv", ["time,level,message", ...rows.flat()].join("\n"));

async function json(...words) {
  const { code, stdout, stderr } = await called(...words, "--json");
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

it("drafts filters that lose no alarm of a burst, and a sweep around the log's threshold", async () => {
  const file = join(temporary.folder, "plant.yaml");
  const { protocols, sweep } = parse(
    (await json("init", log, "--value", "message", "--event", "level=error", "--out", file)).scenario,
  );
  const swept = sweep["protocols.resonance.threshold"];
  expect(swept[2]).toBe(protocols.resonance.threshold);
  const run = await json("run", file);
  const counts = (name) => {
    const { transmissions, events, missedEvents } = run.protocols[name].metrics;
    return [transmissions, events, missedEvents];
  };
  expect(counts("mqtt")).toEqual([6 * BURSTS, BURSTS, 0]);
  expect(counts("mqtt-deadband")).toEqual([5 * BURSTS, BURSTS, 0]);
  expect(counts("mqtt-masked")).toEqual([4 * BURSTS, BURSTS, 0]);
  expect(counts("mqtt-hourly")).toEqual([3 * BURSTS, BURSTS, 0]);
  expect(counts("resonance").slice(1)).toEqual([BURSTS, 0]);
  const coarser = await json("run", file, "--only", "resonance", "--set", `protocols.resonance.threshold=${swept[3]}`);
  expect(coarser.protocols.resonance.metrics.missedEvents).toBeGreaterThan(0);
});

it("lets an alarm last until the next message, however short the gaps of a burst are", async () => {
  const lines = rows.flatMap((burst) => burst.slice(0, 4));
  const ending = temporary.write("ending.csv", ["time,level,message", ...lines].join("\n"));
  const file = join(temporary.folder, "ending.yaml");
  await json("init", ending, "--value", "message", "--event", "level=error", "--out", file);
  const run = await json("run", file, "--only", "mqtt", "--set", "audience.grace=0 s", "--set", "duration=11 h");
  expect(run.protocols.mqtt.metrics).toMatchObject({ events: BURSTS, missedEvents: 0 });
});

it("keeps the radio for a burst that its queue holds", async () => {
  const lines = Array.from({ length: 150 }, (_, i) => `2026-03-01T00:00:0${Math.floor(i / 50)}Z,${BURST[i % 3]} ${i}`);
  const text = ["time,level,message", ...lines, `2026-03-01T09:00:00Z,${BURST[3]}`].join("\n");
  const file = join(temporary.folder, "boot.yaml");
  await json("init", temporary.write("boot.csv", text), "--event", "level=error", "--out", file);
  const { protocols } = await json("run", file, "--only", "mqtt,mqtt-sn,resonance");
  for (const { metrics } of Object.values(protocols)) {
    expect(metrics).toMatchObject({ deliveryRatio: 1, missedEvents: 0 });
    expect(metrics.lifeDays).toMatchObject({ atShelfLife: false });
  }
});

it("drafts wires for bursts that no radio holds, warns of that, and finds an alarm in the last line", async () => {
  const lines = Array.from(
    { length: 1500 },
    (_, i) => `2026-03-01T00:00:0${Math.floor(i / 500)}Z,${BURST[i % 3]} ${i}`,
  );
  const text = ["time,level,message", ...lines, `2026-03-09T00:00:00Z,${BURST[3]}`].join("\n");
  const file = join(temporary.folder, "server.yaml");
  const { scenario, notes } = await json(
    "init",
    temporary.write("server.csv", text),
    "--event",
    "level=error",
    "--out",
    file,
  );
  expect(notes.filter((note) => note.startsWith("Warning:"))).toHaveLength(1);
  const draft = parse(scenario);
  expect(draft.sweep["protocols.resonance.threshold"][2]).toBe(draft.protocols.resonance.threshold);
  const { protocols, versus } = await json("run", file);
  expect(protocols.mqtt.metrics).toMatchObject({ deliveries: 1501, events: 1, missedEvents: 0 });
  for (const name of ["mqtt-masked", "mqtt-sn"]) expect(protocols[name].metrics.updates).toBe(1001);
  expect(versus.pairs.map(({ role }) => role)).toEqual(["plain", "filtered", "repeats"]);
  for (const metric of draft.show) expect(metricValue(protocols.resonance.metrics, metric)).toBeGreaterThan(0);
});

it.each([
  [30, { kind: "ieee802154", queue: 1024 }],
  [300, expect.objectContaining({ leaves: { kind: "sleepy-leaf", pollInterval: "12 min" } })],
  [30_000, undefined],
])("drafts only as many polls as are quick to simulate: %i days", async (days, radio) => {
  const lines = BURST.map(
    (line, at) => `${new Date((at * days * 86_400e3) / (BURST.length - 1)).toISOString()},${line}`,
  );
  const { scenario } = await json(
    "init",
    temporary.write("sparse.csv", ["time,level,message", ...lines].join("\n")),
    "--event",
    "none",
  );
  expect(parse(scenario).radio).toEqual(radio);
});

it("asks about a state, and the answer keeps all-clears from counting as repeats", async () => {
  const alarms = Array.from({ length: 8 }, (_, row) => {
    const text = row < 4 ? "Belt is too slow" : "Door is still open";
    return `2026-03-02 08:${10 + row}:00,${text},${row % 2 ? "gone" : "came"}`;
  });
  const switched = temporary.write("switched.csv", ["time,text,phase", ...alarms].join("\n"));
  const { code, stderr } = await called("init", switched, "--value", "text");
  expect([code, stderr]).toEqual([2, expect.stringMatching(/--event "phase=VALUE,VALUE" +"came"/)]);
  const file = join(temporary.folder, "switched.yaml");
  await json("init", switched, "--value", "text", "--event", "phase=came", "--out", file);
  const { metrics } = (await json("run", file, "--only", "mqtt-deadband")).protocols["mqtt-deadband"];
  expect([metrics.transmissions, metrics.events]).toEqual([8, 4]);
});
