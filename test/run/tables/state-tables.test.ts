// A window is a block of raw signal labelled with the machine's state. The excerpt is the stretch of one node that a result stores.
import { describe, expect, it } from "vitest";
import { stateValue } from "../../../models/base/signal-windows.ts";
import { summariseSignalSensor } from "../../../src/features/log-summary/signal-summary.ts";
import { builtInScenario } from "../../../src/loader/load.ts";
import { splicedSeries } from "../../../src/run/checkpoint/fork.ts";
import { EstimateRecord } from "../../../src/run/recorders/estimate-record.ts";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { appendStateRows, buildSignalTable, selectExcerpt } from "../../../src/run/tables/state-tables.ts";
import { TableBuilder } from "../../../src/run/tables/table-builder.ts";
import { noFiles } from "../../models/sensor/support.ts";

const scenarioOf = (...set) =>
  builtInScenario(
    "title: t\nduration: 2 h\nwarmup: 10 min\ntopology: line\nsensor: { kind: bearing, machines: 2 }\nprotocols: { send-all: }",
    set,
  );
const built = buildWorld(scenarioOf(), noFiles.text);
const excerpt = selectExcerpt(built);

describe("a run with windows of a signal", () => {
  it("stores an excerpt of one node after the warm-up, with a change of state", () => {
    const { startS, endS, state, low, high } = buildSignalTable(excerpt);
    // 500 windows after the warm-up of 600 s; `low` and `high` are the extremes of the signal in each.
    expect(startS).toHaveLength(500);
    expect(startS[0]).toBeGreaterThanOrEqual(600);
    expect(endS.subarray(0, -1)).toEqual(startS.subarray(1));
    expect(new Set(state).size).toBeGreaterThan(1);
    expect(low.every((one, row) => one < 0 && high[row] > 0)).toBe(true);
    expect(selectExcerpt(buildWorld(scenarioOf("sensor={kind: vibration}"), noFiles.text))).toBeUndefined();
  });

  it("stores the messages in the excerpt, and each state held during it", () => {
    const { node, name, fromUs, untilUs } = excerpt;
    const record = new EstimateRecord(
      built.world.nodes.map((one) => one.name),
      built.audience.evaluated,
    );
    const gateway = built.world.nodes.findIndex(({ isGateway }) => isGateway);
    const [HEALTHY, IMBALANCE, OTHER] = [0, 1, 2];
    // Each arrives 1 s later. The first is sent before the excerpt, and the last at its end.
    const messages = [
      { sentUs: fromUs - 2e6, state: IMBALANCE },
      { sentUs: fromUs + 1e6, state: IMBALANCE },
      { sentUs: fromUs + 2e6, state: HEALTHY },
      { sentUs: untilUs, state: OTHER },
    ];
    messages.forEach(({ sentUs, state }, sample) => {
      const [timestamp, hops] = [sample, 1];
      record.published(node, sample, timestamp, sentUs, sentUs);
      record.delivered(gateway, name, timestamp, stateValue(state), hops, sentUs + 1e6);
    });
    const [states, sends] = [new TableBuilder("states"), new TableBuilder("sends")];
    appendStateRows(excerpt, "p", record, states, sends);
    const timesS = (...offsetsUs) => Float64Array.from(offsetsUs, (us) => (fromUs + us) / 1e6);
    expect(sends.table().atS).toEqual(timesS(1e6, 2e6));
    expect(states.table()).toMatchObject({ atS: timesS(0, 3e6), state: ["imbalance", "healthy"] });
  });

  it("keeps the meaning of states across a fork with another seed", () => {
    // A fork splices the sensor's windows: the first 700 from the original seed, the rest from the other.
    const after = buildWorld(scenarioOf(), noFiles.text, "other").world.nodes[excerpt.node].sensor;
    const forked = splicedSeries(excerpt.sensor, excerpt.sensor.timeUs(700), after);
    const statesOf = (series, from, to) => Array.from({ length: to - from }, (_, i) => series.subjects.at(from + i));
    expect(forked.signal).toBe(after.signal);
    expect(statesOf(forked, 0, 1400)).toEqual([...statesOf(excerpt.sensor, 0, 700), ...statesOf(after, 700, 1400)]);
    expect(statesOf(forked, 0, 1400)).not.toEqual(statesOf(after, 0, 1400));
  });

  it("is summarised with its split into training and held-out windows", () => {
    const summary = summariseSignalSensor(scenarioOf(), noFiles.text);
    expect(summary).toMatchObject({ file: null, windows: 960, heldOutGroups: ["machine-1"], heldOutWindows: 480 });
    expect(summary.states.reduce((sum, { windows }) => sum + windows, 0)).toBe(960);
  });
});
