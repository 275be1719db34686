// From `train --inputs` to a run. The "model" maps each state to an axis; a second one uses other axes, and more of them.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parquetWriteBuffer } from "hyparquet-writer";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { splitCells } from "../../../../models/data/table/records.ts";
import { LetterGrams } from "../../../../models/encoder/letter-grams.ts";
import { World } from "../../../../sim/world.ts";
import { openScenario } from "../../../../src/platform/node/scenario-file.ts";
import { run } from "../../../../src/run/run.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { computeCacheKeys } from "../../../../src/study/store/cache-keys.ts";
import { calledIn } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { madeUpTable, STATES, sampleOf } from "../../../support/made-up-models.ts";

const { folder, write, remove } = temporaryFolder();
afterAll(remove);
const contentOf = (name) => readFileSync(join(folder, name), "utf8");
const rowsOf = (name) =>
  contentOf(name)
    .trim()
    .split("\n")
    .slice(1)
    .map((line) => splitCells(line, ","));
const train = (...words) => calledIn(folder, "train", ...words);
const open = (name, ...set) => openScenario({ file: join(folder, name), set, seed: undefined });
const built = ({ scenario, text }) => build(scenario, text);
const metricsOf = ({ scenario, text }) => run(scenario, text).result.protocols.resonance.metrics;
const codesOf = ({ diagnostics }) => diagnostics.map(({ code }) => code);
const keysOf = ({ scenario, files }) =>
  computeCacheKeys(
    scenario,
    files.map((file) => ({ ...file, place: file.written })),
  ).arms.map(({ key }) => key);
const scenario = (sensor, encoder, duration) => `title: Own model
duration: ${duration}
warmup: 2 min
nodes: { count: 2, gateways: 1, accelerator: cortex-m4 }
topology: complete
audience: sink
sensor: ${sensor}
encoder: ${encoder}
protocols: { resonance: { threshold: 0.15, vector: i8 }, send-all: }
`;
const ALIGNED = "protocols.resonance.alignment={}";

