// `operations`, `size` and `weights` give the level encoders the cost of a model, and leave their vectors alone.
import { describe, expect, it } from "vitest";
import { tableWork } from "../../../models/encoder/table/settings.ts";
import { build } from "../../../src/run/setup/build.ts";
import { codesOf } from "../../support/diagnostics.ts";
import { ifKind } from "../../support/kinds.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const SITE = "duration: 100 s\nnodes: { count: 1 }\ntopology: line\nprotocols: { resonance: {}, send-all: {} }\n";
const MODEL = ["encoder.operations=2000000", "encoder.size=100 kB"];

describe.each([
  ["level-hdc", "sensor: { kind: vibration, every: 1 s }\nencoder: { kind: level-hdc, range: [0 Hz, 100 Hz] }"],
  ...ifKind("quantities", [
    "level-bundle",
    `encoder: level-bundle
sensor:
  kind: quantities
  quantities: [{ name: a, range: [0, 50] }, { name: b, range: [0, 9] }]
  machine: { every: 1 s, fault: { every: 2 min, lasts: 30 s } }`,
  ]),
])("a model's cost in %s", (_, sensing) => {
  const text = SITE + sensing;
  const encoderWith = (...set) => build(scenarioOf(text, set), () => "").protocols[0].encoder.encoder;

  it("leaves the vectors unchanged, which another seed does not", () => {
    const vectors = (encoder) => [0, 17, 50, 99].map((value) => encoder.encode(value).components);
    expect(vectors(encoderWith(...MODEL, "encoder.weights=float"))).toEqual(vectors(encoderWith()));
    expect(vectors(encoderWith("seed=other"))).not.toEqual(vectors(encoderWith()));
  });

  it("is that of a table, added to the encoder's own", () => {
    const [own, table] = [encoderWith().work, tableWork({ operations: 2e6, size: 1e5, weights: "int8" })];
    expect(own).toEqual({ operations: expect.any(Number), bytes: 1152, forAccelerator: true });
    expect(encoderWith(...MODEL).work).toEqual({ ...table, operations: 2e6 + own.operations, bytes: 1e5 + own.bytes });
  });

  it("is paid only by protocols that encode", () => {
    const [plain, costly] = [[], MODEL].map((set) => runText(text, set).protocols);
    const cpuJ = ({ resonance }) => resonance.metrics.energyByStateJ.cpu;
    expect(cpuJ(costly)).toBeGreaterThan(10 * cpuJ(plain));
    expect(costly["send-all"].digest).toBe(plain["send-all"].digest);
  });

  it.each(["ternary", "int8"])("decides by its %s weights whether a ternary accelerator runs it", (weights) => {
    const { diagnostics } = runText(text, [...MODEL, `encoder.weights=${weights}`, "nodes.accelerator=slim-llama"]);
    expect(codesOf(diagnostics).includes("accelerator-unfit")).toBe(weights === "int8");
  });

  it.each([
    [["encoder.operations=4000000", "encoder.size=2 MB"], ["weights-reloaded"]],
    [["encoder.operations=4000000", "encoder.size=100 kB"], []],
    [["encoder.operations=4000000"], ["size-unstated"]],
    // Even a dense network of these operations fits the board's flash.
    [["encoder.operations=1000000"], []],
  ])("with %j warns of %j", (set, codes) => {
    const found = codesOf(runText(text, set).diagnostics);
    expect(found.filter((code) => code === "weights-reloaded" || code === "size-unstated")).toEqual(codes);
  });

  it.each(["encoder.size=1 kB", "encoder.weights=int8"])("refuses %s without operations", (setting) => {
    expect(() => encoderWith(setting)).toThrow(/operations/);
  });
});
