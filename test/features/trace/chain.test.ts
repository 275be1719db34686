// A chain lists the trace rows that caused a delivery, each with its own `row` and that of its `cause`.
// The tests use the delivery with the longest chain, on a lossy line where only TCP retransmits.
import { rmSync } from "node:fs";
import { afterAll, describe, expect, it } from "vitest";
import { traceCauses } from "../../../src/features/trace/index.ts";
import { RunInstruments } from "../../../src/features/trace/instruments.ts";
import { causeChain, openTrace } from "../../../src/features/trace/read-trace.ts";
import { encodeParquetTrace } from "../../../src/features/trace/write-trace.ts";
import { run } from "../../../src/run/run.ts";
import { traceFile } from "../../../src/run/store/result-folder.ts";
import { filesOfRun, folderWith } from "../../run/store/stored-run.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SCENARIO = `
title: Chain
seed: chain
duration: 10 min
nodes: { count: 8, board: nrf52840 }
topology: { kind: line, gateway: first, link: { kind: lossy, retries: 0, loss: 6 % } }
battery: { kind: linear, capacity: 2000 mAh }
sensor: { kind: vibration, every: 30 s }
audience: sink
protocols: { mqtt: }
`;

const instruments = new RunInstruments({ trace: { rows: 50_000, write: encodeParquetTrace } });
const output = run(scenarioOf(SCENARIO), () => "", { tables: true, instruments });
const folder = folderWith(filesOfRun(output, { [traceFile("mqtt")]: instruments.traces[0].bytes }));
afterAll(() => rmSync(folder, { recursive: true }));

const { trace } = await openTrace(folder, "mqtt");
const deliveries = [...trace.kind.keys()].filter((row) => trace.kind[row] === "delivered");
const [longest] = deliveries.sort((one, other) => causeChain(trace, other).length - causeChain(trace, one).length);
const message = `${trace.origin[longest]}:${trace.timestampMs[longest]}`;
const short = await traceCauses(folder, "mqtt", { message });
const { causes, losses } = short.data;
const timeouts = causes.filter(({ label }) => label === "TCP RTO");

describe("the chain of a retransmitted message", () => {
  it("has a recorded loss before each RTO", () => {
    expect(timeouts.length).toBeGreaterThan(0);
    for (const { row, cause } of timeouts) expect(losses.some((loss) => loss.row > cause && loss.row < row)).toBe(true);
    for (const { kind, label } of losses)
      expect(`${kind} ${label}`).toMatch(/^(link-loss|receiver-down) .*(TCP|MQTT) /);
  });

  it("is abridged around its waits, and complete with `all`", async () => {
    const some = JSON.stringify(short.answer);
    const whole = JSON.stringify((await traceCauses(folder, "mqtt", { message, all: true })).answer);
    const rowCount = (text) => text.match(/\d\.\d{6} s/g).length;
    // The abridged chain replaces omitted rows by their count, as "(N …".
    const hidden = [...some.matchAll(/"\((\d+) /g)].reduce((sum, [, count]) => sum + Number(count), 0);
    for (const { text } of [...causes, ...losses]) expect(whole).toContain(text);
    for (const { text } of timeouts) expect(some).toContain(text);
    expect(hidden).toBeGreaterThan(0);
    expect(rowCount(some) + hidden).toBe(rowCount(whole));
  });
});
