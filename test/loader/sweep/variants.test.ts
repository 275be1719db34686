// Named variants change only what they name, and keep the radio.
import { describe, expect, it } from "vitest";
import { pageScenario } from "../../../src/addons/browser/embed/page-scenario.ts";
import { parseScenario } from "../../../src/loader/load.ts";
import { firstCells } from "../../../src/loader/sweep/cells.ts";
import { loadSweep } from "../../../src/loader/sweep/load-sweep.ts";

const GRID =
  "nodes: { count: 9, placement: { kind: grid, spacing: 20 m, columns: 3 } }\nchannel: { environment: ideal }\nradio: { listening: lpl }";
const RING = "nodes: { count: 9 }\ntopology: { kind: ring, link: { loss: 5 % } }";
const textOf = (site, variants, more = "") => `duration: 10 min
${site}
traffic: { kind: poisson, every: 5 min, size: 20 B }
protocols: [send-all]
sweep:
  variants:
    layout:
${variants.map((variant) => `      ${variant}`).join("\n")}
${more}`;
const load = (text, set = []) => loadSweep(text, { file: "a.yaml", set });

function settingsByName(text, set = []) {
  const sweep = load(text, set);
  expect(sweep.problems).toBeUndefined();
  const cells = [...firstCells(sweep.axes, sweep.except, [[...sweep.axes.keys()]])];
  return Object.fromEntries(
    cells.map(({ parameters }) => [Object.values(parameters).join(" "), sweep.scenario(parameters).scenario.settings]),
  );
}

describe("a variant", () => {
  it("changes the keys of a mapping, but replaces one of another kind", () => {
    const variants = [
      "same: {}",
      "wide: { nodes: { placement: { spacing: 40 m } } }",
      "line: { nodes.placement: line }",
    ];
    const { same, wide, line } = settingsByName(textOf(GRID, variants));
    expect(same.nodes.placement).toEqual({ kind: "grid", spacing: 20, columns: 3 });
    expect(wide.nodes).toMatchObject({ count: 9, placement: { kind: "grid", spacing: 40, columns: 3 } });
    expect(line.nodes.placement).toMatchObject({ kind: "line", spacing: 30 });
  });

  it("with a graph replaces positions and their path loss, and keeps their radio", () => {
    const site = GRID.replace("environment: ideal", "pathLoss: { shadowing: 0 dB }");
    const { grid, ring } = settingsByName(textOf(site, ["grid: {}", "ring: { topology: ring }"]));
    expect(ring.nodes.placement).toBeUndefined();
    expect(ring.radio).toEqual(grid.radio);
    expect(ring.radio.kind).toBe("ieee802154");
  });

  it("with positions replaces a graph, and gives all variants a radio", () => {
    const { ring, line } = settingsByName(textOf(RING, ["ring: {}", "line: { nodes.placement: line }"]), [
      "radio.listening=lpl",
      "channel.environment=ideal",
    ]);
    expect(line.topology).toBeUndefined();
    expect([ring.radio.kind, line.radio.kind]).toEqual(["ieee802154", "ieee802154"]);
  });

  it("with another graph keeps the written links, and no radio is implied", () => {
    const { ring, complete } = settingsByName(textOf(RING, ["ring: {}", "complete: { topology: complete }"]));
    expect(complete.topology).toMatchObject({ kind: "complete", link: ring.topology.link });
    expect(complete.radio.kind).toBe("link");
  });

  it("is applied before a swept setting inside it", () => {
    const text = textOf(GRID, ["grid: {}", "line: { nodes.placement: line }"], "  nodes.placement.spacing: [5 m, 7 m]");
    expect(settingsByName(text)["line 7 m"].nodes.placement).toMatchObject({ kind: "line", spacing: 7 });
  });
});

describe("an axis of variants", () => {
  const THREE = ["grid: {}", "line: { nodes.placement: line }", "large: { nodes.count: 16 }"];

  it("is a factor that lists the settings in which they differ", () => {
    expect(load(textOf(GRID, THREE)).axes).toEqual([
      {
        paths: ["variants.layout"],
        steps: [["grid"], ["line"], ["large"]],
        isChoice: false,
        changes: ["nodes.placement", "nodes.count"],
      },
    ]);
  });

  it.each([
    [["variants.layout=large,grid"], "", ["large", "grid"]],
    [[], "  except: [variants.layout == line]", ["grid", "large"]],
    [[], "  together: { variants.layout: [line, grid], duration: [5 min, 6 min] }", ["line 5 min", "grid 6 min"]],
  ])("is narrowed by %j or %j", (set, more, names) => {
    expect(Object.keys(settingsByName(textOf(GRID, THREE, more), set))).toEqual(names);
  });

  it("yields to --set, in whichever order", () => {
    const set = ["nodes.placement.spacing=5 m", "variants.layout=line"];
    const [settings] = Object.values(settingsByName(textOf(GRID, THREE), set));
    expect(settings.nodes.placement).toMatchObject({ kind: "line", spacing: 5 });
  });

  it("is applied to the scenario that a page embeds", () => {
    const request = { file: "a.yaml", set: ["variants.layout=large"], seed: undefined };
    const { scenario } = pageScenario(textOf(GRID, THREE), request, () => undefined);
    expect(parseScenario(scenario, { file: "a.yaml" }).scenario.settings.nodes.count).toBe(16);
  });

  it("gives a single run the variant that --set names", () => {
    const { scenario } = parseScenario(textOf(GRID, THREE), { file: "a.yaml", set: ["variants.layout=large"] });
    expect(scenario.settings.nodes.count).toBe(16);
  });

  it.each([
    ["an invalid value", ["grid: {}", "bad: { nodes.count: -1 }"], "", { path: "nodes.count", line: 11 }],
    ["a setting of the study", ["grid: {}", "bad: { title: X }"], "", { line: 11 }],
    ["a list in place of settings", ["grid: {}", "bad: [1]"], "", { line: 11 }],
    ["a setting that is swept too", THREE, "  nodes.count: [4, 5]", { path: "nodes.count", line: 13 }],
    ["an unknown name", THREE, "  variants.layout: [grid, ring]", { path: "variants.layout", line: 13 }],
  ])("with %s is refused at its line", (_, variants, more, problem) => {
    expect(load(textOf(GRID, variants, more)).problems).toMatchObject([problem]);
  });
});
