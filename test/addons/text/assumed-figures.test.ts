import { describe, expect, it } from "vitest";
import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import type { VariantCatalogue } from "../../../models/base/parameters.ts";
import { planFlip } from "../../../src/features/variations/flip.ts";
import { findAcceleratorRanges } from "../../../src/features/variations/flip-ranges.ts";
import { run } from "../../../src/run/run.ts";
import { findAssumedFigures } from "../../../src/run/setup/assumed-figures.ts";
import { describeAssumedFigure } from "../../../src/run/setup/assumptions.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: A model of 800 kB on Slim-Llama
duration: 3 min
nodes: { count: 1, accelerator: slim-llama, placement: { kind: line, spacing: 5 m } }
sensor: { kind: text, file: texts.csv }
encoder: { kind: table, file: vectors.csv, weights: ternary, operations: 50000000, size: 800 kB }
protocols: { resonance: { threshold: 0.2 } }
`;
const read = (path: string) =>
  path.endsWith("texts.csv")
    ? "timestamp,node,text\n2026-01-01T00:00:10Z,pump,idle\n2026-01-01T00:01:10Z,pump,hot\n2026-01-01T00:02:10Z,pump,idle\n"
    : "text,a,b\nidle,1,-1\nhot,-1,1\n";
const figuresWith = (...set: string[]) => findAssumedFigures(build(scenarioOf(TEXT, set), read));

describe("the loading of weights", () => {
  it.each([
    ["load=40 MB/s", 0.02],
    ["load=16 MB/s", 0.05],
    ["keeps=1 MB", 0],
  ])("is a part of the encoder's compute time with %s", (set, loadS) => {
    const { metrics } = run(scenarioOf(TEXT, [`nodes.accelerator.${set}`]), read).result.protocols.resonance;
    expect(metrics.encodingLoadS).toBeCloseTo(loadS, 9);
    expect(metrics.encodingComputeS).toBeCloseTo(loadS + 0.0005, 5);
  });

  it("is among the result's assumptions", () => {
    const [load] = figuresWith();
    expect(load).toMatchObject({ path: "nodes.accelerator.load", value: "40 MB/s", isDefault: true });
    expect(load.share).toBeCloseTo(20 / 21.5, 3);
    expect(run(scenarioOf(TEXT), read).result.assumptions).toContain(describeAssumedFigure(load));
  });
});

describe("an assumed figure", () => {
  it.each([
    [[], ["nodes.accelerator.load"]],
    [["nodes.accelerator.keeps=1 MB"], ["nodes.accelerator.wakeUp"]],
    [["nodes.accelerator.clock=25 MHz"], ["nodes.accelerator.load", "nodes.accelerator.memory"]],
    [["nodes.accelerator=jetson-orin-nano"], ["nodes.accelerator.wakeUp", "nodes.accelerator.sleepCurrent"]],
    [["nodes.groups=[{ who: [node-1], accelerator: tellme }]"], ["nodes.groups.0.accelerator.wakeUp"]],
    [["protocols.resonance.accelerator=tellme"], ["protocols.resonance.accelerator.wakeUp"]],
    [["encoder.weights=int8"], []],
  ])("is listed and varied only where it matters: %j", (set, paths) => {
    expect(figuresWith(...set).map(({ path }) => path)).toEqual(paths);
    const open = (changes: object) => {
      const scenario = scenarioOf(TEXT, [
        ...set,
        ...Object.entries(changes).map(([path, value]) => `${path}=${value}`),
      ]);
      return { ok: true, scenario, text: read } as never;
    };
    const varied = planFlip("file", [], 1, open).steps.flatMap(({ changes }) => Object.keys(changes));
    expect([...new Set(varied.filter((path) => path.includes("accelerator")))]).toEqual(paths);
  });

  it("has an ordered range around its own value, unless it is swept", () => {
    const figures = figuresWith("nodes.accelerator.load=16 MB/s");
    const [{ steps, own }] = findAcceleratorRanges(figures);
    expect(steps.map(({ value }) => value)).toEqual(["10 MB/s", "128 Mbit/s", "20 MB/s", "50 MB/s"]);
    expect(own).toBe(1);
    expect(findAcceleratorRanges(figures, new Set(["nodes.accelerator"]))).toEqual([]);
  });

  it("has plausible values in every accelerator, unless it costs nothing", () => {
    const unmarked = Object.entries(acceleratorCatalogue as VariantCatalogue).flatMap(([kind, model]) =>
      Object.entries(model.parametersFor?.({ clock: "25 MHz" }) ?? model.parameters).flatMap(([name, parameter]) => {
        const isFree = ["keeps", "clock"].includes(name) || ("default" in parameter && parameter.default === "0 mA");
        return /unverified|own choice/.test(parameter.source!) && !isFree && !parameter.plausible
          ? `${kind}.${name}`
          : [];
      }),
    );
    expect(unmarked).toEqual([]);
  });
});