describe("tables of windows", () => {
  const SENSOR =
    "{ kind: windows, file: signal.csv, channels: [x, y], rate: 16 Hz, window: 2 s, group: group, state: state }";
  const [A, B] = ["a.csv", "b.parquet"].map((file) => `{ kind: table, file: ${file}, operations: 528384, steps: 80 }`);
  const vectorOf = (row, length, shift) =>
    Array.from({ length }, (_, axis) => Number(axis === STATES.indexOf(row[5]) + shift) + row[6 + axis] / 100);
  let rows: string[][];
  let training: object;
  const writeTable = (isChanged = (_row) => false) =>
    write(
      "a.csv",
      [
        "group,recording,start (s),end (s),u,v,w",
        ...rows.map((row) => [...row.slice(0, 4), ...vectorOf(row, 3, Number(isChanged(row)))]),
      ].join("\n"),
    );

  beforeAll(async () => {
    write("signal.csv", madeUpTable());
    write("one.yaml", scenario(SENSOR, A, "8 min"));
    write("two.yaml", scenario(SENSOR, `[${A}, ${B}]`, "8 min"));
    await train("./two.yaml", "--inputs", "./inputs.csv");
    rows = rowsOf("inputs.csv");
    writeTable();
    const columnData = [
      { name: "recording", data: rows.map((row) => row[1]) },
      { name: "start", data: rows.map((row) => Number(row[2])) },
      { name: "vector", data: rows.map((row) => vectorOf(row, 5, 1)) },
    ];
    writeFileSync(join(folder, "b.parquet"), new Uint8Array(parquetWriteBuffer({ columnData })));
    training = JSON.parse((await train("./two.yaml", "--json", "--workers", "1")).stdout);
  });

  it("start from every window's samples, which overwrite no file", async () => {
    expect(rows.length).toBe(540);
    const samples = [0, 1].map((channel) => String(Number(sampleOf(91, 0, channel).toFixed(2))));
    expect(rows[91].slice(0, 8)).toEqual(["b", "b", "2", "4", "training", "fast", ...samples]);
    expect((await train("./one.yaml", "--inputs", "./signal.csv")).code).toBe(2);
  });

  it.each([
    ["=1+1", [["=1+1"]]],
    ["-1", []],
  ])("keep the state %s, and warn of %j", async (state, examples) => {
    const name = `states-${examples.length}`;
    write(`${name}.csv`, madeUpTable().replaceAll("fast", state));
    write(`${name}.yaml`, scenario(SENSOR.replace("signal", name), A, "8 min"));
    const { stdout } = await train(`./${name}.yaml`, "--inputs", `./${name}-inputs.csv`, "--json");
    const { diagnostics } = JSON.parse(stdout);
    expect(rowsOf(`${name}-inputs.csv`)[91][5]).toBe(state);
    expect(diagnostics.filter(({ code }) => code === "formula-cells").map(({ values }) => values.examples)).toEqual(
      examples,
    );
  });

  it("have their dimensions printed by validate", async () => {
    expect((await calledIn(folder, "validate", "./two.yaml")).stdout).toMatch(/a\.csv\D+3\b.*b\.parquet\D+5\b/s);
  });

  it("get a classifier and receivers, but no encoder", () => {
    for (const { scores, steps } of training.models)
      expect([scores.label.accuracy, scores.vector.accuracy, steps.encoder]).toEqual([1, 1, undefined]);
    expect(codesOf(training)).toEqual(expect.arrayContaining(["unchecked-training-data", "vector-columns"]));
  });

  it("cost their operations, or what was measured, without new training", () => {
    const measured = (energy) =>
      open("one.yaml", "encoder.operations=null", "encoder.time=20 ms", `encoder.energy=${energy}`);
    const [countedMs, measuredMs] = [open("one.yaml"), measured("1 mJ")]
      .map(built)
      .map(
        ({ world, protocols }) =>
          new World(world, protocols[0].protocol, []).processors.sampleUs(
            world.nodes.findIndex((node) => !node.isGateway),
          ) / 1000,
      );
    expect(countedMs).toBeCloseTo(6.3, 1);
    expect(measuredMs).toBeCloseTo(20, 1);
    const [low, high] = ["1 mJ", "2 mJ"].map((energy) => metricsOf(measured(energy)));
    // Two nodes encode 180 windows each.
    expect(high.energyJ - low.energyJ).toBeCloseTo(0.36, 6);
    expect(low.acceleratorJ).toBeCloseTo(0.36, 2);
  });

  it.each([
    [["nodes.accelerator=slim-llama"], ["accelerator-unfit"]],
    [["nodes.accelerator=slim-llama", "encoder.weights=ternary"], ["size-unstated"]],
    [["nodes.accelerator=slim-llama", "encoder.weights=ternary", "encoder.size=66 kB"], []],
    [["encoder.size=3 MB"], ["weights-reloaded"]],
    [["encoder.size=1 MB"], []],
  ])("with %j warn of %j", (set, codes) => {
    expect(codesOf(built(open("one.yaml", ...set)).protocols[0])).toEqual([
      ...codes,
      "unchecked-training-data",
      "vector-columns",
    ]);
  });

  it("are in the run's key, and need new training only if the training groups' vectors change", () => {
    const [key] = keysOf(open("one.yaml"));
    expect(metricsOf(open("one.yaml")).accuracy).toBeGreaterThan(0.95);
    writeTable((row) => row[4] === "held-out");
    expect(keysOf(open("one.yaml"))[0]).not.toBe(key);
    expect(metricsOf(open("one.yaml")).accuracy).toBeLessThan(0.5);
    writeTable((row) => row === rows[91]);
    expect(() => built(open("one.yaml"))).toThrow(expect.objectContaining({ path: ["encoder", "model"] }));
    writeTable();
    expect(keysOf(open("one.yaml"))[0]).toBe(key);
  });

  it("are interoperable only after alignment on recorded anchors", () => {
    expect(metricsOf(open("two.yaml", ALIGNED)).accuracy).toBeGreaterThan(0.95);
    expect(metricsOf(open("two.yaml")).accuracy).toBeLessThan(0.75);
    const path = ["protocols", "resonance", "alignment", "from"];
    expect(() => built(open("two.yaml", `${path.join(".")}=noise`))).toThrow(expect.objectContaining({ path }));
  });
});

describe("tables of texts", () => {
  const SENSOR = "{ kind: text, machine: { every: 1 min, matter: 10 min, fault: { every: 20 min, lasts: 5 min } } }";
  const [A, B] = ["t.csv", "u.csv"].map((file) => `{ kind: table, file: ${file}, time: 5 ms, form: steps }`);

  beforeAll(async () => {
    write("text.yaml", scenario(SENSOR, A, "3 h"));
    write("texts.yaml", scenario(SENSOR, `[${A}, ${B}]`, "3 h"));
    await train("./text.yaml", "--inputs", "./texts.csv");
    const letters = new LetterGrams(24);
    const table = (change) =>
      [
        "text,vector",
        ...rowsOf("texts.csv").map(([text]) => `"${text}","[${change([...letters.vectorOf(text)])}]"`),
      ].join("\n");
    write(
      "t.csv",
      table((vector) => vector),
    );
    write(
      "u.csv",
      table((vector) => [...vector.reverse(), 0]),
    );
  });

  it("give the codewords of the encoder that made them", () => {
    const [given, computed] = [[], ["encoder={ kind: letter-grams, dimensions: 24, form: steps }"]].map((set) => {
      const { protocols, context } = built(open("text.yaml", ...set));
      return context.texts.texts.map((_, text) => protocols[0].encoder.encoder.encode(text));
    });
    expect(given).toEqual(computed);
  });

  it("are in the keys of the protocols that encode", () => {
    const [one, other] = ["text.yaml", "texts.yaml"].map((name) => keysOf(open(name)));
    expect(one.map((key, at) => key === other[at])).toEqual([false, true]);
  });

  it("are aligned by shared texts, and not by random vectors", () => {
    expect(metricsOf(open("texts.yaml", ALIGNED)).alignedShare).toBe(1);
    expect(metricsOf(open("texts.yaml", "protocols.resonance.alignment.from=vectors")).alignedShare).toBeLessThan(1);
  });
});
