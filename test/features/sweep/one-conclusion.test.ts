/** Simulated sweeps whose outputs once disagreed: every format has the warnings, and `savings` has the headline's figures. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterAll, describe, expect, it } from "vitest";
import { sweep } from "../../../src/index.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { contradictions } from "../../support/contradictions.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const STILL_SCANNING = `
title: TSCH nodes that still scan
duration: 10 min
warmup: 0 s
nodes: { count: 3, placement: { kind: grid, spacing: 15 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: tsch, start: cold } }
battery: cr2032
sensor: { kind: vibration, every: 30 s }
protocols: { mqtt-sn: {}, mqtt: {} }
repeat: { seeds: 2 }
`;

it.each(["run", "sweep"])("every format of a %s warns that it has not settled", async (command) => {
  const out = join(temporary.folder, command);
  const file = temporary.write("scanning.yaml", STILL_SCANNING);
  const { diagnostics } = JSON.parse((await called(command, file, "--workers", "1", "--out", out, "--json")).stdout);
  const { text } = diagnostics.find(({ code }) => code === "not-settled");
  const plain = (printed: string) => printed.replace(/\W|_/g, "");
  for (const [format, stream] of Object.entries({
    table: "stdout",
    markdown: "stdout",
    latex: "stdout",
    csv: "stderr",
  })) {
    const printed = (await called("report", out, "--format", format))[stream];
    expect(plain(printed).split(plain(text)), format).toHaveLength(2);
  }
});

const FILTERING = `
title: What filtering saves
duration: 40 min
warmup: 10 min
nodes: { count: 3, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
battery: cr2032
sensor: { kind: episodes, every: 5 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 10 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
verdict: { by: lifetime, require: [nrmse <= 0.05] }
protocols: { mqtt: {}, mqtt-deadband: { delta: 1 Hz }, resonance: { threshold: 0.1, route: tree } }
sweep: { protocols.mqtt-deadband.delta: [0.5 Hz, 30 Hz] }
repeat: { seeds: 3 }
`;

it("savings compare the refined setting on the fresh seeds", async () => {
  const result = await sweep(temporary.write("filtering.yaml", FILTERING), { workers: 1 });
  const [{ part, to, comparison }] = result.savings;
  expect([part, comparison.worlds]).toEqual(["silence", 3]);
  expect(result.study.added!.refined.map(({ id }) => id)).toContain(to);
  expect(contradictions(result)).toEqual([]);
});

describe("circumstances.csv", () => {
  const SITE = `
duration: 20 min
warmup: 5 min
nodes: { count: 2, placement: { kind: grid, spacing: 25 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms } }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 4 °C, noise: 0.15 °C, episode: { every: 10 min, lasts: 3 min, magnitude: [3 °C, 8 °C] } }
encoder: { kind: level-hdc, range: [-5 °C, 15 °C], dimensions: 220 }
protocols: { mqtt: {}, resonance: { threshold: 1 °C }, deadband: { delta: 1 °C, radio: { listening: { interval: 2 s } } } }
verdict: { by: lifetime }
`;

  async function sweepWith(name: string, axes: string) {
    const out = join(temporary.folder, name);
    const { conclusion } = await sweep({ text: `${SITE}sweep: { ${axes} }` }, { seeds: 4, workers: 1, out });
    const file = join(out, "data/circumstances.csv");
    return { groups: conclusion.groups, rows: existsSync(file) ? parse(readFileSync(file), { columns: true }) : [] };
  }

  it("has the conclusion's groups and its winner, also if that is neither MQTT nor Resonance", async () => {
    const { groups, rows } = await sweepWith("factor", "sensor.every: [10 s, 30 s]");
    expect(groups.map(({ winner }) => winner)).toEqual(["deadband", "deadband"]);
    expect(rows.map((row) => [row["sensor.every"], row.outcome, row.leader, row.rival, Number(row.ratio)])).toEqual(
      groups.map(({ factors, outcome, winner, protocols: [, rival] }) => [
        factors["sensor.every"],
        outcome,
        winner,
        rival.protocol,
        expect.closeTo(rival.ratio.mean, 5),
      ]),
    );
  });

  it("has no rows for the values of a tuned parameter", async () => {
    const { groups, rows } = await sweepWith("tuned", "radio.retries: [3, 7]");
    expect([groups.length, rows]).toEqual([1, []]);
  });
});
