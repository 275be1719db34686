// Limits on values that multiply.

import { expect, it } from "vitest";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { loadScenario } from "../../src/platform/node/load-scenario.ts";
import { checkScenario } from "../../src/platform/node/scenario-file.ts";
import { build } from "../../src/run/setup/build.ts";
import { estimateMemory, memoryWarnings } from "../../src/run/setup/memory.ts";

const SITE = {
  duration: "1 h",
  nodes: { count: 4, placement: { kind: "grid", spacing: "10 m" } },
  channel: { environment: "ideal" },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "500 ms" } },
  routing: "known",
  battery: "cr2032",
  sensor: { kind: "vibration", every: "60 s" },
  protocols: ["mqtt-sn"],
};
const textOf = (changes) => JSON.stringify({ ...SITE, ...changes });
const sweepOf = (changes, onValue?) => loadSweep(textOf(changes), { file: "site.yaml" }, onValue);
const buildOf = (changes) => build(loadScenario({ text: textOf(changes) }).scenario, () => "");
const listOf = (length, entryAt) => Array.from({ length }, (_, at) => entryAt(at));
const protocolsOf = (count) => Object.fromEntries(listOf(count, (at) => [`p${at}`, { kind: "mqtt-sn" }]));

it("a scenario has at most 1,000 protocols", () => {
  expect(sweepOf({ protocols: protocolsOf(1000) }).ok).toBe(true);
  expect(sweepOf({ protocols: protocolsOf(1001) }).problems).toMatchObject([{ path: "protocols" }]);
});

it("a ladder has at most 1,000 values", () => {
  const ladderOf = (length) =>
    sweepOf({
      radio: "ieee802154",
      verdict: { require: ["pdr >= 95 %"] },
      tune: { "radio.queue": listOf(length, (at) => at + 1) },
    });
  expect(ladderOf(1001).problems).toMatchObject([{ path: "tune.radio.queue", found: "1001 values" }]);
});

it("fewer swept values are loaded in advance where each has many protocols", () => {
  let loaded = 0;
  sweepOf({ protocols: protocolsOf(1000), sweep: { "nodes.count": listOf(30, (at) => at + 1) } }, (done) => {
    loaded = done;
  });
  expect(loaded).toBe(20);
});

it("faults hit a node at most ten million times", () => {
  const faults = [{ kind: "clock", who: "all", every: "20 s", for: "5 s", drift: "1 ppm" }];
  const nodes = { ...SITE.nodes, count: 100 };
  expect(buildOf({ faults, nodes, duration: "1 d" }).world.faults.length).toBeGreaterThan(4000);
  expect(() => buildOf({ faults, nodes, duration: "30 d" })).toThrow(expect.objectContaining({ path: ["faults", 0] }));
});

it("the memory of a run counts its links, and a warning names them where they dominate", () => {
  const [need] = estimateMemory(buildOf({ nodes: { count: 199, placement: { kind: "grid", spacing: "1 m" } } }));
  expect(need.links).toBe(200 * 199);
  const pathWith = (links) => memoryWarnings([{ ...need, links, bytes: 3e9, mostBytes: 3e9 }], 8e9)[0].path;
  expect([pathWith(need.links), pathWith(90e6)]).toEqual(["duration", "nodes.placement"]);
});

it("an error in an inherited setting points to the line that has it", () => {
  const encoder = "encoder: { kind: level-hdc, range: [20, 80], dimensions: 65536 }";
  const lines = Object.entries({ ...SITE, protocols: undefined, compare: { deadband: 6 } }).flatMap(([key, value]) =>
    value === undefined ? [] : `${key}: ${JSON.stringify(value)}`,
  );
  const checked = checkScenario({ file: "site.yaml", text: [...lines, encoder].join("\n"), set: [] });
  expect(checked.problems).toMatchObject([{ line: lines.length + 1 }]);
});
